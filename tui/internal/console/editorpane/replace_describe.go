package editorpane

import (
	"reflect"
	"slices"
	"strings"

	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/votes"
	"thuky/meeting/slice"
	"thuky/tui/internal/editor/worddiff"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// describe returns a line for each place that o changes. There is at least one.
func (p *plan) describe(o offer) (lines []string) {
	for _, e := range o.effects {
		lines = append(lines, e.excerpts()...)
	}
	if o.change == termChange {
		lines = append(lines, p.describeTerm()...)
	}

	const noteWidth = 60 // fits the preview on the smallest screen
	for _, note := range o.notes {
		lines = append(lines, widget.Wrap(p.c.T(text.ReplaceAddsNote, text.WithoutEmphasis(note)), noteWidth)...)
	}
	return lines
}

// addedNotes returns the notes on corrected words that p adds to the minutes.
func (p *plan) addedNotes() []votes.WordingNote {
	known := minutes.AllWordingNotes(p.c.Meeting)
	isKnown := func(note votes.WordingNote) bool { return slices.Contains(known, note) }
	return slices.DeleteFunc(minutes.AllWordingNotes(p.after), isKnown)
}

// maxPlannedAlone limits the changes that attachNotes plans one by one, because each plan replays the meeting.
const maxPlannedAlone = 8

// attachNotes gives each offer of p the notes that its tick alone adds to the minutes. Most notes have one
// cause, such as a winner's name. A change that shares a note, such as one of two names in a motion, needs a
// plan of its own. If too many do, the preview announces their shared notes without quoting them.
func (x planner) attachNotes(p *plan) {
	notes := map[change][]string{}
	isShared := map[change]bool{}
	for _, note := range p.addedNotes() {
		causes := p.causesOf(note)
		if len(causes) == 1 {
			notes[causes[0]] = append(notes[causes[0]], note.Text)
			continue
		}
		for _, c := range causes {
			isShared[c] = true
		}
	}

	for i, o := range p.offers {
		own := notes[o.change]
		switch {
		case !isShared[o.change]:
		case len(isShared) > maxPlannedAlone:
			own = append(own, p.c.T(text.ReplaceSharedNote))
		default:
			alone := x.planSources(reasonToCome, func(c change) bool { return c == o.change })
			own = slice.Map(alone.addedNotes(), func(n votes.WordingNote) string { return n.Text })
		}
		p.offers[i].notes = slices.Compact(own)
	}
}

// causesOf returns the changes that give the words of note their new form. If no text has exactly those
// words, as in several motions that were voted on together, it returns the changes to their parts.
func (p *plan) causesOf(note votes.WordingNote) []change {
	if whole := p.changesWhere(func(now string) bool { return now == note.Words }); whole != nil {
		return whole
	}
	return p.changesWhere(func(now string) bool { return strings.Contains(note.Words, now) })
}

// changesWhere returns, once each, the ticked changes that help to give a text a new form that matches.
func (p *plan) changesWhere(matches func(now string) bool) (found []change) {
	for _, c := range p.causes {
		if matches(c.now) && !slices.Contains(found, c.change) {
			found = append(found, c.change)
		}
	}
	return found
}

// excerpts returns each change in e between its neighbouring words, as in "for [500 → 550] pounds".
// If no word changes, it returns the new text.
func (e effect) excerpts() (lines []string) {
	pieces := joinCloseChanges(worddiff.Diff(text.WithoutEmphasis(e.was), text.WithoutEmphasis(e.now)))
	pieces = slices.Concat([]worddiff.Piece{{}}, pieces, []worddiff.Piece{{}})
	for i, piece := range pieces {
		if piece.Removed+piece.Added == "" {
			continue
		}

		changed := strings.TrimSpace(piece.Removed + " → " + piece.Added)
		lines = append(lines, inContext(pieces[i-1].Same, changed, pieces[i+1].Same))
	}

	if lines == nil {
		return []string{collapseSpace(e.now)}
	}
	return lines
}

// inContext returns words in brackets, between the nearest words of the texts on either side.
func inContext(textBefore, words, textAfter string) string {
	const neighbours = 4
	before, after := strings.Fields(textBefore), strings.Fields(textAfter)
	if len(before) > neighbours {
		before = append([]string{"…"}, before[len(before)-neighbours:]...)
	}
	if len(after) > neighbours {
		after = append(after[:neighbours], "…")
	}
	return strings.Join(slices.Concat(before, []string{"[" + words + "]"}, after), " ")
}

// joinCloseChanges joins the changes that only one word separates, as in "HỘI NGHỊ → ĐẠI HỘI".
func joinCloseChanges(pieces []worddiff.Piece) []worddiff.Piece {
	for i := len(pieces) - 2; i > 0; i-- {
		if i+1 == len(pieces) || len(strings.Fields(pieces[i].Same)) != 1 {
			continue
		}

		first, word, last := pieces[i-1], " "+pieces[i].Same+" ", pieces[i+1]
		pieces = slices.Replace(pieces, i-1, i+2, worddiff.Piece{
			Removed: collapseSpace(first.Removed + word + last.Removed),
			Added:   collapseSpace(first.Added + word + last.Added),
		})
	}
	return pieces
}

// describeTerm returns the title of each document that the term changes, and below it those changes.
func (p *plan) describeTerm() (lines []string) {
	m, with := p.c.Meeting, paper.WithTerm(p.c.Meeting, p.term())
	for _, k := range paper.Kinds() {
		var changes []string
		for _, e := range differences(reflect.ValueOf(k.Build(m)), reflect.ValueOf(k.Build(with))) {
			for _, excerpt := range e.excerpts() {
				if line := "  " + excerpt; !slices.Contains(changes, line) {
					changes = append(changes, line)
				}
			}
		}
		if changes != nil {
			lines = slices.Concat(lines, []string{p.c.T(paper.Title(k.Name)) + ":"}, changes)
		}
	}
	return lines
}

// differences returns the texts that differ between two documents, or parts of them, of the same shape.
func differences(was, now reflect.Value) (found []effect) {
	if !was.IsValid() || !now.IsValid() || was.Type() != now.Type() {
		return nil
	}

	switch was.Kind() {
	case reflect.String:
		if was.String() != now.String() {
			return []effect{{was.String(), now.String()}}
		}
	case reflect.Interface:
		return differences(was.Elem(), now.Elem())
	case reflect.Slice:
		for i := range min(was.Len(), now.Len()) {
			found = append(found, differences(was.Index(i), now.Index(i))...)
		}
	case reflect.Struct:
		for i := range was.NumField() {
			found = append(found, differences(was.Field(i), now.Field(i))...)
		}
	}
	return found
}
