package docx

import (
	"strconv"
	"strings"

	"thuky/meeting/returned"
)

// A symbol font has its own pictures at the codes 0x20 to 0xFF. Word stores such a
// character under its code, or under that code plus privateUseOffset.
const privateUseOffset = 0xF000

// symbolFonts maps each symbol font to the Unicode equivalents of its common characters.
var symbolFonts = map[string]map[rune]rune{
	"Symbol": symbolFontCharacters(),
	"Wingdings": {
		0x6F: '☐', 0x71: '☐', 0x72: '☐', 0xA8: '☐', 0xFE: '☑', 0x78: '☒', 0xFD: '☒', 0xFC: '✓', 0xFB: '✗',
		0xDF: '←', 0xE0: '→', 0xE8: '→', 0xF0: '⇨', 0x28: '☎', 0x2A: '✉', 0x4A: '☺', 0x4C: '☹',
		0x6C: '•', 0x6E: '•', 0x76: '•', 0x9F: '•', 0xA7: '•', 0xD8: '•', // all serve as bullets
	},
	"Wingdings 2": {0xA3: '☐', 0x52: '☑', 0x53: '☒', 0x54: '☒', 0x50: '✓', 0x4F: '✗', 0x97: '•'},
	"Wingdings 3": {},
	"Webdings":    {},
}

func symbolFontCharacters() map[rune]rune {
	characters := map[rune]rune{
		0x2A: '*', 0x2D: '−', 0xA3: '≤', 0xA5: '∞', 0xAC: '←', 0xAE: '→', 0xB0: '°', 0xB1: '±', 0xB3: '≥', 0xB4: '×',
		0xB7: '•', 0xB8: '÷', 0xB9: '≠', 0xBB: '≈', 0xBC: '…', 0xD6: '√', 0xDE: '⇒', 0xE5: '∑',
	}
	for _, r := range "!#%&()+,./0123456789:;<=>?[]_{|}" {
		characters[r] = r
	}
	for i, r := range []rune("ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ") {
		characters['A'+rune(i)] = r
	}
	for i, r := range []rune("αβχδεφγηιϕκλμνοπθρστυϖωξψζ") {
		characters['a'+rune(i)] = r
	}
	return characters
}

// decodeSymbols converts the characters of symbol fonts in text, which is set in the
// given font. It drops and counts those that it does not know.
func (r *bodyReader) decodeSymbols(text, font string) string {
	characters, isSymbolFont := symbolFonts[font]
	return strings.Map(func(c rune) rune {
		isPrivate := c >= privateUseOffset+' ' && c <= privateUseOffset+0xFF
		code := c & 0xFF
		switch {
		case !isPrivate && (!isSymbolFont || c > 0xFF):
			return c
		case code <= ' ':
			return code
		case characters[code] != 0:
			return characters[code]
		case code == 0xB7 && !isSymbolFont: // a bullet that has lost its font
			return '•'
		}
		r.omitted.Symbols++
		r.noteMark(returned.Object, "")
		return -1
	}, text)
}

// symbolText returns the character that a Word symbol element (w:sym)
// represents, or "" if it is unknown.
func (r *bodyReader) symbolText(e *element) string {
	code, _ := strconv.ParseUint(e.attr("char"), 16, 16)
	if code <= 0xFF {
		code = privateUseOffset + max(code, ' ')
	}
	return r.decodeSymbols(string(rune(code)), e.attr("font"))
}
