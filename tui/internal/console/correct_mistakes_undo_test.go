package console_test

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func closedConference(t *testing.T) *story.Story {
	t.Helper()
	e := plainEntries()
	e.closed = true
	return e.open(t)
}

// undo presses Ctrl+Z, and confirms if it asks.
func undo(s *story.Story) {
	if s.Press("ctrl+z").App.Controls().Dialog() != nil {
		s.Press("enter")
	}
}

func TestMistakes_ClosingIsUndoneOrReopened(t *testing.T) {
	t.Parallel()
	s := closedConference(t)
	undo(s)
	wantDocumentsOf(t, s, plainEntries())
	s.Press("ctrl+y").Show(ui.MinutesScreen).Press("Typed later.", "esc").Choose(text.ReopenMeeting)
	s.Assert(s.M().Phase() == meeting.Running, "the meeting is %s", s.M().Phase())
	s.WantMinutes("Typed later.")
}

func TestMistakes_UndoneDeclarationLeavesNoteOnlyIfItChanges(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English,
		fourOwners(storytest.RoofMotion(meeting.ShowOfHands, false), storytest.ForAndAgainst(3, 1)))
	undo(s.Press("f4", "enter"))
	s.Press("f4", "enter")
	s.Assert(s.M().Round("r1").Carried(), "the result was not declared again")
	storytest.WantNotInMinutes(s, "corrected")

	undo(s)
	s.Show(ui.AgendaScreen).Show(ui.VoteScreen).Press("space", "1 3", "ctrl+s", "f4", "enter").
		Want("Why did the declared result change?")
	s.Press("Miscounted", "enter")
	storytest.WantInBothMinutes(s, "corrected and declared again. Reason: Miscounted.", "for 3, against 1")
}

func TestMistakes_LocksOfferTheCorrection(t *testing.T) {
	t.Parallel()
	plainEntries().open(t).Show(ui.NominationsScreen).Sign("+").Want("Correct this")
	closedConference(t).Show(ui.AttendanceScreen).Press("-").Want("Correct this")
}

func TestMistakes_SignedMinutesStayLocked(t *testing.T) {
	t.Parallel()
	s := closedConference(t)
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.MinutesSigned{})
	s.Restart()
	s.Show(ui.VoteScreen).WantRefused("ctrl+k", text.ErrMinutesSigned)
}

func TestMistakes_LaterVoteThatNoLongerFitsIsNamed(t *testing.T) {
	t.Parallel()
	e := plainEntries()
	e.papers = []string{"aa--", "aa--", "-aa-", "a-a-", "a-a-", "aa--"}
	s := e.open(t)
	s.Show(ui.VoteScreen).Press("ctrl+f", "Ngành", "enter", "ctrl+k", "enter", "6", "enter", "13/", "enter")
	s.Want("No longer fits", "Chính phủ")
	s.Press("esc", "esc").Want("Ctrl+Y Discard the correction", "Esc Keep correcting")
	s.WantNot("Cancel")
	s.Press("esc", "f4").Want("No longer fits")
	s.Press("keep", "enter").Want("Was:", "Now:")
	s.Press("enter", "Misread", "enter")
	s.Assert(s.M().Round("r2").Candidates[1].ID == "x2", "the marks moved to %+v", s.M().Round("r2").Candidates)
	s.WantMinutes("This vote is recorded as it was held.")
}

func TestMistakes_GeneratedSentenceLeadsToItsForm(t *testing.T) {
	t.Parallel()
	s := closedConference(t)
	s.Show(ui.MinutesScreen).Press("ctrl+f", "Buy desks", "esc").Choose(text.CorrectThis).
		Want("What is wrong?", "The figures")
	s.WantNoEvents(func() { s.Press("enter", "esc") })
	s.Assert(!strings.Contains(s.Screen(), "Not saved yet"), "Esc did not end the correction")
}

func TestMistakes_HistoryAddsForgottenVote(t *testing.T) {
	t.Parallel()
	s := closedConference(t)
	s.Press("f3", "Buy chairs", "enter", "add something", "enter").Choose(text.MotionOpen)
	s.Press("Buy lamps", "f5", "=", "enter", "f4", "enter", "Forgotten", "enter")
	s.Assert(s.M().Rounds[1].Subject == "Buy lamps", "the second vote is %q", s.M().Rounds[1].Subject)
	s.WantMinutes("was added to the record. Reason: Forgotten.")
}

func TestMistakes_ClearedRehearsalKeepsPreparation(t *testing.T) {
	t.Parallel()
	s := closedConference(t)
	s.Choose(text.ClearRehearsal).Press("ctrl+y")
	m := s.M()
	s.Assert(m.Phase() == meeting.Planned && len(m.Rounds) == 0, "it is %s, with %d votes", m.Phase(), len(m.Rounds))
	s.Assert(len(m.Units) == 7 && len(m.Items) == 5 && len(m.Elections) == 2, "some of the preparation is gone")
	storytest.TryToRecord(m, story.Begun(7, 7)[1:]...)
	storytest.HoldElection(m, m.Elections[0])
	lines := strings.Join(linesOfDocuments(m), "")
	s.Assert(strings.Count(lines, "rehearsal") == 1, "the documents are:\n%s", lines)
	s.Assert(!strings.Contains(export.Text(paper.Minutes(m)), "rehearsal"), "the minutes mention the rehearsal")
}

func TestMistakes_EditedNameReachesEveryDocument(t *testing.T) {
	t.Parallel()
	wrong := plainEntries()
	wrong.firstMember, wrong.chair = "Phòng Mấy", "Lê Văn Mấu"
	s := wrong.open(t)
	s.Show(ui.AttendanceScreen).Press("home", "ctrl+e", "Phòng Mây", "ctrl+s", "right", "right", "home").
		Choose(text.CorrectThis)
	s.Press("enter", "Lê Văn Mẫu", "ctrl+s")
	wantDocumentsOf(t, s, plainEntries())
}

func TestMistakes_ArrivalBeforeAVoteCountsInIt(t *testing.T) {
	t.Parallel()
	wrong := plainEntries()
	wrong.absent = 6
	s := wrong.open(t)
	s.Show(ui.AttendanceScreen).Press("end", "enter", "apologies", "enter").Want("Earlier votes still count")
	s.Press("up", "space", "enter", "correct arrival", "enter", "14:00", "enter").Want("no longer counts as present")
	s.Press("enter")
	wantDocumentsOf(t, s, plainEntries())
}

func TestBusiness_CandidateWithdrawsAndMeetingChoosesNextRound(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 5, "a----", "a----", "a----", "a----", "a----"))
	s.Press("f4", "enter", "esc").Show(ui.NominationsScreen).Press("end").Sign("-").Press("enter").Show(ui.VoteScreen).
		Press("home", "enter").Choose(text.NextRoundChoose)
	s.Press("space", "enter")
	m := s.M()
	next, err := m.NextRound(m.Elections[0])
	s.Assert(err == nil && len(next.Candidates) == 2, "the next round is %+v: %v", next, err)
	s.WantMinutes("Cục Công nghệ thông tin xin rút.", "lần tiếp theo gồm: Vụ Hợp tác quốc tế; Thanh tra Bộ.")
}

func TestBusiness_TellersBringOnlyTotals(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 2))
	s.Press("f4").Find("totals")
	m := s.M()
	s.Assert(len(m.Rounds) == 1 && m.Rounds[0].Method == meeting.SecretTotals, "the votes are %+v", m.Rounds)
	s.Assert(s.App.Controls().Dialog() != nil, "the form for the totals is not open")
}

func TestBusiness_MeetingChangesSeatsAfterTheCount(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, countedAward())
	s.Press("f4", "enter", "ctrl+k", "seats", "enter", "1", "tab", "right", "ctrl+s", "enter")
	v := s.M().Round("r1").Verdict
	s.Assert(v.Valid == 5 && len(v.Elected) == 1, "the result is %+v", v)
	s.WantMinutes("Hội nghị quyết định đổi số lượng được chọn từ 02 thành 01.")
}

// withTypedWinner returns a meeting that has elected Lê Văn Hùng, who is not a member.
func withTypedWinner(t *testing.T) *story.Story {
	t.Helper()
	winner := meeting.Nominated{
		Election: story.MinistryAward, ID: "w", Name: "Lê Văn Hùng",
	}
	guest := meeting.GuestAdded{ID: "g3", Person: meeting.Person{Name: winner.Name}}
	return story.OpenIn(t, lang.English, append(story.Begun(5, 5), guest, winner,
		meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ResultStated{ID: "r1", Election: story.MinistryAward, Winners: []meeting.ID{"w"}}))
}

func TestMistakes_OtherWinnerWithSimilarNameIsAChange(t *testing.T) {
	t.Parallel()
	s := withTypedWinner(t).Show(ui.NominationsScreen).Choose(text.CorrectThis)
	s.Press("enter", "Lê Văn Dũng", "enter", "ctrl+y").Want("Was:", "Now:")
	s.Press("enter", "Misheard", "enter").WantMinutes("Misheard")
	s.Assert(s.M().Guests[2].Person.Name == "Lê Văn Hùng", "the guests are %v", s.M().Guests)
}

func TestMistakes_EditedGuestDoesNotRenameWinnerUnasked(t *testing.T) {
	t.Parallel()
	s := withTypedWinner(t).Show(ui.AttendanceScreen).Press("right", "end", "ctrl+e", "Lê Văn Dũng", "ctrl+s")
	s.Want("What will change")
	s.Press("esc")
	s.Assert(s.M().Round("r1").Winners()[0] == "Lê Văn Hùng", "the winners are %q", s.M().Round("r1").Winners())
}

func TestMistakes_OnePaperIsStruckFromAPile(t *testing.T) {
	t.Parallel()
	pile := meeting.PaperSealed{Round: "r1", Marks: story.Marks("a")}
	for card := range meeting.CardNumber(4) {
		pile.Pile = append(pile.Pile, meeting.PaperVotes{Card: card + 1, Votes: 20})
	}
	issued := meeting.PapersIssued{Round: "r1", Issued: 4, Votes: 80}
	s := story.OpenIn(t, lang.English, fourOwners(storytest.RoofMotion(meeting.SecretPapers, true), issued, pile))
	s.Press("f4", "enter", "ctrl+k", "too many", "enter", "2", "enter", "enter", "Not returned", "enter")
	papers := s.M().Round("r1").Papers
	s.Assert(len(papers) == 3 && papers[1].Card == 3, "the ballot papers are %+v", papers)
}

func TestMistakes_WriteUpTakesAnotherDateAndAForgottenVote(t *testing.T) {
	t.Parallel()
	e := plainEntries()
	e.writtenUp, e.closed = true, true
	s := e.open(t)
	s.Show(ui.MinutesScreen).Choose(text.CorrectThis).Press("the date", "enter")
	storytest.FocusField(s, "Date")
	s.Press("ctrl+u", "17 Dec 2020", "f4", "enter").WantMinutes("17 December 2020")
	s.Choose(text.CorrectThis).Press("forgot", "enter", "3", "enter").Choose(text.MotionOpen)
	s.Press("Buy lamps", "f5", "=", "enter", "f4", "enter", "Forgotten", "enter").WantMinutes("Reason: Forgotten.")
}

func TestMistakes_ReasonOfEarlierChangeIsOffered(t *testing.T) {
	t.Parallel()
	s := withTypedWinner(t)
	for _, change := range [][2]string{{"Lê Văn Dũng", "Misheard"}, {"Đỗ Thị Ất", "Wrong line"}} {
		s.Show(ui.NominationsScreen).Choose(text.CorrectThis).
			Press("enter", change[0], "enter", "ctrl+y", "enter", change[1], "enter")
	}
	s.Show(ui.VoteScreen).Choose(text.CorrectThis).Press("Misheard", "enter", "ctrl+u", "Noise", "enter")
	changes := s.M().ResultChanges()
	s.Assert(changes[0].Reason == "Noise" && changes[1].Reason == "Wrong line", "the changes are %+v", changes)
}
