package tui

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/nextstep"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// A keyHint is a key and its label in the footer's second row.
type keyHint struct {
	key   string
	name  lang.Text // the action
	label string    // name in the user's language, possibly shortened
	row   string    // see ui.Action.Row
}

// leadingKeys come first in the footer, and always in this order.
var leadingKeys = []string{"enter", "space", "+", "-", "delete"}

// sortOrder returns a number that orders the key hints in the footer, lowest
// first. The keys in leadingKeys, such as Enter, come first in the order of
// that list. All other keys share the last place.
func (h keyHint) sortOrder() int {
	if i := slices.Index(leadingKeys, h.key); i >= 0 {
		return i
	}
	return len(leadingKeys)
}

// hintGap separates two hints.
const hintGap = "  "

// dialogKeyHints returns the keys of the dialog d with their labels, for the
// footer, the most important first. It returns nil if d is nil.
func (a *App) dialogKeyHints(d dialog.Dialog) (hints []keyHint) {
	if d == nil {
		return nil
	}
	_, keys := d.Keys()
	for _, k := range keys {
		hints = append(hints, keyHint{key: k.Name, name: k.Description})
	}
	if a.inMeeting() && a.opts.Station == nil && a.hasProjector() {
		hints = append(hints, keyHint{key: "f12", name: text.RoomHideKey})
	}
	return hints
}

// actionKeyHints returns the footer's key hints for the enabled actions. It
// omits rare actions, and any action that duplicates suggestedAction, the
// suggested next step.
//
// The most important hints come first, in this order: the first action, the
// first key that acts on the selected row, and Esc. The rest keep their order.
func (a *App) actionKeyHints(actions []ui.Action, suggestedAction ui.Action) (hints []keyHint) {
	for _, act := range actions {
		listed := !act.HideFromHelp && len(act.Keys) > 0 && act.Keys[0] != helpKey && act.Keys[0] != nextstep.Keys[0]
		if listed && !act.Rare && !act.Repeats(suggestedAction) && act.Err() == nil {
			hints = append(hints, keyHint{key: act.Keys[0], name: act.Name, row: name.Normalize(act.Row)})
		}
	}
	promote := func(wanted func(keyHint) bool) {
		if i := slices.IndexFunc(hints, wanted); i > 1 {
			hint := hints[i]
			hints = slices.Insert(slices.Delete(hints, i, i+1), 1, hint)
		}
	}
	promote(func(h keyHint) bool { return h.key == "esc" })
	promote(func(h keyHint) bool { return h.row != "" })
	return hints
}

// keyHintLine returns the footer's second row: as many of the key hints as fit,
// followed by F2 and F1 if those work. Keys that do not fit are still listed in
// the help.
func (a *App) keyHintLine(c *ui.Context, hints []keyHint) string {
	top := a.dialogs.Top()
	clickable := top == nil && (!a.inMeeting() || !a.voteCapturesDigits(c)) // a click must not mark a ballot paper
	render := func(hints []keyHint) string {
		parts := make([]string, len(hints))
		for i, h := range hints {
			parts[i] = a.renderKeyHint(h.key, h.label)
			if h.row != "" {
				parts[i] += a.Theme.Dim.Render(": " + h.row)
			}
			if clickable {
				parts[i] = c.Clickable("key "+h.key, parts[i])
			}
		}
		return strings.Join(parts, hintGap)
	}
	var last []keyHint
	if top == nil && a.opts.Station == nil {
		last = append(last, keyHint{key: "f2", label: a.t(text.PaletteName)})
	}
	if i := slices.IndexFunc(hints, func(h keyHint) bool { return h.key == helpKey }); i >= 0 { // a dialog's own help
		last, hints = append(last, keyHint{key: helpKey, label: a.t(hints[i].name)}), slices.Delete(hints, i, i+1)
	} else if _, helpKeys := dialogHelp(top); top == nil || helpKeys != nil {
		last = append(last, keyHint{key: helpKey, label: a.t(text.HelpName)})
	}
	right := render(last) + " "
	return widget.JoinLeftRight(" "+render(a.labelAndFitKeyHints(hints, a.W-widget.Width(right)-1-len(hintGap))), right,
		a.W)
}

// labelAndFitKeyHints returns the footer's key hints that fit in the given
// width, with translated labels and in display order. It uses short labels in
// the minutes editor, or if an important key such as Enter would not fit
// otherwise.
func (a *App) labelAndFitKeyHints(hints []keyHint, width int) []keyHint {
	var distinct []keyHint
	for _, h := range hints {
		i := slices.IndexFunc(distinct, func(earlier keyHint) bool { return earlier.name == h.name })
		h.label = a.t(h.name)
		if i < 0 {
			distinct = append(distinct, h)
		} else if h.row != "" {
			distinct[i] = h
		}
	}
	shown, complete := selectKeyHintsThatFit(distinct, width)
	if !complete || a.isEditingMinutes() { // the editor has no leading keys
		for i, h := range distinct {
			if short, ok := text.ShortLabels[h.name]; ok {
				distinct[i].label = a.t(short)
			}
		}
		shown, _ = selectKeyHintsThatFit(distinct, width)
	}
	return shown
}

// selectKeyHintsThatFit returns the key hints that fit in the given width, in
// display order. Pass the most important hints first. complete is false if an
// essential key, such as Enter, did not fit (see leadingKeys).
//
// A hint may include the name of the selected row, such as a member's name.
// That name is shown only once, in the last such hint, and is shortened to fit.
func selectKeyHintsThatFit(hints []keyHint, width int) (shown []keyHint, complete bool) {
	complete = true
	free, rowWidth := width+len(hintGap), 0
	for _, h := range hints {
		needed, reserved := widget.Width(keyName(h.key)+" "+h.label+hintGap), 0
		if h.row != "" && rowWidth == 0 {
			reserved = min(widget.Width(h.row), max(minRowNameWidth, width/4))
			needed += len(": ") + reserved
		}
		if needed > free {
			complete = complete && !slices.Contains(leadingKeys, h.key)
			continue
		}
		shown, free, rowWidth = append(shown, h), free-needed, rowWidth+reserved
	}
	slices.SortStableFunc(shown, func(x, y keyHint) int { return cmp.Compare(x.sortOrder(), y.sortOrder()) })
	named := false
	for i, h := range slices.Backward(shown) {
		shown[i].row = ""
		if h.row != "" && !named {
			shown[i].row, named = widget.Truncate(h.row, rowWidth+free), true
		}
	}
	return shown, complete
}

// minRowNameWidth is the least number of cells in which the footer names the
// selected row.
const minRowNameWidth = 12

// renderKeyHint returns the name of key followed by label.
func (a *App) renderKeyHint(key, label string) string {
	return a.Theme.Key.Render(keyName(key)) + " " + a.Theme.Text.Render(label)
}
