package export_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// checkGolden compares got with testdata/name.
func checkGolden(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", filepath.FromSlash(name))
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (go test -update writes it)", err)
	}
	// A checkout on Windows may have CRLF line endings.
	want = bytes.ReplaceAll(want, []byte("\r\n"), []byte("\n"))
	if !bytes.Equal(got, want) {
		at := 0
		for at < min(len(got), len(want)) && got[at] == want[at] {
			at++
		}
		from := max(0, at-80)
		t.Errorf("%s differs at byte %d:\n got …%.240q\nwant …%.240q", path, at, got[from:], want[from:])
	}
}

func TestTextMarkdownAndDOCX_Golden(t *testing.T) {
	t.Parallel()
	for _, d := range exporttest.AllSamples() {
		t.Run(d.File, func(t *testing.T) {
			checkGolden(t, d.File+".txt", []byte(export.Text(d)+"\n"))
			var md bytes.Buffer
			if err := export.Markdown(&md, d); err != nil {
				t.Fatal(err)
			}
			checkGolden(t, d.File+".md", md.Bytes())
			checkGolden(t, d.File+".document.xml", exporttest.DOCXPartData(t, d, "word/document.xml"))
		})
	}
	// The other parts vary little, so check them only for the draft minutes,
	// which use the most features.
	for _, p := range exporttest.DOCXParts(t, exporttest.SampleMinutes()) {
		if p.Name != "word/document.xml" {
			checkGolden(t, "docx/"+strings.NewReplacer("[", "", "]", "", "/.", "/").Replace(p.Name), p.Data)
		}
	}
}

func TestHTML_Golden(t *testing.T) {
	t.Parallel()
	for _, d := range exporttest.AllSamples() {
		checkGolden(t, d.File+".html", []byte(exporttest.RenderHTML(t, d)))
	}
}
