package text

import "thuky/meeting/lang"

// The question before a handover file is written.
var (
	RecordHas = lang.Text{
		"Tệp không mã hóa, và có cả những gì văn bản không in:",
		"The file is not encrypted, and has more than the documents show:",
	}
	RecordDeletedText  = lang.Text{"- những chữ bạn đã xóa hoặc đã thay", "- any text that you deleted or replaced"}
	RecordConfidential = lang.Text{"- phần họp kín", "- the confidential items"}
	RecordSecretPapers = lang.Text{
		"- từng phiếu kín, theo thứ tự và giờ nhập", "- each secret ballot paper, in order and with its time",
	}
	HandOverRecord    = lang.Text{"toàn bộ hồ sơ", "whole record"}
	HandOverDocuments = lang.Text{"chỉ văn bản", "documents only"}
)

// Replacements for the names of exported files on a screen that others can see.
var (
	ExportsMoved   = lang.Text{"Đã chuyển chỗ một số tệp xuất từ trước.", "Some earlier exports were moved."}
	ExportsToCheck = lang.Text{
		"Trước khi gửi, hãy xem các tệp đã xuất có phần đã cũ hay họp kín không.",
		"Check your exports for outdated or confidential text before you send them.",
	}
)

// Texts for handing over only the documents of a minute book.
var (
	BookDocumentsHow = lang.Text{
		"Tệp chỉ có văn bản công khai, mở được mà không cần thuky. Tệp không có các bản bạn đã sửa tay.",
		"This file has only the public documents, and opens without thuky. It has no files that you edited by hand.",
	}
	BookAwaitsAnswer = lang.Text{
		"“%s” còn câu hỏi chưa trả lời. Hãy mở cuộc họp đó, nhấn F7 để trả lời, rồi thử lại.",
		"“%s” has a question for you. Open that meeting, press F7 to answer, and then try again.",
	}
)
