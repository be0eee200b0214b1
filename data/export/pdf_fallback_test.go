package export

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"codeberg.org/go-fonts/dejavu/dejavusans"
	"github.com/go-text/typesetting/font/opentype"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

func noteDocument(s string) paper.Document {
	return paper.Document{File: "note", Unpaged: true, Body: []paper.Block{paper.Text(s)}}
}

// printedText returns the text that a reader extracts from the PDF of d.
func printedText(t *testing.T, fonts *fontSet, d paper.Document) string {
	t.Helper()
	return strings.Join(strings.Fields(pdftotext(t, "-raw", fallbackPDF(t, fonts, d))), " ")
}

// fallbackPDF writes d to a file and returns its path. It skips the test if Poppler is missing.
func fallbackPDF(t *testing.T, fonts *fontSet, d paper.Document) string {
	t.Helper()
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("pdftotext is not on the PATH (Debian: poppler-utils)")
	}
	var file bytes.Buffer
	path := filepath.Join(t.TempDir(), "note.pdf")
	if err := errors.Join(fonts.writePDF(&file, d), os.WriteFile(path, file.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	return path
}

func missingChars(fonts *fontSet, s string) string {
	return string((&GlyphError{fonts.missingGlyphs(noteDocument(s))}).Chars())
}

// testFont returns a copy of DejaVu Sans that has only the keys of letters, and
// draws each as its value. If edit is not nil, it can change the tables.
func testFont(t testing.TB, letters map[rune]rune, edit func(tables map[string][]byte)) []byte {
	t.Helper()
	source, err := opentype.NewLoader(bytes.NewReader(dejavusans.TTF))
	if err != nil {
		t.Fatal(err)
	}
	byName := map[string][]byte{}
	for _, tag := range source.Tables() {
		if byName[tag.String()], err = source.RawTable(tag); err != nil {
			t.Fatal(err)
		}
	}
	// One subtable in format 12, for Windows and all of Unicode.
	cmap := []uint32{1, 3<<16 | 10, 12, 12 << 16, uint32(16 + 12*len(letters)), 0, uint32(len(letters))}
	for _, r := range slices.Sorted(maps.Keys(letters)) {
		glyph, _ := builtInFallback().NominalGlyph(letters[r])
		cmap = append(cmap, uint32(r), uint32(r), uint32(glyph))
	}
	byName["cmap"], _ = binary.Append(nil, binary.BigEndian, cmap)
	if edit != nil {
		edit(byName)
	}
	var list []opentype.Table
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		list = append(list, opentype.Table{Tag: opentype.MustNewTag(name), Content: byName[name]})
	}
	return opentype.WriteTTF(list)
}

// fontCollection returns a TrueType collection that holds one font.
func fontCollection(ttf []byte) []byte {
	const header, firstOffset, entrySize = 16, 20, 16
	ttf = slices.Clone(ttf)
	for i := range int(binary.BigEndian.Uint16(ttf[4:])) {
		offset := ttf[firstOffset+i*entrySize:]
		binary.BigEndian.PutUint32(offset, binary.BigEndian.Uint32(offset)+header)
	}
	return append([]byte("ttcf\x00\x01\x00\x00\x00\x00\x00\x01\x00\x00\x00\x10"), ttf...)
}

func fontDir(t testing.TB, files map[string][]byte) string {
	t.Helper()
	dir := t.TempDir()
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

var chineseLetters = map[rune]rune{'王': 'W', '明': 'M', '𠮷': 'J'}

func TestPDF_PrintsAnyText(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, want, missing string }{
		{"non-breaking hyphen", "COVID\u201119", "COVID-19", ""},
		{"minus", "−£120.50", "−£120.50", ""},
		{"special spaces", "1\u3000000\u205f000", "1 000 000", ""},
		{"invisible characters", "a\u2060b\ufeffc ☑\ufe0f", "abc ☑", ""},
		{"tick boxes", "☐ yes ☑ no ☒ maybe", "☐ yes ☑ no ☒ maybe", ""},
		{"built-in font", "Paid ₹500 ✓ ★★ ok", "Paid ₹500 ✓ ★★ ok", ""},
		{"above U+FFFF", "Well done 😀", "Well done 😀", ""},
		{"shaped script", "ທ່ານ ສົມສັກ", "ທ່ານ ສົມສັກ", ""},
		{"plain forms", "ＡＢ（１） 𝐁𝐨𝐥𝐝", "AB(1) Bold", ""},
		{"Chinese without a font", "Mr 王明 spoke", "Mr [?][?] spoke", "王明"},
		{"Thai without a font", "น้ำ", "[?][?][?]", "น้ำ"},
		{"right to left", "a שלום سلم", "a [?][?][?][?] [?][?][?]", "שלוםسلم"},
		{"private use", "a\uef00", "a[?]", "\uef00"}, // DejaVu Sans has a glyph there
		{"unknown mark on a known letter", "a\u1ab0b", "a[?]b", "\u1ab0"},
	} {
		t.Run(c.name, func(t *testing.T) {
			fonts := newFontSet()
			if got := missingChars(fonts, c.text); got != c.missing {
				t.Errorf("placeholders for %q, want %q", got, c.missing)
			}
			if got := Pages(noteDocument(c.text))[0]; got != c.want {
				t.Errorf("Pages = %q, want %q", got, c.want)
			}
			if got := printedText(t, fonts, noteDocument(c.text)); got != c.want {
				t.Errorf("PDF text = %q, want %q", got, c.want)
			}
		})
	}
}

func TestPDF_DrawsFallbackGlyphs(t *testing.T) {
	t.Parallel()
	ink := func(run paper.Run) (dark int) {
		d := paper.Document{Unpaged: true, Body: []paper.Block{paper.Paragraph{Runs: []paper.Run{run}}}}
		var problems bytes.Buffer
		render := exec.Command("pdftoppm", "-gray", "-H", "200", fallbackPDF(t, newFontSet(), d))
		render.Stderr = &problems
		pixels, err := render.Output()
		if err != nil || problems.Len() > 0 {
			t.Fatalf("pdftoppm: %v: %s", err, &problems)
		}
		for _, level := range bytes.SplitN(pixels, []byte("\n"), 4)[3] {
			dark += 255 - int(level)
		}
		return dark
	}
	regular, bold := ink(paper.Run{Text: "₹"}), ink(paper.Run{Text: "₹", Bold: true})
	if regular == 0 || bold <= regular {
		t.Errorf("ink = %d regular, %d bold; want some, and more in bold", regular, bold)
	}
}

// Braille has more patterns than one Type 3 font has codes, and the word is longer than a line.
func TestPDF_WrapsLongFallbackWord(t *testing.T) {
	t.Parallel()
	var word string
	for r := '⠁'; r <= '⣿'; r++ {
		word += string(r)
	}
	lines := strings.Fields(printedText(t, newFontSet(), noteDocument(word)))
	if len(lines) < 4 || strings.Join(lines, "") != word {
		t.Errorf("lines = %q", lines)
	}
}

func TestPDF_FallbackIsReproducible(t *testing.T) {
	t.Parallel()
	var first, second bytes.Buffer
	d := documentFilledWith("₹ ✓ ★ 王", 2)
	if err := errors.Join(PDF(&first, d), PDF(&second, d)); err != nil || !bytes.Equal(first.Bytes(), second.Bytes()) {
		t.Errorf("the files differ, or error %v", err)
	}
}

func TestPDF_TitleKeepsCharactersAboveFFFF(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	err := PDF(&file, paper.Document{Heading: "a😀b"})
	if want := "/Title (\xfe\xff\x00a\xd8\x3d\xde\x00\x00b)"; err != nil || !strings.Contains(file.String(), want) {
		t.Errorf("no %q, or error %v", want, err)
	}
}

func TestPDF_NamePlateHoldsOtherScripts(t *testing.T) {
	t.Parallel()
	for _, person := range []string{"欧阳王小明先生女士", "Всеволод Шишкин-Щедрин Жемчужников"} {
		p := newPDFRenderer(paper.Document{})
		texts, height := p.page.typography.paperSize.layOutNamePlate(paper.Plate{Name: person})
		lines := p.lineBoxes(pdfParagraph{runs: texts[0].runs, size: float64(texts[0].size), maxWidth: texts[0].width})
		if got := pdfCell(lines).height(); got > height+tolerance {
			t.Errorf("%s is %.0f points high, want at most %.0f", person, got, height)
		}
	}
}

func TestPDF_DrawsNoMarkForJoiner(t *testing.T) {
	t.Parallel()
	if got := printedText(t, newFontSet(t.TempDir()), noteDocument("A ی\u200cر")); got != "A [?][?]" {
		t.Errorf("PDF text = %q", got)
	}
}

func TestFontSet_UsesInstalledFonts(t *testing.T) {
	t.Parallel()
	ttf := testFont(t, chineseLetters, nil)
	for name, data := range map[string][]byte{"a.ttf": ttf, "A.TTC": fontCollection(ttf)} {
		dir := fontDir(t, map[string][]byte{name: data, "0-empty.ttf": nil, "0-cut.ttf": ttf[:len(ttf)/2]})
		fonts := newFontSet(filepath.Join(dir, "missing"), dir)
		if got := printedText(t, fonts, noteDocument("Mr 王小明 and 𠮷")); got != "Mr 王[?]明 and 𠮷" {
			t.Errorf("%s: PDF text = %q", name, got)
		}
		if got := missingChars(fonts, "王小明"); got != "小" {
			t.Errorf("%s: placeholders for %q", name, got)
		}
	}
}

func TestFontSet_SearchesFoldersOnlyIfNeeded(t *testing.T) {
	t.Parallel()
	fonts := newFontSet(fontDir(t, map[string][]byte{"a.ttf": nil}))
	missingChars(fonts, "Hội nghị ₹ ✓ \u2011 שלום")
	if len(fonts.fonts) != 1 {
		t.Errorf("%d fonts were listed, want only the built-in one", len(fonts.fonts))
	}
}

func TestFontSet_PrefersKnownFonts(t *testing.T) {
	t.Parallel()
	ttf := testFont(t, chineseLetters, nil)
	fonts := newFontSet(fontDir(t, map[string][]byte{"Brush.ttf": ttf, "SimSun.ttc": fontCollection(ttf)}))
	if f := fonts.cachedFontFor("王"); f == nil || filepath.Base(f.path) != "SimSun.ttc" {
		t.Errorf("find = %+v", f)
	}
}

func TestFontSet_SkipsUnsuitableFonts(t *testing.T) {
	t.Parallel()
	setOS2 := func(offset int, value uint16) func(map[string][]byte) {
		return func(byName map[string][]byte) { binary.BigEndian.PutUint16(byName["OS/2"][offset:], value) }
	}
	cutOutlines := func(byName map[string][]byte) { byName["glyf"] = []byte{1} }
	for name, ttf := range map[string][]byte{
		"embedding forbidden": testFont(t, chineseLetters, setOS2(8, 2)),
		"bold":                testFont(t, chineseLetters, setOS2(4, 700)),
		"blank glyph":         testFont(t, map[rune]rune{'王': ' '}, nil),
		"damaged outlines":    testFont(t, chineseLetters, cutOutlines),
	} {
		if got := missingChars(newFontSet(fontDir(t, map[string][]byte{"a.ttf": ttf})), "王"); got != "王" {
			t.Errorf("%s: the font was used", name)
		}
	}
}

func TestFontSet_NeedsShapingRulesForThai(t *testing.T) {
	t.Parallel()
	const text = "น\u0e49"
	thai := map[rune]rune{'น': 'ນ', '\u0e49': '\u0ec9'} // drawn as Lao
	for rules, want := range map[string]string{"thai": "", "thaa": text} {
		ttf := testFont(t, thai, func(byName map[string][]byte) {
			for _, name := range []string{"GSUB", "GPOS"} {
				byName[name] = bytes.Replace(byName[name], []byte("thai"), []byte(rules), 1)
			}
		})
		fonts := newFontSet(fontDir(t, map[string][]byte{"a.ttf": ttf}))
		if got := missingChars(fonts, text); got != want {
			t.Errorf("rules for %q: placeholders for %q, want %q", rules, got, want)
		}
		if spans := fonts.splitByFont(text); want == "" && len(spans) != 1 {
			t.Errorf("the letter and its mark are %d glyphs, want 1", len(spans))
		}
	}
}

func TestOfficeMeeting_WritesPDFAndWarns(t *testing.T) {
	t.Parallel()
	m := finishedMeeting()
	m.Info.Place = "Phòng 王小明 ✓"
	office := Office{FontDirs: []string{fontDir(t, map[string][]byte{"a.ttf": testFont(t, chineseLetters, nil)})}}
	paths, _, err := office.Meeting(m, t.TempDir(), []string{"minutes", "programme"}, []string{"pdf"}, nil)
	warning, ok := errors.AsType[*GlyphError](err)
	if !ok || string(warning.Chars()) != "小" || len(paths) != 2 {
		t.Fatalf("Meeting = %q, %v", paths, err)
	}
	if _, _, err := office.Meeting(m, t.TempDir(), []string{"minutes"}, []string{"docx"}, nil); err != nil {
		t.Errorf("without a PDF: %v", err)
	}
}

func TestGlyphError_NamesCharactersAndDOCX(t *testing.T) {
	t.Parallel()
	d := sampleMinutes()
	d.Body = append(d.Body, paper.Text("Cụm \ue000 và \ue000"))
	d.Body[5].(paper.Table).Rows[2][1] = "Vụ 本"
	warning, ok := errors.AsType[*GlyphError](CheckGlyphs(d))
	if !ok || len(warning.Missing) != 2 {
		t.Fatalf("CheckGlyphs = %v", warning)
	}
	if got := warning.Missing[1]; got.Char != '\ue000' || got.Count != 2 || got.Place.Part != PartBody {
		t.Errorf("Missing[1] = %+v", got)
	}
	want := lang.Text{
		"PDF không in được một số ký tự. Hãy dùng bản Word: bien-ban-hoi-nghi.docx (xuất thêm nếu chưa có). " +
			"Trong bien-ban-hoi-nghi.pdf, dấu [?] thay cho “本” (U+672C), U+E000. " +
			"Chỗ đầu tiên ở bảng (đoạn 6), cột “Đơn vị”, dòng 3: “Vụ 本”.",
		"The PDF cannot print some characters. Use the Word version instead: bien-ban-hoi-nghi.docx " +
			"(export it if necessary). " +
			"In bien-ban-hoi-nghi.pdf, [?] replaces “本” (U+672C), U+E000. " +
			"The first is in the table (paragraph 6), column “Đơn vị”, row 3: “Vụ 本”.",
	}
	if got := warning.Sentence(); got != want {
		t.Errorf("Sentence = %q, want %q", got, want)
	}
}

// FuzzPDFFallback checks that a PDF is written for any text, and that the
// warning counts exactly the placeholders on its pages.
func FuzzPDFFallback(f *testing.F) {
	for _, s := range []string{
		"₹ ✓★\u2011", "王 สมศักดิ์ שלום", "👨\u200d👩\u200d👧 🇻🇳 1\ufe0f\u20e3",
		"\u0600 \u0301\u00a0\u0ec9☑\u20dd", "ນ້ຳ\xff\ue000",
		"★" + strings.Repeat("\u0301", 300), strings.Repeat("王★", 200),
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if len(s) > 2000 || strings.ContainsAny(s, "?？") {
			t.Skip("too long, or could look like a placeholder")
		}
		d := noteDocument(s)
		if err := PDF(&bytes.Buffer{}, d); err != nil {
			t.Fatal(err)
		}
		reported := 0
		for _, m := range newFontSet().missingGlyphs(d) {
			reported += m.Count
		}
		if printed := strings.Count(strings.Join(Pages(d), ""), Placeholder); printed != reported {
			t.Errorf("%q: %d placeholders, %d reported", s, printed, reported)
		}
	})
}

func BenchmarkPDFFallbackParagraph(b *testing.B) {
	dir := fontDir(b, map[string][]byte{"a.ttf": testFont(b, chineseLetters, nil)})
	for _, chars := range []int{2_000, 20_000} {
		b.Run(fmt.Sprint(chars), func(b *testing.B) {
			d := noteDocument(strings.Repeat("王明", chars/2))
			for b.Loop() {
				if err := newFontSet(dir).writePDF(&bytes.Buffer{}, d); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
