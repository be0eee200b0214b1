package voting_test

import (
	"slices"
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// housingAssociation returns a meeting of 84 members with one vote each. Member 1 chairs it
// and holds 20 proxies with instructions, and a solicitor holds 6.
func housingAssociation() []meeting.Body {
	bodies := []meeting.Body{
		storytest.NumberedPeople(84, "Tenant %02d", meeting.Britain, tally.Fraction{Num: 1, Den: 10}),
		storytest.ConciseFromStart,
		storytest.Present(1, 41),
	}
	for i := range 26 {
		holder, mark := meeting.Party{Unit: story.MemberID(1)}, tally.Agree
		switch {
		case i >= 20:
			holder = meeting.Party{Name: "Mr Quibble"}
		case i == 19:
			mark = tally.None
		case i >= 16:
			mark = tally.Disagree
		}
		bodies = append(bodies, storytest.Proxy(42+i, holder, meeting.Instruction{On: story.ItemID(2), Mark: mark}))
	}
	return append(bodies, meeting.ItemBegun{Item: story.ItemID(2)})
}

// pressOnCards types the number of each card, followed by the given key.
func pressOnCards(s *story.Story, key string, cards ...int) {
	s.T.Helper()
	for _, card := range cards {
		s.Press(strconv.Itoa(card)).Sign(key)
	}
}

// enterServiceCharge enters the poll of [storytest.MeetingOfFlatOwners], counting only the cards that are not
// in favour. The parameter "split" is the votes of the card that carries five flats.
func enterServiceCharge(s *story.Story, split string) {
	s.T.Helper()
	pressOnCards(s, "-", 9, 10, 11, 12, 33, 34, 35, 36, 37, 51, 52, 53)
	s.Press("22", "space", "enter", "19").Sign("/").Press(split, "ctrl+s").Sign("*")
}

func TestPoll_BlockOfFlats(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.MeetingOfFlatOwners(meeting.RoundDown))
	s.Press("f5", "Tăng phí dịch vụ")
	s.StartPlannedVote()
	s.Want("còn 28 thẻ, 2.056 phiếu")
	s.WantRoom("motion", "Mời giơ thẻ biểu quyết")
	enterServiceCharge(s, "90 174")
	s.Want("1.028 tán thành, 970 không tán thành, 58 không có ý kiến")
	s.Press("19")
	s.Press("backspace", "backspace", "enter")
	s.Want("Cần trên 1/2 tổng số 2.056 phiếu biểu quyết dự họp: 1.029 phiếu")
	s.Press("enter")
	s.Press("enter")
	s.WantRoom("decided", "1.028 phiếu tán thành (50%)",
		"970 không tán thành (47,18%), 58 không có ý kiến (2,82%), ngưỡng đạt 1.029")
	s.Assert(!s.M().Rounds[0].Carried(), "exactly half of the votes carried the motion")

	// The same votes, as the tellers' totals and as a majority of the votes for and against.
	s.Press("f5", "Tăng phí gửi xe").Answer(text.BaseLabel, "không tán thành").StartPlannedVote()
	s.Press("ctrl+k", "* 970 58")
	s.Press("enter", "enter", "enter")
	// The same again, by flats.
	s.Press("f5", "Tăng phí vệ sinh").Answer(text.BaseLabel, "dự họp").Answer(text.CountByLabel, "đầu người")
	s.Press("ctrl+s", "18 15 1", "enter")
	s.Declare()
	rounds := s.M().Rounds
	s.Assert(rounds[1].Carried() && rounds[2].Carried() && rounds[2].Verdict.Names[0].Needed == 18, "%+v", rounds[2])
	storytest.WantNotInMinutes(s, "Số phiếu tán thành được tính")
	storytest.WantDocument(t, paper.KindNamed("full-record").Build(s.M()),
		"sau khi trừ các phiếu khác, không đếm riêng.")
	storytest.WantInBothMinutes(s,
		"1.028 phiếu tán thành (50%), 970 không tán thành (47,18%), 58 không có ý kiến (2,82%)",
		"Cần trên 1/2 tổng số 1.998 phiếu tán thành và không tán thành: 1.000 phiếu.")
}

func TestPoll_ExactFloorArea(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.MeetingOfFlatOwners(meeting.Unrounded))
	s.Press("f5", "Tăng phí dịch vụ").StartPlannedVote()
	enterServiceCharge(s, "91,2 *")
	s.Declare()
	s.Assert(s.M().Rounds[0].Carried(), "the motion was lost")
	storytest.WantInBothMinutes(s,
		"1.040,4 phiếu tán thành (50,06%), 979,1 không tán thành (47,11%), 58,9 không có ý kiến",
		"2.078,4 phiếu biểu quyết dự họp: 1.039,21 phiếu.")
}

func TestPoll_ReplacesShowOfHands(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, housingAssociation())
	s.Press("f5", "That the roof be replaced", "ctrl+s", "18 22", "ctrl+s")
	s.Declare()
	s.Want("LOST")
	s.Press("ctrl+o", "The Chair", "enter", "down")
	s.Want("Instructed: 16 for, 3 against, 1 abstaining.")
	s.Press("enter") // the Chair's own vote
	for range 17 {
		s.Press("enter")
	}
	for range 22 {
		s.Sign("-")
	}
	s.Press("space")
	s.Press("enter", "enter", "enter")
	s.WantRoom("decided", "40 votes for (61.54%)", "25 against (38.46%), 2 abstaining")
	storytest.WantInBothMinutes(s,
		"RESOLVED: That the roof be replaced. On a show of hands the motion was declared lost "+
			"(18 for, 22 against). The Chair demanded a poll. Carried on a poll: 40 votes for (61.54%), "+
			"25 against (38.46%), 2 abstaining.")

	// The next motion starts with a show of hands again. This one is a special resolution.
	s.Press("f5", "That the rules be changed", "tab", "tab", "tab", "tab", "left", "ctrl+s")
	s.Press("ctrl+o", "enter", "ctrl+k", "40 25 2", "enter", "enter", "enter")
	storytest.WantInBothMinutes(s, "A poll was demanded. Put as a special resolution. Lost on a poll: 40 votes for",
		"Needed: 49 votes, at least three-quarters of 65 votes cast.")
}

func TestPoll_MistypedCardRecordsNothing(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.MeetingOfFlatOwners(meeting.RoundDown))
	s.Press("f5", "Tăng phí dịch vụ").StartPlannedVote()
	s.WantNoEvents(func() {
		s.Press("40").Sign("-") // card 4 is selected on the way, and flat 40 is absent
		s.WantError(meeting.ErrCardNotInPoll, 40)
		s.Press("esc", "19").Sign("/").Press("200 100", "ctrl+s")
		s.Want("Thẻ số 19 chỉ có 264 phiếu")
		s.Press("esc")
	})
	s.Press("9", "-", "ctrl+z")
	s.Assert(!s.M().Rounds[0].Counted(), "the card was not undone")
}

func TestPoll_RollCallNamesVoters(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.MeetingOfFlatOwners(meeting.RoundDown))
	s.Press("f5", "Tăng phí dịch vụ", "tab", "right", "ctrl+s", "down", "enter").Sign("-").Press("19").Sign("/").
		Press("90 174", "ctrl+s")
	s.Press("ctrl+r", "enter")
	s.Want("Còn 25 thẻ chưa ghi")
	s.Press("ctrl+y")
	storytest.WantInBothMinutes(s, "Có 1.702 phiếu không tham gia biểu quyết.",
		"Đồng ý: Chủ căn hộ 03 (45); Chủ căn hộ 19 (90). Không đồng ý: Chủ căn hộ 04 (45); Chủ căn hộ 19 (174).")
}

func TestPoll_CountsWithAndWithoutInterested(t *testing.T) {
	t.Parallel()
	bodies := append(storytest.MeetingOfFlatOwners(meeting.RoundDown), storytest.Present(54, 55),
		meeting.InterestDeclared{Unit: story.MemberID(50), Item: story.ItemID(2)})
	s := story.Open(t, bodies)
	s.Press("f5", "Thuê công ty của chủ căn hộ 50").StartPlannedVote()
	s.Press("ctrl+k", "1.048 1.100", "ctrl+s", "esc", "ctrl+u")
	s.Fill(story.Keep, "92")
	s.Press("enter", "enter")
	storytest.WantInBothMinutes(s, "1.048 phiếu tán thành (48,79%), 1.100 không tán thành (51,21%)",
		"Kết quả này không tính 92 phiếu có lợi ích liên quan. "+
			"Nếu tính cả số phiếu đó: 1.140 phiếu tán thành (50,89%), 1.100 không tán thành (49,11%).")
}

func TestPoll_OnMirroredScreen(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.MeetingOfFlatOwners(meeting.RoundDown))
	s.Press("f5", "Tăng phí dịch vụ").StartPlannedVote().Press("9").Sign("-").Press("19")
	s.WantStrip("Chủ căn hộ 19", "264")
	s.WantRoom("motion", "0 phiếu tán thành", "45 không tán thành", "đã ghi 1/28 thẻ")
	s.Sign("/").Press("90 174")
	s.Press("ctrl+s")
	s.WantRoom("motion", "90 phiếu tán thành", "219 không tán thành")
}

func TestPoll_ElectsByVotes(t *testing.T) {
	t.Parallel()
	rule := meeting.MotionRule()
	rule.Quota, rule.Weighted = 1, true
	bodies := append(storytest.MeetingOfFlatOwners(meeting.Unrounded),
		meeting.ElectionAdded{
			ID: "head", Name: "Trưởng ban", Office: meeting.HeadOffice, Rule: rule,
		},
		meeting.Nominated{Election: "head", ID: "n1", Unit: story.MemberID(3)},
		meeting.Nominated{Election: "head", ID: "n2", Unit: story.MemberID(4)},
		meeting.NominationsClosed{Election: "head"}, meeting.RoundOpened{ID: "r1", Election: "head"})
	s := story.Open(t, bodies)
	s.Show(ui.VoteScreen).Press("enter", "19").Sign("-").Sign("*")
	s.Press("enter", "19", "enter", "ctrl+a", "enter")
	s.Press("enter", "enter")
	s.Assert(slices.Equal(s.M().Rounds[0].Winners(), []string{"Chủ căn hộ 03"}), "%+v", s.M().Rounds[0].Verdict)
	s.Want("Không đồng ý 267,9")
	storytest.WantInBothMinutes(s, "1.810,5", "267,9", "1.039,21")
}

func TestPoll_TakesInLateCard(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.MeetingOfFlatOwners(meeting.RoundDown))
	s.Press("f5", "Tăng phí dịch vụ").StartPlannedVote().Press("9").Sign("-").Press("tab").Show(ui.AttendanceScreen).
		Press("end", "space")
	s.Want("nhấn F2")
	s.Show(ui.VoteScreen).WantForSelection("Cập nhật thẻ")
	s.WantForSelection("Nhập số liệu")
	s.Press("ctrl+n")
	s.Want("Thêm các thẻ số: 60.")
	s.Press("enter", "60", "enter")
	s.Want("92 tán thành, 45 không tán thành")
}

func TestPoll_SpecialMajorityOfSharesThatVote(t *testing.T) {
	t.Parallel()
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
	for i, n := range []meeting.Stake{634_500, 338_000, 27_500} {
		shares.Stakes = append(shares.Stakes,
			meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: n * meeting.WholeStake})
	}
	s := story.Open(t, []meeting.Body{
		storytest.NumberedPeople(3, "Cổ đông %d", "", tally.Fraction{Num: 1, Den: 2}), storytest.ConciseFromStart,
		shares,
		storytest.Present(1, 3),
		meeting.ItemBegun{Item: story.ItemID(2)},
	})
	s.Press("f5", "Bổ sung ngành nghề").Answer(text.MajorityLabel, "65%").Answer(text.BaseLabel, "thu về")
	s.StartPlannedVote().Press("down", "enter").Sign("-")
	s.Declare()
	s.Assert(s.M().Rounds[0].Carried(), "the shares that did not vote were counted in the base")
	storytest.WantInBothMinutes(s, "634.500 phiếu tán thành (65,24%)", "632.125 phiếu",
		"Có 27.500 phiếu không tham gia")
}

func TestHands_PrincipalsDoNotAbstain(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, housingAssociation())
	s.Press("f5", "That the roof be replaced", "ctrl+s", "18 22", "ctrl+s")
	s.Declare()
	s.Press("f5", "That the gate be painted", "ctrl+s", "41 0 0", "ctrl+s")
	s.Declare()
	storytest.WantInBothMinutes(s, "18 for, 22 against.", "Carried, 41 for, none against, 26 not voting.")
}

func TestAttendance_MarkingRestPresentKeepsProxies(t *testing.T) {
	s := story.OpenIn(t, lang.English, []meeting.Body{
		storytest.NumberedPeople(4, "Tenant %02d", meeting.Britain, tally.Fraction{Num: 1, Den: 2}),
		storytest.Present(1, 1),
		storytest.Proxy(2, meeting.Party{Unit: story.MemberID(1)}),
		meeting.ItemBegun{Item: story.ItemID(2)},
	})
	m := s.Show(ui.AttendanceScreen).Press("ctrl+a").M()
	if m.Present() != 3 || m.ProxyOrPostalVoteState(m.Holdings[0]) != meeting.HoldingInForce {
		t.Errorf("%d members are present, and the proxy is %s", m.Present(), m.ProxyOrPostalVoteState(m.Holdings[0]))
	}
}
