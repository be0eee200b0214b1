package text

import "thuky/meeting/lang"

// Texts of the projector test card.
var (
	CardTitle = lang.Text{"BẢNG THỬ MÀN HÌNH", "TEST CARD"}
	CardKeys  = lang.Text{
		"Space: giao diện khác · PgDn: hình chiếu thử · Esc: đóng", "Space: next theme · PgDn: test slide · Esc: close",
	}
	CardLetters = lang.Text{"mỗi chữ một ô, dấu không bị cắt", "one letter per cell, no accents cut off"}
	CardBars    = lang.Text{"thanh liền nhau, không có khe", "bars without gaps"}
	CardColours = lang.Text{"đọc được từ cuối phòng", "legible from the back of the room"}
	CardRoom    = lang.Text{
		"chữ lớn cho phòng họp: nét liền, dấu rõ", "room view letters: no gaps, clear accents",
	}
	CardSample = lang.Text{"Đã thông qua", "It is carried"}
	CardSize   = lang.Text{"Kích thước: %d×%d ô", "Size: %d×%d cells"}
	CardGood   = lang.Text{
		" ✓ đủ. Chiếu màn hình của thư ký: phóng to chữ (Ctrl\u00a0và\u00a0+) đến khoảng 120×33. " +
			"Cửa sổ riêng của phòng: mở toàn màn hình, chữ nhỏ, khoảng 200×50.",
		" ✓ enough. Projecting your own screen: enlarge the font (Ctrl\u00a0and\u00a0+) to about 120×33. " +
			"The room’s own window: full screen, small font, about 200×50.",
	}
	CardSmall = lang.Text{
		" ! chật: nên có 80×24, thu nhỏ phông chữ (Ctrl\u00a0và\u00a0−).",
		" ! small: 80×24 is better. Reduce the font size (Ctrl\u00a0and\u00a0−).",
	}
	CardTooSmall = lang.Text{
		" ✗ nhỏ quá: cần ít nhất %d×%d, thu nhỏ phông chữ (Ctrl\u00a0và\u00a0−).",
		" ✗ too small: %d×%d is the minimum. Reduce the font size (Ctrl\u00a0and\u00a0−).",
	}
	CardTheme      = lang.Text{"Giao diện: %s", "Theme: %s"}
	CardContrast   = lang.Text{"tương phản ít nhất %s : 1", "contrast at least %s : 1"}
	CardFull       = lang.Text{"đủ màu", "full colour"}
	CardIndexed    = lang.Text{"256 màu", "256 colours"}
	CardBecame     = lang.Text{"%s, tự chọn theo cửa sổ", "%s, matching the terminal"}
	CardOwnColours = lang.Text{"tương phản do cửa sổ quyết định", "contrast depends on the terminal"}
	CardSixteen    = lang.Text{"16 màu", "16 colours"}
	CardNone       = lang.Text{
		"không màu: chỗ chọn và nhãn hiện đảo màu", "no colours: selection and badges are inverted",
	}
	CardWaiting = lang.Text{"Độ trễ: đang đo…", "Latency: measuring…"}
	CardLatency = lang.Text{
		"Độ trễ của cửa sổ: %s ms (trung vị 5 lần đo)", "Terminal latency: %s ms (median of 5)",
	}
	CardSlow = lang.Text{
		"(chậm: chạy trên máy này thay vì qua mạng)", "(slow: run thuky on this computer, not over a network)",
	}
	CardTitleStyle = lang.Text{"Tiêu đề", "Title"}
	CardText       = lang.Text{"nội dung", "text"}
	CardStrong     = lang.Text{"nhấn mạnh", "emphasis"}
	CardDim        = lang.Text{"phụ", "secondary"}
	CardKey        = lang.Text{"phím", "key"}
	CardGoodStyle  = lang.Text{"✓ đạt", "✓ passes"}
	CardWarn       = lang.Text{"= chú ý", "= warning"}
	CardBad        = lang.Text{"✗ không hợp lệ", "✗ invalid"}
	CardSelected   = lang.Text{"▸ dòng đang chọn", "▸ selected row"}
	CardBadge      = lang.Text{"DIỄN TẬP", "REHEARSAL"}
)
