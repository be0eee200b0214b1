package graded

import "thuky/meeting/tally"

// ShareAtLevel returns the votes of a name at the level l as a percentage of its
// base. The percentage is never rounded onto or across a threshold that applies to
// that level: the majority of the vote's rule r, or an alert on the lowest level.
func (o Options) ShareAtLevel(r tally.Rule, l Level, votes, base int) tally.Share {
	var thresholds []tally.Rule
	if o.AssignsGrades() {
		thresholds = append(thresholds, r)
	}
	if int(l) == len(o.Levels) {
		for _, a := range o.Alerts {
			thresholds = append(thresholds, tally.Rule{Threshold: a.Threshold, Strict: a.Strict})
		}
	}
	return tally.ShareOf(tally.Weight(votes), tally.Weight(base), thresholds...)
}
