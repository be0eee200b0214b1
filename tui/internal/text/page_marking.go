package text

import "thuky/meeting/lang"

// Texts for marking the secretary's own words.
var (
	MarkAction  = lang.Text{"ghi đoạn này thành việc được giao", "make this an action"}
	MarkItem    = lang.Text{"ghi dòng này thành mục", "make this line an item"}
	MarkTable   = lang.Text{"ghi mỗi hàng thành một việc", "make each row an action"}
	OwnerOffer  = lang.Text{"Chưa rõ ai làm. Nếu là %s, nhấn Ctrl+N.", "No owner yet. If it is %s, press Ctrl+N."}
	OwnerAccept = lang.Text{"nhận người làm", "accept owner"}

	TableTask        = lang.Text{"Cột công việc", "Action column"}
	TableOwner       = lang.Text{"Cột người làm", "Owner column"}
	TableDue         = lang.Text{"Cột thời hạn", "Due date column"}
	TableNoColumn    = lang.Text{"không có", "none"}
	TableFirstRow    = lang.Text{"Hàng đầu", "First row"}
	TableRowIsHeader = lang.Text{"là tiêu đề", "headings"}
	TableRowIsAction = lang.Text{"là một việc", "an action"}
	TableHint        = lang.Text{"Các ô còn lại được ghi sau công việc.", "Any other cells are added to the action."}
	TableOffer       = lang.Text{
		"Muốn ghi thành việc, nhấn Ctrl+D trong bảng.", "To record actions, press Ctrl+D in the table.",
	}
	TableColumnTwice = lang.Text{
		"Một cột được chọn hai lần. Hãy chọn cột khác.", "One column is chosen twice. Choose another.",
	}
)
