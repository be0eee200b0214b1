package tui_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestSingleScreen_SwitchesAutomatically(t *testing.T) {
	s := story.Open(t,
		append(story.Counting(5, 5, 3), meeting.SpeechQueued{
			NewSpeech: meeting.NewSpeech{ID: "s1", Speaker: "Thanh tra Bộ", Seconds: 300},
		}))
	s.Find("mot man hinh")
	s.WantText(text.RoomVoting)
	s.WantNot("F1") // the vote covers the console
	s.Press("f9")   // uncover it
	s.Want("F1")
	s.Press("3", "enter") // the speaker's timer covers it again
	s.WantNot("F1")
	s.Want("Thanh tra Bộ")
	s.Want("còn 5:00")
	s.Press("ctrl+n") // type a note under the cover
	s.WantNot(text.NoteHint[lang.Vietnamese])
	s.WantText(text.RoomWriting)
	s.Type("riêng")
	s.WantNot("riêng")
	s.Press("f9")
	s.Want("riêng")
	s.Press("esc", "esc", "f9", "f5") // type a motion under the cover
	s.WantNot(text.QuestionExample[lang.Vietnamese], "F1")
	s.WantText(text.RoomWriting)
	s.Press("f9")
	s.Want(text.QuestionExample[lang.Vietnamese])
	s.Press("f9")
	s.WantNot(text.QuestionExample[lang.Vietnamese])
	s.Press("esc")
	s.WantNot(text.RoomWriting[lang.Vietnamese])
	s.Press("enter") // keys reach the covered screen
	s.Assert(s.M().Speaking() == nil, "the speech goes on")
	s.Want("F1")
	s.WantText(text.RoomSeesThis)
	s.Press("5", "enter", "1", "2", "enter") // back to the count; enter a ballot paper
	s.WantText(text.RoomPapers, 1, 5)
	s.WantText(text.RoomPaperMarked, 1, 2) // details of the finished paper
	s.Press("1", "2", "3")
	s.Want(text.RoomPaper.In(lang.Vietnamese, 2) + " ✎") // no details of the current one
	s.WantNot("F1", "[✓]", "dấu", "✗")
	s.Press("3")
	s.Restart() // a restart must not reveal the console
	s.WantNot("F1")
	s.WantText(text.RoomPapers, 1, 5)
	s.Press("f9")
	s.Want("F1")
}

func TestSingleScreen_CoversPrivateContent(t *testing.T) {
	s := story.Open(t,
		append(story.Begun(13, 12), meeting.ItemNoted{Item: story.ItemID(1), Note: "Điều chỉ thư ký biết"}))
	s.Find("mot man hinh")
	s.WantText(text.RoomSeesThis)
	s.Press("1", "space", "chưa xong")
	s.WantNot("chưa xong", "Điều chỉ", "F1")
	s.WantText(text.RoomWriting)
	s.Press("f9")
	s.Want("chưa xong")
	s.Press("f9")
	s.WantNot("chưa xong")
	s.Press("ctrl+s")
	s.Want("F1", text.NoteSaved[lang.Vietnamese])
	for key, seen := range map[string]string{"7": "DỰ THẢO", "f3": "Nhật ký Hội nghị"} {
		s.Press(key)
		s.WantNot("F1", "Điều chỉ", "chưa xong", seen)
		s.Press("f9")
		s.Want(seen)
		s.Press("f9")
		s.WantNot("F1")
		s.Press("esc", "1")
		s.Want("F1")
	}
	for _, key := range []string{"f5", "ctrl+t", "f1", "f2", "ctrl+q"} { // dialogs over the draft minutes
		s.Press("7", key)
		s.WantNot("DỰ THẢO", "F1")
		s.Press("esc", "1")
	}
	s.Press("f3", "enter") // the details of an event
	s.WantNot("F1", "Điều chỉ", "Nhật ký Hội nghị")
	s.Press("esc", "esc", "f5") // the form for a motion
	s.WantText(text.RoomWriting)
	s.Press("esc")
	s.Find("mot man hinh")
	s.Press("7")
	s.Want("F1")
}

func TestSingleScreen_CoversOnlyNearStartTime(t *testing.T) {
	for _, c := range []struct {
		ahead time.Duration
		bare  bool
	}{
		{24 * time.Hour, true},
		{61 * time.Minute, true},
		{59 * time.Minute, false},
		{-10 * time.Minute, false},
		{-25 * time.Hour, true},
	} {
		setup := story.Conference(13)
		setup.Info.Start = story.StartTime.Add(c.ahead)
		s := story.Open(t, []meeting.Body{setup})
		s.Find("mot man hinh")
		s.Press("2", "+", "Bí mật")
		if c.bare {
			s.Want("Bí mật")
		} else {
			s.WantNot("Bí mật")
			s.WantText(text.RoomWriting)
		}
		s.Press("esc", "enter", "7")
		s.Assert(strings.Contains(s.Screen(), "F1") == c.bare, "%v before, the draft:\n%s", c.ahead, s.Screen())
	}
}

func TestSingleScreen_CoversUntilAudienceHasLeft(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12))
	s.Find("mot man hinh")
	s.Press("f8", "enter")
	s.Assert(s.M().Phase() == meeting.Ended, "the meeting goes on")
	s.WantNot("F1")
	s.WantText(text.RoomWaiting)
	s.Press("f9")
	s.Want("F1", "BIÊN BẢN")
	s.WaitMinutes(14)
	s.Press("1", "7")
	s.WantNot("F1")
	s.WaitMinutes(2)
	s.Press("1", "7")
	s.Want("F1", "BIÊN BẢN")
}

func TestSingleScreen_ShowsChosenScene(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12))
	s.Find("mot man hinh")
	s.Find("thong bao")
	s.Type("Mời các đại biểu vào họp")
	s.WantNot("Mời các đại biểu vào họp")
	s.Press("ctrl+s")
	s.Want("Mời các đại biểu vào họp")
	s.WantNot("F1")
	s.Press("f9")
	s.Want("F1")
	s.Find("giai lao")
	s.Press("ctrl+s")
	s.WantText(text.RoomBreak)
	s.Press("f9", "f9")
	s.WantText(text.RoomBreak)
}

func TestSingleScreen_CoversUnknownNameWhileTyped(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12))
	s.Find("mot man hinh")
	s.Press("3", "+", "thanh")
	s.Want("› thanh", "Thanh tra Bộ") // a search that matches is public
	s.Type("q")
	s.WantNot("thanhq", "F1")
	s.WantText(text.RoomWriting)
	s.Press("f9")
	s.Want("› thanhq")
	s.Type("ế") // it stays uncovered
	s.Want("› thanhqế")
	s.Press("esc")
	s.Want("F1")
}

func TestSingleScreen_CoversFailedSearchAndEventList(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12))
	s.Find("mot man hinh")
	s.Press("f2", "thanh vien ong A")
	s.WantNot("ong A", "F1")
	s.WantText(text.RoomWriting)
	s.Press("esc", "ctrl+t")
	s.WantNot("Sửa giờ", "F1")
	s.Press("f9")
	s.Want("Sửa giờ")
	s.Press("esc")
	s.Want("F1")
}

// F4 must not uncover a ballot paper, or the audience could add up a sealed
// count.
func TestSingleScreen_NeverShowsBallotPaper(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3))
	s.Find("mot man hinh")
	s.Press("5", "enter").WantText(text.CountVisibilityLabel)
	s.Press("up", "left", "ctrl+s", "enter", "enter")
	for _, key := range []string{
		"1", "f4", "2", "enter", "f4", "f4", "tab", "f4", "f4", "3", "ctrl+x", "f4", "esc", "ctrl+q", "esc",
	} {
		s.Press(key).WantNot("[✓]", "phiếu 2", "phiếu số")
	}
	r := s.M().Rounds[0]
	s.Assert(len(r.Papers) > 0 && r.Sealed, "%d papers are counted, sealed: %v", len(r.Papers), r.Sealed)
	s.Press("f9").Want("[✓]")
}
