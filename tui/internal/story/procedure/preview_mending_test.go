package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestAgendaPreview_LooksLikeProgramme(t *testing.T) {
	s := planOwnAgenda(t, "board", "Kite Club", "Agenda", "19:00\tRoof.\tAlma Reed", "19:20\tClose\tDev Marsh")
	s.Want("Left out: Kite Club", "19:00–19:20  Roof  ")
	s.WantRow("19:00–19:20", "Alma Reed")
	s.WantNot("read as", "level 1", "Line 3", "0 left out")

	s.Press("end", "f2").ChooseRow(name.Capitalise(text.AgendaLeaveOut[lang.English]))
	s.Want("Left out: 19:20")
	s.Press("ctrl+z").WantNot("Left out: 19:20")
}

func TestAgendaPreview_EditsTimeTitleAndPresenter(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Rooof (10 min)", "Presenter: Alma Reed", "2. Close").Press("ctrl+e")
	s.Answer(text.AgendaItemTitle, "Roof").Answer(text.AgendaItemLead, "Dev Marsh")
	s.Answer(text.AgendaItemTime, "25:00").Press("f4").Want("This time cannot be read")
	s.WantNoEvents(func() { s.Answer(text.AgendaItemTime, "7-7.30 pm").Press("f4") })

	it := s.Press("f4").M().Items[0]
	s.Assert(it.Name == "Roof" && it.Who == "Dev Marsh" && it.Slot.At == "19:00" && it.Minutes == 30, "got %+v", it)
}

func TestAgendaPreview_MovesOnlyTickedEndings(t *testing.T) {
	s := planOwnAgenda(t, "board",
		"1. Roof (Mary Reed).", "2. Gate (John Mill)", "3. Kites (4 sets)", "4. Pond (John Marsh)")
	s.Want("3 titles may end in a presenter")
	s.Press("f2", "enter", "down", "space", "enter", "f4")

	got := slice.Map(s.M().Items, func(it *meeting.Item) string { return it.Name + "|" + it.Who })
	s.Assert(slices.Equal(got, []string{"Roof|Mary Reed", "Gate (John Mill)|", "Kites (4 sets)|", "Pond|John Marsh"}),
		"%q", got)
}

func TestAgendaPreview_ButtonSaysThatItConfirmsSeats(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Election of auditors (two seats)", "2. Close")
	s.Want("Confirm the seats")

	m := s.Press("f4", "f4").M()
	s.Assert(len(m.Elections) == 1 && m.Elections[0].Rule.Quota == 2, "the elections are %+v", m.Elections)
}

func TestProgramme_PrintsEachDayWithItsDate(t *testing.T) {
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste("Ngày 14/01/2021\n14h00 - 14h15 Khai mạc\n14h15 - 17h00 Thảo luận\nNgày 16/01/2021\n8-11h30 Bế mạc")
	s.Want("Ngày 3 · 16/01/2021")

	m := storytest.LastMeeting(s.Press("f4", "Cụm Mây", "f4"))
	script := export.Text(paper.KindNamed("runsheet").Build(m)[0])
	const want = "14 giờ 00, ngày 14 tháng 01 năm 2021 - 11 giờ 30, ngày 16 tháng 01 năm 2021"
	s.Assert(strings.Contains(script, want) && !strings.Contains(script, "16/01"), "the script is %s", script)
}

func planConsentCalendar(t *testing.T) *story.Story {
	t.Helper()
	return planOwnAgenda(t, "board",
		"I. Consent calendar", "1. Approval of invoices", "2. Approval of claims", "3. Approval of rents", "II. Roof")
}

func TestConsentCalendar_VoteTakesTickedSubItems(t *testing.T) {
	for place, keys := range map[string]string{
		"preview": "home f5 end space enter f4", "agenda": "f4 home f5 end space enter",
	} {
		t.Run(place, func(t *testing.T) {
			s := planConsentCalendar(t).Press(strings.Fields(keys)...)
			m := s.M()
			s.Assert(len(m.Plan()) == 2 && m.Plan()[1].Item == m.Items[3].ID, "the rows are %v", m.Plan())
			s.Assert(m.IsWaiting(m.Items[1]), "a sub-item was taken before the vote")

			s.Press("home", "enter", "f4").Type("5 0")
			s.Press("f4").Declare()
			m = s.M()
			s.Assert(m.NextItem() == m.Items[3], "the next item is %v", m.NextItem())
			s.WantMinutes("Approval of invoices", "Approval of claims")
		})
	}
}

func TestConsentCalendar_CanBeDeclinedAndUndone(t *testing.T) {
	s := planConsentCalendar(t).Press("f4", "home", "f5", "enter")
	wantRows(s, "1 Motion: Consent calendar")

	m := s.Press("ctrl+z", "home", "f5", "ctrl+a", "enter").M()
	s.Assert(len(m.Plan()) == 4 && !m.SharesParentsVote(m.Items[1]), "the rows are %v", m.Plan())
}

func TestConsentCalendar_TakesLastMinutes(t *testing.T) {
	const step = "Approve the last minutes"
	s := planOwnAgenda(t, "board",
		"I. Consent calendar", "1. Minutes of the last meeting", "2. Approval of claims", "II. Roof")
	const inPreview = "│         · " + step // the sample agenda behind it has that row too
	s.Want(inPreview)
	s.Press("home", "f5", "enter").WantNot(inPreview)
	s.Press("f4").WantNot(step)

	s.Press("home", "enter", "f4").Type("5 0")
	s.Press("f4").Declare()
	m := s.M()
	s.Assert(m.NextItem() == m.Items[3], "the next item is %v", m.NextItem())
	s.WantMinutes("Minutes of the last meeting")
}

func TestConsentCalendar_LostMotionTakesNothing(t *testing.T) {
	s := planConsentCalendar(t).Press("home", "f5", "enter", "f4")
	s.Press("home", "enter", "f4").Type("1 4")
	s.Press("f4").Declare()

	m := s.M()
	s.Assert(m.Rounds[0].State == meeting.Declared && m.NextItem() == m.Items[1], "the next item is %v", m.NextItem())
}

func TestConsentCalendar_UnrelatedMotionTakesNothing(t *testing.T) {
	s := planConsentCalendar(t).Press("home", "f5", "enter", "f4", "home", "enter")
	m := s.M()
	carry := func(id meeting.ID, words string) {
		storytest.TryToRecord(m, meeting.RoundOpened{ID: id, Question: words, Rule: new(m.LikelyMotionRule())})
		storytest.CountAndDeclare(m, m.Round(id))
	}

	carry("window", "That the window be opened")
	s.Assert(m.Round("window").Carried() && m.IsWaiting(m.Items[1]), "the sub-item was taken")
	carry("consent", m.Proposed(m.Items[0]))
	s.Assert(m.WasTakenWithParent(m.Items[1]), "the sub-item still waits")
}

func TestProgramme_DatesLaterDayWithoutClockTimes(t *testing.T) {
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste("Ngày 14/01/2021\n1. Khai mạc (10 phút)\n2. Thảo luận (20 phút)\nNgày 16/01/2021\n3. Bế mạc (5 phút)")
	s.Want("Ngày 3 · 16/01/2021")

	s.Press("f4", "Cụm Mây").Answer(lang.Same("Ngày giờ họp"), "14/01/2021 8:00")
	m := storytest.LastMeeting(s.Press("f4"))
	programme := export.Text(paper.KindNamed("programme").Build(m)[0])
	s.Assert(strings.HasSuffix(strings.TrimSpace(programme), "3.\tngày 16 tháng 01 năm 2021\tBế mạc"), "%s", programme)
}

func TestAgendaPreview_DialogsHideConfidentialAgendaWhenMirrored(t *testing.T) {
	for _, keys := range []string{"home", "ctrl+e up", "ctrl+t", "f5", "f6", "shift+f5", "down down ctrl+e"} {
		t.Run(keys, func(t *testing.T) {
			s := planOwnAgenda(t, "board")
			s.Backend.Settings["one-screen"] = []byte("on")
			s.Restart()
			s.Show(ui.AgendaScreen)
			s.Paste("I. Pelican (Alma Reed)\n1. Approval of Pelican pay\n2. Approval of rents\n" +
				"II. Staff (confidential)")
			s.Press(strings.Fields(keys)...).WantNot("Pelican")
			s.Press("f9").WantText(text.PreviewHiddenTitle)
			s.WantNot("Pelican")

			s.Press("ctrl+r").Want("Pelican")
			s.Press("f9").WantNot("Pelican")
		})
	}
}
