package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/theme"
)

// Texts used throughout the program.
var (
	Up          = lang.Text{"lên", "up"}
	Down        = lang.Text{"xuống", "down"}
	PageUp      = lang.Text{"trang trước", "page up"}
	PageDown    = lang.Text{"trang sau", "page down"}
	First       = lang.Text{"đầu", "first"}
	Last        = lang.Text{"cuối", "last"}
	SectionBack = lang.Text{"phần trước", "previous section"}
	SectionOn   = lang.Text{"phần sau", "next section"}

	ScreenOn         = lang.Text{"màn hình sau", "next screen"}
	ScreenBack       = lang.Text{"màn hình trước", "previous screen"}
	ScreenGo         = lang.Text{"màn hình: %s", "screen: %s"}
	HelpName         = lang.Text{"trợ giúp", "help"}
	PaletteName      = lang.Text{"tìm lệnh", "commands"}
	UndoName         = lang.Text{"hoàn tác", "undo"}
	RedoName         = lang.Text{"làm lại", "redo"}
	RetimeName       = lang.Text{"sửa giờ của việc vừa ghi", "correct the time of something recorded"}
	AmendName        = lang.Text{"đính chính", "correction of the minutes"}
	CloseMeetingName = lang.Text{"bế mạc Hội nghị", "close the meeting"}
	InfoName         = lang.Text{"sửa thông tin Hội nghị", "edit the meeting's details"}
	LanguageName     = lang.Text{"ngôn ngữ: English", "language: Tiếng Việt"}
	ThemeName        = lang.Text{"giao diện: sáng, tối, tương phản", "theme: light, dark, contrast"}
	QuitName         = lang.Text{"thoát", "quit"}
	HomeName         = lang.Text{"về danh sách Hội nghị", "back to the list of meetings"}
	RehearseName     = lang.Text{"diễn tập trên bản sao", "rehearse on a copy"}

	Rehearsal         = lang.Text{"DIỄN TẬP · không ghi vào hồ sơ", "REHEARSAL · not in the record"}
	RehearsalShort    = lang.Text{"DIỄN TẬP", "REHEARSAL"}
	IllustrationShort = lang.Text{"MINH HỌA", "SAMPLE DATA"}
	Illustration      = lang.Text{"SỐ LIỆU MINH HỌA", "ILLUSTRATIVE DATA"}
	Saving            = lang.Text{"đang ghi…", "saving…"}
	AllSaved          = lang.Text{"✓ đã lưu", "✓ saved"}
	Undone            = lang.Text{"Đã hoàn tác: %s", "Undone: %s"}
	Redone            = lang.Text{"Đã làm lại: %s", "Redone: %s"}
	Exported          = lang.Text{"Đã xuất văn bản", "Papers exported"}
	Exporting         = lang.Text{"đang xuất…", "exporting…"}
	Attention         = lang.Text{"Chú ý", "Attention"}
	Failed            = lang.Text{"Không thực hiện được", "That failed"}
	SaveFailed        = lang.Text{"CHƯA GHI ĐƯỢC", "NOT SAVED"}
	CannotNow         = lang.Text{"%s: %s", "%s: %s"}
	NoSuchKey         = lang.Text{"Phím %s không có tác dụng ở đây. F1: trợ giúp.", "%s does nothing here. F1: help."}
	TooSmall          = lang.Text{
		"Cửa sổ quá nhỏ (%d×%d). Cần ít nhất 60×18. Không mất dữ liệu.",
		"The window is too small (%d×%d). At least 60×18 is needed. Nothing is lost.",
	}
	StatusQuorum = lang.Text{"chưa đủ để họp: %d/%d", "no quorum: %d/%d"}
	StatusRounds = lang.Text{"%d cuộc bỏ phiếu đang mở", "%d open vote(s)"}
	StatusSpeech = lang.Text{"đang phát biểu %s", "speaking %s"}
	StatusDraft  = lang.Text{"biên bản chưa ký", "minutes not signed"}
	StatusEnded  = lang.Text{"đã bế mạc lúc %s", "closed at %s"}
	QuitQuestion = lang.Text{"Thoát chương trình?", "Quit the program?"}
	QuitLine     = lang.Text{
		"Mọi việc đã được ghi. Lần sau mở lại đúng chỗ này.",
		"Everything is saved. The program opens here again next time.",
	}
	RehearseEnd = lang.Text{
		"kết thúc diễn tập, về danh sách Hội nghị", "end the rehearsal, back to the list of meetings",
	}
	SecondBackupName = lang.Text{"nơi sao lưu thứ hai", "a second place for backups"}
	BackupFolder     = lang.Text{"Thư mục", "Folder"}
	BackupHint       = lang.Text{
		"Thư mục đã có, như trên USB: hội nghị đang họp và mọi bản sao lưu có cả ở đó. Để trống: không dùng.",
		"A folder that exists, such as on a USB stick: the running meeting and every backup are kept there too. Empty: none.",
	}
	StandbyBehind = lang.Text{
		"Nơi sao lưu thứ hai chưa có những gì ghi từ %s.", "The second place lacks what was recorded since %s.",
	}
	StandbySilent = lang.Text{
		"Nơi sao lưu thứ hai không trả lời. Nếu máy khác đã họp tiếp, hãy cắm lại USB trước khi ghi tiếp.",
		"The second place does not answer. If another computer has gone on, plug the stick in again before you record.",
	}
	DriveTitle = lang.Text{"Ghi cả sang USB?", "On the USB stick too?"}
	DriveLine  = lang.Text{"USB đang cắm: ghi thêm vào %s?", "A stick is plugged in. Keep the meeting in %s too?"}
	DriveWhy   = lang.Text{
		"Mỗi việc đã ghi có ngay ở đó: máy này hỏng thì cắm USB vào máy khác, họp tiếp.",
		"All that is recorded goes there at once: if this computer fails, another one goes on from the stick.",
	}
	DriveYes    = lang.Text{"ghi sang USB", "keep it there too"}
	PhrasesName = lang.Text{"câu chữ của văn bản", "wording of the papers"}
	PhrasesMade = lang.Text{"Đã ghi các câu chuẩn ra tệp", "The standard words are in a file"}
	PhrasesHow  = lang.Text{
		"Sửa tệp ấy, rồi chọn lại “câu chữ của văn bản” để nạp vào Hội nghị.",
		"Edit the file, then choose “wording of the papers” again to take it into the meeting.",
	}
	PhrasesImported = lang.Text{
		"Đã nạp %d câu của cơ quan vào Hội nghị.", "%d text(s) of your own taken into the meeting.",
	}
	Unbacked = lang.Text{
		"Lần sao lưu gần nhất chưa đủ nơi: xem lại thẻ nhớ, ổ đĩa.",
		"The last backup did not reach every place: check the stick or the disk.",
	}
	ClockBehind = lang.Text{
		"Giờ máy %s, hồ sơ đã đến %s: hãy chỉnh giờ máy; giờ ghi nối tiếp hồ sơ",
		"The clock says %s, the record is at %s: set the clock; the record goes on",
	}
	ClockCorrected = lang.Text{
		"Đồng hồ máy này %s so với cụm máy chủ; mọi giờ trong hồ sơ là giờ của cụm.",
		"This machine's clock is %s by the cluster's, which is that of the record.",
	}
	ClockSlow   = lang.Text{"chậm %s", "%s slow"}
	ClockFast   = lang.Text{"nhanh %s", "%s fast"}
	OthersFirst = lang.Text{
		"Máy khác vừa ghi trước, việc này không còn làm được: %s",
		"Another machine was faster, and this is not possible any more: %s",
	}
	OthersChanged = lang.Text{
		"%s đã sửa chỗ này sau khi ô này mở ra: Esc để xem, hoặc ghi lần nữa để thay.",
		"%s has changed this since the box opened: Esc to look, or save again to replace it.",
	}
	KeyTurned = lang.Text{
		"%s. Phím %s nay là: %s. Đúng ý thì nhấn lần nữa.",
		"%s. The key %s now does this: %s. Press it again if you mean that.",
	}
	SavedAfterAll = lang.Text{
		"Việc lúc nãy tưởng chưa ghi được nay đã có trong hồ sơ.",
		"What seemed not to be saved is in the record after all.",
	}
	SavedBefore = lang.Text{
		"Việc lúc nãy tưởng chưa ghi được nay đã có trong hồ sơ; phần sửa sau đó thì chưa.",
		"What seemed not to be saved is in the record after all, but not what was changed since.",
	}
	Away = lang.Text{
		"Không có quá nửa số máy chủ trả lời: vẫn có thể họp tiếp bằng bản ở máy này.",
		"No majority of the servers answers: you can carry on in this machine's own copy.",
	}
	AwayInputSaved = lang.Text{
		"Không có quá nửa số máy chủ trả lời; những gì đã nhập vẫn còn.",
		"No majority of the servers answers; what was typed is kept.",
	}
	AloneName  = lang.Text{"làm tiếp ở máy này", "go on here"}
	AloneOffer = lang.Text{
		"Enter ghi việc này và họp tiếp trong bản ở máy này, %s. Chỉ một máy nên làm vậy.",
		"Enter saves it and goes on in this machine's own copy, %s. Only one machine should do so.",
	}
	KeysWait = lang.Text{
		"Các phím gõ trước khi ô này hiện ra cũng được ghi tiếp; nhấn Esc thì phải gõ lại.",
		"The keys typed before this box opened follow; after Esc you have to type them again.",
	}
	KeysDropped = lang.Text{
		"Các phím gõ sau đó chưa được nhận: xem màn hình đang ở đâu rồi gõ lại.",
		"The keys typed since then were not taken: see where the screen stands, and type them again.",
	}
	AloneBack = lang.Text{
		"Khi các máy chủ chạy lại, hãy thoát rồi mở thuky như cũ ở máy này, trước khi máy khác ghi tiếp: cụm sẽ nhận những gì đã ghi ở đây.",
		"When the servers are back, quit and start thuky as before on this machine, before another one records: they get what was recorded here.",
	}
	StatusAlone   = lang.Text{"chỉ ghi ở máy này", "saved on this machine only"}
	QuitBehind    = lang.Text{"Mọi việc đã ghi ở máy này.", "Everything is saved on this computer."}
	QuitUnsaved   = lang.Text{"Việc vừa làm chưa ghi được: %s", "What was done last is not saved: %s"}
	BackupFailed  = lang.Text{"Đã ghi, nhưng chưa sao lưu được: %s", "Saved, but no backup was made: %s"}
	BackupTitle   = lang.Text{"Đã ghi, nhưng chưa sao lưu được", "Saved, but no backup was made"}
	QuitRehearsal = lang.Text{
		"Đang diễn tập: những gì đã làm ở đây không được giữ. Hồ sơ thật không đổi.",
		"This is a rehearsal: what was done here is not kept. The record is as it was.",
	}
	PasteRejected = lang.Text{"Chưa dán", "Nothing was pasted"}
	RetimeLabel   = lang.Text{"Giờ thực tế", "It happened at"}
	RetimeHint    = lang.Text{
		"Giờ, hoặc giờ và ngày: %s. Đã ghi lúc %s.", "A time, with or without a date: %s. Recorded at %s.",
	}
	AmendText      = lang.Text{"Nội dung đính chính", "Correction"}
	AmendBy        = lang.Text{"Người đề nghị", "Asked for by"}
	HelpTitle      = lang.Text{"Trợ giúp", "Help"}
	HandbookName   = lang.Text{"Sổ tay", "Handbook"}
	HelpHere       = lang.Text{"Phím ở màn hình này", "Keys on this screen"}
	HelpEverywhere = lang.Text{"Phím ở mọi màn hình", "Keys on every screen"}
	HelpRehearsal  = lang.Text{
		"Đang diễn tập: không có gì được ghi lại. Về danh sách Hội nghị (F2) để kết thúc.",
		"This is a rehearsal: nothing is kept. Go back to the list of meetings (F2) to end it.",
	}
	HelpData      = lang.Text{"Dữ liệu được ghi tại: %s", "Data is kept in: %s"}
	HelpDemoClock = lang.Text{
		"Bản minh họa chạy theo đồng hồ của ngày hội nghị, không phải giờ hiện tại.",
		"The demo runs on the clock of the day of its meeting, not on today's.",
	}
	HelpChosen = lang.Text{
		"■ ở đầu màn hình: hình được chọn riêng cho phòng; nhường chỗ khi có người phát biểu hay bỏ phiếu.",
		"■ at the top: what the room sees was chosen by hand; a speaker or a vote replaces it.",
	}
)

// Texts of the list of meetings and of the form for a new meeting.
var (
	Program       = lang.Text{"THƯ KÝ", "THUKY"}
	OtherLanguage = lang.Text{"English", "Tiếng Việt"} // names the other language in that language
	HomeTitle     = lang.Text{"Thư ký hội nghị", "Meeting secretary"}
	HomeMotto     = lang.Text{"từ điểm danh đến biên bản", "from the roll call to the minutes"}
	HomeEmpty     = lang.Text{"Ở đây sẽ là các hội nghị của bạn.", "Your meetings will be listed here."}
	HomeWelcome   = lang.Text{
		"Thuky điểm danh, kiểm phiếu trước cả phòng họp, và bế mạc xong là có biên bản để ký. Nhấn F4 để xem thử.",
		"Thuky takes attendance, counts votes in front of the room, and has the minutes ready to sign when you close. Press F4 to see it.",
	}
	HomeYours = lang.Text{"Hội nghị của bạn", "Your meetings"}
	HomeOr    = lang.Text{"Hoặc", "Or"}
	HomeToday = lang.Text{"hôm nay, %s", "today, %s"}
	HomeIn    = lang.Text{"sau %s", "in %s"}
	HomeDemo  = lang.Text{
		"Xem bản minh họa: hội nghị năm 2020 của Cụm thi đua số 1", "See the demo: a club's annual meeting",
	}
	DemoBadge  = lang.Text{"XEM THỬ", "DEMO"}
	HomeInDemo = lang.Text{
		"Bản minh họa: hội nghị lập ở đây không vào danh sách của mình",
		"The demo: a meeting made here is not among your own",
	}
	HomeOwn  = lang.Text{"về các hội nghị của mình", "back to your own meetings"}
	QuitDemo = lang.Text{
		"Mọi việc đã ghi. Muốn về các hội nghị của mình thì Esc, F2, gõ cua minh.",
		"Everything is saved. To go back to your own meetings: Esc, F2, type own.",
	}
	HomeNew           = lang.Text{"Lập hội nghị mới", "Make a new meeting"}
	HomeGoOn          = lang.Text{"Lập tiếp hội nghị đang lập dở", "Go on with the new meeting you began"}
	HomeOpen          = lang.Text{"mở", "open"}
	HomeAdd           = lang.Text{"lập hội nghị mới", "new meeting"}
	HomeGoTo          = lang.Text{"Mở: %s", "Open: %s"}
	HomeUnits         = lang.Text{"%d đơn vị", "%d member(s)"}
	NewTitleLabel     = lang.Text{"Tên hội nghị", "Name of the meeting"}
	NewEmulationGroup = lang.Text{"Tên cụm, khối", "Organisation"}
	YearOf            = lang.Text{"Năm", "Year it is about"}
	NewYear           = lang.Text{"Năm tổng kết", "Year it is about"}
	NewPlace          = lang.Text{"Địa điểm", "Place"}
	NewCity           = lang.Text{"Địa danh trên văn bản", "Town on the papers"}
	SuchAs            = lang.Text{"Ví dụ: %s.", "Such as %s."}
	NewStart          = lang.Text{"Bắt đầu", "Begins"}
	NewLanguage       = lang.Text{"Ngôn ngữ", "Language"}
	NewLanguageHint   = lang.Text{
		"Của phòng họp và văn bản; dùng ←→ để chọn.", "Of the hall and the papers; choose with ←→.",
	}
	NewClock     = lang.Text{"Múi giờ", "Time zone"}
	NewClockNow  = lang.Text{"Ở đó đang là %s (%s).", "It is %s there now (%s)."}
	NewClockHint = lang.Text{
		"Gõ vài chữ của tên, như London, hoặc số giờ so với UTC, như +07:00.",
		"A few letters of its name, such as Chicago, or how far it is from UTC, such as +01:00.",
	}
	NewUnits      = lang.Text{"Các đơn vị", "Members"}
	NewSuperior   = lang.Text{"Cơ quan chủ quản", "Parent body"}
	NewAgency     = lang.Text{"Cơ quan ban hành", "Issuing body"}
	NewSymbol     = lang.Text{"Ký hiệu biên bản", "Reference of the minutes"}
	NewQuorum     = lang.Text{"Tỷ lệ đủ điều kiện họp", "Quorum"}
	NewReceivers  = lang.Text{"Nơi nhận", "Copies to"}
	NewHeadTerm   = lang.Text{"Chức danh đứng đầu", "The head is called"}
	NewDeputyTerm = lang.Text{"Chức danh cấp phó", "The deputy is called"}
	NewPledge     = lang.Text{"Nội dung giao ước", "Pledge to be signed"}
	States        = map[string]lang.Text{
		"planned":    {"chưa khai mạc", "planned"},
		"running":    {"đang họp", "running"},
		"adjourned":  {"đã bế mạc", "closed"},
		"unreadable": {"không đọc được", "unreadable"},
	}
)

// Languages holds the name of each meeting language, written in that language.
var Languages = map[meeting.Language]string{
	meeting.Vietnam: "Tiếng Việt", meeting.Britain: "English (UK)", meeting.America: "English (US)",
}

// Themes holds the display name of each theme.
var Themes = map[theme.Name]lang.Text{
	theme.Auto:     {"theo nền của cửa sổ", "that of the terminal"},
	theme.Dark:     {"tối", "dark"},
	theme.Light:    {"sáng", "light"},
	theme.Ceremony: {"nghi lễ (đỏ và vàng)", "ceremony (red and gold)"},
	theme.Contrast: {"tương phản cao", "high contrast"},
}

// meetingEventNames names the event types that concern the whole meeting or its
// record.
var meetingEventNames = map[string]lang.Text{
	"created":            {"lập hội nghị", "meeting set up"},
	"info-changed":       {"sửa thông tin hội nghị", "meeting's details edited"},
	"undone":             {"hoàn tác", "undone"},
	"redone":             {"làm lại", "redone"},
	"retimed":            {"sửa giờ", "time corrected"},
	"written-up":         {"bắt đầu ghi lại sau khi họp", "writing up begun"},
	"time-given":         {"ghi giờ", "time given"},
	"attendance-counted": HeadCountName,
	"participation-set":  ParticipationName,
	"holding-given":      HoldingsName,
	"holding-withdrawn":  HoldingWithdraw,
	"quorum-basis-set":   {"cách tính túc số", "basis of the quorum"},
	"groups-set":         GroupsName,
	"next-date-set":      NextDateName,
	"house-style-set":    {"thể thức văn bản", "house style"},
	"phrases-set":        {"câu chữ của văn bản", "wording of the papers"},
	"phrases-amended":    {"đính chính câu chữ của văn bản", "wording of the papers corrected"},
}
