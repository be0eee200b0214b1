package dialog

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/widget/request"
)

// A ListPasted request reports that a list was pasted where only one name fits.
// The dialog stays open and unchanged. The application offers the names, and calls
// Choose with the one that the user picks.
type ListPasted struct {
	Rows   []string // each has its cells separated by " | "
	Choose func(name string)
}

// IsRequest implements [request.Request].
func (ListPasted) IsRequest() {}

// OnList sets the result of the picker if a list of names is pasted into it. Each
// row has its cells separated by " | ". OnList returns p.
func (p *Pick) OnList(result func(rows []string) request.Request) *Pick {
	p.onList = result
	return p
}

// pastedList returns the rows of msg if it pastes a list where d takes names, and
// otherwise nil. Line breaks separate the rows. In a single line, semicolons do.
func pastedList(d Dialog, msg tea.Msg) []string {
	paste, ok := msg.(tea.PasteMsg)
	if !ok || !d.Traits().TakesNames {
		return nil
	}
	content := cleanPaste(paste.Content)
	if p, ok := focusedIn(d).(*Pick); ok && p.openedByLetter { // on Windows, that letter began the paste
		content = p.filter.state().value + content
	}
	separator := "\n"
	if !strings.Contains(strings.TrimSpace(content), separator) {
		separator = ";"
	}
	rows := PastedRows(content, separator)
	_, isPicker := focusedIn(d).(*Pick)
	hasColumns := isPicker && strings.Contains(strings.TrimSpace(content), "\t")
	if len(rows) < 2 && !hasColumns {
		return nil
	}
	return rows
}

// PastedRows splits pasted text at separator, and drops the empty rows. Each row has its cells
// separated by " | ".
func PastedRows(pasted, separator string) []string {
	rows := strings.Split(tabsToBars.Replace(cleanPaste(pasted)), separator)
	for i, row := range rows {
		rows[i] = name.Normalize(row)
	}
	return slices.DeleteFunc(rows, func(row string) bool { return strings.Trim(row, " |") == "" })
}

// offerList handles a list that was pasted where d takes names. Like Update, it
// returns whether d should close and the request to carry out.
func offerList(d Dialog, rows []string) (done bool, _ request.Request) {
	if err := checkSize(strings.Join(rows, "\n"), maxListChars); err != nil {
		return false, PasteRejected{err}
	}
	if p, ok := focusedIn(d).(*Pick); ok {
		return p.offerList(rows)
	}
	return FormIn(d).offerList(rows) // no other dialog takes names
}

func (p *Pick) offerList(rows []string) (done bool, _ request.Request) {
	if p.onList != nil {
		return true, p.onList(rows)
	}
	return false, ListPasted{rows, func(chosen string) {
		p.filter.setValue("")
		p.editFilter(tea.PasteMsg{Content: chosen})
	}}
}

func (fm *Form) offerList(rows []string) (done bool, _ request.Request) {
	insert := func(text string) {
		fm.failure, fm.cancelPending = formError{}, false
		fm.applyInputToFocusedField(tea.PasteMsg{Content: text})
	}
	switch field := fm.fields[fm.focus]; {
	case field.Names.OnList != nil:
		return true, field.Names.OnList(fm.values(), rows)
	case field.Names.IsList:
		insert(strings.Join(rows, ", "))
		return false, nil
	}
	return false, ListPasted{rows, func(chosen string) {
		fm.selected = true
		insert(chosen)
	}}
}
