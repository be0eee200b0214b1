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
	"thuky/meeting/syllable"
)

// Encoding names a text encoding, such as UTF-8. An XLSX workbook is always
// Unicode, but its text may be typed for a legacy font that draws Vietnamese
// letters in place of Western ones. For a workbook, Encoding names that font's
// scheme: TCVN3 or VNI.
type Encoding string

// The supported encodings: those used by Vietnamese offices, and the one in
// which English versions of Excel save CSV. The empty Encoding means Auto.
const (
	Auto        Encoding = "auto" // detect the encoding from the content
	UTF8        Encoding = "utf-8"
	UTF16       Encoding = "utf-16"
	Windows1252 Encoding = "windows-1252"
	Windows1258 Encoding = "windows-1258"
	TCVN3       Encoding = "tcvn3" // ABC: fonts .VnTime, .VnArial
	VNI         Encoding = "vni"   // VNI Windows: fonts VNI-Times, VNI-Helve
)

// Encodings returns the names of the encodings as accepted on the command line,
// starting with Auto.
func Encodings() []string {
	var out []string
	for _, e := range []Encoding{Auto, UTF8, UTF16, Windows1252, Windows1258, TCVN3, VNI} {
		out = append(out, string(e))
	}
	return out
}

const utf8BOM = "\xef\xbb\xbf"

// newDecodingReader returns a reader that decodes file to UTF-8, and the
// detected encoding. TCVN3 and VNI are decoded as Windows-1252, to be converted
// later by decodeLegacyFont.
//
// A byte-order mark overrides the encoding that the caller chose. Valid UTF-8 is
// taken to be UTF-8, because single-byte text is practically never valid UTF-8
// by chance. Anything else is passed to detectSingleByteEncoding.
func newDecodingReader(file *bufio.Reader, chosen Encoding) (text io.Reader, detected Encoding, err error) {
	head, _ := file.Peek(sampleSize) // any error recurs when the file is read
	unmarked := encoding.Nop         // the encoding that applies if there is no byte-order mark
	switch {
	case bytes.HasPrefix(head, []byte(utf8BOM)):
		detected = UTF8
	case bytes.HasPrefix(head, []byte("\xff\xfe")), bytes.HasPrefix(head, []byte("\xfe\xff")):
		detected = UTF16
	case chosen == UTF16:
		zero := bytes.IndexByte(head, 0) // the high byte of an ASCII character, such as a line break
		if zero < 0 {
			return nil, "", ErrNotUTF16
		}
		detected, unmarked = UTF16, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
		if zero%2 == 0 {
			unmarked = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
		}
	case bytes.Contains(head, []byte("\n\x00")): // UTF-16 without a mark, whose English text is valid UTF-8 too
		return nil, "", ErrUndetected
	case chosen == UTF8, chosen != Windows1258 && isUTF8(head):
		detected = UTF8
	default:
		if detected, err = detectSingleByteEncoding(string(head), chosen); err != nil {
			return nil, "", err
		}
		unmarked = charmap.Windows1252
		if detected == Windows1258 {
			unmarked = charmap.Windows1258
		}
	}

	decoder := transform.Chain(unicode.BOMOverride(unmarked.NewDecoder()), encoding.UTF8Validator)
	if bytes.IndexByte(head, '\r') >= 0 && bytes.IndexByte(head, '\n') < 0 { // classic Mac OS line endings
		decoder = transform.Chain(decoder, runes.Map(func(r rune) rune {
			if r == '\r' {
				return '\n'
			}
			return r
		}))
	}

	return transform.NewReader(file, decoder), detected, nil
}

// isUTF8 reports whether a sample from the start of a file is valid UTF-8. If
// the sample has the maximum size, it ignores a character cut off at the end.
func isUTF8(head []byte) bool {
	for range utf8.UTFMax - 1 {
		if r, n := utf8.DecodeLastRune(head); r != utf8.RuneError || n != 1 || len(head) < sampleSize-utf8.UTFMax {
			break
		}
		head = head[:len(head)-1]
	}
	return utf8.Valid(head)
}

// isBinaryControl reports whether r is a control character that does not occur
// in text files.
func isBinaryControl(r rune) bool {
	return r < ' ' && !strings.ContainsRune("\x00\t\n\r\v\f\x1a\x1b", r)
}

// detectSingleByteEncoding returns the encoding of s. If the caller chose one
// other than Auto, it returns that. Otherwise it returns whichever of
// Windows-1258, TCVN3 and VNI makes s look most Vietnamese, or Windows-1252 if
// s looks Western instead. It returns ErrUndetected if it cannot decide.
func detectSingleByteEncoding(s string, chosen Encoding) (Encoding, error) {
	if chosen != Auto && chosen != "" {
		return chosen, nil
	}
	western, foreign := classifySpelling(decodeCodePage(charmap.Windows1252, s))
	if foreign {
		return Windows1252, nil
	}
	s = sampleNonASCIILines(s)
	letters := decodeCodePage(charmap.Windows1252, s)
	detected, err := mostVietnameseEncoding(0, map[Encoding]string{
		Windows1258: norm.NFC.String(decodeCodePage(charmap.Windows1258, s)), // its tones are combining marks
		TCVN3:       decodeTCVN3(letters),
		VNI:         decodeVNI(letters),
	})
	switch {
	case detected == "" && western:
		return Windows1252, nil
	case detected == "":
		err = ErrUndetected
	}
	return detected, err
}

// nonWesternPattern matches sequences that do not occur in Western names: three
// adjacent non-ASCII characters, or a symbol next to a letter or to another
// symbol, as in "h×nh".
var nonWesternPattern = lazy.Regexp(`[^\x00-\x7f]{3}|[^\pL\x00-\x7f]{2}|` +
	`\pL[^\pL\x00-\x7f\x{a0}–—‘’“”…]|[^\pL\x00-\x7f\x{a0}–—‘’“”…•]\pL`)

// accentedPairPattern matches a word with two adjacent non-ASCII letters.
var accentedPairPattern = lazy.Regexp(`\pL*[^\PL\x00-\x7f]{2}\pL*`)

// isWesternSpelling reports whether text could be in a Western European
// language. Two adjacent accented letters are typical of misread Vietnamese,
// but "Conceição" and "Jääskeläinen" have them too. They count against a word
// only if it is a Vietnamese syllable in some other encoding.
func isWesternSpelling(text string) bool {
	if nonWesternPattern().MatchString(strings.ReplaceAll(text, "m²", "m2")) {
		return false
	}
	return !slices.ContainsFunc(accentedPairPattern().FindAllString(text, -1), func(word string) bool {
		raw, _ := charmap.Windows1252.NewEncoder().String(word) // empty if the word has other letters
		readings := []string{
			decodeVNI(word), decodeTCVN3(word), norm.NFC.String(decodeCodePage(charmap.Windows1258, raw)),
		}
		return slices.ContainsFunc(readings, syllable.IsPossible)
	})
}

// classifySpelling guesses the language of text from its spelling. The first
// result is true if it could be Western European. The second is true if, in
// addition, it is clearly not Vietnamese: most of its words are ASCII and are
// not Vietnamese syllables.
func classifySpelling(text string) (western, foreign bool) {
	western = isWesternSpelling(text)
	nonVietnamese, syllables, nonASCII := 0, 0, 0
	for word := range strings.FieldsFuncSeq(text, isWordSeparator) {
		switch {
		case !isASCII(word):
			nonASCII++
		case !syllable.IsPossible(word):
			nonVietnamese++
		default:
			syllables++
		}
	}
	return western, western && nonVietnamese > syllables+nonASCII
}

func decodeCodePage(page *charmap.Charmap, s string) string {
	text, _ := page.NewDecoder().String(s) // cannot fail: every byte maps to a character
	return text
}

// sampleNonASCIILines returns about the first 50 kB of the lines of s that are
// not pure ASCII, which is ample for detecting the encoding.
func sampleNonASCIILines(s string) string {
	const maxSample = 50_000
	var b strings.Builder
	for line := range strings.Lines(s) {
		line = line[:min(len(line), maxSample)]
		if !isASCII(line) {
			b.WriteString(line)
		}
		if b.Len() > maxSample {
			break
		}
	}
	return b.String()
}

// mostVietnameseEncoding compares several decodings of one text, and returns
// the encoding that gives the highest vietnameseScore. It returns "" if none
// beats the given score, and ErrUndetected if different decodings tie for the
// highest.
func mostVietnameseEncoding(score int, texts map[Encoding]string) (best Encoding, err error) {
	for _, candidate := range []Encoding{Windows1258, TCVN3, VNI} {
		switch n := vietnameseScore(texts[candidate]); {
		case n > score:
			score, best, err = n, candidate, nil
		case best != "" && n == score && texts[candidate] != texts[best]:
			err = ErrUndetected
		}
	}
	return best, err
}

// fontDecoders maps each legacy font encoding to a function that converts its
// Western characters to Vietnamese.
var fontDecoders = map[Encoding]func(western string) string{TCVN3: decodeTCVN3, VNI: decodeVNI}

// detectLegacyFont returns the legacy Vietnamese font encoding of the cells,
// TCVN3 or VNI. It uses the one that the caller chose, or else the one that
// makes the text look more Vietnamese. It returns "" for ordinary Unicode text,
// and ErrUndetected if both fit equally well.
func detectLegacyFont(cells iter.Seq[string], chosen Encoding) (Encoding, error) {
	if fontDecoders[chosen] != nil {
		return chosen, nil
	}
	if chosen != Auto && chosen != "" {
		return "", nil
	}

	const maxSample = 50_000 // bytes
	var b strings.Builder
	for cell := range cells {
		if !isASCII(cell) && len(cell) < maxSample && fitsWindows1252(cell) {
			b.WriteString(cell + "\n")
		}
		if b.Len() > maxSample {
			break
		}
	}
	western := b.String()

	// Plausible Western text, such as "Paid £", needs stronger evidence. One word
	// such as "Seán" can be valid VNI by chance, but several cannot.
	if isWesternSpelling(western) {
		uniqueWords := slices.Compact(slices.Sorted(strings.FieldsFuncSeq(western, isWordSeparator)))
		if vietnameseScore(decodeVNI(strings.Join(uniqueWords, " "))) < 2 {
			return "", nil
		}
	}

	return mostVietnameseEncoding(max(0, vietnameseScore(western)), map[Encoding]string{
		TCVN3: decodeTCVN3(western),
		VNI:   decodeVNI(western),
	})
}

// decodeLegacyFont converts the text of a cell to Unicode from a TCVN3 or VNI
// font, which stores Vietnamese letters as Western characters. The boolean says
// that the file may also have Unicode cells. In that case the text is converted
// only if that makes it look more Vietnamese.
func decodeLegacyFont(cell string, font Encoding, mixed bool) string {
	if font == "" || isASCII(cell) {
		return cell
	}
	decode := fontDecoders[font]
	alreadyUnicode := mixed && !fitsWindows1252(cell)
	if decode == nil || alreadyUnicode {
		return cell
	}
	converted := decode(cell)
	if mixed && vietnameseScore(converted) <= vietnameseScore(cell) {
		return cell
	}
	return converted
}

// fitsWindows1252 reports whether Windows-1252 can encode every character of s.
func fitsWindows1252(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool {
		_, ok := charmap.Windows1252.EncodeRune(r)
		return !ok
	})
}
