package text

import "thuky/meeting/lang"

// Texts for the choice of whether a mirrored projector shows what the secretary writes.
var (
	ProjectorMirrorWriting     = lang.Text{"Lặp lại, phòng thấy chữ đang soạn", "Mirrors it and shows my writing"}
	ProjectorMirrorWritingNote = lang.Text{
		"Vài dòng biên bản đang soạn hiện dưới hình chiếu, cả phòng đọc được. Ghi riêng và nội dung họp kín vẫn ẩn.",
		"A few lines of the editor appear below the slide, for all to read. Private notes and confidential items stay hidden.",
	}
	ProjectorUseWriting = lang.Text{
		"cho phòng thấy chữ đang soạn, máy chiếu lặp lại màn hình", "let the room see my writing on a mirrored projector",
	}
	WritingAsk   = lang.Text{"Cho phòng thấy chữ bạn đang soạn không?", "May the room see your writing?"}
	WritingNo    = lang.Text{"Không, ẩn chữ đang soạn", "No, hide my writing"}
	WritingYes   = lang.Text{"Có, cho phòng thấy", "Yes, show my writing"}
	WritingShow  = lang.Text{"cho phòng thấy chữ đang soạn", "let the room see my writing"}
	WritingHide  = lang.Text{"ẩn chữ đang soạn với phòng", "hide my writing from the room"}
	WritingShown = lang.Text{
		"Phòng thấy chữ bạn soạn, trừ ghi riêng và nội dung họp kín.",
		"The room sees your writing, except private notes and confidential items.",
	}
	WritingHidden        = lang.Text{"Phòng không thấy chữ bạn soạn.", "The room does not see your writing."}
	WritingHiddenPassage = lang.Text{"(đoạn này không chiếu)", "(this passage is not shown)"}
)
