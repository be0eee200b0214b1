package wordreview

import (
	"cmp"
	"slices"
	"strings"

	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/widget"
)

// listContext is how many unchanged words the list shows on each side of a difference.
const listContext = 2

// markedUp returns the text of pieces with removed words as [-…] and added ones as [+…],
// so that the difference needs no colour. It keeps context unchanged words on each
// side of a difference.
func markedUp(pieces []worddiff.Piece, context int) (spans []widget.Span) {
	for i, p := range pieces {
		if p.Same != "" {
			spans = append(spans, widget.Plain.Span(abridge(p.Same, context, i > 0, i < len(pieces)-1)))
		}
		if p.Removed != "" {
			spans = append(spans, widget.Bad.Span("[-"+p.Removed+"]"))
		}
		if p.Added != "" {
			spans = append(spans, widget.Good.Span("[+"+p.Added+"]"))
		}
	}
	return spans
}

// abridge shortens s to n words at its start, its end or both. If it is asked for
// neither, it returns s.
func abridge(s string, n int, keepsStart, keepsEnd bool) string {
	words := strings.Fields(s)
	from, to := 0, len(words)
	if keepsStart {
		from += n
	}
	if keepsEnd {
		to -= n
	}
	if to-from < 2 || (!keepsStart && !keepsEnd) {
		return s
	}
	return strings.Join(slices.Replace(words, from, to, "…"), " ")
}

// Excerpt returns c as one line of plain text that fits width and shows its first
// difference. Unchanged words make way for the difference, however long they are.
func Excerpt(c worddiff.Change, width int) string {
	if c.Kind == worddiff.Comment {
		return widget.Truncate(cmp.Or(c.After, c.Before), width)
	}
	pieces := worddiff.Diff(c.Before, c.After)
	at := slices.IndexFunc(pieces, func(p worddiff.Piece) bool { return p.Same == "" })
	line := func(pieces []worddiff.Piece) string {
		var texts []string
		for _, s := range markedUp(pieces, listContext) {
			texts = append(texts, s.Text)
		}
		return strings.Join(texts, " ")
	}
	overflows := func() bool { return at >= 0 && widget.Width(line(pieces[:at+1])) >= width }
	if at > 0 {
		words := strings.Fields(pieces[0].Same)
		for n := min(listContext, len(words)) - 1; n >= 0 && overflows(); n-- {
			pieces[0].Same = strings.Join(append([]string{"…"}, words[len(words)-n:]...), " ")
		}
	}
	if overflows() && pieces[at].Removed != "" && pieces[at].Added != "" {
		const frame = 10 // the cells of "… [-] [+]" and of a final ellipsis
		p := &pieces[at]
		short := widget.TruncateDistinct([]string{p.Removed, p.Added}, max(1, (width-frame)/2))
		p.Removed, p.Added = short[0], short[1]
	}
	return widget.Truncate(line(pieces), width)
}

// wrap joins spans with spaces, and breaks them into styled lines that fit f.
func wrap(f widget.Frame, spans ...widget.Span) (lines []string) {
	width := f.W // of the last line, which makes the first word start a new one
	for _, s := range spans {
		for word := range strings.FieldsSeq(s.Text) {
			for _, part := range widget.Wrap(word, max(1, f.W)) {
				w, styled := widget.Width(part), f.RenderTone(s.Tone, part)
				if width+1+w > f.W {
					lines, width = append(lines, styled), w
				} else {
					lines[len(lines)-1] += " " + styled
					width += 1 + w
				}
			}
		}
	}
	return lines
}
