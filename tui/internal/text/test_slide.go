package text

import "thuky/meeting/lang"

// The slide that tests a projector.
var (
	TestSlideName    = lang.Text{"chiếu hình thử", "show the test slide"}
	TestSlideHeading = lang.Text{"Hình chiếu thử", "Test slide"}
	TestSlideRows    = []lang.Text{
		{"Nét chữ liền", "Solid letters"}, {"Dấu rõ: ẫ ệ ở ự", "Readable accents"}, {"Số dễ đọc", "Clear figures"},
	}
	TestSlideDetail = lang.Text{"Cuối phòng có đọc được không?", "Can the back row read this?"}
)

// The choice between real type and block letters.
var (
	UseBlockLetters = lang.Text{"dùng chữ khối", "use block letters"}
	UseRealType     = lang.Text{"dùng chữ nét", "use real type"}
	TestSlideKeep   = lang.Text{"dùng kiểu chữ này", "keep these letters"}
	InRealType      = lang.Text{
		"Hình chiếu dùng chữ nét. Nếu hình trống hoặc vỡ, nhấn Tab để dùng chữ khối.",
		"Slides use real type. If the slide is blank or broken, press Tab for block letters.",
	}
	InBlockLetters = lang.Text{
		"Hình chiếu dùng chữ khối. Nhấn Tab để trở lại chữ nét.",
		"Slides use block letters. Press Tab to return to real type.",
	}
	NoRealType = lang.Text{
		"Cửa sổ này không hiện được ảnh nên tên dài, danh sách và trang văn bản có chữ nhỏ. " +
			"Chiếu bằng trình duyệt trên màn hình thứ hai sẽ rõ hơn: trong hội nghị, nhấn F2 và gõ “màn hình thứ hai”.",
		"This terminal cannot show images, so long names, lists and pages of text have small letters. " +
			"A second screen with the browser page is better: in a meeting, press F2 and type “second screen”.",
	}
	ProjectorMirrorSmallNote = lang.Text{
		"Ghi chép được che đi. Cửa sổ này không hiện được ảnh nên tên dài và văn bản có chữ nhỏ: " +
			"nên chọn “Màn hình thứ hai” để chiếu bằng trình duyệt.",
		"Your notes are hidden. This terminal has no images, so long names and texts are small: " +
			"“Second screen”, with the browser page, is better here.",
	}
	PreferSecondScreen = lang.Text{
		"Tên dài và văn bản sẽ nhỏ. Chiếu bằng trình duyệt rõ hơn: nhấn F2, gõ “màn hình thứ hai”.",
		"Long names and texts are small. The browser is better: press F2, type “second screen”.",
	}
	CardSlideKeys = lang.Text{
		"Space: giao diện khác · PgUp: bảng thử · Esc: đóng", "Space: next theme · PgUp: test card · Esc: close",
	}
)
