package meeting

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// After gives the bodies that begin the next meeting as this one's heir, a year, a month or a week later as its Form has it, to be
// recorded one after the other in an empty record: its units, guests, chairs and secretaries, agenda, titles, texts and criteria,
// with the years in them moved on where the date's has; its phrases as they are; the new heads of the cluster; and what is left
// to follow up. What was scored,
// registered, nominated, voted and noted is not taken over, nor who came. Everything gets an identity of its own from
// id, which must never give one twice.
//
// A meeting that has not begun is refused with ErrNotHeld. Any other error would be that of a body, such as ErrRange
// after the year 9999.
//
// After keeps the UTC offset of the last meeting. Use [AfterIn] to follow summer
// time.
func After(last *Meeting, id func() ID) ([]Body, error) {
	return AfterIn(last, last.Info.Locale.Zone(), id)
}

// AfterIn is [After] on a machine whose time zone is local. If the last meeting
// was held in that zone, the next one starts at the same time of day there, even
// if the clocks change in between.
func AfterIn(last *Meeting, local *time.Location, id func() ID) ([]Body, error) {
	if last.Phase() == Planned {
		return nil, refuse(ErrNotHeld)
	}
	resigned := func(u *Unit) bool { return u.Resigned != nil }
	h := heir{last.LeavingOut(resigned), last.Prepared(), where(last.Units, resigned), local, id}
	followUps := h.followUps()
	setup := Setup{
		Info:     h.info(),
		Units:    h.units(),
		Guests:   h.guests(),
		Officers: h.officers(),
		Items:    h.items(len(followUps) > 0),
		Titles:   h.titles(),
	}
	bodies := h.setupBodies(setup)
	if heads := h.clusterHeads(); !heads.Head.IsZero() || len(heads.Deputies) > 0 {
		bodies = append(bodies, ClusterHeadsNamed{heads})
	}
	if criteria := h.criteria(); len(criteria) > 0 {
		bodies = append(bodies, CriteriaSet{Criteria: criteria})
	}
	if len(last.Phrases) > 0 {
		bodies = append(bodies, PhrasesSet{maps.Clone(last.Phrases)})
	}
	bodies = append(bodies, h.preparedText(setup.Items)...)
	if len(followUps) > 0 {
		bodies = append(bodies, FollowUpsCarried{followUps})
	}
	steps := make([]Step, len(bodies))
	for i, b := range bodies {
		steps[i] = Step{Event{Seq: uint64(i + 1), Occurred: setup.Info.Start}, b}
	}
	return bodies, trial(steps, 0, allowed)
}

// heir makes the parts of the next meeting out of the last one's.
type heir struct {
	last     *Meeting
	prepared *Meeting       // the same before it began: what came up in it was for that time
	gone     []*Unit        // who has resigned, and is not among the last one's units
	local    *time.Location // time zone of the machine
	id       func() ID
}

// start is when the next meeting begins, by the clock of the last one.
func (h heir) start() time.Time {
	i := h.last.Info
	return i.Form.Every.After(i.Start.In(i.Locale.Zone()))
}

// later is by how many years its date is.
func (h heir) later() int {
	i := h.last.Info
	return h.start().Year() - i.Start.In(i.Locale.Zone()).Year()
}

func (h heir) moved(s string) string {
	if i := h.last.Info; i.Form.Every != Yearly {
		s = moveMonth(s, i.Start.In(i.Locale.Zone()), h.start())
	}
	if h.later() == 0 {
		return s
	}
	return moveYears(s, h.last.Info.Year)
}

// in says a text in the language of the meetings.
func (h heir) in(t lang.Text, args ...any) string { return t.In(h.last.Info.Locale.Lang(), args...) }

// info is of the next date. Where the rules and their sources are written stays as it is.
func (h heir) info() Info {
	i := h.last.Info.own()
	i.Title, i.Cluster, i.Pledge = h.moved(i.Title), h.moved(i.Cluster), h.moved(i.Pledge)
	i.Attached = ""
	i.Letterhead, i.Notice = i.next(h.moved, !h.clusterHeads().Head.IsZero()), "" // what was remarked of last year's figures
	i.Conclusions = Dated{}
	i.Year += h.later()
	last := h.last.Info
	zone := InferZone(last.Start.In(last.Locale.Zone()), h.local)
	i.Start = h.start().UTC()
	if start, locale := StartIn(h.start(), i.Locale.Language, zone); locale.Offset != last.Locale.Offset {
		i.Start, i.Locale = start, locale
	}
	return i
}

func (h heir) units() []NewUnit {
	out, offices := make([]NewUnit, len(h.last.Units)), h.offices()
	for i, u := range h.last.Units {
		out[i] = NewUnit{ID: h.id(), Name: u.Name, Representative: h.member(u, offices)}
	}
	return out
}

func (h heir) guests() []Guest {
	out := make([]Guest, len(h.last.Guests))
	for i, g := range h.last.Guests {
		out[i] = Guest{h.id(), g.Person}
	}
	return out
}

// officers are the chairs and the secretaries; the new head of the cluster is the first chair, in the place of who headed
// it until now. Tellers are elected anew.
func (h heir) officers() []Officer {
	then := *h.last // by the names that they have now
	then.Officers = h.prepared.Officers
	chairs, offices := then.With(Chair), h.offices()
	if head := h.chair(); !head.IsZero() {
		if len(chairs) == 1 { // whoever stood in, or headed the body until now
			chairs = nil
		}
		chairs = slices.DeleteFunc(chairs, func(o Officer) bool { return o.Person.same(head) || h.outgoing(o.Person) })
		chairs = slices.Insert(chairs, 0, Officer{Role: Chair, Person: head})
	}
	out := append(chairs, then.With(Secretary)...)
	for i := range out {
		out[i].ID, out[i].Person = h.id(), h.successor(out[i].Person, offices)
	}
	return slices.DeleteFunc(out, func(o Officer) bool { return h.resigned(o.Person) })
}

// resigned reports whether somebody is a member that has resigned, by its name before the meeting or after it.
func (h heir) resigned(p Person) bool {
	was := h.prepared.personCalled(p.Name)
	return slices.ContainsFunc(h.gone, func(u *Unit) bool { return name.Equal(u.Name, p.Name) || was != nil && was.ID == u.ID })
}

// chair is the head of the body in person: where a unit was elected, whoever represents it; among persons whoever has the office.
func (h heir) chair() Person {
	head := h.clusterHeads().Head
	for _, u := range h.last.Units {
		if next := h.sent(u, h.offices()); head.IsZero() && u.person && name.Equal(next.Office, h.last.Info.Head) {
			return next
		}
		if name.Equal(u.Name, head.Name) && !u.Sent().IsZero() {
			return h.sent(u, h.offices())
		}
	}
	return head
}

// outgoing reports whether a person headed the cluster until now: as the record says, or by the office, which names the
// cluster's word for its head: "Vụ trưởng, Trưởng Cụm".
func (h heir) outgoing(p Person) bool {
	if now := h.last.ClusterHeads; now != nil && !now.Head.IsZero() && p.same(now.Head) {
		return true
	}
	head, deputy := name.Search(h.last.Info.Head), name.Search(h.last.Info.Deputy)
	return strings.Contains(strings.ReplaceAll(name.Search(p.Office), deputy, ""), head)
}

// same reports whether two are the same person as far as can be told: of one name or, where there is none, one office.
func (p Person) same(other Person) bool {
	if p.Name == "" && other.Name == "" {
		return name.Equal(p.Office, other.Office)
	}
	return name.Equal(p.Name, other.Name)
}

// clusterHeads are who was announced or elected to head the body; where the year has not changed, else who heads it now.
func (h heir) clusterHeads() (heads ClusterHeads) {
	next, now := h.last.NextHeads(), h.last.ClusterHeads
	switch {
	case next != nil:
		heads = ClusterHeads{next.Head, next.Deputies}
	case now != nil && h.later() == 0:
		heads = ClusterHeads{now.Head, now.Deputies}
	}
	if h.resigned(heads.Head) {
		heads.Head = Person{}
	}
	heads.Deputies = slices.DeleteFunc(slices.Clone(heads.Deputies), func(p Person) bool { return p.IsZero() || h.resigned(p) })
	return heads
}

// items are the agenda as it was planned. What is left to follow up has an item of its own, after the report of the yearly
// conference of units, else before the reports; where there is nothing it has none. The motions that were put off come behind it. Where
// nothing is left to elect there is no election.
func (h heir) items(followUps bool) []NewItem {
	var out []NewItem
	form, elected := h.last.Info.Form, h.elected()
	at, planned, reworded := 0, false, h.last.Info.reworded(h.last.Info.own())
	for _, it := range h.prepared.Items {
		if it.Part == FollowUp && !followUps || it.Motion() != "" || it.isCarriedOver() || elected && it.Part.row().election {
			continue
		}
		called := h.moved(reworded(it.Name))
		if it.Part == LastTime {
			called = h.minutes()
		}
		out = append(out, NewItem{h.id(), called, it.Part, h.moved(reworded(it.Who)), it.plan})
		planned = planned || it.Part == FollowUp
		if it.Part.row().preliminary || it.Part == Report && form.usual() && form.Every == Yearly {
			at = len(out)
		}
	}
	if followUps && !planned {
		name := lang.Text{
			"Kiểm điểm việc thực hiện ý kiến chỉ đạo, giao ước của Hội nghị trước", "Actions from the previous meeting",
		}
		if !form.usual() {
			name[lang.Vietnamese] = "Kiểm điểm nhiệm vụ đã giao"
		}
		item := NewItem{h.id(), h.in(name), FollowUp, h.in(lang.Text{"Thư ký", "Secretary"}), 10}
		out = slices.Insert(out, at, item)
		at++
	}
	return slices.Insert(out, at, append(h.motions(), h.deferredItems()...)...)
}

// carriedOver is the suffix of the name of an item that was deferred from an
// earlier meeting. Unlike other planned items, such an item does not recur.
var carriedOver = lang.Text{" (chuyển từ lần họp trước)", " (carried over)"}

// isCarriedOver reports whether the item was deferred from an earlier meeting.
func (it *Item) isCarriedOver() bool {
	return slices.ContainsFunc(carriedOver[:], func(suffix string) bool { return strings.HasSuffix(it.Name, suffix) })
}

// Deferred returns the one-off items that were skipped or not reached: those
// added during the meeting, and those carried over to it. [After] puts them on
// the next agenda, as it does with every recurring item.
func (m *Meeting) Deferred() []*Item {
	return where(m.Items, func(it *Item) bool {
		oneOff := it.Inserted || it.isCarriedOver()
		return oneOff && len(it.Spans) == 0 && it.Motion() == ""
	})
}

// deferredItems returns a new item for each deferred item of the last meeting.
func (h heir) deferredItems() []NewItem {
	var items []NewItem
	for _, it := range h.last.Deferred() {
		items = append(items, NewItem{h.id(), h.deferredName(it), it.Part, it.Who, it.Minutes})
	}
	return items
}

// deferredName returns the name that a deferred item has on the next agenda.
func (h heir) deferredName(it *Item) string {
	if it.isCarriedOver() {
		return it.Name
	}
	return it.Name + h.in(carriedOver)
}

// preparedText returns events that enter again the notes and motions of items
// that never began. Each goes under the item of the same name in agenda.
func (h heir) preparedText(agenda []NewItem) []Body {
	var bodies []Body
	used := map[ID]bool{}
	for _, old := range h.last.Items {
		at := slices.IndexFunc(agenda, func(n NewItem) bool {
			return !used[n.ID] && (n.Name == h.deferredName(old) || n.Name == h.moved(old.Name))
		})
		if at < 0 {
			continue
		}
		used[agenda[at].ID] = true
		if len(old.Spans) > 0 {
			continue
		}
		if old.Note != "" {
			bodies = append(bodies, ItemNoted{agenda[at].ID, old.Note})
		}
		for _, s := range h.last.Waiting(old) {
			again := Submission{ID: h.id(), Question: s.Question, Rule: s.Rule, Motion: Motion{About: s.About}}
			bodies = append(bodies, MotionSubmitted{agenda[at].ID, again})
		}
	}
	return bodies
}

// motions are items for what was put off, and for what an item was to take up again that has not been put to the vote.
func (h heir) motions() []NewItem {
	const minutes = 10
	var out []NewItem
	for _, it := range h.last.Items {
		if it.Motion() != "" && !put(h.last.Rounds, it.Motion()) {
			out = append(out, NewItem{h.id(), it.Name, it.Part, it.Who, minutes})
		}
	}
	for i, r := range h.last.Rounds {
		motions := r.Together
		if len(motions) == 0 {
			motions = []*Submission{{Question: r.Subject, Motion: r.Motion}}
		}
		for _, s := range motions {
			if r.State == PutOff && r.Amends == "" && !put(h.last.Rounds[i+1:], s.Question) {
				out = append(out, NewItem{h.id(), h.in(takenUpAgain, s.Question), Other, s.Mover, minutes})
			}
		}
	}
	return out
}

// minutes are the last meeting's, which the next one approves or corrects.
func (h heir) minutes() string {
	return h.in(lang.Text{"Thông qua biên bản ngày %s", "Minutes of %s"}, h.last.Info.Locale.Date(h.last.Began()))
}

// titles keep their rules, ceilings and offices, and draw from each other as they did, as far as anything of them is left to vote on.
func (h heir) titles() []NewTitle {
	names := movedNames(h, h.last.Titles, func(t *Title) string { return t.Name })
	var out []NewTitle
	now := map[ID]ID{}
	for i, t := range h.last.Titles {
		rule, ok := h.left(t)
		if !ok {
			continue
		}
		n := t.NewTitle
		n.ID, n.Name, n.Official, n.From = h.id(), names[i], h.moved(n.Official), now[n.From]
		n.Rule = rule
		out, now[t.ID] = append(out, n), n.ID
	}
	return out
}

// movedNames are what things that must stay apart are called next year.
func movedNames[T any](h heir, list []T, called func(T) string) []string {
	names := make([]string, len(list))
	for i, x := range list {
		names[i] = called(x)
	}
	if h.later() == 0 {
		return names
	}
	return moveNames(names, h.last.Info.Year)
}

func (h heir) criteria() []Criterion {
	names := movedNames(h, h.last.Criteria, func(c Criterion) string { return c.Name })
	out := slices.Clone(h.last.Criteria)
	for i := range out {
		out[i].ID, out[i].Name = h.id(), names[i]
	}
	return out
}

// origin names the last meeting in the next one's papers: by its year or, where there are several in one, by its date.
func (h heir) origin() string {
	i := h.last.Info
	title, year := name.Normalize(i.Title), strconv.Itoa(i.Year)
	switch {
	case i.Form.Every != Yearly:
		return h.in(lang.Text{"%s ngày %s", "%s, %s"}, title, i.Locale.Date(h.last.Began()))
	case strings.Contains(title, year):
		return title
	}
	return h.in(lang.Text{"%s năm %s", "%s %s"}, title, year)
}

// followUps are what is open, from whatever meeting, and what a yearly one gave that is done already. What the last meeting took
// over and found done it has told of itself.
func (h heir) followUps() []CarriedFollowUp {
	origin, yearly := h.origin(), h.last.Info.Form.Every == Yearly
	var out []CarriedFollowUp
	for _, d := range h.last.FollowUps() {
		f := CarriedFollowUp{d.NewDirective, d.Origin, d.Done, d.Pledge}
		if d.With != "" {
			f.Owner = strings.Trim(h.in(lang.Text{"%s; phối hợp: %s", "%s, with %s"}, d.Owner, d.With), "; ,")
		}
		if d.Done && (f.Origin != "" || !yearly) {
			continue
		}
		f.Origin = cmp.Or(f.Origin, origin)
		f.ID = h.id()
		out = append(out, f)
	}
	return out
}

// office is one that a person has by herself, and who was elected to it.
type office struct {
	name string
	by   []Candidate
}

func (o office) has(u *Unit) bool {
	return slices.ContainsFunc(o.by, func(c Candidate) bool { return c.Unit == u.ID || c.Unit == "" && name.Equal(c.Name, u.Name) })
}

// offices are those to which members were elected, where these are persons. That of several, such as a committee, is nobody's own.
func (h heir) offices() []office {
	if !h.last.Info.Form.Persons {
		return nil
	}
	var out []office
	for _, t := range h.last.Titles {
		own := t.Rule.Quota == 1 || name.Equal(t.Name, h.last.Info.Deputy)
		if by := h.last.Winners(t); t.Office != Award && own && len(by) > 0 {
			out = append(out, office{capital(strings.TrimPrefix(t.Name, "Bầu ")), by})
		}
	}
	return out
}

// member is whom a unit sends; a person has the office to which she was elected, and none that is another's now.
func (h heir) member(u *Unit, offices []office) Person {
	p := u.Representative
	for _, o := range offices {
		switch {
		case o.has(u):
			p.Office = o.name
			return p
		case name.Equal(o.name, u.Representative.Office):
			p.Office = ""
		}
	}
	return p
}

// successor takes the place of an officer of the meeting: whoever was elected to her office, else she herself.
func (h heir) successor(p Person, offices []office) Person {
	for _, o := range offices {
		if !name.Equal(o.name, p.Office) {
			continue
		}
		for _, u := range h.last.Units {
			if o.has(u) {
				return h.sent(u, offices)
			}
		}
	}
	for _, u := range h.last.Units {
		if now := h.sent(u, offices); u.person && name.Equal(u.Name, p.Name) && now.Office != u.Sent().Office {
			return now
		}
	}
	return p
}

// sent is who comes for a unit next time.
func (h heir) sent(u *Unit, offices []office) Person {
	next := *u
	next.Representative = h.member(u, offices)
	return next.Sent()
}

// left is what of a title the next meeting votes on; ok reports whether that is anything. What is held every year is elected
// anew, and else only the seats that nobody has got.
func (h heir) left(t *Title) (rule Rule, ok bool) {
	rule = t.Rule.Contested()
	rule.Ties = slices.Clone(rule.Ties)
	last := h.last.LastRound(t)
	if h.last.Info.Form.Every == Yearly || t.Office == Award || last == nil || last.State != Declared {
		return rule, true
	}
	rule.Rule = rule.WithQuota(h.last.vacant(t))
	return rule, rule.Quota > 0
}

// elected reports whether there was something to vote on and nothing is left of it.
func (h heir) elected() bool {
	return len(h.last.Titles) > 0 && !slices.ContainsFunc(h.last.Titles, func(t *Title) bool {
		_, ok := h.left(t)
		return ok
	})
}

var (
	years      = lazy.Regexp(`\b(\d{4})\s*[-–—/]\s*(\d{4}|\d\d)\b|\d+`) // two side by side, or a number
	monthNamed = lazy.Regexp(`(?i)(ngày \d{1,2} )?(tháng )(\d{1,2})\b|\b(?:January|February|March|April|May|June|July|August|September|October|November|December)\b`)
	dateBefore = lazy.Regexp(`(?i)(?:^|\D)\d{1,2}/\d{1,2}/$|(?:tháng|quý)\s+[0-9ivx]{1,3}/$`)
)

// moveYears moves the years in a text that is about year on by one: that year, the one before and the one after. Years
// of others stay: those in the number of a law or decision ("91/2020/NĐ-CP") and those of a period ("2020 - 2025"),
// except for one of two years ("năm học 2020 - 2021", "season 2020/21"). What it cannot know is that a law is named by its
// year alone.
func moveYears(s string, year int) string {
	var out strings.Builder
	done := 0
	move := func(from, to int) {
		n, _ := strconv.Atoi(s[from:to])
		next := strconv.Itoa(n + 1)
		out.WriteString(s[done:from] + next[len(next)-(to-from):])
		done = to
	}
	for _, at := range years().FindAllStringSubmatchIndex(s, -1) {
		found := at[:2] // from, to
		if at[2] >= 0 {
			found = at[2:] // from, to, from, to
			switch yearsBetween(s[at[2]:at[3]], s[at[4]:at[5]]) {
			case 0:
				found = at[2:4]
			case 1:
			default:
				continue
			}
		}
		from, to, end := found[0], found[1], found[len(found)-1]
		n, err := strconv.Atoi(s[from:to])
		if err != nil || to-from != 4 || n < year-1 || n > year+1 || !comesAgain(s[:from], s[end:]) {
			continue
		}
		for at := range slices.Chunk(found, 2) {
			move(at[0], at[1])
		}
	}
	return out.String() + s[done:]
}

// yearsBetween is how long a period is whose last year may be written with two digits. It is 0 where those are a month:
// "2020-12-18".
func yearsBetween(first, last string) int {
	a, _ := strconv.Atoi(first)
	b, _ := strconv.Atoi(last)
	if len(last) == 4 {
		return max(b-a, a-b)
	}
	return max(b-a%100, 0)
}

// comesAgain reports whether a year, or two, that stand between these are of something that comes again.
func comesAgain(before, after string) bool {
	last, _ := utf8.DecodeLastRuneInString(before)
	next, _ := utf8.DecodeRuneInString(after)
	return !unicode.IsLetter(last) && !unicode.IsLetter(next) && next != '/' && (last != '/' || dateBefore().MatchString(before))
}

// moveNames moves the years in names that must stay apart: where two would become one, all stay as they are.
func moveNames(names []string, year int) []string {
	moved, seen := make([]string, len(names)), map[string]bool{}
	for i, s := range names {
		moved[i] = moveYears(s, year)
		folded := name.Fold(moved[i])
		if seen[folded] {
			return names
		}
		seen[folded] = true
	}
	return moved
}

// moveMonth names in a text the month of the next meeting for that of the last one: "Họp giao ban tháng 12", "Board meeting,
// December". That of a date stays.
func moveMonth(text string, last, next time.Time) string {
	return monthNamed().ReplaceAllStringFunc(text, func(said string) string {
		part := monthNamed().FindStringSubmatch(said)
		n, _ := strconv.Atoi(part[3])
		switch {
		case said == last.Month().String():
			return next.Month().String()
		case part[1] == "" && n == int(last.Month()):
			return fmt.Sprintf("%s%02d", part[2], next.Month())
		}
		return said
	})
}
