package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantElections checks the names and seats of the elections of m.
func wantElections(s *story.Story, m *meeting.Meeting, want ...string) {
	s.T.Helper()
	var got []string
	for _, e := range m.Elections {
		got = append(got, fmt.Sprint(e.Name, " ", e.Rule.Quota))
	}
	s.Assert(slices.Equal(got, want), "elections = %q, want %q", got, want)
}

// holdOwnAgenda accepts an agenda for a meeting of the given type, and begins its first item.
func holdOwnAgenda(t *testing.T, key string, agenda ...string) *story.Story {
	t.Helper()
	return planOwnAgenda(t, key, agenda...).Press("f4", "home", "enter")
}

func TestStartScreen_SuggestsItsSelectedRow(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil)
	s.Want("F4  New meeting", "Paste your agenda")
	s.WantNot("blank page")
	s.Press("up").Want("F4  Take minutes now", "blank page")
}

func TestAgendaBox_TakesTypedAgendaOrSample(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil).Press("f4", "annual", "enter")
	s.Want("Your agenda", "use the sample")
	s.Press("1. Reports", "enter", "a) Boats", "enter", "2. Election of trustees", "f4", "esc").Want("a) Boats")
	s.Press("f4", "12", "f4", "Kite Club", "f4")
	m := storytest.LastMeeting(s)
	s.Assert(len(m.Items) == 3 && m.Items[1].Level == 2, "the meeting has %d items", len(m.Items))
	wantElections(s, m, "Trustees 12")
	s.WantNot("Tellers", "Guests", "Treasurer", "Not on the agenda")

	s = story.OpenIn(t, lang.English, nil).Press("f4", "annual", "enter", "f4", "Kite Club", "f4")
	wantElections(s, storytest.LastMeeting(s), "Chair 1", "Vice-Chair 1", "Secretary 1", "Treasurer 1", "Committee 3")
}

func TestOwnAgenda_ReplacesSampleElections(t *testing.T) {
	s := planOwnAgenda(t, "annual", "1. Election of officers (secretary, treasurer)", "2. Election of the Committee",
		"3. Members sign, as this is an election year")
	s.Want("· Vote: Secretary · 1 seat", "? Vote: Committee · How many seats?", "? Which elections?")
	s.WantNot("Vice-Chair", "Not on the agenda")
	m := s.Press("home", "f4").M()
	wantElections(s, m, "Secretary 1", "Treasurer 1")
	for _, kind := range paper.Kinds() {
		printed := fmt.Sprint(kind.Build(m))
		s.Assert(strings.Count(printed, "Committee") == strings.Count(printed, "of the Committee"), "%s", printed)
	}
	s.Press("home", "down", "down", "down", "down", "enter", "4", "f4")
	wantElections(s, s.M(), "Secretary 1", "Treasurer 1", "Committee 4")
	rule, sample := s.M().Elections[2].Rule, s.M().Elections[0].Rule
	s.Assert(rule.Threshold == sample.Threshold && rule.Marks == 4, "the rule is %+v", rule)
	s.Assert(len(s.Press("ctrl+z", "ctrl+z").M().Elections) == 5, "undoing does not restore the sample")
}

func TestOwnAgenda_KeepsHerElections(t *testing.T) {
	s := planClubMeeting(t)
	wantElections(s, s.M(), "Secretary 1", "Treasurer 1", "Committee 4")
	s.Paste("1. Election of Chair\n2. Close")
	s.Want("Not on the agenda: Committee")
	wantElections(s, s.Press("f4").M(), "Committee 4", "Chair 1")
}

func TestOwnAgenda_KeepsElectionsOfOwnTypeInOlderRecord(t *testing.T) {
	standard := meeting.TemplateOf("annual", meeting.TemplatesOf(meeting.Britain, nil))
	own := standard
	own.Ballots = []meeting.Ballot{{Name: "Commodore", Seats: 1, Office: meeting.HeadOffice}}
	setup := own.Setup(2020, story.StartTime, func() meeting.ID { return "commodore" })
	olderMarks := standard.Defaults()
	s := story.OpenIn(t, lang.English, meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, olderMarks)).
		Show(ui.AgendaScreen)
	s.Paste("1. Roof\n2. Close")
	s.Want("Not on the agenda: Commodore")
	wantElections(s, s.Press("f4").M(), "Commodore 1")
	s.Assert(len(s.M().Items) == 2, "the meeting has %d items", len(s.M().Items))
}

func TestIsSample_KnowsElectionsOfEveryStandardType(t *testing.T) {
	for _, l := range []meeting.Language{meeting.Vietnam, meeting.Britain, meeting.America} {
		for _, kind := range meeting.TemplatesOf(l, nil) {
			for _, organisation := range []string{"", "Khối thi đua Mây", "Trường Mây", "Kite Council"} {
				last := 0
				setup := kind.For(organisation).Setup(2020, story.StartTime, func() meeting.ID {
					last++
					return meeting.ID(fmt.Sprint("t", last))
				})
				setup.Info.Year++ // the date may move the meeting to another year
				bodies := []meeting.Body{meeting.Created{Setup: setup}, kind.Defaults()}
				events, err := meeting.Begin(bodies, story.StartTime, meeting.SecretarySeat)
				if err != nil {
					t.Fatal(err)
				}
				m, _ := meeting.Fold(events) // Begin has checked them
				for _, election := range m.Elections {
					if !m.IsSample(election) {
						t.Errorf("%s %s for %q: %s is not a sample", l, kind.Key, organisation, election.Name)
					}
				}
			}
		}
	}
}

// The record is from a release in which the sample elections survived an import.
func TestStoredMeeting_RunsWithOffersAndUnusedSamples(t *testing.T) {
	stored, err := archive.ReadFile("testdata/offers-and-samples.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	m, err := meeting.Fold(stored.Events)
	if err != nil {
		t.Fatal(err)
	}
	var bodies []meeting.Body
	for _, step := range m.Trail() {
		bodies = append(bodies, step.Body)
	}
	startsNow := func(s *meeting.Setup) { s.Info.Start = story.StartTime }
	s := story.OpenIn(t, lang.English, story.WithSetup(bodies, startsNow))
	wantElections(s, s.M(), "Chair 1", "Vice-Chair 1", "Secretary 1", "Treasurer 1", "Committee 3")
	wantRows(s, "2 Motion: That the budget be approved", "3 Vote: Treasurer", "4 Vote: Trustees", "5 Vote: Bosun")
	s.SetUpProjector(text.ProjectorNone).Show(ui.AgendaScreen).Press("home", "enter")
	storytest.PressNextUntil(s, "Put the motion")
	s.Press("f4", "+", "enter")
	storytest.PressNextUntil(s, "Nominate for Treasurer")
	s.Press("f4", "cleo", "enter", "f4", "f4", "enter")
	storytest.PressNextUntil(s, "Set the number of seats: Trustees")
	s.Press("f4", "1", "f4", "f4", "dev", "enter", "f4", "f4", "enter")
	storytest.PressNextUntil(s, "Set the number of seats: Bosun")
	storytest.PressNextUntil(s, "Close the meeting")
	s.Press("f4", "enter")
	m = storytest.LastMeeting(s)
	s.Assert(m.Phase() == meeting.Ended, "the meeting has not closed")
	printed := storytest.MinutesAsMarkdown(t, m)
	for words, want := range map[string]bool{
		"the budget be approved": true, "Cleo Vane was elected": true, "Dev Marsh was elected": true,
		"Vice-Chair": false, "Committee": false, "Bosun": false,
	} {
		s.Assert(strings.Contains(printed, words) == want, "%q is printed: %v\n%s", words, !want, printed)
	}
}

func TestRunSheet_OmitsGuessedMotionOfItemWithStandardName(t *testing.T) {
	s := planOwnAgenda(t, "year-end")
	putsMotion := func() bool {
		return strings.Contains(storytest.MarkdownText(t, paper.KindNamed("runsheet").Build(s.M())[0]),
			"Đề nghị Hội nghị thông qua")
	}
	s.Assert(putsMotion(), "the script of the sample agenda has no motion")
	s.Paste("1. Thông qua báo cáo tổng kết và bảng điểm năm 2020\n2. Thông qua nghị quyết; bế mạc")
	s.Press("f4")
	s.Assert(s.M().Proposed(s.M().Items[0]) != "", "no motion was guessed")
	s.Assert(!putsMotion(), "the script has a guessed motion")
}

func TestStartScreen_NamesOnlyPlaceAsMissing(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "enter", "f4", "Cụm Mây", "f4")
	s.Restart()
	s.Want("Chưa ghi: địa điểm, ")
}

func TestOwnAgenda_WithoutDurationsShowsNoTimetable(t *testing.T) {
	s := holdOwnAgenda(t, "board", "1. Roof", "2. Close")
	s.Want("▶ 1")
	s.WantNot("/ 00:00", "ends about")
}

func TestSmallestMeeting_TakesFewKeys(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil).Press("f4", "annual", "enter")
	s.Press("Report", "enter", "To approve the accounts", "enter", "Election of the Treasurer", "f4", "f4")
	s.Press("Kite Club", "shift+tab", "shift+tab", "Elm Hall", "f4")
	s.Press("f4", "Alma Reed, Chair", "enter", "Boris Quill, Secretary")
	s.Press("enter", "Cleo Vane", "enter", "Dev Marsh", "enter", "Eva Thorn", "f4")
	s.Press("f4", "f4", "enter") // no projector
	storytest.PressNextUntil(s, "Put the motion")
	s.Press("f4", "4 1", "f4", "enter")
	storytest.PressNextUntil(s, "Nominate for Treasurer")
	s.Press("f4", "cleo", "enter", "dev", "enter", "f4", "f4").Answer(text.MethodLabel, "show of hands")
	s.Press("f4", "3", "enter", "2", "f4", "enter", "f4", "enter", "f4", "enter")
	s.Assert(len(s.Backend.Exported) == 1, "there were %d exports", len(s.Backend.Exported))
	t.Logf("%d keys", s.Presses)
	s.Assert(s.Presses <= 41, "it took %d keys", s.Presses)
	printed := storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s))
	s.Assert(strings.Contains(printed, "Cleo Vane was elected") && !strings.Contains(printed, "Committee"),
		"%s", printed)
}

func TestEditor_ShowsOtherBusinessOnlyOnceThereIsSome(t *testing.T) {
	s := holdOwnAgenda(t, "board", "1. Roof", "2. Close")
	s.Resize(100, 50)
	s.Press("space", "The gate squeaks.").Want("2. Close")
	s.WantNot("Other business")
	s.Press("ctrl+e").ChooseRow(text.EntryMove[lang.English])
	s.Press("outside", "enter").Want("Other business")
	s.Press("esc")
	texts := s.M().TypedTextsInSection(meeting.OtherSection)
	s.Assert(len(texts) == 1 && texts[0].Lines[0] == "The gate squeaks.", "other business has %v", texts)
}
