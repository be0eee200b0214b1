package roomview

import (
	"strconv"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// TestSlide returns a picture for checking a projector, in the given language and
// colours. It is a made-up count, whose rows say what to look for.
func TestSlide(l lang.Lang, colours theme.Name) Picture {
	const needed, total = 7, 13
	p := Picture{
		State: "test", Heading: text.TestSlideHeading[l], Details: []string{text.TestSlideDetail[l]}, Colours: colours,
	}
	for i, name := range text.TestSlideRows {
		votes := total - 2 - 3*i
		row := Row{
			Mark: strconv.Itoa(i + 1), Name: name[l], Value: strconv.Itoa(votes),
			Bar: widget.Bar{Votes: votes, Need: needed, Total: total, Good: votes >= needed},
		}
		if row.Bar.Good {
			row.Tone = Good
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// SwitchLabel returns the description of [SwitchKey] on the terminal of f.
func (r *Renderer) SwitchLabel(f widget.Frame) lang.Text {
	if r.UsesRealType(f) {
		return text.UseBlockLetters
	}
	return text.UseRealType
}

// Advice returns a sentence that says which letters the terminal of f uses for
// slides, and the remedy if they are hard to read.
func (r *Renderer) Advice(f widget.Frame) lang.Text {
	switch {
	case r.UsesRealType(f):
		return text.InRealType
	case r.CanUseRealType(f):
		return text.InBlockLetters
	}
	return text.NoRealType
}
