package text

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts of the agenda screen.
var (
	AgendaName  = lang.Text{"Nghị trình", "Agenda"}
	ItemBegin   = lang.Text{"bắt đầu mục", "start item"}
	MeetingOpen = lang.Text{"khai mạc", "open the meeting"}
	OpenEarly   = lang.Text{
		"Hội nghị dự kiến vào %s, %s. Khai mạc ngay bây giờ?", "The meeting is scheduled for %s, %s. Open it now?",
	}
	ItemFinish    = lang.Text{"kết thúc mục", "finish item"}
	ItemNote      = lang.Text{"ghi diễn biến", "write minutes"}
	ItemInsert    = lang.Text{"chèn mục", "insert item"}
	ItemSkip      = lang.Text{"bỏ qua mục", "skip item"}
	ItemRemove    = lang.Text{"xóa mục", "remove item"}
	ItemEdit      = lang.Text{"sửa mục", "edit item"}
	MoveUp        = lang.Text{"chuyển lên", "move up"}
	MoveDown      = lang.Text{"chuyển xuống", "move down"}
	Note          = lang.Text{"Diễn biến", "Note"}
	NoteSaved     = lang.Text{"có ghi chép", "has notes"}
	ForTheMinutes = lang.Text{"Ghi vào biên bản", "For the minutes"}
	NoteHint      = lang.Text{
		"Sẽ in trong biên bản. Enter để xuống dòng, Ctrl+S để lưu.",
		"Appears in the minutes. Enter starts a new line, Ctrl+S saves.",
	}
	Reason         = lang.Text{"Lý do", "Reason"}
	ItemNameLabel  = lang.Text{"Tên mục", "Item"}
	Who            = lang.Text{"Phụ trách", "Led by"}
	PlannedMinutes = lang.Text{"Số phút", "Minutes"}
	ItemPart       = lang.Text{"Loại mục", "Type"}
	ItemPartHint   = lang.Text{"Nhấn ← hoặc → để chọn loại mục.", "Press ← or → to choose the type of item."}
	Minutes        = lang.Text{"%d phút", "%d min"}
	ChairSays      = lang.Text{"Chủ trì nói", "The chair says"}
	ChairAsks      = lang.Text{"Chủ trì hỏi", "The chair asks"}
	AgendaNone     = lang.Text{"Chưa có mục nào. Nhấn + để thêm.", "No agenda items yet. Press + to add one."}
	ItemOf         = lang.Text{"Mục %s / %d", "Item %s / %d"}
	EndPlanned     = lang.Text{"kết thúc khoảng %s, kế hoạch %s", "ends at about %s, planned %s"}
	EndedPlanned   = lang.Text{"kế hoạch %s", "planned %s"}
	NotBegun       = lang.Text{"chưa khai mạc", "not yet opened"}
	Late           = lang.Text{"chậm %s", "%s late"}
	HoursMinutes   = lang.Text{"%d giờ %02d phút", "%d h %02d min"}
	OtherDay       = lang.Text{"dự kiến ngày %s", "scheduled for %s"}
	ItemActions    = lang.Text{
		"%d việc, đánh dấu việc đã xong: màn hình 6, phần Ý kiến chỉ đạo",
		"%d action(s). To mark them as done, go to Actions on screen 6.",
	}
	SkippedBecause = lang.Text{"Bỏ qua: %s", "Skipped: %s"}
)

// MinutesApproved returns the sentence that records the approval of the
// previous minutes without corrections. The date is taken from the agenda
// item's name, such as "Thông qua biên bản ngày 05/11/2026". American minutes
// are approved "as distributed".
func MinutesApproved(l meeting.Locale, item string) string {
	return lastMinutesSentence(l, item, "được thông qua.", "were approved as a correct record.",
		"were approved as distributed.")
}

// MinutesCorrected returns the start of the sentence that records the approval
// of the previous minutes with a correction. The user types the correction
// after it.
func MinutesCorrected(l meeting.Locale, item string) string {
	return lastMinutesSentence(l, item, "được thông qua, sau khi sửa: ", "were approved with this correction: ",
		"were approved as corrected: ")
}

// lastMinutesSentence returns a sentence about the previous meeting's minutes,
// such as "The minutes of 5 November were approved." The parameters vietnamese,
// british and american are the sentence's ending in each language. The date, if
// any, comes from the agenda item's name.
func lastMinutesSentence(l meeting.Locale, item, vietnamese, british, american string) string {
	prefix, subject, ending := "biên bản", "Biên bản", vietnamese
	switch l.Language {
	case meeting.Britain:
		prefix, subject, ending = "Minutes", "The minutes", british
	case meeting.America:
		prefix, subject, ending = "Minutes", "The minutes", american
	}
	_, date, _ := strings.Cut(item, prefix)
	return subject + date + " " + ending
}

// agendaEventNames names the event types of the agenda.
var agendaEventNames = map[string]lang.Text{
	"item-begun":        {"bắt đầu mục", "item started"},
	"item-finished":     {"kết thúc mục", "item finished"},
	"item-skipped":      {"bỏ qua mục", "item skipped"},
	"item-moved":        {"đổi thứ tự mục", "item moved"},
	"item-removed":      {"xóa mục", "item removed"},
	"agenda-planned":    {"soạn nghị trình", "agenda set"},
	"item-inserted":     {"chèn mục", "item inserted"},
	"item-changed":      {"sửa mục", "item edited"},
	"item-noted":        {"ghi diễn biến", "note written"},
	"outline-set":       {"sửa cấp, ký hiệu các mục", "outline changed"},
	"minutes-style-set": {"chọn dạng biên bản", "style of minutes chosen"},
	"minutes-edited":    {"sửa biên bản", "minutes edited"},
	"adjourned":         {"bế mạc", "meeting closed"},
	"signed-copy-kept":  {"lưu bản đã ký", "signed minutes saved"},
	"minutes-signed":    {"biên bản đã ký", "minutes signed"},
}

// Texts of the confirmation before an agenda item that has text or motions is
// removed.
var (
	ItemLossTitle = lang.Text{"Xóa mục đã có nội dung?", "Remove an item with text or motions?"}
	ItemTextMoves = lang.Text{
		"Mục “%s” sẽ bị xóa. Phần đã ghi ở mục này vẫn còn trong biên bản, sau mục cuối cùng (màn hình 7).",
		"“%s” will be removed. Its text stays in the minutes, after the last item (screen 7).",
	}
	ItemLosesNote   = lang.Text{"Mục “%s” sẽ bị xóa cùng ghi chú.", "“%s” will be removed with its note."}
	ItemLosesMotion = lang.Text{
		"Mục “%s” sẽ bị xóa cùng nội dung biểu quyết “%s”.", "“%s” will be removed with its motion “%s”.",
	}
	ItemLossAdvice = lang.Text{
		"Muốn đổi tên mục mà giữ nội dung, hãy chọn mục đó ở màn hình 1 rồi nhấn Ctrl+E.",
		"To rename an item and keep its text, select it on screen 1 and press Ctrl+E.",
	}
)
