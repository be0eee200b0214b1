package importer

import (
	"encoding/json"
	"errors"

	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// This file previews a list that a command has already imported, so that the user can check its voters.

// CheckVoters returns a request that opens the preview of the [attendance.UncheckedList]. Skipping a row
// there removes its member. The rows never change the details of a member, which the user may have corrected.
func CheckVoters(c *ui.Context, files Files, r attendance.CheckVoters) request.Request {
	var list attendance.UncheckedList
	_ = json.Unmarshal([]byte(c.Draft(ui.VotersDraftKey)), &list) // the members then make up the rows
	table := uncheckedTable{Files: files, list: withCurrentMembers(c, list), names: map[int]string{}}

	names := memberNames(c.Meeting)
	for _, row := range table.list.Rows {
		if row.Member != "" {
			table.names[row.Line] = names[row.Member]
		}
	}

	return importFile{
		Files: table, meetingID: c.MeetingID, path: table.list.File,
		unchecked: table.list.Rows, onCancel: r.Back, onUnchanged: r.Then, onImport: r.Back,
	}.readAndPreview(c.Frame, "", "")
}

func memberNames(m *meeting.Meeting) map[meeting.ID]string {
	names := make(map[meeting.ID]string, len(m.Units))
	for _, u := range m.Units {
		names[u.ID] = u.Name
	}
	return names
}

// withCurrentMembers returns list without its links to members who have been removed, and with a row
// for each member who lacks one.
func withCurrentMembers(c *ui.Context, list attendance.UncheckedList) attendance.UncheckedList {
	if len(list.Rows) == 0 || list.Names < 0 || list.Names >= roster.MaxColumns {
		heading := attendance.UncheckedRow{Line: 1, Cells: []string{c.T(text.UnitNameLabel)}}
		list = attendance.UncheckedList{Header: 1, Rows: []attendance.UncheckedRow{heading}}
	}

	unlisted := memberNames(c.Meeting)
	for i, row := range list.Rows {
		if unlisted[row.Member] == "" {
			list.Rows[i].Member = ""
		}
		delete(unlisted, row.Member)
	}

	for _, u := range c.Meeting.Units {
		if unlisted[u.ID] != "" {
			line, cells := list.Rows[len(list.Rows)-1].Line+1, append(make([]string, list.Names), u.Name)
			list.Rows = append(list.Rows, attendance.UncheckedRow{Line: line, Cells: cells, Member: u.ID})
		}
	}
	return list
}

// An uncheckedTable reads an [attendance.UncheckedList] in place of any file.
type uncheckedTable struct {
	Files
	list  attendance.UncheckedList
	names map[int]string // the present name of the member on each line that has one
}

// Roster returns the rows as they are in the meeting: those with a member are imported, and no others.
func (t uncheckedTable) Roster(_, _, _ string) (roster.Roster, error) {
	sheet := roster.Sheet{File: t.list.File}
	for _, row := range t.list.Rows {
		sheet.Lines = append(sheet.Lines, roster.Line{Number: row.Line, Cells: row.Cells, Numbers: row.Numbers})
	}

	r, err := roster.Find([]roster.Sheet{sheet}, "")
	if saved, _ := t.Setting(roster.SettingKey); len(saved) > 0 { // they matter only to a row that the user includes
		r, err = r.Knowing(roster.ParseNamed(saved))
	}
	if r.Header != t.list.Header && t.list.Rows[0].Line <= t.list.Header {
		r, err = r.Headed(t.list.Header)
	}
	if errors.Is(err, roster.ErrManyCells) {
		return r, err
	}
	return r.OfExistingMembers(t.list.Names, t.names)
}

// isChecking reports whether f is a list that a command has already imported.
func (f importFile) isChecking() bool { return f.unchecked != nil }

// skippedMembers returns the members of the open meeting whose rows the user has skipped in an unchecked list.
func (f importFile) skippedMembers(c *ui.Context) (skipped []missingMember) {
	isListed := make(map[int]bool, len(f.roster.Rows))
	for _, row := range f.roster.Rows {
		isListed[row.Line] = true
	}

	for _, row := range f.unchecked {
		if row.Member == "" || isListed[row.Line] {
			continue
		}
		if u := c.Meeting.Unit(row.Member); u != nil {
			skipped = append(skipped, missingMember{u.ID, u.Name, u.Representative.Name, answer{fate: removed}})
		}
	}
	return skipped
}

// doubtfulLines returns, in order, the lines whose votes the user should check.
func (v *preview) doubtfulLines() (lines []int) {
	if !v.isChecking() {
		return attendance.VotersToCheck(v.target, v.plan)
	}
	for _, row := range v.unchecked {
		if row.IsDoubtful {
			lines = append(lines, row.Line)
		}
	}
	return lines
}
