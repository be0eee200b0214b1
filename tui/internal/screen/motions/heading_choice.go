package motions

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
)

// ChoicesForMotion returns a choice for each of the [nominations.OpenShares] of the motion r. It returns
// nil if the secretary gave its rule herself, or if r is an amendment, to which no heading applies.
func ChoicesForMotion(c *ui.Context, r *meeting.Round) (choices []nominations.MajorityChoice) {
	shares := nominations.OpenShares(c.Meeting, r)
	if shares == nil || r.Amends != "" {
		return nil
	}

	// A motion that was submitted in advance does not follow the last one.
	models := []motionInput{defaultMotion(c).withLastMotionRule(c), defaultMotion(c)}
	at := slices.IndexFunc(models, func(usual motionInput) bool {
		return nominations.SameMajority(r.RuleAsOpened(), usual.withMajority(c, shares[0]).rule.Rule)
	})
	if at < 0 {
		return nil
	}

	usual := c.Meeting.ChooseMajority(r, models[at].rule)
	for _, x := range shares {
		agenda := c.Meeting.ChooseMajority(r, models[at].withShare(c, x).rule)
		agenda.Special = x.IsSpecial
		choices = append(choices, nominations.MajorityChoice{
			Agenda: agenda, Usual: usual, Text: x.Text, Origin: nominations.OriginOf(x, r),
		})
	}
	return choices
}

// mayHaveOutcome reports whether the motion r of m has the given outcome under one of the
// majorities between which its declaration would ask.
func mayHaveOutcome(c *ui.Context, m *meeting.Meeting, r *meeting.Round, isCarried bool) bool {
	counted := *c
	counted.Meeting = m
	var bodies []meeting.Body
	for _, choice := range ChoicesForMotion(&counted, r) {
		bodies = append(bodies, choice.Agenda, choice.Usual)
	}

	return slices.ContainsFunc(bodies, func(b meeting.Body) bool {
		judged, err := counted.Preview(b)
		if err != nil {
			return false
		}
		v, err := judged.Round(r.ID).Count()
		return err == nil && v.Names[0].Passes == isCarried
	})
}
