package text

import (
	"thuky/meeting/lang"
)

// A Part is a field or a row of the dialog that a command opens.
type Part struct {
	// Words find the command in the menu. Its dialog then opens at this part.
	Words lang.Text
	// IDs identify the part. The dialog opens at the first of them that it has.
	IDs []FieldID
}

func part(vietnamese, english string, ids ...FieldID) Part {
	return Part{lang.Text{vietnamese, english}, ids}
}

// Parts maps the name of a command to the parts of its dialog that users search for.
var Parts = map[lang.Text][]Part{
	TitleEdit: {
		part("hình thức: từng phiếu, số tổng hợp, giơ tay", "voting method: one by one, totals or hands", MethodField),
		part("cách ghi phiếu: đánh dấu, gạch tên, xếp mức, xếp thứ tự ưu tiên, xếp loại, tín nhiệm, chấm điểm, "+
			"các mức, loại phiếu, loại dần, chuyển phiếu",
			"how voters mark: tick boxes, strike out names, grade or rank, graded, grading, confidence, scores, "+
				"levels, ranked choice, preference, instant run-off, runoff, IRV, STV, single transferable vote, "+
				"alternative vote",
			MarkingField, MethodField),
		part("dòng “Đề cử lại”, “Không chọn ai”", "“Re-open nominations” or “None of these”", NobodyField, MethodField),
	},
	BusinessAdd: {
		part("ghi sẵn nội dung biểu quyết, soạn trước", "add a motion for later, submit, table", LaterMotionOption),
	},
	OfficeChange: {
		part("ghi lời đề nghị: tặng, công nhận, động từ, đề nghị công nhận, xếp loại, đề nghị tặng",
			"choose the verb of the recommendation, recommends, grade, rating, wording", VerbField),
	},
	MoversEdit: {
		part("có người đề xuất và tán thành", "proposed and seconded", SecondedField),
		part("ghi “có sửa đổi”, không kèm nội dung sửa", "add “as amended”, without the amendment", AmendedField),
	},
	MotionRuleName: {part("phiếu quyết định của chủ trì", "the chair's casting vote", TiesField)},
	InfoName: {
		part("ngày giờ, đổi ngày, đổi giờ", "change date, change time, reschedule", StartField),
		part("địa điểm, hội trường, nơi họp", "venue, place, location", PlaceField),
	},
	HouseStyleName: {
		part("đầu trang và chân trang của văn bản", "page header and footer", PageHeaderField),
		part("nêu tên người vắng hay không", "list absentees by name or number, name the absent, or only count them",
			AbsenteesField),
		part("trụ sở chính và mã số doanh nghiệp", "company's registered office and number", CompanyHeadOfficeField),
	},
	AttachedName: {
		part("ghi biên bản, danh sách kiểm phiếu là tài liệu kèm theo", "attach the tellers' reports and lists",
			ReportsField),
	},
	ExportName: {
		part("xuất chương trình để gửi, gửi chương trình, gửi giấy mời",
			"export the agenda to send, send agenda, send the agenda, circulate", AgendaOption),
		part("xuất phiếu bầu, in phiếu bầu, in phiếu bình xét, in lại",
			"export ballot papers, print ballots, print the ballot papers, reprint", BallotPapersOption),
	},
	NumberingName: {
		part("bật đánh số tự động, tắt đánh số tự động", "turn automatic numbering on, turn automatic numbering off",
			NumberingField),
		part("xóa ký hiệu của mọi mục", "clear the labels of all items", OwnLabelsField),
	},
	RoomShow: {
		{RoomSendMessage, []FieldID{MessageOption}},
		{ShowText, []FieldID{TextOption}},
	},
	SlideLookName: {
		{PictureChoose, []FieldID{PictureOption}},
		part("bỏ biểu trưng và ảnh nền đã chọn", "remove the chosen emblem and background, remove picture",
			NoPictureOption),
	},
	ProjectorChoose: {
		part("thôi dùng máy chiếu, không có máy chiếu, tắt máy chiếu", "stop using the projector, no projector",
			NoProjectorOption),
		part("màn hình thứ hai, chiếu bằng trình duyệt, mở rộng", "second screen, project from the browser, extend",
			SecondScreenOption),
		part("một màn hình, máy chiếu lặp lại màn hình này, nhân đôi",
			"one screen, the projector mirrors this screen, duplicate", MirrorOption),
		part("cho phòng thấy chữ đang soạn", "let the room see my writing on a mirrored projector",
			MirrorWritingOption),
	},
}
