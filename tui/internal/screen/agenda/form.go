package agenda

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Form returns a form that edits the agenda as one line per item, before
// the meeting. It asks before it drops an item that has a note or motions.
func Form(c *ui.Context) *dialog.Form {
	field := dialog.Field{
		Label:     text.AgendaLabel,
		Value:     strings.Join(ui.Labels(c.Meeting.Items, formatItemLine), "\n"),
		Lines:     13,
		Tabular:   true,
		Private:   true,
		Hint:      c.T(text.AgendaTip),
		FormatRow: normalisePastedItem,
	}
	form := c.NewForm(text.Capitalise(c.T(text.AgendaList)), []dialog.Field{field},
		func(v []string) (meeting.Body, error) {
			items, err := Parse(ui.NonBlankLines(v[0]), c.Meeting.Items, c.NewID)
			return meeting.AgendaPlanned{Items: items}, err
		})
	return form.WithDraft(ui.AgendaDraftKey, c.Draft(ui.AgendaDraftKey)).AcceptUnchanged(true).
		ConfirmWith(func(submitted request.Request) request.Request {
			record := submitted.(ui.Record)
			record.DraftKey = ui.AgendaDraftKey
			planned := record.Body.(meeting.AgendaPlanned).Items
			dropped := slices.DeleteFunc(slices.Clone(c.Meeting.Items), func(it *meeting.Item) bool {
				return slices.ContainsFunc(planned, func(n meeting.NewItem) bool { return n.ID == it.ID })
			})
			return confirmItemRemoval(c, dropped, record)
		})
}

// confirmItemRemoval returns record, which removes items. If any of them has a
// note or motions, it returns a request to confirm their loss instead.
func confirmItemRemoval(c *ui.Context, items []*meeting.Item, record ui.Record) request.Request {
	var losses []string
	for _, it := range items {
		if it.Note != "" {
			losses = append(losses, c.T(text.ItemLosesNote, it.Name))
		}
		for _, motion := range it.Submissions {
			losses = append(losses, c.T(text.ItemLosesMotion, it.Name, motion.Question))
		}
	}
	if losses == nil {
		return record
	}
	losses = append(losses, "", c.T(text.ItemLossAdvice))
	return ui.OpenDialog{
		Dialog: dialog.NewConfirm(c.Clock, c.T(text.ItemLossTitle), losses, c.T(text.RemoveYes), record),
	}
}

// formatItemLine returns the line of the agenda form for an item.
func formatItemLine(it *meeting.Item) string {
	return strings.TrimSpace(strconv.Itoa(it.Minutes) + " | " + it.Name + " | " + it.Who)
}

// itemNumberPattern matches the number or bullet, such as "1. " or "2) ",
// before an item of a pasted agenda.
var itemNumberPattern = lazy.Regexp(`^(\d{1,3}[.)]|[-•*+])\s+`)

// normalisePastedItem converts a pasted line to a line of the agenda form. It
// removes the item's number, and adds a duration of ten minutes if the line has
// none.
func normalisePastedItem(line string) string {
	line = itemNumberPattern().ReplaceAllString(line, "")
	if _, err := Parse([]string{line}, nil, func() meeting.ID { return "" }); err != nil {
		return "10 | " + line
	}
	return line
}

// Parse parses one item per line. A line that repeats or rewords a known
// item keeps that item's ID, and so its note and motions.
func Parse(lines []string, known []*meeting.Item, newID func() meeting.ID) ([]meeting.NewItem, error) {
	items := make([]meeting.NewItem, len(lines))
	for i, line := range lines {
		// An unchanged line is not parsed, because its name may contain a bar.
		if at := slices.IndexFunc(known, func(it *meeting.Item) bool { return formatItemLine(it) == line }); at >= 0 {
			items[i] = meeting.NewItem{Name: known[at].Name, Who: known[at].Who, Minutes: known[at].Minutes}
			continue
		}
		cells := append(ui.ColumnSeparator().Split(line, 3), "", "")
		minutes, err := ui.ParseInt(strings.TrimSpace(strings.TrimRight(cells[0], "'′ phútmines.")))
		if err != nil || minutes < 0 || cells[1] == "" {
			return nil, &meeting.Refusal{Why: text.ErrItemLine, Details: []any{i + 1, line}}
		}
		items[i] = meeting.NewItem{Name: cells[1], Who: cells[2], Minutes: minutes}
	}
	for i, old := range matchItems(items, known) {
		item := &items[i]
		if old == nil {
			item.ID, item.Part = newID(), meeting.PartOf(item.Name)
			continue
		}
		item.ID, item.Part = old.ID, old.Part
		if old.Part == meeting.PartOf(old.Name) { // the type was guessed from the name, so guess again
			item.Part = meeting.PartOf(item.Name)
		}
	}
	return items, nil
}

// matchItems returns, for each edited item, the known item that it continues,
// or nil. Equal names match first, then the most similar of the remaining ones.
func matchItems(edited []meeting.NewItem, known []*meeting.Item) []*meeting.Item {
	matches, unmatched := make([]*meeting.Item, len(edited)), slices.Clone(known)
	for i, item := range edited {
		if at := slices.IndexFunc(unmatched, func(it *meeting.Item) bool { return it.Name == item.Name }); at >= 0 {
			matches[i] = unmatched[at]
			unmatched = slices.Delete(unmatched, at, at+1)
		}
	}
	words := make([][]string, len(edited))
	for i, item := range edited {
		words[i] = strings.Fields(name.Search(item.Name))
	}
	for _, old := range unmatched {
		oldWords := strings.Fields(name.Search(old.Name))
		best, bestShared := -1, 0
		for i := range edited {
			if shared := rewordingScore(oldWords, words[i]); matches[i] == nil && shared > bestShared {
				best, bestShared = i, shared
			}
		}
		if best >= 0 {
			matches[best] = old
		}
	}
	return matches
}

// rewordingScore returns the number of words in the shorter of two names if the
// longer has them all, allowing a typing slip in each. Otherwise it returns 0:
// "Report of the youth committee" does not reword "Report of the finance
// committee".
func rewordingScore(a, b []string) int {
	if len(b) < len(a) {
		a, b = b, a
	}
	for _, word := range a {
		if !slices.ContainsFunc(b, func(other string) bool { return name.Slipped(other, word) }) {
			return 0
		}
	}
	return len(a)
}
