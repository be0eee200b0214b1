package text

import "thuky/meeting/lang"

// Texts about fitting an included report into the minutes.
var (
	IncludeUnchanged     = lang.Text{"Chèn nguyên văn vào vị trí con trỏ", "Insert unchanged at the cursor"}
	IncludeUnchangedNote = lang.Text{"Giữ cả tên và số thứ tự của tệp.", "The file keeps its title and its numbering."}
	IncludeWithoutTitle  = lang.Text{"Không lấy phần tên: “%s”.", "Its title is left out: “%s”."}
	IncludeRenumbered    = lang.Text{"Các phần I, II thành %s, %s.", "Its parts I, II become %s, %s."}
)
