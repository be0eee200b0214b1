package screen

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/dialog"
	"thuky/tui/text"
)

// agendaKey is under which an agenda is kept while it is typed.
const agendaKey = "agenda"

// agendaForm has the agenda edited as lines, before the meeting.
func (c *Context) agendaForm() dialog.Dialog { return c.AgendaForm("") }

// AgendaForm is that form, with what was pasted, if anything, in place of the agenda.
func (c *Context) AgendaForm(pasted string) dialog.Dialog {
	var lines []string
	for _, it := range c.M.Items {
		lines = append(lines, strconv.Itoa(it.Minutes)+" | "+it.Name+" | "+it.Who)
	}
	field := dialog.Field{
		Label: text.AgendaLabel, Value: strings.Join(lines, "\n"), Lines: 13, Table: true, Hint: c.T(text.AgendaTip), Row: itemLine,
	}
	return c.form(text.Capital(c.T(text.AgendaList)), []dialog.Field{field}, func(v []string) (meeting.Body, error) {
		known := make([]meeting.NewItem, len(c.M.Items))
		for i, it := range c.M.Items {
			known[i] = it.NewItem
		}
		items, err := readAgenda(filled(v[0]), known, c.NewID)
		return meeting.AgendaPlanned{Items: items}, err
	}).Keep(agendaKey, c.Draft(agendaKey)).Proposed(true).Pasted(pasted)
}

// itemNumber stands before an item of an agenda that was written for people: "1. ", "2) ", a bullet.
var itemNumber = lazy.Regexp(`^(\d{1,3}[.)]|[-•*+])\s+`)

// itemLine is a pasted line without its number; where it has no minutes, ten are proposed.
func itemLine(line string) string {
	line = itemNumber().ReplaceAllString(line, "")
	if _, err := readAgenda([]string{line}, nil, func() meeting.ID { return "" }); err != nil {
		return "10 | " + line
	}
	return line
}

// columns part what a line says of a thing: as they are typed, or come out of a spreadsheet.
var columns = lazy.Regexp(`\s*[|\t]\s*`)

// readAgenda reads an item a line. One of a name that is known is that one; what part another is, its name tells.
func readAgenda(lines []string, known []meeting.NewItem, id func() meeting.ID) (items []meeting.NewItem, err error) {
	known = slices.Clone(known)
	for i, line := range lines {
		parts := append(columns().Split(line, 3), "", "")
		minutes, err := number(strings.TrimSpace(strings.TrimRight(parts[0], "'′ phútmines.")))
		if err != nil || minutes < 0 || parts[1] == "" {
			return nil, &meeting.Refusal{Why: text.ErrItemLine, Details: []any{i + 1, line}}
		}
		n := meeting.NewItem{Part: meeting.PartOf(parts[1])}
		if at := slices.IndexFunc(known, func(it meeting.NewItem) bool { return it.Name == parts[1] }); at >= 0 {
			n = known[at]
			known = slices.Delete(known, at, at+1)
		} else {
			n.ID = id()
		}
		n.Name, n.Minutes, n.Who = parts[1], minutes, parts[2]
		items = append(items, n)
	}
	return items, nil
}
