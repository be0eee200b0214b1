package editorpane

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
)

// A place is the agenda item in which the secretary is working. The text cursor and a search
// result set it, as does the selection on the agenda of a page. The screens follow it.
type place struct {
	item meeting.ID // empty if the secretary is in no item
	seq  uint64     // the last event when the secretary was there
}

// CurrentItem returns the item in which the secretary is working, or the running item if the
// meeting has moved on since. If there is neither, it returns the item that began last, or nil.
func (e *Editor) CurrentItem(m *meeting.Meeting) *meeting.Item {
	running := m.RunningItem()
	movesOn := func(s meeting.Step) bool {
		return s.Body == meeting.ItemBegun{Item: running.ID} || (!m.HasOpenAgenda() && m.StartsBusiness(s.Body))
	}
	if running != nil && slices.ContainsFunc(m.Trail()[min(e.place.seq, m.Head().Seq):], movesOn) {
		return running
	}
	if it := cmp.Or(m.Item(e.place.item), running); it != nil {
		return it
	}
	return lastItemIn(m, m.InForce())
}

// CurrentSection returns the section of [Editor.CurrentItem], or else that of other business.
func (e *Editor) CurrentSection(m *meeting.Meeting) meeting.SectionID {
	if it := e.CurrentItem(m); it != nil {
		return meeting.ItemSection(it.ID)
	}
	return meeting.OtherSection
}

// lastItemIn returns the last item of m that one of steps began or wrote in, or nil.
func lastItemIn(m *meeting.Meeting, steps []meeting.Step) *meeting.Item {
	for _, s := range slices.Backward(steps) {
		begun, _ := s.Body.(meeting.ItemBegun)
		edit, _ := s.Body.(meeting.MinutesEdited)
		if it := m.Item(cmp.Or(begun.Item, lastItemEdited(m, edit))); it != nil {
			return it
		}
	}
	return nil
}

// lastItemEdited returns the last item of m to which edit gave a heading or text, or "".
func lastItemEdited(m *meeting.Meeting, edit meeting.MinutesEdited) meeting.ID {
	for _, heading := range slices.Backward(edit.Headings) {
		if !heading.Removed {
			return heading.Item
		}
	}
	for _, entry := range slices.Backward(edit.Entries) {
		if item := m.SectionOf(entry.Key).AgendaItemID(); item != "" {
			return item
		}
	}
	return ""
}

// RestorePlace returns to the item in which the secretary last wrote, if m is a page that has begun.
func (e *Editor) RestorePlace(m *meeting.Meeting) {
	if m.HasOpenAgenda() && m.Phase() != meeting.Planned {
		e.place = place{ui.OrZero(lastItemIn(m, m.Trail())).ID, m.Head().Seq}
	}
}

// followCursor makes the cursor's item the current one.
func (e *Editor) followCursor() {
	e.place = place{e.buffer.MinutesEntryAtCursor().Section.AgendaItemID(), e.loaded.seq}
}

// GoToFinding makes the item of the search result f the current one, if it has an item.
func (e *Editor) GoToFinding(c *ui.Context, f search.Finding) {
	item := itemOfFinding(c.Meeting, f)
	if e.editing {
		e.StartEditing(c, ui.EditMinutes{Section: meeting.ItemSection(item), Entry: f.Entry})
	} else if item != "" {
		e.place = place{item, c.Meeting.Head().Seq}
	}
}

// itemOfFinding returns the item under which m has the search result f, or "" if there is none.
func itemOfFinding(m *meeting.Meeting, f search.Finding) meeting.ID {
	if d := m.Decision(f.ID); d != nil {
		return d.Item
	}
	for _, a := range m.Actions {
		if a.ID == f.ID {
			return cmp.Or(a.Item, ui.OrZero(m.Decision(a.Decision)).Item)
		}
	}
	for _, s := range m.Speeches {
		if s.ID == f.ID {
			return s.Item
		}
	}
	return ui.OrZero(m.Item(f.ID)).ID
}

// followPlace selects the current item on the wrapped screen. On the agenda of a page, an item
// that the secretary has selected becomes the current one.
func (s *Screen) followPlace(c *ui.Context) {
	e, m := s.editor, c.Meeting
	if s.followed != e.place && m.Item(e.place.item) != nil { // a new heading has no item until it is saved
		ui.Seek(s.browse, m, search.Finding{Kind: search.FoundItem, ID: e.place.item})
		s.followed = e.place
	}
	s.browse.Refresh(c)
	if s.number != ui.AgendaScreen || e.editing || !m.HasOpenAgenda() {
		return
	}
	if selected := s.browse.EditTarget(c).Section.AgendaItemID(); selected != e.place.item {
		e.place = place{selected, m.Head().Seq}
		s.followed = e.place
	}
}
