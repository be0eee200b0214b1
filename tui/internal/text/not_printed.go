package text

import "thuky/meeting/lang"

// These texts end the hint of a field whose value documents leave out.
var (
	NotPrinted          = lang.Text{"Không in ra văn bản.", "This is not printed."}
	ChoiceNotPrinted    = lang.Text{"Không in lựa chọn này.", "The choice itself is not printed."}
	PrintedInFullRecord = lang.Text{"Chỉ in trong biên bản đầy đủ.", "Only the full record prints this."}
	PrintedIfDecisive   = lang.Text{
		"Đa số quá nửa chỉ được in khi cần giải thích kết quả.",
		"A majority of half is printed only if it explains the result.",
	}
	AlwaysInFullRecord = lang.Text{"Chỉ biên bản đầy đủ mới luôn in.", "Only the full record always prints this."}
	PrintedIfShown     = lang.Text{"Không phải giờ nào cũng được in.", "The minutes do not print every time."}
	PrintedWithCounts  = lang.Text{"Chỉ in cùng số liệu của nhóm.", "It is printed only with its numbers."}
)
