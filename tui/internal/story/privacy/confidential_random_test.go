package privacy_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A markedText says where the secretary entered one marker, a unique word such
// as "zq7x".
type markedText struct {
	marker  string
	item    meeting.ID       // the agenda item that it is under; empty if none
	entry   meeting.EntryKey // the passage of the minutes that has it, if it can be moved
	isTitle bool             // it is in the item's heading
	// isPromised is set if it was entered as confidential. It must then stay
	// so, wherever it ends up, until she publishes it.
	isPromised bool
}

// isInConfidentialItem reports whether the manual calls the text's present
// position confidential.
func (x *markedText) isInConfidentialItem(m *meeting.Meeting) bool {
	outermost := m.OutermostConfidentialItem(x.item)
	return outermost != nil && (!x.isTitle || outermost.ID != x.item)
}

// A closedSessionRun takes a secretary's ordinary actions at random, and tracks
// which markers are confidential without asking [meeting.Secrets].
type closedSessionRun struct {
	t      *testing.T
	random *rand.Rand
	m      *meeting.Meeting
	bodies []meeting.Body
	fixed  uint64 // the events up to this number are the set-up
	texts  []*markedText
	lastID int
}

func pickOne[T any](r *closedSessionRun, list []T) T { return list[r.random.IntN(len(list))] }

func (r *closedSessionRun) newID() meeting.ID {
	r.lastID++
	return meeting.ID("k" + strconv.Itoa(r.lastID))
}

func (r *closedSessionRun) anyItem() *meeting.Item { return pickOne(r, r.m.Items) }

func (r *closedSessionRun) now() time.Time {
	return story.StartTime.Add(time.Duration(len(r.bodies)) * time.Minute)
}

// record records bodies until one is refused, and reports whether none was.
func (r *closedSessionRun) record(bodies ...meeting.Body) bool {
	for _, b := range bodies {
		e, err := r.m.Decide(b, r.now(), r.now(), meeting.SecretarySeat)
		if err != nil {
			return false
		}
		if err := r.m.Apply(e); err != nil {
			r.t.Fatal(err)
		}
		r.bodies = append(r.bodies, b)
	}
	return true
}

// mark gives x a new marker, and returns the marker.
func (r *closedSessionRun) mark(x markedText) string {
	x.marker = fmt.Sprintf("zq%dx", len(r.texts))
	x.isPromised = x.isInConfidentialItem(r.m)
	r.texts = append(r.texts, &x)
	return x.marker
}

// markFact returns a marker for a fact that is recorded now.
func (r *closedSessionRun) markFact(entry meeting.EntryKey) string {
	var current meeting.ID
	for _, s := range r.m.InForce() {
		if begun, ok := s.Body.(meeting.ItemBegun); ok {
			current = begun.Item
		}
	}
	return r.mark(markedText{item: current, entry: entry})
}

// publish records b, which thuky asks her to confirm, and releases the markers
// that it takes out of confidential items.
func (r *closedSessionRun) publish(b meeting.Body) {
	inside := slices.DeleteFunc(slices.Clone(r.texts), func(x *markedText) bool { return !x.isInConfidentialItem(r.m) })
	r.record(b)
	for _, x := range inside {
		x.isPromised = x.isPromised && x.isInConfidentialItem(r.m)
	}
}

// edit changes the minutes as the editor does, and reports whether it did.
func (r *closedSessionRun) edit(read []paper.Section, changed ...paper.SectionState) bool {
	b, differs := paper.DiffMinutes(read, changed)
	return differs && r.record(b)
}

func (r *closedSessionRun) typeText() {
	read, key := paper.MinutesSections(r.m), meeting.TypedTextKey(r.newID())
	s := pickOne(r, read).State() // the last section holds the annexes
	line := r.mark(markedText{item: s.ID.AgendaItemID(), entry: key})
	s.Entries = append(s.Entries, minutes.EntryState{Key: key, Lines: []string{line}})
	r.edit(read, s)
}

// reword adds a line to about half of the generated passages. Each keeps its
// generated words, as it does in the editor.
func (r *closedSessionRun) reword() {
	read := paper.MinutesSections(r.m)
	var changed []paper.SectionState
	for _, section := range read {
		s := section.State()
		for i, e := range section.Entries {
			if len(e.GeneratedLines) == 0 || r.random.IntN(2) == 0 {
				continue
			}
			line := "Reworded"
			if e.Key == meeting.HeadingKey(s.ID) || slices.ContainsFunc(r.texts, func(x *markedText) bool {
				return x.entry == e.Key && x.item == s.ID.AgendaItemID()
			}) {
				line = r.mark(markedText{item: s.ID.AgendaItemID(), entry: e.Key})
			}
			s.Entries[i].Lines = append(slices.Clip(e.GeneratedLines), line)
		}
		changed = append(changed, s)
	}
	r.edit(read, changed...)
}

// moveEntry moves a marked passage to another agenda item, and confirms it if
// that item is public.
func (r *closedSessionRun) moveEntry() {
	if len(r.texts) == 0 {
		return
	}
	read, key, item := paper.MinutesSections(r.m), pickOne(r, r.texts).entry, r.anyItem().ID
	from, e := minutes.FindEntry(read, key)
	_, id, _ := strings.Cut(string(key), "decision/")
	if e == nil && r.m.OutermostConfidentialItem(item) != nil {
		from, e = minutes.FindEntry(read, meeting.DecisionListEntryKey(meeting.ID(id)))
	}
	if e == nil || e.Kind == minutes.HeadingEntry || from.ID.AgendaItemID() == item {
		return
	}
	source := from.State()
	source.Entries = slices.DeleteFunc(source.Entries, func(x minutes.EntryState) bool { return x.Key == e.Key })
	target := read[slices.IndexFunc(read, func(s paper.Section) bool { return s.ID.AgendaItemID() == item })].State()
	target.Entries = append(target.Entries, e.EntryState)
	if !r.edit(read, source, target) {
		return
	}
	for _, x := range r.texts {
		if x.entry == key {
			x.item = item
			x.isPromised = (x.isPromised || key.IsTypedText()) && x.isInConfidentialItem(r.m)
		}
	}
}

// addSubItem adds the first or a further sub-item to an item.
func (r *closedSessionRun) addSubItem() {
	parent, id := r.anyItem(), r.newID()
	name := r.mark(markedText{item: id, isTitle: true})
	r.texts[len(r.texts)-1].isPromised = r.m.OutermostConfidentialItem(parent.ID) != nil
	if parent.Level == meeting.MaxItemLevel {
		return
	}
	inserted := r.m.InsertItemAfter(parent, meeting.NewItem{ID: id, Name: name, Type: meeting.Other})[0]
	outline := r.m.CurrentOutlinePayload()
	at := slices.Index(r.m.Items, parent) + len(r.m.ItemWithSubItems(parent))
	outline.Items = slices.Insert(outline.Items, at, meeting.OutlineItem{Item: id, Level: parent.Level + 1})
	outline.With = true
	if r.record(inserted) {
		r.checkRoom() // the item is not nested yet
		r.record(outline)
	}
}

func (r *closedSessionRun) putMotion() {
	id := r.newID()
	marker := r.markFact(meeting.VoteKey(id))
	motion := meeting.Motion{Mover: marker, About: pickOne(r, meeting.Matters())}
	r.record(meeting.RoundOpened{ID: id, Question: marker, Rule: story.HandsRule(), Motion: motion})
	r.checkRoom()
	if r.random.IntN(3) == 0 {
		r.record(meeting.MotionLeft{Round: id, State: meeting.PutOff})
		return
	}
	r.record(meeting.ResultStated{Round: id, Word: meeting.WordCarried})
}

// holdElection adds an election with any type of ballot paper. It may open the
// vote, or state the result.
func (r *closedSessionRun) holdElection() {
	election, marker := meeting.NewElection{ID: r.newID(), Office: meeting.DeputyOffice}, r.markFact("")
	election.Name, election.Rule = marker, pickOne(r, meeting.BallotTypeRulePresets(lang.English)).Rule
	election.Rule.Quota = max(1, election.Rule.Quota)
	r.record(meeting.ElectionAdded{NewElection: election})
	var nominee meeting.ID
	for i := range pickOne(r, []int{2, 3, 21}) { // a long list gets an annex
		nominee = r.newID()
		name := marker + " " + strconv.Itoa(i)
		r.record(meeting.Nominated{Election: election.ID, ID: nominee, Name: name})
	}
	r.record(meeting.NominationsClosed{Election: election.ID})
	round := r.newID()
	switch r.random.IntN(3) {
	case 0:
		r.record(meeting.ResultStated{ID: round, Election: election.ID, Winners: []meeting.ID{nominee}})
	case 1:
		r.record(meeting.RoundOpened{ID: round, Election: election.ID})
		r.checkRoom()
		r.record(meeting.RoundVoided{Round: round, Reason: marker})
	}
}

func (r *closedSessionRun) undo() {
	if last, err := r.m.LastAction(); err == nil && last.Event.Seq > r.fixed {
		r.record(meeting.Undone{Seq: last.Event.Seq})
	}
}

func (r *closedSessionRun) redo() {
	if next, err := r.m.NextAction(); err == nil {
		r.record(meeting.Redone{Seq: next.Event.Seq})
	}
}

// actions returns the actions to choose from. Some are listed twice, to make
// them more likely.
func (r *closedSessionRun) actions() []func() {
	begin := func() { r.record(meeting.ItemBegun{Item: r.anyItem().ID}) }
	hide := func() { r.record(meeting.ConfidentialitySet{Item: r.anyItem().ID, Confidential: true}) }
	return []func(){
		begin, begin, hide, hide, r.typeText, r.typeText, r.reword, r.moveEntry, r.moveEntry, r.addSubItem,
		r.putMotion, r.putMotion, r.holdElection, r.undo, r.undo, r.undo, r.redo, r.redo,
		func() { r.publish(meeting.ConfidentialitySet{Item: r.anyItem().ID}) },
		func() { r.publish(r.m.OutdentItem(r.anyItem())) },
		func() { r.record(r.m.IndentItem(r.anyItem())) },
		func() { r.record(r.m.EventToMoveItemDown(r.anyItem())) },
		func() { r.record(meeting.ItemRemoved{Item: r.anyItem().ID}) },
		func() { r.record(meeting.ItemSkipped{Item: r.anyItem().ID}) },
		func() { r.record(meeting.MinutesStyleSet{Style: pickOne(r, meeting.MinutesStyles())}) },
		func() {
			if it := r.anyItem(); it.Note == "" && r.m.SectionOf(meeting.NoteKey(it.ID)) == "" {
				note := r.mark(markedText{item: it.ID, entry: meeting.NoteKey(it.ID)})
				r.record(meeting.ItemNoted{Item: it.ID, Note: note})
			}
		},
		func() {
			id := r.newID()
			r.record(meeting.DecisionMade{ID: id, Text: r.markFact(meeting.DecisionKey(id))})
		},
		func() {
			id := r.newID()
			s := r.markFact(meeting.ActionKey(id))
			r.record(meeting.ActionGiven{ID: id, By: s, Text: s, Owner: s})
		},
		func() {
			id, item := r.newID(), r.anyItem().ID
			s := r.mark(markedText{item: item, entry: meeting.SpeechKey(id)})
			r.record(meeting.SpeechAdded{ID: id, Speaker: s, Item: item},
				meeting.SpeechNoted{Speech: id, Note: s})
		},
	}
}

var uniqueMarkerPattern = regexp.MustCompile(`zq\d+x`)

// check fails the test if the public output with the given name has a
// confidential marker.
func (r *closedSessionRun) check(name string, output any) {
	r.t.Helper()
	content := strings.ToLower(fmt.Sprintf("%+v", output))
	for _, at := range uniqueMarkerPattern.FindAllStringIndex(content, -1) {
		index, _ := strconv.Atoi(content[at[0]+2 : at[1]-1]) // the pattern allows only digits
		if x := r.texts[index]; x.isPromised || x.isInConfidentialItem(r.m) {
			for i, b := range r.bodies[1:] {
				r.t.Logf("%d %T %.300s", i+2, b, fmt.Sprint(b))
			}
			r.t.Fatalf("%s has %+v: %q", name, *x, content[max(0, at[0]-150):at[1]])
		}
	}
}

func (r *closedSessionRun) checkRoom() {
	r.t.Helper()
	r.check("the room view", roomview.Describe(lang.English, roomview.State{M: r.m, Now: r.now()}))
}

// checkDocuments checks the JSON export and every public document of m.
func (r *closedSessionRun) checkDocuments(prefix string, m *meeting.Meeting) {
	r.t.Helper()
	data, err := json.Marshal(export.DataOf(m))
	if err != nil {
		r.t.Fatal(err)
	}
	r.check(prefix+"JSON", string(data))
	for _, k := range paper.Kinds() {
		if k.Name != paper.ConfidentialKind {
			r.check(prefix+k.Name, k.Build(m))
		}
	}
}

func (r *closedSessionRun) checkNextMeeting() {
	r.t.Helper()
	bodies, err := fixture.NextMeeting(r.m, r.newID)
	if err != nil {
		return // the meeting has not begun
	}
	next := &closedSessionRun{t: r.t, m: &meeting.Meeting{}}
	next.record(bodies...)
	r.check("the next meeting", bodies)
	r.checkDocuments("the next meeting's ", next.m)
}

// checkStrip selects the rows of each screen on a mirrored projector.
func (r *closedSessionRun) checkStrip() {
	r.t.Helper()
	s := story.OpenMirrored(r.t, r.bodies)
	for _, screen := range story.Keys("1 3 4 5 6") {
		for _, key := range []string{screen, "home", "down", "down", "end", "up"} {
			r.check("the strip of screen "+screen, s.Press(key).Screen())
		}
	}
}

// Text that is entered as confidential reaches no public output, whatever the
// secretary does afterwards, unless she confirms that it is to be published.
func TestClosedSession_RandomActionsPublishNothing(t *testing.T) {
	t.Parallel()
	for seed := range story.Repeats(16, 200) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			r := &closedSessionRun{t: t, random: rand.New(rand.NewPCG(seed, 7)), m: &meeting.Meeting{}}
			setup := story.WithSetup(pickOne(r, [][]meeting.Body{story.Begun(5, 5), story.Committee(5)}),
				func(s *meeting.Setup) {
					s.Items = append(s.Items, meeting.NewItem{ID: "last", Name: "Minutes", Type: meeting.LastTime})
				})
			r.record(setup[0], setup[2]) // the meeting and its attendance, but no item begins
			if seed%3 == 2 && !r.record(meeting.EventToMarkEnteredAfterMeeting(r.m.Info)) {
				t.Fatal("the meeting cannot be written up")
			}
			r.fixed = r.m.Head().Seq
			r.record(storytest.SecondItemHidden)
			for range 50 {
				pickOne(r, r.actions())()
				r.checkRoom()
				r.check("the minutes", paper.Minutes(r.m))
			}
			r.checkDocuments("", r.m)
			if seed%4 == 0 {
				r.checkStrip()
			}
			r.record(meeting.Closed{Draft: true})
			r.reword()
			r.checkDocuments("the final ", r.m)
			r.checkNextMeeting()
		})
	}
}
