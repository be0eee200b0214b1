package text

import "thuky/meeting/lang"

// The sidebar, the live minutes, and the headers of the main pane.
var (
	SidebarEnds        = lang.Text{"xong khoảng %s", "ends about %s"}
	SidebarNoItems     = lang.Text{"Chưa có mục nào.", "No items yet."}
	SidebarPresent     = lang.Text{"%d / %d", "%d of %d"}
	SidebarQuorum      = lang.Text{"✓ đủ", "✓ quorum"}
	ActionsName        = lang.Text{"Nhiệm vụ", "Actions"}
	SidebarNoActions   = lang.Text{"chưa có", "none"}
	SidebarOpenActions = lang.Text{"còn mở %d", "%d open"}

	LaterItems        = lang.Text{"Tiếp theo", "Later"}
	BusinessSeats     = lang.Text{"%d chỉ tiêu", "%d seat(s)"}
	BusinessClosed    = lang.Text{"đã chốt", "closed"}
	BusinessNotOpened = lang.Text{"chưa mở", "not opened"}
	BusinessUnsettled = lang.Text{"mới có một phần kết quả", "partly decided"}

	LiveMinutesDraft = lang.Text{"dự thảo", "draft"}
	LiveMinutesNone  = lang.Text{"Ghi đến đâu, biên bản hiện ở đây đến đó.", "The minutes appear here as you record."}

	PointsHeader = lang.Text{"Điểm", "Points"}
	RankHeader   = lang.Text{"Hạng", "Rank"}
)
