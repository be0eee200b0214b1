package procedure_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/awards"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestExportMenu_OpensFormAtMissingDetail(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.ThreeWinners()).Show(ui.VoteScreen).Press("f4", "enter")
	s.Press("f7", "kính gửi", "enter", "Giám đốc Sở Mưa", "ctrl+s")
	s.Press("f7", "căn cứ", "enter", "Quy chế số 7", "ctrl+s")
	s.Press("f7", text.MissingSigner[lang.Vietnamese], "enter", "Lê Văn Na", "ctrl+s")
	storytest.WantDocument(t, paper.Proposal(s.M()), "Kính gửi: Giám đốc Sở Mưa", "Căn cứ Quy chế số 7.",
		"**Lê Văn Na**")
}

func TestExport_RemindsOfReportsThatGoWithProposal(t *testing.T) {
	t.Parallel()
	const reminder = "Báo cáo thành tích"
	s := story.Open(t, storytest.ThreeWinners()).Show(ui.VoteScreen).Press("f4", "enter", "f7", "enter")
	s.WantText(text.Exported)
	s.WantNot(reminder)
	s.Backend.ExtraPaths = []string{paper.Proposal(s.M())[0].File + ".pdf"}
	s.Press("esc", "f7", "enter").Want(reminder)
}

func TestChecklist_AsksForHeadWhoSignsProposal(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Khối thi đua Mây", "Vụ Một", "Vụ Hai")
	storytest.OpenChecklistRow(s, text.PrepareHead).Press("esc").WantText(text.PrepareNoHead)
	s.Press("enter", "Lê Văn Na", "ctrl+s").WantRow(text.PrepareHead[lang.Vietnamese], "✓", "Lê Văn Na")
	signer := awards.ProposalSignature(storytest.LastMeeting(s))
	s.Assert(signer.Name == "Lê Văn Na", "the proposal is signed by %+v", signer)
}

// retype replaces the value of the form field with the given label, unless value is empty.
func retype(s *story.Story, label lang.Text, value string) {
	if value != "" {
		storytest.FocusField(s, label[lang.Vietnamese])
		s.Press(value)
	}
}

func TestNewMeeting_ProposedTitleFollowsDate(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		title, year, date string
		wantTitle         string
		wantYear          int
	}{
		{"", "", "15/12/2019", "khen thưởng năm 2019", 2019},
		{"", "", "15/2/2021", "khen thưởng năm 2020", 2020},
		{"", "", "15/12/2021", "khen thưởng năm 2021", 2021},
		{"", "2018", "15/12/2019", "khen thưởng năm 2018", 2018},
		{"Gặp mặt 2020", "", "15/12/2019", "Gặp mặt 2020", 2019},
	} {
		s := story.Open(t, nil).Press("+", "enter", "f4", "Cụm Mây")
		retype(s, text.NewTitleLabel, c.title)
		retype(s, text.NewYear, c.year)
		retype(s, text.NewStart, c.date)
		info := storytest.LastMeeting(s.Press("ctrl+s")).Info
		s.Assert(strings.Contains(info.Title, c.wantTitle) && info.Year == c.wantYear, "%+v gave %+v", c, info)
	}
}

func TestDetails_ProposedTitleAndAgendaFollowDate(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm Mây")
	for _, move := range []struct {
		date string
		year int
	}{{"15/1/2021", 2020}, {"15/12/2022", 2022}} {
		retype(s.Choose(text.InfoName), text.NewStart, move.date)
		m, year := storytest.LastMeeting(s.Press("ctrl+s")), strconv.Itoa(move.year)
		s.Assert(m.Info.Year == move.year && strings.Contains(m.Info.Title, "thưởng năm "+year), "got %+v", m.Info)
		isReport := func(it *meeting.Item) bool { return strings.HasPrefix(it.Name, "Báo cáo tổng kết năm "+year) }
		s.Assert(slices.ContainsFunc(m.Items, isReport), "no report is for %s", year)
	}
}
