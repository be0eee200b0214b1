package menu

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// FocusSoughtPart moves to the field or row of d that the user searched the menu for, if any.
// d is the dialog that the action of r has opened, or nil.
func (r Run) FocusSoughtPart(d dialog.Dialog) {
	for _, id := range slices.Backward(soughtPart(r.Action.Command, r.search()).IDs) {
		switch d := d.(type) {
		case *dialog.Form:
			d.StartAt(id)
		case *dialog.Pick:
			d.StartAtID(id)
		}
	}
}

// soughtPart returns the part of the command's dialog that typed matches best. It
// returns the zero Part if there is none, or if typed describes the whole command.
func soughtPart(command *text.Command, typed string) (sought text.Part) {
	query, best := name.Search(typed), name.Scattered
	rank := func(words lang.Text) int { return name.RankSearched(name.Search(strings.Join(words[:], ", ")), query) }
	hasPhrase := func(words lang.Text) bool {
		return strings.Contains(" "+name.Search(strings.Join(words[:], ", ")), " "+query)
	}
	if hasPhrase(command.Label) || hasPhrase(command.Synonyms) {
		return text.Part{}
	}
	for _, p := range command.Parts {
		if r := rank(p.Words); r >= 0 && r < best {
			sought, best = p, r
		}
	}
	return sought
}

// keywords returns the words other than its name that find cmd, separated by commas.
// declared is the command that lists them.
func (cmd command) keywords(declared *text.Command) string {
	synonyms := declared.Synonyms
	if cmd.RowKind != nil {
		synonyms = cmd.RowKind.Synonyms(cmd.Command)
	}
	words := synonyms[:]
	for _, p := range declared.Parts {
		words = append(words, p.Words[:]...)
	}
	return strings.Join(words, ", ")
}
