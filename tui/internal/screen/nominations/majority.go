package nominations

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// The errors of the field for a majority.
var (
	errMajority = lang.Errorf(nil, text.MajorityUnclear)
	errBareHalf = lang.Errorf(nil, text.MajorityBareHalf)
)

var half = tally.Fraction{Num: 1, Den: 2}

// MajorityQuestions returns the form questions for the share of the votes that the rule r
// needs, and for the total to which that share applies. The function rule returns the
// rule that receives the answers.
func MajorityQuestions[T any](
	c *ui.Context, r meeting.Rule, bases []tally.Base, rule func(*T) *tally.Rule,
) (share, base ui.Question[T]) {
	baseLabel := ui.LabelFunc(c, text.Bases)
	if r.Weighted {
		baseLabel = func(b tally.Base) string { return paper.NameOfTotalForMajority(c, b) }
	}
	if !slices.Contains(bases, r.Base) {
		bases = append(slices.Clip(bases), r.Base)
	}
	base = ui.ChoiceQuestion(text.BaseLabel, c.T(text.BaseHint), bases, r.Base, baseLabel,
		func(into *T, b tally.Base) { rule(into).Base = b }).WithID(text.BaseField)
	share = ui.ParsedQuestion(text.ThresholdLabel, FormatMajority(c, r.Rule), c.T(text.ThresholdHint),
		func(into *T, typed string) error { return parseMajority(typed, rule(into)) }).WithID(text.ThresholdField)
	share.Examples = []string{c.T(text.MoreThanHalf), "2/3", "3/4"}
	share.InterpretAll = func(values []string) string {
		typed := r
		typed.Base = bases[ui.ChoiceIndex(base.Choices, base.Text(values))]
		if parseMajority(share.Text(values), &typed.Rule) != nil {
			return ""
		}
		return describeMajority(c, typed)
	}
	return share, base
}

// FormatMajority formats the share that r needs, as [parseMajority] reads it.
func FormatMajority(c lang.Speaker, r tally.Rule) string {
	switch {
	case r.Threshold.Num == 0:
		return c.T(text.MostVotes)
	case r.Threshold == half && r.Strict:
		return c.T(text.MoreThanHalf)
	case r.Strict:
		return c.T(text.ShareOver, r.Threshold)
	case isHalf(r.Threshold):
		return c.T(text.ShareFrom, r.Threshold)
	}
	return r.Threshold.String()
}

func isHalf(f tally.Fraction) bool { return 2*f.Num == f.Den }

// printedShares converts the words with which documents give a share.
var printedShares = strings.NewReplacer("ít nhất", "≥", "it nhat", "≥", "at least half", "≥1/2",
	"two-thirds", "2/3", "two thirds", "2/3", "three-quarters", "3/4", "three quarters", "3/4")

// parseMajority stores a typed majority in r. It accepts "most votes", "more than half", and a
// share such as "2/3" or "75%". A share means at least that much, unless it follows ">" or
// "more than". A bare half is refused, because by-laws mean either.
func parseMajority(typed string, r *tally.Rule) error {
	typed = printedShares.Replace(strings.ToLower(typed))
	at := strings.IndexFunc(typed, unicode.IsDigit)
	switch {
	case beginsText(typed, text.MostVotes):
		r.Threshold, r.Strict = tally.Fraction{Den: 1}, true
		return nil
	case beginsText(typed, text.MoreThanHalf):
		r.Threshold, r.Strict = half, true
		return nil
	case at < 0 || parseFraction(typed[at:], &r.Threshold) != nil:
		return errMajority
	}
	condition := strings.TrimSpace(typed[:at])
	r.Strict = condition == ">" || beginsText(condition, text.MoreThan) || r.Threshold.Num == 0
	isAtLeast := slices.Contains([]string{"", ">=", "≥"}, condition) || beginsText(condition, text.AtLeast)
	switch {
	case condition == "" && isHalf(r.Threshold):
		return errBareHalf
	case !r.Strict && !isAtLeast:
		return errMajority
	}
	return nil
}

// beginsText reports whether typed has the first words of t in either language, ignoring accents.
func beginsText(typed string, t lang.Text) bool {
	return slices.ContainsFunc(t[:], func(s string) bool {
		return strings.HasPrefix(name.Search(s)+" ", name.Search(typed)+" ")
	})
}

// describeMajority returns the majority of r in words, with the votes that it would need now.
func describeMajority(c *ui.Context, r meeting.Rule) string {
	r.Rule = ballot.WithOrdinaryBallotPaper(r.Rule)
	r.Quota = 0
	words := text.Capitalise(text.FormatRuleShort(c, r.Method, r.Rule))
	turnout := c.AtCursor().TurnoutIfVoteOpenedNow()
	total, example := cmp.Or(turnout.Present, turnout.Members), text.MajorityIfAllVote
	switch {
	case r.Threshold.Num == 0:
		return c.T(text.MostVotesHint)
	case r.Weighted, total == 0, turnout.Unknown.HasUnknownTotal(r.Base):
		return words + "."
	case r.Base == tally.Members:
		total, example = turnout.Members, text.MajorityNeeds
	case r.Base == tally.Present && turnout.Present > 0 && len(c.Meeting.Holdings) == 0:
		example = text.MajorityNeeds
	}
	return c.T(example, words, r.Needed(total), total)
}
