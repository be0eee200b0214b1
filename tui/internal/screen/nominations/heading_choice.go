package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
)

// A MajorityChoice holds the two majorities by which a vote could be judged, each as the event payload
// that chooses it.
type MajorityChoice struct{ Agenda, Usual meeting.MajorityChosen }

// SameMajority reports whether a and b need the same share of the same total.
func SameMajority(a, b tally.Rule) bool {
	isSameShare := a.Threshold.Num*b.Threshold.Den == b.Threshold.Num*a.Threshold.Den
	return isSameShare && (a.Threshold.Num == 0 || (a.Strict == b.Strict && a.Base == b.Base))
}

// HasChosenMajority reports whether the secretary has chosen or changed the majority of r since it
// opened, or that of another round of its election.
func HasChosenMajority(m *meeting.Meeting, r *meeting.Round) bool {
	return slices.ContainsFunc(m.InForce(), func(s meeting.Step) bool {
		switch s.Body.(type) {
		case meeting.MajorityChosen, meeting.MajorityChanged:
			other := m.RoundOf(s.Body)
			return other != nil && (other.ID == r.ID || (!r.IsMotion() && other.Title == r.Title))
		}
		return false
	})
}

// ChoiceForElection returns the majority x of the agenda and the usual one, for the round r of an election
// or award. ok is false if the secretary gave its rule herself, or if its ballot paper uses no majority.
func ChoiceForElection(m *meeting.Meeting, r *meeting.Round, x Majority) (_ MajorityChoice, ok bool) {
	t := m.Title(r.Title)
	if !ballot.UsesMajority(r.Rule) {
		return MajorityChoice{}, false
	}

	wasProposed := x.ForElection().IsStated() && everHadMajority(m, t, x)
	for _, model := range []meeting.Rule{m.ProposedElection(t.Name, t.Rule.Quota).Rule, m.ElectionRule().Rule} {
		usual := t.Rule
		usual.Threshold, usual.Strict, usual.Base = model.Threshold, model.Strict, model.Base
		usual.Source = model.Source
		usual = usual.Contested()

		proposed := usual
		if wasProposed {
			proposed = x.On(usual)
		}
		if SameMajority(t.Rule.Rule, proposed.Rule) {
			return MajorityChoice{m.ChooseMajority(r, x.On(usual)), m.ChooseMajority(r, usual)}, true
		}
	}
	return MajorityChoice{}, false
}

// everHadMajority reports whether the election t was given the majority x at any time.
func everHadMajority(m *meeting.Meeting, t *meeting.Title, x Majority) bool {
	return slices.ContainsFunc(m.InForce(), func(s meeting.Step) bool {
		var given meeting.NewTitle
		switch b := s.Body.(type) {
		case meeting.TitleAdded:
			given = b.NewTitle
		case meeting.TitleChanged:
			given = b.NewTitle
		}
		return given.ID == t.ID && x.IsMetBy(given.Rule.Rule)
	})
}
