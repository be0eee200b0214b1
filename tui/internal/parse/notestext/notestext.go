// Package notestext gives a role to each line of notes that were written in another
// program, and writes the lines of a page from them.
//
// Roles are proposed from structure only: the title, a date in the head, headings, short
// numbered lines, labels, and tables with an owner's column. The secretary corrects them.
//
// Its tests are in tui/internal/parse/notestext_test.go.
package notestext

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/tui/internal/parse/label"
)

// A Role is the part that a line plays on the page.
type Role int

// The roles of a line.
const (
	Text Role = iota
	LeftOut
	Private
	Title
	Date // replaces the sentence that dates the page
	Item
	Subheading
	Label // introduces the list or the rows below it
	Decision
	Action
	Present
	Away
	Detail // a labelled date, time, place, officer or next meeting
)

// IsRecorded reports whether a line with the role r states a fact or a detail of the meeting.
func (r Role) IsRecorded() bool { return r >= Decision }

// labelRoles maps the kind of a labelled line to its role.
var labelRoles = map[label.Kind]Role{
	label.Private: Private, label.Decision: Decision, label.Action: Action, label.Present: Present,
	label.Away: Away, label.Chair: Detail, label.Secretary: Detail, label.NextMeeting: Detail,
}

// A Line is a line of notes that is not empty.
type Line struct {
	Source    string // in the markup of the minutes, without the marks of a heading
	Role      Role
	MayBeItem bool // it is numbered like the items, but is not proposed as one

	depth    int    // of a heading, from 1; 0 for any other line
	afterGap bool   // an empty line precedes it
	rule     string // the rule that follows the header of a table

	listsSeveral bool // its commas separate people, although it is a list item
	nesting      int  // how much deeper it is than the highest sub-heading above it

	confirmed *label.ActionTable // the table that it starts, once the secretary has chosen the columns
}

// Words returns the text of l without emphasis.
func (l Line) Words() string { return markup.Text(markup.ParseInline(l.Source)) }

func (l Line) isPrinted() bool { return l.Role != Private && l.Role != LeftOut }

func (l Line) isRow() bool { return l.depth == 0 && markup.IsTableRow(l.Source) }

func (l Line) isListed() bool { return l.depth == 0 && label.IsListItem(l.Source) }

// A Draft holds the lines of notes while the secretary checks their roles.
type Draft struct {
	Lines []Line
	Day   string // the date in the head, as YYYY-MM-DD; may be empty
}

// splitLines returns the lines of content. A label that follows a sentence starts a line.
func splitLines(content string) (lines []Line) {
	afterGap := false
	for _, source := range label.UnwrapRows(strings.Split(content, "\n")) {
		source = strings.TrimSpace(source)
		mark, words, _ := strings.Cut(source, " ")
		switch last := len(lines) - 1; {
		case strings.Trim(source, "-=_*#") == "": // empty, or a ruled line
			afterGap = true
			continue
		case last >= 0 && lines[last].isRow() && markup.IsHeaderRule(source):
			lines[last].rule = source
		case strings.Trim(mark, "#") == "":
			lines = append(lines, Line{Source: words, depth: len(mark)})
		default:
			lines = append(lines, splitAtLabels(source)...)
			lines[last+1].afterGap = afterGap && last >= 0 && !label.OpensList(lines[last].Source)
		}
		afterGap = false
	}
	return lines
}

// splitAtLabels returns a line for each part of source. It leaves a numbered line whole,
// because a paragraph would end its list.
func splitAtLabels(source string) (lines []Line) {
	if marker, _ := markup.CutMarker(source); marker == "" || marker.IsBullet() {
		for _, at := range slices.Backward(label.InnerLabels(source)) {
			var rest string
			source, rest = label.Split(source, at)
			lines = append(lines, Line{Source: rest})
		}
	}
	lines = append(lines, Line{Source: source})
	slices.Reverse(lines)
	return lines
}

// SetRole gives a role to the lines from the index first to last. Any text after the heading
// of an item gets a line of its own. A private line stays private. If a listed person is
// given the same role again, the commas of the line separate people instead of offices.
func (d *Draft) SetRole(first, last int, role Role) {
	for i := last; i >= first; i-- {
		l := &d.Lines[i]
		if l.Role == Private {
			continue
		}
		l.listsSeveral = l.Role == role && strings.Contains(l.Source, ",")
		l.Role, l.MayBeItem = role, false
		switch {
		case role == Action && l.rule != "":
			l.Role = Label
		case role == Item && l.depth == 0 && !l.isRow():
			d.splitHeading(i)
		}
	}
}

// splitHeading moves the text that follows the heading at index to lines of its own.
func (d *Draft) splitHeading(index int) {
	source := d.Lines[index].Source
	heading, rest := label.CutHeading(source)
	if rest == "" {
		return
	}
	if written, found := strings.CutSuffix(source, rest); found {
		heading = strings.TrimSpace(written) // with its punctuation, in case it becomes text again
	}
	below := splitAtLabels(rest)
	for i, l := range below {
		below[i].Role = labelRoles[label.Read(l.Source).Kind]
	}
	d.Lines[index].Source = heading
	d.Lines = slices.Insert(d.Lines, index+1, below...)
}

// A PageLine is a line as it goes on the page.
type PageLine struct {
	Text string // may be empty
	Role Role
	From int // the index of its line in the draft
}

// Page returns the lines of the page. Any label that it adds is in the language l.
func (d *Draft) Page(l lang.Lang) (page []PageLine) {
	covering := Text // the role that a label gives to the current list
	for i := 0; i < len(d.Lines); i++ {
		line := d.Lines[i]
		if line.afterGap {
			page = append(page, PageLine{From: i})
		}
		switch {
		case line.Role == Label:
			covering = labelRoles[line.labelKind()]
		case line.afterGap, line.Role == Item, !line.isListed() && line.isPrinted():
			covering = Text
		}
		if line.isRow() {
			end := d.endOfTable(i)
			page, i = append(page, d.tableLines(l, i, end)...), end-1
		} else if line.Role != LeftOut {
			page = append(page, PageLine{line.format(l, covering), line.Role, i})
		}
	}
	return page
}

var attendanceLabels = map[Role]lang.Text{Present: {"Có mặt: ", "Present: "}, Away: {"Vắng: ", "Absent: "}}

// format returns the markup that gives l its role, below a label that gives the role covering.
func (l Line) format(language lang.Lang, covering Role) string {
	read := label.Read(l.Source)
	own := labelRoles[read.Kind]
	switch l.Role {
	case Title:
		return l.Words()
	case Item:
		if heading, rest := label.CutHeading(l.Source); l.depth == 0 && rest == "" {
			return "# " + cmp.Or(heading, l.Source)
		}
		return "# " + l.Source
	case Subheading:
		return markup.HeadingMark(len("##")+l.nesting) + " " + l.Source
	case Label:
		if read.Kind == label.Text {
			return l.Source + ":"
		}
	case Decision, Action:
		if read.IsFact() && own != l.Role {
			return label.CutLabel(l.Source)
		}
	case Present, Away:
		isListedName := own == Text && l.isListed() && cmp.Or(covering, l.Role) == l.Role && !l.listsSeveral
		if own != l.Role && !isListedName {
			marker, _ := markup.CutMarker(l.Source)
			return strings.TrimSpace(string(marker) + " " + attendanceLabels[l.Role][language] + read.Words)
		}
	}
	return l.Source
}

// endOfTable returns the index after the last row of the table that starts at first.
func (d *Draft) endOfTable(first int) int {
	end := first + 1
	for end < len(d.Lines) && d.Lines[end].isRow() && !d.Lines[end].afterGap {
		end++
	}
	return end
}

// TableAt returns the table whose first row is at index. ok is false if no table starts there.
func (d *Draft) TableAt(index int) (_ label.ActionTable, ok bool) {
	l := d.Lines[index]
	if !l.isRow() || (index > 0 && d.Lines[index-1].isRow() && !l.afterGap) {
		return label.ActionTable{}, false
	}
	return actionTable(d.Lines[index:d.endOfTable(index)])
}

// ConfirmTable makes actions of the rows that have a task, unless they are left out. t is the
// result of [Draft.TableAt] for index, with the chosen columns.
func (d *Draft) ConfirmTable(index int, t label.ActionTable) {
	d.Lines[index].confirmed = &t
	for i, row := range t.Rows {
		switch l := &d.Lines[index+i]; {
		case i == 0 && t.HasHeader:
			l.Role = Label
		case l.Role == LeftOut:
		case row[t.Task] == "":
			l.Role = Text
		default:
			l.Role = Action
		}
	}
}

// HasProposedColumns reports whether l heads a table of actions whose columns are not confirmed.
func (l Line) HasProposedColumns() bool { return l.Role == Label && l.isRow() && l.confirmed == nil }

// actionTable returns a table with its confirmed or proposed columns.
// ok is false unless each line is one row of t.
func actionTable(rows []Line) (t label.ActionTable, ok bool) {
	if rows[0].confirmed != nil {
		return *rows[0].confirmed, true
	}
	var lines []string
	for _, row := range rows {
		lines = append(lines, row.Source)
		if row.rule != "" {
			lines = append(lines, row.rule)
		}
	}
	t, ok = label.ReadActionTable(lines)
	return t, ok && len(t.Rows) == len(rows)
}

// tableLines returns the page's lines for a table. Only the rows that are text stay a table.
func (d *Draft) tableLines(l lang.Lang, first, end int) (page []PageLine) {
	rows := d.Lines[first:end]
	table, isTable := actionTable(rows)
	var header []PageLine // it waits for a row that stays
	for i, row := range rows {
		at, written := first+i, []PageLine{{row.Source, Text, first + i}}
		if row.rule != "" {
			written = append(written, PageLine{row.rule, Text, at})
		}
		switch {
		case row.Role == LeftOut:
		case row.Role == Label && len(rows) > 1:
			header = written
		case row.Role == Text, !isTable:
			page, header = append(append(page, header...), written...), nil
		case row.Role == Action:
			one := table
			one.Rows = [][]string{table.Rows[i]}
			if table.HasHeader {
				one.Rows = slices.Insert(one.Rows, 0, table.Rows[0])
			}
			page = append(page, PageLine{strings.Join(one.Lines(l), ""), Action, at})
		default:
			cells := slices.DeleteFunc(slices.Clone(table.Rows[i]), func(cell string) bool { return cell == "" })
			row.Source = strings.Join(cells, " – ")
			page = append(page, PageLine{row.format(l, Text), row.Role, at})
		}
	}
	return page
}
