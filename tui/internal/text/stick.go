package text

import "thuky/meeting/lang"

// Texts about the copy of a meeting on a USB stick.
var (
	// Badges in the header.
	StickBehindBadge  = lang.Text{"! USB chưa ghi kịp", "! USB is behind"}
	StickMissingBadge = lang.Text{"! không thấy USB", "! USB is missing"}
	StickDoubtBadge   = lang.Text{"! chưa đối chiếu USB", "! USB not checked"}
	StickAheadBadge   = lang.Text{"! USB có bản mới hơn", "! USB is newer"}
	StickApartBadge   = lang.Text{"! USB có bản khác", "! USB differs"}

	StickAheadTitle = lang.Text{"Máy khác đã họp tiếp", "Another computer has carried on"}
	StickAhead      = lang.Text{
		"USB có %d bản ghi mà máy này chưa có. Cần lấy về trước khi ghi tiếp ở đây.",
		"The USB stick has %d event(s) that this computer lacks. Catch up before you record anything here.",
	}
	StickCatchUp  = lang.Text{"lấy về từ USB", "catch up"}
	StickCaughtUp = lang.Text{"Đã lấy %d bản ghi từ USB.", "Caught up with %d event(s) from the USB stick."}

	StickApartTitle = lang.Text{"Hai máy đã ghi khác nhau", "Two computers have different records"}
	StickApartAfter = lang.Text{"Hai bản giống nhau đến: %s.", "The records are the same up to: %s."}
	StickApartHere  = lang.Text{
		"Máy này có thêm %d bản ghi, sau cùng: %s.", "This computer has %d event(s) since, ending with: %s.",
	}
	StickApartThere = lang.Text{
		"USB có thêm %d bản ghi, sau cùng: %s.", "The USB stick has %d event(s) since, ending with: %s.",
	}
	StickApartChoice = lang.Text{
		"Cả hai bản được giữ ở màn hình đầu, không trộn. Hãy ghi lại những gì bản được chọn còn thiếu.",
		"Both stay on the start screen, and nothing is merged. Enter again whatever your choice lacks.",
	}
	StickUseTheirs = lang.Text{"dùng bản trên USB", "use the stick's record"}
	StickUseOurs   = lang.Text{"dùng bản ở máy này", "use this computer's record"}
	StickSavedBoth = lang.Text{
		"Bản của máy kia nằm ở màn hình đầu.", "The other computer's record is on the start screen.",
	}

	StickDoubtTitle = lang.Text{"Máy khác có họp tiếp không?", "Has another computer carried on?"}
	StickDoubt      = lang.Text{
		"Không đối chiếu được hội nghị này với bản trên USB: USB chưa cắm, không trả lời, hoặc tệp không đọc được.",
		"This meeting cannot be compared with its USB copy: the stick is missing, not responding or unreadable.",
	}
	StickDoubtHow = lang.Text{
		"Nếu máy khác đã họp tiếp, hãy cắm USB vào máy này ngay. Nếu không, nhấn Ctrl+Y.",
		"If another computer has carried on, plug the stick in here now. If not, press Ctrl+Y.",
	}
	StickCarryOn = lang.Text{"họp tiếp ở máy này", "carry on here"}

	StickNotRecorded = lang.Text{"Việc vừa nhập chưa được ghi.", "Your last entry has not been recorded."}
	StickOverwrites  = lang.Text{
		"Máy kia đã sửa chính nội dung này. Lưu lần nữa để thay, hoặc nhấn Esc để giữ bản của máy kia.",
		"The other computer has changed this too. Save again to replace its version, or press Esc to keep it.",
	}

	BackupTesting = lang.Text{"Đang thử nơi sao lưu…", "Testing the backup location…"}
	BackupChosen  = lang.Text{"Đã chọn nơi sao lưu thứ hai.", "The second backup location is set."}
	BackupOff     = lang.Text{"Đã thôi dùng nơi sao lưu thứ hai.", "The second backup location is turned off."}
	BackupRefused = lang.Text{"Không dùng được nơi sao lưu này", "This backup location cannot be used"}
	BackupStays   = lang.Text{"Vẫn sao lưu vào %s.", "Backups still go to %s."}
)
