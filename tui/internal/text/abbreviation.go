package text

import "thuky/meeting/lang"

// Texts of the secretary's list of abbreviations.
var (
	AbbreviationsName = &Command{
		Label:    lang.Text{"bảng chữ viết tắt", "my abbreviations"},
		Synonyms: lang.Text{"gõ tắt, unikey", "shorthand, autocorrect"},
	}
	AbbreviationsField = lang.Text{"Các chữ", "List"}
	AbbreviationsHint  = lang.Text{
		"Mỗi dòng một chữ, như: đv | đơn vị. Có thể dán từ Excel hay UniKey.",
		"Type one on each line, such as FC | Finance Committee, or paste two columns.",
	}
	AbbreviationsSaved = lang.Text{
		"Đã lưu. Sau khi bế mạc, F4 sẽ đề nghị viết đầy đủ.", "Saved. After the close, F4 offers to write them out.",
	}

	AbbreviationNoLetter = lang.Text{
		"“%s” không có chữ cái nào. Hãy sửa hoặc xóa dòng ấy.", "“%s” has no letter. Correct or delete that line.",
	}
	AbbreviationNoFullForm = lang.Text{
		"“%s” chưa có cách viết đầy đủ. Hãy ghi thêm sau dấu |.", "“%s” has no full form. Add it after a |.",
	}
	AbbreviationExtraColumn = lang.Text{
		"Cách viết đầy đủ của “%s” có dấu |. Hãy xóa phần thừa.", "The full form of “%s” has a |. Delete the extra part.",
	}
	AbbreviationInFullForm = lang.Text{
		"Cách viết đầy đủ vẫn có “%s”. Hãy bỏ chữ ấy đi.", "The full form still has “%s”. Leave that word out.",
	}
)

// Texts with which tidying asks about abbreviations.
var (
	AbbreviationsAsk = lang.Text{
		"Viết đầy đủ là gì? Để trống thì giữ nguyên.", "What do these stand for? Empty ones stay as they are.",
	}
	AbbreviationsUnexplained = lang.Text{"Biên bản còn %d chữ viết tắt", "The minutes have %d abbreviation(s)"}
	AbbreviationsLater       = lang.Text{"Để sau", "Later"}
	AbbreviationsShow        = lang.Text{"Hiện ra, cả phòng sẽ thấy", "Show them to the room"}
	AbbreviationsKeep        = lang.Text{"giữ nguyên", "leave as typed"}
	AbbreviationsWithheld    = lang.Text{
		"Chữ viết tắt ở mục họp kín: hãy soát khi cả phòng không nhìn.",
		"Tidy confidential items when the room cannot see the screen.",
	}
)
