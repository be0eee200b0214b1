package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const agendaFile = "# Agenda\n# Approval of minutes (5 min)\n# Rents\nThey rose in May.\n# Close"

func wantImportedAgenda(s *story.Story, m *meeting.Meeting) {
	s.T.Helper()
	s.Assert(len(m.Items) == 3, "there are %d items", len(m.Items))
	s.Assert(m.Items[0].Type == meeting.LastTime && m.Items[0].Minutes == 5, "the first is %+v", m.Items[0])
	s.Assert(slices.Equal(m.Items[1].Slot.Lines, []string{"They rose in May."}), "the second is %+v", m.Items[1])
}

func TestAgendaImport_FromFileAfterPreview(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.WantNoEvents(func() {
		s.Backend.Reports = map[string]string{"agenda.md": strings.Repeat("Item\n", 501)}
		s.Find("import an agenda")
		s.Press("enter").ChooseRow(text.FileAgenda[lang.English])
		s.Press("enter")
		s.Want("The agenda has more than 500 items")
		s.Press("esc")
		s.Backend.Reports["agenda.md"] = agendaFile
		s.Find("import an agenda")
		s.Press("enter").ChooseRow(text.FileAgenda[lang.English])
		s.Want("Left out: Agenda", "¶ They rose")
	})
	s.Press("enter")
	wantImportedAgenda(s, s.M())
}

func TestAgendaImport_InNewMeetingForm(t *testing.T) {
	for _, fromFile := range []bool{false, true} {
		s := story.Open(t, nil)
		s.Backend.Reports = map[string]string{"agenda.md": agendaFile}
		s.Press("+", "enter")
		if fromFile {
			s.Press("ctrl+o", "enter")
		} else {
			s.Paste(agendaFile)
		}
		s.WantRow("Approval of minutes", "5 phút")
		s.Press("enter", "Cụm 2", "ctrl+s")
		wantImportedAgenda(s, storytest.LastMeeting(s))
	}
}

const agendaLetter = `Oak Club
You are summoned to a meeting in the library.
1. Apologies (5 min)
2. Roof	Alma Reed
Hear the surveyor and choose a builder.
a) Slates
b) Gutters
4. Parking
Any other business
Boris Quill`

// importedOutline accepts the preview, and returns the agenda with a ">" for
// every level above an item.
func importedOutline(s *story.Story) string {
	s.Press("enter")
	var items []string
	for _, it := range s.M().Items {
		items = append(items, strings.Repeat(">", it.Level-1)+it.Name)
	}
	return strings.Join(items, "; ")
}

func TestAgendaImport_PreviewShowsEveryLineWithItsRole(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Paste(agendaLetter)
	s.Resize(80, 30)
	s.Want("Left out: Oak Club", "¶ Hear the surveyor", "Left out: Any other business")
	s.WantRow("2. Roof", "Alma Reed")
	indent := func(words string) int { return strings.Index(s.LineWith(words), words) }
	s.Assert(indent("a) Slates") > indent("2. Roof"), "the sub-item is not indented")
	s.Want("This number does not follow", "5 items · 4 lines left out · 2 lines to check")
	s.Press("n")
	s.Want("If this line is an agenda item")
	s.Press("+")
	s.Want("6 items · 3 lines left out · 1 line to check")
}

func TestAgendaImport_OneKeyChangesALineOrASelection(t *testing.T) {
	for keys, want := range map[string]string{
		"":                        "Apologies; Roof; >Slates; >Gutters; Parking",
		"down 1":                  "Apologies; Roof; >Slates; >Gutters; Parking; Any other business",
		"right":                   "Apologies; Roof; >Slates; >Gutters; >Parking",
		"up 3":                    "Apologies; Roof; >Slates; >>Gutters; Parking",
		"up shift+up left":        "Apologies; Roof; Slates; Gutters; Parking",
		"up shift+up 4":           "Apologies; Roof; Parking",
		"up shift+home -":         "Parking",
		"space space":             "Apologies; Roof; >Slates; >Gutters; Parking",
		"ctrl+a 0 down down 1":    "Apologies",
		"home down down down 0 0": "Apologies; >Slates; >Gutters; Parking",
	} {
		s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
		s.Paste(agendaLetter)
		for key := range strings.FieldsSeq(keys) {
			s.Press(key)
		}
		got := importedOutline(s)
		s.Assert(got == want, "after %q: got %s, want %s", keys, got, want)
	}
}

func TestAgendaImport_SecondPasteKeepsCorrections(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Paste("Welcome\n1. Roof")
	s.Press("+")
	s.Paste("a) Slates\n2. Close")
	got := importedOutline(s)
	s.Assert(got == "Welcome; Roof; >Slates; Close", "got %s", got)
}

func TestAgendaImport_TabMakesAGuessedLeadText(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Paste("Topic\tTime\tStatus\nRoof\t5 min\tOpen")
	s.Want("An unknown column is read as the lead")
	s.Press("tab", "enter")
	it := s.M().Items[0]
	s.Assert(it.Who == "" && slices.Equal(it.Slot.Lines, []string{"Open"}), "the item is %+v", it)
}
