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
