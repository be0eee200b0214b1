package procedure_test

import (
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestGuests_IntroducedByF4(t *testing.T) {
	s, sees := story.OpenWithRoom(t, story.Introducing())
	s.WantText(text.GuestIntroduce, "đồng chí Phan Chí Hiếu")
	s.Press("f4").WantRoom("item")
	s.Press("enter").WantRoom("guest", "Đồng chí", "Phan Chí Hiếu", "Thứ trưởng Bộ Tư pháp")
	s.Assert(sees().State == "guest", "the room window shows\n%s", sees())
	s.Press("f4", "enter").WantRoom("guest", "Đại diện Ban Thi đua Trung ương")
	s.Press("f4").WantRoom("item", "Báo cáo tổng kết")
}

func TestGuests_IntroductionsAreOptional(t *testing.T) {
	s, _ := story.OpenWithRoom(t, story.Introducing())
	s.Skip().Press("f4").WantRoom("item", "Báo cáo tổng kết")
	story.Open(t, story.Introducing()).Press("f4").WantRoom("item", "Báo cáo tổng kết") // there is no projector
}
