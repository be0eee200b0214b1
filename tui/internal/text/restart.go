package text

import "thuky/meeting/lang"

// The notices about a dialog that a restart could not open again.
var (
	AnswerNotRestored = lang.Text{
		"Câu trả lời đang gõ dở lần trước chưa được ghi. Hãy nhập lại.",
		"Your unfinished answer was not recorded. Enter it again.",
	}
	ListNotRestored = lang.Text{
		"Danh sách hay bản xem trước đang mở lúc phần mềm dừng đã không được ghi.",
		"The list or preview that was open when thuky stopped was not saved.",
	}
	StartScreenUnfinished = lang.Text{
		"Lần trước, phần mềm dừng khi một ô nhập hay bản xem trước ở màn hình đầu chưa được ghi. Hãy nhập lại.",
		"When thuky last stopped, a form or preview on the start screen had not been saved. Enter it again.",
	}
	AgendaKept = lang.Text{
		"Lần trước, phần mềm dừng khi đang lập hội nghị mới. Chương trình vẫn còn, và sẽ hiện lại khi bạn lập hội nghị.",
		"When thuky last stopped, a new meeting on the start screen had not been saved. " +
			"Its agenda was kept, and returns when you start a new meeting.",
	}
	DraftKept = lang.Text{
		"Nội dung đang gõ dở lần trước vẫn còn. Muốn gõ tiếp, hãy mở lại chỗ nhập ấy.",
		"Your unfinished text was kept. To continue, open its form again.",
	}
	DraftKeptIn = lang.Text{
		"Nội dung đang gõ dở lần trước vẫn còn. Muốn gõ tiếp, hãy mở lại “%s” ở mục ấy. Bạn đã gõ: “%s”",
		"Your unfinished text was kept. To continue, open “%s” again under its item. You had typed: “%s”",
	}
	AnswerNotRestoredQuoting = lang.Text{
		"Câu trả lời đang gõ dở lần trước chưa được ghi. Hãy nhập lại: “%s”",
		"Your unfinished answer was not recorded. Enter it again: “%s”",
	}
)
