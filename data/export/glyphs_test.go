package export_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/typeface"
	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

func missingChars(fonts *typeface.FontSet, s string) string {
	return string((&export.GlyphError{export.MissingGlyphs(exporttest.NoteDocument(s), fonts)}).Chars())
}

func TestPDF_PrintsAnyText(t *testing.T) {
	fixture.OutsideSample(t)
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
			fonts := typeface.NewFontSet()
			if got := missingChars(fonts, c.text); got != c.missing {
				t.Errorf("placeholders for %q, want %q", got, c.missing)
			}
			if got := export.Pages(exporttest.NoteDocument(c.text))[0]; got != c.want {
				t.Errorf("Pages = %q, want %q", got, c.want)
			}
			if got := exporttest.PrintedText(t, fonts, exporttest.NoteDocument(c.text)); got != c.want {
				t.Errorf("PDF text = %q, want %q", got, c.want)
			}
		})
	}
}

func TestFontSet_UsesInstalledFonts(t *testing.T) {
	t.Parallel()
	ttf := exporttest.MakeFont(t, exporttest.ChineseLetters, nil)
	for name, data := range map[string][]byte{"a.ttf": ttf, "A.TTC": exporttest.FontCollection(ttf)} {
		dir := exporttest.FontDir(t, map[string][]byte{name: data, "0-empty.ttf": nil, "0-cut.ttf": ttf[:len(ttf)/2]})
		fonts := typeface.NewFontSet(filepath.Join(dir, "missing"), dir)
		if got := exporttest.PrintedText(t, fonts, exporttest.NoteDocument("Mr 王小明 and 𠮷")); got != "Mr 王[?]明 and 𠮷" {
			t.Errorf("%s: PDF text = %q", name, got)
		}
		if got := missingChars(fonts, "王小明"); got != "小" {
			t.Errorf("%s: placeholders for %q", name, got)
		}
	}
}

func TestFontSet_SkipsUnsuitableFonts(t *testing.T) {
	t.Parallel()
	setOS2 := func(offset int, value uint16) func(map[string][]byte) {
		return func(byName map[string][]byte) { binary.BigEndian.PutUint16(byName["OS/2"][offset:], value) }
	}
	cutOutlines := func(byName map[string][]byte) { byName["glyf"] = []byte{1} }
	for name, ttf := range map[string][]byte{
		"embedding forbidden": exporttest.MakeFont(t, exporttest.ChineseLetters, setOS2(8, 2)),
		"bold":                exporttest.MakeFont(t, exporttest.ChineseLetters, setOS2(4, 700)),
		"blank glyph":         exporttest.MakeFont(t, map[rune]rune{'王': ' '}, nil),
		"damaged outlines":    exporttest.MakeFont(t, exporttest.ChineseLetters, cutOutlines),
	} {
		if got := missingChars(typeface.NewFontSet(exporttest.FontDir(t, map[string][]byte{"a.ttf": ttf})),
			"王"); got != "王" {
			t.Errorf("%s: the font was used", name)
		}
	}
}

func TestFontSet_NeedsShapingRulesForThai(t *testing.T) {
	t.Parallel()
	const text = "น\u0e49"
	thai := map[rune]rune{'น': 'ນ', '\u0e49': '\u0ec9'} // drawn as Lao
	for rules, want := range map[string]string{"thai": "", "thaa": text} {
		ttf := exporttest.MakeFont(t, thai, func(byName map[string][]byte) {
			for _, name := range []string{"GSUB", "GPOS"} {
				byName[name] = bytes.Replace(byName[name], []byte("thai"), []byte(rules), 1)
			}
		})
		fonts := typeface.NewFontSet(exporttest.FontDir(t, map[string][]byte{"a.ttf": ttf}))
		if got := missingChars(fonts, text); got != want {
			t.Errorf("rules for %q: placeholders for %q, want %q", rules, got, want)
		}
		if spans := fonts.SplitByFont(text); want == "" && len(spans) != 1 {
			t.Errorf("the letter and its mark are %d glyphs, want 1", len(spans))
		}
	}
}

func TestOfficeMeeting_WritesPDFAndWarns(t *testing.T) {
	t.Parallel()
	m := exporttest.FinishedMeeting()
	m.Info.Place = "Phòng 王小明 ✓"
	office := export.Office{FontDirs: []string{exporttest.FontDir(t,
		map[string][]byte{"a.ttf": exporttest.MakeFont(t, exporttest.ChineseLetters, nil)})}}
	paths, _, err := office.Meeting(m, t.TempDir(), []string{"minutes", "programme"}, []string{"pdf"}, nil)
	warning, ok := errors.AsType[*export.GlyphError](err)
	if !ok || string(warning.Chars()) != "小" || len(paths) != 2 {
		t.Fatalf("Meeting = %q, %v", paths, err)
	}
	if _, _, err := office.Meeting(m, t.TempDir(), []string{"minutes"}, []string{"docx"}, nil); err != nil {
		t.Errorf("without a PDF: %v", err)
	}
}

func TestGlyphError_NamesCharactersAndDOCX(t *testing.T) {
	t.Parallel()
	d := exporttest.SampleMinutes()
	d.Body = append(d.Body, document.Text("Cụm \ue000 và \ue000"))
	d.Body[5].(document.Table).Rows[2][1] = "Vụ 本"
	warning, ok := errors.AsType[*export.GlyphError](export.CheckGlyphs(d))
	if !ok || len(warning.Missing) != 2 {
		t.Fatalf("CheckGlyphs = %v", warning)
	}
	if got := warning.Missing[1]; got.Char != '\ue000' || got.Count != 2 || got.Place.Part != export.PartBody {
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
		d := exporttest.NoteDocument(s)
		if err := export.PDF(&bytes.Buffer{}, d); err != nil {
			t.Fatal(err)
		}
		reported := 0
		for _, m := range export.MissingGlyphs(d, typeface.NewFontSet()) {
			reported += m.Count
		}
		if printed := strings.Count(strings.Join(export.Pages(d), ""), export.Placeholder); printed != reported {
			t.Errorf("%q: %d placeholders, %d reported", s, printed, reported)
		}
	})
}

// The font has Hebrew letters, but they would be printed from left to right.
func TestCheckGlyphs_ReportsRightToLeftText(t *testing.T) {
	t.Parallel()
	err := export.CheckGlyphs(paper.Document{File: "a", Body: []document.Block{document.Text("Vụ שלום")}})
	var glyphs *export.GlyphError
	if !errors.As(err, &glyphs) || len(glyphs.Missing) != 4 {
		t.Errorf("%v", err)
	}
}

// The bullets that Word pastes become ordinary bullets, and need no
// placeholder.
func TestCleanText_ConvertsWordBullets(t *testing.T) {
	t.Parallel()
	d := paper.Document{
		File: "ghi-chu", Body: []document.Block{document.Text("\uf0b7 Hoàn thành trong quý I"), document.Text("\uf0a7 Mở lớp")},
	}
	if err := export.CheckGlyphs(d); err != nil {
		t.Error(err)
	}
	if got := export.Text(d); got != "• Hoàn thành trong quý I\n• Mở lớp" {
		t.Errorf("%q", got)
	}
}

func TestCheckGlyphs_CoversAnnexesAndMarkers(t *testing.T) {
	t.Parallel()
	d := paper.Document{Annexes: []document.Annex{{Title: "ב", Body: exporttest.TypedBlocks(2, "| a | ג |\nא) text")}}}
	glyphs, _ := errors.AsType[*export.GlyphError](export.CheckGlyphs(d))
	got := slice.Map(glyphs.Missing, func(m export.MissingGlyph) string {
		return export.DescribePlace(m.Place)[lang.English]
	})
	want := []string{
		"in the title of annex 1: “ב”",
		"in the table (paragraph 1), column “2”, row 1 of annex 1: “ג”",
		"in paragraph 2 of annex 1: “א)”",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
