package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestDoor_CountsQuorumInFlats(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "chung-cu", storytest.BlockOfFlats()...)
	s.Want("Danh sách có 3.950,7 m², khớp với tổng đã biết.", "Cần 30 căn hộ · 0/3.912 phiếu")
	s.Press("ctrl+d")
	storytest.PickEach(s, "305", "305")
	s.Press("enter") // holds someone's proxy
	storytest.PickEach(s, "101")
	s.Press("ctrl+s")
	s.Want("Đón tiếp: 2/60 căn hộ", "thẻ số 25, 103 phiếu")
	storytest.PickEach(s, "305")
	s.Press("enter")
	storytest.PickEach(s, "102")
	s.FirstField()
	s.Press("tab", "end")
	s.Type(", Lê Giả Chi, Lê Giả Dũng")
	s.Press("ctrl+s")
	s.Want("thẻ số 25, 264 phiếu")
	storytest.WantDocument(t, paper.KindNamed("cards").Build(s.M()), "Số 25: 264 phiếu", "Số 3: 45 phiếu")
	storytest.PickEach(s, strings.Fields("103 104 105 106 107 108 109 110 201 202 203 204 205 206 207 208 209")...)
	storytest.PickEach(s, strings.Fields("401 402 403 404 405 406 407")...)
	s.Want("29/60 căn hộ · Chưa đủ điều kiện")
	storytest.PickEach(s, "601")
	s.Want("30/60 căn hộ · ✓ đủ để họp")
	storytest.PickEach(s, "602", "603", "604", "605")
	s.Press("esc")
	storytest.WantDocument(t, paper.KindNamed("registration").Build(s.M()),
		"| 1 | Lê Mẫu An, Căn 101 | 45,6 | 45 | Ủy quyền cho Lê Giả Giang | 25 |", "| Tổng cộng | 3.950,7 | 3.912 |",
		"34/60 căn hộ (56,67%), trong đó 04 căn hộ ủy quyền", "dự họp: 2.056 trên 3.912 (52,56%)")
}

// shareholders lists 23 shareholders with a million shares.
func shareholders() (rows []string) {
	for holding := range strings.SplitSeq("An Phát 310.000, Bảo Minh 205.000, Chi 96.000, Dũng 80.000, Giang 54.000, "+
		"Hà 45.000, Hùng 38.000, Khánh 30.000, Lan 25.000, Linh 20.000, Long 16.000, Mai 14.000, Minh 12.000, "+
		"Nam 11.000, Nga 9.500, Oanh 8.000, Phúc 7.000, Quân 6.000, Sơn 5.000, Thảo 3.500, Trang 2.500, "+
		"Uyên 1.500, Vinh 1.000", ", ") {
		at := strings.LastIndex(holding, " ")
		rows = append(rows, "Mẫu "+holding[:at]+" | "+holding[at:])
	}
	return rows
}

func TestDoor_TakesProxiesForPartOfTheShares(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "co-dong", shareholders()...)
	s.Find("co phan")
	s.Fill(story.Keep, story.Keep, "1.002.000")
	s.Want("Danh sách có 1.000.000 cổ phần, thiếu 2.000 so với tổng đã biết là")
	s.Press("ctrl+z")

	s.Find("giay uy quyen") // a form that arrives in advance
	s.Fill(story.Keep, "Mẫu Bảo Minh", "Luật sư Thứ Nhất", "150.000")
	s.Press("ctrl+y") // the holder is not on the list
	s.Want("0/1.000.000 phiếu")
	s.Press("ctrl+d")
	storytest.PickEach(s, "thu nhat")
	s.Want("150.000/1.000.000 phiếu (15%)", "thẻ số 24, 150.000 phiếu")
	storytest.PickEach(s, "Bà Thứ Hai")
	s.Press("ctrl+y") // she is not on the list either
	storytest.PickEach(s, "bao minh")
	s.Fill(story.Keep, story.Keep, story.Keep, "55.001")
	s.Want("Mẫu Bảo Minh chỉ còn 55.000 phiếu chưa ủy quyền.")
	s.Press("ctrl+u")
	s.Type("55000")
	s.Press("ctrl+s")
	s.Want("thẻ số 25, 55.000 phiếu")
	storytest.PickEach(s, "an phat")
	s.Want("515.000/1.000.000 phiếu (51,5%) · ✓ đủ để họp")
	s.Press("esc").Show(ui.AgendaScreen).Press("enter").FinishItem()
	s.SelectItem(2).Press("enter")
	s.WantMinutes("Mẫu Bảo Minh (ủy quyền cho Luật sư Thứ Nhất; 150.000 trong 205.000 phiếu)",
		"Tham dự trực tiếp và theo ủy quyền: 02/23 cổ đông (8,7%), trong đó 01 cổ đông ủy quyền. "+
			"Số cổ phần dự họp: 515.000 trên 1.000.000 cổ phần có quyền biểu quyết (51,5%).")

	s.Show(ui.AttendanceScreen).Press("ctrl+d")
	s.Type("bao minh")
	s.Want("sẽ hết hiệu lực")
	s.Press("enter")
	s.Want("515.000/1.000.000 phiếu", "thẻ số 2, 205.000 phiếu")
	s.Assert(len(s.M().Cards()) == 2, "the cards are %+v", s.M().Cards())
}

func TestImport_CreatesMeetingWithStakes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil, story.StartAtHome)
	s.Press("+")
	storytest.PickEach(s, "dong co dong")
	s.Press("f4").Fill("Công ty Đèn Đom Đóm")
	s.Press("esc").Show(ui.AttendanceScreen)
	s.SetRosterFile("co-dong.xlsx", story.Roster(
		[]string{"Tên cổ đông", "Số cổ phần"}, []string{"Công ty An Phát", "700"}, []string{"Lê Văn Mẫu", "300"}))
	s.Press("ctrl+o")
	storytest.PickEach(s, "co-dong.xlsx")
	s.Want("Danh sách có 1.000 cổ phần.")
	s.Press("2", "enter")
	rule := s.Backend.Replay(t, s.MeetingIDs()[0]).Elections[0].Rule
	s.Assert(rule.Weighted && rule.Paper == tally.Cumulative && rule.Quota == 5, "the board's rule is %+v", rule)
	s.Show(ui.AgendaScreen).Press("enter", "enter").Show(ui.AttendanceScreen).Press("f4")
	storytest.PickEach(s, "an phat")
	s.Press("esc", "f9")
	s.WantRoomOnTop("roll", "700/1.000 phiếu (70%)", "1/2 cổ đông")
}

func TestProxyForm_RecordsInstructions(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.English, "annual", "Alma Reed", "Boris Quill", "Cleo Marsh")
	s.Find("proxy")
	s.Want("Absent member")
	s.FirstField()
	s.Press("tab")
	s.Type("Boris Quill, Cleo Marsh")
	s.Press("tab")
	s.Type("Alma Reed")
	s.Press("tab", "tab", "tab", "right", "tab", "tab", "tab", "right", "right", "ctrl+s")
	m := s.M()
	s.Assert(len(m.Holdings) == 2, "the holdings are %+v", m.Holdings)
	for _, h := range m.Holdings {
		s.Assert(len(h.Instructed) == 1 && m.Item(h.Instructed[0].On).Name == "Motions" &&
			h.Instructed[0].Mark.String() == "0", "the instructions are %+v", h.Instructed)
	}
	storytest.WantDocument(t, paper.KindNamed("proxy").Build(m), "| Business | For | Against | Withheld |",
		"| Motions |")
	s.Press("ctrl+z")
	s.Assert(len(s.M().Holdings) == 0, "one undo leaves %+v", s.M().Holdings)
}

func TestMemberForm_SetsStakeForThisMeetingAndTheNext(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.English, "owners", "Alma Reed | 2.5", "Boris Quill")
	s.Want("The list has 3.5 votes.")
	s.Press("down", "ctrl+e")
	s.Fill(story.Keep, story.Keep, story.Keep, "1,200.125")
	s.WantRow("Boris Quill", "1,200.125")
	s.Show(ui.AgendaScreen).Press("enter", "enter")
	last := 0
	bodies, err := fixture.NextMeeting(s.M(), func() meeting.ID { last++; return meeting.ID(fmt.Sprint("n", last)) })
	s.Assert(err == nil, "%v", err)
	next := export.DataOf(story.Open(t, bodies).M())
	boris := next.Units[1]
	s.Assert(next.Weighting.Decimals == 3 && boris.Votes == 1_200_125 && boris.Card == 2, "next time, %+v", boris)
}
