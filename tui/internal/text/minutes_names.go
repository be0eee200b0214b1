package text

import "thuky/meeting/lang"

// Texts about who chairs the meeting, and about the absentees and attachments
// that the minutes list.
var (
	ChairHand = lang.Text{"chuyển quyền điều hành", "hand over the chair"}
	ChairWho  = lang.Text{"Người điều hành", "Who presides"}
	ChairHint = lang.Text{
		"Kể từ bây giờ. Người ký biên bản không đổi.", "From now on. Who signs the minutes does not change.",
	}
	AttachedName = lang.Text{"ghi tài liệu kèm theo biên bản", "list what is attached to the minutes"}
	Attached     = lang.Text{"Tài liệu kèm theo", "Attached, one to a line"}
	AbsentName   = lang.Text{"nêu tên người vắng hay không", "name the absent, or only count them"}
	AbsentOnes   = lang.Text{"Người vắng", "The absent"}
	AbsentStyles = map[bool]lang.Text{false: {"nêu tên", "are named"}, true: {"chỉ ghi số lượng", "are only counted"}}
	AbsentHint   = lang.Text{"Trong biên bản, cả những lần họp sau.", "In these minutes, and in those that follow."}
)
