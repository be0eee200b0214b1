package internal_test

import (
	"bytes"
	"errors"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

var markupTag = regexp.MustCompile(`<[^>]*>`)

// visibleText returns the body of an HTML page without its markup.
func visibleText(page string) string {
	_, body, _ := strings.Cut(page, "<body>")
	return html.UnescapeString(markupTag.ReplaceAllString(body, " "))
}

func TestHTML_MatchesText(t *testing.T) {
	t.Parallel()
	for _, d := range slices.Concat(exporttest.AllSamples(), exporttest.DemoDocuments(),
		exporttest.EnglishDocuments()) {
		got, want := exporttest.WithoutSpaces(visibleText(exporttest.RenderHTML(t, d))),
			exporttest.WithoutSpaces(export.Text(d))
		want += exporttest.WithoutSpaces(strings.Join(d.PageFooter, ""))
		if at := exporttest.FirstDifference(got, want); at >= 0 {
			t.Errorf("%s: at byte %d got\n%.100q\nwant\n%.100q", d.File, at, got[at:], want[at:])
		}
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
		d := exporttest.DocumentFilledWith(s, n)
		page := exporttest.RenderHTML(t, d)
		for _, tag := range markupTag.FindAllString(strings.TrimPrefix(page, "<!DOCTYPE html>"), -1) {
			if !allowedTag.MatchString(tag) {
				t.Fatalf("unexpected tag %q", tag)
			}
		}
		if got, want := exporttest.WithoutSpaces(visibleText(page)),
			exporttest.WithoutSpaces(export.Text(d)); got != want {
			t.Fatalf("the page says\n%q\nthe Document\n%q", got, want)
		}
	})
}

func TestHTML_IsSelfContained(t *testing.T) {
	t.Parallel()
	page := exporttest.RenderHTML(t, exporttest.SampleMinutes())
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
	err := export.HTML(&b, paper.Document{Body: []document.Block{nil}})
	if !errors.Is(err, export.ErrBlock) || b.Len() > 0 {
		t.Errorf("%v", err)
	}
	for capacity := range 20 {
		err := export.HTML(&exporttest.LimitedWriter{Capacity: capacity * 500}, exporttest.SampleMinutes())
		if !errors.Is(err, exporttest.ErrFull) {
			t.Errorf("%v", err)
		}
	}
}

func TestHTML_OpensInLibreOffice(t *testing.T) {
	t.Parallel()
	got := exporttest.ConvertWithLibreOffice(t, "bien-ban.html",
		[]byte(exporttest.RenderHTML(t, exporttest.SampleMinutes())), "txt")
	for _, s := range []string{"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "Bảng 2. Kết quả bỏ phiếu", "Bạch Quốc An"} {
		if !strings.Contains(got, s) {
			t.Errorf("LibreOffice reads no %q in\n%.500s", s, got)
		}
	}
}

func TestHTML_SkipsNoHeadingLevel(t *testing.T) {
	t.Parallel()
	page := exporttest.RenderHTML(t, paper.Minutes(exporttest.EnglishMeeting(meeting.Britain)))
	if !strings.Contains(page, `<h2 class="level2">1. `) {
		t.Error("agenda items are not h2, the level below the title")
	}
}
