package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// planOwnAgenda opens a planned meeting of the given type, and pastes an agenda into its preview.
// Five members are present.
func planOwnAgenda(t *testing.T, key string, agenda ...string) *story.Story {
	t.Helper()
	kind, last := meeting.TemplateOf(key, meeting.AllTemplates(lang.English, nil, story.StartTime)), 0
	setup := kind.For("Kite Club").Setup(2020, story.StartTime, func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})
	setup.Info.Start, setup.Info.Place = story.StartTime, "The Loft"
	for i, name := range []string{"Alma Reed", "Boris Quill", "Cleo Vane", "Dev Marsh", "Eva Thorn"} {
		setup.Units = append(setup.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
	}
	for _, role := range []meeting.Role{meeting.Chair, meeting.Secretary, meeting.HeadTeller} {
		setup.Officers = append(setup.Officers,
			meeting.Officer{ID: meeting.ID(role), Role: role, Person: meeting.Person{Name: "Flo " + string(role)}})
	}
	bodies := meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.Defaults(), meeting.BusinessPlaced{})
	s := story.OpenIn(t, lang.English, append(bodies, storytest.MarkPresent(5))).Show(ui.AgendaScreen)
	if len(agenda) > 0 {
		s.Paste(strings.Join(agenda, "\n"))
	}
	return s
}

// planClubMeeting returns an annual meeting whose agenda elects two offices. The secretary has
// edited the election of the Committee, so it stays without an item.
func planClubMeeting(t *testing.T) *story.Story {
	t.Helper()
	s := planOwnAgenda(t, "annual").Show(ui.NominationsScreen).Press("left", "ctrl+e").Answer(text.QuotaLabel, "4").
		Press("f4").Show(ui.AgendaScreen)
	s.Paste("1. Welcome\n2. Election of Secretary and Treasurer\n3. Roof\n4. Close")
	return s.Press("f4", "home")
}

// wantRows checks the rows of the agenda, each after the position of its item.
func wantRows(s *story.Story, want ...string) {
	s.T.Helper()
	m := s.M()
	var got []string
	for _, p := range m.Plan() {
		position := slices.Index(m.Items, m.Item(p.Item)) + 1
		got = append(got, fmt.Sprint(position, " ", text.BusinessLabel(lang.English, m, p)))
	}
	s.Assert(slices.Equal(got, want), "rows = %q, want %q", got, want)
}

func TestAgendaRows_TakeKeysOfItems(t *testing.T) {
	s := planClubMeeting(t).Press("down", "down", "ctrl+down")
	wantRows(s, "2 Vote: Treasurer", "2 Vote: Secretary")
	s.Press("ctrl+down", "+", "tellers", "enter")
	wantRows(s, "2 Vote: Treasurer", "3 Tellers", "3 Vote: Secretary")
	s.Press("delete", "end", "enter", "welcome", "enter")
	wantRows(s, "1 Vote: Committee", "2 Vote: Treasurer", "3 Tellers")
	s.Press("ctrl+z", "ctrl+z", "home", "+", "f6", "nominations treas", "enter")
	wantRows(s, "1 Nominations: Treasurer", "2 Vote: Treasurer", "3 Tellers", "3 Vote: Secretary")
}

func TestAgendaRows_AreGuessedOnlyOnce(t *testing.T) {
	s := planClubMeeting(t).Press("down", "ctrl+e")
	s.Fill("Election of Chair")
	s.Press("+")
	s.Fill("To elect the committee")
	wantRows(s, "2 Vote: Secretary", "2 Vote: Treasurer", "3 Vote: Committee")
}

func TestNextStep_StopsAtOfferedElection(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Nominations", "2. Election of captain").Press("enter", "home", "enter")
	storytest.WantStep(s, lang.English, text.DueSeatCount, "Captain")
	s.Press("f4", "1", "f4")
	wantRows(s, "1 Nominations: Captain", "2 Vote: Captain")
	storytest.WantStep(s, lang.English, text.DueNominate, "Captain")
	s.Press("ctrl+z")
	storytest.WantStep(s, lang.English, text.DueSeatCount, "Captain")
}

func TestNextStep_NamesUnplacedBusinessOnce(t *testing.T) {
	s := planClubMeeting(t)
	storytest.PressNextUntil(s, "Not on the agenda: Committee")
	s.Press("f4", "enter").Want("under which item?")
	s.Press("esc")
	storytest.PressNextUntil(s, "Start item 1")
}

func TestAddedElection_IsHeldUnderItemOfItsForm(t *testing.T) {
	s := planOwnAgenda(t, "board", "1. Casual vacancy", "2. Close").Press("enter", "home", "enter")
	s.Choose(text.ElectionAdd).Press("Steward")
	s.WantRow("Under item", "1. Casual vacancy")
	s.Press("ctrl+s").Want("Nominate: Steward")
	storytest.WantStep(s.Press("esc"), lang.English, text.DueNominate, "Steward")
}

func TestUnplacedElection_AsksForItemWhenHeld(t *testing.T) {
	s := planClubMeeting(t).Press("enter", "end").Show(ui.NominationsScreen).Sign("=").
		Press("Cleo Vane", "ctrl+s", "down", "enter").Declare()
	s.Want("Vote: Committee · under which item?")
	s.Press("roof", "enter")
	m := s.M()
	s.Assert(len(m.Rounds) == 1 && m.VotedUnder(m.Rounds[0]) == m.Items[2].ID, "the vote is not under item 3")
}

func TestUnplacedElection_IsInNoDocument(t *testing.T) {
	s := planClubMeeting(t)
	for _, kind := range paper.Kinds() {
		printed := fmt.Sprint(kind.Build(s.M()))
		s.Assert(!strings.Contains(printed, "Committee"), "%s names the election", kind.Name)
	}
}

func TestSelectedElection_IsSharedByScreens(t *testing.T) {
	s := planOwnAgenda(t, "annual")
	storytest.OpenChecklistRow(s, text.PrepareElection).Press("esc", "down")
	s.Want("still the default")
	for _, screen := range []string{"4", "5"} {
		s.Choose(text.ElectionRemove)
		if screen == "4" { // the checklist asks which row
			s.Press("enter")
		}
		s.Want(text.ElectionRemoveAsk.In(lang.English, "Vice-Chair"))
		s.Press("esc", screen)
	}
	s.Press("down").Show(ui.NominationsScreen).Choose(text.ElectionRemove).
		Want(text.ElectionRemoveAsk.In(lang.English, "Secretary"))
}

func TestAgendaRows_AskBeforePublishingElection(t *testing.T) {
	s := planClubMeeting(t).Press("down").Choose(text.ConfidentialName).Press("ctrl+s", "down")
	s.WantNoEvents(func() { s.Press("ctrl+up").Want(text.PublishAsk.In(lang.English)) })
	wantElections(s, s.Press("esc", "delete").M().Public(), "Committee 4")
}

func TestSkipOrPostpone_PrintsWhatItsChoiceSays(t *testing.T) {
	s := planOwnAgenda(t, "annual").Press("home", "enter", "down").Sign("-")
	s.Want(text.PrintsSentence.In(lang.English, "Not taken."))
	s.Press("enter", "enter", "down", "down", "enter", "The figures were late.", "esc").Sign("-")
	s.Want(text.PrintsSentence.In(lang.English, "The item was postponed."))
	s.Press("enter", "no figures", "enter")
	m := s.M()
	s.WantMinutes(m.Items[1].Heading(), "Not taken.", "The figures were late.", "The item was postponed: no figures.")
	storytest.WantStep(s, lang.English, text.DueItem, "4", m.Items[3].Name)
}

// The meeting cannot close while somebody has the floor.
func TestSkipOrPostpone_NeverPassesEndOfSpeech(t *testing.T) {
	speech := meeting.NewSpeech{ID: "s1", Speaker: "Cy Cedar"}
	s := story.Open(t, append(story.Nominated(5, 5, 3),
		meeting.SpeechQueued{NewSpeech: speech}, meeting.SpeechBegun{Speech: speech.ID}))
	storytest.WantStep(s, lang.Vietnamese, text.DueSpeechEnd, speech.Speaker)

	s.Choose(text.SkipOrPostpone).Want("5. Bế mạc")
	s.WantNot("Bỏ qua bước này")
}

func TestAgendaPreview_LeavesOutTimePlaceAndPeople(t *testing.T) {
	for _, agenda := range []string{
		"I. Thời gian, địa điểm|1. Thời gian: 9h00 ngày 2/3/2031|2. Địa điểm: Nhà Mây|II. Thành phần|1. Lãnh đạo Sở|" +
			"2. Các phòng|III. Nội dung|1. Khai mạc|2. Thảo luận|3. Bế mạc",
		"1. Thời gian: 9h00|2. Thành phần tham dự: các phòng|3. Khai mạc|4. Thảo luận|5. Bế mạc",
		"I. Địa điểm: Nhà Mây|II. Thành phần: các phòng|1. Khai mạc|2. Thảo luận|3. Bế mạc",
	} {
		s := planOwnAgenda(t, "year-end", strings.Split(agenda, "|")...).Press("enter")
		var got []string
		for _, it := range s.M().Items {
			got = append(got, fmt.Sprint(it.Level, it.Name))
		}
		s.Assert(slices.Equal(got, []string{"1Khai mạc", "1Thảo luận", "1Bế mạc"}), "%s: items = %q", agenda, got)
	}
}

func TestAgendaRows_LeadScriptAndRoom(t *testing.T) {
	s := planClubMeeting(t).Press("down", "down", "down", "ctrl+down", "+", "nominations treas", "enter")
	_, roof, _ := strings.Cut(storytest.MarkdownText(t, paper.KindNamed("runsheet").Build(s.M())[0]), "Roof")
	s.Assert(strings.Contains(roof, "open for Treasurer") && !strings.Contains(roof, "for Secretary"), "%s", roof)
	m := s.Press("home", "enter").SelectItem(2).Press("enter").M()
	scene := roomview.AutoScene(m)
	s.Assert(scene.Kind == roomview.Candidates && m.Election(scene.ID).Name == "Treasurer", "the room sees %v", scene)
}

func TestWriteUp_MovesResultToItsRow(t *testing.T) {
	vote := meeting.PlanRow{Type: meeting.Balloting, Election: story.MinistryAward, Item: story.ItemID(3)}
	s := openWriteUp(t, append(story.Begun(5, 5), meeting.BusinessPlaced{Rows: []meeting.PlanRow{vote}},
		meeting.Nominated{Election: vote.Election, ID: "n", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: vote.Election},
		meeting.ResultStated{ID: "r", Election: vote.Election, Winners: []meeting.ID{"n"}}))
	m := s.Press("f8", "enter", "enter", "enter").M()
	s.Assert(m.VotedUnder(m.Rounds[0]) == vote.Item, "the award is under %s", m.VotedUnder(m.Rounds[0]))
}

func TestNextStep_ReturnsToPassedRowsBeforeClosing(t *testing.T) {
	steps := map[string]string{"Chair": "Nominate for Chair", "Bosun": "Set the number of seats: Bosun"}
	for item, step := range steps {
		s := planOwnAgenda(t, "annual", "1. Election of "+item, "2. Roof", "3. Close").Press("enter", "home", "enter")
		s.SelectItem(1).Press("enter").Want("Return to “1. Election of " + item)
		s.Press("f4").Want("F4  "+step, "▶ 1")
	}
}

func TestAgenda_SelectsElectionOfStartedItem(t *testing.T) {
	s := planClubMeeting(t).Press("enter", "down", "enter").Show(ui.NominationsScreen).Press("Cleo", "enter")
	s.Assert(len(s.M().Elections[0].Nominees) == 1, "nobody is nominated for %s", s.M().Elections[0].Name)
}

func TestAgendaRows_ElectionTakesOverOfferWithItsName(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Election of Chair and Treasurer", "2. To elect an auditor",
		"3. Election of Commodore")
	s.Press("home", "f4").Show(ui.NominationsScreen).Press("right", "ctrl+e", "ctrl+u", "Commodore", "ctrl+s")
	s.Choose(text.ElectionAdd)
	s.Press("Auditor", "ctrl+s")
	wantRows(s, "1 Vote: Chair", "2 Vote: Auditor", "3 Vote: Commodore")
	s.Assert(!slices.ContainsFunc(s.M().Plan(), func(p meeting.PlanRow) bool { return p.Offer != "" }),
		"an offer remains in %v", s.M().Plan())
}

func TestNextStep_AsksBeforeReturningFromEmptyConfidentialItem(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Election of Chair", "2. Staff", "3. Close").Press("enter", "home", "enter")
	s.SelectItem(1).Press("enter").Choose(text.ConfidentialName).Press("Pay", "f4", "f4")
	s.Want(text.ClosedSessionEndAsk[lang.English])
	s.Press("ctrl+y").Want("▶ 1")
}

func TestMinutes_ListEachUnfilledOfficeUnderItsItem(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Election of Chair", "2. Election of Treasurer").Press("enter", "home", "enter")
	s.Show(ui.NominationsScreen).Press("Cleo", "enter", "esc").Show(ui.AgendaScreen).SelectItem(1).Press("enter").
		Show(ui.NominationsScreen).Press("Eva", "enter", "esc")
	s.Press("f8", "enter", "enter", "enter")
	s.WantMinutes("Not filled: Chair", "2. Election of Treasurer", "Not filled: Treasurer")
}
