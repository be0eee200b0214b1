package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestNextStep_RunsOncePerPress(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.WantText(text.DueSecretary)
	s.Press("f4")
	s.Fill("thư ký", "bà", "Lê Thị Bình")
	s.Want("F4  Bắt đầu mục 1")
	s.Press("f4")
	s.Want("F4  Cả 5 đơn vị có mặt")
	s.Press("f4")
	s.Assert(s.M().Present() == 5, "%d are present", s.M().Present())
	s.Press("ctrl+b")
	s.Want("▶ 2 · Báo cáo tổng kết")
}

func TestNextStep_CanBeSkipped(t *testing.T) {
	s := story.Open(t, story.Created(5)).Skip()
	s.Want("F4  Bắt đầu mục 1")
}

func TestNextStep_ActsInRoomView(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f9")
	s.WantStrip("F4  Bắt đầu mục 2")
	s.Press("f4")
	s.WantRoomOnTop("item", "Báo cáo tổng kết")
}

func TestNextStep_AsksBeforeClosingMeeting(t *testing.T) {
	bodies := story.Begun(5, 5)
	for i := 2; i <= 5; i++ {
		bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(i)})
	}
	s := story.Open(t, append(bodies, meeting.ItemFinished{Item: story.ItemID(5)}))
	s.Skip() // nobody signs the pledge
	s.Want("F4  Bế mạc")
	s.WantNoEvents(func() { s.Press("f4") })
	s.Press("f4")
	s.Assert(s.M().Phase() == meeting.Ended, "it is %s", s.M().Phase())
}

func TestNextStep_SuggestsUnfinishedBusinessBeforeClosing(t *testing.T) {
	bodies := story.Begun(5, 4)
	for i := 2; i <= 5; i++ {
		bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(i)})
	}
	s := story.Open(t,
		append(bodies, meeting.PledgeSigned{Units: []meeting.ID{story.MemberID(1), story.MemberID(2)}},
			meeting.ItemFinished{Item: story.ItemID(5)}))
	s.Want("F4  Giao ước: 2 đơn vị chưa ký")
	s.Press("f4")
	s.Want(story.MemberNames[2], story.MemberNames[3])
	s.Press("ctrl+y")
	s.Assert(s.M().Signed() == 4, "%d have signed", s.M().Signed())
	s.Want("F4  1 đơn vị chưa điểm danh")
	s.Skip()
	s.Want("F4  Bế mạc")
}

func TestArrows_SwitchScreensExceptDuringCount(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2)).Show(ui.AgendaScreen).Press("right")
	s.WantTab("Đơn vị")
	s.Show(ui.VoteScreen).Press("enter", "right", "left")
	s.Want("Đang nhập phiếu số 1")
}

func TestNextStep_LabelFitsAt80x24(t *testing.T) {
	for _, v := range seeded.Sample(append(story.Scenarios(), story.RoomScenarios(t)...)) {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(v.Name+"/"+l.String(), func(t *testing.T) {
				s := v.Open(t, l)
				if _, covered := s.App.Controls().RoomState(); covered {
					s.Press("f9")
				}
				if len(s.App.Controls().Dialogs()) == 0 {
					s.Want("F4  " + s.App.Controls().NextStep())
				}
			})
		}
	}
}
