package setup

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// QuorumQuestion returns the question about the quorum rule. An empty answer means that there is none.
// The answer may be a share "of the votes" only if w counts the quorum in votes.
func QuorumQuestion(f widget.Frame, i meeting.Info, w meeting.Weighting) ui.Question[meeting.Info] {
	set := func(i *meeting.Info, typed string) error {
		r, ok := parseQuorum(i.Settings, w, typed)
		if !ok {
			return &meeting.Refusal{Why: text.ErrQuorum, Details: []any{typed}}
		}
		i.Quorum, i.Settings.Over, i.Settings.Least = r.Share, r.Over, r.Least
		return nil
	}

	q := ui.ParsedQuestion(text.NewQuorum, i.QuorumRule().Words()[f.Lang], f.T(text.QuorumHint), set).
		WithID(text.QuorumField)
	q.Read = q.Read.WithMeaning(func(typed string) string {
		return strings.TrimSpace(describeQuorumShare(f, i.Settings, w, typed) + " " + q.Hint)
	})
	return q
}

// parseQuorum is like [meeting.ParseQuorum], but also reads a rule as the minutes of a meeting with the given
// settings print it. Empty input means that there is no quorum rule.
func parseQuorum(settings meeting.Settings, w meeting.Weighting, s string) (meeting.QuorumRule, bool) {
	if s == "" || slices.Contains([]string{"none", "khong quy dinh"}, name.Search(s)) {
		return meeting.QuorumRule{Share: tally.Fraction{Den: 1}}, true
	}
	if r, ok := meeting.ParseQuorum(s); ok {
		return r, true
	}

	s = " " + name.Fold(s) + " "
	if w.QuorumInVotes {
		s = strings.NewReplacer(" votes ", " ", " phiếu biểu quyết ", " ").Replace(s)
	}
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		for _, members := range []lang.Text{{"đơn vị thành viên", "members"}, {"đơn vị", "member"}} {
			s = strings.ReplaceAll(s, " "+name.Fold(settings.Substitute(l, members))+" ", " ")
		}
	}
	return meeting.ParseQuorum(leadingZeroPattern().ReplaceAllString(printedQuorumWords.Replace(s), " $1"))
}

var (
	// printedQuorumWords replaces words of the minutes with those that [meeting.ParseQuorum] knows.
	printedQuorumWords = strings.NewReplacer(
		" all of ", " 100% ", " từ ", " ", "trở lên", "", "no fewer than", "at least", "không dưới", "at least")
	leadingZeroPattern = lazy.Regexp(` 0([1-9])`)
)

// describeQuorumShare returns a sentence on whether the share in the typed quorum
// rule must be reached or exceeded. It returns "" if the rule has no share.
func describeQuorumShare(f widget.Frame, settings meeting.Settings, w meeting.Weighting, typed string) string {
	switch r, ok := parseQuorum(settings, w, typed); {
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
