package meeting

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// After returns the event payloads that set up the next meeting from the given
// meeting. They must be recorded in order in an empty meeting record. The
// new date is the meeting's NextDate, or else follows from its frequency,
// Form.Every.
//
// The new meeting inherits the members, guests, chairs, secretaries, agenda,
// elections, awards, texts and scoring criteria. Years mentioned in them are
// advanced if the new date is in another year. It also inherits the custom
// sentences and the house style of documents unchanged, the newly chosen leaders
// and the unfinished actions. Attendance, scores, registrations, nominations,
// votes and notes are not carried over. Everything gets a new ID from the given
// function, which must never repeat a value.
//
// After returns ErrNotHeld if the given meeting has not begun. Any other error
// comes from validating a payload, such as ErrRange after the year 9999.
//
// After keeps the UTC offset of the given meeting. Use [AfterIn] to follow
// summer time.
func After(last *Meeting, id func() ID) ([]Body, error) {
	return AfterIn(last, last.Info.Locale.Zone(), id)
}

// AfterIn returns the event payloads that set up the next meeting, as [After]
// does, but also takes this machine's time zone. If the last meeting was held
// in that zone, the next one starts at the same time of day there, even if the
// clocks change in between.
func AfterIn(last *Meeting, local *time.Location, id func() ID) ([]Body, error) {
	if last.Phase() == Planned {
		return nil, refuse(ErrNotHeld)
	}
	resigned := func(u *Unit) bool { return u.Resigned != nil }
	builder := nextMeetingBuilder{last.LeavingOut(resigned), last.Prepared(), filter(last.Units, resigned), local, id}
	followUps := builder.actionsToCarryOver()
	setup := Setup{
		Info:     builder.nextInfo(),
		Units:    builder.nextMembers(),
		Guests:   builder.nextGuests(),
		Officers: builder.nextOfficers(),
	}
	agenda, renewed := builder.nextAgenda(len(followUps) > 0)
	setup.Items, setup.Titles = agenda, builder.nextElections()
	bodies := append(builder.setupEvents(setup), builder.outlineEvents(agenda, renewed)...)
	if heads := builder.nextHeads(); !heads.Head.IsZero() || len(heads.Deputies) > 0 {
		bodies = append(bodies, ClusterHeadsNamed{heads})
	}
	if criteria := builder.nextCriteria(); len(criteria) > 0 {
		bodies = append(bodies, CriteriaSet{Criteria: criteria})
	}
	if len(last.Phrases) > 0 {
		bodies = append(bodies, PhrasesSet{maps.Clone(last.Phrases)})
	}
	if !last.HouseStyle.Equal(HouseStyle{}) {
		bodies = append(bodies, HouseStyleSet{last.HouseStyle})
	}
	bodies = append(bodies, builder.eventsForUnreachedNotesAndMotions(setup.Items)...)
	if len(followUps) > 0 {
		bodies = append(bodies, FollowUpsCarried{followUps})
	}
	steps := make([]Step, len(bodies))
	for i, b := range bodies {
		steps[i] = Step{Event{Seq: uint64(i + 1), Occurred: setup.Info.Start}, b}
	}
	return bodies, simulate(steps, 0, checkStepRules)
}

// nextMeetingBuilder derives the set-up of the next meeting from the last one.
type nextMeetingBuilder struct {
	last            *Meeting       // without the members who resigned
	prepared        *Meeting       // the last meeting as it was planned, without changes made during it
	resignedMembers []*Unit        // the members omitted from last
	local           *time.Location // time zone of the machine
	newID           func() ID
}

// startTime returns the start of the next meeting, in the UTC offset of the
// last one.
func (b nextMeetingBuilder) startTime() time.Time {
	i := b.last.Info
	last := i.Start.In(i.Locale.Zone())
	if agreed, ok := b.last.NextDate.Start(last); ok && agreed.After(last) {
		return agreed
	}
	return i.Form.Every.After(last)
}

// yearsLater returns the difference between the calendar years in which the two
// meetings start.
func (b nextMeetingBuilder) yearsLater() int {
	i := b.last.Info
	if i.Form.Every == Yearly { // it reviews the following year, whichever date was agreed
		return 1
	}
	return b.startTime().Year() - i.Start.In(i.Locale.Zone()).Year()
}

// advanceDates updates the month and years mentioned in s for the next meeting.
func (b nextMeetingBuilder) advanceDates(s string) string {
	if i := b.last.Info; i.Form.Every != Yearly {
		s = advanceMonth(s, i.Start.In(i.Locale.Zone()), b.startTime())
	}
	if b.yearsLater() == 0 {
		return s
	}
	return advanceYears(s, b.last.Info.Year)
}

// format formats t in the meeting's language.
func (b nextMeetingBuilder) format(t lang.Text, args ...any) string {
	return t.In(b.last.Info.Locale.Lang(), args...)
}

// nextInfo returns the details of the next meeting, with its new date.
// References to rules and their sources are left unchanged.
func (b nextMeetingBuilder) nextInfo() Info {
	i := b.last.Info.withTermsForOrganisationType()
	i.Title, i.Cluster, i.Pledge = b.advanceDates(i.Title), b.advanceDates(i.Cluster), b.advanceDates(i.Pledge)
	i.Attached = ""
	i.Letterhead = i.forNextMeeting(b.advanceDates, !b.nextHeads().Head.IsZero())
	i.Notice = "" // it was a remark on the last meeting's figures
	i.Conclusions = Dated{}
	i.Year += b.yearsLater()
	last := b.last.Info
	zone := InferZone(last.Start.In(last.Locale.Zone()), b.local)
	i.Start = b.startTime().UTC()
	if start, locale := StartIn(b.startTime(), i.Locale.Language, zone); locale.Offset != last.Locale.Offset {
		i.Start, i.Locale = start, locale
	}
	return i
}

func (b nextMeetingBuilder) nextMembers() []NewUnit {
	out, offices := make([]NewUnit, len(b.last.Units)), b.electedOffices()
	for i, u := range b.last.Units {
		out[i] = NewUnit{ID: b.newID(), Name: u.Name, Representative: b.nextRepresentative(u, offices)}
	}
	return out
}

func (b nextMeetingBuilder) nextGuests() []Guest {
	out := make([]Guest, len(b.last.Guests))
	for i, g := range b.last.Guests {
		out[i] = Guest{b.newID(), g.Person}
	}
	return out
}

// nextOfficers returns the chairs and secretaries of the next meeting. The
// organisation's new head becomes the first chair, replacing the outgoing head.
// Tellers are omitted, because each meeting elects its own.
func (b nextMeetingBuilder) nextOfficers() []Officer {
	withOriginalOfficers := *b.last // a copy, so that Meeting.With uses the members' current names
	withOriginalOfficers.Officers = b.prepared.Officers
	chairs, offices := withOriginalOfficers.With(Chair), b.electedOffices()
	if head := b.nextChair(); !head.IsZero() {
		if len(chairs) == 1 { // a sole chair was the outgoing head or a stand-in
			chairs = nil
		}
		chairs = slices.DeleteFunc(chairs, func(o Officer) bool {
			return o.Person.sameAs(head) || b.isOutgoingHead(o.Person)
		})
		chairs = slices.Insert(chairs, 0, Officer{Role: Chair, Person: head})
	}
	out := append(chairs, withOriginalOfficers.With(Secretary)...)
	for i := range out {
		out[i].ID, out[i].Person = b.newID(), b.officerSuccessor(out[i].Person, offices)
	}
	return slices.DeleteFunc(out, func(o Officer) bool { return b.hasResigned(o.Person) })
}

// hasResigned reports whether p is a member who resigned. It recognises a
// renamed member by the name from before or after the last meeting.
func (b nextMeetingBuilder) hasResigned(p Person) bool {
	original := b.prepared.memberByPersonName(p.Name)
	return slices.ContainsFunc(b.resignedMembers, func(u *Unit) bool {
		return name.Equal(u.Name, p.Name) || (original != nil && original.ID == u.ID)
	})
}

// nextChair returns the person who will head the organisation at the next
// meeting. If a member organisation was elected as head, this is its
// representative. If the members are individuals and no head is recorded, it is
// the member who holds the office of head.
func (b nextMeetingBuilder) nextChair() Person {
	head := b.nextHeads().Head
	for _, u := range b.last.Units {
		next := b.nextAttendee(u, b.electedOffices())
		if head.IsZero() && u.isPerson && name.Equal(next.Office, b.last.Info.Head) {
			return next
		}
		if name.Equal(u.Name, head.Name) && !u.Sent().IsZero() {
			return b.nextAttendee(u, b.electedOffices())
		}
	}
	return head
}

// isOutgoingHead reports whether p headed the organisation until now. Either
// the record says so, or p's office contains the organisation's term for its
// head.
func (b nextMeetingBuilder) isOutgoingHead(p Person) bool {
	if now := b.last.ClusterHeads; now != nil && !now.Head.IsZero() && p.sameAs(now.Head) {
		return true
	}
	head, deputy := name.Search(b.last.Info.Head), name.Search(b.last.Info.Deputy)
	return strings.Contains(strings.ReplaceAll(name.Search(p.Office), deputy, ""), head)
}

// sameAs reports whether two values appear to describe the same person. It
// compares their names, or their offices if neither has a name.
func (p Person) sameAs(other Person) bool {
	if p.Name == "" && other.Name == "" {
		return name.Equal(p.Office, other.Office)
	}
	return name.Equal(p.Name, other.Name)
}

// nextHeads returns the organisation's head and deputies for the next meeting:
// those who were announced or elected at the last meeting. If there are none
// and the year is unchanged, it returns the current head and deputies. It omits
// anyone who resigned.
func (b nextMeetingBuilder) nextHeads() (heads ClusterHeads) {
	next, now := b.last.NextHeads(), b.last.ClusterHeads
	switch {
	case next != nil:
		heads = ClusterHeads{next.Head, next.Deputies}
	case now != nil && b.yearsLater() == 0:
		heads = ClusterHeads{now.Head, now.Deputies}
	}
	if b.hasResigned(heads.Head) {
		heads.Head = Person{}
	}
	heads.Deputies = slices.DeleteFunc(slices.Clone(heads.Deputies), func(p Person) bool {
		return p.IsZero() || b.hasResigned(p)
	})
	return heads
}

// nextAgenda returns the agenda of the next meeting, based on the planned
// agenda of the last meeting. The second result maps the old IDs of recurring
// items to their new IDs.
//
// The agenda has an item for reviewing earlier actions only if hasFollowUps is
// true. If that item has to be added, it goes after the report in a yearly
// conference of organisations, and before the reports otherwise. Postponed
// motions and deferred items follow it. Election items are dropped if every
// seat is filled.
func (b nextMeetingBuilder) nextAgenda(hasFollowUps bool) (out []NewItem, renewed map[ID]ID) {
	renewed = map[ID]ID{}
	conventions, elected := b.last.Info.conventions(), b.allSeatsFilled()
	at, planned, reworded := 0, false, b.last.Info.agendaRewriter(b.last.Info.withTermsForOrganisationType())
	for _, it := range b.prepared.Items {
		unneeded := (it.Part == FollowUp && !hasFollowUps) || (elected && it.Part.info().election)
		oneOff := it.Motion() != "" || it.isCarriedOver()
		if unneeded || oneOff {
			continue
		}
		itemName := b.advanceDates(reworded(it.Name))
		if it.Part == LastTime {
			itemName = b.minutesApprovalItemName()
		}
		out = append(out, NewItem{b.newID(), itemName, it.Part, b.advanceDates(reworded(it.Who)), it.plannedMinutes})
		renewed[it.ID] = out[len(out)-1].ID
		planned = planned || it.Part == FollowUp
		yearlyReport := it.Part == Report && conventions.reportBeforeActions
		continuesBranch := it.Level > 1 && at > 0 && at == len(out)-1
		if it.Part.info().preliminary || yearlyReport || continuesBranch {
			at = len(out)
		}
	}
	if hasFollowUps && !planned {
		name := lang.Text{"Kiểm điểm nhiệm vụ đã giao", "Actions from the previous meeting"}
		if conventions.defaultTerms {
			name = lang.Text{
				"Kiểm điểm việc thực hiện ý kiến chỉ đạo, giao ước của Hội nghị trước",
				"Actions from the previous meeting",
			}
		}
		item := NewItem{b.newID(), b.format(name), FollowUp, b.format(lang.Text{"Thư ký", "Secretary"}), 10}
		out = slices.Insert(out, at, item)
		at++
	}
	return slices.Insert(out, at, append(b.postponedMotionItems(), b.deferredItems()...)...), renewed
}

// outlineEvents returns the event that gives recurring agenda items the same
// nesting and labels as at the last meeting, or nil if the agenda is a plain
// numbered list. A sub-item rises by a level if its parent does not recur.
func (b nextMeetingBuilder) outlineEvents(agenda []NewItem, renewed map[ID]ID) []Body {
	outline := OutlineSet{Unnumbered: b.prepared.Unnumbered}
	for _, n := range agenda {
		outline.Items = append(outline.Items, OutlineItem{Item: n.ID, Level: 1})
	}
	needed := outline.Unnumbered
	for _, it := range b.prepared.Items {
		at := slices.IndexFunc(agenda, func(n NewItem) bool { return n.ID == renewed[it.ID] })
		if at < 0 {
			continue
		}
		o := &outline.Items[at]
		o.Label = it.Label
		for parent := b.prepared.Parent(it); parent != nil; parent = b.prepared.Parent(parent) {
			if renewed[parent.ID] != "" {
				o.Level++
			}
		}
		needed = needed || o.Level > 1 || o.Label != ""
	}
	if !needed {
		return nil
	}
	return []Body{outline}
}

// carriedOver is the suffix of the name of an item that was deferred from an
// earlier meeting. Unlike other planned items, such an item does not recur.
var carriedOver = lang.Text{" (chuyển từ lần họp trước)", " (carried over)"}

// isCarriedOver reports whether the item was deferred from an earlier meeting.
func (it *Item) isCarriedOver() bool {
	return slices.ContainsFunc(carriedOver[:], func(suffix string) bool { return strings.HasSuffix(it.Name, suffix) })
}

// Deferred returns the one-off agenda items that were skipped or not reached. A
// one-off item was added during this meeting or carried over from an earlier
// meeting. [After] puts these items on the next agenda, along with the
// recurring items. An item that has text in the minutes counts as reached, even
// if it never began.
func (m *Meeting) Deferred() []*Item {
	return filter(m.Items, func(it *Item) bool {
		oneOff := it.Inserted || it.isCarriedOver()
		unreached := m.IsWaiting(it) && !m.hasMinutesContent(it) && m.BranchBegan(it).IsZero()
		return oneOff && (it.Skipped || unreached) && it.Motion() == ""
	})
}

// deferredItems returns items for the next agenda, one for each one-off item
// that the last meeting skipped or did not reach.
func (b nextMeetingBuilder) deferredItems() []NewItem {
	var items []NewItem
	for _, it := range b.last.Deferred() {
		items = append(items, NewItem{b.newID(), b.deferredItemName(it), it.Part, it.Who, it.Minutes})
	}
	return items
}

// deferredItemName returns the name that a deferred item has on the next agenda.
func (b nextMeetingBuilder) deferredItemName(it *Item) string {
	if it.isCarriedOver() {
		return it.Name
	}
	return it.Name + b.format(carriedOver)
}

// eventsForUnreachedNotesAndMotions returns events that copy the notes and
// motions of agenda items that never began to the next meeting. Each goes under
// the item of the same name on the new agenda.
func (b nextMeetingBuilder) eventsForUnreachedNotesAndMotions(agenda []NewItem) []Body {
	var bodies []Body
	used := map[ID]bool{}
	for _, old := range b.last.Items {
		at := slices.IndexFunc(agenda, func(n NewItem) bool {
			return !used[n.ID] && (n.Name == b.deferredItemName(old) || n.Name == b.advanceDates(old.Name))
		})
		if at < 0 {
			continue
		}
		used[agenda[at].ID] = true
		if len(old.Spans) > 0 {
			continue
		}
		if note, exists := b.last.Text(NoteKey(old.ID)); exists && note.Plain {
			bodies = append(bodies, ItemNoted{agenda[at].ID, old.Note})
		}
		for _, s := range b.last.Waiting(old) {
			again := Submission{ID: b.newID(), Question: s.Question, Rule: s.Rule, Motion: Motion{About: s.About}}
			bodies = append(bodies, MotionSubmitted{agenda[at].ID, again})
		}
	}
	return bodies
}

// postponedMotionItems returns an item for the next agenda for each motion that
// the last meeting postponed. It includes motions that were postponed earlier
// and have still not been put to the vote.
func (b nextMeetingBuilder) postponedMotionItems() []NewItem {
	const minutes = 10
	var out []NewItem
	for _, it := range b.last.Items {
		if it.Motion() != "" && !wasMotionPut(b.last.Rounds, it.Motion()) {
			out = append(out, NewItem{b.newID(), it.Name, it.Part, it.Who, minutes})
		}
	}
	for i, r := range b.last.Rounds {
		motions := r.Together
		if len(motions) == 0 {
			motions = []*Submission{{Question: r.Subject, Motion: r.Motion}}
		}
		for _, s := range motions {
			if r.State == PutOff && r.Amends == "" && !wasMotionPut(b.last.Rounds[i+1:], s.Question) {
				out = append(out, NewItem{b.newID(), b.format(postponedItemName, s.Question), Other, s.Mover, minutes})
			}
		}
	}
	return out
}

// minutesApprovalItemName returns the name of the item in which the next meeting
// approves or corrects the last meeting's minutes.
func (b nextMeetingBuilder) minutesApprovalItemName() string {
	return b.format(lang.Text{"Thông qua biên bản ngày %s", "Minutes of %s"}, b.last.Info.Locale.Date(b.last.Began()))
}

// nextElections returns the elections and awards to vote on at the next
// meeting. Each keeps its voting rule, its limit on winners, its office and its
// source of candidates.
func (b nextMeetingBuilder) nextElections() []NewTitle {
	names := namesWithYearsAdvanced(b, b.last.Titles, func(t *Title) string { return t.Name })
	var out []NewTitle
	newIDs := map[ID]ID{}
	for i, t := range b.last.Titles {
		rule, ok := b.ruleForRemainingSeats(t)
		if !ok {
			continue
		}
		n := t.NewTitle
		n.ID, n.Name, n.Official, n.From = b.newID(), names[i], b.advanceDates(n.Official), newIDs[n.From]
		n.Rule = rule
		out, newIDs[t.ID] = append(out, n), n.ID
	}
	return out
}

// namesWithYearsAdvanced returns the name that each element of a list will have
// at the next meeting. If that meeting is in a later year, years in the names
// are advanced, provided that the names stay distinct.
func namesWithYearsAdvanced[T any](b nextMeetingBuilder, list []T, nameOf func(T) string) []string {
	names := make([]string, len(list))
	for i, x := range list {
		names[i] = nameOf(x)
	}
	if b.yearsLater() == 0 {
		return names
	}
	return advanceYearsInNames(names, b.last.Info.Year)
}

func (b nextMeetingBuilder) nextCriteria() []Criterion {
	names := namesWithYearsAdvanced(b, b.last.Criteria, func(c Criterion) string { return c.Name })
	out := slices.Clone(b.last.Criteria)
	for i := range out {
		out[i].ID, out[i].Name = b.newID(), names[i]
	}
	return out
}

// lastMeetingName returns the name by which the next meeting's documents refer
// to the last one. It includes the year, or the date if meetings are more
// frequent than yearly.
func (b nextMeetingBuilder) lastMeetingName() string {
	i := b.last.Info
	title, year := name.Normalize(i.Title), strconv.Itoa(i.Year)
	switch {
	case i.Form.Every != Yearly:
		return b.format(lang.Text{"%s ngày %s", "%s, %s"}, title, i.Locale.Date(b.last.Began()))
	case strings.Contains(title, year):
		return title
	}
	return b.format(lang.Text{"%s năm %s", "%s %s"}, title, year)
}

// actionsToCarryOver returns the actions (assigned work) that the next meeting
// should review. These are all unfinished actions and, if meetings are yearly,
// the finished actions that the last meeting assigned. Finished actions from
// earlier meetings are omitted, because the last meeting already reported them.
func (b nextMeetingBuilder) actionsToCarryOver() []CarriedFollowUp {
	origin, yearly := b.lastMeetingName(), b.last.Info.Form.Every == Yearly
	var out []CarriedFollowUp
	for _, d := range b.last.FollowUps() {
		f := CarriedFollowUp{d.NewDirective, d.Origin, d.Done, d.Pledge}
		if d.With != "" {
			f.Owner = b.ownerWithAssistant(d)
		}
		if d.Done && (f.Origin != "" || !yearly) {
			continue
		}
		f.Origin = cmp.Or(f.Origin, origin)
		f.ID = b.newID()
		out = append(out, f)
	}
	return out
}

// ownerWithAssistant returns one text that names both the person responsible
// for the action d and their assistant. An action that is carried over to the
// next meeting has no field for the assistant.
func (b nextMeetingBuilder) ownerWithAssistant(d *Directive) string {
	const separators = "; ,"
	owner, assistant := strings.TrimLeft(d.Owner, separators), strings.TrimRight(d.With, separators)
	switch {
	case assistant == "":
		return owner
	case owner == "":
		return b.format(lang.Text{"phối hợp: %s", "with %s"}, assistant)
	}
	return b.format(lang.Text{"%s; phối hợp: %s", "%s, with %s"}, owner, assistant)
}

// electedOffice is an office held by individuals, with the winners of its
// election.
type electedOffice struct {
	name    string
	holders []Candidate
}

// isHeldBy reports whether the member u was elected to the office.
func (o electedOffice) isHeldBy(u *Unit) bool {
	return slices.ContainsFunc(o.holders, func(c Candidate) bool {
		return c.Unit == u.ID || (c.Unit == "" && name.Equal(c.Name, u.Name))
	})
}

// electedOffices returns the offices that the last meeting filled by election,
// or nil if its members are not individuals. It omits offices with several
// holders, such as a committee, but includes the office of deputy.
func (b nextMeetingBuilder) electedOffices() []electedOffice {
	if !b.last.Info.conventions().membersArePersons {
		return nil
	}
	var out []electedOffice
	for _, t := range b.last.Titles {
		own := t.Rule.Quota == 1 || name.Equal(t.Name, b.last.Info.Deputy)
		if winners := b.last.Winners(t); t.Office != Award && own && len(winners) > 0 {
			out = append(out, electedOffice{capitalise(strings.TrimPrefix(t.Name, "Bầu ")), winners})
		}
	}
	return out
}

// nextRepresentative returns the Representative field of the member u for the
// next meeting. A member who is an individual gains the office to which they
// were elected, and loses an office that someone else won.
func (b nextMeetingBuilder) nextRepresentative(u *Unit, offices []electedOffice) Person {
	p := u.Representative
	for _, o := range offices {
		switch {
		case o.isHeldBy(u):
			p.Office = o.name
			return p
		case name.Equal(o.name, u.Representative.Office):
			p.Office = ""
		}
	}
	return p
}

// officerSuccessor returns the person who takes the role of the officer p at
// the next meeting. This is whoever was elected to p's office. If nobody was,
// it is the same person, with their office brought up to date.
func (b nextMeetingBuilder) officerSuccessor(p Person, offices []electedOffice) Person {
	for _, o := range offices {
		if !name.Equal(o.name, p.Office) {
			continue
		}
		for _, u := range b.last.Units {
			if o.isHeldBy(u) {
				return b.nextAttendee(u, offices)
			}
		}
	}
	for _, u := range b.last.Units {
		now := b.nextAttendee(u, offices)
		if u.isPerson && name.Equal(u.Name, p.Name) && now.Office != u.Sent().Office {
			return now
		}
	}
	return p
}

// nextAttendee returns the person who will attend the next meeting for u.
func (b nextMeetingBuilder) nextAttendee(u *Unit, offices []electedOffice) Person {
	next := *u
	next.Representative = b.nextRepresentative(u, offices)
	return next.Sent()
}

// ruleForRemainingSeats returns the voting rule for the election t at the next
// meeting, and reports whether any seats remain to be voted on. A yearly
// meeting fills every seat again. More frequent meetings fill only vacant
// seats.
func (b nextMeetingBuilder) ruleForRemainingSeats(t *Title) (rule Rule, ok bool) {
	rule = t.Rule.Contested()
	rule.Ties = slices.Clone(rule.Ties)
	last := b.last.LastRound(t)
	if b.last.Info.Form.Every == Yearly || t.Office == Award || last == nil || last.State != Declared {
		return rule, true
	}
	rule.Rule = rule.WithQuota(b.last.vacantSeats(t))
	return rule, rule.Quota > 0
}

// allSeatsFilled reports whether the last meeting had elections and none of
// them carries over to the next.
func (b nextMeetingBuilder) allSeatsFilled() bool {
	return len(b.last.Titles) > 0 && !slices.ContainsFunc(b.last.Titles, func(t *Title) bool {
		_, ok := b.ruleForRemainingSeats(t)
		return ok
	})
}
