package text

import "thuky/meeting/lang"

// The commands of the demo's tour.
var (
	TourHide        = &Command{Label: lang.Text{"ẩn lời hướng dẫn", "hide the tips"}}
	TourShow        = &Command{Label: lang.Text{"hiện lời hướng dẫn", "show the tips"}}
	TourReturn      = &Command{Label: lang.Text{"xem tiếp bài mẫu", "resume the tour"}}
	TourNominate    = &Command{Label: lang.Text{"nhập nốt các đề cử mẫu", "enter the rest of the sample nominations"}}
	TourEnterPapers = &Command{Label: lang.Text{"nhập nốt các phiếu mẫu", "enter the rest of the sample ballot papers"}}
	TourShowSlides  = &Command{Label: lang.Text{"chiếu tệp mẫu", "project the sample slides"}}
)

// The words that a tip tells the newcomer to type in the menu.
var (
	TourFindReturn = lang.Text{"bai mau", "tour"}
	TourFindRest   = lang.Text{"nhap not", "the rest"}
	TourFindSlides = lang.Text{"tep mau", "sample slides"}
	TourFindOwn    = lang.Text{"cua minh", "your own"}
	TourFindHome   = lang.Text{"man hinh dau", "start screen"}
)

// TourWelcome opens the tour.
var TourWelcome = lang.Text{
	"Đây là hội nghị mẫu: 12 trong 13 đơn vị có mặt để chọn 4 đơn vị nhận Cờ thi đua. " +
		"Bạn là thư ký: bạn sẽ ghi đề cử, kiểm phiếu và in biên bản. Bảng lệnh F2 ẩn được lời hướng dẫn.",
	"At this sample conference, 12 of 13 departments have met to choose 4 for an award. " +
		"As its secretary, you will take nominations, count the vote and print the minutes. " +
		"The F2 menu can hide these tips.",
}

// The forms of a tip. Each ends with a reason.
var (
	TourPress  = lang.Text{"Nhấn %s: %s.", "Press %s: %s."}
	TourType   = lang.Text{"Gõ “%s” rồi Enter: %s.", "Type “%s” and Enter: %s."}
	TourSearch = lang.Text{"Nhấn F2, gõ “%s” rồi Enter: %s.", "Press F2, type “%s” and Enter: %s."}
)

// A TourNominee is a sample nominee: the member whose name has the words Finds. The newcomer finds the first few
// by typing Typed, which teaches Why.
type TourNominee struct{ Finds, Typed, Why lang.Text }

// TourNominees holds the sample nominees, in their order.
var TourNominees = []TourNominee{
	{
		lang.Text{"dân sự", "Civil"},
		lang.Text{"dan su", "civil"},
		lang.Text{"một phần tên là đủ để đề cử, không cần dấu", "part of a name is enough to nominate"},
	},
	{
		lang.Text{"Vụ Pháp luật quốc tế", "Department of International Law"},
		lang.Text{"PLQT", "DIL"},
		lang.Text{"tên viết tắt cũng được; Ctrl+Z hoàn tác", "initials work too, and Ctrl+Z undoes a slip"},
	},
	{
		lang.Text{"Kế hoạch", "Planning"},
		lang.Text{"ke hoach", "planning"},
		lang.Text{"thêm một đề cử", "that is another candidate"},
	},
	{
		lang.Text{"vấn đề chung", "General"},
		lang.Text{"van de chung", "general"},
		lang.Text{"thêm một đề cử", "that is another candidate"},
	},
	{
		lang.Text{"Khen thưởng", "Emulation"},
		lang.Text{"khen thuong", "emulation"},
		lang.Text{"thêm một đề cử", "that is another candidate"},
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
	TourCloses     = lang.Text{"đóng hộp này để xem tiếp", "this closes the box, and the tour continues"}
	TourLeavesMenu = lang.Text{
		"đóng bảng lệnh; hoặc gõ “an loi” để ẩn hướng dẫn",
		"this closes the menu; or type “tips” to hide them",
	}
	TourClearsLine    = lang.Text{"xóa các chữ vừa gõ", "this clears the letters that you typed"}
	TourUndoes        = lang.Text{"hoàn tác để trở lại cuộc bình xét", "this undoes a step, back towards the vote"}
	TourAsksAboutLine = lang.Text{"máy chưa rõ một dòng bạn đã gõ", "thuky is unsure of a line that you typed"}
	TourDeletesLine   = lang.Text{
		"xóa dòng gõ nhầm; hoặc chọn tên bằng ↓ rồi Enter",
		"this deletes a slip; or choose a name with ↓ and Enter",
	}
	TourReturns       = lang.Text{"trở lại cuộc bình xét", "this returns to the award"}
	TourNominatesRest = lang.Text{"máy đề cử cho đủ năm đơn vị", "thuky makes the list up to five"}
	TourClosesList    = lang.Text{"chốt danh sách đề cử", "this closes nominations"}
	TourTakesStep     = lang.Text{"phím này luôn làm việc tiếp theo", "this key always takes the next step"}
	TourOpensBallot   = lang.Text{"mở bỏ phiếu kín", "this opens the secret ballot"}
	TourNeedsPapers   = lang.Text{"bài này nhập từng phiếu kín", "the tour needs ballot papers, entered one by one"}
	TourIssues        = lang.Text{"mỗi đơn vị nhận một phiếu", "each department gets a ballot paper"}
	TourShowsSlide    = lang.Text{
		"xem hình chiếu, nơi cả phòng sẽ theo dõi kiểm phiếu",
		"you see the slide on which the room will watch the count",
	}
	TourEntersRest   = lang.Text{"máy nhập nốt các phiếu", "thuky enters the rest for you"}
	TourChecksResult = lang.Text{"đã đủ phiếu, hãy xem kết quả", "every ballot paper is in, so check the result"}
	TourDeclares     = lang.Text{"công bố kết quả", "this declares the result"}
	TourReveals      = lang.Text{
		"lần lượt hiện từng đơn vị được chọn, rồi cả danh sách",
		"this shows each winner in turn, and then the whole list",
	}
	TourShowsPage   = lang.Text{"chiếu báo cáo PDF của người khác", "you project a speaker's PDF"}
	TourLeavesSlide = lang.Text{"về màn hình làm việc để in biên bản", "you return to your desk, for the minutes"}
	TourExports     = lang.Text{"biên bản đã được viết sẵn", "the minutes have written themselves"}
	TourWrites      = lang.Text{
		"xuất biên bản thành tệp PDF và Word",
		"this writes the minutes as PDF and Word files",
	}
	TourOpensPDF = lang.Text{
		"nhưng trước đó, hãy xem biên bản: chọn tệp PDF bằng ↓ rồi Enter",
		"but first see your minutes, by choosing the PDF with ↓ and Enter",
	}
	TourEnds = lang.Text{"bạn đã tự lập được hội nghị", "you are ready for a real meeting"}
)

// QuitTour says how to continue the tour.
var QuitTour = lang.Text{
	"Mọi việc đã được ghi. Lệnh “thuky demo” mở lại chỗ này; có --nominations thì làm lại từ đầu.",
	"Everything is saved. “thuky demo” returns to it; with --nominations, it starts afresh.",
}
