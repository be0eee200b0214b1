package typing

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// An ownerReport says who owns an action that the line has written. It is empty for any other text.
type ownerReport struct{ private, public string }

// reportOwners returns the report for typed. The audience learns only of members, and of nobody in
// confidential minutes.
func reportOwners(c Context, typed string) (r ownerReport) {
	read := label.Read(typed)
	if read.Kind != label.Action {
		return r
	}

	owners := label.Owners(c.Meeting, read.Words)
	describe := func(names []string) string {
		if len(names) == 0 {
			return c.T(text.LineNoOwner)
		}
		return c.T(text.DirectiveOwner) + ": " + strings.Join(names, ", ")
	}
	memberOrGap := func(owner string) string {
		if slices.ContainsFunc(c.Meeting.Units, func(u *meeting.Unit) bool { return u.Name == owner }) {
			return owner
		}
		return "…"
	}

	r.private = describe(owners)
	if !c.IsConfidential() {
		r.public = describe(ui.Labels(owners, memberOrGap))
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
