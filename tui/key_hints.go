package tui

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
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
	// isSpare marks a hint for which no other label is shortened.
	isSpare bool
	// inMenu marks a command that is named after F2, without its own key.
	inMenu bool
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
		if isTaughtInDialog(k.Name) || a.opts.Station != nil { // an assistant's footer has neither F2 nor F4
			hints = append(hints, keyHint{key: k.Name, name: k.Description})
		}
	}
	for _, k := range a.dialogCommands(d) {
		hints = append(hints, keyHint{key: k.Name, name: k.Description, inMenu: true})
	}
	return hints
}

// actionKeyHints returns the footer's key hints for the enabled actions. It omits
// shortcuts, rare actions, and any action that duplicates the suggested next step.
// The first action and Esc are the most important, and come first.
func (a *App) actionKeyHints(c *ui.Context, actions []ui.Action, next ui.Action) (hints []keyHint) {
	for _, act := range actions {
		key := a.offeredKey(c, act)
		listed := !act.HideFromHelp && key != "" && key != helpKey && !isNextStepKey(key)
		if listed && !act.Rare && !act.Repeats(next) && act.Err() == nil {
			hints = append(hints, keyHint{key: key, name: act.Name})
		}
	}
	if i := slices.IndexFunc(hints, func(h keyHint) bool { return h.key == "esc" }); i > 1 {
		esc := hints[i]
		hints = slices.Insert(slices.Delete(hints, i, i+1), 1, esc)
	}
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
			if clickable {
				parts[i] = c.Clickable("key "+h.key, parts[i])
			}
		}
		return strings.Join(parts, hintGap)
	}
	var last []keyHint
	hints, commands := splitMenuHints(hints)
	if commands != nil || (top == nil && a.opts.Station == nil) {
		last = append(last, keyHint{key: menuKeys[0], label: a.t(text.MenuName)})
	}
	if i := slices.IndexFunc(hints, func(h keyHint) bool { return h.key == helpKey }); i >= 0 { // a dialog's own help
		last, hints = append(last, keyHint{key: helpKey, label: a.t(hints[i].name)}), slices.Delete(hints, i, i+1)
	} else if _, helpKeys := dialogHelp(top); top == nil || helpKeys != nil {
		last = append(last, keyHint{key: helpKey, label: a.t(text.HelpName)})
	}
	free := a.W - widget.Width(render(last)) - 2 - len(hintGap)
	left := render(a.labelAndFitKeyHints(hints, free))
	if commands != nil {
		last[0].label += a.commandsThatFit(commands, free-widget.Width(left))
	}
	return widget.JoinLeftRight(" "+left, render(last)+" ", a.W)
}

// splitMenuHints separates the hints that show their key from the commands of the menu.
func splitMenuHints(hints []keyHint) (keys, commands []keyHint) {
	for _, h := range hints {
		if h.inMenu {
			commands = append(commands, h)
		} else {
			keys = append(keys, h)
		}
	}
	return keys, commands
}

// commandsThatFit returns a colon and the names of as many of the first commands as fit
// in the given width, or "" if none does.
func (a *App) commandsThatFit(commands []keyHint, width int) (names string) {
	separator := ": "
	for _, h := range commands {
		longer := names + separator + a.t(h.name)
		if widget.Width(longer) > width {
			break
		}
		names, separator = longer, ", "
	}
	return names
}

// labelAndFitKeyHints returns the footer's key hints that fit in the given
// width, with translated labels and in display order. It uses short labels if
// a key would not fit otherwise, and in the editor, whose keys change during typing.
func (a *App) labelAndFitKeyHints(hints []keyHint, width int) []keyHint {
	var distinct []keyHint
	for _, h := range hints {
		if !slices.ContainsFunc(distinct, func(earlier keyHint) bool { return earlier.name == h.name }) {
			h.label = a.t(h.name)
			distinct = append(distinct, h)
		}
	}
	shown := selectKeyHintsThatFit(distinct, width)
	isMissed := func(h keyHint) bool { return !h.isSpare && !slices.Contains(shown, h) }
	if !slices.ContainsFunc(distinct, isMissed) && !a.isEditingMinutes() {
		return shown
	}
	for i, h := range distinct {
		if short, ok := text.ShortLabels[h.name]; ok {
			distinct[i].label = a.t(short)
		}
	}
	return selectKeyHintsThatFit(distinct, width)
}

// selectKeyHintsThatFit returns the key hints that fit in the given width, in
// display order. Pass the most important hints first.
func selectKeyHintsThatFit(hints []keyHint, width int) (shown []keyHint) {
	free := width + len(hintGap)
	for _, h := range hints {
		if needed := widget.Width(keyName(h.key) + " " + h.label + hintGap); needed <= free {
			shown, free = append(shown, h), free-needed
		}
	}
	slices.SortStableFunc(shown, func(x, y keyHint) int { return cmp.Compare(x.sortOrder(), y.sortOrder()) })
	return shown
}

// renderKeyHint returns the name of key followed by label.
func (a *App) renderKeyHint(key, label string) string {
	return a.Theme.Key.Render(keyName(key)) + " " + a.Theme.Text.Render(label)
}
