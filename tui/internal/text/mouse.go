package text

import "thuky/meeting/lang"

// Texts about the mouse.
var (
	MouseBegin = lang.Text{"dùng chuột", "use the mouse"}
	MouseEnd   = lang.Text{"thôi dùng chuột", "no longer use the mouse"}
	MouseOn    = lang.Text{
		"Chuột: bật. Nhấp vào màn hình, dòng hoặc phím ở cuối; lăn để cuộn.",
		"The mouse is on: click a screen's name, a row or a key at the foot; the wheel scrolls.",
	}
	MouseOff    = lang.Text{"Chuột: tắt.", "The mouse is off."}
	MouseSelect = lang.Text{
		"Chuột đang bật. Chọn chữ để chép: giữ Shift rồi kéo (macOS: Option, hoặc Fn).",
		"The mouse is on. To select text, hold Shift while dragging (on macOS Option, or Fn).",
	}
)
