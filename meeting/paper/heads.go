package paper

import "thuky/meeting/lang"

// What columns are called that several papers have.
var (
	numberColumn  = lang.Text{"STT", "No."}
	unitColumn    = lang.Text{"Đơn vị", "Member"}
	nameColumn    = lang.Text{"Họ và tên", "Name"}
	officeColumn  = lang.Text{"Chức vụ", "Office"}
	listColumn    = lang.Text{"Danh sách", "Candidate"}
	agreeColumn   = lang.Text{"Đồng ý", "For"}
	againstColumn = lang.Text{"Không đồng ý", "Against"}
	blankColumn   = lang.Text{"Không đánh dấu", "No mark"}
	sumColumn     = lang.Text{"Cộng", "Total"}
	shareColumn   = lang.Text{"Tỷ lệ", "Share"}
	recusedColumn = lang.Text{"Không biểu quyết", "Did not vote"}
	resultColumn  = lang.Text{"Kết quả", "Result"}
	remarkColumn  = lang.Text{"Ghi chú", "Remarks"}
	timeColumn    = lang.Text{"Thời gian", "Time"}
	itemColumn    = lang.Text{"Nội dung", "Item"}
	signColumn    = lang.Text{"Ký tên", "Signature"}
	whoColumn     = lang.Text{"Thực hiện", "Who"}
)

// namesColumn heads the column of those who are called so.
func (s style) namesColumn(kind lang.Text) string {
	return upperFirst(s.in(lang.Text{kind[lang.Vietnamese], "Name"}))
}
