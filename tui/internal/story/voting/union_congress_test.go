package voting_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// unionCongress returns the events of a trade union congress, created from its
// standard meeting type. All six delegates are present, and the given item,
// counting from 1, is running.
func unionCongress(item int) []meeting.Body {
	n := 0
	s := meeting.TemplateOf("cong-doan", meeting.Templates()).For("Công đoàn Công ty Mẫu").
		Setup(2020, story.StartTime, func() meeting.ID {
			n++
			return meeting.ID(fmt.Sprint("t", n))
		})
	s.Info.Superior = "Công đoàn phường Mẫu"
	var delegates []meeting.ID
	for i, name := range []string{
		"Lê Văn An", "Vũ Thị Bình", "Đỗ Văn Cường", "Hồ Thị Dung", "Mai Văn Em", "Tạ Thị Gấm",
	} {
		s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
		delegates = append(delegates, story.MemberID(i+1))
	}
	for i, role := range []meeting.Role{meeting.Chair, meeting.Secretary, meeting.HeadTeller} {
		s.Officers = append(s.Officers, meeting.Officer{
			ID: meeting.ID(role), Role: role, Person: meeting.Person{Name: s.Units[3+i].Name},
		})
	}
	return []meeting.Body{
		meeting.Created{Setup: s},
		meeting.UnitsMarked{Units: delegates, Status: meeting.Present},
		meeting.ItemBegun{Item: s.Items[item-1].ID},
	}
}

func TestUnion_ElectsPanels(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s := story.OpenIn(t, l, unionCongress(3))
		for range 2 {
			s.Press("f4")
			s.CountHands("6")
		}
		s.Choose(text.OfficerName.With(text.Roles[meeting.Credentials]))
		s.Press("Lê Văn An", "ctrl+s", "f4")
		s.CountHands("6")
		wantMinutesIn(s, l, "Chủ tọa: Hồ Thị Dung.", "Thư ký: Mai Văn Em.",
			"Ban thẩm tra tư cách đại biểu: Lê Văn An.",
			"Ban bầu cử: Tạ Thị Gấm (Trưởng ban).")
		for _, r := range s.M().Rounds {
			s.Assert(!strings.Contains(r.Subject, " gồm "), "names were added to the motion %q", r.Subject)
		}
	})
}

func TestUnion_LaterActionNotAttributedToEarlierSpeaker(t *testing.T) {
	bodies := unionCongress(10)
	speech := meeting.NewSpeech{ID: "s1", Speaker: "Hồ Văn Khôi"}
	s := story.Open(t, append(bodies, meeting.SpeechQueued{NewSpeech: speech}, meeting.SpeechBegun{Speech: "s1"},
		meeting.SpeechEnded{Speech: "s1"}, meeting.ItemBegun{Item: bodies[0].(meeting.Created).Items[13].ID}))
	s.Find("giao việc")
	s.Press("Gửi hồ sơ bầu cử", "ctrl+s")
	actions := s.M().Actions
	s.Assert(len(actions) == 1 && actions[0].By == "", "the actions are %+v", actions)
}

func TestUnion_AsksForMoreTellersUntilCancelled(t *testing.T) {
	s := story.Open(t, story.WithSetup(unionCongress(12), func(s *meeting.Setup) { s.Officers = s.Officers[:2] }))
	s.Press("f4", "Lê Văn An", "ctrl+s")
	s.Want("F4  Không còn ai, làm tiếp")
	s.Press("Vũ Thị Bình", "f4", "Tạ Thị Gấm", "f4", "esc")
	s.Want("F4  Biểu quyết: Bầu Ban bầu cử")
	s.WantMinutes("Ban bầu cử: Lê Văn An (Trưởng ban); Vũ Thị Bình; Tạ Thị Gấm.")
}

func TestUnion_OffersOnlyUnionRules(t *testing.T) {
	const source = "Điều lệ Công đoàn Việt Nam khóa XII, năm 2020"
	s := story.Open(t, unionCongress(13)).Show(ui.NominationsScreen).Press("right", "ctrl+r")
	s.Want("Đại hội công đoàn")
	s.WantNot("Hội đồng", "Kiểm sát")
	s.Press("esc").Sign("+").Press("An", "ctrl+y", "Bình", "ctrl+y", "esc", "space").
		Show(ui.VoteScreen).Press("end", "enter", "ctrl+s", "f4", "ctrl+s")
	s.EnterPapers("1", "1", "1", "2", "2", "2")
	s.Press("f4", "enter", "enter")
	s.Want(name.Capitalise(text.Ways[meeting.LeaveOpen][0]))
	s.WantNot("Hội đồng")
	s.Press("esc")
	s.WantMinutes("trên 1/2 tổng số phiếu thu về")
	storytest.WantNotInMinutes(s, source) // she left the list without choosing a rule
	s.Assert(!meeting.Outlived(source, story.StartTime.AddDate(50, 0, 0)), "later minutes would not name the source")
}

func TestRuleList_OmitsSupersededRules(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+r")
	s.Want("Kiểm sát")
	s.WantNot("Hội đồng Thi đua", "Đại hội công đoàn")
	_, found := meeting.FindRule("Tòa án", nil)
	s.Assert(found, "a file that names the superseded rule can no longer be read")
}

func TestRuleList_CouncilGetsOnlyCouncilRules(t *testing.T) {
	council := meeting.Templates()[slices.IndexFunc(meeting.Templates(), func(k meeting.Template) bool {
		return k.Key == "hoi-dong"
	})]
	var offered []string
	for _, p := range (&meeting.Meeting{Info: meeting.Info{Settings: council.Settings}}).Offered(
		meeting.StandardNamedRules()) {
		offered = append(offered, p.Name)
	}
	for _, b := range council.Ballots {
		if !slices.Contains(offered, b.Rule.Name) || b.Rule.Outdated != "" {
			t.Errorf("%s has the rule %+v", b.Name, b.Rule)
		}
	}
	otherSectors := regexp.MustCompile("Kiểm sát|Tòa án|Kiểm toán|Giáo dục|công đoàn")
	if names := strings.Join(offered, "; "); otherSectors.MatchString(names) {
		t.Errorf("a council is offered %s", names)
	}
}

func TestNextStep_KeepsElectionNameUnchanged(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		bodies := unionCongress(11)
		first := bodies[0].(meeting.Created).Elections[0].ID
		s := story.OpenIn(t, l, append(bodies,
			meeting.Nominated{Election: first, ID: "n1", Unit: story.MemberID(1)},
			meeting.NominationsClosed{Election: first}))
		s.Want(text.DueNominate.In(l, "Đại biểu dự"))
	})
}

func TestNextStep_ReplacesTellerWhoIsCandidate(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		bodies := unionCongress(12)
		first := bodies[0].(meeting.Created).Elections[0].ID
		s := story.OpenIn(t, l,
			append(bodies,
				meeting.Nominated{Election: first, ID: "n1", Unit: story.MemberID(6)}))
		s.Want(text.DueStanding.In(l, "Tạ Thị Gấm"))
		s.Press("f4", "Lê Văn An", "ctrl+s")
		s.WantNot(text.DueStanding.In(l, ""))
	})
}

func TestVoteList_ShowsUnlimitedSeats(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		bodies := unionCongress(13)
		election := &bodies[0].(meeting.Created).Elections[0]
		election.Rule.Quota, election.Rule.Marks = 0, 0
		s := story.OpenIn(t, l, append(bodies,
			meeting.Nominated{Election: election.ID, ID: "n1", Unit: story.MemberID(1)},
			meeting.NominationsClosed{Election: election.ID}))
		s.Show(ui.VoteScreen).Want(text.RoundReadyAll.In(l, 1))
	})
}

// openUnionElection opens the nominations screen of a union congress. Three
// candidates stand for two committee seats, and nominations are still open.
func openUnionElection(t *testing.T) *story.Story {
	t.Helper()
	bodies := unionCongress(13)
	election := &bodies[0].(meeting.Created).Elections[0]
	election.Rule.Quota, election.Rule.Marks = 2, 2
	for i := 1; i <= 3; i++ {
		bodies = append(bodies, meeting.Nominated{
			Election: election.ID,
			ID:       meeting.ID(fmt.Sprint("n", i)), Unit: story.MemberID(i),
		})
	}
	return story.Open(t, bodies).Show(ui.NominationsScreen)
}

// wantUnionDocuments fails the test unless documents contain each of texts. If
// voters strike out names, the documents must not mention marking boxes.
func wantUnionDocuments(s *story.Story, documents []paper.Document, texts ...string) {
	content := fmt.Sprint(documents)
	for _, want := range texts {
		s.Assert(strings.Contains(content, want), "%q is not in %s", want, content)
	}
	mentionsBoxes := strings.Contains(strings.ToLower(content), "đánh dấu")
	s.Assert(!mentionsBoxes || !s.M().Elections[0].Rule.Strike, "marking boxes is mentioned in %s", content)
}

func TestStrikeOutBallot_EnteredByStruckNames(t *testing.T) {
	s := openUnionElection(t).Press("space").Show(ui.VoteScreen).Press("enter", "ctrl+s", "f4", "ctrl+s")
	ballots := paper.Ballots(s.M())[:1]
	wantUnionDocuments(s, ballots, "gạch ngang cả họ và tên", "để lại quá 02 tên", "gạch hết các tên")
	s.Assert(!strings.Contains(fmt.Sprint(ballots), "Đồng ý"), "the paper has boxes: %v", ballots)
	wantUnionDocuments(s,
		slices.Concat(paper.KindNamed("tally").Build(s.M()), paper.KindNamed("blank-count").Build(s.M())),
		"tên bị gạch là Không đồng ý",
		"tên không bị gạch tính là đồng ý")
	s.Want("gõ số các tên BỊ GẠCH", "Space gạch tên")
	s.WantNot("Space đồng ý")
	s.Press("f4").WantNot("được đồng ý")
	s.Press("3").Want("hợp lệ, gạch 1, để lại 2")
	s.Press("enter").Want("gõ số các tên BỊ GẠCH")
	s.Press("1", "backspace", "3", "3", "enter") // the second 3 changes nothing
	s.EnterPapers("3", "23")
	s.Press("1", "2", "3").Want("gạch hết các tên")
	s.Press("enter")
	s.Press("enter").Want("không gạch tên nào", "để lại quá số lượng")
	s.Press("enter")
	s.Press("pgup").Want("để lại quá số lượng")
	s.Press("3", "enter")
	s.Press("f4", "enter", "enter").WantNot("đánh dấu")
	for _, papers := range [][]paper.Document{{paper.Minutes(s.M())}, paper.Counts(s.M())[:1]} {
		wantUnionDocuments(s, papers, "Lê Văn An 5 0 83,33%", "Vũ Thị Bình 4 1 66,67%", "Đỗ Văn Cường 0 5 0",
			"gạch hết các tên: 01")
	}
	wantUnionDocuments(s, paper.KindNamed("log").Build(s.M()), "K là không đồng ý (tên bị gạch)")
}

func TestStrikeOutBallot_TotalsNeedOneNumberPerName(t *testing.T) {
	s := openUnionElection(t).Press("f2", "so tong hop", "enter", "left", "ctrl+s")
	s.Press("space").Show(ui.VoteScreen).Press("enter", "ctrl+s", "f4", "ctrl+s", "f4")
	s.WantNot("Phiếu trắng")
	s.Press("6", "tab", "4 1", "tab", "2", "ctrl+s").Want("cộng lại là 5, phải bằng 6")
	s.Want("▸ Vũ Thị Bình")
	s.Press("ctrl+u", "1", "shift+tab", "ctrl+u", "1", "ctrl+s").Want("ít hơn số phiếu hợp lệ")
	s.Press("ctrl+u", "6", "tab", "ctrl+u", "4 2", "ctrl+s", "f4", "enter", "enter")
	wantUnionDocuments(s, paper.Counts(s.M())[:1], "Lê Văn An 6 0 (*) ", "Vũ Thị Bình 4 2 6", "Đỗ Văn Cường 2 4 (*) ",
		"không đếm riêng")
}

func TestStrikeOutBallot_RecountComparesStruckNames(t *testing.T) {
	s := openUnionElection(t).Press("space").Show(ui.VoteScreen).Press("enter", "ctrl+s", "f4", "ctrl+s")
	s.EnterPapers("123", "3", "3", "3", "3", "3")
	s.Press("pgup", "ctrl+x", "rach", "enter", "ctrl+k", "Tess", "ctrl+s")
	s.EnterPapers("12", "3", "3", "3", "3")
	s.Press("3", "ctrl+x", "rach", "enter", "enter")
	s.Want("gạch 1 2 3", "gạch 1 2 ")
	s.Assert(len(s.M().Rounds[0].Differences()) == 1, "the counts differ in %+v", s.M().Rounds[0].Differences())
}

func TestUnion_CanUseBallotWithBoxes(t *testing.T) {
	s := openUnionElection(t).Press("f2", "cach ghi phieu", "enter", "left", "ctrl+s")
	s.Press("space").Show(ui.VoteScreen).Press("enter", "ctrl+s", "f4", "ctrl+s").
		Want("Space đồng ý", "tên khác là không đồng ý")
	wantUnionDocuments(s, paper.Ballots(s.M())[:1], "{Đồng ý ", "{Không đồng ý ")
}

func TestStrikeOutBallot_SpaceSeparatesNumbers(t *testing.T) {
	s := openUnionElection(t).Press("space").Show(ui.VoteScreen).Press("enter", "ctrl+s", "f4", "ctrl+s")
	s.Press("1", "space", "2", "space", "enter")
	r := s.M().Rounds[0]
	got := r.BallotType().Format(r.Papers[0].ForCounting())
	s.Assert(got == "gạch 1 2" || got == "1 2", "the ballot paper reads %q", got)
}
