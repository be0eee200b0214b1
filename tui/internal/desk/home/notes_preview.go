package home

import (
	"cmp"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/notestext"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/sheetview"
)

// notesPreview is a dialog that shows each line of notes with its role and what it would
// record. The user corrects the roles, and then opens the notes as a page.
type notesPreview struct {
	sheetview.Roles

	notes notes
	day   time.Time // as the user gave it
	read  func() (notesPage, error)
	back  request.Request // the result of Esc

	page notesPage // the latest that could be read
	err  error     // why the present roles cannot be read
}

// roleKeys maps each key to the role that it gives. The keys 0 to 4 are as for an agenda.
var roleKeys = map[string]notestext.Role{
	"1": notestext.Item, "2": notestext.Subheading, "3": notestext.Subheading, "4": notestext.Text,
	"5": notestext.Decision, "ctrl+k": notestext.Decision, "6": notestext.Action, "ctrl+d": notestext.Action,
	"7": notestext.Present, "8": notestext.Away, "9": notestext.Title,
	"0": notestext.LeftOut, "-": notestext.LeftOut, "delete": notestext.LeftOut,
}

// Update implements [dialog.Dialog].
func (p *notesPreview) Update(f widget.Frame, msg tea.Msg) (done bool, _ request.Request) {
	press, isKey := msg.(tea.KeyPressMsg)
	key := press.String()
	switch role, isRole := roleKeys[key]; {
	case !isKey:
	case key == "esc" && p.IsSelecting:
		p.MoveTo(p.Cursor)
	case key == "esc":
		return true, p.back
	case (key == "enter" || key == "ctrl+s") && p.err == nil:
		return true, p.page.create
	case isRole:
		p.IsSelecting = false
		return false, p.setRole(role)
	default:
		p.Navigate(key, len(p.notes.draft.Lines), func(i int) bool { return p.describe(f, i).Doubt != "" })
	}
	return false, nil
}

// setRole assigns a role to the selected lines. To make actions from the first row of a table, it
// instead returns a request that asks for the columns.
func (p *notesPreview) setRole(role notestext.Role) request.Request {
	first, last := p.Selection()
	if table, ok := p.notes.draft.TableAt(first); ok && role == notestext.Action {
		accept := func(chosen label.ActionTable) request.Request {
			return request.Call(func() {
				p.notes.draft.ConfirmTable(first, chosen)
				p.reread()
			})
		}
		return ui.WithContext(func(c *ui.Context) request.Request { return ui.ConfirmColumns(c, table, accept) })
	}
	p.notes.draft.SetRole(first, last, role)
	p.reread()
	return nil
}

// reread reads the page with the present roles.
func (p *notesPreview) reread() {
	page, err := p.read()
	if err == nil {
		p.page = page
	}
	p.err = err
}

// Traits implements [dialog.Dialog].
func (*notesPreview) Traits() dialog.Traits { return dialog.Traits{CollectsAnswers: true} }

// Line implements [dialog.Dialog]. Characters are commands.
func (*notesPreview) Line(bool) (dialog.Line, bool) { return dialog.Line{}, false }

// Describe implements [dialog.Dialog]. Nothing is saved until the notes are opened as a page.
func (*notesPreview) Describe() dialog.Content {
	return dialog.Content{Title: dialog.OtherTitle, HasUndraftedInput: true}
}

// Keys implements [dialog.Dialog]. It offers Enter only if the roles can be read.
func (p *notesPreview) Keys() (next dialog.Key, all []dialog.Key) {
	all = []dialog.Key{
		{Name: "esc", Description: text.NotesRedate},
		{Name: sheetview.SelectKey, Description: text.KeyAgendaSelect, InFooter: true},
		{Name: "n", Description: text.KeyCheck},
	}
	if p.err != nil {
		return dialog.Key{}, all
	}

	next = dialog.Key{Name: "enter", Description: text.NotesOpen}
	return next, append([]dialog.Key{next}, all...)
}

// View implements [dialog.Dialog].
func (p *notesPreview) View(f widget.Frame) (string, *tea.Cursor) {
	info, sheet := p.page.m.Info, p.Sheet(f, len(p.notes.draft.Lines))
	sheet.Title = ui.JoinParts(f.T(text.NotesTitle), text.FormatDateWithWeekday(f.Lang, info.Locale, info.Start))
	sheet.Notes = []string{f.T(text.NotesProse)}
	sheet.Footer = p.Footer(f, p.describe(f, p.Cursor), p.summary(f))
	sheet.AddColumn(f, text.NotesRecordedColumn, sheet.Widths[1]*2/5)
	sheet.Row = func(index int) (int, []sheetview.Cell) {
		line := p.describe(f, index)
		cells := p.Cells(f, index, line)
		if reading := cmp.Or(line.Remark, line.Doubt); reading != "" {
			cells = append(cells, sheetview.Cell{Text: reading, Style: f.Theme.Dim})
		}
		return line.Number, cells
	}
	return sheet.Draw(f), nil
}

// summary counts what the page records. It warns if the notes overrule the user's date.
func (p *notesPreview) summary(f widget.Frame) sheetview.Summary {
	m, warning := p.page.m, p.notes.dropped[f.Lang]
	if m.Info.Locale.Date(m.Info.Start) != m.Info.Locale.Date(p.day) {
		warning = strings.TrimSpace(f.T(text.NotesOtherDay) + " " + warning)
	}
	titled := slices.DeleteFunc(slices.Clone(m.Items), func(it *meeting.Item) bool { return it.Untitled })
	return sheetview.Summary{
		Counts: f.T(text.NotesCounts,
			len(titled), len(m.Units), len(m.Decisions), len(m.Actions), len(p.page.Private)),
		Warning: warning, Err: p.err, Hints: text.NotesRoleHints,
	}
}

// describe returns the line with the given index, with what the page records for it.
func (p *notesPreview) describe(f widget.Frame, index int) sheetview.RoleLine {
	l, m, placed := p.notes.draft.Lines[index], p.page.m, p.page.Lines[index]
	line := sheetview.RoleLine{
		Number: index + 1, Role: text.NotesRoles[l.Role], Text: l.Words(),
		Faint: l.Role == notestext.LeftOut || l.Role == notestext.Private, Remark: recordedAs(f, m, placed.Key),
	}
	if f.HidesNotes && label.IsPrivate(l.Source) {
		line.Text = "// …"
	}
	doubts := label.Doubtful(m, placed.Key.Detail(), placed.Text)
	switch missed := label.NotPeople(m, placed.Key.Detail(), placed.Text); {
	case l.MayBeItem:
		line.Doubt = f.T(text.NotesMayBeItem)
	case missed != nil:
		line.Doubt = f.T(text.NotesNotCounted, strings.Join(missed, "; "))
	case mayHideNames(m.DetailLine(placed.Key), placed.Text):
		line.Doubt = f.T(text.NotesOnePerson)
	case doubts != nil:
		line.Doubt = f.T(text.PersonDoubtful, strings.Join(doubts, "; "))
	case l.HasProposedColumns():
		line.Doubt = f.T(text.TableConfirm)
	case l.Role.IsRecorded() && line.Remark == "" && placed.Key.DecisionID() == "":
		line.Doubt = f.T(text.NotesOnlyText)
	}
	return line
}

// mayHideNames reports whether a list item was read as one person with an unfamiliar office,
// which may really be further names.
func mayHideNames(stated meeting.DetailLine, line string) bool {
	hasOddOffice := func(p meeting.NamedPerson) bool {
		return p.Person.Office != "" && !roster.IsOffice(p.Person.Office)
	}
	return label.Detail(line) == "" && strings.Contains(line, ",") && slices.ContainsFunc(stated.People, hasOddOffice)
}

// recordedAs returns the people, dates or place that m records for the entry with the given
// key, or "" if there are none.
func recordedAs(f widget.Frame, m *meeting.Meeting, key meeting.EntryKey) string {
	date := func(day string) string { return text.FormatISODate(m.Info.Locale, day) }
	for _, a := range m.Actions {
		if meeting.ActionKey(a.ID) == key {
			return ui.JoinParts(cmp.Or(a.Owner, f.T(text.LineNoOwner)), date(a.Due))
		}
	}
	stated := m.DetailLine(key)
	names := slice.Map(stated.People, func(p meeting.NamedPerson) string { return p.Person.Name })
	if stated.Count.Present > 0 && len(names) == 0 {
		return f.T(text.NotesNumberPresent, stated.Count.Present)
	}
	return ui.JoinParts(strings.Join(names, ", "), date(stated.Value), date(stated.Next.Date), stated.Next.Time)
}

// HasPrivateText implements [ui.FilePreview]. The room reads no minutes unasked.
func (*notesPreview) HasPrivateText() bool { return true }
