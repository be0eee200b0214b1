package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// The commands and the form for a confidential agenda item.
var (
	ClosedSessionName = lang.Text{"họp kín", "confidential item"}
	ConfidentialName  = &Command{
		Label: lang.Text{"họp kín nội dung này", "make this item confidential"},
		Synonyms: lang.Text{
			"bí mật, nội bộ, không công khai, giấu, ẩn",
			"closed session, private, in camera, executive session, exempt, exclude, keep secret, hide, " +
				"sensitive",
		},
	}
	ConfidentialEdit = &Command{
		Label:    lang.Text{"họp kín: lý do, kết quả công bố", "confidential item: reason, reported outcome"},
		Synonyms: lang.Text{"bí mật, nội bộ", "closed session, private, in camera, executive session"},
	}
	ConfidentialEnd = &Command{
		Label: lang.Text{"công khai lại nội dung họp kín", "make the confidential item public again"},
	}
	ConfidentialEndAsk  = lang.Text{"Công khai “%s”?", "Make “%s” public?"}
	ConfidentialEndLine = lang.Text{
		"Mọi điều ghi trong nội dung này sẽ có trong biên bản, các văn bản khác và màn hình phòng họp.",
		"Everything under this item will appear in the minutes, the other documents and the room view.",
	}
	PublishAsk  = lang.Text{"Công khai phần họp kín?", "Make confidential text public?"}
	PublishLine = lang.Text{
		"Sau thay đổi này, phần họp kín ấy sẽ có trong biên bản công khai, các văn bản khác và màn hình phòng họp.",
		"After this change, it will appear in the public minutes, the other documents and the room view.",
	}
	PublishUnasked = lang.Text{
		"Chưa ghi: máy khác vừa sửa hồ sơ, nên việc này sẽ công khai phần họp kín. Nếu vẫn muốn, hãy làm lại.",
		"Not recorded: after a change on another computer, this would make confidential text public. " +
			"To do so, try again.",
	}
	ConfidentialEndYes = lang.Text{"công khai", "make public"}
	GroundLabel        = lang.Text{"Lý do họp kín", "Reason"}
	GroundHint         = lang.Text{
		"Tên nội dung, giờ họp và hai ô này vẫn công khai. Phần còn lại được giữ kín.",
		"The item's heading, its times and these two fields are public. The rest is not.",
	}
	ReportedOutcomeLabel = lang.Text{"Kết quả công bố", "Reported outcome"}
	ReportedOutcomeHint  = lang.Text{
		"In trong biên bản công khai. Có thể ghi sau: F2 › Chương trình.",
		"Printed in the public minutes. To add it later, see F2 › Agenda.",
	}
	ConfidentialSaved = lang.Text{
		"Phần họp kín chỉ in trong “Biên bản họp kín” (F7).",
		"Its text is printed only in “Confidential minutes” (F7).",
	}
	ConfidentialTakesResult = lang.Text{
		"Kết quả bầu và lời bạn gõ bên dưới nay nằm trong mục kín này.",
		"The election's result, with your text below it, is now in this confidential item.",
	}
	ConfidentialMark = lang.Text{"[họp kín]", "[confidential]"}
	MadePublic       = lang.Text{"công khai", "public"}
)

// Replacements for confidential text on a screen that others can see.
var (
	ConfidentialHidden = lang.Text{
		"Nội dung họp kín được ẩn. F9 để xem.", "Confidential text is hidden. To see it, press F9.",
	}
	ConfidentialNext    = lang.Text{"Bước tiếp theo", "Next step"}
	ConfidentialCurtain = lang.Text{
		"Màn hình này có thể hiện nội dung họp kín, và cả phòng đang nhìn thấy.\n\n" +
			"Hãy tắt máy chiếu hoặc mời người ngoài ra, rồi nhấn Ctrl+R để xem. Nhấn F9 để về màn hình phòng họp.",
		"This screen may show confidential text, and the room can see it.\n\n" +
			"Turn off the projector or clear the room, then press Ctrl+R to show it. To return to the room view, press F9.",
	}
	WinnersUnreadTitle  = lang.Text{"Kết quả chưa đọc xong", "Winners still to be read"}
	WinnersUnreadHidden = lang.Text{
		"Được ẩn cho đến khi đọc xong kết quả.", "This is hidden until you have revealed the winners.",
	}
	WithWayBack    = lang.Text{"%s Esc để quay lại.", "%s Esc goes back."}
	WinnersCurtain = lang.Text{
		"Màn hình này hiện những tên chưa đọc, và cả phòng đang nhìn thấy.\n\n" +
			"Nhấn F9 để về màn hình phòng họp. Nếu vẫn muốn xem, nhấn Ctrl+R.",
		"This screen shows winners whom you have not revealed, and the room can see it.\n\n" +
			"To return to the room view, press F9. To show the screen anyway, press Ctrl+R.",
	}
	ConfidentialDevice = lang.Text{
		"Đang họp kín. Máy này dùng lại được khi nội dung công khai tiếp theo bắt đầu.",
		"This item is confidential. You can continue when the next public item begins.",
	}
)

// ConfidentialNotCarriedOverWarning returns a warning that unfinished
// confidential business was not copied to the next meeting. The warning gives
// the numbers of uncopied actions (tasks) and other matters, taken from the
// argument left. It returns "" if both numbers are zero.
func ConfidentialNotCarriedOverWarning(speaker lang.Speaker, left meeting.LeftBehind) string {
	if left == (meeting.LeftBehind{}) {
		return ""
	}
	return speaker.T(lang.Text{
		"Phần họp kín không được chuyển sang (nhiệm vụ chưa xong: %d; nội dung còn lại: %d). " +
			"Hãy xem “Biên bản họp kín” của lần trước, rồi ghi lại những gì còn cần vào một mục họp kín.",
		"Confidential business is not carried over (open actions: %d; other matters: %d). " +
			"See the last “Confidential minutes”, and enter what is still needed under a confidential item.",
	}, left.Actions, left.Matters)
}

// Texts about a key that would leave or publish a confidential item.
var (
	UndoWouldPublish = lang.Text{
		"Hoàn tác và làm lại không công khai điều đang giữ kín. Muốn công khai: F2 › Công khai lại nội dung họp kín.",
		"Undo and redo never publish. To publish, choose F2 › Make the confidential item public again.",
	}
	EmptyClosedSession = lang.Text{
		"Nội dung họp kín này chưa ghi gì, và nội dung tiếp theo là công khai. Muốn ở lại, bạn cứ gõ tiếp.",
		"Nothing is recorded in this confidential item, and the next item is public. To stay, carry on typing.",
	}
	ClosedSessionUndone = lang.Text{"Hoàn tác đã ra khỏi phần họp kín", "Undo has left the confidential item"}
	WritingIsPublic     = lang.Text{"Chữ bạn gõ tiếp sẽ là công khai.", "Anything that you type now will be public."}
	WriteInPublic       = lang.Text{"viết công khai", "write in public"}
)
