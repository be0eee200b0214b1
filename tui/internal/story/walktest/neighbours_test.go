package walktest_test

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
)

// watchNeighbours notes what is selected before a command that gets the default answers. The
// returned function reports an event that the command recorded about another vote, election or item.
// A command may have any target that its label, its question, or a row that she chose, names.
func (w *walker) watchNeighbours() (check func()) {
	before, count := w.meeting(), len(w.events())
	selected := w.controls().Selected()
	w.chosen = ""
	return func() {
		if len(w.events()) <= count || w.choseOther {
			return
		}
		for _, e := range w.events()[count:] {
			b, err := meeting.DecodeBody(e)
			if err != nil {
				w.stop(err.Error())
			}
			for _, target := range targetsOf(before, b) {
				if target.isNeighbourOf(before, selected) && !strings.Contains(w.chosen, target.name) {
					w.report(general(w.doing)+" changes a neighbour of the selection",
						fmt.Sprintf("%+v is selected, and %s has %s", selected, e.Kind, e.Body))
				}
			}
		}
	}
}

// A target is a vote, election or item that an event changes.
type target struct {
	id   meeting.ID
	name string
}

// targetsOf returns the votes, elections and items of m that b changes. It leaves out the item
// that an event begins or ends, which is always the next or the running one.
func targetsOf(m *meeting.Meeting, b meeting.Body) (targets []target) {
	ids := []meeting.ID{
		meeting.FieldID(b, meeting.RoundField), meeting.FieldID(b, meeting.ElectionField),
		meeting.FieldID(b, meeting.ItemField),
	}
	switch b := b.(type) {
	case meeting.ItemBegun, meeting.ItemFinished:
		return nil
	case meeting.ElectionsPostponed:
		ids = b.Elections
	case meeting.ItemChanged, meeting.ElectionChanged:
		ids = append(ids, meeting.FieldID(b, meeting.IDField))
	}
	for _, id := range ids {
		switch {
		case m.Round(id) != nil:
			targets = append(targets, target{id, m.Round(id).Subject})
		case m.Election(id) != nil:
			targets = append(targets, target{id, m.Election(id).Name})
		case m.Item(id) != nil:
			targets = append(targets, target{id, m.Item(id).Name})
		}
	}
	return targets
}

// isNeighbourOf reports whether something of the same type as t is selected, and t is not.
func (t target) isNeighbourOf(m *meeting.Meeting, selected []meeting.ID) bool {
	isSameType := func(id meeting.ID) bool {
		return (m.Round(id) != nil) == (m.Round(t.id) != nil) && (m.Election(id) != nil) == (m.Election(t.id) != nil)
	}
	return slices.ContainsFunc(selected, isSameType) && !slices.Contains(selected, t.id)
}
