package internal_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/word"
	"thuky/data/internal/docx"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// typedMarkers lists markers of every form, in an order that starts, continues,
// nests, repeats and skips. Each ">" is a level of nesting.
var typedMarkers = strings.Fields(`
	1. >a) >b) >>i) >>ii) >c) >d) >đ) >e) 2. >- >>+ >>>* >• >– 3. >3.1 >>3.1.1 >3.2. 3. 7.
	>8.1 0. 01. 02. 007. 999) 2/ (a) (iv) (v) A. B. I. II. IV. h) i) j) Đ. x) xxxix) xxxx) ii. Iv. >>>>4. + – - * •`)

// listDocument returns a document with an item for each marker, in the notation
// of typedMarkers.
func listDocument(language lang.Lang, markers []string) paper.Document {
	d := paper.Document{File: "lists-" + language.String(), Lang: language}
	for _, marker := range markers {
		d.Body = append(d.Body, document.Item{
			Marker: strings.TrimLeft(marker, ">"), Level: strings.Count(marker, ">") + 1,
			Runs: []document.Run{{Text: "Text"}},
		})
	}
	return d
}

// checkMarkersRead checks that each item of a listDocument is read from a DOCX
// file as an automatic list item with its own marker and level.
func checkMarkersRead(t rapid.TB, d paper.Document, file []byte) {
	t.Helper()
	read, err := docx.Read(bytes.NewReader(file), int64(len(file)))
	if err != nil || len(read.Blocks) != len(d.Body) {
		t.Fatalf("%d of %d blocks were read: %v", len(read.Blocks), len(d.Body), err)
	}
	for i, b := range d.Body {
		it, _ := b.(document.Item)
		got, _ := read.Blocks[i].(docx.Paragraph)
		want := strings.TrimSpace(layout.TypographyOf(d).LayOutListItem(it).Marker)
		if got.Marker != want || got.Level != layout.ListItemLevel(it)-1 || got.Text() != "Text" {
			t.Errorf("%s: item %d, %q on level %d, is read as %+v", d.File, i+1, want, it.Level, got)
		}
	}
}

func TestDOCX_ListsKeepTheirMarkers(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		random := rapid.SliceOfN(rapid.SampledFrom(typedMarkers), 0, 40).Draw(t, "markers")
		language := rapid.SampledFrom([]lang.Lang{lang.Vietnamese, lang.English}).Draw(t, "language")
		d := listDocument(language, slices.Concat(random, typedMarkers))
		var file bytes.Buffer
		if err := export.DOCX(&file, d); err != nil {
			t.Fatal(err)
		}
		checkMarkersRead(t, d, file.Bytes())
	})
}

func TestDOCX_ListsKeepTheirMarkersInLibreOffice(t *testing.T) {
	t.Parallel()
	documents := []paper.Document{listDocument(lang.Vietnamese, typedMarkers), listDocument(lang.English, typedMarkers)}
	checkPrintedText(t, documents)
	dir := exporttest.SaveWithLibreOffice(t, documents, "docx")
	for _, d := range documents {
		checkMarkersRead(t, d, exporttest.Must(os.ReadFile(filepath.Join(dir, d.File+".docx"))))
	}
}

// An item that is added in Word renumbers only the items of its own list.
func TestDOCX_ConsecutiveItemsShareList(t *testing.T) {
	t.Parallel()
	for markers, want := range map[string]string{
		"1. >a) >b) 2. >a) 3.": "111111",
		"1. >a) 2. >- 3.":      "11121",
		"1. - 2. 1. 2. 5.":     "121334",
		"c) d) đ) e)":          "1121",
		"h) i) j) i) ii)":      "11122",
		"8. >8.1 9. >9.1 >9.2": "11111",
	} {
		d, got := listDocument(lang.Vietnamese, strings.Fields(markers)), ""
		exporttest.CheckDOCXStrictly(t, markers, exporttest.DOCXParts(t, d))
		for _, list := range exporttest.ParseDOCXPart(t, d, "word/document.xml").FindAll("numId") {
			got += list.Attrs["val"]
		}
		if got != want {
			t.Errorf("%s are in the lists %s, want %s", markers, got, want)
		}
	}
}

func TestDOCX_WritesMarkerAsTextIfWordCannotNumberIt(t *testing.T) {
	t.Parallel()
	d := listDocument(lang.Vietnamese, append([]string{"5%1"}, slices.Repeat([]string{"1."}, word.MaxWordLists+1)...))
	body := exporttest.ParseDOCXPart(t, d, "word/document.xml")
	if got := textContent(body); got != "5%1 Text"+strings.Repeat("1. Text", word.MaxWordLists+1) {
		t.Errorf("the text is %.20s…%s", got, got[len(got)-20:])
	}
	if n := len(body.FindAll("numId")); n != word.MaxWordLists {
		t.Errorf("%d items are numbered by Word, want %d", n, word.MaxWordLists)
	}
}
