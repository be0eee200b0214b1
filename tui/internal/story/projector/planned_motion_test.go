package projector_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestRoom_SeesPlannedMotionWhileHandsAreCounted(t *testing.T) {
	t.Parallel()
	const motion = "Thông qua kế hoạch trồng cây"
	bodies := append(storytest.AtItemOfType(meeting.Other, "Việc vườn"), meeting.ItemBegun{Item: story.ItemID(2)})
	row := meeting.PlanRow{Type: meeting.Moving, Offer: motion, Item: story.ItemID(2)}
	s := story.OpenMirrored(t, append(bodies, meeting.BusinessPlaced{Rows: []meeting.PlanRow{row}}))
	s.WantNoEvents(func() { s.Press("f4", "4 1").WantRoomOnTop("motion", motion) })
	s.Press("ctrl+u", "esc").WantRoomOnTop("item", "Việc vườn")
}

func TestRoom_SeesTellersAsTheyAreAppointed(t *testing.T) {
	t.Parallel()
	bodies := append(story.Nominated(5, 5, 3), meeting.OfficerRemoved{Officer: "o2"})
	s := story.OpenMirrored(t, bodies).Press("f4", "Bùi Văn Mẫu", "f4")
	s.WantRoomOnTop("tellers", "1 Bùi Văn Mẫu (Tổ trưởng)")
}

func TestRoom_SeesTellersInMotionThatNamesNone(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.AtItemOfType(meeting.Tellers, "Bầu Tổ kiểm phiếu"))
	s.Press("f4", "f4", "Bùi Văn Mẫu", "f4", "f4", "f4")
	s.WantRoomOnTop("motion", "Đang biểu quyết: Bầu Tổ kiểm phiếu", "1 Bùi Văn Mẫu (Tổ trưởng)")
}
