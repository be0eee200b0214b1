package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestMotion_MajorityOfAllMembersDoesNotCarryOver(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, l lang.Lang) {
		usual := lastRound(g.move(t).Press("6 4", "f4", "enter")).Rule
		ofAll := lang.Text{"quá nửa tổng số thành viên", "more than half of the members"}[l]

		s := g.move(t).Press("9 1", "down", ofAll, "f4", "enter")
		s.Assert(lastRound(s).Rule.Base == tally.Members, "the first rule is %+v", lastRound(s).Rule)

		r := lastRound(s.Press("f5", "That the hedge be cut", "f5", "6 4", "f4", "enter"))
		s.Assert(r.State == meeting.Declared && r.Rule == usual && r.Verdict.Names[0].Passes, "the vote is %+v", r)
	})
}
