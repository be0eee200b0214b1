package keyhelp

import (
	"cmp"
	"slices"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// ForStrip adapts hints, in place, to the control strip s. If s.Keys is set, it keeps only
// the hints for those keys. F2 replaces the commands of a dialog's menu.
func ForStrip(s widget.ControlStrip, hints []Hint) []Hint {
	if s.Keys != nil {
		hints = slices.DeleteFunc(hints, func(h Hint) bool { return !slices.Contains(s.Keys, h.Key) })
		rank := func(h Hint) int { return slices.Index(s.Keys, h.Key) }
		slices.SortFunc(hints, func(x, y Hint) int { return cmp.Compare(rank(x), rank(y)) })
	}
	if keys, commands := splitMenuHints(hints); commands != nil {
		hints = slices.Insert(keys, min(2, len(keys)), Hint{Key: MenuKeys[0], Name: text.MenuName})
	}
	if i := slices.IndexFunc(hints, isMoveHint); i >= 0 && s.HasRowOfOptions {
		hints[i] = Hint{Key: "←→", Name: text.StripMove}
	}
	return hints
}

// isMoveHint reports whether h is the hint for moving through a dialog's list.
func isMoveHint(h Hint) bool { return h.Key == dialog.MoveKey.Name }

// StripRow returns as many of the hints as fit in width, for the control strip.
func (c Context) StripRow(hints []Hint, width int) (row string) {
	for _, h := range c.labelAndFit(hints, width) {
		row = widget.JoinCells(row, Render(c.Theme, h.Key, h.label))
	}
	return row
}
