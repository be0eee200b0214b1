package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Synonyms maps an action's name to other terms, in both languages, that find
// it in the command palette (F2).
var Synonyms = map[lang.Text]lang.Text{
	WriteUpName:         {"nhập sau, nhập lại, ghi bù, hồi cứu, sổ tay", "afterwards, type up, notebook, backdate, already held"},
	GiveTimeName:        {"sửa giờ, giờ đến, giờ khai mạc", "correct a time, arrival time, opening time"},
	ExportName:          {"in, pdf, word, excel, lưu thành tệp, biên bản", "print, pdf, word, excel, save, minutes"},
	MotionOpen:          {"bỏ phiếu, giơ tay, nghị quyết", "ballot, poll, show of hands, question, resolution"},
	MotionLeave:         {"hủy biểu quyết", "call off, put off, adjourn, defer"},
	RoundOpen:           {"bầu cử, phiếu kín", "voting, election, secret, poll"},
	CombinedPaperChoose: {"một phiếu, gộp phiếu, nhiều danh hiệu", "sheet, several, together, combined, same paper"},
	TitleAdd:            {"bầu cử, chức vụ, chỉ tiêu", "election, ballot, post, position, seats"},
	TitleEdit:           {"bầu cử, chỉ tiêu, tỷ lệ", "election, majority, threshold, seats, unopposed, method"},
	LetterheadAmend:     {"sửa thông tin, số văn bản, ngày, địa điểm", "details, number, date, letterhead"},
	InfoName: {
		"túc số, đủ số, địa điểm, ngày giờ, ngôn ngữ, múi giờ, sửa tên, phần đầu, nơi nhận, người ký",
		"quorum, place, date, time zone, language, name, data, organisation, club, letterhead, signatures",
	},
	ParticipationName: {
		"điện thoại, trực tuyến, từ xa, đảng viên dự bị, không có quyền biểu quyết, nhóm",
		"telephone, phone, video, online, remote, associate, non-voting, without a vote, committee",
	},
	OtherPersonAdd: {"nhân viên, dự thính, cáo lỗi", "clerk, visitor, observer, apologies"},
	GroupsName:     {"nhân dân, công chúng, báo chí, nhóm trống", "members of the public, press, visitors, empty, none"},
	HoldingsName: {
		"bưu điện, văn bản, vắng mặt, biểu quyết thay, giấy ủy quyền", "postal, mail, absentee, proxies, in writing",
	},
	QuorumBasisName: {"cách tính túc số, tính cả ủy quyền", "what counts towards the quorum, represented"},
	HeadCountName: {
		"danh sách ký tên, số có mặt, tổng số, không có danh sách, túc số của nhóm",
		"number present, total membership, no roll, quorum of a group",
	},
	ItemNote:    {"ghi chép, ghi chú, gõ biên bản", "add a note, notes, type, text"},
	MinutesEdit: {"viết lại, sửa lời, soạn thảo", "reword, wording, typo, editor"},
	IncludeFile: {"word, docx, phụ lục", "report, word, docx, annex"},
	HouseStyleName: {
		"đồng chí, ông bà, thầy cô, Đảng, chi bộ, quốc hiệu, địa danh",
		"form of address, honorific, masthead, Party, town",
	},
	SignersName:        {"chữ ký, tất cả cùng ký", "signers, signatories"},
	InterestName:       {"xung đột lợi ích, không tham gia biểu quyết", "recuse, recusal, conflict of interest"},
	ChairHand:          {"đổi chủ trì, chủ tọa", "preside, take the chair, vacate"},
	AttachedName:       {"phụ lục, đính kèm", "attachment, annex, appendix"},
	UnitAdd:            {"bổ sung, kết nạp", "co-opt, coopt, admit, join"},
	MemberResign:       {"từ chức, từ nhiệm, miễn nhiệm, xin rút", "resignation, stand down, step down"},
	PaperSpoil:         {"phiếu hỏng", "spoilt, spoiled"},
	ResultShow:         {"kết quả", "result, abstain"},
	HelpName:           {"hướng dẫn, sổ tay, sự cố", "handbook, manual, trouble"},
	LanguageName:       {"tiếng Việt, tiếng Anh", "language, english, vietnamese"},
	ThemeName:          {"màu, nền, chữ", "theme, colours, colors, background, contrast"},
	SlideThemeName:     {"nền đỏ, nghi lễ, phông", "ceremony, red, gold, colors"},
	AmendName:          {"sửa biên bản", "amendment, amend, mistake"},
	CloseMeetingName:   {"kết thúc", "adjourn, end"},
	RehearseName:       {"tập thử", "practise, practice, test"},
	RoomCover:          {"máy chiếu, trình chiếu", "projector, hall, screen"},
	ProjectorUseNone:   {"một màn hình, không có máy chiếu", "one screen, no projector"},
	ProjectorUseSecond: {"máy chiếu, mở rộng", "projector, extend, room view"},
	ProjectorUseMirror: {"nhân đôi", "duplicate"},
	MinutesStyleName:   {"ngắn gọn, chi tiết", "short, brief, detailed, style"},
	PhrasesName:        {"mẫu", "template, phrases"},
	SecondBackupName:   {"usb, thẻ nhớ", "usb, stick"},
	MarkOther:          {"có phép, xin nghỉ", "excused, missing, proxy"},
	SpeechAdd:          {"tham luận", "floor, queue"},
	ItemEdit:           {"ký hiệu, đổi số mục", "label, relabel, rename, number"},
	SubItemAdd:         {"cấp, tiểu mục", "outline, level, subitem"},
	DirectiveAdd:       {"giao việc, quên", "task, to do, owner, forgotten"},
	DecisionAdd:        {"quên, không biểu quyết", "decision, without a vote, forgotten"},
	LateSpeechAdd:      {"quên, tham luận", "speaker, late, earlier, missed"},
	ScreenGo.With(AttendanceName): {
		"túc số, đủ số, đại biểu", "quorum, roll call, everybody, apologies, members, attendance",
	},
	ScreenGo.With(NominationsName): {"bầu cử, danh hiệu", "election, candidates, offices"},
	ScreenGo.With(VoteName):        {"bầu cử, kiểm phiếu", "election, ballot, count"},
	ScreenGo.With(MinutesName):     {"in, xem trước", "print, papers, preview"},
	ScreenGo.With(DecisionsName):   {"nghị quyết, giao ước, chỉ đạo", "decisions, actions"},

	OfficerName.With(Roles[meeting.Chair]):      {"chủ tọa, điều hành", "president, presiding"},
	OfficerName.With(Roles[meeting.Secretary]):  {"ghi biên bản", "clerk, minutes"},
	OfficerName.With(Roles[meeting.HeadTeller]): {"Tổ kiểm phiếu", "scrutineer, counting team"},
	OfficerName.With(Roles[meeting.Teller]):     {"Tổ kiểm phiếu", "scrutineer, counting team"},
}
