package widget

import "strings"

// digitGlyphs holds the large digits and separators, each three lines high.
var digitGlyphs = map[rune][3]string{
	'0': {"█▀█", "█ █", "▀▀▀"}, '1': {"▀█ ", " █ ", "▀▀▀"}, '2': {"▀▀█", "█▀▀", "▀▀▀"}, '3': {"▀▀█", " ▀█", "▀▀▀"},
	'4': {"█ █", "▀▀█", "  ▀"}, '5': {"█▀▀", "▀▀█", "▀▀▀"}, '6': {"█▀▀", "█▀█", "▀▀▀"}, '7': {"▀▀█", "  █", "  ▀"},
	'8': {"█▀█", "█▀█", "▀▀▀"}, '9': {"█▀█", "▀▀█", "▀▀▀"}, ':': {"▄", "▄", " "}, '/': {"  ▄", " █ ", "▀  "},
	' ': {" ", " ", " "}, '-': {"   ", "▀▀▀", "   "},
}

// BigDigits draws s in characters that are 3*scale lines high. It skips
// everything except digits, spaces and the characters : / -.
func BigDigits(s string, scale int) []string {
	scale = max(1, scale)
	lines := make([]string, 3)
	for _, c := range s {
		d, ok := digitGlyphs[c]
		if !ok {
			continue
		}
		for i := range lines {
			if lines[i] != "" {
				lines[i] += " "
			}
			lines[i] += d[i]
		}
	}
	if scale == 1 {
		return lines
	}
	return enlarge(lines, scale)
}

// enlarge scales up a drawing made of half-block characters by scale in both
// directions.
func enlarge(lines []string, scale int) []string {
	pixels := make([][]bool, 0, 2*len(lines))
	for _, l := range lines {
		upper, lower := []bool{}, []bool{}
		for _, c := range l {
			upper = append(upper, c == '█' || c == '▀')
			lower = append(lower, c == '█' || c == '▄')
		}
		pixels = append(pixels, upper, lower)
	}

	var out []string
	for y := 0; y < len(pixels)*scale; y += 2 {
		var b strings.Builder
		for x := range len(pixels[0]) * scale {
			up := pixels[y/scale][x/scale]
			down := (y+1)/scale < len(pixels) && pixels[(y+1)/scale][x/scale]
			switch {
			case up && down:
				b.WriteRune('█')
			case up:
				b.WriteRune('▀')
			case down:
				b.WriteRune('▄')
			default:
				b.WriteRune(' ')
			}
		}
		out = append(out, b.String())
	}
	return out
}
