package text

import "thuky/meeting/lang"

// Texts for a sentence that is typed on a list or into a picker.
var (
	PickLeave = lang.Text{
		"Chưa ghi. Nhấn Ctrl+N để đưa vào biên bản, hoặc Esc lần nữa để bỏ.",
		"Not saved. Press Ctrl+N to keep it as a note, or Esc again to discard it.",
	}
	PickKeep       = lang.Text{"đưa vào biên bản", "keep as a note"}
	SpeechNoteHint = lang.Text{
		"Cứ gõ để ghi ý kiến này. Nhấn + để đăng ký người khác.",
		"Type to take a note on this speech. Press + to add another speaker.",
	}
)

// Texts for a list that is pasted where one name is expected.
var (
	NameListTitle = lang.Text{"%s · số tên: %d", "%s · names: %d"}
	NameListLabel = lang.Text{"Danh sách", "Names"}
	NameListHint  = lang.Text{
		"Mỗi dòng một tên. Hãy xem lại, rồi nhấn F4 để thêm tất cả.",
		"One name on each line. Check them, then press F4 to add them all.",
	}
	NameListStrangers = lang.Text{"Không có trong danh sách: “%s”.", "Not on the member list: “%s”."}
	NameListChoose    = lang.Text{"Ô này chỉ ghi một tên. Chọn tên nào?", "Only one name fits here. Which one?"}
)
