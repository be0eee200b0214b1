package paper

import (
	"strings"
	"testing"

	"thuky/meeting"
)

// TestHowAMeetingRunsIsToldUnderItsItems, whenever the secretary recorded it.
func TestHowAMeetingRunsIsToldUnderItsItems(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) {
		s.Items = []meeting.NewItem{
			{ID: "roll", Name: "Điểm danh", Part: meeting.RollCall},
			{ID: "last", Name: "Biên bản lần trước", Part: meeting.LastTime},
			{ID: "talk", Name: "Thảo luận", Part: meeting.Discussion},
			{ID: "count", Name: "Bầu Tổ kiểm phiếu", Part: meeting.Tellers},
			{ID: "orders", Name: "Phát biểu chỉ đạo", Part: meeting.Directing},
			{ID: "end", Name: "Bế mạc", Part: meeting.Closing},
		}
	}).open()
	h.at(8, 6, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{Item: "last", Note: "Thư ký đọc biên bản"}).
		at(8, 10, meeting.ItemBegun{Item: "talk"}).hands(8, 11, "m1", "Thông qua biên bản phiên họp trước", 5, 0).
		hands(8, 12, "m2", "Thông qua biên bản ghi nhớ với Sở F", 5, 0).hands(8, 13, "m3", "Bầu 01 người vào Tổ kiểm phiếu", 5, 0).
		at(8, 20, meeting.ItemBegun{Item: "count"}).
		at(8, 30, meeting.ItemBegun{Item: "orders"}, meeting.DecisionMade{ID: "d1", Text: "Thông qua biên bản Hội nghị"}).
		at(8, 40, meeting.ItemBegun{Item: "end"}).at(8, 50, meeting.Closed{}).
		says("Biên bản lần trước", "Thư ký đọc biên bản.", "“Thông qua biên bản phiên họp trước”", "Thảo luận", "ghi nhớ",
			"Bầu Tổ kiểm phiếu", "“Bầu 01 người vào Tổ kiểm phiếu”", "Tổ kiểm phiếu: Đại diện Sở E.", "Phát biểu chỉ đạo", "Bế mạc", "Thông qua biên bản Hội nghị.", "Các quyết định")
}

// TestMinutesApprovedWithoutTheirItemAreNotLeftOver, nor are they told among those of the last meeting.
func TestMinutesApprovedWithoutTheirItemAreNotLeftOver(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) {
		s.Items[1] = meeting.NewItem{ID: "last", Name: "Biên bản lần trước", Part: meeting.LastTime}
		s.Items[2] = meeting.NewItem{ID: "end", Name: "Thông qua biên bản, bế mạc", Part: meeting.Closing}
	}).open()
	h.at(8, 6, meeting.ItemBegun{Item: "last"}, meeting.ItemNoted{Item: "last", Note: "Thư ký đọc biên bản"}).
		at(8, 10, meeting.ItemBegun{Item: "rest"}).hands(8, 11, "m1", "Thông qua biên bản Hội nghị", 5, 0).at(8, 50, meeting.Closed{}).
		says("Thư ký đọc biên bản.", "Việc khác", "“Thông qua biên bản Hội nghị”").never("bế mạc")
}

// TestTheTellersAreNamedOnceUnderTheirItem where a vote or a note has their names.
func TestTheTellersAreNamedOnceUnderTheirItem(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) {
		s.Items[3] = meeting.NewItem{ID: "rest", Name: "Cử người kiểm phiếu", Part: meeting.Tellers}
	}).open()
	h.at(8, 20, meeting.ItemBegun{Item: "rest"}).says("Cử người kiểm phiếu", "Tổ kiểm phiếu: Đại diện Sở E.")
	h.at(8, 21, meeting.ItemNoted{Item: "rest", Note: "Hội nghị cử đại diện Sở E kiểm phiếu"})
	_, under, _ := strings.Cut(strings.Join(lines(Minutes(h.m)), "\n"), "Cử người kiểm phiếu")
	if strings.Contains(under, "Tổ kiểm phiếu:") {
		t.Error(under)
	}
}
