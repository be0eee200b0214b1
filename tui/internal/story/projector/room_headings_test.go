package projector_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestRoomView_HeadsCandidatesUnlikeWinners(t *testing.T) {
	t.Parallel()
	story.Open(t, story.Nominated(5, 5, 3)).WantRoom("nominees", "Danh sách đã chốt: "+awardName)
	story.Open(t, story.Counting(5, 5, 3)).WantRoom("ballot", "Bỏ phiếu: "+awardName)
	s := story.Open(t, storytest.ThreeWinners())
	s.WantRoom("counting", "Đang kiểm phiếu: "+awardName)
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter", "enter", "enter", "enter", "enter")
	s.WantRoom("winners", "Đề nghị tặng "+awardName)
}

func TestRoomView_BallotGivesItsRule(t *testing.T) {
	t.Parallel()
	story.Open(t, story.Counting(5, 5, 3)).
		WantRoom("ballot", "Chọn tối đa 02 trong 03 đề cử", "Điều kiện: đạt trên 1/2 tổng số đơn vị thành viên")
}

func TestRoomView_TitleSlideNamesParentOrganisation(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Created(5), func(s *meeting.Setup) { s.Info.Superior = "Bộ Thử nghiệm" })
	story.Open(t, bodies).WantRoom("title", "Bộ Thử nghiệm")
}

func TestRoomView_HeadsHaveNumberOfDecisionAndOffices(t *testing.T) {
	t.Parallel()
	heads := meeting.Heads{
		ID: "h", Year: 2021, Number: "12/QĐ-BTN", Head: meeting.Person{Name: "Lê Hà", Office: "Chánh Văn phòng"},
		Deputies: []meeting.Person{{Name: "Vũ Khoa", Office: "Vụ trưởng"}},
	}
	story.Open(t, append(story.Begun(5, 5), meeting.HeadsAnnounced{Heads: heads})).WantRoom("heads",
		"Trưởng Cụm năm 2021", "Lê Hà", "Chánh Văn phòng",
		"Phó Trưởng Cụm năm 2021", "Vũ Khoa", "Vụ trưởng", "Theo Quyết định số 12/QĐ-BTN")
}
