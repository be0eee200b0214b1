package newmeeting

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
)

// quorumQuestion returns the question about the quorum. It proposes the rule of the series that the
// meeting continues, or else that of i. A staff meeting reports no quorum, and hides it.
func (p Plan) quorumQuestion(f widget.Frame, i meeting.Info, details detailQuestions) ui.Question[meeting.Info] {
	q := setup.QuorumQuestion(f, i, meeting.Weighting{})
	q.Hidden, q.SkipInitialFocus = i.Settings.Concludes(), true
	q.DeriveValue = func(values []string) string {
		e := p.estateFor(details, values)
		if e == nil || !e.InSeries || e.Last.HasOpenAgenda() || e.From.Settings.Every != i.Settings.Every {
			return q.Value
		}
		return e.Last.Info.QuorumRule().Words()[f.Lang]
	}
	return q
}

// confirmQuorum changes the event payloads that create a meeting, so that its quorum is the rule
// that the secretary saved. It returns an error if the rule is invalid.
func confirmQuorum(c *ui.Context, bodies []meeting.Body, rule meeting.QuorumRule) error {
	for i, body := range bodies {
		switch b := body.(type) {
		case meeting.Created:
			b.Info.Quorum, b.Info.Settings.Over, b.Info.Settings.Least = rule.Share, rule.Over, rule.Least
			bodies[i] = b
		case meeting.DefaultsMarked:
			if at := slices.Index(b.Proposed, meeting.DefaultQuorum); at >= 0 {
				b.Proposed = slices.Concat(b.Proposed[:at], b.Proposed[at+1:])
				b.Confirmed = append(slices.Clip(b.Confirmed), meeting.DefaultQuorum)
				bodies[i] = b
			}
		}
	}

	_, err := meeting.Begin(bodies[:1], c.Now, meeting.SecretarySeat)
	return err
}
