package text

import (
	"errors"

	"thuky/meeting/lang"
)

// Texts about what the programme says of an agenda item.
var (
	ProgrammeOnly    = lang.Text{"chỉ chương trình", "programme only"}
	ProgrammeDetails = lang.Text{"Theo chương trình vừa lấy", "From your agenda"}
	ItemClockTime    = lang.Text{"Giờ bắt đầu", "Starts at"}
	ItemClockHint    = lang.Text{
		"In trong chương trình và giấy mời. Có thể để trống.", "Optional. The agenda and the notice print it.",
	}
	ItemDay       = lang.Text{"Ngày", "Day"}
	ItemDayHint   = lang.Text{"Các mục sau cũng chuyển theo.", "The later items move with it."}
	ItemLines     = lang.Text{"Chi tiết", "Details"}
	ItemLinesHint = lang.Text{
		"In trong chương trình, không in trong biên bản.", "The agenda prints them, and the minutes do not.",
	}
	ItemInMinutes  = lang.Text{"In trong", "Printed in"}
	ItemInBoth     = lang.Text{"chương trình và biên bản", "programme and minutes"}
	TimeOutOfOrder = lang.Text{"Giờ %s sai thứ tự: %s", "%s is out of order: %s"}
	DueCheckTimes  = lang.Text{"Sửa giờ trong chương trình", "Correct the agenda's times"}
)

// Texts for taking the meeting's details from the lines of its agenda.
var (
	KeyOffers   = lang.Text{"lấy từ chương trình", "take from your agenda"}
	OffersTitle = lang.Text{"%s: lấy từ dòng nào?", "%s: from which line?"}
	OfferToday  = lang.Text{"Hôm nay", "Today"}

	GuessHint     = lang.Text{"Nhấn → để lấy “%s”.", "Press → to take “%s”."}
	NextGuessHint = lang.Text{"Nhấn → lần nữa để đổi thành “%s”.", "Press → again for “%s” instead."}
	CapitalsPrint = lang.Text{
		"“%s” sẽ in chữ hoa cả trong câu văn. Muốn khác, hãy gõ lại tên này.",
		"“%s” will print in capitals in sentences too. To avoid that, retype the name.",
	}

	StartIsProposed = lang.Text{
		"Chương trình không ghi ngày, nên hôm nay chỉ là gợi ý.",
		"Your agenda has no date, so today is only a proposal.",
	}
	StartLacksDate = lang.Text{
		"Chưa có ngày họp. Hãy gõ, hoặc lấy từ chương trình.",
		"The date is missing. Type it, or take it from your agenda.",
	}
	StartLacksTime = lang.Text{
		"Chưa có giờ họp. Hãy gõ thêm, hoặc lấy từ chương trình.",
		"The time is missing. Add it, or take it from your agenda.",
	}
)

// ErrAnnexIsPublic explains why an annex cannot be typed from a confidential item.
var ErrAnnexIsPublic = lang.Errorf(errors.New("a typed annex is public"), lang.Text{
	"Phụ lục tự gõ được in công khai. Hãy gõ ngay dưới mục họp kín này, hoặc mở tệp báo cáo ở đây.",
	"A typed annex is public. Type under this confidential item instead, or open a report here.",
})
