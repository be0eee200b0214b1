package paper_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

func TestAwardList_ShowsHowTiesWereSettled(t *testing.T) {
	settle := func(way meeting.Way, chosen ...meeting.ID) meeting.RoundSettled {
		return meeting.RoundSettled{
			ID: "s", Round: "r", Way: way, Chosen: chosen, Reason: "theo quy chế", Witnesses: "bà Lê D",
		}
	}
	for _, c := range []struct {
		body meeting.RoundSettled
		note string
	}{
		{settle(meeting.HigherScore, "n-c"), "Bằng phiếu, lấy điểm cao hơn"},
		{settle(meeting.Lot, "n-c"), "Bằng phiếu, bốc thăm"},
		{settle(meeting.ChairWay, "n-c"), "Bằng phiếu, theo kết luận của chủ tọa"},
	} {
		h := papertest.MeetingWithTie(t).At(9, 40, c.body)
		papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("list").Build(h.M)),
			"1 | Sở A | Cờ thi đua | 5 | 100%",
			"2 | Sở C | Cờ thi đua | 3 | 60% | "+c.note, "Tỷ lệ tính trên 05 đơn vị thành viên.")
		papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Proposal(h.M)), "1. Tặng Cờ thi đua cho 02 đơn vị:",
			"- Sở A;", "- Sở C.",
			"Hồ sơ kèm theo gồm: Danh sách")
	}
	h := papertest.MeetingWithTie(t).At(9, 40, settle(meeting.Council))
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Proposal(h.M)), "1. Tặng Cờ thi đua cho 01 đơn vị:",
		"- Sở A.",
		"Chuyển Hội đồng Thi đua - Khen thưởng xem xét 01 chỉ tiêu đề nghị tặng Cờ thi đua, giữa những đơn vị bằng phiếu: Sở B; Sở C. Lý do: theo quy chế.")
	h = papertest.MeetingWithTie(t).EnterBallots(10, "again", "10", "10", "10", "01", "01").Declare(10, 30, "again", "")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("list").Build(h.M)),
		"2 | Sở B | Cờ thi đua | 3 | 60% | Kết quả lần 2")
	h.At(11, 0, meeting.RoundVoided{Round: "again", Reason: "sai"}, meeting.RoundVoided{Round: "r", Reason: "sai"})
	if got := append(paper.KindNamed("list").Build(h.M), paper.Proposal(h.M)...); len(got) != 0 {
		t.Errorf("got documents for void rounds: %q", papertest.FileNames(got))
	}
}

// TestAwardList_SeveralAwards checks that elections are left out, that general
// consent has no figures, and that each award has its own base.
func TestAwardList_SeveralAwards(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "scores", Name: "Bảng điểm", Type: meeting.Scores})
		open := meeting.Rule{Method: meeting.ShowOfHands, Rule: tally.Default(tally.Present)}
		agreed := meeting.Rule{Method: meeting.Consensus, Rule: tally.Default(tally.Present)}
		office := open
		office.Quota = 1
		s.Elections = append(s.Elections,
			meeting.NewElection{ID: "work", Name: "TTLĐXS", Official: "Tập thể lao động xuất sắc", Rule: open},
			meeting.NewElection{ID: "paper", Name: "Giấy khen", Rule: agreed},
			meeting.NewElection{ID: "head", Name: "Trưởng Cụm", Office: meeting.HeadOffice, Rule: office})
	}).CallRoll().NominateFour()
	yes := true
	for i, election := range []meeting.ID{"work", "paper", "head"} {
		id := "x-" + election
		h.At(9, i, meeting.Nominated{Election: election, ID: id, Unit: "d"},
			meeting.NominationsClosed{Election: election},
			meeting.RoundOpened{ID: election + "-r", Election: election})
		if election == "paper" {
			h.At(9, i, meeting.ConsensusAsked{Round: election + "-r", Agreed: yes})
		} else {
			h.At(9, i, meeting.TotalsEntered{
				Round:  election + "-r",
				Totals: tally.Totals{Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 4, Disagree: 1}}},
			})
		}
		h.Declare(9, i, election+"-r", "")
	}
	h.At(9, 30, meeting.ItemBegun{Item: "vote"}).EnterBallots(10, "r", "1100", "1100", "1100", "1100", "1100").
		Declare(10, 30, "r", "")
	d := papertest.OnlyDocument(t, paper.KindNamed("list").Build(h.M))
	papertest.WantInOrder(t, d, "1 | Sở A | Cờ thi đua | 5 | 100%", "2 | Sở B | Cờ thi đua | 5 | 100%",
		"3 | Sở D | Tập thể lao động xuất sắc | 4 | 80%",
		"4 | Sở D | Giấy khen | Nhất trí | ",
		"Tỷ lệ tính trên tổng số, theo từng danh hiệu: Cờ thi đua: 05 đơn vị thành viên; Tập thể lao động xuất sắc: 05 đơn vị có mặt.")
	table := d.Body[1].(document.Table)
	last := table.Columns[len(table.Columns)-1].Title
	if len(table.Rows) != 4 || last != "Tỷ lệ" { // nobody has a score
		t.Errorf("%d rows, the last column is %q", len(table.Rows), last)
	}
	got := strings.ReplaceAll(papertest.OnlyDocument(t, paper.Proposal(h.M)).Subject[0], prose.NoBreakSpace, "~")
	want := "Về việc đề nghị tặng Cờ~thi~đua, Tập~thể~lao~động~xuất~sắc và Giấy~khen năm 2024"
	if got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
