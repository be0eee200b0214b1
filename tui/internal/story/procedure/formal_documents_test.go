package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestCurrentHeads_MayBeMemberOrganisation(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Created(5), meeting.ClusterHeadsNamed{
		Head: meeting.Person{Honorific: "ông", Name: "Lê Văn Mẫu", Office: "Vụ trưởng"},
	}))
	member := meeting.Person{Name: s.M().Units[1].Name}
	s.Show(ui.AttendanceScreen).Press("left", "ctrl+o").Fill(member.Name)
	s.Assert(s.M().ClusterHeads.Head == member, "the head is %+v", s.M().ClusterHeads.Head)
}

func TestElectionForm_ChangedMajorityLosesItsSource(t *testing.T) {
	t.Parallel()
	election := story.Open(t, story.Created(5)).M().Elections[0].NewElection
	election.Rule.Source = "Nghị định Mẫu"
	s := story.Open(t, append(story.Created(5), meeting.ElectionChanged{NewElection: election}))
	s.Show(ui.NominationsScreen).Choose(text.ElectionEdit).Fill(story.Keep, "4")
	s.Assert(s.M().Elections[0].Rule.Source != "", "changing the seats removed the source")
	s.Choose(text.ElectionEdit).FirstField()
	s.Press("tab", "tab", "left")
	for tabs := 0; !strings.Contains(s.Screen(), "▸ "+text.ThresholdLabel[0]); tabs++ {
		s.Assert(tabs < 10, "the form does not ask for the majority")
		s.Press("tab")
	}
	s.Press("ctrl+u", "3/5", "ctrl+s")
	rule := s.M().Elections[0].Rule
	s.Assert(rule.Threshold.Den == 5 && rule.Source == "", "the rule is %+v", rule)
}

func TestSigning_KeepsLaterHeadCountUnderItsItem(t *testing.T) {
	t.Parallel()
	count := func(present int) meeting.Body {
		return meeting.AttendanceCounted{Members: 45, Present: present}
	}
	first, second := story.ItemID(1), story.ItemID(2)
	s := story.Open(t, append(story.Created(5), count(40), meeting.ItemBegun{Item: first},
		meeting.ItemBegun{Item: second}, count(31), meeting.ItemFinished{Item: second}, meeting.Closed{Draft: true}))
	printed := func() string { return fmt.Sprint(paper.Minutes(s.M()).Body) }
	unsigned := printed()
	s.Choose(text.SignName).Press("ctrl+y")
	s.Assert(!s.M().Signing.IsZero() && printed() == unsigned, "signing gave %s", printed())
}

func TestShowOfHands_CorrectionAsksForHands(t *testing.T) {
	t.Parallel()
	motion := meeting.RoundOpened{ID: "m", Question: "Kettle", Rule: new(meeting.MotionRule())}
	s := story.Open(t, append(story.Nominated(5, 5, 3), motion))
	s.Press("f4").CountHands("3 2 0")
	s.Find("correct this")
	s.Press("so lieu", "enter").WantRow("Kết quả", "3 2 0")
}

func TestRuleForm_CorrectedMajorityLosesItsSource(t *testing.T) {
	t.Parallel()
	election := story.Open(t, story.Created(5)).M().Elections[0].NewElection
	election.Rule.Source = "Nghị định Mẫu"
	s := story.Open(t, append(story.Created(5), meeting.ElectionChanged{NewElection: election}))
	s.Show(ui.NominationsScreen).Find("correct this")
	s.Press("the le", "enter", "ctrl+u", "3/5", "ctrl+s", "enter")
	rule := s.M().Elections[0].Rule
	s.Assert(rule.Threshold.Den == 5 && rule.Source == "", "the rule is %+v", rule)
}

func TestHeadCount_FormPointsToCorrection(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Created(5), meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.AttendanceCounted{Present: 23}, meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Choose(text.HeadCountName).Want("một lần đếm lại", "F2 › Sửa chỗ ghi sai")
	s.Press("esc").Choose(text.CorrectThis).Press("khac", "enter", "so nguoi du", "enter")
	s.Press("ctrl+u", "20", "ctrl+s", "enter")
	s.Assert(len(s.M().HeadCounts) == 1 && s.M().HeadCount().Present == 20, "the counts are %+v", s.M().HeadCounts)
}
