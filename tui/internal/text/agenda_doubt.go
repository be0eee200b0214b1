package text

import "thuky/meeting/lang"

// Texts of the form that asks about a vote which a heading names, but which could not be planned.
var (
	DoubtfulVoteHint = lang.Text{
		"Tên mục: “%s”. Mỗi chức vụ hoặc danh hiệu một dòng. Cấp tặng ghi sau: Cờ thi đua của Chính phủ.",
		"The item is “%s”. Put each office or award on its own line, with its giver last: Flag of the Government.",
	}
	DoubtfulVoteUnanswered = lang.Text{
		"Hãy gõ tên nội dung còn thiếu. Nếu không có, hãy bỏ dòng có dấu ? trong chương trình.",
		"Type the missing office or award. If there is none, remove the row marked ? from the agenda.",
	}
	VoteUnderOtherItem = lang.Text{
		"“%s” đã có ở mục khác. Hãy ghi thêm cấp tặng hoặc đối tượng vào tên.",
		"Another item votes on “%s”. Add the giver or the recipients to this name.",
	}
	NameIsOffice = lang.Text{"Dòng %d là chức vụ.", "Line %d is an office."}
	NameIsAward  = lang.Text{"Dòng %d là danh hiệu.", "Line %d is an award."}
	PutGiverLast = lang.Text{"Nếu là danh hiệu, hãy ghi cấp tặng ở sau.", "For an award, put its giver last."}
)
