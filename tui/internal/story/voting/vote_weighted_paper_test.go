package voting_test

import (
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// flatsBallot returns a meeting of flat owners in which a weighted secret vote on a motion
// has opened. Its 28 cards carry 2,056 votes, or 2,078.4 if areas are not rounded.
func flatsBallot(method meeting.Method, rounding meeting.Rounding) []meeting.Body {
	rule := meeting.MotionRule()
	rule.Method, rule.Weighted = method, true
	return append(storytest.MeetingOfFlatOwners(rounding),
		meeting.RoundOpened{ID: "r1", Question: "Tăng phí dịch vụ", Rule: &rule})
}

func TestWeightedBallot_CardsPileAndCorrection(t *testing.T) {
	t.Parallel()
	s := story.Open(t, flatsBallot(meeting.SecretPapers, meeting.RoundDown))
	s.Show(ui.VoteScreen).Press("enter")
	s.Want("2 trong 28 tờ")
	s.Press("enter")
	s.Press("ctrl+s", "19")
	s.Want("Thẻ số 19_ · 264 phiếu biểu quyết · Chủ căn hộ 19")
	s.Press("enter", "-")
	s.Restart() // the half-entered paper keeps its card
	s.Press("enter", "60", "enter")
	s.WantError(meeting.ErrCardNotIssued, 60)
	s.Press("1", "enter", "esc", "esc") // marks that are typed ahead do no harm
	s.Press("ctrl+a", "50, 51")
	s.Press("enter")
	s.Want("25 tờ phiếu, 1.608 phiếu biểu quyết")
	s.Press("enter", "50", "enter", "*", "enter")
	s.Press("3", "enter") // it is in the pile, but was marked against
	s.Want("Thẻ số 3 đã nhập ở phiếu số 2.")
	s.Press("enter", "-", "enter", "lẫn vào xấp", "enter")
	s.Declare()
	s.WantMinutes("1.563 phiếu tán thành (76,02%), 309 không tán thành",
		"phát ra 2.056; thu về 1.964; hợp lệ 1.872; không hợp lệ 92")
	m := s.M()
	storytest.WantInDocument(t, paper.KindNamed("log").Build(m)[0], "Không liệt kê từng phiếu")
	storytest.WantInDocument(t, paper.Ballots(m)[0], "Thẻ số 19: Chủ căn hộ 19", "Số phiếu biểu quyết: 264")
	logged := export.DataOf(m).Rounds[0].Count.Papers
	s.Assert(len(logged) == 0, "the export has %+v", logged)
}

func TestWeightedBallot_SecondCountPairsCards(t *testing.T) {
	t.Parallel()
	s := story.Open(t, flatsBallot(meeting.SecretPapers, meeting.Unrounded))
	s.Show(ui.VoteScreen).Press("enter", "enter", "ctrl+s")
	s.Press("19", "enter", "-", "enter", "ctrl+a", "enter", "enter")
	s.Press("ctrl+k", "Tess", "ctrl+s")
	s.Press("ctrl+a", "19 3", "enter", "enter", "3", "enter", "-", "enter", "19", "enter", "-", "enter", "enter")
	differences := s.M().Rounds[0].Differences()
	s.Assert(len(differences) == 1 && differences[0].First.Card == 3, "the differences are %+v", differences)
	s.Press("enter", "down", "down", "enter", "xem lại phiếu", "enter")
	s.Declare()
	s.WantMinutes("1.764,9 phiếu tán thành (84,92%), 313,5 không tán thành")
}

func TestWeightedBallot_PaperWithVotesOnly(t *testing.T) {
	t.Parallel()
	s := story.Open(t, flatsBallot(meeting.SecretPapers, meeting.Unrounded))
	s.Show(ui.VoteScreen).Press("enter", "enter")
	s.Fill("2")
	s.Press("=", "2000", "enter", "1", "enter", "=", "7,84", "enter", "-", "enter", "enter")
	s.Want("không khớp: số phiếu biểu quyết phát ra nhiều hơn")
	s.Press("esc", "pgup", "=", "78,4", "enter", "enter")
	s.Declare()
	storytest.WantInDocument(t, paper.KindNamed("log").Build(s.M())[0], "78,4")
}

func TestWeightedBallot_TellersTotals(t *testing.T) {
	t.Parallel()
	s := story.Open(t, flatsBallot(meeting.SecretTotals, meeting.Unrounded))
	s.Show(ui.VoteScreen).Press("enter", "enter", "ctrl+s", "enter")
	k := story.Keep
	s.Fill(k, k, "1", "58,9", k, k, k, "1.040,4 979,2")
	s.Want("không khớp với 2.019,5 phiếu biểu quyết hợp lệ")
	s.Press("ctrl+u", "* 979,1", "ctrl+s")
	s.Declare()
	s.WantMinutes("1.040,4 phiếu tán thành (50,06%), 979,1 không tán thành", "hợp lệ 2.019,5; không hợp lệ 58,9")
}

func TestWeightedBallot_RoomSeesNoHoldersVote(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, flatsBallot(meeting.SecretPapers, meeting.RoundDown))
	s.Show(ui.VoteScreen).Press("enter", "enter", "ctrl+s", "19")
	s.WantStrip("Số thẻ", "đang ẩn")
	s.Press("ctrl+r").WantStrip("Số thẻ › 19")
	s.Press("enter", "-")
	s.WantStrip(text.StripMarking[lang.Vietnamese])
	s.Press("enter")
	s.WantRoom("sealed", text.RoomOfPapers.In(lang.Vietnamese, 1, 28))
	s.WantNot("264", "không tán thành")
}

func TestSharedBallotPaper_OneVoteEach(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, []meeting.Body{
		storytest.NumberedPeople(3, "Sample %d", meeting.Britain, tally.Fraction{Num: 1, Den: 2}),
		storytest.ConciseFromStart,
		storytest.Present(1, 3),
		meeting.ItemBegun{Item: story.ItemID(2)},
	})
	s.Find("several motions")
	s.Paste("That the accounts be approved")
	s.Press("ctrl+s")
	s.Want("At least two motions are needed.")
	s.Paste("\nThat the fee be raised")
	s.Press("ctrl+s")
	s.Press("enter", "ctrl+s", "12", "enter", "1", "ctrl+a", "enter", "1", "down", "*")
	s.Want("That the fee be raised: both boxes marked")
	s.Press("enter")
	s.WantRoom("counting")
	s.Press("f4", "enter", "f4", "enter")
	m := s.M()
	storytest.WantInDocument(t, paper.Minutes(m),
		"| That the accounts be approved | 3 | 0 | 3 | 0 | 0 | Carried (100%) |",
		"| That the fee be raised | 2 | 1 | 1 | 1 | 0 | Lost (50%) |", "**RESOLVED:** That the accounts be approved.")
	s.Assert(len(paper.Counts(m)) == 1 && len(paper.Ballots(m)) == 1, "the motions do not share their documents")
	storytest.WantInDocument(t, paper.Ballots(m)[0], "| 2 | That the fee be raised |")
}

func TestElectionForm_RefusesWeightedGradedBallot(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, storytest.MeetingOfFlatOwners(meeting.RoundDown))
	graded := ballot.DefinitionNamed("graded").Presets(lang.Vietnamese)[0].Name
	s.Show(ui.NominationsScreen).Sign("+").Press("Ban quản trị", "ctrl+r", graded, "enter")
	s.Press("ctrl+s")
	s.Want("counts one vote per person")
}

func TestWeightedBallot_OnTellersDevice(t *testing.T) {
	t.Parallel()
	issued := meeting.PapersIssued{Round: "r1", Issued: 28, Votes: 2056}
	s := story.Open(t, append(flatsBallot(meeting.SecretPapers, meeting.RoundDown), issued))
	teller := openDevice(s, meeting.CountSeat)
	teller.Press("19", "enter", "-", "enter", "ctrl+a", "enter", "enter")
	v, err := s.M().Rounds[0].Count()
	s.Assert(err == nil && v.Returned == 28 && v.Names[0].Agree == 1792 && v.Balanced, "the count is %+v, %v", v, err)
	teller.Press("ctrl+z")
	s.Assert(len(s.M().Rounds[0].Papers) == 1, "one undo does not take back the pile")
}
