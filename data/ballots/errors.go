package ballots

import (
	"thuky/data/table"
	"thuky/meeting/lang"
)

// ErrInput is wrapped by every error caused by the content of a file rather
// than by a failure to read it. The user should correct the file.
var ErrInput = table.ErrInput

// ruleError returns an ErrInput error about a field of the rule file at path,
// or about the whole file if field is "".
func ruleError(path, field string, problem lang.Text) error {
	if field == "" {
		return lang.Errorf(ErrInput, lang.Text{"Tệp thể lệ %s %s.", "The rule file %s %s."}, path, problem)
	}
	return lang.Errorf(ErrInput, lang.Text{
		"Trong tệp thể lệ %s, mục %q %s.", "In the rule file %s, %q %s.",
	}, path, field, problem)
}

// cellError returns an ErrInput error about a cell of the ballot file at path.
// line and column start at 1.
func cellError(path string, line, column int, problem lang.Text) error {
	return lang.Errorf(ErrInput, lang.Text{"%s, dòng %d, cột %d: %s.", "%s, line %d, column %d: %s."},
		table.FileName(path), line, column, problem)
}
