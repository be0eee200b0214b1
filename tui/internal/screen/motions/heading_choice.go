package motions

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
)

// ChoiceForMotion returns the majority x of the agenda and the usual one, for the motion r. ok is false
// if the secretary gave its rule herself, or if r is an amendment, to which no heading applies.
func ChoiceForMotion(c *ui.Context, r *meeting.Round, x nominations.Majority) (_ nominations.MajorityChoice, ok bool) {
	if r.Amends != "" {
		return nominations.MajorityChoice{}, false
	}

	// A motion that was submitted in advance does not follow the last one.
	for _, usual := range []motionInput{defaultMotion(c).withLastMotionRule(c), defaultMotion(c)} {
		if !nominations.SameMajority(r.RuleAsOpened(), usual.withMajority(c, x).rule.Rule) {
			continue
		}

		agenda := c.Meeting.ChooseMajority(r, usual.withShare(c, x).rule)
		agenda.Special = x.IsSpecial
		return nominations.MajorityChoice{Agenda: agenda, Usual: c.Meeting.ChooseMajority(r, usual.rule)}, true
	}
	return nominations.MajorityChoice{}, false
}

// mayHaveOutcome reports whether the motion r of m has the given outcome under one of the
// majorities between which its declaration would ask.
func mayHaveOutcome(c *ui.Context, m *meeting.Meeting, r *meeting.Round, isCarried bool) bool {
	counted := *c
	counted.Meeting = m
	choice, ok := ChoiceForMotion(&counted, r, nominations.MajorityUnder(m, m.VotedUnder(r)))
	if !ok || nominations.HasChosenMajority(m, r) {
		return false
	}

	return slices.ContainsFunc([]meeting.Body{choice.Agenda, choice.Usual}, func(b meeting.Body) bool {
		judged, err := counted.Preview(b)
		if err != nil {
			return false
		}
		v, err := judged.Round(r.ID).Count()
		return err == nil && v.Names[0].Passes == isCarried
	})
}
