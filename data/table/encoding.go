package table

import (
	"bufio"
	"bytes"
	"io"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"

	"thuky/meeting/lazy"
)

// Encoding is how a file writes letters as bytes. Of a workbook, which is Unicode, it is what its fonts draw in the place
// of Western letters: see redrawn.
type Encoding string

// The encodings that Vietnamese offices have used, and in which an English Excel saves a CSV. The empty Encoding is Auto.
const (
	Auto        Encoding = "auto" // found by how the text looks
	UTF8        Encoding = "utf-8"
	UTF16       Encoding = "utf-16"
	Windows1252 Encoding = "windows-1252"
	Windows1258 Encoding = "windows-1258"
	TCVN3       Encoding = "tcvn3" // ABC: fonts .VnTime, .VnArial
	VNI         Encoding = "vni"   // VNI Windows: fonts VNI-Times, VNI-Helve
)

// Encodings lists them, Auto first, as a command line takes them.
func Encodings() []string {
	var out []string
	for _, e := range []Encoding{Auto, UTF8, UTF16, Windows1252, Windows1258, TCVN3, VNI} {
		out = append(out, string(e))
	}
	return out
}

const markUTF8 = "\xef\xbb\xbf"

// decoded gives the characters of a file as UTF-8, and the encoding that it was found to be in. Those of TCVN3 and VNI are
// the Western ones on which their fonts are laid: see redrawn.
//
// A byte-order mark decides, whatever was chosen; otherwise what was chosen does. With Auto, text with many zero bytes is
// UTF-16 of the order in which more of them are high, since most letters of a table are below U+0100; what is valid
// UTF-8 is that, since no sentence in an encoding of a byte a letter is by chance; else it is the one of Windows-1258,
// TCVN3 and VNI in which the most words look Vietnamese (looks), or Windows-1252 where none do, or
// most of the plain words are no Vietnamese ones.
func decoded(file *bufio.Reader, chosen Encoding) (text io.Reader, is Encoding, err error) {
	head, _ := file.Peek(sampled) // an error comes again when the file is read
	from, mark := transform.Transformer(validator{encoding.UTF8Validator}), 0
	switch zeros := zeros(head); {
	case bytes.HasPrefix(head, []byte(markUTF8)):
		is, mark = UTF8, len(markUTF8)
	case bytes.HasPrefix(head, []byte("\xff\xfe")), bytes.HasPrefix(head, []byte("\xfe\xff")):
		is, mark = UTF16, 2
		from = fromUTF16(head[0] == 0xfe)
	case zeros == [2]int{} && chosen == UTF16: // which has one in every line break
		return nil, "", ErrNotUTF16
	case 20*(zeros[0]+zeros[1]) > len(head): // some stand behind texts of a fixed width
		is, from = UTF16, fromUTF16(zeros[0] > zeros[1])
	case chosen == UTF8, chosen != Windows1258 && isUTF8(head):
		is = UTF8
	default:
		if is, err = detect(string(head), chosen); err != nil {
			return nil, "", err
		}
		if from = charmap.Windows1252.NewDecoder(); is == Windows1258 {
			from = charmap.Windows1258.NewDecoder()
		}
	}
	if bytes.IndexByte(head, '\r') >= 0 && bytes.IndexByte(head, '\n') < 0 { // which alone ended a line on old Macs
		from = transform.Chain(from, runes.Map(func(r rune) rune {
			if r == '\r' {
				return '\n'
			}
			return r
		}))
	}
	_, err = file.Discard(mark)
	return transform.NewReader(file, from), is, err
}

// validator is encoding.UTF8Validator, which goes byte by byte, with whole lines left to the quicker utf8.Valid.
type validator struct{ transform.Transformer }

func (v validator) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	whole := 0
	if lines := src[:1+bytes.LastIndexByte(src[:min(len(dst), len(src))], '\n')]; utf8.Valid(lines) {
		whole = copy(dst, lines)
	}
	written, read, err = v.Transformer.Transform(dst[whole:], src[whole:], atEOF)
	return whole + written, whole + read, err
}

// isUTF8 reports whether the beginning of a file is UTF-8, but for a letter that is cut off.
func isUTF8(head []byte) bool {
	for range utf8.UTFMax - 1 {
		if r, n := utf8.DecodeLastRune(head); r != utf8.RuneError || n != 1 || len(head) < sampled-utf8.UTFMax {
			break
		}
		head = head[:len(head)-1]
	}
	return utf8.Valid(head)
}

// zeros counts the first and the second of each two bytes that are zero.
func zeros(head []byte) (n [2]int) {
	for i, b := range head {
		if b == 0 {
			n[i%2]++
		}
	}
	return n
}

func fromUTF16(bigEndian bool) transform.Transformer {
	if bigEndian {
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewDecoder()
	}
	return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewDecoder()
}

// isBinary reports whether r is a control that no text file has.
func isBinary(r rune) bool {
	return r < ' ' && !strings.ContainsRune("\x00\t\n\r\v\f\x1a\x1b", r)
}

// detect finds out in which of the encodings of a byte a letter s is, unless one was chosen.
func detect(s string, chosen Encoding) (Encoding, error) {
	if chosen != Auto && chosen != "" {
		return chosen, nil
	}
	western, foreign := spelling(decodePage(charmap.Windows1252, s))
	if foreign {
		return Windows1252, nil
	}
	s = telling(s)
	letters := decodePage(charmap.Windows1252, s)
	is, err := best(0, map[Encoding]string{
		Windows1258: norm.NFC.String(decodePage(charmap.Windows1258, s)), // whose tones are marks of their own
		TCVN3:       tcvn3(letters),
		VNI:         vni(letters),
	})
	switch {
	case is == "" && western:
		return Windows1252, nil
	case is == "":
		err = ErrUndetected
	}
	return is, err
}

// strange is what no Western name has: two letters side by side that English has not, or a sign beside a letter, as in "h×nh".
var strange = lazy.Regexp(`[^\x00-\x7f]{2}|\pL[^\pL\x00-\x7f\x{a0}–—‘’“”…]|[^\pL\x00-\x7f\x{a0}–—‘’“”…•]\pL`)

// spelling tells how a text is written: spelt as in Western Europe it may be, and foreign it is where most of its plain words are none of
// Vietnamese, and more than have other letters: "Seán Jones".
func spelling(text string) (western, foreign bool) {
	western = !strange().MatchString(text)
	foreigners, plain, others := 0, 0, 0
	for word := range strings.FieldsFuncSeq(text, between) {
		switch {
		case !isASCII(word):
			others++
		case !isSyllable(word):
			foreigners++
		default:
			plain++
		}
	}
	return western, western && foreigners > plain+others
}

func decodePage(page *charmap.Charmap, s string) string {
	text, _ := page.NewDecoder().String(s) // it has a character for each byte
	return text
}

// telling gives the first lines of s that are not ASCII, some 50 kB of them, more than enough to tell the encoding.
func telling(s string) string {
	const most = 50_000
	var b strings.Builder
	for line := range strings.Lines(s) {
		if line = line[:min(len(line), most)]; !isASCII(line) {
			b.WriteString(line)
		}
		if b.Len() > most {
			break
		}
	}
	return b.String()
}

// best gives the encoding in which text looks the most Vietnamese, and more so than a score, if there is one; ErrUndetected
// where there are several, in which it reads otherwise.
func best(score int, texts map[Encoding]string) (is Encoding, err error) {
	for _, try := range []Encoding{Windows1258, TCVN3, VNI} {
		switch n := looks(texts[try]); {
		case n > score:
			score, is, err = n, try, nil
		case is != "" && n == score && texts[try] != texts[is]:
			err = ErrUndetected
		}
	}
	return is, err
}

// fonts are the encodings that Western letters stand for.
var fonts = map[Encoding]func(western string) string{TCVN3: tcvn3, VNI: vni}

// fontOf finds the encoding that the fonts of a Unicode file have: TCVN3 or VNI, if its Western text looks more
// Vietnamese in it than as it stands; "" where it is Unicode throughout. Where it could be either, it is ErrUndetected.
func fontOf(cells iter.Seq[string], chosen Encoding) (Encoding, error) {
	if fonts[chosen] != nil {
		return chosen, nil
	}
	if chosen != Auto && chosen != "" {
		return "", nil
	}
	const most = 50_000 // bytes that tell enough
	var b strings.Builder
	for cell := range cells {
		if !isASCII(cell) && len(cell) < most && isWestern(cell) {
			b.WriteString(cell + "\n")
		}
		if b.Len() > most {
			break
		}
	}
	western := b.String()
	if !strange().MatchString(western) { // "Paid £"; "Seán" is a word in VNI by chance, but several are not
		once := slices.Compact(slices.Sorted(strings.FieldsFuncSeq(western, between)))
		if looks(vni(strings.Join(once, " "))) < 2 {
			return "", nil
		}
	}
	return best(max(0, looks(western)), map[Encoding]string{TCVN3: tcvn3(western), VNI: vni(western)})
}

// redrawn gives a cell as a font of TCVN3 or VNI draws it, whose letters are stored as Western ones. Where both kinds
// of cells may stand side by side (mixed), a cell that looks no better for it stays as it is.
func redrawn(cell string, font Encoding, mixed bool) string {
	if font == "" || isASCII(cell) {
		return cell
	}
	draw := fonts[font]
	if draw == nil || mixed && !isWestern(cell) {
		return cell
	}
	drawn := draw(cell)
	if mixed && looks(drawn) <= looks(cell) {
		return cell
	}
	return drawn
}

// isWestern reports whether every character of s is one of Windows-1252.
func isWestern(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool {
		_, ok := charmap.Windows1252.EncodeRune(r)
		return !ok
	})
}
