package roster

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"thuky/meeting/lang"
)

var (
	// ErrInput is wrapped by every error caused by the content of the input
	// rather than by a failure to read it. The user should correct the file or
	// choose another.
	ErrInput = errors.New("roster: bad input")
	// ErrUndetected reports that the encoding of a file could not be detected,
	// so the user must specify it.
	ErrUndetected = errors.New("roster: the encoding cannot be told")
	// ErrNoHeader reports that no column of a worksheet was recognised as the
	// member column.
	ErrNoHeader = fmt.Errorf("%w: the columns have no names", ErrInput)
	// ErrNoRows reports that a header was found but there are no members below
	// it.
	ErrNoRows = fmt.Errorf("%w: no units", ErrInput)
	// ErrManyCells reports that a list exceeds MaxImportedCells.
	ErrManyCells = fmt.Errorf("%w: too many cells to import", ErrInput)
)

// checkSize returns ErrManyCells if the lines have more than MaxImportedCells
// filled cells to import.
func (r *Roster) checkSize(lines []Line) error {
	cells := 0
	for _, l := range lines {
		for _, c := range r.Columns {
			imported := c.Field != Ignored && c.Field != Number
			if imported && (l.cell(c.At) != "" || slices.Contains(l.Uncomputed, c.At)) {
				cells++
			}
		}
		if cells > MaxImportedCells {
			return lang.Errorf(ErrManyCells, lang.Text{
				"Danh sách có hơn 1.000.000 ô cần lấy (vượt mức ở %s). Hãy bớt cột điểm, ví dụ chỉ giữ cột tổng.",
				"The list has more than 1,000,000 cells to import (the limit is passed at %s). " +
					"Remove some score columns, for example by keeping only the totals.",
			}, Place(r.Sheet, l.Number, 0))
		}
	}
	return nil
}

// noSheetError returns the error for a worksheet name that is not in sheets.
func noSheetError(name string, sheets []Sheet) error {
	var known []string
	for _, s := range sheets {
		if s.Name != "" {
			known = append(known, s.Name)
		}
	}
	if len(known) == 0 {
		return lang.Errorf(ErrInput, lang.Text{
			"Tệp này không có trang nào tên “%s”. Hãy bỏ --sheet.", "This file has no worksheet “%s”. Omit --sheet.",
		}, name)
	}
	return lang.Errorf(ErrInput, lang.Text{
		"Không có trang nào tên “%s”. Hãy chọn một trong các trang %s.", "There is no worksheet “%s”. Use one of: %s.",
	}, name, strings.Join(known, ", "))
}

// noHeaderError returns an ErrNoHeader error that quotes the first line of the
// requested worksheet, or of the file if none is requested.
func noHeaderError(requested string, sheets []Sheet) error {
	where, first := lang.Text{}, ""
	if requested != "" {
		where = lang.Text{" ở trang “%s”", " in the worksheet “%s”"}.With(requested)
	}
	for _, s := range sheets {
		if len(s.Lines) > 0 && (first == "" || s.Name == requested) {
			first = strings.Join(strings.Fields(strings.Join(s.Lines[0].Cells, " ")), " ")
		}
	}
	return lang.Errorf(ErrNoHeader, lang.Text{
		"Không tìm thấy cột tên đơn vị%s (dòng đầu: “%s”). " +
			"Hãy đặt tên cột đó là “Đơn vị”, như trong tệp mẫu của “thuky template”.",
		"Cannot find the column of members' names%s (first row: “%s”). " +
			"Give it the heading “Member”, as in the file that “thuky template” creates.",
	}, where, truncate(first))
}

// noRowsError returns an ErrNoRows error that describes the lines skipped below
// the header.
func (r *Roster) noRowsError() error {
	header, left := Place(r.Sheet, r.Header, 0), lang.Text{}
	if len(r.Left) > 0 {
		left = lang.Text{" (đã bỏ qua %s)", " (skipped: %s)"}.With(describeSkippedLines(r.Left))
		if !slices.ContainsFunc(r.Left, func(l Left) bool { return l.Why != Example }) {
			return lang.Errorf(ErrNoRows, lang.Text{
				"Dưới dòng tên cột (%s) chỉ có các dòng ví dụ của tệp mẫu. " +
					"Hãy thay bằng danh sách đơn vị thực tế.",
				"There are only the template's examples below the headings (%s). " +
					"Replace them with your own members.",
			}, header)
		}
	}
	return lang.Errorf(ErrNoRows, lang.Text{
		"Dưới dòng tên cột (%s) không tìm thấy đơn vị nào%s. " +
			"Hãy ghi mỗi đơn vị một dòng, có số thứ tự, người đại diện, điện thoại hoặc điểm.",
		"Below the headings (%s), no members were found%s. " +
			"Put each member on its own row, with a number, representative, phone number or score.",
	}, header, left)
}

// describeSkippedLines lists the first few skipped lines with the reason for
// each.
func describeSkippedLines(left []Left) lang.Text {
	const limit = 3
	var lines []lang.Text
	for _, l := range left[:min(limit, len(left))] {
		lines = append(lines, lang.Same("%s: %s (%s)").With(Place("", l.Line, 0), truncate(l.Text), l.Why.Words()))
	}
	if len(left) > limit {
		lines = append(lines, lang.Same("…"))
	}
	return lang.Join(lines, "; ")
}

// ErrPicture is wrapped by the error for a file whose content is a picture, and not a table.
var ErrPicture = errors.New("table: a picture")
