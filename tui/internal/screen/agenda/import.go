package agenda

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/agendatext"
)

// An Import is an agenda that was read from a text, with the secretary's changes to its rows.
type Import struct {
	agendatext.Agenda

	// Unasked is true if nobody reviews the rows. The elections of the meeting type then keep
	// their seats; see [meeting.Meeting.GuessPlan].
	Unasked bool

	edits []rowEdit
	seats map[string]int // by the name of the election
}

// A rowEdit replaces some rows of an [Import] with others. The meeting may not exist yet, so
// these rows have an Offer in place of a Title, and a [lineID] as their Item.
type rowEdit struct{ old, rows []meeting.Placement }

// lineID stands for the item on the line with the given index.
func lineID(line int) meeting.ID { return meeting.ID(strconv.Itoa(line)) }

// A replacement is the agenda that an [Import] produces for one meeting.
type replacement struct {
	items     []meeting.NewItem
	outline   []meeting.AgendaLine
	rows      []meeting.Placement // in the form of a rowEdit
	seats     map[string]int      // of every election in rows that has any
	renamings []meeting.Body      // see Meeting.EventsToNameAwards
}

// replacementIn matches the items to those of m, guesses their rows, and applies the edits.
func (a Import) replacementIn(m *meeting.Meeting, newID func() meeting.ID) replacement {
	r := replacement{seats: map[string]int{}}
	for _, it := range a.Items {
		joined := it.Name + " | " + it.Lead // the bar may be part of an existing name
		if slices.ContainsFunc(m.Items, func(known *meeting.Item) bool { return known.Name == joined }) {
			it.Name, it.Lead = joined, ""
		}
		r.items = append(r.items, meeting.NewItem{Name: it.Name, Who: it.Lead, Minutes: it.Minutes})
		r.outline = append(r.outline, it.AgendaLine)
	}
	assignItemIDsAndTypes(r.items, r.outline, m.Items, newID)
	if m.HasOpenAgenda() {
		return r
	}
	a.guessRows(m, &r)
	for _, e := range a.edits {
		r.rows = meeting.WithRowsReplaced(r.rows, e.old, e.rows)
	}
	r.rows = a.possibleRows(r.rows)
	for _, p := range r.rows {
		if _, isKnown := r.seats[p.Offer]; p.OffersElection() && !isKnown {
			if seats, ok := knownSeats(m, p.Offer); ok {
				r.seats[p.Offer] = seats
			}
		}
	}
	maps.Copy(r.seats, a.seats)
	return r
}

// guessRows sets the rows of r from the names of its items, and notes the seats of the existing elections.
func (a Import) guessRows(m *meeting.Meeting, r *replacement) {
	guess := m.ProposeRows
	if a.Unasked {
		guess = m.GuessPlan
	}
	items, outline, owners := a.withCellLinesAsItems(m, r.items, r.outline)
	rows := underOwners(guess(items, outline), owners)
	r.renamings = slices.DeleteFunc(m.EventsToNameAwards(items, outline), func(b meeting.Body) bool {
		return !slices.ContainsFunc(rows, func(p meeting.Placement) bool { return p.Title == meeting.FieldID(b, "ID") })
	})
	for _, p := range rows {
		if t := m.Title(p.Title); t != nil {
			p.Title, p.Offer, r.seats[t.Name] = "", t.Name, t.Rule.Quota
		}
		at := slices.IndexFunc(r.items, func(n meeting.NewItem) bool { return n.ID == p.Item })
		r.rows = append(r.rows, p.Under(lineID(a.Items[at].Line)))
	}
}

// knownSeats returns the seats of an election that the secretary already has, or that needs no number.
func knownSeats(m *meeting.Meeting, election string) (seats int, ok bool) {
	if t := ownElection(m, election); t != nil {
		return t.Rule.Quota, true
	}
	return m.ImpliedSeats(election)
}

// possibleRows returns rows in the order of the agenda. It omits those whose line is no item,
// and nominations that lead to no vote.
func (a Import) possibleRows(rows []meeting.Placement) (possible []meeting.Placement) {
	for _, it := range a.Items {
		for _, p := range rows {
			isItsVote := func(v meeting.Placement) bool { return v.Part == meeting.Balloting && v.Offer == p.Offer }
			if p.Item == lineID(it.Line) && (p.Part != meeting.Nomination || slices.ContainsFunc(rows, isItsVote)) {
				possible = append(possible, p)
			}
		}
	}
	return possible
}

// Payloads returns the event payloads that replace the agenda of m, and the existing items that
// they remove. It returns no payloads if nothing would change.
//
// The paragraphs that the secretary chose for the minutes become the item's text there, unless she
// has already typed some.
func (a Import) Payloads(m *meeting.Meeting, newID func() meeting.ID) (bodies []meeting.Body, dropped []*meeting.Item) {
	r := a.replacementIn(m, newID)
	bodies = m.AgendaReplacementPayloads(r.items, r.outline)
	if changes := len(bodies) + len(a.edits) + len(a.seats); changes > 0 && !m.HasOpenAgenda() {
		bodies = meeting.AsOneAction(slices.Concat(bodies, a.planPayloads(m, r, newID), r.renamings)...)
	}
	bodies = append(bodies, a.slotPayloads(m, r.items, len(bodies) > 0)...)
	for i, it := range a.Items {
		if old := m.Item(r.items[i].ID); len(it.Text) > 0 && (old == nil || !m.HasTypedText(old)) {
			bodies = append(bodies, meeting.ItemNoted{Item: r.items[i].ID, Note: strings.Join(it.Text, "\n")})
		}
	}
	return bodies, slices.DeleteFunc(slices.Clone(m.Items), func(it *meeting.Item) bool {
		return slices.ContainsFunc(r.items, func(n meeting.NewItem) bool { return n.ID == it.ID })
	})
}

// planPayloads returns the event payloads that give the new items of m their rows and elections.
func (a Import) planPayloads(m *meeting.Meeting, r replacement, newID func() meeting.ID) []meeting.Body {
	var rows []meeting.Placement
	for _, p := range r.rows {
		at := slices.IndexFunc(a.Items, func(it agendatext.Item) bool { return lineID(it.Line) == p.Item })
		rows = append(rows, p.Under(r.items[at].ID))
	}
	bodies := m.EventsToSetPlan(rows, r.seats, newID)
	for i, b := range bodies {
		if placed, ok := b.(meeting.BusinessPlaced); ok && len(a.edits)+len(a.seats) == 0 {
			placed.With = true // a guess is never refused
			bodies[i] = placed
		}
	}
	return bodies
}
