package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const wordingNote = "The wording of the motion was corrected after the vote."

// rewordMotion corrects the words of the motion that query finds.
func rewordMotion(s *story.Story, query, words string) {
	s.Show(ui.AgendaScreen).Show(ui.VoteScreen).Press("ctrl+f", query, "enter").Choose(text.CorrectThis)
	s.Press("wording", "enter", words, "ctrl+s", "enter")
}

func TestMistakes_RewordedMotionIsNotedUnlessOnlyRespelt(t *testing.T) {
	t.Parallel()
	for _, thing := range []string{"desks", "chairs"} {
		s := closedConference(t)
		rewordMotion(s, thing, "BUY "+thing+"!")
		storytest.WantNotInMinutes(s, wordingNote)
		rewordMotion(s, thing, "Bury "+thing)
		s.WantMinutes("Bury "+thing, wordingNote, "The corrected part is “Bury”.")
		storytest.WantNotInMinutes(s, "Buy "+thing)

		s.Press("f8").Want("Declared: Buy "+thing, "In the minutes: Bury "+thing)
		s.Press("ctrl+y").WantMinutes(wordingNote)
		s.Assert(!s.M().Signing.IsZero(), "the minutes are not signed")
	}
}

func TestMistakes_FullerNameAnnulsNoElection(t *testing.T) {
	t.Parallel()
	s := closedConference(t).Show(ui.AttendanceScreen).Press("home").Choose(text.CorrectThis)
	s.Press("name", "enter", "Phòng Mây Trắng", "f4").Want("Was: Phòng Mây", "Now: Phòng Mây Trắng")
	s.Press("enter").WantMinutes("“Phòng Mây Trắng” was first recorded as “Phòng Mây”.")
	storytest.WantNotInMinutes(s, "no longer applies")
}

// withOwnWords returns a closed conference whose vote on the desks is in the secretary's words.
func withOwnWords(t *testing.T, words string) *story.Story {
	t.Helper()
	s := closedConference(t)
	m := s.M().AsOf(s.M().Head().Seq)
	_, passage := minutes.FindEntry(paper.MinutesSections(m), meeting.VoteKey("m1"))
	own := meeting.EntryEdit{Key: passage.Key}
	own.Lines, own.Was = []string{words}, passage.GeneratedLines
	(&recorder{t, m, m.Head().At}).add(meeting.MinutesEdited{Entries: []meeting.EntryEdit{own}})
	s.Assert(s.Backend.Append(story.MeetingID, m.Head()) == nil, "the words were not saved")
	s.Restart(withEnglishScreens)
	return s
}

func TestMistakes_OwnWordsAreComparedBeforeSigning(t *testing.T) {
	t.Parallel()
	withOwnWords(t, "No desks, then.").Press("f8").
		Want("The record says:", "You wrote: No desks, then.")
}

func TestMistakes_CorrectedResultFollowsOlderOwnWords(t *testing.T) {
	t.Parallel()
	s := withOwnWords(t, "Desks were agreed.").Show(ui.VoteScreen).Press("ctrl+f", "desks", "enter").
		Choose(text.CorrectThis)
	s.Press("figures", "enter", "1 5 0", "enter").Want("+ The record now says:", "Lost,", "Check your wording")
	s.WantNot("- Carried")
	s.Press("enter", reasonGiven, "enter").WantMinutes("Desks were agreed.", "now says", "Lost,", reasonGiven)
}

func TestMistakes_NoteGivesEarlierNumberPresent(t *testing.T) {
	t.Parallel()
	e := plainEntries()
	e.inFavour = 6
	s := e.open(t).Show(ui.AttendanceScreen).Press("end").Choose(text.CorrectThis)
	s.Press("from the start", "enter", "present", "enter", "f4", "enter")
	s.WantMinutes("The majority had been calculated on 6 members present.")
	storytest.WantNotInMinutes(s, "The earlier figures")
}

func TestMistakes_NamesakeAndUnclearCopyStay(t *testing.T) {
	t.Parallel()
	wrong := plainEntries()
	wrong.delegate = namesake
	s := wrong.open(t).Show(ui.AttendanceScreen).
		Press("home", "down", "down", "ctrl+e", "tab", "tab", "Nguyễn Văn Dũng", "ctrl+s")
	s.Want("“" + namesake + "” stays in: actions.")
	wantDocumentsOf(t, s, plainEntries())
}

func TestPlacing_WithdrawnOrVoidCandidateGoesNoFurther(t *testing.T) {
	t.Parallel()
	for _, style := range []meeting.MinutesStyle{meeting.ConciseMinutes, meeting.FullRecord} {
		m := storytest.BuildMeeting(t, story.Tied(t))
		storytest.TryToRecord(m, meeting.MinutesStyleSet{Style: style})
		r := recorder{t, m, m.Head().At}
		r.add(meeting.RoundDeclared{Round: "r1"},
			meeting.CandidateWithdrew{Round: "r1", Candidate: m.Round("r1").Candidates[0].ID},
			meeting.RoundOpened{ID: "r2", Election: story.MinistryAward, Reason: "Bầu lại"})
		storytest.WantOnceInDocument(t, []paper.Document{paper.Minutes(m)}, "Sau lần này,")
		isMarked := strings.Contains(plainText(paper.Minutes(m)), "Bằng phiếu, rút khỏi danh sách")
		if style == meeting.FullRecord && !isMarked {
			t.Error("the table does not mark the withdrawal")
		}
	}
	m, _ := meeting.Fold(plainEntries().events(t))
	placings := func() int { return strings.Count(strings.Join(linesOfDocuments(m), ""), "Too few votes") }
	declared := placings()
	(&recorder{t, m, m.Head().At}).add(meeting.RoundVoided{Round: "r2", Reason: "Wrong papers"},
		meeting.RoundVoided{Round: "r1", Reason: "Wrong papers"})
	if declared == 0 || placings() > 0 {
		t.Errorf("%d of %d placings remain in the void rounds", placings(), declared)
	}
}

func TestMistakes_ChairFollowsOnlyTheSamePerson(t *testing.T) {
	t.Parallel()
	const lan = "Lê Thị Lan"
	for _, c := range []struct{ chairOffice, typed, wantChair string }{
		{"Trưởng phòng Mây", "Lê Thị Lân", "Lê Thị Lân"},
		{"", "Lê Thị Thu Lan", "Lê Thị Thu Lan"},
		{"Phó Trưởng phòng Kế toán", "Lê Thị Lân", lan},
		{"Trưởng phòng", "Lý Thị Loan", lan},
	} {
		s := story.OpenIn(t, lang.English, story.WithSetup(story.Begun(3, 3), func(s *meeting.Setup) {
			s.Units[0].Name, s.Units[0].Representative = "Phòng Mây", meeting.Person{Name: lan, Office: "Trưởng phòng"}
			s.Officers[0].Person = meeting.Person{Name: lan, Office: c.chairOffice}
		}))
		m := s.Show(ui.AttendanceScreen).Press("home", "ctrl+e", "tab", "tab", c.typed, "ctrl+s").M()
		s.Assert(m.Units[0].Representative.Name == c.typed && m.Officers[0].Person.Name == c.wantChair,
			"%+v: the chair is %v", c, m.Officers[0].Person)
		s.Assert(strings.Contains(s.Screen(), "stays in: officers") == (c.wantChair == lan), "%+v: wrong warning", c)
	}
}

func TestPlacing_ScreenMarksOnlyThoseWhoAreStillTied(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, story.Tied(t))
	r := m.Round("r1")
	declared, _ := m.Declare(r, "") // Open refuses it after an error
	withdrew := meeting.CandidateWithdrew{Round: r.ID, Candidate: r.Candidates[0].ID}
	s := story.Open(t, append(story.Tied(t), declared, withdrew)).Show(ui.VoteScreen).Press("home", "enter")
	s.WantRow(r.Candidates[1].Name, "=")
	s.WantNot(r.Candidates[0].Name + ";")
}
