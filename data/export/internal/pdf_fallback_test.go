package internal_test

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestPDF_DrawsFallbackGlyphs(t *testing.T) {
	t.Parallel()
	ink := func(run document.Run) (dark int) {
		d := paper.Document{Unpaged: true, Body: []document.Block{document.Paragraph{Runs: []document.Run{run}}}}
		var problems bytes.Buffer
		render := exec.Command("pdftoppm", "-gray", "-H", "200", exporttest.FallbackPDF(t, typeface.NewFontSet(), d))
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
	regular, bold := ink(document.Run{Text: "₹"}), ink(document.Run{Text: "₹", Bold: true})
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
	lines := strings.Fields(exporttest.PrintedText(t, typeface.NewFontSet(), exporttest.NoteDocument(word)))
	if len(lines) < 4 || strings.Join(lines, "") != word {
		t.Errorf("lines = %q", lines)
	}
}

func TestPDF_FallbackIsReproducible(t *testing.T) {
	t.Parallel()
	var first, second bytes.Buffer
	d := exporttest.DocumentFilledWith("₹ ✓ ★ 王", 2)
	err := errors.Join(export.PDF(&first, d), export.PDF(&second, d))
	if err != nil || !bytes.Equal(first.Bytes(), second.Bytes()) {
		t.Errorf("the files differ, or error %v", err)
	}
}

func TestPDF_TitleKeepsCharactersAboveFFFF(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	err := export.PDF(&file, paper.Document{Heading: "a😀b"})
	if want := "/Title (\xfe\xff\x00a\xd8\x3d\xde\x00\x00b)"; err != nil || !strings.Contains(file.String(), want) {
		t.Errorf("no %q, or error %v", want, err)
	}
}

func TestPDF_DrawsNoMarkForJoiner(t *testing.T) {
	t.Parallel()
	if got := exporttest.PrintedText(t, typeface.NewFontSet(t.TempDir()),
		exporttest.NoteDocument("A ی\u200cر")); got != "A [?][?]" {
		t.Errorf("PDF text = %q", got)
	}
}

func BenchmarkPDFFallbackParagraph(b *testing.B) {
	dir := exporttest.FontDir(b, map[string][]byte{"a.ttf": exporttest.MakeFont(b, exporttest.ChineseLetters, nil)})
	for _, chars := range []int{2_000, 20_000} {
		b.Run(fmt.Sprint(chars), func(b *testing.B) {
			d := exporttest.NoteDocument(strings.Repeat("王明", chars/2))
			for b.Loop() {
				if err := pdf.Write(&bytes.Buffer{}, d, typeface.NewFontSet(dir)); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
