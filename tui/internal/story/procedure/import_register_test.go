package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestImport_Registrations(t *testing.T) {
	headings := map[lang.Lang]string{lang.Vietnamese: "Đăng ký danh hiệu năm 2020", lang.English: "Entered for"}
	for l, heading := range headings {
		s := story.OpenIn(t, l, story.Created(3))
		first, second := s.M().Elections[0], s.M().Elections[1]
		s.SetRosterFile("/nhà/a.xlsx", story.Roster([]string{"STT", "Đơn vị", heading},
			[]string{"1", s.M().Units[0].Name, first.Name + " và " + second.OnPaper()},
			[]string{"2", "Báo Mẫu", first.Name + "; " + first.Name + " hạng nhất"},
			[]string{"3", "Viện Mẫu", "Không"}))
		s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
		s.Want("“" + first.Name + " hạng nhất”")
		s.Press("enter", "down", "down", "down", "down", "enter") // keep both members that the list lacks
		s.Press("5", "enter", "enter")
		s.Assert(len(s.M().Units) == 5 && len(s.M().Register) == 3, "%d members, registered: %+v", len(s.M().Units),
			s.M().Register)
		s.Press("ctrl+o", "enter", "enter", "down", "down", "down", "down", "enter", "enter", "enter")
		s.Want(text.RosterNothing[l])
		s.Assert(len(s.M().Register) == 3, "after a second import there are %d registrations", len(s.M().Register))
		s.Press("ctrl+z")
		s.Assert(len(s.M().Units) == 3 && len(s.M().Register) == 0, "%d members and %d registrations remain after undo",
			len(s.M().Units), len(s.M().Register))
	}
}

func TestImport_RegistrationsFromAssignedColumn(t *testing.T) {
	award := meeting.Templates()[0].Setup(2020, story.StartTime, func() meeting.ID { return "t" }).Elections[0].Name
	s := story.Open(t, nil)
	s.SetRosterFile("/nhà/a.xlsx", story.Roster([]string{"STT", "Đơn vị", "Phấn đấu"}, []string{"1", "Báo Mẫu", award}))
	s.Press("down", "enter", "enter", "enter", "right")
	s.Press("enter", "dang ky", "enter")
	s.Want("đăng ký: " + award)
	s.Press("1", "enter", "f4", "Cụm 2", "ctrl+s")
	m := s.Backend.Replay(t, s.MeetingIDs()[0])
	s.Assert(len(m.Registrations(m.Elections[0].ID)) == 1, "registered: %+v", m.Register)
}
