package text

import "thuky/meeting/lang"

// Texts about who chairs the meeting, and about the absentees and attachments
// that the minutes list.
var (
	ChairHand = lang.Text{"chuyển quyền điều hành", "hand over the chair"}
	ChairWho  = lang.Text{"Người điều hành", "New chair"}
	ChairHint = lang.Text{
		"Kể từ bây giờ. Người ký biên bản không đổi.", "Takes effect now. The same person still signs the minutes.",
	}
	AttachedName = lang.Text{"ghi tài liệu kèm theo biên bản", "list what is attached to the minutes"}
	Attached     = lang.Text{"Tài liệu kèm theo", "Attachments, one per line"}
	AbsentName   = lang.Text{"nêu tên người vắng hay không", "list absentees by name or number"}
	AbsentOnes   = lang.Text{"Người vắng", "Absentees"}
	AbsentStyles = map[bool]lang.Text{false: {"nêu tên", "by name"}, true: {"chỉ ghi số lượng", "number only"}}
	AbsentHint   = lang.Text{"Trong biên bản, cả những lần họp sau.", "Applies to these minutes and later ones."}
)
