package ballots

import (
	"thuky/data/table"
	"thuky/meeting/lang"
)

// ErrInput is wrapped by every error that is the fault of what was read, not of the reading: mend the file and try
// again.
var ErrInput = table.ErrInput

// inRule says what is wrong with the rule in a file: with one of its fields, or outside any.
func inRule(path, field string, why lang.Text) error {
	if field == "" {
		return lang.Errorf(ErrInput, lang.Text{"Thể lệ %s %s.", "The rule %s %s."}, path, why)
	}
	return lang.Errorf(ErrInput, lang.Text{"Thể lệ %s: mục %q %s.", "The rule %s: %q %s."}, path, field, why)
}

// inCell says where the ballots in a file cannot be read, and why. Line and column are from 1, as a spreadsheet counts.
func inCell(path string, line, column int, why lang.Text) error {
	return lang.Errorf(ErrInput, lang.Text{"%s, dòng %d, cột %d: %s.", "%s, line %d, column %d: %s."},
		table.FileName(path), line, column, why)
}
