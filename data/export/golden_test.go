package export

import (
	"archive/zip"
	"bytes"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"thuky/meeting/paper"
	_ "thuky/meeting/seeded" // makes garbage collection less frequent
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

// An archivePart is one file in a ZIP archive.
type archivePart struct {
	name string
	data []byte
}

// cacheRendering wraps render so that each Document is rendered once for all
// tests.
func cacheRendering[T any](render func(paper.Document) (T, error)) func(testing.TB, paper.Document) T {
	type rendered struct {
		made T
		err  error
	}
	var cache sync.Map
	return func(t testing.TB, d paper.Document) T {
		t.Helper()
		do := sync.OnceValue(func() rendered {
			made, err := render(d)
			return rendered{made, err}
		})
		if !strings.HasPrefix(t.Name(), "Fuzz") { // fuzzing makes too many documents to cache
			first, _ := cache.LoadOrStore(fmt.Sprintf("%#v", d), do)
			do = first.(func() rendered) //nolint:forcetypeassert // only this type is stored
		}
		r := do()
		if r.err != nil {
			t.Fatal(r.err)
		}
		return r.made
	}
}

// docxParts renders a Document as DOCX, and returns the files of the archive in
// order.
var docxParts = cacheRendering(func(d paper.Document) ([]archivePart, error) {
	var b bytes.Buffer
	if err := DOCX(&b, d); err != nil {
		return nil, err
	}
	return unzip(b.Bytes())
})

func unzip(archive []byte) (parts []archivePart, err error) {
	z, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, err
	}
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		data, err := io.ReadAll(r)
		if err != nil {
			return nil, err
		}
		parts = append(parts, archivePart{f.Name, data})
	}
	return parts, nil
}

func docxPartData(t testing.TB, d paper.Document, name string) []byte {
	t.Helper()
	for _, p := range docxParts(t, d) {
		if p.name == name {
			return p.data
		}
	}
	t.Fatalf("no part %s", name)
	return nil
}

func TestTextMarkdownAndDOCX_Golden(t *testing.T) {
	t.Parallel()
	for _, d := range allSamples() {
		t.Run(d.File, func(t *testing.T) {
			checkGolden(t, d.File+".txt", []byte(Text(d)+"\n"))
			var md bytes.Buffer
			if err := Markdown(&md, d); err != nil {
				t.Fatal(err)
			}
			checkGolden(t, d.File+".md", md.Bytes())
			checkGolden(t, d.File+".document.xml", docxPartData(t, d, "word/document.xml"))
		})
	}
	// The other parts vary little, so check them only for the draft minutes,
	// which use the most features.
	for _, p := range docxParts(t, sampleMinutes()) {
		if p.name != "word/document.xml" {
			checkGolden(t, "docx/"+strings.NewReplacer("[", "", "]", "", "/.", "/").Replace(p.name), p.data)
		}
	}
}
