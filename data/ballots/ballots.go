// Package ballots reads a count from files: the ballots, a table, and the rule, as JSON. It also writes the verdict as a table for
// people. It decides nothing, which is for meeting/tally, and knows no meeting and no database.
package ballots

import (
	"errors"
	"io"
	"os"

	"thuky/data/regular"
	"thuky/data/table"
	"thuky/meeting/tally"
)

// StandardInput stands for standard input in the place of a path.
const StandardInput = table.StandardInput

// CountFiles counts the ballots in a file, or on standard input, by the rule in another.
func CountFiles(ballotPath, rulePath string) (r Result, err error) {
	var title string
	var rule tally.Rule
	var heads tally.Heads
	err = withFile(rulePath, func(in io.Reader) (err error) {
		title, rule, heads, err = ReadRule(rulePath, in)
		return err
	})
	if err != nil {
		return Result{}, err
	}
	count := func(in io.Reader) (err error) {
		r, err = Count(ballotPath, in, title, rule, heads)
		return err
	}
	if ballotPath == StandardInput {
		return r, count(os.Stdin)
	}
	return r, withFile(ballotPath, count)
}

// withFile opens a file and closes it again.
func withFile(path string, read func(io.Reader) error) error {
	f, err := regular.Open(path)
	if err != nil {
		return table.Unread(path, err)
	}
	return errors.Join(read(f), f.Close())
}
