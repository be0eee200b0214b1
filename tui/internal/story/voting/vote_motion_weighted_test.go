package voting_test

import (
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// shareholdersMeeting returns a meeting of the standard type, at which three holders have
// 4, 3 and 2 thousand million shares. The extra events come before it begins.
func shareholdersMeeting(extra ...meeting.Body) []meeting.Body {
	kind := meeting.TemplateOf("co-dong", meeting.Templates())
	shares := meeting.VotesWeighted{Weighting: kind.Weighting}
	for i, n := range []meeting.Stake{4e9, 3e9, 2e9} {
		shares.Stakes = append(shares.Stakes,
			meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: n * meeting.WholeStake})
	}
	bodies := []meeting.Body{storytest.NumberedPeople(3, "Cổ đông %d", "", kind.Quorum), storytest.ConciseFromStart}
	bodies = append(append(bodies, extra...), kind.InitialEvents()...)
	return append(bodies, shares, storytest.Present(1, 3), meeting.ItemBegun{Item: story.ItemID(2)})
}

func TestMotionRule_ShareholdersStartWithLegalMajority(t *testing.T) {
	t.Parallel()
	s := story.Open(t, shareholdersMeeting())
	s.Press("f5", "Bổ sung ngành nghề", "tab", "tab", "65%", "tab")
	s.WantWrapped("Tỷ lệ mặc định theo Luật Doanh nghiệp 2020, Điều 148.")
	s.StartPlannedVote().Press("ctrl+k", "4000000000 3000000000", "ctrl+s", "enter", "enter")
	s.Press("f5", "Chia cổ tức").StartPlannedVote().
		Press("ctrl+k", "4000000000 3000000000", "ctrl+s", "enter", "enter")
	storytest.WantInBothMinutes(s, "ít nhất 65% tổng số 7.000.000.000 phiếu biểu quyết thu về: 4.550.000.000 phiếu.",
		"trên 1/2 tổng số 7.000.000.000 phiếu biểu quyết thu về: 3.500.000.001 phiếu.")
	record := strings.Join(strings.Fields(export.Text(paper.KindNamed("full-record").Build(s.M())[0])), " ")
	s.Assert(!strings.Contains(record, "Luật Doanh nghiệp"), "the full record is\n%s", record)
	s.Assert(export.DataOf(s.M()).Rounds[0].Source != "", "the JSON export lacks the source")
}

func TestMotionRule_OtherMajorityDropsSource(t *testing.T) {
	t.Parallel()
	s := story.Open(t, shareholdersMeeting())
	s.Show(ui.VoteScreen)
	s.Find("the le bieu quyet cac noi dung")
	s.Press("tab", "tab", "left", "left", "ctrl+s") // the majority of a block of flats
	rule := s.M().MotionRule
	s.Assert(rule.Base == tally.Voters && rule.Weighted && rule.Source == "", "the rule is %+v", rule)
	s.Press("f5", "Chia cổ tức", "ctrl+s")
	s.Assert(s.M().Rounds[0].Rule == rule.Rule, "the motion has the rule %+v", s.M().Rounds[0].Rule)
}

func TestPoll_InWriteUp(t *testing.T) {
	t.Parallel()
	year, month, day := story.StartTime.In(meeting.Zone).Date()
	from := time.Date(year, month, day, 0, 0, 0, 0, meeting.Zone).UTC()
	s := story.Open(t, shareholdersMeeting(meeting.EnteredAfterMeeting{From: from}))
	s.Press("f5", "Chia cổ tức").Answer(text.CountByLabel, "đầu người").Press("ctrl+s", "1 2", "ctrl+s")
	s.Declare()
	s.Press("ctrl+o", "enter", "3").Sign("-").Sign("*")
	s.Declare()
	storytest.WantInBothMinutes(s, "được công bố là không thông qua (01 tán thành, 02 không tán thành)",
		"tán thành 7.000.000.000 (77,78%); không tán thành 2.000.000.000 (22,22%)")
	record := export.Text(paper.KindNamed("full-record").Build(s.M())[0])
	s.Assert(!strings.Contains(record, "00 giờ"), "the full record invents a time:\n%s", record)
}
