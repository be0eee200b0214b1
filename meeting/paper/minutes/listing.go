package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// A Listing is a list or table from the record that the secretary can insert in
// the minutes. It is also the [meeting.EntryKey] of that passage, so the minutes
// hold each listing at most once. A [RecapLayout] can be converted to a Listing.
type Listing meeting.EntryKey

// The listings.
const (
	AgendaListing  Listing = entrykey.AgendaListing
	PresentListing Listing = entrykey.PresentListing // with spaces to sign
	ElectedListing Listing = entrykey.ElectedListing
	ActionsListing Listing = entrykey.ActionsListing // a table that replaces the actions' own passages

	DecisionsListing = Listing(entrykey.DecisionsListing) // the closing list of decisions
)

var listings = []Listing{
	AgendaListing, PresentListing, ElectedListing, ActionsListing, Listing(RecapList), Listing(RecapTable),
	DecisionsListing,
}

func isListingKey(key meeting.EntryKey) bool { return slices.Contains(listings, Listing(key)) }

// ListingEntry returns the passage of the minutes for a listing, or nil if the
// record has nothing to list. The passage never has confidential content.
//
// It appears in the minutes only after it is placed in a section; see
// [DiffMinutes]. From then on it follows the record. Marking it as omitted
// removes it from the section, unless the secretary has reworded it.
func ListingEntry(m *meeting.Meeting, l Listing) *Entry {
	e := newMinutesWriter(m, m.MinutesStyle()).minutesEntryForListing(l)
	if e.Generated == nil {
		return nil
	}
	e.GeneratedLines, e.Printed = e.generatedLines(), e.Generated
	return &e
}

// insertedListings returns the listings that the secretary has inserted in the
// minutes. Minutes that are read aloud have no spaces to sign.
func (w *writer) insertedListings() (entries []Entry) {
	for _, l := range listings {
		key := meeting.EntryKey(l)
		removed := w.M.Wording(key).Omit && len(w.M.Wording(key).Lines) == 0
		if w.M.SectionOf(key) == "" || removed || (w.forReading && l == PresentListing) {
			continue
		}
		entries = append(entries, w.minutesEntryForListing(l))
	}
	return entries
}

// minutesEntryForListing returns the passage for a listing. It reads only the
// public view, because rewording the passage would copy its words into public
// text.
func (w *writer) minutesEntryForListing(l Listing) Entry {
	public := w.Public()
	return w.newMinutesEntry(meeting.EntryKey(l), entrySource{}, func() {
		switch l {
		case AgendaListing:
			w.writeAgendaListing(public)
		case PresentListing:
			w.writeTableIfAnyRows(w.tableOfThosePresent(public))
		case ElectedListing:
			w.writeTableIfAnyRows(w.tableOfThoseElected(public))
		case ActionsListing, Listing(RecapTable):
			w.writeTableIfAnyRows(w.tableOfActions(w.actionsToList(public), l == ActionsListing))
		case DecisionsListing:
			if w.concise || !w.IsVietnamese() { // a Vietnamese full record has its own list
				w.WriteBlocks(newMinutesWriter(public, meeting.ConciseMinutes).decisionListing()...)
			}
		default:
			w.writeActionRecapList(w.actionsToList(public))
		}
	})
}

// writeTableIfAnyRows writes t without its empty columns, except a column for
// signatures. It writes nothing if t has no rows.
func (w *writer) writeTableIfAnyRows(t document.Table) {
	if len(t.Rows) > 0 {
		w.WriteBlocks(prose.WithoutEmptyColumns(t, w.Localise(prose.SignatureColumn)))
	}
}

// writeAgendaListing writes the agenda of m as a list, without the items that
// were skipped or have no heading in the minutes.
func (w *writer) writeAgendaListing(m *meeting.Meeting) {
	for _, it := range m.WithoutNumbersOf(w.itemsWithoutNumbers()).Items {
		if it.State() == meeting.ItemSkippedOver || !w.hasPrintedHeading(it) || m.IsOnlyInProgramme(it) {
			continue
		}
		w.WriteBlocks(document.Item{
			Runs:   []document.Run{{Text: name.Normalize(it.Name)}},
			Marker: strings.TrimSpace(strings.TrimSuffix(it.Heading(), it.Name)), Level: it.Level,
		})
	}
}

// tableOfThosePresent returns a table with a space to sign for each member who
// came to m, each guest, and each officer who is neither.
func (w *writer) tableOfThosePresent(m *meeting.Meeting) document.Table {
	t := w.NumberedTable(4,
		w.Column(prose.MemberColumn, 15),
		w.Column(prose.NameColumn, 15),
		document.Column{Title: w.OfficeColumnTitle(), Width: 12},
		w.Column(prose.SignatureColumn, 12),
	)
	t.Tall = prose.SignatureRowHeight

	listed := map[string]bool{}
	add := func(member string, p meeting.Person) {
		listed[name.Fold(p.Name)] = true
		prose.AddNumberedRow(&t, member, p.Name, p.Office)
	}

	for _, u := range m.Units {
		switch {
		case !prose.HasAttended(u):
			listed[name.Fold(u.Representative.Name)] = true // an office is no proof of attendance
		case name.Equal(u.Name, u.Attendee().Name) || (w.Settings.Persons && u.Substitute.IsZero()):
			add("", u.Attendee())
		default:
			add(u.Name, u.Attendee())
		}
	}

	for _, g := range prose.WithoutMembers(m, m.GuestsAttending()) {
		add("", g.Person)
	}
	for _, o := range m.Officers {
		if o.Person.Name != "" && !listed[name.Fold(o.Person.Name)] && !m.IsAway(o.Person.Name) {
			add("", o.Person)
		}
	}
	return t
}

// tableOfThoseElected returns a table with a row for each seat that an election
// of m has filled.
func (w *writer) tableOfThoseElected(m *meeting.Meeting) document.Table {
	t := document.Table{Columns: []document.Column{
		w.Column(lang.Text{"Chức danh", "Office"}, 2),
		w.Column(lang.Text{"Trúng cử", "Elected"}, 3),
	}}
	for _, election := range m.Elections {
		if election.Office == meeting.Award {
			continue
		}
		for _, winner := range m.Winners(election) {
			t.Rows = append(t.Rows, []string{election.OnPaper(), winner.Name})
		}
	}
	return t
}

// hideActionsListedInTable hides the passage of each action that the minutes
// print in an [ActionsListing]. A passage that the secretary reworded stays.
func (w *writer) hideActionsListedInTable(sections []Section) {
	_, table := FindEntry(sections, meeting.EntryKey(ActionsListing))
	if table == nil || !table.isPrinted() || w.Secrets().IsEntryConfidential(table.Key) || !w.isMinutes {
		return
	}
	inTable := map[meeting.ID]bool{}
	for _, a := range w.actionsToList(w.Public()) {
		inTable[a.ID] = true
	}
	for _, s := range sections {
		for i := range s.Entries {
			if e := &s.Entries[i]; e.action != nil && inTable[e.action.ID] && !e.isReworded() {
				e.hidden = true
			}
		}
	}
}
