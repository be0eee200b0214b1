package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// beforeScores returns a conference whose next item is the standard one that
// adopts the report and the scores.
func beforeScores(t *testing.T) []meeting.Body {
	t.Helper()
	items := storytest.CreateMeeting(story.Open(t, nil), "Cụm thi đua số 2").Items
	adoption := items[slices.IndexFunc(items, func(it *meeting.Item) bool { return it.Type == meeting.Scores })].NewItem
	return append(story.WithSetup(storytest.AtReport(), func(s *meeting.Setup) {
		s.Items[2] = adoption
		s.Officers = append(slices.Clone(s.Officers),
			meeting.Officer{ID: "o9", Role: meeting.Secretary, Person: meeting.Person{Office: "Chuyên viên"}})
	}), storytest.ConciseStyle)
}

// adoptAndClose carries the motion of the next item, and closes the meeting.
func adoptAndClose(s *story.Story) *story.Story {
	s.Press("f4", "f4").CountHands("5")
	return s.Press("f8", "enter")
}

// askAboutScores chooses the missing table in the dialog that exports the minutes.
func askAboutScores(s *story.Story) *story.Story {
	return s.Press("f4", text.MissingScores[lang.Vietnamese], "enter")
}

func TestMissingScores_AreNotAskedForOnceEntered(t *testing.T) {
	t.Parallel()
	s := adoptAndClose(story.Open(t, story.WithScores(beforeScores(t))))
	s.Press("f4").WantNot(text.MissingScores[lang.Vietnamese])
	s.Press("esc")
	s.WantMinutes("Thông qua báo cáo tổng kết và bảng điểm năm")
}

func TestMissingScores_PrintedTableBecomesAttachment(t *testing.T) {
	t.Parallel()
	s := adoptAndClose(story.Open(t, beforeScores(t)))
	s.Press("f7").WantText(text.MissingScores)
	askAboutScores(s.Press("esc")).WantNot("Nhập điểm") // the meeting has closed
	s.Press("ban in", "enter").WantText(text.DueMinutes)
	s.WantMinutes("Danh sách đại biểu; bảng điểm.")
}

func TestMissingScores_DroppedFromItemAndMotion(t *testing.T) {
	t.Parallel()
	s := adoptAndClose(story.Open(t, beforeScores(t)))
	askAboutScores(s).Press("khong xet", "enter").WantText(text.DueMinutes)
	s.WantMinutes("nhất trí thông qua báo cáo tổng kết năm")
	s.Assert(!strings.Contains(s.MinutesText(), "bảng điểm"), "the minutes read:\n%s", s.MinutesText())
}

func TestMissingScores_EnterAloneRecordsNothing(t *testing.T) {
	t.Parallel()
	s := adoptAndClose(story.Open(t, beforeScores(t)))
	s.WantNoEvents(func() { askAboutScores(s).Press("enter").WantText(text.DueMinutes) })
}

func TestMissingScores_TableIsListedOnce(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(beforeScores(t), func(s *meeting.Setup) { s.Info.Attached = "bảng điểm" })
	adoptAndClose(story.Open(t, story.WithScores(bodies))).WantMinutes("Danh sách đại biểu; bảng điểm.")
}

func TestMissingScores_OtherAttachmentsDoNotReplaceTable(t *testing.T) {
	t.Parallel()
	for _, attached := range []string{"Bảng điểm danh", "Quy chế chấm điểm"} {
		bodies := story.WithSetup(beforeScores(t), func(s *meeting.Setup) { s.Info.Attached = attached })
		adoptAndClose(story.Open(t, story.WithScores(slices.Clone(bodies)))).WantMinutes("bảng điểm; " + attached)
		adoptAndClose(story.Open(t, bodies)).Press("f4").WantText(text.MissingScores)
	}
}

func TestMissingScores_NotDroppedIfWordsDescribeTable(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(beforeScores(t), func(s *meeting.Setup) {
		s.Items[2].Name = "Thông qua báo cáo và bảng điểm của các đơn vị"
	})
	s := askAboutScores(adoptAndClose(story.Open(t, bodies)))
	s.WantText(text.ScoresOnPaper)
	s.WantNot("Không xét") // that would adopt the members' reports instead
}

func TestMissingScores_DroppedFromRepeatedMotion(t *testing.T) {
	t.Parallel()
	s := story.Open(t, beforeScores(t)).Press("f4", "f4")
	s.CountHands("1 4")
	s.Press("f5", s.M().Rounds[0].AsMoved, "ctrl+s").CountHands("5")
	s.Press("ctrl+y") // a separate motion
	askAboutScores(s.Press("f8", "enter")).Press("khong xet", "enter")
	s.Assert(len(s.M().Rounds) == 2, "%d votes were held", len(s.M().Rounds))
	s.Assert(!strings.Contains(s.MinutesText(), "bảng điểm"), "the minutes read:\n%s", s.MinutesText())
}
