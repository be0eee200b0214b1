package setup

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// QuorumQuestion returns the question about the quorum rule. An empty answer means that there is none.
func QuorumQuestion(f widget.Frame, i meeting.Info) ui.Question[meeting.Info] {
	set := func(i *meeting.Info, typed string) error {
		r, ok := parseQuorum(typed)
		if !ok {
			return &meeting.Refusal{Why: text.ErrQuorum, Details: []any{typed}}
		}
		i.Quorum, i.Form.Over, i.Form.Least = r.Share, r.Over, r.Least
		return nil
	}

	q := ui.ParsedQuestion(text.NewQuorum, i.QuorumRule().Words()[f.Lang], f.T(text.QuorumHint), set).
		WithID(text.QuorumField)
	q.Read = q.Read.WithMeaning(func(typed string) string {
		return strings.TrimSpace(describeQuorumShare(f, typed) + " " + q.Hint)
	})
	return q
}

// parseQuorum is like [meeting.ParseQuorum], but takes empty input to mean that
// there is no quorum rule.
func parseQuorum(s string) (meeting.QuorumRule, bool) {
	if s == "" {
		return meeting.QuorumRule{Share: tally.Fraction{Den: 1}}, true
	}
	return meeting.ParseQuorum(s)
}

// describeQuorumShare returns a sentence on whether the share in the typed quorum
// rule must be reached or exceeded. It returns "" if the rule has no share.
func describeQuorumShare(f widget.Frame, typed string) string {
	switch r, ok := meeting.ParseQuorum(typed); {
	case !ok || r.Share.Num == 0:
		return ""
	case r.Over:
		return f.T(text.QuorumMoreThan, r.Share.String())
	default:
		return f.T(text.QuorumAtLeast, r.Share.String())
	}
}

// isQuorumUnconfirmed reports whether the quorum is still that of the meeting type.
func isQuorumUnconfirmed(c *ui.Context) bool {
	footing := c.Meeting.Footing(meeting.DefaultQuorum, "")
	return footing == meeting.OnlyProposed || footing == meeting.ReliedOn
}
