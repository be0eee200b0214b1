package typing_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const (
	plumberLine = "Action: Priya to book the plumber by 15 January"
	tapLine     = "Agreed: to replace the tap for £30"
)

// openPage opens the editor in the second item of a committee meeting, after any
// further events.
func openPage(t *testing.T, more ...meeting.Body) *story.Story {
	t.Helper()
	bodies := append(story.Committee(5), meeting.ItemBegun{Item: story.ItemID(2)})
	return story.Open(t, append(bodies, more...)).Press("space")
}

// wantFacts fails the test unless the meeting has these decisions, and then these
// actions, each with its owner and due date.
func wantFacts(s *story.Story, want ...string) {
	s.T.Helper()
	var got []string
	m := s.M()
	for _, d := range m.Decisions {
		got = append(got, d.Text)
	}
	for _, a := range m.Actions {
		got = append(got, a.Text+"|"+a.Owner+"|"+a.Due)
	}
	s.Assert(slices.Equal(got, want), "the facts are\n%q, want\n%q", got, want)
}

const (
	plumberFact = "Priya to book the plumber by 15 January|Priya Nair|2021-01-15"
	tapFact     = "to replace the tap for £30"
)

// staffMeetingBegun returns the events of a Vietnamese staff meeting whose first
// item is running.
func staffMeetingBegun(t *testing.T) []meeting.Body {
	t.Helper()
	bodies := story.StaffMeeting(t)
	return append(bodies, meeting.ItemBegun{Item: bodies[0].(meeting.Created).Items[0].ID})
}

// publicText returns the text of everything that others get from m.
func publicText(s *story.Story) string {
	s.T.Helper()
	m := s.M()
	next, err := fixture.NextMeeting(m, s.Backend.NewID)
	s.Assert(err == nil, "the next meeting: %v", err)
	public := m.Public()
	return storytest.PrintedMinutes(s) +
		fmt.Sprint(next, paper.KindNamed("follow-ups").Build(public), paper.KindNamed("conclusions").Build(public),
			search.Findings(public))
}

// typeLines types the lines key by key, as someone who sees that Enter continues a
// list.
func typeLines(s *story.Story, lines []string) {
	for i, line := range lines {
		if i > 0 && strings.HasPrefix(lines[i-1], "- ") && !strings.HasPrefix(line, "- ") {
			s.Press("enter")
		}
		s.Type(line)
		s.Press("enter")
	}
}

func TestLabelledLines_TypedOrPasted(t *testing.T) {
	t.Parallel()
	pages := map[string]struct {
		open         func(*testing.T) *story.Story
		lines, facts []string
	}{
		"English": {
			func(t *testing.T) *story.Story { return openPage(t) },
			[]string{
				"It leaks. It was agreed that it is bad.", tapLine, plumberLine, "Actions:",
				"- Joan and Peter to order a skip by 6 March", "- Put up a notice (Ruth)", "- Return it to Helen",
				"Action on the plots can wait.", "Decision: none",
			},
			[]string{
				tapFact, plumberFact, "Joan and Peter to order a skip by 6 March|Joan Whitby, Peter Ashdown|2021-03-06",
				"Put up a notice (Ruth)|Ruth Pemberton|", "Return it to Helen||",
			},
		},
		"Vietnamese": {
			func(t *testing.T) *story.Story { return story.Open(t, staffMeetingBegun(t)).Press("space") },
			[]string{
				"Mọi người thống nhất là sổ sách rõ ràng.", "Kết luận: Mỗi người đóng 50.000 đồng.", "Việc cần làm:",
				"- Chị Hạnh lập danh sách trước ngày 15/01", "- Soạn lời mời (Giang)", "Nhiệm vụ: Không",
			},
			[]string{
				"Mỗi người đóng 50.000 đồng.", "Chị Hạnh lập danh sách trước ngày 15/01|Nguyễn Thị Hạnh|2021-01-15",
				"Soạn lời mời (Giang)|Hồ Thị Giang|",
			},
		},
	}
	paste := func(s *story.Story, lines []string) { s.Paste(strings.Join(lines, "\n")) }
	for name, page := range pages {
		for way, enter := range map[string]func(*story.Story, []string){"typed": typeLines, "pasted": paste} {
			t.Run(name+" "+way, func(t *testing.T) {
				t.Parallel()
				s := page.open(t)
				enter(s, page.lines)
				s.Press("esc")
				wantFacts(s, page.facts...)
				minutes := storytest.PrintedMinutes(s)
				for _, line := range page.lines {
					words := line[strings.LastIndex(line[:len(line)-1], ":")+1:]
					words = strings.TrimLeft(words, "- ")
					s.Assert(strings.Count(minutes, words) == 1, "%q does not print once:\n%s", words, minutes)
				}
			})
		}
	}
}

func TestLabelledLine_ShowsWhatItIs(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press(tapLine, "enter", plumberLine)
	s.WantRow(tapLine, text.TagDecision.In(lang.Vietnamese))
	s.WantRow(plumberLine, text.TagAction.In(lang.Vietnamese))
	s.Assert(strings.Contains(s.NextStepLine(), "Priya Nair · hạn 15 Jan 2021"), "status: %s", s.NextStepLine())

	s.Press("ctrl+d")
	s.Fill("Joan Whitby", "1 Feb")
	s.Press(" at noon", "esc")
	wantFacts(s, tapFact, "Priya to book the plumber by 15 January at noon|Joan Whitby|2021-02-01")
	s.Press("f8")
	s.WantText(text.FactCounts, 1, 1)
}

func TestLabelledLine_ReachesNextMeetingOnce(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press(plumberLine, "ctrl+d", "esc", "esc")
	bodies, err := fixture.NextMeeting(s.M(), s.Backend.NewID)
	s.Assert(err == nil, "the next meeting: %v", err)
	item := meeting.NewItem{ID: "arising", Name: "Matters arising", Type: meeting.FollowUp}
	bodies = append(bodies, meeting.ItemInserted{NewItem: item}, meeting.ItemBegun{Item: item.ID})
	story.Open(t, bodies).WantMinutes("Priya to book the plumber by 15 January.")
}

func TestLabelledLine_UndoMakesText(t *testing.T) {
	t.Parallel()
	for name, save := range map[string][]string{"unsaved": nil, "saved": {"f1", "esc"}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openPage(t).Press(plumberLine, "enter").Press(save...).Press("ctrl+z", "esc")
			storytest.WantEntries(s, storytest.ReportItem, plumberLine)
			wantFacts(s)
			s.Press("space", "ctrl+y", "esc")
			wantFacts(s, plumberFact)
		})
	}
}

func TestLabelledLine_StoredTextIsNotRead(t *testing.T) {
	t.Parallel()
	key, stored := meeting.TypedTextKey("old"), meeting.EntryWording{Lines: []string{"// a", plumberLine}}
	s := openPage(t, meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{{Key: key, EntryWording: stored}},
		Orders:  []meeting.SectionOrder{{Section: storytest.ReportItem, Keys: []meeting.EntryKey{key}}},
	})
	s.Press(".", "up", "end", "b", "down", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "// ab", plumberLine+".")
	wantFacts(s)
	s.Press("space", "backspace", "ctrl+d", "esc")
	wantFacts(s, plumberFact)
}

func TestLabelledLine_StaysTextBeforeMeeting(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(5)).Show(ui.MinutesScreen).Press("ctrl+n", tapLine, "enter", "esc")
	s.WantMinutes(tapLine)
	wantFacts(s)
}

func TestLabelledLine_EditedMovedAndDeleted(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press("The hall is hired", "ctrl+k", tapLine, "enter", plumberLine, "enter")
	s.Press("up", "up", "end", "backspace", "5", "ctrl+up", "esc")
	wantFacts(s, "to replace the tap for £35", "The hall is hired", plumberFact)
	s.Assert(len(story.Find(s.M(), "£35")) == 1 && !strings.Contains(publicText(s), "£30"), "search: %v",
		story.Find(s.M(), "tap"))

	s.Press("space", "up", "up", "up", "home").Press(slices.Repeat([]string{"delete"}, len("Agreed: "))...)
	s.Press("down", "end", "ctrl+u", "backspace", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "to replace the tap for £35", plumberLine)
	wantFacts(s, plumberFact)
}

func TestLabelledLine_KeepsDoneMarkWhenCutAndPasted(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press(plumberLine, "enter", "Later.", "esc")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ActionDone{Action: s.M().Actions[0].ID, Done: true})
	s.Restart()
	s.Press("space", "up", "home", "shift+end", "ctrl+x", "down", "end", "enter", "f1", "esc")
	wantFacts(s)
	s.Paste(plumberLine)
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Later.", plumberLine)
	s.Assert(s.M().Actions[0].Done, "the action is no longer done")
}

func TestLabelledLine_SurvivesCrash(t *testing.T) {
	t.Parallel()
	for name, written := range map[string]bool{"before the write": false, "after the write": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openPage(t).Press("It leaks.", "enter", plumberLine, "enter")
			s.Backend.Fail(story.Failure{Err: story.ErrDisk, Written: written})
			s.Press("esc")
			s.Backend.Fail()
			s.Restart()
			storytest.WantEntries(s, storytest.ReportItem, "It leaks.", plumberLine)
			wantFacts(s, plumberFact)
		})
	}
}

func TestLabelledLine_KeepsBothVersionsOfConflict(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press(tapLine, "esc")
	id := s.M().Decisions[0].ID
	s.Press("space", "up", "end", " now")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.DecisionChanged{Decision: id, Text: "to mend it"})
	s.Restart()
	storytest.WantEntries(s, storytest.ReportItem, "Agreed: to mend it", tapLine+" now")
}

func TestLabelledLine_StaysConfidential(t *testing.T) {
	t.Parallel()
	s := openPage(t, meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true})
	s.Press("esc", "down", "space", plumberLine, "enter", tapLine, "esc") // the running item is public
	storytest.WantEntries(s, meeting.ItemSection(story.ItemID(3)), plumberLine, tapLine)
	wantNoLeak := func(when string) {
		t.Helper()
		public := publicText(s)
		s.Assert(!strings.Contains(public, "plumber") && !strings.Contains(public, "£30"), "it is public %s", when)
	}
	wantNoLeak("at once")
	s.Press("space", "up", "end", "ctrl+u", "esc")
	wantFacts(s, plumberFact)
	wantNoLeak("after a deletion")
	s.Restart()
	s.Press("ctrl+z")
	s.WantError(meeting.ErrUndoPublishes)
	wantNoLeak("after an undo of the confidentiality")
}

func TestFormFacts_AreCorrectedOnPage(t *testing.T) {
	t.Parallel()
	rent := meeting.DecisionMade{ID: "d1", Text: "That the rent be 30 pounds"}
	tap := meeting.NewAction{ID: "v1", Text: "fix the tap", Owner: "Joan Whitby", Due: "2021-02-01"}
	const rentFact, tapAction = "That the rent be 30 pounds", "fix the tap|Joan Whitby|2021-02-01"
	for name, c := range map[string]struct{ keys, facts []string }{
		"replace": {
			[]string{"ctrl+f", "30 pounds", "tab", "35 pounds", "ctrl+r", "esc"},
			[]string{"That the rent be 35 pounds", tapAction},
		},
		"type in the text": {
			[]string{"ctrl+f", "fix the", "esc", " north"},
			[]string{rentFact, "fix the north tap|Joan Whitby|2021-02-01"},
		},
		"type after the sentence": {
			[]string{"ctrl+f", "pounds", "esc", "end", " From May."},
			[]string{"That the rent be 30 pounds. From May", tapAction},
		},
		"change the date": {
			[]string{"ctrl+f", "due: 1", "esc", "2"},
			[]string{rentFact, "Joan Whitby: fix the tap (due: 12 February 2021).|Joan Whitby|2021-02-12"},
		},
		"type a label": {
			[]string{"ctrl+f", "rent", "esc", "home", "Agreed: "},
			[]string{"That the rent be 30 pounds.", tapAction},
		},
		"delete the decision": {[]string{"ctrl+f", "pounds", "esc", "end", "ctrl+u"}, []string{tapAction}},
		"delete the action":   {[]string{"ctrl+f", "fix the", "esc", "end", "ctrl+u"}, []string{rentFact}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openPage(t, rent, meeting.ActionGiven{NewAction: tap})
			before := storytest.PrintedMinutes(s)
			s.Press(c.keys...).Press("esc")
			wantFacts(s, c.facts...)
			warned := minutes.EntriesWithWarnings(paper.MinutesSections(s.M()))
			s.Assert(warned == nil && storytest.PrintedMinutes(s) != before,
				"warnings %v in\n%s", warned, storytest.PrintedMinutes(s))
			for s.Press("ctrl+z"); strings.Contains(s.NextStepLine(), text.UndoTyping.Label.In(lang.Vietnamese)); {
				s.Press("ctrl+z")
			}
			s.Press("esc")
			wantFacts(s, rentFact, tapAction)
			s.Assert(storytest.PrintedMinutes(s) == before, "after undo:\n%s", storytest.PrintedMinutes(s))
		})
	}
}

func TestFormFacts_AreCorrectedInListOfDecisions(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(staffMeetingBegun(t), meeting.DecisionMade{ID: "d1", Text: "Chi 30 triệu đồng"}))
	s.Press("space", "ctrl+f", "Chi 30", "esc", "backspace", "5", "esc")
	wantFacts(s, "Chi 35 triệu đồng")
	s.WantMinutes("1. Chi 35 triệu đồng.")
}

func TestMarkedDecision_IsCorrectedInEveryDocument(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press("It was agreed to raise the rent to 30 pounds.", "ctrl+k")
	s.Press("ctrl+f", "30 pounds", "tab", "35 pounds", "ctrl+r", "esc", "esc")
	public := publicText(s)
	s.Assert(strings.Count(public, "35 pounds") > 2 && !strings.Contains(public, "30 pounds"), "%s", public)
	s.Press("space", "up", "ctrl+e", "enter", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "It was agreed to raise the rent to 35 pounds.")
	wantFacts(s)
}

func TestPrivateNote_IsNeverRecorded(t *testing.T) {
	t.Parallel()
	const note = "// ask his cousin"
	s := openPage(t).Press("Dev has quotes.", "enter", note)
	s.WantRow(note, text.TagPrivate.In(lang.Vietnamese))
	s.Press("left", "left", "left", "left", "left", "left", "enter") // both halves stay private
	s.Press("up", "home", "backspace")                               // and do not join the text above
	s.Press("down", "end", "enter", "See https://example.org", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Dev has quotes.", "See https://example.org")
	for _, step := range s.M().Trail() {
		body := string(step.Event.Body)
		s.Assert(!strings.Contains(body, "cousin") && !strings.Contains(body, "ask his"), "recorded: %s", body)
	}

	s.Restart()
	s.Press("space")
	var places []int
	for _, words := range []string{"quotes", "// ask his", "// cousin", "See "} {
		places = append(places, strings.Index(s.Screen(), words))
	}
	s.Assert(places[0] >= 0 && slices.IsSorted(places), "the notes have moved")
	s.Press("esc", "f8")
	s.WantText(text.PrivateNotesLeft, 2)
}

// runningSpeech holds the events that begin a speech.
var runningSpeech = []meeting.Body{
	meeting.SpeechQueued{ID: "s1", Speaker: "Lan"}, meeting.SpeechBegun{Speech: "s1"},
}

func TestPrivateNote_PastedWithTabIsNoTableRow(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press("Dev has quotes.", "enter")
	s.Paste("//\task his cousin\nThe tap leaks.")
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Dev has quotes.", "The tap leaks.")
}

func TestPrivateNote_LeavesNoteOfSpeech(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*story.Story){
		"Esc": func(s *story.Story) { s.Press("esc") }, "crash": func(s *story.Story) { s.Restart() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := story.Open(t, append(storytest.AtReport(), runningSpeech...)).Show(ui.SpeakersScreen).Press("ctrl+n")
			leave(s.Press("Tán thành", "enter", "// ask his cousin"))
			s.Assert(s.M().Speeches[0].Note == "Tán thành", "the note is %q", s.M().Speeches[0].Note)
			s.Restart()
			s.Press("esc").Show(ui.AgendaScreen).Press("space")
			s.WantRow("// ask his cousin", text.TagPrivate.In(lang.Vietnamese))
		})
	}
}

func TestPrivateNote_CanBeginOutsideEditor(t *testing.T) {
	t.Parallel()
	byScreen := map[string][]meeting.Body{
		"1": storytest.AtReport(),
		"3": append(storytest.AtReport(), runningSpeech...),
	}
	for screen, bodies := range byScreen {
		s := story.Open(t, bodies).Sign(screen)
		s.Type("// ask his cousin")
		s.Want("// ask his cousin")
		s.Press("enter", "ctrl+s")
		s.Assert(!strings.Contains(s.MinutesText(), "cousin"), "on screen %s, the note is in the minutes", screen)
	}
}

func TestPrivateNote_IsNotProjected(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.AtReport()).Press("space", "// ask his cousin", "ctrl+r")
	s.WantNot("cousin")
	s = story.OpenMirrored(t, append(storytest.AtReport(), runningSpeech...))
	s.Show(ui.SpeakersScreen).Press("ctrl+n", "Yes", "enter", "// cousin", "ctrl+r")
	s.WantStrip("//")
	s.WantNot("cousin")
}

func TestLabelledLines_RandomKeysKeepPageAndRecordInStep(t *testing.T) {
	t.Parallel()
	keys := []string{
		"Action: Joan x", "Agreed: y", "z ", "- ", "Actions:", "enter", "enter", "enter", "up", "up", "down", "home",
		"end", "backspace", "delete", "ctrl+u", "ctrl+w", "shift+up", "shift+down", "ctrl+up", "ctrl+down", "ctrl+z",
		"ctrl+z", "ctrl+y", "ctrl+k", "// n", "left", "ctrl+x", "shift+left", "ctrl+n", ". Agreed: w",
		"Agreed: to:|enter|- p|enter|q", "Agreed: to:|enter|- p|enter|q",
	}
	form := meeting.ActionGiven{ID: "v1", Text: "Fix it", Owner: "Joan Whitby"}
	for seed := range story.Repeats(40, 400) {
		s, r := openPage(t, meeting.DecisionMade{ID: "d1", Text: "That it be"}, form), rand.New(rand.NewPCG(seed, 1))
		var pressed []string
		for range 60 {
			pressed = append(pressed, keys[r.IntN(len(keys))])
			s.Press(strings.Split(pressed[len(pressed)-1], "|")...)
		}
		s.Press("esc")
		m, facts := s.M(), 0
		for _, section := range paper.MinutesSections(m) {
			for _, e := range section.Entries {
				if e.Reports == (meeting.Fact{}) {
					continue
				}
				facts++
				stated := e.Kind != minutes.TextEntry || strings.Contains(strings.Join(e.Lines, "\n"), e.Reports.Text)
				s.Assert(stated, "seed %d: %q states %q after %q", seed, e.Lines, e.Reports.Text, pressed)
			}
		}
		s.Assert(facts == len(m.Actions)+len(m.Decisions), "seed %d: %d lines after %q", seed, facts, pressed)
		s.Assert(len(m.Doubts()) == 0, "seed %d: doubts %v", seed, m.Doubts())
		refused := s.Backend.Drafts[story.MeetingID+"/minutes/refused"]
		s.Assert(refused == nil, "seed %d: refused after %q", seed, pressed)
	}
}
