package text

import "thuky/meeting/lang"

// Texts that say how the documents of a meeting differ.
var (
	InDocuments       = lang.Text{"Trong: %s.", "In: %s."}
	DataAndMinuteBook = lang.Text{"tệp dữ liệu, sổ biên bản", "data files, the minute book"}

	EditDroppedAsSecret = lang.Text{
		"Lời bạn viết không được in vì có chữ của mục họp kín. Muốn in, hãy bỏ những chữ đó trong biên bản.",
		"Your wording is not printed, because it quotes a confidential item. To print it, delete those words.",
	}
	EditDroppedAsGone = lang.Text{
		"Lời bạn viết không được in vì hồ sơ không còn nội dung đó. Hãy giữ hoặc bỏ đoạn đó trong biên bản.",
		"Your wording is not printed, because the record no longer has it. Keep or discard it in the minutes.",
	}

	FormalCorrectionSection = lang.Text{"Đính chính", "Formal correction"}
	FormalCorrectionLacking = lang.Text{
		"Các quyết định vẫn giữ nguyên câu chữ cũ.", "The decisions still have their earlier words.",
	}
)

// Texts that ask for the secretary's own resolution of a congress.
var (
	ResolutionAdd  = lang.Text{"dán hoặc chọn tệp", "paste it or choose a file"}
	ResolutionPick = lang.Text{
		"Dán nghị quyết, hoặc chọn tệp hay gõ đường dẫn", "Paste the text, choose its file or type a path",
	}
)
