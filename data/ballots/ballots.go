// Package ballots counts a vote from files: a table of ballot papers and a rule
// in JSON. [Layout.CountFiles] reads both, and [Table]
// prints the [Result]. The counting itself is done by meeting/tally. The
// rule selects the type of ballot paper, such as graded, which decides what a
// cell may contain and how the result is presented. The code for each type is
// called a "system".
//
// The package uses no meeting record and no database. Within this module it
// imports only data/table, data/regular, data/internal/blt and packages under meeting.
package ballots

import (
	"errors"
	"fmt"
	"io"
	"os"

	"thuky/data/regular"
	"thuky/data/table"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// StandardInput is the path that denotes standard input.
const StandardInput = table.StandardInput

// NeedsRule reports whether counting the ballot file at path needs a rule file.
// It does unless the file's format includes the rule.
func NeedsRule(path string) bool { return countingSystemForFile(path, false) == nil }

// CountFiles counts the ballot papers in the file ballotPath, which may be
// StandardInput, under the rule in the file rulePath. If [NeedsRule] reports
// false, rulePath may be empty. A table is read with the layout l.
func (l Layout) CountFiles(ballotPath, rulePath string) (r Result, err error) {
	var v *vote
	own := countingSystemForFile(ballotPath, rulePath != "")
	if rulePath != "" || own == nil {
		v = new(vote)
		err = withFile(rulePath, func(in io.Reader) (err error) {
			v.title, v.rule, v.heads, err = ReadRule(rulePath, in)
			return err
		})
		if err != nil {
			return Result{}, err
		}
	}
	return l.countFile(ballotPath, own, v)
}

// CountForSeats is like [Layout.CountFiles] with the rule {"base": "valid", "quota": seats}.
// If the file's format includes a rule, it changes only the number of seats, which must be positive.
func (l Layout) CountForSeats(ballotPath string, seats int) (Result, error) {
	own := countingSystemForFile(ballotPath, false)
	if own != nil {
		return l.countFile(ballotPath, own, &vote{rule: tally.Rule{Paper: own.paper, Quota: seats}})
	}
	rule := tally.Default(tally.Valid)
	rule.Quota, rule.Marks = seats, seats
	r, err := l.countFile(ballotPath, nil, &vote{rule: rule})
	r.Reading = append(r.Reading, lang.Text{
		"Ứng viên phải được quá nửa số phiếu hợp lệ. Để lấy người nhiều phiếu nhất, hãy dùng --rule với tệp ghi %s.",
		"A candidate needs more than half of the valid ballot papers. " +
			"To elect those with the most votes, use --rule with a file that contains %s.",
	}.With(fmt.Sprintf(`{"base": "valid", "quota": %d, "threshold": "0/1"}`, seats)))
	return r, err
}

// countFile counts the file at ballotPath. own is the system to which its format belongs, or
// nil for a table. v may be nil only if own is not.
func (l Layout) countFile(ballotPath string, own *system, v *vote) (r Result, err error) {
	if own != nil && (l.Columns != nil || l.Shape != "") {
		return Result{}, lang.Errorf(ErrInput, lang.Text{
			"%s không phải là bảng. Hãy bỏ --columns và --shape.", "%s is not a table. Omit --columns and --shape.",
		}, table.FileName(ballotPath))
	}
	count := func(in io.Reader) (err error) {
		if own != nil {
			r, err = own.countFile(ballotPath, in, v)
		} else {
			r, err = l.countTable(ballotPath, in, *v)
		}
		return err
	}
	if ballotPath == StandardInput {
		err = count(os.Stdin)
	} else {
		err = withFile(ballotPath, count)
	}
	return r, err
}

// withFile opens the file at path, calls read on it and closes it.
func withFile(path string, read func(io.Reader) error) error {
	f, err := regular.Open(path)
	if err != nil {
		return table.Unread(path, err)
	}
	return errors.Join(read(f), f.Close())
}
