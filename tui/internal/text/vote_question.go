package text

import "thuky/meeting/lang"

// Texts for a name that is typed in the field for a motion's result.
var (
	NameFirstHint = lang.Text{"Có thể gõ tên người đề xuất trước.", "You may type the proposer's name first."}
	NameGoesTo    = lang.Text{"Nhấn Enter để ghi tên này vào ô “%s”.", "Press Enter to put this name in “%s”."}
)
