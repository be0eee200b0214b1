package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about the choice between concise minutes and the full record.
var (
	MinutesStyleName  = lang.Text{"chọn biên bản gọn hay đầy đủ", "choose concise minutes or the full record"}
	MinutesStyleLabel = lang.Text{"Biên bản", "Minutes"}
	MinutesStyleHint  = lang.Text{
		"Phần bạn gõ được giữ nguyên. F7 luôn xuất được bản đầy đủ.",
		"Your own text stays. F7 can always export the full record.",
	}
	MinutesStyles = map[meeting.MinutesStyle]lang.Text{
		meeting.ConciseMinutes: {"gọn, chỉ ghi kết quả", "concise, with outcomes"},
		meeting.FullRecord:     {"đầy đủ diễn biến", "full record of every step"},
	}
	MinutesStyleChosen = lang.Text{"Biên bản: %s.", "Minutes: %s."}
	MinutesStyleCheck  = lang.Text{
		"Lời bạn viết lại vẫn được in. Số chỗ cần kiểm tra lại: %d. Nhấn F7 để xem danh sách.",
		"Your rewording is still printed. Entries to check: %d. Press F7 for the list.",
	}
	PhrasesUnused = lang.Text{
		"Biên bản gọn không dùng các câu này trong phrases.toml: %s. Để in chúng, hãy chọn biên bản đầy đủ.",
		"Concise minutes do not use these of your phrases in phrases.toml: %s. To print them, choose the full record.",
	}
	PhrasesUnusedShort = lang.Text{
		"Biên bản gọn không dùng câu riêng: %s", "Your phrases unused in concise minutes: %s",
	}
)
