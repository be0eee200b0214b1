// Package signers reads and writes signature blocks as lines of the form "title | name".
//
// Its tests are in tui/internal/story/procedure/signers_test.go.
package signers

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
)

// Line returns the line for one signature block. It has only the title if there is no name.
func Line(title, person string) string { return strings.TrimSuffix(title+" | "+person, " | ") }

// Parse returns the signature blocks for the lines that are not blank. A name is optional, but
// a line without a title is an error. The other lines are returned with it.
func Parse(m *meeting.Meeting, lines string) (signers []meeting.Signer, err error) {
	for line := range strings.Lines(lines) {
		title, person, _ := strings.Cut(line, "|")
		title = name.Normalize(title)
		switch {
		case title != "":
			signers = append(signers, m.NewSigner(title, name.Normalize(person)))
		case name.Normalize(line) != "" && err == nil:
			err = &meeting.Refusal{Why: text.ErrSignerTitle, Details: []any{name.Normalize(line)}}
		}
	}
	return signers, err
}
