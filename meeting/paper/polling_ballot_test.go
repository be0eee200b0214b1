package paper_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/polling"
	"thuky/meeting/tally"
)

// ballotTables returns the two tables of the first ballot paper in d: the
// instructions and the candidates.
func ballotTables(d paper.Document) (guide, names document.Table) {
	content := d.Body
	if s, ok := d.Body[0].(document.Sheet); ok {
		content = s.Paper
	}
	for _, b := range content {
		if t, ok := b.(document.Table); ok {
			guide, names = names, t
			if guide.Columns != nil {
				break
			}
		}
	}
	return guide, names
}

// namesOnBallot returns the candidates on the first ballot paper in d.
func namesOnBallot(d paper.Document) []string {
	_, names := ballotTables(d)
	var out []string
	for _, row := range names.Rows {
		out = append(out, row[1])
	}
	return out
}

func TestBallots_Golden(t *testing.T) {
	d := papertest.NewMeeting(t).CallRoll().NominateFour().FirstBallotDocument()
	papertest.CheckGolden(t, "ballot", d)
	if text := papertest.DumpDocument(d); strings.Contains(text, "Lê ") {
		t.Errorf("the ballot paper names a voter:\n%s", text)
	}
}

// TestBallots_OnlyHeldRoundsAfterClosing checks that the next round has ballot
// papers only while the meeting is open.
func TestBallots_OnlyHeldRoundsAfterClosing(t *testing.T) {
	h := papertest.MeetingWithTie(t)
	if got := paper.Ballots(h.M); len(got) != 1 || !strings.Contains(got[0].Name, "LẦN 2") {
		t.Errorf("for the run-off there are %d papers", len(got))
	}
	h.At(11, 0, meeting.Closed{Draft: true})
	if got := paper.Ballots(h.M); len(got) != 1 || strings.Contains(got[0].Name, "LẦN 2") {
		t.Errorf("got %d documents after closing, want only the first round's", len(got))
	}
	h = papertest.NewMeeting(t).CallRoll().NominateFour().At(11, 0, meeting.Closed{Draft: true})
	if len(paper.Ballots(h.M))+len(paper.KindNamed("tally").Build(h.M))+
		len(paper.KindNamed("blank-count").Build(h.M)) > 0 {
		t.Error("got documents for a vote that was never held")
	}
}

func TestBallots_InstructionsFollowRule(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*meeting.Rule)
		want   []string
		never  string
	}{
		"as many marks as seats": {
			func(*meeting.Rule) {},
			[]string{
				"Số lượng được chọn: 02. Đánh dấu X vào một trong hai ô của mỗi đơn vị; đồng ý không quá 02 đơn vị. Phiếu không hợp lệ: " +
					"không do Tổ kiểm phiếu phát hành; đồng ý quá 02 đơn vị; đánh dấu cả hai ô của một đơn vị.",
			},
			"không đánh dấu",
		},
		"any number of marks": {
			func(r *meeting.Rule) { r.Marks, r.Quota = 0, 0 },
			[]string{
				"Số lượng được chọn: không hạn chế.",
				"của mỗi đơn vị. Phiếu không hợp lệ: không do Tổ kiểm phiếu phát hành; đánh dấu cả hai ô",
			},
			"quá",
		},
		"blank papers are invalid": {
			func(r *meeting.Rule) { r.Blank = tally.BlankInvalid },
			[]string{"đánh dấu cả hai ô của một đơn vị; không đánh dấu ô nào."},
			"coi như",
		},
		"both boxes are no mark": {
			func(r *meeting.Rule) { r.Both = tally.BothName },
			[]string{
				"Đơn vị bị đánh dấu cả hai ô coi như không đánh dấu. Phiếu không hợp lệ: không do Tổ kiểm phiếu phát hành; đồng ý quá 02 đơn vị.",
			},
			"cả hai ô của",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := papertest.NewMeeting(t, func(s *meeting.Setup) { c.change(&s.Elections[0].Rule) }).CallRoll().
				NominateFour().
				FirstBallotDocument()
			papertest.WantInOrder(t, d, c.want...)
			if text := papertest.DumpDocument(d); strings.Contains(text, c.never) {
				t.Errorf("unexpected %q in\n%s", c.never, text)
			}
		})
	}
}

func TestBallots_FollowCurrentRound(t *testing.T) {
	unlimited := func(s *meeting.Setup) { s.Elections[0].Rule.Marks = 0 }
	h := papertest.NewMeeting(t, unlimited).CallRoll()
	if d := h.FirstBallotDocument(); !d.Blank || d.File != "phieu-binh-xet-de-trong-co-thi-dua" {
		t.Fatalf("papers without a name: %s, blank %v", d.File, d.Blank)
	}
	h.At(8, 10, meeting.Nominated{Election: "flag", ID: "n-e", Unit: "e"},
		meeting.NomineeRuled{Election: "flag", Nominee: "n-e", Standing: meeting.Withdrawn},
		meeting.Nominated{Election: "flag", ID: "n-a2", Unit: "a"})
	if d := h.FirstBallotDocument(); !d.Draft || !slices.Equal(namesOnBallot(d), []string{"Sở A"}) {
		t.Errorf("before the list is closed: draft %v, %q", d.Draft, namesOnBallot(d))
	}

	h = papertest.NewMeeting(t, unlimited).CallRoll().NominateFour()
	candidates := []string{"Sở A", "Sở B", "Sở C", "Sở D"}
	check := func(when string, file string, want []string) {
		t.Helper()
		if d := h.FirstBallotDocument(); d.Draft || d.File != file || !slices.Equal(namesOnBallot(d), want) {
			t.Errorf("%s: %s, draft %v, %q", when, d.File, d.Draft, namesOnBallot(d))
		}
	}
	check("the list is closed", "phieu-binh-xet-co-thi-dua", candidates)
	h.At(8, 30, meeting.ItemBegun{Item: "vote"}).EnterBallots(9, "r", "1111", "1110", "1110", "1000", "1000")
	check("a round is open", "phieu-binh-xet-co-thi-dua", candidates)
	h.Declare(9, 30, "r", "")
	check("a tie", "phieu-binh-xet-co-thi-dua-lan-2", []string{"Sở B", "Sở C"})
	papertest.WantInOrder(t, h.FirstBallotDocument(), "Số lượng được chọn: 01.")
	guide, _ := ballotTables(h.FirstBallotDocument())
	if guide.Columns[1].Title != "PHIẾU BÌNH XÉT ĐỀ NGHỊ TẶNG CỜ THI ĐUA NĂM 2024, LẦN 2" {
		t.Errorf("%q", guide.Columns[1].Title)
	}
	h.EnterBallots(10, "again", "10", "10", "10", "01", "01")
	check("a run-off is open", "phieu-binh-xet-co-thi-dua-lan-2", []string{"Sở B", "Sở C"})
	h.Declare(10, 30, "again", "")
	check("all is decided", "phieu-binh-xet-co-thi-dua-lan-2", []string{"Sở B", "Sở C"})
}

func TestBallots_NoRunOffPapersIfRuleForbids(t *testing.T) {
	h := papertest.MeetingReadyToVote(t, func(s *meeting.Setup) {
		s.Elections[0].Rule.Marks, s.Elections[0].Rule.Ties = 0, []meeting.Way{meeting.Lot}
	}).
		EnterBallots(9, "r", "1111", "1110", "1110", "1000", "1000").Declare(9, 30, "r", "")
	if got := namesOnBallot(h.FirstBallotDocument()); len(got) != 4 {
		t.Errorf("%q", got)
	}
}

func TestBallots_CandidateNouns(t *testing.T) {
	for _, c := range []struct {
		award    string
		nominees []meeting.NewNominee
		column   string
		one      string
	}{
		{"Bằng khen", []meeting.NewNominee{{ID: "1", Unit: "a"}}, "Đơn vị", "mỗi đơn vị"},
		{"Bằng khen", []meeting.NewNominee{{ID: "1", Name: "Lê Văn M"}}, "Họ và tên", "mỗi cá nhân"},
		{"Bằng khen", []meeting.NewNominee{{ID: "1", Unit: "a"}, {ID: "2", Name: "Lê Văn M"}}, "Tập thể, cá nhân", "mỗi tên"},
		{"Cờ thi đua", []meeting.NewNominee{{ID: "1", Unit: "a"}, {ID: "2", Name: "Phòng Hợp tác"}}, "Tập thể", "mỗi tập thể"},
		{"Danh hiệu Chiến sỹ thi đua cơ sở", nil, "Họ và tên", "mỗi cá nhân"},
	} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Elections[0].Name = c.award }).CallRoll()
		for _, n := range c.nominees {
			h.At(8, 10, meeting.Nominated{Election: "flag", NewNominee: n})
		}
		d := h.FirstBallotDocument()
		_, names := ballotTables(d)
		if got := names.Columns[1].Title; got != c.column || !strings.Contains(papertest.DumpDocument(d), c.one) {
			t.Errorf("%q, want %q and %q", got, c.column, c.one)
		}
	}
}

func TestBallots_OnlyForSecretVotes(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Elections[0].Rule.Method, s.Elections[0].Rule.Marks = meeting.ShowOfHands, 0
		s.Elections = append(s.Elections,
			meeting.NewElection{
				ID:     "head",
				Name:   "Bầu Trưởng Cụm năm 2025",
				Office: meeting.HeadOffice,
				Rule: meeting.Rule{
					Method: meeting.SecretTotals,
					Rule:   func() tally.Rule { r := tally.Default(tally.Present); r.Quota = 1; return r }(),
				},
			})
	}).CallRoll().NominateFour().
		At(8, 12, meeting.Nominated{Election: "head", ID: "x", Name: "Lê Văn M"})
	for _, build := range []func(*meeting.Meeting) []paper.Document{
		paper.Ballots, paper.KindNamed("tally").Build, paper.KindNamed("blank-count").Build,
	} {
		if got := build(h.M); len(got) != 1 || !strings.HasSuffix(got[0].File, "bau-truong-cum-nam-2025") {
			t.Errorf("%q", papertest.FileNames(got))
		}
	}
	if guide, _ := ballotTables(h.FirstBallotDocument()); guide.Columns[1].Title != "PHIẾU BẦU TRƯỞNG CỤM NĂM 2025" {
		t.Errorf("%q", guide.Columns[1].Title)
	}
	papertest.WantInOrder(t, paper.KindNamed("blank-count").Build(h.M)[0],
		"Cần trên 1/2 tổng số đơn vị có mặt (……): …… phiếu.",
		"Hội nghị bầu giữ nhiệm vụ Trưởng Cụm năm 2025:")
}

// TestBallots_MarkedDraftWhileNominationsOpen checks that each cut-out ballot
// paper has its own draft mark, so that nobody votes with it.
func TestBallots_MarkedDraftWhileNominationsOpen(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10,
		meeting.Nominated{Election: "flag", ID: "n-a2", Unit: "a"})
	d := h.FirstBallotDocument()
	if s, ok := d.Body[0].(document.Sheet); !d.Draft || !ok ||
		papertest.PlainText(s.Paper[0]) != paper.DraftMark[lang.Vietnamese] {
		t.Errorf("%+v", d)
	}
}

// TestBallots_BlankLinesBeforeNominations checks that ballot papers can be
// printed before the meeting, with only the names left to fill in.
func TestBallots_BlankLinesBeforeNominations(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 7, 7 })
	d := h.FirstBallotDocument()
	if !d.Blank || d.Draft || d.Name != "PHIẾU BÌNH XÉT ĐỀ NGHỊ TẶNG CỜ THI ĐUA NĂM 2024 (danh sách để trống)" {
		t.Errorf("%q, blank %v, draft %v", d.Name, d.Blank, d.Draft)
	}
	papertest.WantInOrder(t, d,
		"Số lượng được chọn: 07. Ghi tên từng đơn vị theo danh sách Hội nghị đã chốt. Đánh dấu X",
		"1 |  |  | ",
		"7 |  |  | ")
	_, table := ballotTables(d)
	if len(table.Rows) != 7 || table.Tall < polling.HandwrittenNameHeight || table.Columns[1].Title != "Đơn vị" {
		t.Errorf("%d rows of %g lines under %q", len(table.Rows), table.Tall, table.Columns[1].Title)
	}
	if d := h.CallRoll().NominateFour().FirstBallotDocument(); d.Blank ||
		strings.Contains(papertest.DumpDocument(d), "Ghi tên") {
		t.Error("blank, though the names are known")
	}
}

// TestBallots_BlankPapersFitTwoPerPage checks this for any number of members.
// The rows are taller than those for printed names.
func TestBallots_BlankPapersFitTwoPerPage(t *testing.T) {
	for _, members := range []int{1, 6, 8, 13, 18} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Info.Organisation = "Cụm thi đua số 1, khối các đơn vị thuộc Bộ"
			s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 1, 1
			s.Units = s.Units[:1]
			for i := 1; i < members; i++ {
				s.Units = append(s.Units,
					meeting.NewUnit{ID: meeting.ID(fmt.Sprint("u", i)), Name: fmt.Sprint("Sở số ", i)})
			}
		})
		d := h.FirstBallotDocument()
		sheet, cut := d.Body[0].(document.Sheet)
		_, names := ballotTables(d)
		twoPerPage := cut && sheet.Across*sheet.Down >= 2
		if !d.Blank || !twoPerPage || len(names.Rows) != min(members, 8) || names.Tall <= 1 {
			t.Errorf("%d units: %d by %d, %d rows of %g lines", members, sheet.Across, sheet.Down, len(names.Rows),
				names.Tall)
		}
	}
}
