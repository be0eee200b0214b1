package typing_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// withOpenQuestion returns a running meeting with one open question, whose type depends on seed.
func withOpenQuestion(t *testing.T, seed uint64) (*story.Story, meeting.ParagraphDoubt) {
	t.Helper()
	var s *story.Story
	doubt := questions.Signing[seed%uint64(len(questions.Signing))]
	switch doubt {
	case meeting.AttendanceDoubt:
		s = typeUnderHeading(t, "Kites", "Apologies: Gus Pike")
	case meeting.DateDoubt:
		s = belowTitle(t, "Về việc tổ chức lễ ngày 20/11/2020")
	case meeting.ActionDoubt:
		s = duringAddress(t).Press("f4")
	case meeting.NoticeDoubt:
		h := storytest.PasteAgenda(t, lang.Vietnamese, "hoi-dong", "1. Báo cáo", "2. Kết luận", "3. Việc khác")
		s = typeUnderItem(h, 2, "Giữ nguyên lịch thi.").Press("esc")
	}
	s.Backend.ExtraDocuments = []string{"draft", "conclusions"}
	wantOpen(s, doubt)
	return s, doubt
}

// wantNothingPastQuestion fails the test if an event after the first checked ones, or the last export or
// handover, passed an open question. It returns the number of events that it has now checked.
func wantNothingPastQuestion(s *story.Story, checked int) int {
	s.T.Helper()
	m := s.Backend.Replay(s.T, s.MeetingIDs()[0]) // the keys may also schedule the next meeting
	wantNone := func(m *meeting.Meeting, doubts questions.Doubts, step string) {
		open := questions.Open(m, doubts)
		s.Assert(open == nil, "%s has passed %+v", step, open)
	}

	for _, step := range m.Trail()[checked:] {
		var doubts questions.Doubts
		switch step.Body.(type) {
		case meeting.RoundDeclared, meeting.ResultStated, meeting.UnopposedDeclared:
			doubts = questions.Attendance
		case meeting.Closed:
			doubts = questions.Closing
		case meeting.MinutesSigned:
			doubts = questions.Signing
		default:
			continue
		}
		wantNone(m.AsOf(step.Event.Seq-1), doubts, step.Event.Kind)
	}

	for _, exported := range s.Backend.Exported {
		wantNone(exported, questions.Closing, "an export")
		if slices.Contains(s.Backend.ExportArgs, "conclusions") {
			wantNone(exported, questions.Notice, "the notice")
		}
	}
	if len(s.Backend.Handovers) > 0 {
		wantNone(m, questions.Signing, "a handover")
	}
	s.Backend.Exported = nil
	clear(s.Backend.Handovers)
	return len(m.Trail())
}

func TestOpenQuestions_NoKeysPassThem(t *testing.T) {
	t.Parallel()
	moves := [][]string{
		{"f4"},
		{"f4"},
		{"enter"},
		{"enter"},
		{"esc"},
		{"ctrl+z"},
		{"f3"},
		{"down"},
		{"ctrl+y"},
		{"ctrl+n"},
		{"ctrl+e", "space", "enter"},
		{"f7", "enter"},
		{"f7", "down", "down", "enter"},
		{"f8"},
		{"f8", "enter"},
		{"esc", "f5", "Kites", "f4", "f4", "=", "f4", "enter"},
		{"Absent: Kit Moss", "enter"},
		{"Noted.", "enter"},
	}
	for seed := range max(4, story.Repeats(40, 400)) {
		random := rand.New(rand.NewPCG(seed, 0))
		s, _ := withOpenQuestion(t, seed)
		checked := len(storytest.LastMeeting(s).Trail())
		for range 30 {
			switch n := random.IntN(len(moves) + 3); n - len(moves) {
			case 0:
				s.Restart()
			case 1, 2:
				command := []*text.Command{text.SignName, text.HandOverName}[n-len(moves)-1]
				s.Find(command.Label[s.App.Controls().Frame().Lang])
				s.Press("enter")
			default:
				for _, key := range moves[n] {
					checked = wantNothingPastQuestion(s.Press(key), checked)
				}
			}
			checked = wantNothingPastQuestion(s, checked)
		}
	}
}

func TestOpenQuestions_ChangeNeitherF4NorTyping(t *testing.T) {
	t.Parallel()
	for seed := range max(4, story.Repeats(20, 200)) {
		open, doubt := withOpenQuestion(t, seed)
		answered, _ := withOpenQuestion(t, seed)
		switch doubt {
		case meeting.ActionDoubt:
			answered.Press("ctrl+n")
		case meeting.NoticeDoubt:
			answered.Press("f7", "choose the paragraphs", "enter", "ctrl+n", "esc")
		default:
			answered.Press("f7", "ctrl+n", "esc")
			open.Press("f7", "esc")
		}
		wantOpen(answered)

		random := rand.New(rand.NewPCG(seed, 1))
		moves := [][]string{{"f4"}, {"Noted.", "enter"}, {"- one point", "enter"}, {"12 came"}}
		for range 6 {
			m := storytest.LastMeeting(open)
			keys := moves[random.IntN(len(moves))]
			if keys[0] == "f4" && m.NextItem() == nil { // it would close the meeting
				continue
			}
			open.Press(keys...)
			answered.Press(keys...)
		}

		describe := func(s *story.Story) []string {
			m := storytest.LastMeeting(s.Press("enter", "esc"))
			return slice.Map(m.Items, func(it *meeting.Item) string { return fmt.Sprint(it.State(), m.ItemText(it)) })
		}
		got, want := describe(open), describe(answered)
		open.Assert(slices.Equal(got, want), "seed %d: the items are %q, want %q", seed, got, want)
	}
}
