package text

import "thuky/meeting/lang"

// AnswerNameLines asks about each doubtful name.
var AnswerNameLines = &Command{
	Label:    lang.Text{"trả lời về các dòng có dấu ?", "answer for the ? lines"},
	Synonyms: lang.Text{"dòng đang chờ, dấu hỏi", "waiting line, doubtful name, question mark"},
}

// The texts about a doubtful name.
var (
	NameLinesNotice = lang.Text{"Tên chưa rõ: %d. Trả lời: Shift+F4.", "Doubtful names: %d. Shift+F4 asks."}
	NameRowsHint    = lang.Text{
		"Dòng có dấu ? đã vào biên bản. Nếu là tên, nhấn Shift+F4.",
		"A ? line is in the minutes. If it is a name, press Shift+F4.",
	}
	NameEntriesHint = lang.Text{
		"Tên có dấu ? là tên mới. Nếu là người đã có, nhấn Shift+F4.",
		"A ? name counts as new. If it is a listed person, press Shift+F4.",
	}
	NameHidden = lang.Text{"một dòng đang ẩn", "a hidden line"}

	NameAskNominee = lang.Text{"Dòng này có phải đề cử?", "Is this a candidate?"}
	NameAskHead    = lang.Text{"Dòng này có phải người phụ trách kiểm phiếu?", "Is this the head teller?"}
	NameAskTeller  = lang.Text{"Dòng này có phải người kiểm phiếu?", "Is this a teller?"}
	NameAskSpeaker = lang.Text{"Dòng này có phải người phát biểu?", "Is this a speaker?"}
	NameAskGuest   = lang.Text{"Dòng này có phải khách mời?", "Is this a guest?"}
	NameAskListed  = lang.Text{"Đây có phải người đã có trong danh sách?", "Is this a listed person?"}
	NameTypedFirst = lang.Text{"dòng gõ đầu tiên", "the line typed first"}
	NameTypedAfter = lang.Text{"dòng gõ sau %s", "the line typed after %s"}

	NameMayBeMisspelt = lang.Text{"Có phải %s?", "Did you mean %s?"}
	NameIsMinuted     = lang.Text{"Đã ghi vào biên bản. Có thể trả lời sau.", "It is minuted. You can answer later."}
	NameIsRecorded    = lang.Text{"Đã ghi là tên mới.", "It is recorded as a new name."}
	NameMustAnswer    = lang.Text{"Hãy trả lời rồi mới đi tiếp.", "Answer this before you continue."}
	NameIsStray       = lang.Text{
		"Dòng này gõ khi còn câu hỏi chưa trả lời, nên có thể dành cho ô khác.",
		"You typed this past a question, so it may be meant for another box.",
	}
	NameSponsorWaits = lang.Text{
		"Nếu là người giới thiệu, hãy trả lời dòng trước đã: Shift+F4.",
		"For a proposer, answer the earlier line first: Shift+F4.",
	}
	NameSponsorIsUnlisted = lang.Text{
		"Người giới thiệu không có trong danh sách. Muốn sửa, chọn dòng cuối.",
		"A proposer or seconder is not listed. To correct that, choose the last row.",
	}
	NameNeedsF9 = lang.Text{"Nếu là tên: F9, khi phòng không xem.", "For a name: F9, out of the room's sight."}

	NameIsNew        = lang.Text{"Tên mới: %s", "New name: %s"}
	NewNameOfWords   = lang.Text{"tên mới (%d chữ)", "new name (words: %d)"}
	NameIsGuessedNew = lang.Text{"là tên mới", "a new name"}
	NameIsListed     = lang.Text{"%s (đã có trong danh sách)", "%s (already listed)"}
	NameIsAnother    = lang.Text{"Sửa lại, hoặc gõ tên khác…", "Correct it, or type another name…"}
	NameMeant        = lang.Text{"Bạn muốn ghi ai?", "Whom did you mean?"}
	NameStaysNew     = lang.Text{"tên mới", "new name"}
	NameLineIsGone   = lang.Text{
		"Dòng ấy đã được trả lời hoặc xóa. Chưa ghi thêm gì.", "That line is answered or gone. Nothing was recorded.",
	}
	NameChoose   = lang.Text{"chọn tên", "choose a name"}
	NameIsRemark = lang.Text{"là ý kiến", "a remark"}
	NameDelete   = lang.Text{"xóa", "delete"}
	NameLater    = lang.Text{"để sau", "later"}
)
