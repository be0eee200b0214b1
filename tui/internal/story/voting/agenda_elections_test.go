package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestSeats_StatedNumberIsShownAndNotAsked(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome").Open().GoTo(ui.AgendaScreen)
	s.Paste("1. Election of 2 directors\n2. Election of Treasurer for 3 years\n3. Election of Bosun for 3 years")
	s.Want("Vote: Directors · 2 seats", "Vote: Treasurer · 1 seat", "Vote: Bosun · How many seats?")
	s.WantNot("to be confirmed")

	for election, heading := range map[string]string{
		"Directors": "Election of 2 of the 5 directors", "Số lượng 5": "Bầu Hội đồng, số lượng 5",
	} {
		s.Assert(agendaedit.StatedSeats(s.M(), election, heading) == 0, "%q needs no confirmation", heading)
	}

	s = storytest.PasteAgenda(t, lang.English, "annual", "1. Election of 2 directors").Begin(1).Open()
	storytest.WantStep(s, lang.English, text.DueNominate, "Directors · 2 seats")
	s.Press("f4").Want("Nominate: Directors")

	previewAgenda(t, lang.Vietnamese, "dai hoi cua hoi", "1. Bầu 02 Phó Chủ tịch\n2. Bầu 7 ủy viên BCH").
		Press("f4").Want("Phó Chủ tịch · chọn 2", "Ủy viên Ban Chấp hành · chọn 7")
}

// nominatingTreasurer returns a story whose picker has just taken the given nominees.
func nominatingTreasurer(t *testing.T, nominees ...string) *story.Story {
	t.Helper()
	s := storytest.PasteAgenda(t, lang.English, "annual", "1. Election of Treasurer", "2. Kites").Begin(1).Open()
	s.Press("f4")
	for _, nominee := range nominees {
		s.Press(nominee, "enter")
	}
	return s
}

func TestElections_FollowAgenda(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.English, "annual",
		"1. Election of President", "2. Election of Secretary", "3. Election of Treasurer").Begin(1).Open()
	pane := s.GoTo(ui.VoteScreen).MainPane()
	s.Assert(strings.Index(pane, "President") < strings.Index(pane, "Secretary"), "the votes are out of order")

	tabs := strings.Join(strings.Fields(s.GoTo(ui.NominationsScreen).Screen()), " ")
	s.Assert(strings.Contains(tabs, "President Secretary Treasurer"), "the tabs are out of order")
	s.Press("right").Sign("+").Want("Nominate: Secretary")
}

func TestDecisions_CrossElectionThatElectsNobody(t *testing.T) {
	for votes, mark := range map[string]string{"{12} enter {8}": "✓", "{10} enter {10}": "✗"} {
		s := story.OpenIn(t, lang.English, clubOfTwenty("Clerk"))
		perform(s, "f4 {cleo} enter {dev} enter f4 f4 right f4 "+votes+" f4 enter")
		s.Show(ui.DecisionsScreen).WantRow("Clerk", mark)
	}
}

func TestSourceOfAward_F4TakesLikelyAnswer(t *testing.T) {
	const winners, own = "trong số đạt Cờ thi đua của Bộ", "đề cử riêng"
	for heading, want := range map[string]string{
		"Bầu 01 Cờ thi đua của Chính phủ":                                          winners,
		"Bình xét 01 Bằng khen (trong số các đơn vị được Cờ thi đua của Bộ)":       winners,
		"Bình xét 01 Bằng khen (trong số các đơn vị nêu trên)":                     winners,
		"Bình xét 01 Bằng khen":                                                    own,
		"Bình xét 01 Bằng khen (trong số các đơn vị còn lại)":                      own,
		"Bình xét 01 Bằng khen (trong số các đơn vị không được Cờ thi đua của Bộ)": own,
		"Bình xét 01 Bằng khen của Thủ tướng Chính phủ":                            own,
	} {
		s := story.Open(t, nil).Press("+", "enter")
		s.Resize(160, 40)
		s.Paste("1. Bình xét 02 Cờ thi đua của Bộ\n2. " + heading)
		s.Press("f4", "f4", "f4").Want("chọn 1 · " + want)
	}
}

func TestSeats_OnlyOfficeOfOnePersonNeedsNoNumber(t *testing.T) {
	m := storytest.PasteAgenda(t, lang.Vietnamese, "chi-bo", "1. Khai mạc").M
	for office, want := range map[string]bool{
		"Bí thư": true, "Bí thư Chi bộ": true, "Chủ tịch Hội đồng quản trị": true, "Trưởng Ban kiểm soát": true,
		"Giám đốc": true, "Thủ quỹ": true,
		"Phó Bí thư": false, "Phó Chủ tịch": false, "Phó Giám đốc": false, "Chi ủy": false, "Chủ tịch đoàn": false,
		"Bí thư các chi đoàn": false, "Tổ trưởng và Tổ phó": false, "Ban kiểm soát": false, "Đại biểu": false,
		"Bí thư chi đoàn tiêu biểu": false, "Tổ trưởng giỏi": false,
	} {
		if seats, ok := m.ImpliedSeats(office); (ok && seats == 1) != want {
			t.Errorf("%s implies %d seats: %t", office, seats, ok)
		}
	}
}

func TestOfficeHolderWarning_SparesHeadOfCommittee(t *testing.T) {
	for offices, warns := range map[[2]string]bool{
		{"Chi ủy", "Bí thư"}: false, {"Ban Chấp hành", "Phó Chủ tịch"}: false,
		{"Ban kiểm soát", "Trưởng Ban kiểm soát"}: false,
		{"Ban kiểm soát", "Chủ tịch"}:             true, {"Phó Chủ tịch", "Chủ tịch"}: true,
		{"Ban Chấp hành", "Thủ quỹ"}: true,
	} {
		h := storytest.PasteAgenda(t, lang.Vietnamese, "chi-bo", "1. Bầu 02 "+offices[0], "2. Bầu 01 "+offices[1])
		h.Begin(1).Nominate(1).Elect(1)
		winner := h.M.Winners(h.Election(1))[0]
		c := &ui.Context{Frame: h.Open().App.Controls().Frame(), Meeting: h.M}
		if got := nominations.OfficeHolderWarning(c, h.Election(2), winner); (got != "") != warns {
			t.Errorf("for %q, the warning is %q", offices, got)
		}
	}
}

func TestPledge_CanBeSignedWithoutWords(t *testing.T) {
	s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Ký kết giao ước thi đua", "2. Bế mạc").
		Begin(1).Open()
	storytest.WantStep(s, lang.English, text.DuePledgeText)
	storytest.WantStep(s.Press("f4", "f3"), lang.English, text.DuePledge, 12)

	m := s.Press("f4").M()
	s.Assert(m.Signed() == 12 && m.Info.Pledge == "", "%d have signed", m.Signed())
	storytest.WantStep(s, lang.English, text.DueItem, "2", "Bế mạc")
}

func TestWithdraw_ListsNobodyFromDecidedAward(t *testing.T) {
	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", "1. Bình xét 01 Giấy khen", "2. Bình xét 01 Bằng khen")
	h.Begin(1).Nominate(1).Elect(1)
	open := meeting.Nominated{
		Election: h.Election(2).ID, ID: "x", Unit: story.MemberID(9),
	}
	s := h.Begin(2).Record(open).Open()

	s.Find("withdraw")
	s.Want(h.M.Units[8].Name + " · Bằng khen")
	s.WantNot(" · Giấy khen")
}

func TestByElection_IsNamedForItsOffice(t *testing.T) {
	const heading = "1. Bầu bổ sung 01 ủy viên Ban Chấp hành"
	previewAgenda(t, lang.Vietnamese, "dai hoi cua hoi", heading+"\n2. Bầu bổ sung 02 đồng chí vào Ban Thường vụ").
		Press("f4").Want("Bỏ phiếu: Ủy viên Ban Chấp hành (bổ sung) · chọn 1",
		"Bỏ phiếu: Ban Thường vụ (bổ sung) · chọn 2 (cần")

	h := storytest.PasteAgenda(t, lang.Vietnamese, "dai-hoi", heading)
	h.Begin(1).Nominate(1).Elect(1)
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)),
		"trúng cử bổ sung Ủy viên Ban Chấp hành.", "!(bổ sung)")
}
