package text

import "thuky/meeting/lang"

// Texts about the mouse.
var (
	MouseBegin = lang.Text{"dùng chuột", "turn the mouse on"}
	MouseEnd   = lang.Text{"thôi dùng chuột", "turn the mouse off"}
	MouseOn    = lang.Text{
		"Chuột: bật. Nhấp vào màn hình, dòng hoặc phím ở cuối; lăn để cuộn.",
		"The mouse is on. Click a screen name, a row or a key at the bottom.",
	}
	MouseOff    = lang.Text{"Chuột: tắt.", "The mouse is off."}
	MouseSelect = lang.Text{
		"Chuột đang bật. Chọn chữ để chép: giữ Shift rồi kéo (macOS: Option, hoặc Fn).",
		"The mouse is on. To select text, hold Shift while dragging (on macOS Option, or Fn).",
	}
)
