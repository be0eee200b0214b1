package text

import "thuky/meeting/lang"

// Messages to another device before it is admitted. Its terminal may support
// only ASCII at this point.
var (
	RemoteCode  = lang.Text{"Ma so: ", "Code: "}
	RemoteWrong = lang.Text{"Ma sai, da dung hoac het han.", "That code is wrong, used up or too old."}
	RemoteWait  = lang.Text{
		"Mã đúng. Đang chờ thư ký cho vào…", "The code is right. The secretary has to let you in now…",
	}
	RemoteRefused = lang.Text{"Không vào được. Hãy hỏi thư ký.", "You were not let in. Ask the secretary."}
	RemoteParted  = lang.Text{"Thư ký đã ngắt máy này.", "The secretary has let this device go."}
	RemoteReturn  = lang.Text{
		"Khi thư ký mời lại, vào bằng mã %s.", "Once the secretary invites again, come back with code %s.",
	}
)

// Texts on the screen of a helper's device.
var (
	StationReturn = lang.Text{"mất kết nối thì vào lại bằng mã %s", "after a cut link come back with code %s"}
	StationLeave  = lang.Text{"rời chỗ này", "leave this seat"}
	StationEnding = lang.Text{
		"Hội nghị đã bế mạc. Ghi cho xong: đến %s máy này được ngắt.",
		"The meeting has closed. Finish what you write: at %s this device is let go.",
	}
	StationNoCount = lang.Text{
		"Lúc này không có phiếu để kiểm. Khi thư ký ghi số phiếu phát ra, phiếu hiện ở đây.",
		"There are no papers to count now. They come up here once the secretary has recorded how many were issued.",
	}
	StationNoFirst = lang.Text{
		"Chưa có phiếu để kiểm: chờ kiểm xong lần một.",
		"No papers to count yet: wait until the first count is through.",
	}
	StationTotals = lang.Text{
		"Phiếu kiểm bằng tay: giao số tổng hợp cho thư ký.", "It is counted by hand: give the secretary the totals.",
	}
	StationBoth = lang.Text{
		"Đã kiểm xong hai lần: chờ thư ký công bố.", "Both counts are through: wait for the secretary to declare.",
	}
	StationAgain = lang.Text{
		"Đã kiểm lại đủ %d phiếu: Enter giao cho thư ký", "All %d papers are in again: Enter tells the secretary",
	}
	StationBegin = lang.Text{
		"%d phiếu đã kiểm xong lần một. Nhận tập phiếu rồi bấm Enter để kiểm lần hai.",
		"%d paper(s) have been counted once. Take the pile, then press Enter to count it again.",
	}
	StationFirst = lang.Text{
		"Đang kiểm lần một: %d trên %d phiếu. Thiếu phiếu thì báo thư ký bắt đầu lần hai.",
		"The first count is under way: %d of %d paper(s). If papers are missing, have the secretary begin the second.",
	}
	StationNext   = lang.Text{"kiểm tiếp: %s", "go on with: %s"}
	StationAll    = lang.Text{"Đã nhập đủ %d phiếu: chờ thư ký", "All %d papers are in: wait for the secretary"}
	StationSecond = lang.Text{
		"Người thứ hai đang kiểm lại tập phiếu này.", "The second teller is counting this pile again.",
	}
)

// Texts on the secretary's screen about other devices.
var (
	RemoteName   = lang.Text{"mời máy khác", "invite other devices"}
	RemoteEnd    = lang.Text{"ngắt mọi máy khác", "send all other devices away"}
	RemoteEnding = lang.Text{
		"Trang cho phòng họp tắt; vào lại phải có mã mới.", "The hall's page ends; to come back takes a new code.",
	}
	RemoteEnded   = lang.Text{"Không máy nào khác vào được nữa.", "No other device gets in any more."}
	RemoteWhere   = lang.Text{"Các máy khác ở mạng nào?", "Which network are the other devices in?"}
	RemoteHere    = lang.Text{"Chỉ máy này", "This computer only"}
	RemotePage    = lang.Text{"Trang cho phòng họp", "The hall's page"}
	RemoteViewers = lang.Text{"%d màn hình", "%d screen(s)"}

	InviteAsRole  = lang.Text{"Mời %s", "Invite as %s"}
	InviteCommand = lang.Text{
		"Ở máy kia, mở cửa sổ dòng lệnh (Windows: gõ cmd trong menu Start) và gõ:",
		"On the other device open a terminal (on Windows type cmd in the Start menu), and type:",
	}
	InviteCode = lang.Text{
		"Rồi nhập mã này, dùng được một lần trong 15 phút:",
		"Then enter this code, which works once, within 15 minutes:",
	}
	InvitePrint = lang.Text{
		"Lần đầu máy kia hỏi về khóa của máy này. Gõ yes nếu thấy %s",
		"At first the other device asks about this one's key. Type yes if it shows %s",
	}
	InviteChanged = lang.Text{
		"Nếu ssh báo IDENTIFICATION HAS CHANGED, gõ trước:", "If ssh says IDENTIFICATION HAS CHANGED, type this first:",
	}

	PileThrough  = lang.Text{"%s đã nhập đủ %d phiếu: %s", "%s: all %d paper(s) are in for %s"}
	AgainThrough = lang.Text{"%s đã kiểm xong lần hai: %s", "%s: the second count is through for %s"}

	GuestName = lang.Text{"Họ và tên", "Name"}
	GuestHint = lang.Text{
		"Nhật ký ghi tên này, không dấu, bên cạnh những gì người đó nhập.",
		"The record has this name, in small letters, beside what that person enters.",
	}
	GuestWaits = lang.Text{"%s đang chờ được cho vào.", "%s is waiting to be let in."}
	GuestNext  = lang.Text{"Cho %s vào", "Let %s in"}
	GuestHere  = lang.Text{"%s đã vào.", "%s is here."}
	GuestAway  = lang.Text{
		"%s mất kết nối. Vào lại sẽ tiếp tục đúng chỗ cũ.",
		"%s has lost the connection, and will go on at the same place.",
	}
	GuestWrong = lang.Text{
		"Máy %s vừa nhập sai mã. Số lần sai: %d.", "A wrong code was typed at %s. Wrong codes so far: %d.",
	}
	GuestLetIn   = lang.Text{"cho vào", "let in"}
	GuestDevice  = lang.Text{"%s, %s, từ máy: %s", "%s, %s, from this device: %s"}
	GuestCode    = lang.Text{"Xem lại cách vào và mã", "Show the way in and the code"}
	GuestDismiss = lang.Text{"cho ra", "send away"}

	GuestDismissed = lang.Text{"%s phải có mã mới mới vào lại được.", "%s needs a new code to come back."}
	Presences      = []lang.Text{
		{"chưa vào", "not here yet"},
		{"đang chờ cho vào", "waits to be let in"},
		{"có mặt", "here"},
		{"mất kết nối", "connection lost"},
	}

	PageUnreached = lang.Text{"Chưa máy nào khác mở được.", "No other device has opened it yet."}
	PageReached   = lang.Text{"Máy khác mở được; đang xem: %d", "Other devices reach it; watching now: %d"}
	PageMoved     = lang.Text{
		"Cổng %d đang bị chương trình khác dùng: lần này trang có địa chỉ khác.",
		"Another program has port %d: the page has another address this time.",
	}
	PageHere = lang.Text{
		"Trang này chỉ mở được trên chính máy này, như ở một cửa sổ kéo sang máy chiếu.",
		"This page opens on this computer alone, such as in a window that is moved to the projector.",
	}
	PageHelp = lang.Text{
		"Quét mã bằng điện thoại cùng mạng, hoặc gõ địa chỉ vào trình duyệt. Nếu không mở được, nhờ kỹ thuật viên: cho thuky nhận kết nối TCP vào cổng %s trong tường lửa của máy này, và tắt chế độ cách ly thiết bị của mạng Wi-Fi.",
		"Scan the code with a phone in the same network, or type the address into a browser. If it does not open, ask the technician to let thuky receive TCP connections on port %s in this computer's firewall, and to switch off client isolation in the Wi-Fi network.",
	}
)
