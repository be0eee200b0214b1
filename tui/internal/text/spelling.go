package text

import "thuky/meeting/lang"

// Texts of the spelling check.
var (
	SpellingName      = lang.Text{"soát lỗi gõ", "check spelling"}
	SpellingTitle     = lang.Text{"Từ lạ: “%s” (%d/%d)", "Unknown word: “%s” (%d of %d)"}
	SpellingGoTo      = lang.Text{"Đến chỗ này để tự sửa", "Go there and edit it"}
	SpellingAdd       = lang.Text{"Thêm vào từ điển", "Add it to the dictionary"}
	SpellingNext      = lang.Text{"Bỏ qua, sang từ tiếp theo", "Skip to the next word"}
	SpellingAdded     = lang.Text{"Đã thêm vào từ điển.", "Added to the dictionary."}
	SpellingCorrected = lang.Text{"Đã sửa.", "Corrected."}
	SpellingReworded  = lang.Text{"Chỉ sửa trong biên bản (dấu *).", "Corrected in the minutes only (marked *)."}
	SpellingRemain    = lang.Text{"Còn %d từ lạ (Shift+F7).", "Unknown words left: %d (Shift+F7)."}
	SpellingNothing   = lang.Text{"Biên bản không có từ lạ.", "The minutes have no unknown words."}
	SpellingOption    = lang.Text{"Soát lỗi gõ (%d từ lạ)", "Check spelling (%d unknown word(s))"}
	SpellingRemove    = lang.Text{"xóa từ đã thêm vào từ điển", "remove a word from the dictionary"}
	SpellingRemoved   = lang.Text{"Đã xóa khỏi từ điển.", "Removed from the dictionary."}
	SpellingLocked    = lang.Text{
		"Chưa sửa: đoạn này vừa đổi hoặc đang biểu quyết. Hãy thử lại sau.",
		"Not corrected: the text has changed, or its vote is open. Try again later.",
	}
	SpellingExported = lang.Text{
		"Biên bản còn %d từ lạ. Để soát lại, hãy mở hội nghị và nhấn Shift+F7.",
		"Unknown words in the minutes: %d. To check them, open the meeting and press Shift+F7.",
	}
	SpellingNoList  = lang.Text{"Chưa có danh sách từ tiếng Anh", "No English word list"}
	SpellingPutList = lang.Text{
		"Trên Debian hay Ubuntu, hãy cài gói wbritish và wamerican. Hoặc lưu một danh sách, mỗi dòng một từ, vào %s",
		"On Debian or Ubuntu, install the packages wbritish and wamerican. Or save a list with one word per line as %s",
	}
)
