package text

import "thuky/meeting/lang"

// Texts for an agenda item that adopts a table of scores that the meeting lacks.
var (
	DueScores          = lang.Text{"Chọn cách ghi bảng điểm", "Decide about the table of scores"}
	MissingScores      = lang.Text{"chưa có bảng điểm kèm theo", "no table of scores is attached"}
	MissingScoresTitle = lang.Text{"Chương trình có bảng điểm. Bảng điểm ở đâu?", "Where is the table of scores?"}
	ScoresEnter        = lang.Text{"Nhập điểm vào máy", "Enter the scores"}
	ScoresOnPaper      = lang.Text{"Đã có bản in riêng", "It was printed separately"}
	ScoresOnPaperNote  = lang.Text{
		"Biên bản ghi bảng điểm là tài liệu kèm theo.", "The minutes list the table as an attachment.",
	}
	ScoresDropped     = lang.Text{"Không xét bảng điểm", "No scores are adopted"}
	ScoresDroppedNote = lang.Text{
		"Bỏ bảng điểm khỏi tên mục và nội dung biểu quyết: %s", "Removes the table from this item and its motion: %s",
	}
	ScoresUnchanged = lang.Text{"Để sau", "Decide later"}
)
