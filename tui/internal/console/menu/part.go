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
	for _, id := range slices.Backward(soughtPart(r.Action.Name, r.search()).IDs) {
		switch d := d.(type) {
		case *dialog.Form:
			d.StartAt(id)
		case *dialog.Pick:
			d.StartAtID(id)
		}
	}
}

// soughtPart returns the part of the named command's dialog that typed matches best. It
// returns the zero Part if there is none, or if typed describes the whole command.
func soughtPart(command lang.Text, typed string) (sought text.Part) {
	query, best := name.Search(typed), name.Scattered
	rank := func(words lang.Text) int { return name.RankSearched(name.Search(strings.Join(words[:], ", ")), query) }
	hasPhrase := func(words lang.Text) bool {
		return strings.Contains(" "+name.Search(strings.Join(words[:], ", ")), " "+query)
	}
	if hasPhrase(command) || hasPhrase(text.Synonyms[command]) {
		return text.Part{}
	}
	for _, p := range text.Parts[command] {
		if r := rank(p.Words); r >= 0 && r < best {
			sought, best = p, r
		}
	}
	return sought
}

// keywords returns the words other than its name that find cmd, separated by commas.
// ownName is the name under which they are listed.
func (cmd command) keywords(ownName lang.Text) string {
	synonyms := text.Synonyms[ownName]
	if cmd.RowKind != nil {
		synonyms = cmd.RowKind.Synonyms(cmd.Name)
	}
	words := synonyms[:]
	for _, p := range text.Parts[ownName] {
		words = append(words, p.Words[:]...)
	}
	return strings.Join(words, ", ")
}
