package text

import "thuky/meeting/lang"

// Texts of forms, pick lists and confirmation dialogs.
var (
	FormSelected = lang.Text{
		"Gõ là thay cả phần được tô; ← → để giữ lại và sửa.",
		"Typing replaces what is marked; ← → keep it, to be edited.",
	}
	FieldMissing = lang.Text{"%s: %s", "%s: %s"}
	FormLeave    = lang.Text{
		"Nội dung chưa được ghi. Nhấn Esc lần nữa để bỏ.", "Not saved. Press Esc again to discard it.",
	}
	PickType   = lang.Text{"gõ để tìm, không cần dấu", "type to find"}
	PickFirst  = lang.Text{"Hãy chọn một dòng, rồi Enter", "Choose a row, then press Enter"}
	FindRow    = lang.Text{"tìm trong danh sách", "find in the list"}
	AddByName  = lang.Text{"gõ tên để thêm", "type a name to add it"}
	PickNone   = lang.Text{"Không tìm thấy.", "Nothing matches."}
	PickCount  = lang.Text{"%d trên %d", "%d of %d"}
	PickNearly = lang.Text{
		"Có phải %s? ↓ để chọn; Enter lần nữa giữ như đã gõ.", "%s? ↓ chooses that; Enter again keeps what you typed.",
	}
	PickStranger = lang.Text{
		"Không ai trong danh sách có tên ấy. Enter lần nữa giữ như đã gõ.",
		"Nobody in the list is called so. Enter again keeps what you typed.",
	}
	PickAmbiguous = lang.Text{
		"Có nhiều tên khớp. ↓ để chọn tên khác; Enter lần nữa lấy tên đầu.",
		"Several names match. ↓ chooses another; Enter again takes the first.",
	}
	PickDropped = lang.Text{"Chưa ghi “%s”.", "“%s” was not recorded."}
	PickAfter   = lang.Text{"Enter lần nữa để làm: %s", "Enter again does it: %s"}
	PickFree    = lang.Text{
		"Không có trong danh sách. Nhấn Enter để dùng nội dung vừa gõ.",
		"Not in the list. Press Enter to use what you typed.",
	}
	CrashInAction = lang.Text{
		"Chương trình có lỗi ở thao tác vừa rồi (%v). Nhấn Enter để làm tiếp.",
		"The program has a fault in what you just did (%v). Press Enter to go on.",
	}
	CrashInView = lang.Text{
		"Chương trình có lỗi, không vẽ được chỗ này (%v). Những gì đã ghi vẫn còn. Nhấn Esc hoặc Tab để sang chỗ khác.",
		"The program has a fault and cannot draw this (%v). What was recorded is kept. Press Esc or Tab to go elsewhere.",
	}
	OfferKey      = lang.Text{"  (phím → để nhận)", "  (press → to take it)"}
	ConfirmLed    = lang.Text{"Muốn %s thì nhấn Enter", "To %s, press Enter"}
	ConfirmAstray = lang.Text{
		"Phím ấy không có tác dụng ở đây: Enter hai lần để %s", "That key does nothing here: press Enter twice to %s",
	}
	No = lang.Text{"không", "no"}
)

// Texts of a dialog with checkboxes.
var (
	ChecksCorrect = lang.Text{"→ bổ sung", "→ go there"}
	ChecksNone    = lang.Text{"Mỗi nhóm cần ít nhất một mục.", "At least one of each group is needed."}
)

// Labels for the keys of dialogs, as shown in the footer.
var (
	KeySave            = lang.Text{"ghi", "save"}
	KeySaveAndContinue = lang.Text{"giữ như vậy, làm tiếp", "keep it, and go on"}
	KeyPass            = lang.Text{"để sau, làm tiếp", "leave it, and go on"}
	KeyNobody          = lang.Text{"không còn ai, làm tiếp", "nobody else: go on"}
	KeyField           = lang.Text{"ô sau", "next field"}
	KeyLine            = lang.Text{"xuống dòng", "new line"}
	KeyChoose          = lang.Text{"chọn", "choose"}
	KeyMove            = lang.Text{"đổi dòng", "move"}
	KeyClose           = lang.Text{"đóng", "close"}
	KeyOn              = lang.Text{"nhận", "go on"}
	KeyTick            = lang.Text{"đánh dấu", "tick"}
	KeyGroup           = lang.Text{"cả nhóm", "whole group"}
	KeyRight           = lang.Text{"sang phải", "right"}
	KeyPaste           = lang.Text{"dán", "paste"}
	KeyEmpty           = lang.Text{"xóa ô", "empty"}
	KeyPages           = lang.Text{"trang khác", "other pages"}
	KeyTrouble         = lang.Text{"khi có sự cố", "trouble"}
	KeyWhole           = lang.Text{"xem cả", "read whole"}
	KeyKind            = lang.Text{"loại việc", "kind"}
	KeyAccept          = lang.Text{"lấy", "take"}
	KeyMore            = lang.Text{"thêm", "more"}
	KeyYears           = lang.Text{"các năm", "over the years"}
	KeyImportRow       = lang.Text{"lấy dòng", "take row"}
	KeyLeaveRow        = lang.Text{"bỏ dòng %d", "leave out row %d"}
	KeyCheck           = lang.Text{"chỗ cần xem", "next to check"}
	KeyHeadings        = lang.Text{"tên cột đây", "headings here"}
	KeyWorksheet       = lang.Text{"trang khác", "sheet"}
	KeyEncoding        = lang.Text{"bảng mã", "encoding"}
)

// Descriptions of the keys of dialogs, as shown in the help.
var (
	HelpForm     = lang.Text{"Ô nhập", "Form"}
	HelpPick     = lang.Text{"Danh sách để chọn", "List to choose from"}
	FieldOffered = lang.Text{
		"nhận tên được gợi ý; tên đơn vị có chữ Enter phía trước thì sang ô sau là nhận, ← giữ như đã gõ",
		"take the name offered; a member's with Enter before it is taken by going on, ← keeps what was typed",
	}
	FormEnter   = lang.Text{"ô sau; ở ô cuối là ghi", "the next field; in the last one, save"}
	FormSave    = lang.Text{"ghi tất cả", "save all of it"}
	FormEsc     = lang.Text{"bỏ", "cancel"}
	PickFind    = lang.Text{"tìm, không cần dấu", "find"}
	PickMove    = lang.Text{"chọn dòng", "move"}
	PickChoose  = lang.Text{"nhận dòng đang chọn", "take the row under the cursor"}
	FieldOn     = lang.Text{"ô sau", "the next field"}
	FieldBack   = lang.Text{"ô trước", "the field before"}
	FieldChoose = lang.Text{
		"chọn ở ô có ◂ ▸; trong chữ: chuyển con trỏ", "choose in a field with ◂ ▸; within a text, move",
	}
	FieldReplaced = lang.Text{
		"gõ chữ đầu tiên thay cả phần được tô sẵn; mũi tên giữ lại để sửa",
		"the first letter takes the place of all that is marked; an arrow keeps it, to be edited",
	}
	FieldClear = lang.Text{"xóa từ đầu dòng đến con trỏ", "erase the line up to the cursor"}
	FieldUndo  = lang.Text{"hoàn tác, làm lại trong ô", "undo, redo within the field"}
)
