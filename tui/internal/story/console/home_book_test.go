package console_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A club is a story in English, whose first meeting was typed on a page and closed.
type club struct{ *story.Story }

func newClub(t *testing.T) club {
	t.Helper()
	c := club{storytest.TypeOnEmptyPage(t, lang.English,
		"Present: Alma Reed (chair), Boris Quill (minute taker), Cleo Marsh",
		"# Roof", "It leaks.", "Agreed: to spend £48.", "Action: Cleo to pay 400", "Action: Alma to ring the builder.",
		"// ask about the grant", "# Staff", "A complaint was heard.", "Action: Boris to dismiss the caretaker.", "")}
	c.Press("f8", "enter", "Garden Club", "ctrl+s")
	c.home()
	return c
}

// home starts the program again, on the start screen.
func (c club) home() {
	c.Restart(story.StartAtHome, func(o *tui.Options) { o.Lang = lang.English })
	c.Resize(140, 40)
}

func (c club) meeting(index int) *meeting.Meeting {
	return c.Backend.Replay(c.T, c.MeetingIDs()[index])
}

// change records events in a meeting while the program is not running.
func (c club) change(index int, bodies ...meeting.Body) {
	c.Backend.Record(c.T, c.MeetingIDs()[index], c.Clock, bodies...)
	c.home()
}

func (c club) scheduleNext() {
	storytest.KeepAgenda(c.Press("f4"), "").Press("ctrl+s").Want("Copied from")
	c.home()
}

// concealStaff opens the first meeting, and makes its last item confidential.
func (c club) concealStaff() {
	c.Press("complaint", "enter", "ctrl+n", "ctrl+f", "complaint", "esc").Find("closed session")
	c.Press("staffing", "ctrl+s")
}

func (c club) wantCarried(index int, words ...string) {
	c.T.Helper()
	has := func(a *meeting.Action, word string) bool { return strings.Contains(a.Text, word) }
	carried := c.meeting(index).Carried()
	c.Assert(slices.EqualFunc(carried, words, has), "the meeting carries %d actions, want %q", len(carried), words)
}

func TestBook_NextMeetingWithholdsConfidentialAction(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.Want("caretaker")
	c.concealStaff()
	c.Find("list of meetings")
	for _, key := range []string{"home", "down", "tab", "tab", "tab", "down"} {
		c.Press(key).WantNot("caretaker", "complaint", "grant")
	}
	c.Press("f4").Want("now confidential")
	c.wantCarried(1, "400", "builder")
	c.Press("ctrl+z").WantNot("caretaker")
	c.Press("ctrl+y").WantNot("caretaker")
}

func TestBook_NamesSignedMeetingWithConfidentialAction(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.change(1, meeting.ItemBegun{Item: c.meeting(1).Items[0].ID}, meeting.Closed{Draft: true}, meeting.MinutesSigned{})
	c.concealStaff()
	c.Want("The signed minutes of")
	c.wantCarried(1, "400", "builder", "caretaker")
}

func TestBook_DeletedSourceStillWithholds(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.concealStaff()
	c.home()
	c.Press("down", "delete", "ctrl+y")
	c.wantCarried(0, "400", "builder")
}

func TestBook_NextMeetingFollowsCorrections(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.Press("leaks", "enter", "ctrl+n", "ctrl+f", "pay 400", "esc", "end", "backspace", "enter")
	c.Press("Action: Cleo to book the hall.", "enter", "ctrl+f", "ring the", "esc", "end", "ctrl+u", "esc")
	c.home()
	c.Press("enter").Want("Changed: “Cleo to pay 40”", "Added: “Cleo to book", "Removed: “Alma")
	c.wantCarried(1, "pay 40", "caretaker", "hall")
}

func TestBook_ResumedMeetingFollows(t *testing.T) {
	c := newClub(t)
	c.Press("ctrl+n", "enter")
	c.change(0, meeting.ActionStruck{Action: c.meeting(0).Actions[0].ID})
	c.wantCarried(1, "builder", "caretaker")
}

func TestBook_ResumedMeetingWithholdsBeforeFirstFrame(t *testing.T) {
	c := newClub(t)
	c.Press("ctrl+n", "enter")
	conceal := meeting.ConfidentialitySet{Item: c.meeting(0).Actions[2].Item, Confidential: true}
	c.Backend.Record(t, c.MeetingIDs()[0], c.Clock, conceal)
	app, err := tui.New(c.Backend, tui.Options{Now: c.Now, Lang: lang.English})
	c.Assert(err == nil, "the program did not start: %v", err)
	app.Update(tea.WindowSizeMsg{Width: 140, Height: 40}) // no background command runs
	frame := app.View().Content
	c.Assert(strings.Contains(frame, "builder") && !strings.Contains(frame, "caretaker"), "the frame is\n%s", frame)
	c.Assert(strings.Contains(frame, "confidential"), "the change is not reported in\n%s", frame)
}

func TestBook_TicksBetweenMeetings(t *testing.T) {
	c := newClub(t)
	c.Press("cleo").Want("Open actions", "[ ] Cleo to pay 400", "Attended 1 of 1")
	c.Press("esc", "pay", "ctrl+k").Want("▸[✓] Cleo to pay 400", "Recorded for the next meeting")
	c.Press("esc", "builder", "ctrl+k", "esc", "cleo").WantNot("Open actions", "[ ] Cleo")
	c.Assert(len(c.MeetingIDs()) == 1, "a tick created a meeting")
	c.Press("esc", "ctrl+n", "enter").Want("Actions · 1 open", "[✓] Cleo to pay")
}

func TestBook_NeedsOnlyTaughtKeys(t *testing.T) {
	c := newClub(t)
	c.OnKey = story.AllowOnlyTaughtKeys(t, c.App)
	c.Press("f2").WantNot("Ctrl+N")
	c.Press("esc").Want("Ctrl+N take minutes now") // a shortcut for the menu's first row
	c.Press("tab", "space").Want("▸[✓]", "Recorded for the next meeting")
	c.Press("f2", "enter").Want("Take minutes for which meeting?")
}

func TestBook_ShowsCorrectionBesideDecision(t *testing.T) {
	c := newClub(t)
	c.Press("ctrl+n", "enter", "esc", "space", "f6", "£46.", "ctrl+s").Find("list of meetings")
	c.Press("roof").Want("To spend £48", "At approval", "£46")
}

func TestBook_NewPageContinuesOrganisation(t *testing.T) {
	c := newClub(t)
	c.Press("ctrl+n").Want("Garden Club · Meeting", "3 members, 3 actions")
	c.Press("enter", "Hello", "esc")
	m := c.meeting(1)
	c.Assert(m.Phase() == meeting.Running && m.ItemText(m.Items[0]) == "Hello", "the text is missing")
	c.Assert(m.Units[0].ID == c.meeting(0).Units[0].ID && len(m.With(meeting.Secretary)) == 0, "%v", m.Officers)
	c.wantCarried(1, "400", "builder", "caretaker")
}

func TestBook_NewPageOffersPlannedMeetingOrNone(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.Press("ctrl+n", "enter", "Hello", "esc")
	c.Assert(c.meeting(1).ItemText(c.meeting(1).Items[0]) == "Hello", "the planned meeting lacks the text")
	c.Find("list of meetings")
	c.Press("ctrl+n", "none", "enter", "Hello", "esc").Find("list of meetings")
	c.wantCarried(2)
	c.Want("No organisation")
	c.Press("leaks").Want("All organisations", "It leaks")
}

func TestBook_NotesInherit(t *testing.T) {
	c := newClub(t)
	c.Send(tea.PasteMsg{Content: "Present: Alma Reed\n# Hedge\nIt was cut."})
	c.Press("18/12/2020", "ctrl+s", "enter")
	c.Assert(len(c.meeting(1).Units) == 3 && c.meeting(1).Info.Organisation == "Garden Club", "nothing was inherited")
	c.wantCarried(1, "400", "builder", "caretaker")
}

func TestBook_AnnualMeetingCarriesOtherActionsOnlyIfChosen(t *testing.T) {
	c := newClub(t)
	c.concealStaff()
	c.home()
	c.Press("+", "annual", "enter", "f4").Want("people and style of Garden Club", "Other actions")
	c.Press("ctrl+s")
	m := c.meeting(1)
	c.Assert(len(m.Units) == 3 && len(m.Officers) == 2 && m.HouseStyle.Equal(c.meeting(0).HouseStyle), "it is bare")
	c.wantCarried(1)
	c.home()
	c.Press("+", "annual", "enter", "f4", "shift+tab", "right", "ctrl+s", "enter")
	c.wantCarried(2, "400", "builder")
}

func TestBook_ElectedSecretaryTakesNextMinutes(t *testing.T) {
	c := newClub(t)
	c.Press("ctrl+n", "enter", "Present: Alma Reed, Boris Quill, Cleo Marsh", "enter").Find("add an election")
	c.Press("Secretary", "ctrl+s")
	election := c.meeting(1).Elections[0].ID
	cleo := meeting.NewNominee{ID: "cleo", Unit: c.meeting(1).Units[2].ID}
	c.change(1, meeting.Nominated{Election: election, NewNominee: cleo}, meeting.NominationsClosed{Election: election})
	c.Press("f4", "f4") // passes the approval of the last minutes
	c.Press("f4", "enter")
	c.change(1, meeting.Closed{Draft: true})
	c.Press("+", "annual", "enter", "f4", "ctrl+s")
	secretaries := c.meeting(2).With(meeting.Secretary)
	c.Assert(len(secretaries) == 1 && secretaries[0].Person.Name == "Cleo Marsh", "the secretaries are %v", secretaries)
}

func TestBook_ExportsPublicTables(t *testing.T) {
	c := newClub(t)
	c.concealStaff()
	c.home()
	c.Find("confidential")
	c.Want("caretaker")
	c.Press("f7", "enter")
	tables := fmt.Sprint(c.Backend.Documents)
	for word, want := range map[string]bool{"pay 400": true, "£48": true, "Boris Quill 1 0": true, "caretaker": false} {
		c.Assert(strings.Contains(tables, word) == want, "%q is wrong in %s", word, tables)
	}
	c.Press("esc", "esc").WantNot("caretaker")
}

func TestBook_ClickSelectsAndThenOpens(t *testing.T) {
	c := newClub(t)
	storytest.ClickText(c.Story, "To spend")
	c.Want("▸18 Dec 2020  To spend")
	c.Wait(1)
	storytest.ClickText(c.Story, "▸18 Dec")
	c.Assert(c.App.Controls().Screen() == ui.DecisionsScreen, "the decision did not open")
}

func TestBook_SurvivesRandomKeysAtEverySize(t *testing.T) {
	c, random := newClub(t), rand.New(rand.NewPCG(1, 0))
	c.scheduleNext()
	c.concealStaff()
	c.Backend.AddMeetings(t, c.Clock, story.ThreeYears()...)
	c.home()
	keys := strings.Fields("tab shift+tab up down down end pgdown pgup left right esc esc c a backspace ctrl+f ctrl+l")
	for range story.Repeats(150, 5000) {
		c.Resize(60+random.IntN(90), 18+random.IntN(25))
		c.Press(keys[random.IntN(len(keys))]).WantNot("caretaker", "complaint", "grant", "runtime error")
		c.Assert(c.App.Controls().Dialog() == nil, "a dialog opened")
	}
}

func TestBook_WheelAndPageKeysScrollPreview(t *testing.T) {
	c := newClub(t)
	c.Resize(60, 18)
	wheel := storytest.PointerAt(c.Story, "Friday")
	wheel.Button = tea.MouseWheelDown
	c.Send(tea.MouseWheelMsg(wheel))
	c.WantNot("Friday")
	c.Press("pgup").Want("Friday")
	c.Press("pgdown", "pgdown").Want("caretaker")
}

func TestBook_SameTypeOfMeetingContinuesSeries(t *testing.T) {
	c := club{story.OpenIn(t, lang.English, nil)}
	c.Press("+", "board", "enter", "f4", "Chess Club", "ctrl+s")
	safety := meeting.NewItem{ID: "safety", Name: "Safety", Type: meeting.Other}
	c.change(0, meeting.ItemInserted{NewItem: safety, Planned: true}, meeting.ItemBegun{Item: "safety"},
		meeting.ActionGiven{ID: "k1", Text: "Order clocks"}, meeting.Closed{})
	c.Wait(3600)
	c.Press("+", "board", "enter", "f4", "ctrl+s").Want("Safety")
	c.Press("f4")
	c.wantCarried(1, "clocks")
}

func TestBook_HandsOverOnlyPublicDocuments(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.concealStaff()
	c.home()
	c.Press("f7", "hand over", "enter").Want("deleted or replaced", "documents only")
	c.Press("enter", "f4").Want("deleted or replaced")
	c.Press("f7").Want("only the public documents")
	c.Assert(len(c.Backend.Handovers) == 0, "the records were handed over")

	var files []string
	for _, d := range c.Backend.HandedDocuments {
		files = append(files, d.File)
	}
	c.Assert(slices.Contains(files, "minutes") && slices.Contains(files, "agenda"), "the documents are %q", files)
	all := fmt.Sprint(c.Backend.HandedDocuments)
	c.Assert(strings.Contains(all, "It leaks.") && !strings.Contains(all, "caretaker"), "the documents say %s", all)
}

func TestBook_OneFileHandsOverEveryMeeting(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.concealStaff()
	c.Find("hand over to")
	c.Want("Only this meeting")
	c.Press("down", "enter").Want("2 meetings (2 unsigned)", "the confidential items")
	c.Press("ctrl+y").Want("Handover file")
	c.home()
	c.Press("f7", "hand over", "enter").Want("2 meetings")

	successor := club{story.Open(t, nil)}
	successor.Backend.Handovers = c.Backend.Handovers
	successor.Restart(func(o *tui.Options) { o.Lang, o.ImportFiles = lang.English, []string{story.BookFile} })
	successor.Want("Minute book imported", "Checked 2 meetings")
	successor.Press("esc").Want("Garden Club", "Cleo")
	successor.WantNot("caretaker")
}
