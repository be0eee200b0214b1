package text

import "thuky/meeting/lang"

// Messages to another device before it is admitted. Its terminal may support
// only ASCII at this point.
var (
	RemoteCode  = lang.Text{"Ma so: ", "Code: "}
	RemoteWrong = lang.Text{"Ma sai, da dung hoac het han.", "That code is wrong, used or expired."}
	RemoteWait  = lang.Text{
		"Mã đúng. Đang chờ thư ký cho vào…", "Code accepted. Waiting for the secretary to let you in…",
	}
	RemoteRefused = lang.Text{"Không vào được. Hãy hỏi thư ký.", "You were not let in. Ask the secretary."}
	RemoteParted  = lang.Text{"Thư ký đã ngắt máy này.", "The secretary has disconnected this device."}
	RemoteReturn  = lang.Text{
		"Khi thư ký mời lại, vào bằng mã %s.", "When the secretary invites you again, reconnect with code %s.",
	}
)

// Texts on the screen of a helper's device.
var (
	DeviceReturn = lang.Text{"mất kết nối thì vào lại bằng mã %s", "if disconnected, reconnect with code %s"}
	DeviceLeave  = &Command{Label: lang.Text{"ngắt kết nối", "disconnect"}}
	DeviceEnding = lang.Text{
		"Hội nghị đã bế mạc. Hãy ghi nốt, vì máy này sẽ ngắt kết nối lúc %s.",
		"The meeting has closed. Finish your notes: this device disconnects at %s.",
	}
	DeviceNoCount = lang.Text{
		"Lúc này không có phiếu để kiểm. Khi thư ký ghi số phiếu phát ra, phiếu hiện ở đây.",
		"Nothing to count yet. Counting starts once the secretary records how many ballot papers were issued.",
	}
	DeviceNoFirst = lang.Text{
		"Chưa có phiếu để kiểm: chờ kiểm xong lần một.",
		"Nothing to count yet. Wait for the first count to finish.",
	}
	DeviceTotals = lang.Text{
		"Phiếu kiểm bằng tay: giao số tổng hợp cho thư ký.",
		"This vote is counted by hand. Give the totals to the secretary.",
	}
	DeviceBoth = lang.Text{
		"Đã kiểm xong hai lần: chờ thư ký công bố.",
		"Both counts are complete. Wait for the secretary to declare the result.",
	}
	DeviceAgain = lang.Text{
		"Đã kiểm lại đủ %d phiếu. Nhấn Enter để gửi thư ký.", "Recounted %d ballot paper(s). Press Enter to submit.",
	}
	DeviceBegin = lang.Text{
		"%d phiếu đã kiểm xong lần một. Nhận tập phiếu rồi bấm Enter để kiểm lần hai.",
		"The first count has %d ballot paper(s). Collect them, then press Enter to recount.",
	}
	DeviceFirst = lang.Text{
		"Đang kiểm lần một: %d/%d phiếu. Thiếu phiếu thì báo thư ký bắt đầu lần hai.",
		"First count in progress: %d of %d ballot paper(s). If any are missing, ask the secretary to start the second count.",
	}
	DeviceNext = &Command{Label: lang.Text{"kiểm tiếp: %s", "count next: %s"}}
	DeviceAll  = lang.Text{
		"Đã nhập đủ %d phiếu. Hãy chờ thư ký.", "Entered %d ballot paper(s). Wait for the secretary.",
	}
	DeviceSecond = lang.Text{
		"Người thứ hai đang kiểm lại tập phiếu này.", "The second teller is recounting these ballot papers.",
	}
)

// Texts on the secretary's screen about other devices.
var (
	RemoteName = &Command{Label: lang.Text{"mời máy khác", "invite other devices"}}
	RemoteEnd  = &Command{
		Label:    lang.Text{"ngắt mọi máy khác", "disconnect all devices"},
		Synonyms: lang.Text{"cho ra", "send all other devices away"},
	}
	RemoteEnding = lang.Text{
		"Trang cho phòng họp sẽ tắt. Các máy cần mã mới để vào lại.",
		"The browser room view will close. Devices will need a new code to reconnect.",
	}
	RemoteEnded   = lang.Text{"Đã ngắt mọi máy khác.", "All devices are disconnected."}
	RemoteWhere   = lang.Text{"Các máy khác ở mạng nào?", "Which network are the other devices on?"}
	RemoteHere    = lang.Text{"Chỉ máy này", "This computer only"}
	RemotePage    = lang.Text{"Trang cho phòng họp", "Room view in a browser"}
	RemoteViewers = lang.Text{"%d màn hình", "%d screen(s)"}

	InviteAsRole  = lang.Text{"Mời %s", "Invite as %s"}
	InviteCommand = lang.Text{
		"Ở máy kia, mở cửa sổ dòng lệnh (Windows: gõ cmd trong menu Start) và gõ:",
		"On the other device, open a terminal (on Windows, type cmd in the Start menu) and type:",
	}
	InviteCode = lang.Text{
		"Rồi nhập mã này, dùng được một lần trong 15 phút:",
		"Then enter this code. It works once and expires in 15 minutes:",
	}
	InvitePrint = lang.Text{
		"Lần đầu máy kia hỏi về khóa của máy này. Gõ yes nếu thấy %s",
		"The first time, ssh asks you to confirm this computer's key. Type yes if it shows %s",
	}
	InviteChanged = lang.Text{
		"Nếu ssh báo IDENTIFICATION HAS CHANGED, gõ trước:", "If ssh says IDENTIFICATION HAS CHANGED, type this first:",
	}

	PileThrough  = lang.Text{"%s đã nhập đủ %d phiếu: %s", "%s has entered %d ballot paper(s) for %s"}
	AgainThrough = lang.Text{"%s đã kiểm xong lần hai: %s", "%s has finished the second count for %s"}

	GuestName = lang.Text{"Họ và tên", "Name"}
	GuestHint = lang.Text{
		"Nhật ký ghi tên này, không dấu, bên cạnh những gì người đó nhập.",
		"The history shows this name, in lower case, beside their entries.",
	}
	GuestWaits = lang.Text{"%s đang chờ được cho vào.", "%s is waiting to be let in."}
	GuestNext  = lang.Text{"Cho %s vào", "Let %s in"}
	GuestHere  = lang.Text{"%s đã vào.", "%s has connected."}
	GuestAway  = lang.Text{
		"%s mất kết nối. Vào lại sẽ tiếp tục đúng chỗ cũ.",
		"%s has lost the connection. They can reconnect and continue.",
	}
	GuestWrong = lang.Text{
		"Máy %s vừa nhập sai mã. Số lần sai: %d.", "A wrong code was entered from %s. Failed attempts: %d.",
	}
	GuestLetIn   = lang.Text{"cho vào", "let in"}
	GuestDevice  = lang.Text{"%s, %s, từ máy: %s", "%s, %s, connecting from %s"}
	GuestCode    = lang.Text{"Xem lại cách vào và mã", "Show the instructions and code"}
	GuestDismiss = lang.Text{"cho ra", "disconnect"}

	GuestDismissed = lang.Text{"%s sẽ cần mã mới để vào lại.", "%s will need a new code to reconnect."}
	Presences      = []lang.Text{
		{"chưa vào", "not connected yet"},
		{"đang chờ cho vào", "waiting to be let in"},
		{"đã kết nối", "connected"},
		{"mất kết nối", "connection lost"},
	}

	PageUnreached = lang.Text{"Chưa máy nào khác mở được.", "No other device has opened it yet."}
	PageReached   = lang.Text{"Máy khác mở được; đang xem: %d", "Other devices can open it. Viewers: %d"}
	PageMoved     = lang.Text{
		"Cổng %d đang bị phần mềm khác dùng: lần này trang có địa chỉ khác.",
		"Port %d is in use, so the page has a different address this time.",
	}
	PageHere = lang.Text{
		"Trang này chỉ mở được trên chính máy này, như ở một cửa sổ kéo sang máy chiếu.",
		"This page opens only on this computer. Move its window to the projector.",
	}
	PageHelp = lang.Text{
		"Quét mã bằng điện thoại cùng mạng, hoặc gõ địa chỉ vào trình duyệt. Nếu không mở được, nhờ kỹ thuật viên: cho thuky nhận kết nối TCP vào cổng %s trong tường lửa của máy này, và tắt chế độ cách ly thiết bị của mạng Wi-Fi.",
		"Scan the code with a phone on the same network, or type the address into a browser. If it does not open, ask a technician to allow TCP port %s in this computer's firewall and to turn off Wi-Fi client isolation.",
	}
)
