package export

import (
	"bytes"
	"errors"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

// renderHTML renders d as HTML.
func renderHTML(t testing.TB, d paper.Document) string {
	t.Helper()
	var b bytes.Buffer
	if err := HTML(&b, d); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

var markupTag = regexp.MustCompile(`<[^>]*>`)

// visibleText returns the body of an HTML page without its markup.
func visibleText(page string) string {
	_, body, _ := strings.Cut(page, "<body>")
	return html.UnescapeString(markupTag.ReplaceAllString(body, " "))
}

func TestHTML_MatchesText(t *testing.T) {
	t.Parallel()
	for _, d := range slices.Concat(allSamples(), demoDocuments(), englishDocuments()) {
		got, want := withoutSpaces(visibleText(renderHTML(t, d))), withoutSpaces(Text(d))
		if at := firstDifference(got, want); at >= 0 {
			t.Errorf("%s: at byte %d got\n%.100q\nwant\n%.100q", d.File, at, got[at:], want[at:])
		}
	}
}

func TestHTML_Golden(t *testing.T) {
	t.Parallel()
	for _, d := range allSamples() {
		checkGolden(t, d.File+".html", []byte(renderHTML(t, d)))
	}
}

// allowedTag matches the tags and attributes that the renderer may write.
var allowedTag = regexp.MustCompile(`^</?(a|article|blockquote|body|br|caption|col|colgroup|div|em|footer|h[1-6]|` +
	`head|header|hr|html|li|meta|p|section|span|strong|style|table|tbody|td|th|thead|title|tr|ul)` +
	`( (class|style|scope|lang|charset|name|content|http-equiv|aria-level)="[^"<>]*"| href="https://[^"<>]*")*>$`)

func FuzzHTML(f *testing.F) {
	for _, s := range []string{
		"", "Hội nghị", "<script>alert(1)</script>", `" onload="alert(1)`, "&amp;&lt;", "</style></title></article>",
		"a\nb\x00\xff", "javascript:x", "<!--", "]]>",
	} {
		f.Add(s, len(s))
	}
	f.Fuzz(func(t *testing.T, s string, n int) {
		d := documentFilledWith(s, n)
		page := renderHTML(t, d)
		for _, tag := range markupTag.FindAllString(strings.TrimPrefix(page, "<!DOCTYPE html>"), -1) {
			if !allowedTag.MatchString(tag) {
				t.Fatalf("unexpected tag %q", tag)
			}
		}
		if got, want := withoutSpaces(visibleText(page)), withoutSpaces(Text(d)); got != want {
			t.Fatalf("the page says\n%q\nthe Document\n%q", got, want)
		}
	})
}

func TestHTML_IsSelfContained(t *testing.T) {
	t.Parallel()
	page := renderHTML(t, sampleMinutes())
	for _, s := range []string{"http://", "https://", "src=", "href=", "url(", "<script", "%!"} {
		if strings.Contains(page, s) {
			t.Errorf("%s in it", s)
		}
	}
	for _, s := range []string{
		`lang="vi-VN"`, "margin: 20mm 20mm 20mm 30mm", "<title>BIÊN BẢN Hội nghị tổng kết", "<thead>",
	} {
		if !strings.Contains(page, s) {
			t.Errorf("no %s in it", s)
		}
	}
}

func TestHTML_ReportsErrors(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := HTML(&b, paper.Document{Body: []paper.Block{nil}}); !errors.Is(err, ErrBlock) || b.Len() > 0 {
		t.Errorf("%v", err)
	}
	for capacity := range 20 {
		if err := HTML(&limitedWriter{capacity: capacity * 500}, sampleMinutes()); !errors.Is(err, errFull) {
			t.Errorf("%v", err)
		}
	}
}

func TestHTML_OpensInLibreOffice(t *testing.T) {
	t.Parallel()
	got := convertWithLibreOffice(t, "bien-ban.html", []byte(renderHTML(t, sampleMinutes())), "txt")
	for _, s := range []string{"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "Bảng 2. Kết quả bỏ phiếu", "Bạch Quốc An"} {
		if !strings.Contains(got, s) {
			t.Errorf("LibreOffice reads no %q in\n%.500s", s, got)
		}
	}
}
