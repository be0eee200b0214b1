package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestAward_ByHandsSpeaksOfNoBallot(t *testing.T) {
	t.Parallel()
	s := inVietnamese(clusterAt(t, "Biểu quyết giơ tay suy tôn 01 đơn vị đề nghị tặng Giấy khen").Open())
	s.Press("f4", "gio", "enter", "mua", "enter", "f4")
	storytest.WantText(t, s.NextStepLine(), "Biểu quyết Giấy khen")
	storytest.WantText(t, s.Screen(), "giơ tay", "!phiếu kín")

	s.Press("f4").WantNot("kiểm phiếu")
	s.Press("f4", "3", "enter", "1", "f4", "esc", "f9")
	storytest.WantText(t, s.Screen(), "Đang biểu quyết", "!kiểm phiếu")
	s.Assert(s.M().Rounds[0].Method == meeting.ShowOfHands, "the vote is not by hands")
}

// wantMethod fails the test unless the first award of s has the given method.
func wantMethod(s *story.Story, want meeting.Method) {
	s.T.Helper()
	got := s.M().Elections[0].Rule.Method
	s.Assert(got == want, "the method is %s, want %s", got, want)
}

// withMethod returns h after the secretary has changed the method of the election with the given number.
func withMethod(h *storytest.Sitting, election int, method meeting.Method) *storytest.Sitting {
	n := h.Election(election).NewElection
	n.Rule.Method = method
	return h.Record(meeting.ElectionChanged{NewElection: n})
}

func TestAward_KeepsBallotChosenInItsForm(t *testing.T) {
	t.Parallel()
	for _, verb := range []string{"Giơ tay biểu quyết", "Biểu quyết giơ tay"} {
		s := inVietnamese(withTeller(clusterAt(t, verb+" đề nghị tặng 01 Giấy khen")).Nominate(1).Open())
		wantMethod(s, meeting.ShowOfHands)
		s.Find("sua danh hieu")
		s.Answer(text.MethodLabel, "từng phiếu").Press("f4")
		storytest.WantText(t, s.NextStepLine(), "Bỏ phiếu Giấy khen")

		s.Press("f4", "esc", "f4", "f4")
		s.Assert(s.M().Rounds[0].Method == meeting.SecretPapers, "the vote is by %s", s.M().Rounds[0].Method)
	}
}

func TestAward_KeepsChosenBallotAfterAnotherIsVotedByHands(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Biểu quyết giơ tay đề nghị tặng 01 Giấy khen", "2. Biểu quyết giơ tay đề nghị tặng 01 Bằng khen")
	withTeller(withMethod(h, 2, meeting.SecretPapers)).Begin(1).Nominate(1)
	h.Record(meeting.RoundOpened{ID: "hands", Election: h.Election(1).ID})
	storytest.CountAndDeclare(h.M, h.M.Round("hands"))

	s := inVietnamese(h.Begin(2).Nominate(2).Open())
	storytest.WantText(t, s.NextStepLine(), "Bỏ phiếu Bằng khen")
}

func TestAward_HandsCarryOverButBallotDoesNot(t *testing.T) {
	t.Parallel()
	for _, verbs := range [][2]string{{"Biểu quyết giơ tay", "Bình xét"}, {"Bình xét", "Biểu quyết giơ tay"}} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
			"1. "+verbs[0]+" đề nghị tặng 01 Giấy khen", "2. "+verbs[1]+" đề nghị tặng 01 Bằng khen")
		withTeller(h).Begin(1).Nominate(1)
		if first := h.Election(1); first.Rule.Method.Secret() {
			h.Declare(h.Count(1, len(h.M.Units)))
		} else {
			h.Record(meeting.RoundOpened{ID: "hands", Election: first.ID})
			storytest.CountAndDeclare(h.M, h.M.Round("hands"))
		}

		s := inVietnamese(h.Begin(2).Nominate(2).Open())
		storytest.WantText(t, s.NextStepLine(), "Biểu quyết Bằng khen")
	}
}

func TestAward_MethodFollowsCorrectedHeading(t *testing.T) {
	t.Parallel()
	methods := map[string]meeting.Method{"Biểu quyết giơ tay": meeting.ShowOfHands, "Bỏ phiếu": meeting.SecretPapers}
	for route, correct := range headingRoutes {
		for old, now := range map[string]string{"Biểu quyết giơ tay": "Bỏ phiếu", "Bỏ phiếu": "Biểu quyết giơ tay"} {
			t.Run(route+"/"+old, func(t *testing.T) {
				t.Parallel()
				s := clusterAt(t, old+" đề nghị tặng 01 Giấy khen").Open()
				correct(board{s, lang.Vietnamese}, 1, old, now)
				wantMethod(s, methods[now])

				s.Press("ctrl+z")
				s.Assert(strings.HasPrefix(s.M().Items[1].Name, old), "the undo leaves %q", s.M().Items[1].Name)
				wantMethod(s, methods[old])
			})
		}
	}
}

func TestAward_MethodFollowsMoveToAnotherItem(t *testing.T) {
	t.Parallel()
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Biểu quyết giơ tay đề nghị tặng 01 Giấy khen", "2. Bỏ phiếu kín").Open()
	s.GoTo(ui.AgendaScreen).SelectItem(0)
	wantMethod(s.Press("down", "ctrl+down"), meeting.SecretPapers)
	wantMethod(s.Press("ctrl+up"), meeting.ShowOfHands)
	wantMethod(s.Press("ctrl+z"), meeting.SecretPapers)
}

func TestAward_CorrectedHeadingKeepsChosenKindOfBallot(t *testing.T) {
	t.Parallel()
	s := withMethod(clusterAt(t, "Bình xét đề nghị tặng 01 Giấy khen"), 1, meeting.SecretTotals).Open()
	board{s, lang.Vietnamese}.renameInForm(1, "Biểu quyết giơ tay đề nghị tặng 01 Giấy khen")
	s.Assert(strings.HasPrefix(s.M().Items[1].Name, "Biểu quyết giơ tay"), "the heading is %q", s.M().Items[1].Name)
	wantMethod(s, meeting.SecretTotals)
}

func TestAward_AddedDuringItemTakesItsShowOfHands(t *testing.T) {
	t.Parallel()
	s := inVietnamese(clusterAt(t, "Biểu quyết giơ tay về các hồ sơ").Open()).Press("shift+f5", "Giấy khen")
	s.Want("giơ tay")
	wantMethod(s.Press("f4"), meeting.ShowOfHands)
}

func TestAward_SecretVoteStillProposesBallot(t *testing.T) {
	t.Parallel()
	s := inVietnamese(clusterAt(t, "Biểu quyết kín suy tôn 01 đơn vị đề nghị tặng Giấy khen").Open())
	s.Press("f4", "gio", "enter", "mua", "enter", "f4")
	storytest.WantText(t, s.NextStepLine(), "Tổ kiểm phiếu")
}

func TestAward_CorrectedHeadingKeepsSealedCountAndCombinedPaper(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*meeting.NewElection){
		"sealed":   func(n *meeting.NewElection) { n.Rule.Sealed = true },
		"combined": func(n *meeting.NewElection) { n.Shared = true },
	} {
		h := clusterAt(t, "Bình xét đề nghị tặng 01 Giấy khen, 01 Bằng khen")
		for i, award := range h.M.Elections {
			n := award.NewElection
			change(&n)
			h.Record(meeting.ElectionChanged{NewElection: n}).Nominate(i + 1)
		}

		s := h.Open()
		board{s, lang.Vietnamese}.renameInForm(1, "Biểu quyết giơ tay đề nghị tặng 01 Giấy khen, 01 Bằng khen")
		s.Assert(strings.HasPrefix(s.M().Items[1].Name, "Biểu quyết giơ tay"), "%s: the heading is unchanged", name)
		wantMethod(s, meeting.SecretPapers)
	}
}

func TestAward_WithoutItemKeepsItsMethodWhenPlaced(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Biểu quyết giơ tay về các hồ sơ")
	award := h.M.ProposedElection("Giấy khen", 1)
	award.ID = "award"
	vote := meeting.PlanRow{Type: meeting.Balloting, Election: award.ID}
	if h.Record(meeting.ElectionAdded{NewElection: award}).M.ItemForElection(award.ID) != "" {
		h.Record(h.M.EventToPlace(vote))
	}

	placed := h.M.EventToPlace(vote.Under(h.M.Items[1].ID))
	h.Record(agendaedit.WithMethodsOfHeadings(h.M, []meeting.Body{placed})...)
	if got := h.M.Election(award.ID).Rule.Method; got != meeting.SecretPapers {
		t.Errorf("under its new item, the award has the method %s", got)
	}
}

func TestAward_FormProposesHandsOnlyForAwardUnderSuchItem(t *testing.T) {
	t.Parallel()
	open := func() *story.Story {
		return inVietnamese(clusterAt(t, "Biểu quyết giơ tay về các hồ sơ").Open()).Press("shift+f5")
	}
	wantMethod(open().Press("Cụm phó", "enter", "1", "f4"), meeting.SecretPapers)

	s := open().Press("Giấy khen")
	storytest.Choose(s, "Thuộc mục", "Việc khác")
	wantMethod(s.Press("f4"), meeting.SecretPapers)

	s = open().Press("Giấy khen")
	storytest.Choose(s, "Hình thức", "từng phiếu")
	wantMethod(s.Press("f4"), meeting.SecretPapers)
}

func TestPreparation_NamesTellersUnlessHeadingNamesHands(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string][]string{
		"Biểu quyết giơ tay đề nghị tặng 01 Giấy khen": {"!Tổ kiểm phiếu", "Mời các đơn vị biểu quyết", "!bỏ phiếu"},
		"Biểu quyết đề nghị tặng 01 Giấy khen":         {"Tổ kiểm phiếu", "Mời các đơn vị bỏ phiếu"},
	} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. "+heading)
		storytest.WantText(t, firstText(paper.KindNamed("runsheet").Build(h.M)), want...)

		s := inVietnamese(h.Open())
		storytest.WantText(t, s.Screen(), "Giấy khen", want[0]) // the agenda, with the chair's words
		storytest.WantText(t, s.Press("shift+tab").Screen(), "Thư ký", want[0])
	}
}

func TestAward_KeepsBallotBesideVoteOnScores(t *testing.T) {
	t.Parallel()
	const heading = "Biểu quyết thông qua điểm thi đua và bình xét 01 Cờ thi đua của Bộ"
	wantMethod(clusterAt(t, heading).Open(), meeting.SecretPapers)
}

func TestAward_HandsCarryOverUnlessItemOrParentNamesBallot(t *testing.T) {
	t.Parallel()
	const first, second = "1. Biểu quyết giơ tay đề nghị tặng 01 Giấy khen|", " đề nghị tặng 01 Bằng khen"
	for agenda, want := range map[string]string{
		"2. Khen thưởng|2.1. Bình xét" + second:                              "Biểu quyết",
		"2. Thông qua thể lệ bỏ phiếu kín|3. Bình xét" + second:              "Biểu quyết",
		"2. Bỏ phiếu kín|2.1. Biểu quyết giơ tay" + second:                   "Biểu quyết",
		"2. Bỏ phiếu kín|2.1. Bình xét" + second:                             "Bỏ phiếu",
		"2. Khen thưởng|3. Bình xét" + second + "\n(Bỏ phiếu kín)|4. Bế mạc": "Bỏ phiếu",
		"2. Khen thưởng|3. Biểu quyết kín" + second:                          "Bỏ phiếu",
	} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", strings.Split(first+agenda, "|")...)
		withTeller(h).Begin(1).Nominate(1).Record(meeting.RoundOpened{ID: "hands", Election: h.Election(1).ID})
		storytest.CountAndDeclare(h.M, h.M.Round("hands"))

		s := inVietnamese(h.Begin(2, 3).Nominate(2).Open())
		storytest.WantText(t, s.NextStepLine(), want+" Bằng khen")
	}
}

func TestAward_FormThatMovesItSavesMethodShown(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end",
		"1. Bình xét đề nghị tặng 01 Giấy khen", "2. Biểu quyết các nội dung", "3. Lấy ý kiến (giơ tay)").Begin(1)
	moveTo := func(item string) *story.Story {
		s := inVietnamese(h.Open())
		s.Find("sua danh hieu")
		storytest.Choose(s, "Thuộc mục", item)
		return s
	}

	s := moveTo("các nội dung")
	s.WantRow("Hình thức", "phiếu")
	wantMethod(s.Press("f4"), meeting.SecretPapers)

	s = moveTo("Lấy ý kiến")
	s.WantRow("Hình thức", "giơ tay")
	wantMethod(s.Press("f4"), meeting.ShowOfHands)

	s = moveTo("Lấy ý kiến")
	storytest.Choose(s, "Hình thức", "từng phiếu")
	wantMethod(s.Press("f4"), meeting.SecretPapers)
	s.Assert(s.M().ItemForElection(h.Election(1).ID) == h.M.Items[2].ID, "the award has not moved")
}
