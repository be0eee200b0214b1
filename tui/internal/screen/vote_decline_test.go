package screen_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// election is a club of six at its item of elections, where the first so many stand for each office; those lists are closed.
func election(t *testing.T, l lang.Lang, line meeting.Nobody, seats int, standing ...int) *story.Story {
	bodies := story.With(story.Begun(6, 6), func(s *meeting.Setup) {
		s.Info.Form.Persons, s.Titles = true, nil
		offices := []string{"Ban Chấp hành", "Thủ quỹ"}
		if l == lang.English {
			s.Info.Locale, offices = meeting.Locale{Language: meeting.Britain}, []string{"Committee", "Treasurer"}
		}
		for i, called := range []string{"Ada Brook", "Ben Cole", "Cora Dunn", "Dan Eyre", "Eve Ford", "Fay Gill"} {
			s.Units[i].Name, s.Units[i].Representative = called, meeting.Person{}
		}
		for i := range standing {
			rule := meeting.Majorities()[0].Rule
			rule.Quota, rule.Marks, rule.Nobody = seats, seats, line
			s.Titles = append(s.Titles, meeting.NewTitle{
				ID: meeting.ID(fmt.Sprint("t", i)), Name: offices[i], Rule: rule, Office: meeting.DeputyOffice,
			})
		}
	})
	bodies = append(bodies, meeting.ItemBegun{Item: story.Item(4)})
	for i, n := range standing {
		office := meeting.ID(fmt.Sprint("t", i))
		for u := 1; u <= n; u++ {
			bodies = append(bodies, meeting.Nominated{
				Title: office, NewNominee: meeting.NewNominee{ID: office + story.Unit(u), Unit: story.Unit(u)},
			})
		}
		if n > 0 {
			bodies = append(bodies, meeting.NominationsClosed{Title: office})
		}
	}
	return story.Speaking(t, l, bodies)
}

// ballot lets F4 open the ballot that is due, and enters its papers.
func ballot(s *story.Story, papers ...string) {
	s.Press("f4", "ctrl+s", "f4", "ctrl+s")
	s.Enter(papers...)
}

func inBoth(t *testing.T, tell func(t *testing.T, l lang.Lang)) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		t.Run(l.String(), func(t *testing.T) { tell(t, l) })
	}
}

// minuted reads the minutes, which are in the meeting's language whatever the screen speaks.
func minuted(s *story.Story, l lang.Lang, sentences ...string) {
	s.T.Helper()
	if l == lang.English {
		s.Press("ctrl+l")
		defer s.Press("ctrl+l")
	}
	s.Minute(sentences...)
}

func hallReads(s *story.Story, l lang.Lang) string {
	return roomview.Describe(l, roomview.State{M: s.M()}).String()
}

func TestWhoWasElectedDeclines(t *testing.T) {
	declared := func(t *testing.T, l lang.Lang) *story.Story {
		s := election(t, l, "", 3, 5)
		ballot(s, "123", "123", "123", "124", "145", "123")
		s.Press("f4", "enter")
		s.Find(lang.Text{"từ chối", "declines"}[l])
		s.Want("Ada Brook", "Dan Eyre")
		return s
	}
	inBoth(t, func(t *testing.T, l lang.Lang) {
		s := declared(t, l)
		s.Press("ctrl+s")
		seen := hallReads(s, l)
		s.That(strings.Contains(seen, "Ben Cole\nCora Dunn\nDan Eyre\nAda Brook"), "the hall reads %s", seen)
		minuted(s, l, lang.Text{
			"Ada Brook trúng cử nhưng xin không nhận nhiệm vụ. Dan Eyre có số phiếu cao liền kề, trúng cử thay.",
			"were elected. Ada Brook declined to serve. The place went to Dan Eyre, who was next in votes. The meeting closed",
		}[l])
		s.Press("ctrl+z", "4", "home", "-", "tab", "right", "right", "ctrl+s")
		minuted(s, l,
			lang.Text{"không nhận nhiệm vụ. Vị trí này để trống.", "declined to serve. The place was left vacant."}[l])

		s = declared(t, l)
		s.Press("tab", "right", "ctrl+s")
		ballot(s, "2", "2", "2", "2", "1", "1")
		s.Press("f4", "enter")
		m := s.M()
		won := strings.Join(meeting.Names(m.Winners(m.Titles[0])), ", ")
		s.That(won == "Ben Cole, Cora Dunn, Eve Ford", "elected are %s", won)
		minuted(s, l,
			lang.Text{
				"Bầu lại 01 vị trí, danh sách gồm: Dan Eyre",
				"A new election was held for 1 place. Standing: Dan Eyre and Eve Ford. Secret",
			}[l])
	})
}

func TestNamesAreTakenAgainWhereTheOnlyOneDeclines(t *testing.T) {
	s := election(t, lang.English, "", 1, 1)
	s.Press("f4", "4", "-", "ctrl+s", "f4", "Ben", "enter", "ctrl+s", "esc", "f4", "f4")
	minuted(s, lang.English, "Ben Cole was also nominated. Election of Committee, round 2",
		"Standing: Ben Cole. Ben Cole was elected unopposed.")
}

func TestReopenNominationsWinsNoSeat(t *testing.T) {
	inBoth(t, func(t *testing.T, l lang.Lang) {
		s := election(t, l, "", 1, 2)
		s.Find(meeting.Reopen.Name()[l])
		s.Press("right")
		s.Want(meeting.Reopen.Name()[l])
		s.Press("ctrl+s")
		ballot(s, "3", "3", "3", "1", "1", "2")
		s.Press("f4", "enter")
		s.That(len(s.M().Winners(s.M().Titles[0])) == 0, "somebody is elected")
		s.That(strings.Contains(hallReads(s, l), text.RoomReopened[l]), "the hall reads %s", hallReads(s, l))
		s.Press([]string{"f4", "enter"}[l]) // both lead to the names
		if l == lang.English {
			s.Press("enter")
		}
		s.Press("Cora", "enter", "ctrl+s", "esc", "f4")
		ballot(s, "3", "3", "3", "3", "4", "1")
		s.Press("f4", "enter")
		minuted(s, l,
			lang.Text{"không còn ai nhiều phiếu hơn dòng “Đề cử lại”.", "had more votes than “Re-open nominations”."}[l],
			lang.Text{"Mở lại danh sách.", "Nominations were reopened."}[l],
			lang.Text{": Cora Dunn (04 phiếu", "Cora Dunn was elected"}[l])
	})
}

func TestAnOnlyCandidateStandsAgainstNoneOfThese(t *testing.T) {
	inBoth(t, func(t *testing.T, l lang.Lang) {
		s := election(t, l, meeting.NoneOfThese, 1, 1)
		ballot(s, "2", "2", "2", "2", "1", "1")
		s.Press("f4", "enter")
		s.That(s.M().Titles[0].Closed && len(s.M().Winners(s.M().Titles[0])) == 0, "it is %+v", s.M().Titles[0])
		minuted(s, l, lang.Text{"nhiều phiếu hơn dòng “Không chọn ai”.", "had more votes than “None of these”."}[l])
	})
}

func TestASecondOfficeIsPointedOut(t *testing.T) {
	inBoth(t, func(t *testing.T, l lang.Lang) {
		s := election(t, l, "", 1, 2, 0)
		s.Press("5", "home", "enter", "ctrl+s", "f4", "ctrl+s")
		s.Enter("1", "1", "1", "1", "2", "2")
		s.Press("f4", "enter", "4", "right", "+", "Ada")
		held := text.AlreadyElected.In(l, s.M().Titles[0].Name)
		s.Want(held)
		s.Press("enter")
		s.Want("Ada Brook " + held)
		s.Press("ctrl+s", "space")
		if l == lang.Vietnamese { // which votes even then
			ballot(s, "1", "1", "1", "1", "1", "1")
		}
		s.Unchanged(func() { s.Press("f4") })
		s.Want("Ada Brook " + held)
		s.Press("enter")
		s.That(len(s.M().Winners(s.M().Titles[1])) == 1, "the warning is a bar")
	})
}

func TestWhoDeclinedIsNotLeftAsElected(t *testing.T) {
	s := election(t, lang.English, "", 1, 2)
	ballot(s, "1", "1", "1", "1", "2", "2")
	s.Press("f4", "enter", "4", "home", "-", "tab", "right", "ctrl+s")
	s.WantNot(text.ElectedOffice.In(lang.English, "Ada Brook"))
	onPaper(t, paper.Logs(s.M()), "Ada Brook declined to serve.")
	s.Press("f8")
	s.Want(text.MissingVote.In(lang.English, "Committee"))
}

func TestTheLineForNobodyIsNoCandidate(t *testing.T) {
	s := election(t, lang.Vietnamese, meeting.NoneOfThese, 1, 2)
	s.Press("5")
	s.Says(text.RoundReady, 2, 1)
	s.Press("f4")
	s.Want("2 ứng viên")
	s.Press("ctrl+s")
	s.That(strings.Contains(hallReads(s, lang.Vietnamese), text.RoomChoose.In(lang.Vietnamese, 1, 2)),
		"the hall reads %s", hallReads(s, lang.Vietnamese))
	s.Press("f4", "ctrl+s")
	s.Enter("3", "3", "3", "3", "1", "1")
	s.Press("f4", "enter")
	s.WantNot("Không đạt")
	log := fmt.Sprint(paper.Logs(s.M())[0].Body)
	s.That(strings.Count(log, "Không đạt") == 2, "others than the two who stand have failed in %s", log)
}
