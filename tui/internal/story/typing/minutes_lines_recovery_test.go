package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestLabelledLine_IsFinishedAfterCrash(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press("It leaks.", "enter", plumberLine)
	s.Restart()
	storytest.WantEntries(s, storytest.ReportItem, "It leaks.", plumberLine)
	wantFacts(s, plumberFact)
}

func TestLabelledLine_StaysTextAfterUndoAndCrash(t *testing.T) {
	t.Parallel()
	s := openPage(t).Press(plumberLine, "enter", "ctrl+z", "up")
	s.Restart()
	storytest.WantEntries(s, storytest.ReportItem, plumberLine)
	wantFacts(s)
}

func TestDraft_LeavesOutUnchangedLines(t *testing.T) {
	t.Parallel()
	s := openPage(t)
	s.Paste(strings.Repeat(plumberLine+"\n", 20) + tapLine + "\n" + strings.Repeat(plumberLine+"\n", 20))
	s.Press("esc", "ctrl+f", "£30", "esc", "0")
	draft := s.Backend.Drafts[story.MeetingID+"/"+ui.MinutesDraftKey]
	s.Assert(len(draft) > 0 && len(draft) < 400, "the draft is %s", draft)
	s.Restart()
	m := s.M()
	s.Assert(len(m.Actions) == 40 && m.Decisions[0].Text == tapFact+"0", "the facts are %v", search.Findings(m))
}

func TestRedo_RepeatsTypingBeforeEventUndoneEarlier(t *testing.T) {
	t.Parallel()
	s := openPage(t, meeting.ItemBegun{Item: story.ItemID(3)})
	s.Press("esc", "ctrl+z", "space", plumberLine, "enter", "ctrl+z", "ctrl+y", "esc")
	wantFacts(s, plumberFact)
	s.Assert(s.M().RunningItem().ID == story.ItemID(2), "the item has begun again")
}

func TestApprovalForm_ReadsLabels(t *testing.T) {
	t.Parallel()
	const note = "// ask his cousin"
	for name, leave := range map[string]func(*story.Story){
		"save": func(s *story.Story) { s.Press("ctrl+s") }, "crash": func(s *story.Story) { s.Restart() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) { s.Items[1].Type = meeting.LastTime })
			s := story.Open(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(2)}))
			leave(s.Press("space", "ctrl+e", "ctrl+u", "Approved.", "enter", note, "enter", plumberLine))
			storytest.WantEntries(s, storytest.ReportItem, "Approved.", plumberLine)
			wantFacts(s, plumberFact)
			s.Restart()
			s.Press("space").WantRow(note, text.TagPrivate.In(lang.Vietnamese))
		})
	}
}
