package text

import "thuky/meeting/lang"

// Texts about resolutions, the pledge and actions.
var (
	DecisionsName     = lang.Text{"Quyết định", "Decisions"}
	DecisionsSection  = lang.Text{"Quyết định", "Resolutions"}
	PledgeSection     = lang.Text{"Giao ước thi đua", "Pledge"}
	DirectivesSection = lang.Text{"Ý kiến chỉ đạo", "Actions"}
	DecisionAdd       = lang.Text{"thêm quyết định", "add resolution"}
	DecisionEdit      = lang.Text{"sửa lời văn", "reword"}
	DecisionStrike    = lang.Text{"bỏ quyết định", "strike out"}
	DecisionText      = lang.Text{"Nội dung", "Text"}
	DecisionsPlanned  = lang.Text{
		"Quyết định được ghi sau khi khai mạc.", "Resolutions are recorded once the meeting has begun.",
	}
	DecisionsNone = lang.Text{
		"Ở đây sẽ là các quyết định. Kết quả đã công bố tự thành quyết định.",
		"The resolutions will stand here. A declared result becomes one by itself.",
	}
	ActionAssign      = lang.Text{"giao việc", "assign"}
	ActionHelpers     = lang.Text{"Phối hợp", "With"}
	ActionHelpersHint = lang.Text{"Ai cùng làm; có thể để trống.", "Who helps; may be empty."}
	StruckBecause     = lang.Text{"(đã bỏ: %s)", "(struck: %s)"}
	StruckAgain       = lang.Text{"(đã công bố lại)", "(announced again)"}
	HeadsAnnounce     = lang.Text{"công bố Trưởng, Phó năm sau", "announce who leads next year"}
	HeadsNow          = lang.Text{"Trưởng, Phó năm nay", "who leads this year"}
	HeadOf            = lang.Text{"%s năm %s: %s", "%s for %s: %s"}
	HeadsYear         = lang.Text{"Năm", "Year"}
	TermHonorific     = lang.Text{"%s: xưng hô", "%s: Mr, Ms, Dr…"}
	TermName          = lang.Text{"%s: họ tên", "%s: name"}
	TermOffice        = lang.Text{"%s: chức vụ", "%s: office"}
	LetterNumber      = lang.Text{"Số Quyết định", "Appointed by letter no."}
	LetterNumberHint  = lang.Text{
		"Để trống thì biên bản chừa chỗ điền tay.", "Left empty, the minutes leave a gap to fill in by hand.",
	}
	LetterDate     = lang.Text{"Ngày Quyết định", "Letter dated"}
	LetterDateHint = lang.Text{
		"%s; để trống thì biên bản chừa chỗ điền tay.", "%s; left empty, the minutes leave a gap.",
	}
	LetterSigner       = lang.Text{"Người ký", "Signed by"}
	PledgeWrite        = lang.Text{"giao ước: nhập nội dung", "pledge: enter the text"}
	PledgeSign         = lang.Text{"ký giao ước", "mark the pledge as signed"}
	PledgeUnsign       = lang.Text{"bỏ đánh dấu ký", "take the signature back"}
	PledgeRest         = lang.Text{"còn lại đều ký", "all others signed"}
	PledgeCount        = lang.Text{"Đã ký: %d trên %d đơn vị", "Signed: %d of %d members"}
	PledgeNot          = lang.Text{"chưa ký", "not signed"}
	PledgeDone         = lang.Text{"đã ký", "signed"}
	PledgeBy           = lang.Text{"Người ký", "Signed by"}
	DirectiveAdd       = lang.Text{"thêm ý kiến chỉ đạo, cam kết", "add action"}
	ActionsOpen        = lang.Text{"Còn mở %d / %d việc", "%d of %d open"}
	ActionsVague       = lang.Text{"%d việc chưa rõ ai làm, hạn nào", "%d without a name or a date"}
	DirectiveEdit      = lang.Text{"sửa", "edit"}
	DirectiveFinish    = lang.Text{"ghi đã làm xong", "mark as done"}
	DirectiveRemove    = lang.Text{"bỏ", "remove"}
	DirectiveReopen    = lang.Text{"ghi chưa xong", "mark as not done"}
	DirectiveText      = lang.Text{"Nội dung", "Action"}
	DirectiveTextHint  = lang.Text{"Với cơ quan khác viết “Đề nghị”, không viết “Giao”.", "What is to be done."}
	DirectiveOwner     = lang.Text{"Thực hiện", "Owner"}
	DirectiveOwnerHint = lang.Text{"Ai phải làm.", "Who must do it."}
	DirectiveDue       = lang.Text{"Thời hạn", "Due"}
	DirectiveDueHint   = lang.Text{"%s, Quý I năm 2021, hoặc để trống.", "%s, any other words, or empty."}
	DirectiveBy        = lang.Text{"Người chỉ đạo", "Asked for by"}
	DirectiveSort      = lang.Text{"Loại", "Kind"}
	SortDirective      = lang.Text{"ý kiến chỉ đạo của Hội nghị này", "instruction or action of this meeting"}
	SortPledge         = lang.Text{"nội dung giao ước, cam kết", "commitment of the pledge"}
	SortCarried        = lang.Text{"việc Hội nghị trước để lại", "left open by an earlier meeting"}
	DirectiveOrigin    = lang.Text{"Của Hội nghị", "From the meeting"}
	DirectiveOriginTip = lang.Text{
		"Chỉ ghi khi là việc Hội nghị trước để lại.", "Only for what an earlier meeting left open.",
	}
	DirectivesNone = lang.Text{
		"Ở đây sẽ là ý kiến chỉ đạo, cam kết: ai làm gì, đến bao giờ.",
		"The actions will stand here: who does what, by when.",
	}
	MinutesName  = lang.Text{"Biên bản", "Minutes"}
	MinutesDraft = lang.Text{"DỰ THẢO", "DRAFT"}
	MinutesFinal = lang.Text{"CHÍNH THỨC", "FINAL"}
	LinesOf      = lang.Text{"dòng %d–%d trên %d", "lines %d–%d of %d"}
	ExportName   = lang.Text{"xuất văn bản", "export papers"}
)

// decisionEventNames names the event types of resolutions and actions.
var decisionEventNames = map[string]lang.Text{
	"decision-made":      {"thêm quyết định", "resolution"},
	"decision-changed":   {"sửa quyết định", "resolution reworded"},
	"decision-struck":    {"bỏ quyết định", "resolution struck out"},
	"heads-announced":    {"công bố Trưởng, Phó năm sau", "next year's leaders announced"},
	"pledge-signed":      {"ký giao ước", "pledge signed"},
	"pledge-struck":      {"bỏ đánh dấu ký giao ước", "signature taken back"},
	"task-given":         {"giao việc", "action assigned"},
	"directive-given":    {"ý kiến chỉ đạo", "action"},
	"directive-changed":  {"sửa ý kiến chỉ đạo", "action edited"},
	"follow-ups-carried": {"việc các hội nghị trước để lại", "actions carried over"},
	"pledge-given":       {"nội dung giao ước", "commitment of the pledge"},
	"directive-struck":   {"bỏ ý kiến chỉ đạo", "action removed"},
	"directive-done":     {"tình trạng ý kiến chỉ đạo", "action's state"},
	"amended":            {"đính chính", "correction"},
	"letterhead-amended": {"đính chính phần đầu, phần ký của văn bản", "heads of the papers corrected"},
}
