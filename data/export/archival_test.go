package export_test

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/typeface"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestPDF_IsDatedByTheRecord(t *testing.T) {
	t.Parallel()
	m := exporttest.FinishedMeeting()
	at := m.Head().At
	for _, d := range append(paper.KindNamed("invitation").Build(m), paper.Minutes(m)) {
		for _, want := range []string{
			"/CreationDate (D:" + at.Format("20060102150405") + "Z)", "<xmp:CreateDate>" + at.Format(time.RFC3339),
			"<pdfaid:part>2</pdfaid:part><pdfaid:conformance>U<", "/OutputIntents [", "/ID [<",
		} {
			if !bytes.Contains(exporttest.RenderPDF(t, d), []byte(want)) {
				t.Errorf("%s lacks %s", d.File, want)
			}
		}
	}
	for _, date := range []string{"/CreationDate", "/ModDate", "<xmp:CreateDate"} {
		if bytes.Contains(exporttest.RenderPDF(t, exporttest.NoteDocument("No date")), []byte(date)) {
			t.Errorf("a document without a date has %s", date)
		}
	}
}

// logosOfEveryKind returns PNG files in colour, grey and with a palette, with
// and without transparency.
func logosOfEveryKind(t *testing.T) (logos [][]byte) {
	t.Helper()
	area := image.Rect(0, 0, 30, 20)
	for _, picture := range []image.Image{
		image.NewGray(area), image.NewNRGBA(area), image.NewPaletted(area, color.Palette{color.Transparent}),
		image.NewPaletted(area, color.Palette{color.Black}),
		&image.RGBA{Pix: bytes.Repeat([]byte{255}, 4), Stride: 4, Rect: image.Rect(0, 0, 1, 1)},
	} {
		var file bytes.Buffer
		if err := png.Encode(&file, picture); err != nil {
			t.Fatal(err)
		}
		logos = append(logos, file.Bytes())
	}
	return logos
}

// awkwardPDFDocuments returns documents that use every feature and every
// character of the main font, and that reach the limits of the format.
func awkwardPDFDocuments(t *testing.T) []paper.Document {
	t.Helper()
	var characters []rune
	for r := range rune(0x2800) {
		characters = append(characters, r, ' ')
	}
	var everyFace []document.Run
	for face := range 4 {
		text := string(characters) + "\uf001 \ufb01 \ufeff \ufffc \ufffd"
		everyFace = append(everyFace, document.Run{Text: text, Bold: face&1 != 0, Italic: face&2 != 0})
	}
	long, word := exporttest.LongMinutes(12), strings.Repeat("Ư", meeting.MaxText)
	long.Heading, long.Body = word, append(long.Body, document.Heading{Level: 1, Text: word})
	documents := []paper.Document{
		{},
		long,
		{Body: []document.Block{document.Paragraph{Runs: everyFace}}},
		withPageText(exporttest.SampleMinutes()),
		exporttest.DocumentFilledWith("☐ ☑ ☒ ₹ 😀 ທ່ານ 王 (a) <&> 100% endobj\nxref\n", 5),
	}
	for _, logo := range logosOfEveryKind(t) {
		d := exporttest.SampleProposal()
		d.Logo = logo
		documents = append(documents, d)
	}
	return documents
}

// exportEveryKind exports each type of document as PDF, from the first meeting that has
// it, and returns the paths.
func exportEveryKind(t *testing.T, office export.Office) (paths []string) {
	t.Helper()
	congress := exporttest.FinishedMeeting()
	congress.Info.Settings = meeting.Settings{Called: "đại hội"}
	meetings, stored := []*meeting.Meeting{exporttest.FinishedMeeting(), congress}, storedMeetings(t)
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		meetings = append(meetings, stored[name])
	}
	for _, k := range paper.Kinds() {
		at := slices.IndexFunc(meetings, func(m *meeting.Meeting) bool { return len(k.Build(m)) > 0 })
		if at < 0 {
			t.Fatalf("no stored meeting has the document %s", k.Name)
		}
		paths = append(paths, exportPDFs(t, office, meetings[at], k.Name)...)
	}
	return paths
}

// exportPDFs exports the named types of document as PDF, and returns the paths.
func exportPDFs(t *testing.T, office export.Office, m *meeting.Meeting, kinds ...string) []string {
	t.Helper()
	paths, _, err := office.Meeting(m, t.TempDir(), kinds, []string{"pdf"}, nil)
	fixture.Must(t, err)
	return slices.DeleteFunc(paths, func(path string) bool { return filepath.Ext(path) != ".pdf" })
}

func TestPDF_ConformsToPDFA(t *testing.T) {
	t.Parallel()
	fixture.Slow(t, "it starts veraPDF")
	if _, err := exec.LookPath("verapdf"); err != nil {
		t.Skip("not tried: verapdf is not on the PATH (conda-forge: verapdf)")
	}
	office := export.Office{
		Logo: logosOfEveryKind(t)[0],
		FontDirs: []string{exporttest.FontDir(t,
			map[string][]byte{"han.ttf": exporttest.MakeFont(t, exporttest.ChineseLetters, nil)})},
	}
	paths := exportEveryKind(t, office)
	if *fixture.Long {
		paths = append(paths, exportPDFs(t, office, exporttest.EnglishMeeting(meeting.America), export.Papers()...)...)
	}
	dir, fonts := t.TempDir(), typeface.NewFontSet(office.FontDirs...)
	for i, d := range slices.Concat(exporttest.AllSamples(), exporttest.AwkwardTables(), awkwardPDFDocuments(t)) {
		var file bytes.Buffer
		path := filepath.Join(dir, fmt.Sprintf("sample-%d.pdf", i))
		if err := errors.Join(pdf.Write(&file, d, fonts), os.WriteFile(path, file.Bytes(), 0o600)); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, path)
	}
	// Without a chosen flavour, veraPDF checks each file against its own claim.
	args := append([]string{"--format", "text", "--verbose"}, paths...)
	report, err := exec.CommandContext(t.Context(), "verapdf", args...).Output()
	problems := string(report)
	for _, path := range paths {
		before, after, passed := strings.Cut(problems, "PASS "+path+" 2u\n")
		problems = before + after
		if !passed {
			t.Errorf("%s is not PDF/A-2u", filepath.Base(path))
		}
	}
	if err != nil || strings.TrimSpace(problems) != "" {
		t.Errorf("verapdf: %v\n%s", err, problems)
	}
}
