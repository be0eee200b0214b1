package export

import (
	"bytes"
	"hash"
	"hash/fnv"
	"regexp"
	"strconv"
	"testing"

	"thuky/meeting/paper"
)

// Each font subset has a unique name, and renaming leaves every object at the
// offset in the cross-reference table.
func TestPDF_NamesFontSubsets(t *testing.T) {
	t.Parallel()
	name := regexp.MustCompile(`/(BaseFont|FontName) /([A-Z]{6}\+LiberationSerif(-Bold)?(-?Italic)?)[\n ]`)
	tags := map[string]bool{}
	for _, d := range allSamples() {
		var b bytes.Buffer
		if err := PDF(&b, d); err != nil {
			t.Fatal(err)
		}
		if fpdfFontName().Match(b.Bytes()) {
			t.Errorf("%s: a font has the name that fpdf gave it", d.File)
		}
		uses := map[string]int{}
		for _, m := range name.FindAllSubmatch(b.Bytes(), -1) {
			uses[string(m[2])]++
		}
		for n, times := range uses {
			if tags[n[:6]] || times != 3 { // the font, its descendant, and its descriptor
				t.Errorf("%s: %s is there %d times, or in another file", d.File, n, times)
			}
			tags[n[:6]] = true
		}
		entries := regexp.MustCompile(`(?m)^(\d{10}) 00000 n`).FindAllSubmatch(b.Bytes(), -1)
		if len(entries) < 5 {
			t.Fatalf("%s: %d objects", d.File, len(entries))
		}
		for i, e := range entries {
			at, err := strconv.Atoi(string(e[1]))
			if err != nil || !bytes.HasPrefix(b.Bytes()[at:], []byte(strconv.Itoa(i+1)+" 0 obj")) {
				t.Errorf("%s: object %d is not at %d: %v", d.File, i+1, at, err)
			}
		}
	}
}

func TestWithSubsetNames_ReplacesOnlyFontNames(t *testing.T) {
	t.Parallel()
	regular, bold := fontFaceForRun(paper.Run{}), fontFaceForRun(paper.Run{Bold: true})
	used := map[*pdfFace]hash.Hash64{regular: fnv.New64a(), bold: fnv.New64a()}
	_, _ = used[bold].Write([]byte("a"))
	for in, want := range map[string]string{
		"": "", "abc": "abc",
		"1 /utf8of-liberationserif\n2 /utf8of-liberationserif-bold /x": "1 /" +
			subsetName(regular, used[regular].Sum64()) + "\n2 /" + subsetName(bold, used[bold].Sum64()) + " /x",
		"/utf8of-other\n": "/utf8of-other\n", "utf8of-liberationserif\n": "utf8of-liberationserif\n",
	} {
		if got := string(withSubsetNames([]byte(in), used)); got != want || len(got) != len(in) {
			t.Errorf("%q: %q", in, got)
		}
	}
}
