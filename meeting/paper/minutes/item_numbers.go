package minutes

import (
	"slices"

	"thuky/meeting"
)

// Numbered returns a view of m whose agenda items have the numbers that its minutes print.
// Vietnamese minutes give none to a welcome or a break. Use the view only to read numbers and headings.
func Numbered(m *meeting.Meeting) *meeting.Meeting {
	return newMinutesWriter(m, m.MinutesStyle()).numbered()
}

// numbered returns a view of the meeting whose agenda items are numbered as in the minutes.
func (w *writer) numbered() *meeting.Meeting {
	if w.numberedView == nil {
		w.numberedView = w.M.WithoutNumbersOf(w.itemsWithoutNumbers())
	}
	return w.numberedView
}

// itemsWithoutNumbers returns the items whose numbers Vietnamese minutes pass on, so that they have
// no gap. Those are welcomes and breaks and, once it is too late to take them, any other items of
// a plain agenda that are not printed. English minutes keep the agenda's numbers.
func (w *writer) itemsWithoutNumbers() (omitted []meeting.ID) {
	if !w.IsVietnamese() {
		return nil
	}
	m, mayHaveGap := w.Public(), w.M.IsEnteredAfterMeeting()
	for _, it := range m.Items {
		heading := meeting.HeadingKey(meeting.ItemSection(it.ID))
		// A heading that the secretary reworded with its number keeps that number.
		wasNumbered := w.WasRewordedFrom(heading, ". "+it.Name)
		isUnnumbered := it.Slot.ProgrammeOnly && it.ShownNumber() == "" && !wasNumbered
		if isUnnumbered || w.M.IsOnlyInProgramme(it) {
			omitted = append(omitted, it.ID)
		}
		mayHaveGap = mayHaveGap || (len(it.Spans) == 0 && !it.Slot.ProgrammeOnly)
	}
	isRetyped := func(it *meeting.Item) bool { return w.isTypedOver(meeting.HeadingKey(meeting.ItemSection(it.ID))) }
	isPlain := !m.HasCustomAgendaNumbering() && !m.PrintsAsTyped() && !slices.ContainsFunc(m.Items, isRetyped)
	if !mayHaveGap || !isPlain || m.Phase() != meeting.Ended {
		return omitted
	}
	trial := newWriterInMode(m, modeFor(m.MinutesStyle()))
	trial.onlyItems, trial.numberedView = true, m
	for _, s := range trial.buildSections() {
		if s.Item != nil && s.Entries[0].hidden {
			omitted = append(omitted, s.Item.ID)
		}
	}
	return omitted
}

// itemNumber returns the words by which a sentence of the minutes refers to an item.
func (w *writer) itemNumber(it *meeting.Item) string {
	return w.numbered().ItemNumberOrQuotedName(w.numbered().Item(it.ID))
}
