package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// Seven candidates stand for five seats. One ballot paper gives more votes than it has,
// and two candidates tie for the last seat.
func TestCumulativeBallot_ElectsBoardAfterRunOff(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "co-dong", shareholders()...)
	registerShareholders(s)
	s.Show(ui.AgendaScreen).Press("enter").FinishItem().Show(ui.NominationsScreen).Sign("+")
	for candidate := range strings.FieldsSeq("A B C D E F G") {
		storytest.PickEach(s, "Ứng Viên "+candidate)
		s.Press("ctrl+y", "enter") // not a shareholder, and no proposer
	}
	s.Press("esc")
	s.Find("chot danh sach")
	s.Show(ui.VoteScreen).Press("enter")
	s.Press("enter")
	s.WantWrapped("Có 13 thẻ, với 972.500 phiếu biểu quyết. Không kín với người kiểm phiếu: 11 trong 13")
	s.Press("ctrl+s")
	storytest.WantDocument(t, paper.Ballots(s.M()), "Thẻ số 8: Mẫu Khánh",
		"30.000 phiếu biểu quyết × 5 vị trí = 150.000")

	giveVotes(s, "1 800.000 750.000", "24 - - *", "25 - - 175000 - 100000", "3 - - - 597500")
	s.Press("4", "enter")
	s.Want("được bầu tối đa 400.000 phiếu")
	s.Fill("", "", "", "", "440000")
	s.Want("✗", "đã bầu 440.000/400.000")
	s.Press("enter")
	giveVotes(s, "5 - - - - - *", "6 - - - - - *", "7 - - - - *", "8 - - - - *", "9 - - - - 100000",
		"11 - - - 50000 - - *", "13 - 15000 - - - 45000", "14 - - - - - - *")
	s.Press("enter")
	s.WantRow("✓ Ứng Viên C", "925.000", "95,12%")
	s.Press("enter", "enter", "enter", "enter", "enter", "enter", "enter", "enter") // declare, and read out the names

	s.Press("enter", "ctrl+s") // a run-off
	giveVotes(s, "1 *", "3 *", "4 *", "13 *", "24 - *", "25 - *", "5 - *", "6 - *", "7 - *", "8 - *", "9 - *", "14 - *")
	s.Press("11", "enter", "ctrl+s", "enter")
	s.Want("không bầu cho ai")
	s.Press("enter")
	s.Declare()

	m := s.M()
	storytest.WantDocument(t, paper.Counts(m),
		"phát ra 972.500; thu về 972.500; hợp lệ 892.500; không hợp lệ 80.000",
		"các phiếu hợp lệ có 4.462.500 phiếu bầu, đã bầu 4.437.500, không dùng 25.000",
		"| Ứng Viên A | 800.000 |", "| Ứng Viên B | 765.000 |", "| Ứng Viên C | 925.000 | 95,12% |",
		"| Ứng Viên D | 647.500 |", "| Ứng Viên E | 540.000 |", "| Ứng Viên F | 540.000 |", "| Ứng Viên G | 220.000 |",
		"| Ứng Viên E | 521.500 |", "| Ứng Viên F | 421.000 |", "đã bầu 942.500, không dùng 30.000")
	storytest.WantDocument(t, paper.KindNamed("log").Build(m), "Không liệt kê từng phiếu", "vượt tổng số phiếu bầu")
	s.WantMinutes("Ứng Viên E được 521.500 (53,62%)",
		"Trên tổng số 972.500 phiếu biểu quyết của cổ đông dự họp: hợp lệ 892.500 (91,77%); không hợp lệ 80.000")
	winners := strings.Join(meeting.Names(m.Winners(m.Elections[0])), "")
	s.Assert(strings.ReplaceAll(winners, "Ứng Viên ", "") == "CABDE", "the winners are %s", winners)
}

// registerShareholders registers 20 of the shareholders at the door, on 13 cards.
func registerShareholders(s *story.Story) {
	s.Press("ctrl+d")
	storytest.PickEach(s, "an phat", "mau chi", "dung", "giang", "mau ha", "hung", "khanh", "mau lan", "long",
		"mau minh",
		"nam")
	s.Press("esc")
	for i, p := range [][2]string{
		{"Mẫu Oanh, Mẫu Phúc, Mẫu Sơn, Mẫu Thảo", "Mẫu Chi"},
		{"Mẫu Mai", "Mẫu Long"},
		{"Mẫu Nga, Mẫu Trang, Mẫu Vinh", "Mẫu Nam"},
	} {
		s.Find("giay uy quyen")
		if i > 0 {
			s.Press("enter") // add to the list of proxies
		}
		s.Fill(story.Keep, p[0], p[1])
	}
	for _, p := range [][2]string{{"Luật sư Thứ Nhất", "150.000"}, {"Luật sư Thứ Hai", "55.000"}} {
		s.Press("ctrl+d")
		storytest.PickEach(s, p[0])
		s.Press("ctrl+y") // the holder is not on the list
		storytest.PickEach(s, "bao minh")
		s.Fill(story.Keep, story.Keep, story.Keep, p[1])
		s.Press("esc")
	}
	s.Want("972.500/1.000.000 phiếu")
}

// giveVotes enters cumulative ballot papers. Each is a card number, followed by the votes
// for the first candidates; "-" stands for none.
func giveVotes(s *story.Story, papers ...string) {
	for _, p := range papers {
		fields := strings.Split(strings.ReplaceAll(p, "-", ""), " ")
		storytest.PickEach(s, fields[0])
		s.Fill(fields[1:]...)
		s.Press("enter")
	}
}

// A new line of business needs 65% of the votes that are cast, although it has less than
// that share of all votes.
func TestWeightedBallot_CarriesSpecialMajority(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "co-dong", shareholders()...)
	registerShareholders(s)
	s.Show(ui.AgendaScreen).Press("enter", "enter", "f5", "Bổ sung ngành nghề kinh doanh", "tab", "bo phieu kin")
	s.Answer(text.MajorityLabel, "65%").Press("ctrl+s", "ctrl+s")
	for card := range strings.FieldsSeq("1 24 25 3") {
		s.Press(card, "enter", "1", "enter")
	}
	for card := range strings.FieldsSeq("4 5 6 7 8 9 11 13 14") {
		s.Press(card, "enter", "-", "enter")
	}
	s.Declare()
	s.WantMinutes("tán thành 634.500 (65,24%)", "632.125 phiếu", "THƯ KÝ CHỦ TỌA")
	storytest.WantNotInMinutes(s, "634.500 phiếu tán thành")
	s.Assert(s.M().Rounds[0].Carried(), "the motion is lost")
}
