package attendance

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// MemberListForm returns a form that adds members from typed lines or rows
// pasted from a spreadsheet.
func MemberListForm(c *ui.Context) dialog.Dialog {
	hint := text.UnitsTip
	if c.Form.Persons {
		hint = text.MembersTip
	}
	fields := []dialog.Field{{Label: text.NewUnits, Lines: 12, Table: true, Hint: c.T(hint)}}
	return dialog.NewForm(text.Capitalise(c.T(text.MembersList)), fields, c.Explain,
		func(v []string) (request.Request, error) {
			r, err := typedRoster(strings.Split(v[0], "\n"), c.Form.Persons)
			if err != nil {
				return nil, err
			}
			plan := roster.NewPlan(c.Meeting, r, func() string { return string(c.NewID()) })
			for _, e := range plan.Entries {
				if e.State == roster.Refused {
					return nil, wrongLine(e.Unit, e.Problems[0])
				}
			}
			bodies := plan.Bodies()
			if len(bodies) == 0 {
				return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
			}
			said := c.T(text.RosterImported, plan.Count(roster.New), plan.Count(roster.Changed))
			if len(r.Left) > 0 {
				said += " " + c.T(text.ListLeft,
					strings.Join(ui.Labels(r.Left, func(l roster.Left) string { return name.Normalize(l.Text) }), "; "))
			}
			return ui.RecordAll{Bodies: bodies, Then: ui.Notify{Text: said}}, nil
		}).Keep(ui.MembersDraftKey, c.Draft(ui.MembersDraftKey)).Or("ctrl+o", ui.ImportRoster{})
}

// typedRoster reads lines as a roster is read: those of a table by the names of its columns, others as a unit each. The
// error names the first line that is wrong. Where the members are persons, so is each of them.
func typedRoster(lines []string, persons bool) (roster.Roster, error) {
	var sheet roster.Sheet
	for i, line := range lines {
		row := roster.Line{Number: i + 1}
		for _, cell := range cells().Split(line, -1) {
			row.Cells = append(row.Cells, name.Normalize(cell))
		}
		if strings.Join(row.Cells, "") != "" {
			sheet.Lines = append(sheet.Lines, row)
		}
	}
	if len(sheet.Lines) == 0 {
		return roster.Roster{}, nil
	}
	r, err := roster.Find([]roster.Sheet{sheet}, "")
	table := !errors.Is(err, roster.ErrNoHeader) && isTable(r)
	if !table {
		r, err = roster.Find([]roster.Sheet{tabled(sheet)}, "")
		r.Left = slices.DeleteFunc(r.Left, func(l roster.Left) bool { return l.Line == 0 }) // nobody typed it
	}
	switch {
	case !persons, r.Sends():
	case table:
		r = r.Persons()
	default:
		r = r.RowsOfPersons()
	}
	for _, row := range r.Rows {
		if len(row.Problems) > 0 {
			p := row.Problems[0]
			if !table { // the columns are none of what was typed
				p.Column = 0
			}
			return r, wrongLine(lines[row.Line-1], p)
		}
	}
	if table || len(r.Rows) > 0 {
		return r, err
	}
	if len(r.Left) > 0 {
		return r, noUnit(r.Left[0])
	}
	return r, nil // numbers alone, of units that are still to be typed
}

// wrongLine says of a line that was typed why it cannot be taken.
func wrongLine(line string, p roster.Problem) error {
	const most = 40 // cells of the line that tell which one it is
	held := widget.Truncate(strings.Trim(name.Normalize(cells().ReplaceAllString(line, " | ")), " |"), most)
	return sentence(lang.Same("%s (“%s”): %s").With(p.Place(), held, p.Why()))
}

// noUnit says of the first line what it was taken for, where no line is a unit's.
func noUnit(left roster.Left) error {
	return sentence(lang.Same("%s.").With(text.RosterLeft.With(left.Line, name.Normalize(left.Text), left.Why.Words())))
}

// sentence is an error that says so, its first letter large.
func sentence(said lang.Text) error {
	for l, s := range said {
		said[l] = text.Capitalise(s)
	}
	return lang.Errorf(nil, said)
}

// cells part a line into what its columns hold: as they are typed, or come out of a spreadsheet.
var cells = lazy.Regexp(`[|\t]`)

// isTable reports whether a roster was found by the names of its columns: two at least, or the unit's alone. A unit whose
// name begins as a column's may is no such line.
func isTable(r roster.Roster) bool {
	known := 0
	for _, c := range r.Columns {
		if c.Field != roster.Ignored {
			known++
		}
	}
	return known > 1 || len(r.Columns) == 1 && slices.Contains([]string{"don vi", "ten don vi", "unit", "member", "name"}, name.Search(r.Columns[0].Title))
}

// tabled puts lines that name no columns under names of columns: what each cell holds, it tells itself.
func tabled(typed roster.Sheet) roster.Sheet {
	counted := slices.ContainsFunc(typed.Lines, func(l roster.Line) bool {
		number, _ := unnumbered(l.Cells)
		return strings.ContainsFunc(number, unicode.IsDigit)
	})
	table := roster.Sheet{Lines: []roster.Line{
		{Cells: []string{"STT", "Đơn vị", "Danh xưng", "Họ và tên", "Chức vụ", "Điện thoại"}},
		{Cells: []string{"1", "2", "3", "4", "5", "6"}}, // which ends the names of columns: no line below is taken for one of theirs
	}}
	for _, l := range typed.Lines {
		number, said := unnumbered(l.Cells)
		switch {
		case counted:
		case l.Cells[0] == "": // there are no numbers that could be missing: it is the unit
			said = l.Cells
		default: // I, II, III number the units, and no headings above them
			number = ""
		}
		who, phone := representing(said[1:])
		if who.Honorific != "" && !strings.Contains(said[0], who.Name) { // a member who sends somebody
			table.Lines[0].Cells[3] = "Người đại diện"
		}
		table.Lines = append(table.Lines, roster.Line{
			Number: l.Number, Cells: []string{number, said[0], who.Honorific, who.Name, who.Office, phone},
		})
	}
	return table
}

// unnumbered parts the number that a list has before each name from what the line says, be it in a cell of its own.
func unnumbered(line []string) (number string, said []string) {
	first := line[0]
	if len(line) > 1 && ownNumber().MatchString(first) {
		return strings.Trim(first, "(). "), line[1:]
	}
	mark := listMark().FindString(first)
	return strings.Trim(mark, "()./-•*+ "), append([]string{first[len(mark):]}, line[1:]...)
}

var (
	ownNumber = lazy.Regexp(`^(\(?\d{1,3}\)?|[IVXLC]{1,6})?[.)]?$`)
	listMark  = lazy.Regexp(`^(\d{1,3}\s*[.)/-]\s*|[IVXLC]{1,6}[.)]\s+|[-•*+]\s+)`)
)

// representing is who represents a unit, the office where it stands by itself, and a telephone, which is known by being one, or
// by holding no letter: then the line is wrong.
func representing(cells []string) (who meeting.Person, phone string) {
	for _, cell := range cells {
		number, isPhone := roster.Telephone(cell)
		switch {
		case isPhone && number == "": // nothing
		case isPhone, !strings.ContainsFunc(cell, unicode.IsLetter):
			phone = cell
		case who.IsZero():
			who = roster.Person(cell)
		case who.Office == "":
			who.Office = cell
		default:
			who.Office += ", " + cell
		}
	}
	return who, phone
}
