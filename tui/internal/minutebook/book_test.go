package minutebook

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// memory is a database in memory, whose next write can be made to fail.
type memory struct {
	ids     []string
	records map[string][]meeting.Event
	isDying bool
	reads   int
}

var errKilled = errors.New("killed")

func (s *memory) Summaries() (list []meeting.Summary, _ error) {
	for _, id := range s.ids {
		list = append(list, meeting.Summary{ID: id, Events: len(s.records[id])})
	}
	return list, nil
}

func (s *memory) Events(id string) ([]meeting.Event, error) {
	s.reads++
	return s.records[id], nil
}

func (s *memory) SaveDraft(string, string, []byte) error { return nil }

func (s *memory) Append(id string, e meeting.Event, _ ...string) error {
	return s.Import(id, append(slices.Clone(s.records[id]), e))
}

func (s *memory) Import(id string, events []meeting.Event) error {
	if s.isDying {
		return errKilled
	}
	if s.records[id] == nil {
		s.ids = append(s.ids, id)
	}
	s.records[id] = events
	return nil
}

// A club holds meetings for a test.
type club struct {
	testing.TB
	*memory
	shelf  *Shelf
	clerk  Clerk
	serial int
}

var firstStart = time.Date(2025, 1, 6, 19, 0, 0, 0, time.UTC)

func newClub(tb testing.TB) *club {
	c := &club{TB: tb, memory: &memory{records: map[string][]meeting.Event{}}}
	now := func(string, *meeting.Meeting) time.Time { return c.now() }
	c.shelf, c.clerk = NewShelf(c), Clerk{c, meeting.SecretarySeat, c.newID, now}
	return c
}

func (c *club) newID() meeting.ID {
	c.serial++
	return meeting.ID("n" + strconv.Itoa(c.serial))
}

func (c *club) now() time.Time {
	c.serial++
	return firstStart.Add(time.Duration(c.serial) * time.Second)
}

func (c *club) check(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *club) read() *Library {
	l, err := c.shelf.Read()
	c.check(err)
	return l
}

func (c *club) get(id string) *Meeting { return c.read().Meeting(id) }

func (c *club) do(id string, bodies ...meeting.Body) {
	c.Helper()
	events, err := meeting.Continue(c.records[id], bodies, c.now(), meeting.SecretarySeat)
	c.check(err)
	c.check(c.Import(id, slices.Concat(c.records[id], events)))
}

// found creates a meeting that inherits nothing, and begins its item "roof".
func (c *club) found(id, organisation string, members ...string) {
	template := meeting.Template{
		Language: meeting.Britain, Settings: meeting.Settings{Persons: true, Every: meeting.Monthly},
	}
	s := template.Setup(2025, firstStart, c.newID)
	s.Info.Organisation, s.Info.Title, s.Info.Start = organisation, "Committee", firstStart
	s.Items = []meeting.NewItem{
		{ID: "last", Name: "Minutes", Type: meeting.LastTime},
		{ID: "roof", Name: "Roof", Type: meeting.Other},
		{ID: "staff", Name: "Staff", Type: meeting.Other},
	}
	for _, member := range members {
		s.Units = append(s.Units, meeting.NewUnit{ID: c.newID(), Name: member})
	}
	c.do(id, meeting.Created{Setup: s}, meeting.ItemBegun{Item: "roof"})
}

// after returns the event payloads of the meeting that inherits e.
func (c *club) after(e *Estate) ([]meeting.Body, error) {
	next, err := e.Copy(meeting.CopyOptions{Review: meeting.Unreviewed, Actions: e.Actions, NewID: c.newID})
	return next.Bodies, err
}

// schedule creates the meeting after last, either from the book or with new IDs.
func (c *club) schedule(id, last string, keepsIDs bool) {
	m := c.get(last)
	bodies, err := c.after(m.EstateFor(m.Title, time.Time{}))
	if err == nil && !keepsIDs { // as earlier versions recorded it
		units := bodies[0].(meeting.Created).Units
		for i := range units {
			units[i].ID = c.newID()
		}
	}
	c.check(err)
	c.do(id, bodies...)
}

func (c *club) remove(id string) {
	c.ids = slices.DeleteFunc(c.ids, func(other string) bool { return other == id })
}

func assign(id meeting.ID, wording string) meeting.ActionGiven {
	return meeting.ActionGiven{ID: id, Text: wording, Owner: "Ben Otter"}
}

func reword(id meeting.ID, wording string) meeting.ActionChanged {
	return meeting.ActionChanged(assign(id, wording))
}

func conceal(item meeting.ID) meeting.Body {
	return meeting.ConfidentialitySet{Item: item, Confidential: true}
}

var closeDraft = meeting.Closed{Draft: true}

// twoMeetings returns a club whose meeting "a" assigned the action "pay", and whose
// planned meeting "b" carries it.
func twoMeetings(t *testing.T) *club {
	c := newClub(t)
	c.found("a", "Rowing Club", "Ada Finch", "Ben Otter")
	c.do("a", assign("pay", "Pay the caretaker"), closeDraft)
	c.schedule("b", "a", true)
	return c
}

// wantUnprinted fails the test if a public document of m has the confidential word.
func wantUnprinted(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	const word = "caretaker"
	for _, kind := range paper.Kinds() {
		if strings.Contains(fmt.Sprint(kind.Build(m)), word) {
			t.Errorf("the document %q has %q", kind.Name, word)
		}
	}
}

func TestLibrary_GroupsOnlyEqualNames(t *testing.T) {
	for names, want := range map[[2]string]int{
		{"Millbrook Rowing Club", "the millbrook rowing club."}: 1,
		{"Cụm thi đua số 1 năm 2025", "Cụm thi đua số 1"}:       1,
		{"Millbrook Rowing Club", "Millbrook Bowling Club"}:     2,
		{"Cụm thi đua số I", "Cụm thi đua số II"}:               2,
	} {
		c := newClub(t)
		c.found("a", names[0], "Ada Finch")
		c.found("b", names[1], "Ada Finch")
		if got := len(c.read().Books); got != want {
			t.Errorf("%q make %d books", names, got)
		}
	}
}

func TestBook_MarksRescindedDecision(t *testing.T) {
	carry := func(id meeting.ID, words string) meeting.Body {
		return meeting.ResultStated{ID: id, Question: words, Word: meeting.WordCarried}
	}
	c := newClub(t)
	c.found("a", "Rowing Club", "Ada Finch")
	c.do("a", meeting.UnitsMarked{Units: []meeting.ID{c.get("a").Record.Units[0].ID}, Status: meeting.Present},
		carry("r1", "That a boat be bought"), carry("r2", "That the purchase be rescinded"),
		meeting.ReversalMoved{Round: "r2", Of: "r1", How: meeting.Rescinded}, closeDraft)
	rows := c.read().Books[0].decisionTable(lang.English).Rows
	if len(rows) != 2 {
		t.Fatalf("the decisions are %q", rows)
	}
	for _, row := range rows {
		isRescinded := strings.Contains(row[1], "boat")
		if (row[2] == "no longer in force") != isRescinded || strings.HasPrefix(row[1], "RESOLVED") == isRescinded {
			t.Errorf("the book has %q", row)
		}
	}
}

// withResolution returns a club whose meeting "a" has carried the given words under its item "roof",
// subject to a survey, and has begun its item "staff".
func withResolution(t *testing.T, words string) *club {
	c := newClub(t)
	c.found("a", "Rowing Club", "Ada Finch")
	outcome := meeting.Statement{Word: meeting.WordCarried, Words: "subject to a survey"}
	c.do("a", meeting.UnitsMarked{Units: []meeting.ID{c.get("a").Record.Units[0].ID}, Status: meeting.Present},
		meeting.ResultStated{ID: "r1", Question: words, Statement: outcome},
		meeting.TaskGiven{ID: "t1", Decision: "r1", Owner: "Ada Finch"}, meeting.ItemBegun{Item: "staff"})
	return c
}

func TestBook_KeepsConditionOfDecision(t *testing.T) {
	c := withResolution(t, "That a boat be bought")
	c.do("a", closeDraft)
	c.schedule("b", "a", true)
	for _, words := range []string{c.read().Books[0].Decisions[0].Text, c.get("b").Record.Carried()[0].Text} {
		if !strings.Contains(words, "ubject to a survey") {
			t.Errorf("%q lacks the condition", words)
		}
	}
}

func TestBook_OmitsDecisionRescindedInClosedSession(t *testing.T) {
	c := withResolution(t, "That a boat be bought")
	carried := meeting.Statement{Word: meeting.WordCarried}
	c.do("a", meeting.ResultStated{ID: "r2", Question: "Not now", Statement: carried},
		meeting.ReversalMoved{Round: "r2", Of: "r1", How: meeting.Rescinded}, conceal("staff"), closeDraft)
	if book := c.read().Books[0]; len(book.Decisions)+len(book.Actions) > 0 {
		t.Errorf("the book has %v", book.Tables())
	}
}

func TestRevision_WithholdsPostponedRescission(t *testing.T) {
	c := withResolution(t, "That the caretaker be paid")
	c.do("a", meeting.RoundOpened{ID: "r2", Question: "Not to pay the caretaker", Rule: new(meeting.MotionRule())},
		meeting.ReversalMoved{Round: "r2", Of: "r1", How: meeting.Rescinded},
		meeting.MotionLeft{Round: "r2", State: meeting.PutOff}, closeDraft)
	c.schedule("before", "a", true)
	c.do("a", conceal("roof"))
	c.schedule("after", "a", true)
	wantUnprinted(t, c.get("before").View)
	wantUnprinted(t, c.get("after").Record)
}

func TestRevision_WithholdsFromRenamedOrganisation(t *testing.T) {
	c := twoMeetings(t)
	c.schedule("old", "a", false)
	info := c.get("old").Record.Info
	info.Organisation, info.Start = "Boat Club", firstStart.AddDate(-1, 0, 0)
	c.do("old", meeting.InfoChanged{Info: info})
	c.do("a", reword("pay", "Pay him"), conceal("roof"))
	wantUnprinted(t, c.get("old").View)
}

func TestRevision_WithholdsRewordedActionNoteAndMotion(t *testing.T) {
	c := newClub(t)
	c.found("a", "Rowing Club", "Ben Otter")
	motion := meeting.Submission{ID: "m", Question: "To dismiss the caretaker", Rule: meeting.MotionRule()}
	c.do("a", assign("pay", "Pay the caretaker"), meeting.ItemNoted{Item: "staff", Note: "The caretaker is late"},
		meeting.MotionSubmitted{Item: "staff", Submission: motion}, closeDraft)
	c.schedule("b", "a", true)
	wording := meeting.EntryWording{Lines: []string{"The caretaker is unpaid."}}
	edit := meeting.EntryEdit{Key: meeting.CarriedActionKey("pay"), EntryWording: wording}
	c.do("b", meeting.MinutesEdited{Entries: []meeting.EntryEdit{edit}})
	c.do("b", meeting.ItemBegun{Item: c.get("b").Record.Items[2].ID})
	c.do("a", conceal("roof"), conceal("staff"))
	c.check(c.clerk.Follow(c.get("b")))
	wantUnprinted(t, c.get("b").Record)
	if c.get("b").IsBehind() {
		t.Errorf("the meeting still lacks %+v", c.get("b").Revision)
	}
}

func TestRevision_KeepsOwnEditOfOneField(t *testing.T) {
	c, postponed := twoMeetings(t), reword("pay", "Pay the caretaker")
	postponed.Due = "2025-06-01"
	c.do("b", postponed)
	c.do("a", reword("pay", "Pay the cleaner"))
	c.check(c.clerk.Follow(c.get("b")))
	if a := c.get("b").Record.Actions[0]; a.Text != "Pay the cleaner" || a.Due != postponed.Due {
		t.Errorf("the action is %+v", a)
	}
}

func TestRevision_RestoresActionThatIsPublicAgain(t *testing.T) {
	c := twoMeetings(t)
	c.do("a", conceal("roof"))
	c.check(c.clerk.Follow(c.get("b")))
	c.do("a", meeting.ConfidentialitySet{Item: "roof"})
	c.check(c.clerk.Follow(c.get("b")))
	if m := c.get("b"); len(m.Record.Actions) != 1 || m.IsBehind() {
		t.Errorf("the actions are %v", m.Record.Actions)
	}
}

func TestRevision_NamesSignedMeetingButLeavesIt(t *testing.T) {
	c := twoMeetings(t)
	c.do("b", meeting.ItemBegun{Item: c.get("b").Record.Items[1].ID}, closeDraft, meeting.MinutesSigned{})
	c.do("a", conceal("roof"))
	if signed := c.get("a").SignedWithSecrets(); len(signed) != 1 || signed[0].IsBehind() {
		t.Errorf("the signed meetings are %v", signed)
	}
	wantUnprinted(t, c.get("b").View)
}

func TestBook_KeepsActionOfDamagedSource(t *testing.T) {
	c := twoMeetings(t)
	c.records["a"][1].Kind = "item-begun/9"
	c.shelf.Forget("a")
	if l := c.read(); len(l.Damaged) != 1 || len(l.Books[0].Actions) != 1 || l.Meeting("b").IsBehind() {
		t.Errorf("the library is %+v", l)
	}
}

func TestBook_CountsForkOnce(t *testing.T) {
	c := twoMeetings(t)
	c.check(c.Import("a-2", c.records["a"]))
	c.do("a-2", reword("pay", "Pay the cleaner"))
	if b := c.read().Books[0]; len(b.Held()) != 1 || len(b.Actions) != 1 || b.Actions[0].Text != "Pay the cleaner" {
		t.Errorf("the book is %+v", b)
	}
}

func TestBook_KeepsNamesakesApart(t *testing.T) {
	c := newClub(t)
	c.found("a", "Rowing Club", "Ben Otter (North)", "Ben Otter (South)")
	action := assign("pay", "Pay")
	action.Owner = "Ben Otter (South)"
	c.do("a", action, assign("ring", "Ring"), closeDraft)
	c.schedule("b", "a", false)
	if p := c.read().Books[0].People; len(p) != 2 || len(p[0].Actions) != 0 || len(p[1].Actions) != 1 {
		t.Errorf("the people are %+v", p)
	}
}

func TestShelf_ReadsOnlyChangedRecords(t *testing.T) {
	c := twoMeetings(t)
	c.read()
	c.do("a", reword("pay", "Pay the cleaner"))
	c.reads = 0
	c.read()
	if c.reads != 1 {
		t.Errorf("%d records were read", c.reads)
	}
}

func TestBook_NewNamesakeDoesNotTakeOverHistory(t *testing.T) {
	c := twoMeetings(t)
	renamed := meeting.NewUnit{ID: c.get("b").Record.Units[1].ID, Name: "Ben Otter (senior)"}
	newcomer := meeting.NewUnit{ID: "junior", Name: "Ben Otter"}
	c.do("b", meeting.UnitChanged{NewUnit: renamed}, meeting.UnitAdded{NewUnit: newcomer})
	if p := c.read().Books[0].People; len(p) != 3 || len(p[1].Actions) != 1 || len(p[2].Memberships) != 1 {
		t.Errorf("the people are %+v", p)
	}
}

func TestBook_HidesItemThatEitherCopyConceals(t *testing.T) {
	for _, ids := range [][2]string{{"a", "a-2"}, {"a-2", "a"}} {
		c := twoMeetings(t)
		c.do("a", meeting.DecisionMade{ID: "d", Text: "To dismiss the caretaker"})
		c.check(c.Import("a-2", c.records["a"]))
		c.do(ids[0], conceal("roof"))
		c.do(ids[1], meeting.ItemNoted{Item: "roof", Note: "The caretaker is late"}, meeting.MinutesSigned{})
		for _, m := range c.read().Books[0].Meetings {
			wantUnprinted(t, m.View)
		}
		if tables := fmt.Sprint(c.read().Books[0].Tables()); strings.Contains(tables, "caretaker") {
			t.Errorf("the tables are %s", tables)
		}
		c.do(ids[0], meeting.ConfidentialitySet{Item: "roof"})
		if len(c.read().Books[0].Decisions) != 1 {
			t.Error("the decision stays hidden once both copies are public")
		}
	}
}

func TestTick_LeavesSignedDocumentsAndSurvivesHandover(t *testing.T) {
	c := twoMeetings(t)
	c.remove("b")
	c.do("a", meeting.MinutesSigned{})
	before := c.get("a").Record
	c.check(c.clerk.Tick(c.read().Books[0].Actions[0], true))
	for _, kind := range paper.Kinds() {
		if !reflect.DeepEqual(kind.Build(before), kind.Build(c.get("a").Record)) {
			t.Errorf("the document %q has changed", kind.Name)
		}
	}
	successor := newClub(t)
	successor.check(successor.Import("a", c.records["a"]))
	if !successor.read().Books[0].Actions[0].Done || len(c.ids) != 1 {
		t.Errorf("the tick is not in the only meeting of %q", c.ids)
	}
}

func TestTick_InPlannedMeetingHoldsInEarlierOne(t *testing.T) {
	c := twoMeetings(t)
	c.do("b", meeting.ActionDone{Action: "pay", Done: true})
	estate := c.get("a").EstateFor("Committee", firstStart.AddDate(0, 0, 2))
	bodies, err := c.after(estate)
	c.check(err)
	c.do("extra", bodies...)
	if actions := c.get("extra").View.Actions; len(actions) != 1 || !actions[0].Done {
		t.Errorf("the extra meeting has %+v", actions)
	}
}
