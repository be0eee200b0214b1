package export

import (
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// Text gives the words of a Document in reading order, a line for each paragraph or row of a table, cells parted by
// tabs. It is what a reader of any rendering reads, page numbers and repeated table heads aside.
func Text(d paper.Document) string {
	t := transcript{look: typographyOf(d)}
	if headedDraft(d) {
		t.say(t.look.draft)
	}
	for _, c := range slices.Concat(letterheadRows(d)...) {
		t.lines(c.lines)
	}
	t.lines(titleLines(d))
	for _, b := range d.Body {
		t.block(b)
	}
	for _, place := range slices.Concat(closingRows(d, signatureLines, sentToLines(d), nil)...) {
		t.lines(place)
	}
	if receiversBelow(d) {
		t.lines(sentToLines(d))
	}
	return strings.Join(t.said, "\n")
}

// transcript is what a reader reads, line by line, each clean and none empty.
type transcript struct {
	look *typography
	said []string
}

func (t *transcript) say(cells ...string) {
	if line := strings.Join(all(cells, clean), "\t"); strings.TrimSpace(line) != "" {
		t.said = append(t.said, line)
	}
}

func (t *transcript) block(b paper.Block) {
	switch b := b.(type) {
	case paper.Heading:
		t.say(b.Text)
	case paper.Paragraph:
		t.say(plain(b.Runs))
	case paper.Item:
		t.say(t.look.dash + plain(b.Runs))
	case paper.Sheet:
		for _, one := range papersOf(b) {
			for _, b := range one {
				t.block(b)
			}
		}
	case paper.Plate:
		for range 2 { // sides
			t.say(b.Name)
			t.say(b.Below)
		}
	case paper.Table:
		t.say(b.Caption)
		t.say(titles(b)...)
		for _, row := range b.Rows {
			t.say(row...)
		}
	}
}

func (t *transcript) lines(lines []line) {
	for _, l := range lines {
		t.say(l.text)
	}
}

// plain is the clean text of runs without their styles. Each is cleaned by itself: bytes on both sides of a seam are
// no character.
func plain(runs []paper.Run) string {
	var b strings.Builder
	for _, r := range runs {
		b.WriteString(clean(r.Text))
	}
	return b.String()
}

// titles are the heads of a table's columns.
func titles(t paper.Table) []string {
	return all(t.Columns, func(c paper.Column) string { return c.Title })
}
