package minutes

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// RenderDocument returns the document d as screen lines, centred in f and at
// most 100 columns wide so that they are easy to read. It also returns, for
// each paragraph or other block of the body, the index of the line that follows
// it.
func RenderDocument(f widget.Frame, d paper.Document) (out []string, blockEnds []int) {
	w := min(f.W, 100)
	margin := strings.Repeat(" ", (f.W-w)/2)
	inner := f.WithSize(w, f.H)
	body := newTypesetter(inner, d.Lang)
	add := func(lines ...string) {
		for _, l := range lines {
			out = append(out, margin+l)
		}
	}

	add(renderLetterhead(f, d, w)...)
	if d.Draft {
		add(widget.Center([]string{f.Theme.Warn.Render(paper.DraftMark.In(d.Lang))}, w)...)
	}
	add(widget.Center(widget.StyleLines(f.Theme.Title, widget.Wrap(d.Heading, w-4)), w)...)
	subjectStyle := f.Theme.Text
	if d.Lang == lang.Vietnamese {
		subjectStyle = f.Theme.Strong
	}
	for _, s := range d.Subject {
		add(widget.Center(widget.StyleLines(subjectStyle, widget.Wrap(s, w-4)), w)...)
	}
	if d.Notice != "" {
		add("")
		add(widget.Center(widget.StyleLines(f.Theme.Warn, widget.Wrap(d.Notice, w-4)), w)...)
	}

	for i := range d.Body {
		add(body.spacedBlock(d.Body, i)...)
		blockEnds = append(blockEnds, len(out))
	}

	add("")
	for i, row := range prose.SignatureRows(d.Signatures) {
		if i > 0 {
			add("")
		}
		add(renderSignatures(inner, row)...)
	}
	add(renderRecipients(f, d)...)

	for _, annex := range d.Annexes {
		add("", body.pageBreak(), "")
		add(widget.Center(widget.StyleLines(f.Theme.Title, widget.Wrap(annex.Title, w-4)), w)...)
		add(body.blocks(annex.Body)...)
	}
	return out, blockEnds
}

// renderLetterhead returns the letterhead of d, w columns wide.
func renderLetterhead(f widget.Frame, d paper.Document, w int) []string {
	h := d.Letterhead
	if d.Lang == lang.Vietnamese && !d.Plain {
		return renderVietnameseLetterhead(f, d, w)
	}
	var out []string
	add := func(style theme.Style, s string) {
		if s != "" {
			out = append(out, widget.Center(widget.StyleLines(style, widget.Wrap(s, w-4)), w)...)
		}
	}
	add(f.Theme.Text, h.Superior)
	add(f.Theme.Strong, h.Agency)
	add(f.Theme.Text, h.Number)
	add(f.Theme.Dim, h.PlaceDate)
	if len(out) > 0 {
		out = append(out, "")
	}
	return out
}

// renderVietnameseLetterhead returns a two-column letterhead, with the
// organisation on the left and the masthead on the right, followed by the place and date.
func renderVietnameseLetterhead(f widget.Frame, d paper.Document, w int) []string {
	var out []string
	h := d.Letterhead
	if h.Agency != "" {
		half := w / 2
		left := widget.Wrap(h.Superior, half-2)
		left = append(left, widget.StyleLines(f.Theme.Strong, widget.Wrap(h.Agency, half-2))...)
		right := widget.Wrap(strings.Join(d.Masthead(), "\n"), w-half)
		if d.Party {
			left = append(left, "*")
		}
		left = widget.Center(append(left, h.Number), half)
		right = widget.Center(widget.StyleLines(f.Theme.Strong, right), w-half)

		height := max(len(left), len(right))
		columns := widget.JoinHorizontal(widget.FitBlock(left, half, height), widget.FitBlock(right, w-half, height))
		out = append(strings.Split(columns, "\n"), "")
	}
	if h.PlaceDate != "" {
		out = append(out, f.Theme.Dim.Render(widget.FitRight(h.PlaceDate, w)), "")
	}
	return out
}

// renderRecipients returns the list of those who receive a copy of d. A
// Vietnamese list has dashes and closing punctuation.
func renderRecipients(f widget.Frame, d paper.Document) []string {
	if len(d.Receivers) == 0 {
		return nil
	}
	out := []string{"", f.Theme.Strong.Render(lang.Text{"Nơi nhận:", "Copies to:"}.In(d.Lang))}
	for i, r := range d.Receivers {
		r = strings.TrimRight(strings.TrimSpace(r), ";,")
		switch {
		case d.Lang != lang.Vietnamese:
		case i < len(d.Receivers)-1:
			r = "- " + r + ";"
		case strings.HasSuffix(r, ".") || strings.HasSuffix(r, "…"):
			r = "- " + r
		default:
			r = "- " + r + "."
		}
		out = append(out, r)
	}
	return out
}

// renderSignatures returns the signature blocks side by side.
func renderSignatures(f widget.Frame, sigs []document.Signature) []string {
	w := f.W / len(sigs)
	authorityLines := 0 // 1 if anyone signs on behalf of another, else 0
	for _, s := range sigs {
		authorityLines = max(authorityLines, min(1, len(s.Authority)))
	}
	out := make([]string, 5+authorityLines)
	for _, s := range sigs {
		lines := []string{f.Theme.Strong.Render(s.Authority)}
		lines = append(lines[:authorityLines], f.Theme.Strong.Render(s.Office), f.Theme.Dim.Render(s.Hint), "")
		for i, l := range append(lines, f.Theme.Strong.Render(s.Post), f.Theme.Strong.Render(s.Name)) {
			out[i] += widget.Fit(widget.Center([]string{l}, w)[0], w)
		}
	}
	return out
}
