package boxes_test

import (
	"regexp"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// neededPattern finds the majority of a motion in the minutes.
var neededPattern = regexp.MustCompile(`(?:Needed: (?:\d+ votes, )?|Cần (?:đạt )?)` +
	`((?:at least|more than|all|từ|trên|ít nhất|100%) .*?)(?:: \d+ \pL.*?)?\.`)

func TestMajority_ReadsWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	var rules []tally.Rule
	for _, base := range []tally.Base{tally.Present, tally.Cast, tally.Members, tally.Voters} {
		rules = append(rules,
			tally.Rule{Base: base, Threshold: tally.Fraction{Num: 2, Den: 3}},
			tally.Rule{Base: base, Threshold: tally.Fraction{Num: 3, Den: 4}, Strict: true},
			tally.Rule{Base: base, Threshold: tally.Fraction{Num: 65, Den: 100}},
			tally.Rule{Base: base, Threshold: tally.Fraction{Num: 1, Den: 1}})
	}

	inEveryEdition(t, rules, func(t *testing.T, e edition, want tally.Rule) {
		h := e.sitting(t)
		rule := h.M.LikelyMotionRule()
		rule.Base, rule.Threshold, rule.Strict = want.Base, want.Threshold, want.Strict
		totals := tally.Totals{Returned: 12, Valid: 12, Names: []tally.Votes{{Agree: 12}}}
		if want.Strict { // the minutes then give the total too
			totals.Names[0] = tally.Votes{Agree: 10, Disagree: 2}
		}
		h.Record(meeting.RoundOpened{ID: "motion", Question: "Xyz", Rule: &rule},
			meeting.TotalsEntered{Round: "motion", Totals: totals}).Declare("motion")
		typed := h.printed(neededPattern)

		s := e.sitting(t).open().Press("f5", "Xyz", "f4", "f4", "12 0").Answer(text.MajorityLabel, typed).Press("f4")
		got := s.M().Rounds[0]
		s.Assert(got.Counted(), "%q is refused", typed)
		isSameShare := got.Rule.Threshold.Num*want.Threshold.Den == want.Threshold.Num*got.Rule.Threshold.Den
		isSame := isSameShare && got.Rule.Strict == want.Strict && got.Rule.Base == want.Base
		s.Assert(isSame, "%q gives %+v", typed, got.Rule)
	})
}

// quorumPattern finds the new rule in the sentence that reports a change of the quorum.
var quorumPattern = regexp.MustCompile(`” (?:to|thành) “(.*?)\.?”`)

func TestQuorum_ReadsWhatMinutesPrint(t *testing.T) {
	t.Parallel()
	third := tally.Fraction{Num: 1, Den: 3}
	rules := []meeting.QuorumRule{
		{Share: third},
		{Share: tally.Fraction{Num: 3, Den: 5}, Over: true},
		{Share: tally.Fraction{Num: 15, Den: 100}},
		{Share: tally.Fraction{Num: 1, Den: 1}},
		{Share: tally.Fraction{Den: 1}, Least: 5},
		{Share: tally.Fraction{Den: 1}, Least: 1},
		{Share: third, Least: 5},
		{Share: tally.Fraction{Den: 1}},
	}

	inEveryEdition(t, rules, func(t *testing.T, e edition, want meeting.QuorumRule) {
		h := e.sitting(t)
		info := h.M.Info
		info.Quorum, info.Settings.Over, info.Settings.Least = want.Share, want.Over, want.Least
		h.Record(meeting.InfoChanged{Info: info, Reason: "Xyz"})
		typed := h.printed(quorumPattern)

		planned := e.sitting(t)
		planned.M = planned.M.AsOf(planned.M.Head().Seq - 2) // a running meeting would ask for a reason
		s := planned.open().Choose(text.InfoName).Answer(text.NewQuorum, typed).Press("f4")
		got := s.M().Info.QuorumRule()
		isSameShare := got.Share.Num*want.Share.Den == want.Share.Num*got.Share.Den
		s.Assert(isSameShare && got.Over == want.Over && got.Least == want.Least, "%q gives %+v", typed, got)
	})
}

func TestQuorum_ReadsShareOfVotesOnlyIfVotesCount(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"more than half of the votes", "trên 1/2 tổng số phiếu biểu quyết"} {
		for _, inVotes := range []bool{true, false} {
			planned := storytest.FiveOwners(meeting.Britain, tally.Agree)[:3]
			weights := planned[2].(meeting.VotesWeighted)
			weights.QuorumInVotes = inVotes
			planned[2] = weights

			s := story.Open(t, planned).Choose(text.InfoName).Answer(text.NewQuorum, typed).Press("f4")
			isRead := s.M().Info.QuorumRule() == meeting.QuorumRule{Share: tally.Fraction{Num: 1, Den: 2}, Over: true}
			s.Assert(isRead == inVotes, "whether %q is read is %t", typed, isRead)
		}
	}
}
