package voting_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// declareOpenVotes presses F4, and confirms any dialog, until no vote is open.
// It gives up once the test has pressed 200 keys in all.
func declareOpenVotes(s *story.Story) {
	s.T.Helper()
	for len(s.M().OpenRounds()) > 0 && s.Presses < 200 {
		s.Press("f4")
		if strings.Contains(s.Screen(), text.WhichMajority[0]) {
			s.Press("ctrl+t")
		}
		if strings.Contains(s.Screen(), "╭") {
			s.Press("enter")
		}
	}
}

func TestCombinedPaper_CouncilDecidesThreeAwards(t *testing.T) {
	s := story.Open(t, storytest.CouncilOfNine())
	storytest.WantOnceInDocument(t, paper.Ballots(s.M()), "4 Huân chương: Vụ Tổ chức cán bộ",
		"6 Bằng khen: Thanh tra Bộ",
		"Mỗi nội dung được kiểm riêng")
	storytest.WantOnceInDocument(t, paper.KindNamed("blank-count").Build(s.M()), "Số phiếu phát ra", "6 Thanh tra Bộ")
	storytest.WantOnceInDocument(t, paper.KindNamed("tally").Build(s.M()), "Số phiếu phát ra", "6 Thanh tra Bộ")
	s.Want("Bỏ phiếu chung cho 3 nội dung")
	s.Press("f4")
	s.Want("9 đơn vị thành viên, 8 có mặt.")
	s.Answer(text.WrittenLabel, "1").Press("f4")
	s.Assert(!strings.Contains(s.Screen(), "Đạt trên"), "the combined paper has a rule of its own")
	s.Press("f4", "enter")
	s.EnterPapers("123456", "123456", "123456", "123456", "12345", "1235")
	s.Press("ctrl+z")
	s.EnterPapers("12345")
	s.Press("1", "2")
	s.Restart()
	s.WantRow("Cờ thi đua: Vụ Tổ chức cán bộ", "[✓]")
	for _, r := range s.M().Rounds {
		s.Assert(len(r.Papers) == 6 && r.Written == 1,
			"%s has %d papers, %d in writing", r.Subject, len(r.Papers), r.Written)
	}
	s.EnterPapers("4", "124", "2")
	s.Press("pgup", "1", "enter")
	s.WantRefused("ctrl+k", meeting.ErrSheetOnce)
	s.Press("f9")
	s.Want("Phiếu chung cho 3 nội dung", "Huân chương: Vụ Tổ chức cán bộ")
	s.Press("f9")
	declareOpenVotes(s)
	m := s.M()
	won := fmt.Sprint(len(m.Winners(m.Elections[0])), len(m.Winners(m.Elections[1])), len(m.Winners(m.Elections[2])))
	s.Assert(won == "2 0 1", "the awards have %s winners", won)
	once := []string{
		"chung trên một phiếu cho 03 nội dung: Cờ thi đua; Huân chương; Bằng khen.",
		"Số phiếu phát ra: 09; thu về: 09.", "bằng văn bản: 01",
	}
	storytest.WantOnceInDocument(t, paper.Counts(m), once...)
	storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(m)}, once...)
	s.WantMinutes("Ở nội dung này, số phiếu hợp lệ: 09")
}

func TestCombinedPaper_TieGetsSeparateRunOff(t *testing.T) {
	office := func(id meeting.ID, name string, seats int) meeting.NewElection {
		n := meeting.NewElection{
			ID: id, Name: name, Office: meeting.DeputyOffice, Rule: meeting.ElectionRule(meeting.Britain).Rule,
		}
		n.Rule.Quota, n.Rule.Marks = seats, seats
		return n
	}
	s := story.OpenIn(t, lang.English, storytest.WithCandidates(story.Committee(5),
		[]meeting.NewElection{office("a", "Chair", 1), office("b", "Treasurer", 1), office("c", "Committee", 2)}, 2,
		2, 3))
	s.Want("Open the vote on Chair")
	s.Show(ui.NominationsScreen)
	s.Find("one ballot paper")
	s.Press("enter")
	storytest.WantOnceInDocument(t, paper.Ballots(s.M()), "7 Committee: Joan Whitby",
		"Committee: vote for no more than 2.")
	s.Press("f4", "f4", "f4", "enter")
	s.EnterPapers("1356", "1356", "1457")
	s.Press("1", "2", "4", "5", "6")
	s.Want("✗ Chair: ")
	s.Press("enter", "ctrl+x", "enter")
	declareOpenVotes(s)
	m := s.M()
	chair, treasurer := m.Rounds[0].Verdict, m.Rounds[1].Verdict
	s.Assert(chair.Invalid == 2 && treasurer.Invalid == 1 && treasurer.Status == tally.Tied,
		"%+v, %+v", chair, treasurer)
	storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(m)},
		"One ballot paper was used for 3 votes, each counted separately: Chair; Treasurer; Committee.",
		"Papers issued 5, returned 5.", "Papers for this vote: valid 3, spoilt 2", "Ruth Pemberton (3 votes, 100%) was elected")
	s.GoTo(ui.VoteScreen).Press("esc", "home", "down", "down", "enter", "ctrl+s")
	again := s.M().LastRound(m.Elections[1])
	s.Assert(again.Number == 2 && again.Sheet == "" && len(again.Candidates) == 2, "%+v", again)
}

func TestCombinedPaper_DeviceCountsButCannotRecount(t *testing.T) {
	opened := meeting.RoundOpened{
		ID: "r1", Election: "a", With: []meeting.RoundOpened{{ID: "r2", Election: "b"}, {ID: "r3", Election: "c"}},
	}
	asDevice := func(role string) func(*tui.Options) {
		return func(o *tui.Options) { o.Device = &tui.Device{Role: role, Name: "Lan"} }
	}
	s := story.Open(t, append(storytest.CouncilOfNine(), opened, meeting.PapersIssued{Round: "r1", Issued: 2}),
		asDevice(meeting.CountSeat))
	s.EnterPapers("146", "2")
	s.Press("ctrl+z")
	s.EnterPapers("25")
	s.Press("enter") // the other awards need no separate count
	m := s.M()
	papers := m.Pile(m.Round("r1")).Papers
	s.Assert(len(papers) == 2 && slices.Equal(papers[1].Marks, story.Marks("daddad")), "the pile is %v", papers)
	s.Restart(asDevice(meeting.TellerSeat))
	s.WantError(meeting.ErrSheetOnce)
}
