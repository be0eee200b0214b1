package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestImport_ProposesLetterheadAndAddsAwards(t *testing.T) {
	s := story.Open(t, nil)
	s.SetRosterFile("/nhà/a.xlsx", story.Roster(
		[]string{"Bộ Mẫu"}, []string{"Cụm thi đua số 9"}, []string{"Danh sách năm 2019"}, []string{"Địa điểm: Nhà B"},
		[]string{"STT", "Đơn vị", "Đăng ký danh hiệu"}, []string{"1", "Vụ A", "Cúp Sen"},
	))
	s.Press("down", "enter", "enter", "enter")
	s.WantText(text.RosterAwardsKey, "Cúp Sen")
	s.Press("ctrl+o")
	s.WantText(text.RosterNewAwards, "Cúp Sen")
	s.Press("1", "enter", "f4")
	s.Want("Cụm thi đua số 9")
	s.Press("ctrl+s")
	m := s.Backend.Replay(t, s.MeetingIDs()[0])
	i, award := m.Info, m.Elections[len(m.Elections)-1]
	s.Assert(i.Organisation == "Cụm thi đua số 9" && i.Superior == "Bộ Mẫu", "the details are %+v", i)
	s.Assert(i.Year == 2019 && i.Place == "Nhà B", "the details are %+v", i)
	s.Assert(award.Name == "Cúp Sen" && len(m.Register) == 1, "the register is %+v", m.Register)
}

func TestAwardForm_ShowsSourceOfCandidates(t *testing.T) {
	s := story.Open(t, story.Created(3))
	s.Show(ui.NominationsScreen).Press("ctrl+o")
	s.WantText(text.FromLabel)
	s.Press("Cúp Sen").Answer(text.FromLabel, s.M().Elections[0].Name).Press("ctrl+s")
	elections := s.M().Elections
	added := elections[len(elections)-1]
	s.Assert(added.Office == meeting.Award && added.From == elections[0].ID, "the award is %+v", added.NewElection)
}
