package voting_test

import (
	"fmt"
	"regexp"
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

// openElection opens a meeting of a club of six at its elections item. There is
// one office for each element of candidateCounts, at most two, and that many
// members stand for it. Nominations are closed for each office that has
// candidates. The nobody argument is the "none of these" option, or empty for
// none.
func openElection(t *testing.T, l lang.Lang, nobody meeting.Nobody, seats int, candidateCounts ...int) *story.Story {
	bodies := story.WithSetup(story.Begun(6, 6), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Elections = true, nil
		offices := []string{"Ban Chấp hành", "Thủ quỹ"}
		if l == lang.English {
			s.Info.Locale, offices = meeting.Locale{Language: meeting.Britain}, []string{"Committee", "Treasurer"}
		}
		for i, name := range []string{"Ada Brook", "Ben Cole", "Cora Dunn", "Dan Eyre", "Eve Ford", "Fay Gill"} {
			s.Units[i].Name, s.Units[i].Representative = name, meeting.Person{}
		}
		for i := range candidateCounts {
			rule := meeting.Majorities()[0].Rule
			rule.Quota, rule.Marks, rule.Nobody = seats, seats, nobody
			s.Elections = append(s.Elections, meeting.NewElection{
				ID: meeting.ID(fmt.Sprint("t", i)), Name: offices[i], Rule: rule, Office: meeting.DeputyOffice,
			})
		}
	})
	bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(4)})
	for i, n := range candidateCounts {
		office := meeting.ID(fmt.Sprint("t", i))
		for u := 1; u <= n; u++ {
			bodies = append(bodies, meeting.Nominated{
				Election: office,
				ID:       office + story.MemberID(u), Unit: story.MemberID(u),
			})
		}
		if n > 0 {
			bodies = append(bodies, meeting.NominationsClosed{Election: office})
		}
	}
	return story.OpenIn(t, l, bodies)
}

// countNextBallot opens the next ballot with F4 and enters papers.
func countNextBallot(s *story.Story, papers ...string) {
	s.Press("f4", "ctrl+s").Press("f4", "ctrl+s")
	s.EnterPapers(papers...)
}

// inBothLanguages runs test as a subtest in Vietnamese and in English.
func inBothLanguages(t *testing.T, test func(t *testing.T, l lang.Lang)) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		t.Run(l.String(), func(t *testing.T) { test(t, l) })
	}
}

// wantMinutesIn checks that the minutes contain sentences when the UI is in
// language l. It switches the UI to Vietnamese for the check, which does not
// change the language of the minutes.
func wantMinutesIn(s *story.Story, l lang.Lang, sentences ...string) {
	s.T.Helper()
	if l == lang.English {
		s.Press("ctrl+l")
		defer s.Press("ctrl+l")
	}
	s.WantMinutes(sentences...)
}

// roomViewText returns the text of the room view in language l.
func roomViewText(s *story.Story, l lang.Lang) string {
	return roomview.Describe(l, roomview.State{M: s.M()}).String()
}

func TestDecline_SeatGoesToRunnerUpVacancyOrNewBallot(t *testing.T) {
	openDeclineForm := func(t *testing.T, l lang.Lang) *story.Story {
		s := openElection(t, l, "", 3, 5)
		countNextBallot(s, "123", "123", "123", "124", "145", "123")
		s.Press("f4", "enter")
		s.Find(lang.Text{"từ chối", "declines"}[l])
		s.WantNoEvents(func() { s.Press("ctrl+s") }) // none of the three winners is selected
		s.Press("right").Want("Ada Brook")
		return s
	}
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s := openDeclineForm(t, l)
		s.WantNoEvents(func() { s.Press("ctrl+s") }) // nor is what follows
		s.Press("right").Want("Dan Eyre")
		s.Press("ctrl+s")
		roomText := roomViewText(s, l)
		s.Assert(regexp.MustCompile(`Ben Cole .*\nCora Dunn .*\nDan Eyre .*\nAda Brook`).MatchString(roomText),
			"the room view shows %s", roomText)
		wantMinutesIn(s, l, lang.Text{
			"Ada Brook trúng cử nhưng xin không nhận nhiệm vụ. Dan Eyre có số phiếu cao liền kề, trúng cử thay.",
			"Ada Brook declined to serve. The seat went to Dan Eyre, who was next in votes. In all, Ben Cole, Cora Dunn and",
		}[l])
		s.Press("ctrl+z").Show(ui.NominationsScreen).Press("home").Sign("-").
			Press("right", "right", "right", "ctrl+s")
		wantMinutesIn(s, l,
			lang.Text{"không nhận nhiệm vụ. Vị trí này để trống.", "declined to serve. The seat was left vacant."}[l])

		s = openDeclineForm(t, l)
		s.Press("tab", "right", "right", "ctrl+s")
		countNextBallot(s, "2", "2", "2", "2", "1", "1")
		s.Press("f4", "enter")
		m := s.M()
		won := strings.Join(meeting.Names(m.Winners(m.Elections[0])), ", ")
		s.Assert(won == "Ben Cole, Cora Dunn, Eve Ford", "the winners are %s", won)
		wantMinutesIn(s, l,
			lang.Text{
				"Bầu lại 01 vị trí, danh sách gồm: Dan Eyre",
				"A new election was held for 1 seat. Standing: Dan Eyre and Eve Ford. Opened",
			}[l])
	})
}

func TestDecline_OnlyCandidateReopensNominations(t *testing.T) {
	s := openElection(t, lang.English, "", 1, 1)
	s.Press("f4", "enter", "esc").Show(ui.NominationsScreen).Sign("-").
		Press("right", "ctrl+s", "f4", "Ben", "enter", "f4", "f4", "enter")
	wantMinutesIn(s, lang.English, "Ben Cole was also nominated. Election of Committee, general consent, round 2",
		"Standing: Ben Cole.", "Ben Cole was elected unopposed.")
}

func TestReopenNominations_WinsNoSeat(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s := openElection(t, l, "", 1, 2)
		s.Find(meeting.Reopen.Name()[l])
		s.Press("right")
		s.Want(meeting.Reopen.Name()[l])
		s.Press("ctrl+s")
		countNextBallot(s, "3", "3", "3", "1", "1", "2")
		s.Press("f4", "enter")
		s.Assert(len(s.M().Winners(s.M().Elections[0])) == 0, "somebody is elected")
		s.Assert(strings.Contains(roomViewText(s, l), text.RoomReopened[l]),
			"the room view shows %s", roomViewText(s, l))
		s.Press([]string{"f4", "enter"}[l]) // either key leads to the nominations
		if l == lang.English {
			s.Press("enter")
		}
		s.Press("Cora", "enter", "f4")
		countNextBallot(s, "3", "3", "3", "3", "4", "1")
		s.Press("f4", "enter")
		wantMinutesIn(s, l,
			lang.Text{
				"không còn ai nhiều phiếu hơn dòng “Đề cử lại”.",
				"had more votes than “Re-open nominations”.",
			}[l],
			lang.Text{"Mở lại danh sách.", "Nominations were reopened."}[l],
			lang.Text{": Cora Dunn (04 phiếu", "Cora Dunn (4 votes, 66.67%) was elected"}[l])
	})
}

func TestNoneOfThese_CanDefeatOnlyCandidate(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s := openElection(t, l, meeting.NoneOfThese, 1, 1)
		countNextBallot(s, "2", "2", "2", "2", "1", "1")
		s.Press("f4", "enter")
		s.Assert(s.M().Elections[0].Closed && len(s.M().Winners(s.M().Elections[0])) == 0,
			"the election is %+v", s.M().Elections[0])
		wantMinutesIn(s, l,
			lang.Text{"nhiều phiếu hơn dòng “Không chọn ai”.", "had more votes than “None of these”."}[l])
	})
}

func TestElection_WarnsOfSecondOffice(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		s := openElection(t, l, "", 1, 2, 0)
		s.Show(ui.VoteScreen).Press("home", "enter", "ctrl+s", "f4", "ctrl+s")
		s.EnterPapers("1", "1", "1", "1", "2", "2")
		s.Press("f4", "enter", "esc").Show(ui.NominationsScreen).Press("right").Sign("+").Press("Ada")
		warning := text.AlreadyElected.In(l, s.M().Elections[0].Name)
		s.Want(warning)
		s.Press("tab")
		s.Want("Ada Brook " + warning)
		s.Press("ctrl+s", "esc", "space")
		if l == lang.Vietnamese { // a Vietnamese meeting votes even on an unopposed candidate
			countNextBallot(s, "1", "1", "1", "1", "1", "1")
		}
		s.WantNoEvents(func() { s.Press("f4") })
		s.Want("Ada Brook " + warning)
		s.Press("enter")
		s.Assert(len(s.M().Winners(s.M().Elections[1])) == 1, "the warning prevented the election")
	})
}

func TestDecline_NoLongerShownAsElected(t *testing.T) {
	s := openElection(t, lang.English, "", 1, 2)
	countNextBallot(s, "1", "1", "1", "1", "2", "2")
	s.Press("f4", "enter", "esc").Show(ui.NominationsScreen).Press("home").Sign("-").
		Press("right", "right", "ctrl+s")
	s.WantNot(text.ElectedOffice.In(lang.English, "Ada Brook"), "✓ Ada Brook")
	storytest.WantOnceInDocument(t, paper.KindNamed("log").Build(s.M()), "Ada Brook declined to serve.")
	s.Press("f8")
	s.Want(text.VotesNotHeld.In(lang.English, "Committee"))
}

func TestNoneOfThese_NotCountedAsCandidate(t *testing.T) {
	s := openElection(t, lang.Vietnamese, meeting.NoneOfThese, 1, 2)
	s.Show(ui.VoteScreen)
	s.WantText(text.RoundReady, 2, 1)
	s.Press("f4")
	s.Want("2 đề cử")
	s.Press("ctrl+s")
	s.Assert(strings.Contains(roomViewText(s, lang.Vietnamese), "01 trong 02"),
		"the room view shows %s", roomViewText(s, lang.Vietnamese))
	s.Press("f4", "ctrl+s")
	s.EnterPapers("3", "3", "3", "3", "1", "1")
	s.Press("f4", "enter")
	s.WantNot("Không đạt")
	log := fmt.Sprint(paper.KindNamed("log").Build(s.M())[0].Body)
	s.Assert(strings.Count(log, "Không đạt") == 2, "want exactly two defeated candidates in %s", log)
}
