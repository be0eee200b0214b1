package dialog

import (
	"cmp"
	"fmt"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// OptionTarget starts the click target of an option of a form's focused choice. Its
// distance below the chosen option follows.
const OptionTarget = "option"

// The marks before the options of a focused choice.
const (
	ChosenMark   = "● "
	unchosenMark = "○ "
)

// drawOptions draws the options of the focused choice, one on each line. Only the chosen
// option wraps, so that it is shown in full. If the options need more lines than layout allows, it
// draws those around the chosen one, and isPartial is true.
func (fm *Form) drawOptions(f widget.Frame, layout fieldLayout) (lines []string, isPartial bool) {
	options, chosen := fm.fields[fm.focus].Choice.Options, fm.chosen[fm.focus]
	label := func(i int) string { return cmp.Or(options[i], f.T(text.FormNotChosen)) }
	chosenLines := widget.WrapHanging(ChosenMark, label(chosen), f.W)
	count := min(len(options), max(1, layout.optionLines-len(chosenLines)+1))
	first := min(max(0, chosen-count/2), len(options)-count)
	for i := first; i < first+count; i++ {
		if i == chosen {
			for _, line := range chosenLines {
				lines = append(lines, f.Theme.Selected.Render(" "+widget.Fit(line, f.W)))
			}
			continue
		}
		line := f.Theme.Text.Render(unchosenMark + truncateMiddle(label(i), f.W-widget.Width(unchosenMark)))
		line = shadeValue(f, []string{line}, layout.isRuled && i == first+count-1)[0]
		lines = append(lines, f.Clickable(fmt.Sprint(OptionTarget, " ", i-chosen), line))
	}
	return lines, count < len(options)
}
