package table

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf16"

	"golang.org/x/text/encoding/charmap"
	"pgregory.net/rapid"

	"thuky/meeting/roster"
	_ "thuky/meeting/seeded"
)

// sampleTexts contains long and short phrases typical of rosters.
var sampleTexts = []string{
	"Cộng hòa xã hội chủ nghĩa Việt Nam", "Độc lập - Tự do - Hạnh phúc", "Danh sách đơn vị thành viên Cụm thi đua số 1",
	"Văn phòng Bộ",
	"Vụ Pháp luật hình sự - hành chính", "Vụ Các vấn đề chung về xây dựng pháp luật", "Cục Kế hoạch - Tài chính",
	"Thanh tra Bộ", "Vụ Hợp tác quốc tế",
	"Cục Công tác phía Nam", "Văn phòng Đảng - Đoàn thể", "Sở Tư pháp tỉnh Đắk Lắk",
	"Viện kiểm sát nhân dân huyện Thoại Sơn", "Liên đoàn Lao động huyện Đức Linh",
	"Trường Trung học phổ thông chuyên Nguyễn Bỉnh Khiêm", "Bạch Quốc An", "Phan Anh Tuấn", "Nguyễn Thị Mỹ Duyên",
	"Trần Quyết", "Đỗ Thuý Nga", "Huỳnh Ngọc Phượng",
	"Quyền Vụ trưởng, Bí thư Chi bộ", "Phó Giám đốc phụ trách", "Họ và tên người đại diện", "Chức vụ", "Điện thoại",
	"Ghi chú", "Ủy ban nhân dân xã Quảng Yên",
	"Hà Nội", "Huế", "Vũng Tàu", "Mỹ", "Lê Hà", "Tổ", "Đội 1", "Thanh Hoá", "Kỹ thuật", "Bà Rịa",
}

// encodeText returns text in the encoding enc. It reports false if enc lacks
// one of its letters.
func encodeText(text string, enc Encoding) ([]byte, bool) {
	var out []byte
	switch enc {
	case UTF8:
		return []byte(text), true
	case UTF16:
		for _, u := range utf16.Encode([]rune("\ufeff" + text)) {
			out = binary.LittleEndian.AppendUint16(out, u)
		}
		return out, true
	}
	for _, r := range text {
		var letters string
		switch enc {
		case Windows1258:
			letters = toWindows1258(r)
		case TCVN3:
			if i := slices.Index(tcvn3Table, r); i >= 0 {
				letters = string(rune(0xa0 + i))
			} else {
				letters = string(r)
			}
		case VNI:
			letters = toVNI(r)
		}
		for _, l := range letters {
			page := charmap.Windows1252
			if enc == Windows1258 {
				page = charmap.Windows1258
			}
			b, ok := page.EncodeRune(l)
			if !ok {
				return nil, false
			}
			out = append(out, b)
		}
	}
	return out, true
}

// toWindows1258 returns r as Windows-1258 spells it: precomposed if possible,
// or else as a vowel and a combining tone.
func toWindows1258(r rune) string {
	if _, ok := charmap.Windows1258.EncodeRune(r); ok {
		return string(r)
	}
	vowel, t := splitTone(r)
	return string(vowel) + []string{"", "\u0300", "\u0309", "\u0303", "\u0301", "\u0323"}[t]
}

// toVNI returns the VNI spelling of r, found by trying every combination.
func toVNI(r rune) string {
	lower := unicode.ToLower(r)
	if lower < 0x80 {
		return string(r)
	}
	s := ""
	for first := range strings.SplitSeq("aeiouyñíìæóòôöî", "") {
		f := []rune(first)[0]
		if l, _ := decodeVNILetter(f, 0); l == lower {
			s = first
			break
		}
		for second := range strings.SplitSeq("ùøûõïâáàåãäêéèúüë", "") {
			if l, marked := decodeVNILetter(f, []rune(second)[0]); marked && l == lower {
				s = first + second
			}
		}
	}
	if unicode.IsUpper(r) {
		s = strings.ToUpper(s)
	}
	return s
}

// Most cases are the national motto, as it appears on old letterheads.
func TestDecodeLegacyFonts_KnownPhrases(t *testing.T) {
	for _, c := range []struct {
		decode     func(string) string
		from, want string
	}{
		{decodeTCVN3, "Céng hßa x· héi chñ nghÜa ViÖt Nam", "Cộng hòa xã hội chủ nghĩa Việt Nam"},
		{decodeTCVN3, "§éc lËp - Tù do - H¹nh phóc", "Độc lập - Tự do - Hạnh phúc"},
		{decodeTCVN3, "CéNG HßA X· HéI CHñ NGHÜA VIÖT NAM", "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"},
		{decodeTCVN3, "NguyÔn ThÞ ¸nh TuyÕt", "Nguyễn Thị Ánh Tuyết"},
		{decodeTCVN3, "Uû ban nh©n d©n, UBND", "Uỷ ban nhân dân, UBND"},
		{decodeVNI, "Coäng hoøa xaõ hoäi chuû nghóa Vieät Nam", "Cộng hòa xã hội chủ nghĩa Việt Nam"},
		{decodeVNI, "Ñoäc laäp - Töï do - Haïnh phuùc", "Độc lập - Tự do - Hạnh phúc"},
		{decodeVNI, "COÄNG HOØA XAÕ HOÄI CHUÛ NGHÓA VIEÄT NAM", "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"},
	} {
		if got := c.decode(c.from); got != c.want {
			t.Errorf("%q is %q, want %q", c.from, got, c.want)
		}
	}
}

// Parse is like Read but takes the content of the file. It is exported for the
// external tests.
func Parse(raw []byte, encoding Encoding) ([]roster.Sheet, error) {
	sheets, err := readSheets(bytes.NewReader(raw), encoding, false)
	if err != nil {
		return nil, Unread("", err)
	}
	return sheets, nil
}

// parseFirstLine returns the first line of the file raw and its detected
// encoding.
func parseFirstLine(raw []byte, chosen Encoding) (string, Encoding, error) {
	sheets, err := Parse(raw, chosen)
	if err != nil {
		return "", "", err
	}
	return strings.Join(sheets[0].Lines[0].Cells, ", "), Encoding(sheets[0].Encoding), nil
}

// Detection may give up on a short text, but must never decode it wrongly.
func TestParse_NeverMisdetectsEncoding(t *testing.T) {
	undetected := map[Encoding][]string{}
	try := func(t tb, s string, enc Encoding, mustDetect bool) {
		raw, ok := encodeText("sep=|\n"+s, enc)
		if !ok {
			t.Fatalf("%q cannot be written in %s", s, enc)
		}
		text, found, err := parseFirstLine(raw, Auto)
		if errors.Is(err, ErrUndetected) && !mustDetect {
			undetected[enc] = append(undetected[enc], s)
			return
		}
		// A short word such as "chính" can have the same bytes in two encodings.
		wrongEncoding := mustDetect && found != enc
		if err != nil || text != s || wrongEncoding {
			t.Fatalf("%s %q is %q in %s: %v", enc, s, text, found, err)
		}
		if text, found, err = parseFirstLine(raw, enc); err != nil || text != s {
			t.Fatalf("%s, chosen: %q is %q in %s: %v", enc, s, text, found, err)
		}
	}
	for _, enc := range []Encoding{UTF8, UTF16, Windows1258, TCVN3, VNI} {
		for _, s := range sampleTexts {
			if enc != TCVN3 || !strings.HasPrefix(s, "Ủy") { // TCVN3 lacks this capital
				try(t, s, enc, len(strings.Fields(s)) > 4)
			}
		}
	}
	t.Log("undetected: ", undetected)
	rapid.Check(t, func(t *rapid.T) {
		words := strings.Fields(strings.Join(sampleTexts, " "))
		words = slices.DeleteFunc(words, func(w string) bool { return w == "Ủy" })
		picked := rapid.SliceOfN(rapid.SampledFrom(words), 1, 12).Draw(t, "words")
		try(t, strings.Join(picked, " "),
			rapid.SampledFrom([]Encoding{UTF8, UTF16, Windows1258, TCVN3, VNI}).Draw(t, "encoding"), false)
	})
}

// tb is the part of testing.TB that *rapid.T also implements.
type tb interface {
	Fatalf(format string, args ...any)
}

func TestParse_UTF16WithoutMarkMustBeChosen(t *testing.T) {
	for _, want := range []string{"Đơn vị", "Name"} {
		for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
			var raw []byte
			for _, u := range utf16.Encode([]rune(want + "\nAda\n")) {
				raw = order.AppendUint16(raw, u)
			}

			if got, _, err := parseFirstLine(raw, UTF16); got != want || err != nil {
				t.Errorf("%v, chosen: got %q, %v", order, got, err)
			}
			if got, _, err := parseFirstLine(raw, Auto); err == nil {
				t.Errorf("%v, not chosen: got %q", order, got)
			}
		}
	}
}

func TestParse_NonVietnameseBytes(t *testing.T) {
	for _, c := range []struct {
		raw    string
		chosen Encoding
		want   error
	}{
		{"D\xe9partement,Mus\xe9e d'art fran\xe7ais\nFran\xe7ois", Auto, nil},
		{"\xcf\xf0\xe8\xe2\xe5\xf2", Auto, ErrUndetected}, // Cyrillic
		{"H\xb5", Auto, nil}, // Hà in TCVN3, invalid in the others
		{"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", Auto, ErrPicture},
		{"STT;Đơn vị\n1;Thanh tra Bộ\n", UTF16, ErrNotUTF16},
		{"\x01\x02", TCVN3, ErrNotText},
		{"\x01\x02", Windows1258, ErrNotText},
		{"N\xe9i", UTF8, ErrBytes},
		{"\xff\xfea", Auto, ErrNotText},
		{"\xff\xfe\x00\xd8\x00\xd8", Auto, ErrNotText},
	} {
		if text, enc, err := parseFirstLine([]byte(c.raw), c.chosen); !errors.Is(err, c.want) {
			t.Errorf("%q is %q in %s: %v", c.raw, text, enc, err)
		}
	}
}

// VNI is detected even without adjacent non-ASCII characters, but not from a
// single Western name that happens to be valid VNI.
func TestParse_DistinguishesVNIFromWesternText(t *testing.T) {
	for text, want := range map[string]string{
		"Hoï vaø teân Nguyeãn Vaên An": "Họ và tên Nguyễn Văn An", "Seán Seán": "Seán Seán", "Paid £": "Paid £",
	} {
		if got, _, err := parseFirstLine([]byte(text), Auto); err != nil || got != want {
			t.Errorf("%q is %q, %v", text, got, err)
		}
	}
}

func TestDetectSingleByteEncoding_SquareMetresAreWestern(t *testing.T) {
	const list = "Flat,Owner,Area (m\xb2)\n101,Se\xe1n Reed,45.6 m\xb2\n305,Boris Quill,70m\xb2\n"
	if got, err := detectSingleByteEncoding(list, Auto); got != Windows1252 || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}
