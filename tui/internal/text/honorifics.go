package text

import "thuky/meeting/lang"

// The honorifics that Vietnamese documents use most.
const (
	Comrade = "đồng chí"
	Mr      = "ông"
	Ms      = "bà"
)

// Texts for choosing the honorifics of people who have none.
var (
	DueHonorifics     = lang.Text{"Chọn cách xưng hô trong biên bản", "Choose how the minutes address people"}
	MissingHonorifics = lang.Text{"%d người chưa có xưng hô", "%d name(s) without an honorific"}
	HonorificsTitle   = lang.Text{
		"%d người chưa có xưng hô. Biên bản ghi thế nào?", "%d name(s) without an honorific. What should the minutes say?",
	}
	HonorificsComrades  = lang.Text{"Gọi mọi người là đồng chí", "Address everyone as comrade"}
	HonorificsEach      = lang.Text{"Chọn ông, bà cho từng người", "Choose an honorific for each person"}
	HonorificsNone      = lang.Text{"Chỉ ghi họ tên của mọi người", "Use names only, for everyone"}
	HonorificsAsEntered = lang.Text{"Để như đã nhập", "Leave the names as entered"}
	HonorificExample    = lang.Text{"Ví dụ: %s", "Example: %s"}
	HonorificUnchosen   = lang.Text{"chưa chọn", "not chosen"}
)
