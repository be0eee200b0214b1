package text

import "thuky/meeting/lang"

// The notices about a dialog that a restart could not open again.
var (
	AnswerNotRestored = lang.Text{
		"Câu trả lời đang gõ dở lần trước chưa được ghi. Hãy nhập lại.",
		"Your unfinished answer was not recorded. Enter it again.",
	}
	AnswerNotRestoredQuoting = lang.Text{
		"Câu trả lời đang gõ dở lần trước chưa được ghi. Hãy nhập lại: “%s”",
		"Your unfinished answer was not recorded. Enter it again: “%s”",
	}
)
