package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestNextStep_SettlesTieOutsideAgendaOrder(t *testing.T) {
	t.Parallel()
	bodies := story.Tied(t)
	for i, b := range bodies {
		if b, ok := b.(meeting.ItemBegun); ok && b.Item == story.ItemID(4) {
			bodies[i] = meeting.ItemBegun{Item: story.ItemID(2)} // the report, not the item for voting
		}
	}
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Assert(strings.Contains(s.NextStepLine(), "Xử lý kết quả bằng nhau"), "the next step is %q", s.NextStepLine())
}

func TestNextStep_AsksHowToSettleTieFromAnotherScreen(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("tab").Show(ui.AgendaScreen).Press("Chủ trì hội ý").Want("Xử lý kết quả bằng nhau")
	s.Press("f4", "boc tham", "enter").WantText(text.SettleWitness)
}

func TestLot_LeavesOutTiedCandidateWhoWithdrew(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	candidates := s.M().Rounds[0].Candidates
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.CandidateWithdrew{Round: "r1", Candidate: candidates[0].ID})
	s.Restart()
	s.Press("f4", "boc tham", "enter").WantText(text.SettleWitness)
	s.Press("right").Fill(story.Keep, "Đại diện Thanh tra Bộ")
	s.Press("enter")
	winners := s.M().Winners(s.M().Election(story.MinistryAward))
	s.Assert(len(winners) == 1 && winners[0] == candidates[1], "the winners are %+v", winners)
}

func TestTie_IsCalledTieInNextStepAndPicker(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Show(ui.AgendaScreen).Want("F4  Settle the tie for")
	s.Press("f4").Want("Settle the tie: ")
}

func TestCastingVote_ReturnsToDeclaration(t *testing.T) {
	for _, keys := range []string{"", "esc"} { // from the question, and from the page below it
		s := story.OpenIn(t, lang.English, clubOfTwenty())
		perform(s, moveMotion+"enter {10 10} f4 "+keys+" +")
		s.Want(text.DeclareQuestion[lang.English])
		s.Press("enter", "f4")
		s.Assert(s.M().Rounds[0].State == meeting.Open, "a doubled key declares the result")
		wantPrinted(s.Press("ctrl+y"), "casting vote")
	}
}

func TestTie_CastingFindsChairsDecision(t *testing.T) {
	s := story.OpenIn(t, lang.English, clubOfTwenty("Clerk"))
	perform(s, "f4 {cleo} enter {dev} enter f4 f4 right f4 {10} enter {10} f4 enter f4 {casting}")
	s.Want("▸ The Chair decides")
}

func TestCastingVote_AsksWhoPresidesIfChairTakesNoPart(t *testing.T) {
	for _, out := range []meeting.Body{
		meeting.InterestDeclared{Unit: story.MemberID(1), Item: story.ItemID(1), Leaves: true},
		meeting.InterestDeclared{Unit: story.MemberID(1), Item: story.ItemID(1)},
		meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Left},
	} {
		s := story.OpenIn(t, lang.English, story.WithSetup(append(story.Committee(5), out), func(s *meeting.Setup) {
			s.Officers[0].Person = meeting.Person{Name: "Ruth Pemberton"}
		}))
		perform(s, "f5 {That the lease be signed} f5 {2 2} f4")
		s.WantNoEvents(func() { perform(s, "+ {Ruth Pemberton} f4") })

		perform(s, "ctrl+u {Priya Nair} enter enter ctrl+y")
		wantPrinted(s, "Priya Nair took the chair", "casting vote")
	}
}

func TestTie_ChairWhoHasLeftDoesNotRule(t *testing.T) {
	left := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: meeting.Left}
	s := story.Open(t, story.WithSetup(append(oneFlag(5, 5, meeting.ShowOfHands), left), func(s *meeting.Setup) {
		s.Officers[0].Person = s.Units[4].Representative
	}))
	perform(s.Skip(), "f4 f4 {2} enter {2} enter {0} f4 enter f4")
	s.ChooseRow(name.Capitalise(text.Ways[meeting.ChairWay][lang.Vietnamese]))
	s.WantText(text.ChairWho)
	perform(s, "{Lê Thị Mẫu} enter enter")
	s.WantText(text.SettleSeat, 1)
}

func TestTie_BelowPassMarkNeedsEvenSplit(t *testing.T) {
	for hands, isEven := range map[string]bool{"{1}": false, "{4}": false, "{5}": true} {
		s := story.Open(t, oneFlag(10, 10, meeting.ShowOfHands))
		perform(s, "f4 f4 "+hands+" enter "+hands+" enter {0} f4 enter")
		m := s.M()
		ways := m.NextChoices(m.Elections[0]).Ways
		s.Assert(len(ways) > 0 && slices.Contains(ways, meeting.Lot) == isEven, "%s each allows %v", hands, ways)
	}
}

func TestTie_SettledByEachMethod(t *testing.T) {
	for way, c := range map[meeting.Way]struct {
		choose func(s *story.Story)
		words  string
	}{
		meeting.HigherScore: {
			func(s *story.Story) { s.Press("right"); s.Fill(story.Keep, "Điểm cao hơn 2 điểm") },
			"Điểm cao hơn 2 điểm",
		},
		meeting.ChairWay: {
			func(s *story.Story) { s.Press("right"); s.Fill(story.Keep, "Chủ trì kết luận") }, "Chủ trì kết luận",
		},
		meeting.Lot: {func(s *story.Story) {
			s.Press("right")
			s.Fill(story.Keep, "Bốc thăm tại chỗ", "Đại diện Thanh tra Bộ")
		}, "Đại diện Thanh tra Bộ"},
		meeting.ChairVote: {func(s *story.Story) {
			s.Press("right")
			s.Fill(story.Keep, "Chủ trì đồng ý cho Văn phòng Bộ")
		}, "theo phiếu của chủ tọa"},
		meeting.Council:   {func(s *story.Story) { s.Fill("Hội đồng quyết định") }, "Hội đồng quyết định"},
		meeting.LeaveOpen: {func(s *story.Story) { s.Fill("Để trống năm nay") }, "Để trống năm nay"},
	} {
		t.Run(string(way), func(t *testing.T) {
			s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
			s.Declare()
			s.Press("enter")
			s.Type(text.Ways[way][lang.Vietnamese])
			s.Press("enter")
			s.WantNoEvents(func() { c.choose(s) })
			s.WantText(text.DeclareQuestion)
			s.Press("enter")
			got := s.M().Rounds[0].Settlement
			s.Assert(got != nil && got.Way == way && len(s.M().Decisions) == 1, "the settlement is %+v", got)
			s.Want("Đã xử lý")
			s.WantMinutes(c.words)
		})
	}
}

// A council with no scores and no superior is not offered the higher score or a
// referral as a way to settle a tie.
func TestTie_OffersOnlyApplicableMethods(t *testing.T) {
	s := story.Open(t,
		story.WithSetup(story.AsCouncil(t, story.Tied(t)), func(s *meeting.Setup) { s.Info.Superior = "" })).
		Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("enter")
	s.Want("Bốc thăm", "Để trống chỉ tiêu còn lại")
	s.WantNot("điểm cao hơn", "Chuyển Hội đồng")
}

// The table of results must show who won the seat, without the text around it.
func TestLot_WinnerAppearsInResultTable(t *testing.T) {
	s := openLotForm(t)
	s.Press("right", "right")
	s.Fill(story.Keep, "Bốc thăm tại chỗ", "Đại diện Thanh tra Bộ")
	s.Press("enter")
	s.WantRow("Vụ Tổ chức cán bộ", "✓")
	s.WantNot("Bằng phiếu", "=")
	for _, d := range append(paper.Counts(s.M()), paper.Minutes(s.M())) {
		s.Assert(slices.ContainsFunc(d.Body, func(b document.Block) bool {
			t, ok := b.(document.Table)
			if !ok || len(t.Rows) != 3 {
				return false
			}
			outcome := func(row int) string { return t.Rows[row][len(t.Rows[row])-1] }
			return outcome(0) == "Không được chọn" && outcome(1) == "Được chọn, bốc thăm"
		}), "%s does not say who won", d.Heading)
	}
}

func TestLot_NeedsWitnesses(t *testing.T) {
	s := openLotForm(t)
	s.Press("right")
	s.WantNoEvents(func() { s.Fill(story.Keep, "", "Bốc thăm tại chỗ") })
	s.WantError(meeting.ErrWitness)
}

// The form suggests no winner, because a lot cannot be known in advance. The
// entry must be confirmed before the room sees it.
func TestLot_HasNoDefaultWinner(t *testing.T) {
	s := openLotForm(t)
	s.WantRow("▸", "Chỉ tiêu 1")
	seat := s.LineWith("Chỉ tiêu 1")
	s.Assert(!strings.Contains(seat, "Văn phòng Bộ") && !strings.Contains(seat, "Vụ Tổ chức"), "it proposes %q", seat)
	s.Press("enter", "Đại diện Thanh tra Bộ", "enter", "Bốc thăm tại chỗ")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.WantRow("! ", "Chỉ tiêu 1")
	s.Press("right", "right")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Want(": Vụ Tổ chức cán bộ (", "Lý do: Bốc thăm tại chỗ")
	s.Press("esc", "left") // choose the other candidate; the typed text is kept
	s.Want("Bốc thăm tại chỗ")
	s.Press("ctrl+s", "enter")
	got := s.M().Rounds[0].Settlement
	s.Assert(got != nil && len(got.Names) == 1 && got.Names[0] == "Văn phòng Bộ", "the settlement is %+v", got)
}

// A misspelt witness is queried, but the tellers as a group are accepted.
func TestLot_ChecksWitnessName(t *testing.T) {
	s := openLotForm(t)
	s.Press("right", "enter", "Thanh tra Bọo")
	s.WantRefused("ctrl+s", text.ErrNoMember, "Thanh tra Bọo")
	s.Press("ctrl+u", "Tổ kiểm phiếu", "ctrl+s")
	s.WantText(text.DeclareQuestion)
}
