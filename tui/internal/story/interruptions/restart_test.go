package interruptions_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// restart kills the program, and starts it again in English.
func restart(s *story.Story) *story.Story {
	s.T.Helper()
	s.Restart(inLanguage(lang.English))
	return s
}

// debating returns the club in the debate on a motion about the field.
func debating(t *testing.T) *story.Story {
	t.Helper()
	return openClub(t, fieldItem).Press("f5", "That the roof be mended", "f4")
}

// wantFieldText fails unless the typed text under the item about the field has exactly these lines.
func wantFieldText(s *story.Story, want ...string) {
	s.T.Helper()
	got := strings.FieldsFunc(s.ItemText(fieldItem-1), func(r rune) bool { return r == '\n' })
	s.Assert(slices.Equal(got, want), "the item has %q, want %q", got, want)
}

func wantNoDialog(s *story.Story) {
	s.T.Helper()
	s.Assert(s.App.Controls().Dialog() == nil, "a dialog is open")
}

func TestRestart_CountInWordsReturnsToItsField(t *testing.T) {
	t.Parallel()
	s := debating(t).Press("f4", "2 for, 5 against")
	s.WantNoEvents(func() { restart(restart(s)) })

	s.Press("f4").Declare()
	storytest.WantText(t, storytest.MinutesAsMarkdown(t, s.M()), "2 for, 5 against")
	s.Assert(s.M().Rounds[0].State != meeting.Open, "the motion has no result")
	wantFieldText(s)
}

func TestRestart_AnswerIsQuotedIfItsDialogCannotReturn(t *testing.T) {
	t.Parallel()
	s := debating(t).Press("f4", "2 for, 5 against")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.UnitsMarked{
		Status: meeting.Present, Units: []meeting.ID{memberID("Jon Wick")},
	})

	wantNoDialog(restart(s))
	s.WantMessage(text.AnswerNotRestoredQuoting.In(lang.English, "2 for, 5 against"))
	wantFieldText(s.Press("f4"))
}

func TestRestart_NextWordsGoOnInTheRunningItem(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ before, after, want []string }{
		"space":        {[]string{"Di said it was"}, []string{" urgent."}, []string{"Di said it was urgent."}},
		"word":         {[]string{"Di said it w"}, []string{"as urgent."}, []string{"Di said it was urgent."}},
		"saved space":  {[]string{"Di asked ", "f2", "esc"}, []string{"Cy why."}, []string{"Di asked Cy why."}},
		"new sentence": {[]string{"Di left."}, []string{"Cy spoke."}, []string{"Di left.", "Cy spoke."}},
		"new line":     {[]string{"Di left", "enter"}, []string{"so did Cy"}, []string{"Di left", "so did Cy"}},
		"list":         {[]string{"Jobs:\n- mow\n"}, []string{"rake"}, []string{"Jobs:", "- mow", "- rake"}},
		"earlier line": {
			[]string{"Di left", "enter", "Cy spoke", "up"}, []string{" early"}, []string{"Di left early", "Cy spoke"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := debating(t).Press(c.before...)
			wantFieldText(restart(restart(s)).Press(c.after...).Press("esc"), c.want...)
		})
	}
}

func TestRestart_NextWordsCompleteAnAction(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Press("Action: Cle")
	restart(s).Press("o Vane to mow by 3 March", "enter", "esc")

	actions := s.M().Actions
	s.Assert(len(actions) == 1, "there are %d actions", len(actions))
	storytest.WantText(t, s.Show(ui.DecisionsScreen).Press("right").Screen(), "Cleo Vane", "3 Mar")
}

func TestRestart_NextWordsCompleteTheNoteOnASpeech(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Show(ui.SpeakersScreen).Press("cleo", "enter", "f4", "enter", "The grass is ")
	restart(s).Press("too long.", "f4")
	note := s.M().Speeches[0].Note
	s.Assert(note == "The grass is too long.", "the note is %q", note)
}

func TestRestart_RollCallKeepsItsNumbers(t *testing.T) {
	t.Parallel()
	mark := func(s *story.Story, command *text.Command, who string) { s.Choose(command).Press(who, "enter") }
	for name, c := range map[string]struct {
		change       func(*story.Story)
		answer, want string
	}{
		"departure": {func(s *story.Story) { mark(s, text.MarkLeft, "cleo") }, "5-", "Edith Moor"},
		"arrivals": {func(s *story.Story) {
			mark(s, text.MarkPresent, "jon")
			mark(s, text.MarkPresent, "greta")
		}, "8-", "Jon Wick"},
		"member passed over": {func(s *story.Story) { s.Press("down", "down", "down") }, "-", "Cleo Vane"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openClub(t, fieldItem, rollCallMotion()).Press("f4")
			c.change(s)

			restart(s).Press(c.answer, "enter")
			votes := s.M().Rounds[0].Votes
			isRight := len(votes) == 1 && votes[0].Unit == memberID(c.want) && votes[0].Marks[0] == tally.Disagree
			s.Assert(isRight, "the votes are %v, want %s against", votes, c.want)
		})
	}
}

func TestRestart_RollCallKeepsItsOrder(t *testing.T) {
	t.Parallel()
	members := story.WithSetup(clubAt(fieldItem, rollCallMotion()), func(s *meeting.Setup) {
		s.Units[0].Name = "Zoe Zane"
	})
	s := story.OpenIn(t, lang.English, members).Press("f4", "ctrl+o")
	restart(s).WantRow("Zoe Zane", "7 ")
}

func TestRestart_NomineeReturnsToThePicker(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{
		"half typed":    {"hu"},
		"after command": {"hu", "f2", "mark as left", "enter", "dev", "enter"},
		"behind a note": {"hu", "// quokka"},
		"behind quit":   {"hu", "ctrl+q"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := restart(nominating(t).Press(keys...))
			if name == "behind a note" {
				s.Press("esc") // the note is not continued
			}
			wantHalfTypedName(s)
			storytest.WantText(t, string(s.Backend.Drafts[pathKey]), "!quokka")
		})
	}
}

func TestRestart_WaitingLineStillWaits(t *testing.T) {
	t.Parallel()
	s := nominating(t).Press("Jan van der Berg", "enter")
	restart(s).Press("ctrl+y")
	s.Want("2 candidates")
}

func TestRestart_SentenceWrittenFromAFormIsNotWrittenAgain(t *testing.T) {
	t.Parallel()
	s := debating(t).Press("f4", "Cy asked about the cost.", "enter", "4 3")
	s.WantNoEvents(func() { restart(s) })
	s.Want("4 3")
	wantFieldText(s.Press("enter").Declare(), "Cy asked about the cost.")
}

func TestRestart_FieldThatWasClickedKeepsItsText(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Press("f5", "That we mow")
	lines := strings.Split(s.Framed(), "\n")
	y := slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "Seconded by") })
	before, _, _ := strings.Cut(lines[y], "Seconded by")
	s.Send(tea.MouseClickMsg{X: ansi.StringWidth(before), Y: y, Button: tea.MouseLeft})

	restart(s.Press("cleo")).WantRow("Seconded by", "▸", "cleo")
	s.WantRow("That we mow", "Motion")
}

func TestRestart_OpensNoDialogThatWasLeft(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*story.Story){
		"cancelled":    func(s *story.Story) { s.Press("f5", "That we mow", "esc", "esc") },
		"start screen": func(s *story.Story) { s.Choose(text.HomeName) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openClub(t, fieldItem)
			leave(s)
			wantNoDialog(restart(s))
		})
	}
}

// restartWithDrafts starts the club on the drafts in a file of testdata.
func restartWithDrafts(t *testing.T, file string) *story.Story {
	t.Helper()
	s := openClub(t, fieldItem)
	storytest.LoadDrafts(s, file)
	return restart(s)
}

func TestRestart_OpensStoredDraftsWithoutCursors(t *testing.T) {
	t.Parallel()
	s := restartWithDrafts(t, "drafts-without-cursors.json").Press(" urgent.", "esc")
	got := strings.Join(strings.Fields(s.ItemText(fieldItem-1)), " ")
	s.Assert(strings.HasPrefix(got, "Di said it was") && strings.HasSuffix(got, "urgent."), "the item has %q", got)
}

func TestRestart_OpensStoredDraftsOfADialog(t *testing.T) {
	t.Parallel()
	s := restartWithDrafts(t, "drafts-of-a-dialog.json")
	s.WantRow("That we mow", "Motion")
	s.WantRow("Proposed by", "▸", "cleo")
}

func TestRestart_DoesNotAskAgainWhetherToClose(t *testing.T) {
	t.Parallel()
	s := restart(openClub(t, fieldItem).Press("f8")).Press("enter")
	s.Assert(s.M().Phase() == meeting.Running, "Enter has closed the meeting")
}

func TestRestart_NextWordsFollowPrivateNote(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Press("First point.", "enter", "//check this", "enter")
	screen := restart(s).Press("Second point.", "enter").Screen()
	s.Assert(strings.Index(screen, "check this") < strings.Index(screen, "Second point."), "the note has moved")
	s.Want("check this")
	wantFieldText(s.Press("esc"), "First point.", "Second point.")
}

func TestClosing_FromEditorLeavesNextWordsInLastItem(t *testing.T) {
	t.Parallel()
	s := restart(openClub(t, fieldItem).Press("It was mown.", "enter"))
	s.Press("f8", "enter", "Thanks to all.", "enter", "esc")
	wantFieldText(s, "It was mown.", "Thanks to all.")
}

func TestRestart_SaysThatTicksAreLostIfTheirListCannotReturn(t *testing.T) {
	t.Parallel()
	for _, keys := range [][]string{nil, {"space"}} {
		s := story.OpenIn(t, lang.English, storytest.OpenNominations(3)).Show(ui.NominationsScreen)
		s.Find("name the winners")
		s.Press(keys...).Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: story.ItemID(5)})

		wantNoDialog(restart(s))
		isTold := strings.Contains(s.Screen(), "The list or preview that was open")
		s.Assert(isTold == (keys != nil), "after %q, whether the secretary is told is %t", keys, isTold)
	}
}

// pathKey is the key of the stored [retrace.Path] in the backend.
const pathKey = story.MeetingID + "/" + retrace.DraftKey

// wantExportToWork fails unless F7 and Enter export the draft minutes again.
func wantExportToWork(s *story.Story) {
	s.T.Helper()
	s.WantNot(text.Exporting[lang.English])
	s.Press("f7", "enter").Want(text.Exported[lang.English])
}

func TestRestart_DoesNotRepeatExport(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Press("f7", "enter")
	s.Want(text.Exported[lang.English])
	if p := retrace.Decode(string(s.Backend.Drafts[pathKey])); p != nil && p.Legs != nil {
		t.Errorf("a restart would repeat %+v", p.Legs)
	}
	wantExportToWork(restart(s))
}

func TestRestart_KeyThatGoesAstrayStartsNoExport(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Press("f7")
	p := retrace.Decode(string(s.Backend.Drafts[pathKey]))
	p.Legs[1].Inputs = []retrace.Input{{Key: retrace.Key{Code: tea.KeyEnter}}}
	encoded, err := json.Marshal(p)
	s.Assert(err == nil, "the path cannot be stored: %v", err)
	s.Backend.Drafts[pathKey] = encoded

	wantExportToWork(restart(s))
}
