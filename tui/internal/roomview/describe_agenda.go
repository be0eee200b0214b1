package roomview

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/text"
)

// itemPicture returns the slide for the running agenda item, with its presenter. If the item is
// about to adopt the agenda or elect the tellers, the slide lists them.
func (n pictureBuilder) itemPicture(it *meeting.Item) Picture {
	p := Picture{State: "item", Sentence: itemTitle(it)}
	if parent := n.M.Parent(it); parent != nil {
		p.Heading = itemTitle(parent)
	}
	switch {
	case n.M.InClosedSession():
		p.Details = []string{name.Capitalise(n.T(text.ClosedSessionName))}
		return p
	case n.M.ItemHas(it, meeting.Tellers) && len(n.tellers()) > 0:
		p = Picture{State: p.State, Heading: p.Sentence, Rows: n.tellerRows()}
	case AdoptsAgenda(n.M, it):
		p = n.agendaPicture(p.State)
	case n.M.ItemHas(it, meeting.NewHeads): // its presenter would be taken for the new head
	default:
		p.Details = n.presenterLines(it)
	}
	return n.withInterestedMembers(p, n.M.Interested())
}

// AdoptsAgenda reports whether the item is about to adopt the agenda, which its slide then lists.
func AdoptsAgenda(m *meeting.Meeting, it *meeting.Item) bool {
	return meeting.MatterOf(m.Proposed(it)) == meeting.OwnAgenda
}

// itemTitle returns the name of an item without a final colon or semicolon, which leads to the
// secretary's next line.
func itemTitle(it *meeting.Item) string { return strings.TrimRight(it.Name, ":; ") }

// presenterLines returns the name and the office of the person who presents an item. Words that
// may not name a person stay as the secretary wrote them. It leaves out what the item's title says.
func (n pictureBuilder) presenterLines(it *meeting.Item) []string {
	lead := n.M.LeadOf(it)
	person, isKnown := n.M.ExpectedPresenter(it)
	switch typed := who.Person(n.M, lead); {
	case typed.Name != "" && typed.Honorific != "":
		person = n.inFull(typed)
	case isKnown && person.Name != "":
		person = n.inFull(person)
	default:
		person = meeting.Person{}
		person.Name, person.Office, _ = strings.Cut(lead, ", ")
	}

	var lines []string
	if person.Name != "" && !mentions(it.Name, person.Name) {
		lines = append(lines, name.Capitalise(person.Called()))
	}
	if !mentions(it.Name, person.Office) {
		lines = append(lines, name.Capitalise(person.Office))
	}
	return lines
}

// agendaPicture returns the slide with the whole agenda, which opens at the running item.
func (n pictureBuilder) agendaPicture(state string) Picture {
	p := Picture{
		State: state, Overline: name.Capitalise(text.FormatLongDate(n.Lang, n.Locale, n.M.Info.Start)),
		Heading: n.T(text.RoomAgenda), Rows: n.agendaRows(),
	}
	p.FirstRow = max(0, slices.IndexFunc(p.Rows, func(r Row) bool { return r.Tone == Honour }))
	return p
}

// agendaRows returns a row for each main item of the agenda that is not left out, with its number
// in the minutes.
func (n pictureBuilder) agendaRows() (rows []Row) {
	var running meeting.ID // a main item also runs during its sub-items
	for it := n.M.RunningItem(); it != nil; it = n.M.Parent(it) {
		running = it.ID
	}

	for _, it := range minutes.Numbered(n.M).Items {
		if it.Level <= 1 && !it.Skipped && !it.Untitled && !n.M.IsOmittedFromMinutes(it) {
			row := Row{Mark: strings.TrimSuffix(it.ShownNumber(), "."), Name: PreventBadBreaks(itemTitle(it))}
			if it.ID == running {
				row.Tone = Honour
			}
			rows = append(rows, row)
		}
	}
	return rows
}
