// Package ballots counts a vote from files: a table of ballot papers and a rule
// in JSON. [CountFiles] reads both, using [ReadRule] and [Count], and [Table]
// prints the [Result]. The counting itself is done by meeting/tally.
//
// The package uses no meeting record and no database. Within this module it
// imports only data/table, data/regular and packages under meeting.
package ballots

import (
	"errors"
	"io"
	"os"

	"thuky/data/regular"
	"thuky/data/table"
	"thuky/meeting/tally"
)

// StandardInput is the path that denotes standard input.
const StandardInput = table.StandardInput

// CountFiles counts the ballot papers in the file ballotPath, which may be
// StandardInput, under the rule in the file rulePath.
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
