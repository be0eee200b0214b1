package typing

import (
	"strings"

	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
)

// An ownerReport says who owns an action that the line has written. It is empty for any other text.
type ownerReport struct{ private, public string }

// reportOwners returns the report for typed. The audience learns only of members, and of nobody in
// confidential minutes.
func reportOwners(c Context, typed string) (r ownerReport) {
	read := label.Read(typed)
	for _, at := range label.InnerLabels(typed) { // "It leaks. Action: Dev to ring"
		if read.Kind != label.Action {
			read = label.Read(typed[at:])
		}
	}
	if read.Kind != label.Action {
		return r
	}

	owners := strings.Join(label.Owners(c.Meeting, read.Words), label.OwnerSeparator)
	r.private = ui.DescribeOwners(c.Context, owners)
	if !c.IsConfidential() {
		r.public = ui.DescribeOwnersInPublic(c.Context, owners)
	}
	return r
}

// after returns confirmation followed by the report. isPublic is true if the audience can read the result.
func (r ownerReport) after(confirmation string, isPublic bool) string {
	if isPublic {
		return ui.JoinParts(confirmation, r.public)
	}
	return ui.JoinParts(confirmation, r.private)
}

// separator returns the mark between the confirmation and the text that it quotes.
func (r ownerReport) separator() string {
	if r.private == "" {
		return ": "
	}
	return " · "
}
