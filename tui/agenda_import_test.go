package tui_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

const agendaFile = "# Agenda\n# Approval of minutes (5 min)\n# Rents\nThey rose in May.\n# Close"

func wantImportedAgenda(s *story.Story, m *meeting.Meeting) {
	s.T.Helper()
	s.Assert(len(m.Items) == 3, "there are %d items", len(m.Items))
	s.Assert(m.Items[0].Part == meeting.LastTime && m.Items[0].Minutes == 5, "the first is %+v", m.Items[0])
	s.Assert(m.Items[1].Note == "They rose in May.", "the second is %+v", m.Items[1])
}

func TestAgendaImport_FromFileAfterPreview(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.WantNoEvents(func() {
		s.Backend.Reports = map[string]string{"agenda.md": strings.Repeat("Item\n", 501)}
		s.Find("import an agenda")
		s.Press("enter")
		s.Want("The agenda is too long")
		s.Press("esc")
		s.Backend.Reports["agenda.md"] = agendaFile
		s.Find("import an agenda")
		s.Press("enter")
		s.Want("Rents ¶ They rose", "(left out) Agenda")
	})
	s.Press("enter")
	wantImportedAgenda(s, s.M())
}

func TestAgendaImport_InNewMeetingForm(t *testing.T) {
	for _, fromFile := range []bool{false, true} {
		s := story.Open(t, nil)
		s.Backend.Reports = map[string]string{"agenda.md": agendaFile}
		s.Press("+", "enter")
		s.Type("Cụm 2")
		if fromFile {
			s.Press("ctrl+o", "enter")
		} else {
			s.Paste(agendaFile)
		}
		s.WantRow("Approval of minutes", "5 phút")
		s.Press("enter", "ctrl+s")
		wantImportedAgenda(s, lastMeeting(s))
	}
}
