package minutes

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// page draws a document in the middle of the frame, as wide as is good to read.
func page(f widget.Frame, d paper.Document) []string {
	w := min(f.W, 100)
	margin := strings.Repeat(" ", (f.W-w)/2)
	inner := f.WithSize(w, f.H)
	var out []string
	add := func(lines ...string) {
		for _, l := range lines {
			out = append(out, margin+l)
		}
	}
	add(letterhead(f, d, w)...)
	if d.Draft {
		add(widget.Center([]string{f.Theme.Warn.Render(paper.DraftMark.In(d.Lang))}, w)...)
	}
	add(widget.Center(widget.StyleLines(f.Theme.Title, widget.Wrap(d.Heading, w-4)), w)...)
	for _, s := range d.Subject {
		add(widget.Center(widget.StyleLines(f.Theme.Strong, widget.Wrap(s, w-4)), w)...)
	}
	if d.Notice != "" {
		add(widget.Center(widget.StyleLines(f.Theme.Warn, widget.Wrap(d.Notice, w-4)), w)...)
	}
	add("")
	for _, b := range d.Body {
		add(block(inner, b)...)
	}
	add("")
	add(signatures(inner, d.Signatures)...)
	add(receivers(f, d)...)
	return out
}

// letterhead draws the head of a paper: the body's name, in Vietnamese beside that of the state.
func letterhead(f widget.Frame, d paper.Document, w int) []string {
	h := d.Letterhead
	if d.Lang == lang.Vietnamese {
		return stateLetterhead(f, h, w)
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

func stateLetterhead(f widget.Frame, h paper.Letterhead, w int) []string {
	var out []string
	if h.Agency != "" {
		half := w / 2
		left := widget.Center(append(append(widget.Wrap(h.Superior, half-2),
			widget.StyleLines(f.Theme.Strong, widget.Wrap(h.Agency, half-2))...),
			h.Number),
			half)
		right := widget.Center(append(
			widget.StyleLines(f.Theme.Strong, widget.Wrap("CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", w-half)),
			f.Theme.Strong.Render("Độc lập - Tự do - Hạnh phúc"),
		), w-half)
		high := max(len(left), len(right))
		out = append(strings.Split(widget.JoinHorizontal(widget.FitBlock(left, half, high),
			widget.FitBlock(right, w-half, high)),
			"\n"),
			"")
	}
	if h.PlaceDate != "" {
		out = append(out, f.Theme.Dim.Render(widget.FitRight(h.PlaceDate, w)), "")
	}
	return out
}

// receivers lists who gets the paper, in Vietnamese with the marks of a list.
func receivers(f widget.Frame, d paper.Document) []string {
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

func block(f widget.Frame, b paper.Block) []string {
	switch b := b.(type) {
	case paper.Heading:
		style := f.Theme.Title
		if b.Level > 1 {
			style = f.Theme.Strong
		}
		return append([]string{""}, styled(f, style.Render, b.Text, "")...)
	case paper.Paragraph:
		if b.Center {
			return widget.Center(widget.StyleLines(f.Theme.Text, widget.Wrap(runs(b.Runs), f.W)), f.W)
		}
		return styled(f, f.Theme.Text.Render, runs(b.Runs), "    ")
	case paper.Item:
		return styled(f, f.Theme.Text.Render, "- "+runs(b.Runs), "      ")
	case paper.Table:
		return table(f, b)
	case paper.Sheet:
		return sheet(f, b)
	case paper.Plate:
		lines := widget.StyleLines(f.Theme.Title, widget.Wrap(b.Name, f.W))
		if b.Below != "" {
			lines = append(lines, widget.StyleLines(f.Theme.Text, widget.Wrap(b.Below, f.W))...)
		}
		return append(widget.Center(lines, f.W), "")
	case paper.Break:
		return []string{"", f.Theme.Rule.Render(strings.Repeat("═", f.W)), ""}
	}
	return nil
}

// sheet draws the papers of a sheet one below the other, parted by the lines to cut along.
func sheet(f widget.Frame, s paper.Sheet) []string {
	var one []string
	for _, b := range s.Paper {
		one = append(one, block(f, b)...)
	}
	out := []string{f.Theme.Rule.Render(strings.Repeat("═", f.W)), ""}
	for n := range s.Across * s.Down {
		if n > 0 {
			out = append(out, "", f.Theme.Rule.Render(strings.Repeat("- ", f.W/2)), "")
		}
		out = append(out, one...)
	}
	return append(out, "")
}

func runs(rs []paper.Run) string {
	var b strings.Builder
	for _, r := range rs {
		b.WriteString(r.Text)
	}
	return b.String()
}

func styled(f widget.Frame, style func(string) string, s, indent string) []string {
	var out []string
	for _, l := range widget.Wrap(indent+s, f.W) {
		out = append(out, style(l))
	}
	return out
}

// table draws a table, its cells wrapped.
func table(f widget.Frame, t paper.Table) []string {
	sum := 0
	for _, c := range t.Columns {
		sum += c.Width
	}
	w := make([]int, len(t.Columns))
	left := f.W - 3*(len(t.Columns)-1)
	for i, c := range t.Columns {
		w[i] = max(3, left*c.Width/max(1, sum))
	}
	out := []string{""} // parted from the sentence before it
	text, head, lines := f.Theme.Text, f.Theme.Strong, f.Theme.Rule
	between := lines.Render(" │ ")
	row := func(cells []string, in theme.Style, h int) {
		wrapped := make([][]string, len(cells))
		for i, cell := range cells {
			wrapped[i] = widget.Wrap(cell, w[i])
			h = max(h, len(wrapped[i]))
		}
		for y := range h {
			var parts []string
			for i := range cells {
				s := ""
				if y < len(wrapped[i]) {
					s = wrapped[i][y]
				}
				switch t.Columns[i].Align {
				case paper.Right:
					s = widget.FitRight(s, w[i])
				case paper.Center:
					s = widget.Fit(strings.Repeat(" ", max(0, (w[i]-widget.Width(s))/2))+s, w[i])
				default:
					s = widget.Fit(s, w[i])
				}
				if strings.TrimSpace(s) != "" { // blanks look the same in any style
					s = in.Render(s)
				}
				parts = append(parts, s)
			}
			out = append(out, strings.Join(parts, between))
		}
	}
	if t.Caption != "" {
		out = append(out, widget.Center([]string{f.Theme.Strong.Render(t.Caption)}, f.W)...)
	}
	var heads []string
	for _, c := range t.Columns {
		heads = append(heads, c.Title)
	}
	rule := func(cross string) string {
		parts := make([]string, len(w))
		for i := range w {
			parts[i] = strings.Repeat("─", w[i])
		}
		return lines.Render(strings.Join(parts, "─"+cross+"─"))
	}
	out = append(out, rule("┬"))
	row(heads, head, 1)
	out = append(out, rule("┼"))
	for _, r := range t.Rows {
		row(r, text, max(1, int(t.Tall)))
	}
	return append(out, rule("┴"))
}

func signatures(f widget.Frame, sigs []paper.Signature) []string {
	if len(sigs) == 0 {
		return nil
	}
	w := f.W / len(sigs)
	above := 0 // a line for the authority, where somebody signs by one
	for _, s := range sigs {
		above = max(above, min(1, len(s.Authority)))
	}
	out := make([]string, 5+above)
	for _, s := range sigs {
		lines := []string{f.Theme.Strong.Render(s.Authority)}
		lines = append(lines[:above], f.Theme.Strong.Render(s.Office), f.Theme.Dim.Render(s.Hint), "")
		for i, l := range append(lines, f.Theme.Strong.Render(s.Post), f.Theme.Strong.Render(s.Name)) {
			out[i] += widget.Fit(widget.Center([]string{l}, w)[0], w)
		}
	}
	return out
}
