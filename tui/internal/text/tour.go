package text

import "thuky/meeting/lang"

// The commands of the demo's tour.
var (
	TourHide        = &Command{Label: lang.Text{"ẩn lời hướng dẫn", "hide the tips"}}
	TourShow        = &Command{Label: lang.Text{"hiện lời hướng dẫn", "show the tips"}}
	TourEnterPapers = &Command{Label: lang.Text{"nhập nốt các phiếu mẫu", "enter the rest of the sample ballot papers"}}
	TourShowSlides  = &Command{Label: lang.Text{"chiếu tệp PDF mẫu", "project the sample PDF"}}
)

// The words that a tip tells the newcomer to type in the menu.
var (
	TourFindNominate = lang.Text{"de cu", "nominate"}
	TourFindPapers   = lang.Text{"nhap not", "the rest"}
	TourFindSlides   = lang.Text{"pdf mau", "sample pdf"}
	TourFindOwn      = lang.Text{"cua minh", "your own"}
)

// TourWelcome opens the tour.
var TourWelcome = lang.Text{
	"Đây là hội nghị mẫu, trong đó 12 đơn vị chọn 4 đơn vị nhận Cờ thi đua. " +
		"Bạn là thư ký: bạn sẽ ghi đề cử, kiểm phiếu và in biên bản. (Ẩn hướng dẫn: F2, “an loi”.)",
	"This is a sample conference, at which 12 departments choose 4 for an award. " +
		"As its secretary, you will take nominations, count the vote and print the minutes. " +
		"(To hide tips: F2, “tips”.)",
}

// The forms of a tip. Each ends with a reason.
var (
	TourPress  = lang.Text{"Nhấn %s: %s.", "Press %s: %s."}
	TourType   = lang.Text{"Gõ “%s” rồi Enter: %s.", "Type “%s” and Enter: %s."}
	TourSearch = lang.Text{"Nhấn F2, gõ “%s” rồi Enter: %s.", "Press F2, type “%s” and Enter: %s."}
)

// TourNominees holds the sample nominees. Typed finds the member whose name has the words Finds.
var TourNominees = []struct{ Typed, Finds, Why lang.Text }{
	{
		lang.Text{"dan su", "civil"},
		lang.Text{"dân sự", "Civil"},
		lang.Text{"một phần tên là đủ để đề cử, không cần dấu", "part of a name is enough to nominate"},
	},
	{
		lang.Text{"ke hoach", "planning"},
		lang.Text{"Kế hoạch", "Planning"},
		lang.Text{"đây là đề cử thứ hai", "that is the second candidate"},
	},
	{
		lang.Text{"PLQT", "DIL"},
		lang.Text{"Pháp luật quốc tế", "Department of International Law"},
		lang.Text{"tên viết tắt cũng được", "initials work too"},
	},
	{
		lang.Text{"van de chung", "general"},
		lang.Text{"vấn đề chung", "General"},
		lang.Text{"gõ nhầm thì hoàn tác được", "a slip can always be undone"},
	},
	{
		lang.Text{"khen thuong", "emulation"},
		lang.Text{"Khen thưởng", "Emulation"},
		lang.Text{"năm đề cử cho bốn lá cờ", "that makes five for four awards"},
	},
}

// TourPapers holds the reason for each ballot paper that the newcomer types.
var TourPapers = []lang.Text{
	{"phiếu đầu đồng ý các đơn vị có số này", "the first ballot paper votes for these numbers"},
	{"đây là phiếu thứ hai", "that is the second ballot paper"},
	{"cả phòng thấy kết quả thay đổi", "the room watches the bars grow"},
}

// The other reasons.
var (
	TourCloses         = lang.Text{"đóng hộp này để xem tiếp", "this closes the box, and the tour continues"}
	TourClearsLine     = lang.Text{"xóa các chữ vừa gõ", "this clears the letters that you typed"}
	TourUndoes         = lang.Text{"hoàn tác để trở lại cuộc bình xét", "this undoes a step, back towards the vote"}
	TourAsksAboutLine  = lang.Text{"máy chưa rõ một dòng bạn đã gõ", "thuky is unsure of a line that you typed"}
	TourDeletesLine    = lang.Text{"xóa dòng này, nếu gõ nhầm", "this deletes the line, if it was a slip"}
	TourReturnsToNames = lang.Text{"trở lại phần đề cử", "this returns to the nominations"}
	TourClosesList     = lang.Text{"chốt danh sách đề cử", "this closes nominations"}
	TourTakesStep      = lang.Text{"phím này luôn làm việc tiếp theo", "this key always takes the next step"}
	TourOpensBallot    = lang.Text{"mở bỏ phiếu kín", "this opens the secret ballot"}
	TourNeedsPapers    = lang.Text{"bài này nhập từng phiếu kín", "the tour needs ballot papers, entered one by one"}
	TourIssues         = lang.Text{"mỗi đơn vị nhận một phiếu", "each department gets a ballot paper"}
	TourShowsSlide     = lang.Text{"xem màn hình kiểm phiếu chiếu cho cả phòng", "you see the count as the room does"}
	TourEntersRest     = lang.Text{"máy nhập nốt các phiếu", "thuky enters the rest for you"}
	TourChecksResult   = lang.Text{"đã đủ phiếu, hãy xem kết quả", "every ballot paper is in, so check the result"}
	TourDeclares       = lang.Text{"công bố kết quả", "this declares the result"}
	TourReveals        = lang.Text{"các đơn vị được chọn lần lượt hiện ra", "the winners appear one by one"}
	TourShowsPage      = lang.Text{"chiếu một tệp đính kèm", "you project an attached file"}
	TourLeavesSlide    = lang.Text{"về màn hình làm việc để in biên bản", "you return to your desk, for the minutes"}
	TourExports        = lang.Text{"biên bản đã được viết sẵn", "the minutes have written themselves"}
	TourWrites         = lang.Text{"xuất biên bản thành tệp PDF và Word", "this writes them as PDF and Word files"}
	TourEnds           = lang.Text{"xong; hãy lập hội nghị của bạn", "done; now start your own meeting"}
)
