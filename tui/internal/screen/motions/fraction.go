package motions

import (
	"math"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lazy"
	"thuky/meeting/tally"
)

// fractionPattern matches the votes in favour out of a total, such as "28/30" or "30 of 30 (100%)".
var fractionPattern = lazy.Regexp(`(?i)^(\d{1,7}) ?(?:/|of|out of|trên|tren) ?(\d{1,7})(?:[ (=,]+([\d.,]+) ?%\)?)?$`)

// CutFraction parses the votes in favour out of a total, such as "8/10". It reports false for other
// text. A first figure above the second makes no fraction, so "9/3" is nine for and three against.
func CutFraction(typed string) (inFavour, total int, ok bool) {
	match := fractionPattern().FindStringSubmatch(strings.TrimSpace(typed))
	if match == nil {
		return 0, 0, false
	}
	inFavour, _ = strconv.Atoi(match[1]) // the pattern allows only digits
	total, _ = strconv.Atoi(match[2])
	return inFavour, total, inFavour <= total
}

// hasMatchingPercentage reports whether typed is a fraction whose percentage, however it was rounded,
// is the share of the voters who are in favour in v.
func hasMatchingPercentage(typed string, v tally.Votes) bool {
	match := fractionPattern().FindStringSubmatch(strings.TrimSpace(typed))
	if match == nil {
		return false
	}
	percent, err := strconv.ParseFloat(strings.ReplaceAll(match[3], ",", "."), 64)
	voters := float64(v.Agree + v.Uncounted)
	return err == nil && math.Abs(percent*voters-100*float64(v.Agree)) < voters
}

// IsNumberOfMembers reports whether total, the second figure of a fraction, is the number of members in
// r, with or without those who may not vote. Such a fraction does not say how many voted.
func IsNumberOfMembers(r *meeting.Round, total int) bool {
	isWhole := total == r.Members || total == r.Members+len(r.Interested)
	switch {
	case r.Unknown.Members:
		return false
	case r.Rule.Weighted:
		return meeting.Votes(total) == r.InVotes.Members
	}
	return isWhole || (r.Recuse && total == r.Members-1)
}

// IsVotesForOnly reports whether typed has only the votes in favour, alone or as a fraction.
func IsVotesForOnly(typed string) bool {
	_, _, isFraction := CutFraction(typed)
	return isFraction || len(ballot.SplitNumbers(typed)) == 1
}
