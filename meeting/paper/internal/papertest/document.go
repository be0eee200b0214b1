package papertest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// FirstBallotDocument returns the ballot papers of the first secret vote.
func (h *Meeting) FirstBallotDocument() paper.Document {
	h.T.Helper()
	docs := paper.Ballots(h.M)
	if len(docs) == 0 {
		h.T.Fatal("no ballot papers")
	}
	return docs[0]
}

// PlainText returns the text of the paragraph b without its formatting, or "" for another block.
func PlainText(b document.Block) string {
	p, _ := b.(document.Paragraph)
	return document.RunsText(p.Runs)
}

// WantInDocument checks that d, including its headings and signatures, contains
// each string in want.
func WantInDocument(t *testing.T, d paper.Document, want ...string) {
	t.Helper()
	for _, s := range want {
		if text := strings.ReplaceAll(DumpDocument(d), prose.NoBreakSpace, " "); !strings.Contains(text, s) {
			t.Errorf("%q is not in\n%s", s, text)
		}
	}
}

// WantInOrder checks that the body of d contains each string in want, in order.
func WantInOrder(t *testing.T, d paper.Document, want ...string) {
	t.Helper()
	text := strings.Join(BodyLines(d), "\n")
	rest := text
	for _, s := range want {
		_, after, ok := strings.Cut(rest, s)
		if !ok {
			t.Fatalf("%s: %q is missing or out of order in\n%s", d.File, s, text)
		}
		rest = after
	}
}

// FileNames returns the file name of each document.
func FileNames(docs []paper.Document) []string {
	var out []string
	for _, d := range docs {
		out = append(out, d.File)
	}
	return out
}

// BodyLines returns the text of d's body, with a line for each block or table
// row.
func BodyLines(d paper.Document) []string {
	var out []string
	for _, b := range d.Body {
		switch b := b.(type) {
		case document.Heading:
			out = append(out, strings.Repeat("#", b.Level)+" "+b.Text)
		case document.Paragraph:
			out = append(out, map[bool]string{true: "> "}[b.Quote]+document.RunsText(b.Runs))
		case document.Item:
			indent := strings.Repeat("  ", max(0, b.Level-1))
			out = append(out, indent+cmp.Or(b.Marker, "-")+" "+document.RunsText(b.Runs))
		case document.Table:
			for _, row := range b.Rows {
				out = append(out, strings.Join(row, " | "))
			}
		case document.Plate:
			out = append(out, b.Name+" / "+b.Below)
		case document.Sheet:
			out = append(out, BodyLines(paper.Document{Body: b.Paper})...)
		}
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

// DumpDocument returns all the text and layout options of d, with a line for
// each block or table row.
func DumpDocument(d paper.Document) string {
	out := []string{"file: " + d.File}
	for _, f := range []struct {
		set  bool
		word string
	}{
		{d.Draft, paper.DraftMark.In(d.Lang)},
		{d.Landscape, "(landscape)"},
		{d.Unpaged, "(no page numbers)"},
		{d.Letter, "(Letter)"},
	} {
		if f.set {
			out = append(out, f.word)
		}
	}
	h := d.Letterhead
	out = append(out, h.Superior, h.Agency, h.Number, h.PlaceDate, d.Heading)
	out = append(append(out, d.Subject...), d.Notice)

	var blocks []document.Block
	for n, b := range d.Body {
		if s, ok := b.(document.Sheet); !ok {
			blocks = append(blocks, b)
		} else if n == 0 {
			blocks = append(append(blocks, s), s.Paper...)
		} else {
			blocks = append(blocks, document.Sheet{Across: s.Across, Down: s.Down}) // omit the repeated content
		}
	}

	for _, b := range blocks {
		switch b := b.(type) {
		case document.Table:
			var heads []string
			for _, c := range b.Columns {
				heads = append(heads, c.Title)
			}
			out = append(out, b.Caption, "[ "+strings.Join(heads, " | ")+" ]"+strings.Repeat("^", int(b.Tall)))
			out = append(out, BodyLines(paper.Document{Body: []document.Block{b}})...)
		case document.Sheet:
			out = append(out, fmt.Sprintf("=== sheet: %d x %d ===", b.Across, b.Down))
		case document.Break:
			out = append(out, "=== new page ===")
		default:
			out = append(out, BodyLines(paper.Document{Body: []document.Block{b}})...)
		}
	}

	for _, s := range d.Signatures {
		out = append(out, "sign: "+strings.Join([]string{s.Office, s.Hint, s.Name}, " / "))
	}
	for _, r := range d.Receivers {
		out = append(out, "to: "+r)
	}
	for _, a := range d.Annexes {
		out = append(out, "=== annex: "+a.Title+" ===")
		out = append(out, strings.Split(DumpDocument(paper.Document{Body: a.Body}), "\n")[1:]...)
	}

	var b strings.Builder
	for _, s := range out {
		if s != "" {
			b.WriteString(strings.TrimRight(s, " ") + "\n")
		}
	}
	return b.String()
}

// OnlyDocument returns the single element of docs, or fails the test.
func OnlyDocument(t *testing.T, docs []paper.Document) paper.Document {
	t.Helper()
	if len(docs) != 1 {
		t.Fatalf("%d documents: %q", len(docs), FileNames(docs))
	}
	return docs[0]
}
