package text

import "thuky/meeting/lang"

// Texts about the vote on a consent motion.
var (
	// ConsentWords is the motion to propose for a heading that is no motion itself.
	ConsentWords     = lang.Text{"Thông qua “%s”", "That “%s” be approved"}
	ConsentWordsHint = lang.Text{
		"Tên mục chưa nói thông qua điều gì. Hãy ghi nội dung biểu quyết, hoặc để trống để dùng: %s",
		"The heading is not a motion. Type its words, or leave this empty to use: %s",
	}

	ConsentSubItem    = lang.Text{"Mục %s", "Item %s"}
	ConsentCovered    = lang.Text{"[x] %s", "[x] %s"}
	ConsentNotCovered = lang.Text{"[ ] %s (xét riêng)", "[ ] %s (taken separately)"}
	WrongCoveredItems = lang.Text{"Các mục được biểu quyết chung", "The items that it covered"}
	CoveredItemsTick  = lang.Text{"Đánh dấu các mục con đã được biểu quyết chung", "Tick the sub-items that it covered"}
)
