package tui_test

import (
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// board is a British committee whose agenda has an item for each office.
func board(candidates int) []meeting.Body {
	bodies := story.With(story.Committee(5), func(s *meeting.Setup) {
		s.Items = []meeting.NewItem{
			{ID: story.Item(1), Name: "Attendance and apologies", Part: meeting.RollCall},
			{ID: story.Item(2), Name: "Appointment of tellers", Part: meeting.Tellers},
			{ID: story.Item(3), Name: "Election of Chair", Part: meeting.Balloting},
			{ID: story.Item(4), Name: "Election of Vice-Chair", Part: meeting.Balloting},
			{ID: story.Item(5), Name: "Motions", Part: meeting.Other},
		}
		for i, office := range []string{"Chair", "Vice-Chair"} {
			s.Titles[i].Name, s.Titles[i].From = office, ""
			s.Titles[i].Rule.Quota, s.Titles[i].Rule.Marks = 1, 1
		}
		s.Titles[0].Office, s.Titles[1].Office = meeting.HeadOffice, meeting.DeputyOffice
	})
	for i := range candidates {
		bodies = append(bodies, meeting.Nominated{
			Title:      story.Ministry,
			NewNominee: meeting.NewNominee{ID: meeting.ID("x" + string(rune('1'+i))), Unit: story.Unit(i + 1)},
		})
	}
	return append(bodies, meeting.NominationsClosed{Title: story.Ministry})
}

// The ballot for an office is held under the item that is named for it, and nobody puts to the hands who was elected there.
func TestABallotBelongsToItsItem(t *testing.T) {
	s := story.Speaking(t, lang.English, append(board(2), meeting.ItemBegun{Item: story.Item(2)}))
	s.Want("F4  Begin item 3: Election of Chair")
	s.Press("f4")
	s.Want("F4  Open the vote on Chair")
	s.Press("f4", "f4")
	s.That(s.M().Rounds[0].Item == story.Item(3), "it was held under %s", s.M().Rounds[0].Item)
	s.Press("f4")
	s.Fill("5")
	s.Enter("1", "1", "1", "2", "2")
	s.Declare()
	s.Press("esc", "esc")
	s.WantNot("F4  Put the motion", "F4  Open the vote on Chair")
}

// An office for which no more stand than there are places needs no ballot there; a Vietnamese body votes even then.
func TestWhoIsUnopposedIsDeclaredElected(t *testing.T) {
	s := story.Speaking(t, lang.English, append(board(1), meeting.ItemBegun{Item: story.Item(3)}))
	s.Want("F4  Declare elected unopposed: Chair")
	s.Press("f4")
	s.That(len(s.M().Winners(s.M().Titles[0])) == 1, "nobody is elected")

	s = story.On(t, story.Nominated(5, 5, 1))
	s.Want("F4  Bỏ phiếu Cờ thi đua Ngành")
}

// A vote that was left comes once more before its item ends, and whoever closes the meeting reads of it.
func TestAVoteThatWasLeftComesOnceMore(t *testing.T) {
	s := story.On(t,
		append(story.Begun(5, 5), meeting.ItemBegun{Item: story.Item(2)},
			meeting.RoundOpened{ID: "m", Question: "Mua 02 máy tính", Rule: story.HandsRule()}))
	s.Press("5", "end", "enter", "enter")
	s.Hands("4 1")
	s.Press("delete")
	s.Fill("đếm nhầm")
	s.Want("F4  Bỏ phiếu lại: Mua 02 máy tính")
	s.Press("f8")
	s.Want("Mua 02 máy tính: chưa biểu quyết")
	s.Press("esc", "f4")
	r := s.M().Rounds
	s.That(len(r) == 2 && r[1].Subject == r[0].Subject, "the rounds are %+v", r)
}

// Under an item for motions there is another until nobody moves one.
func TestMotionsArePutUntilNobodyMovesOne(t *testing.T) {
	s := story.Speaking(t, lang.English, append(board(0)[:len(board(0))-1], meeting.ItemBegun{Item: story.Item(5)}))
	for _, words := range []string{"That the fee be raised", "That a library be opened"} {
		s.Want("F4  Put a motion to the vote")
		s.Press("f4")
		s.Fill(words)
		s.Hands("5 0 0")
	}
	s.Press("f4", "esc")
	s.Press("f4", "esc")
	s.WantNot("F4  Put a motion")
}

// Where the director concludes nobody votes, from the first item to the last.
func TestAConclusionIsNoVote(t *testing.T) {
	s := story.On(t, story.GiaoBan(t))
	for last := "Thông qua kết luận, kết thúc"; s.M().RunningItem() == nil || s.M().RunningItem().Name != last; {
		s.Press("f4", "esc")
	}
	s.Want("F4  Kết thúc")
	s.That(len(s.M().Rounds) == 0, "there are votes: %+v", s.M().Rounds)
}

// Tellers of whom there is one are not put to the vote; a panel of several is.
func TestOneTellerIsNotPutToTheVote(t *testing.T) {
	for tellers, next := range map[int]string{1: "F4  Bắt đầu mục 2", 2: "F4  Biểu quyết: Bầu Tổ kiểm phiếu"} {
		bodies := story.With(story.Begun(5, 5), func(s *meeting.Setup) {
			s.Items[2].Name, s.Items[2].Part = "Bầu Tổ kiểm phiếu", meeting.Tellers
			s.Officers = nil
		})
		for i := range tellers {
			o := meeting.Officer{
				ID:     meeting.ID("k" + strconv.Itoa(i)),
				Role:   meeting.Teller,
				Person: meeting.Person{Name: []string{"Lê Thị Lan", "Trần Văn Minh"}[i]},
			}
			bodies = append(bodies, meeting.OfficerAdded{Officer: o})
		}
		s := story.On(t, append(bodies, meeting.ItemBegun{Item: story.Item(3)}))
		s.Want(next)
		s.That(strings.Contains(s.Screen(), "Ai nhất trí xin") == (tellers > 1), "what the chair says is another step")
	}
}

// Where too few are left to decide, they are counted again, or the meeting is closed.
func TestWithoutAQuorumThereIsAWayOn(t *testing.T) {
	s := story.On(t, append(story.Nominated(5, 5, 2), meeting.UnitsMarked{Units: there(3).Units, Status: meeting.Left}))
	s.Says(text.DueQuorum)
	s.Press("f4")
	s.Want("Chưa đủ số đơn vị để họp: cần 4 trên 5, có 2.", text.CountAgain[0],
		text.Capitalise(text.CloseMeetingName[0]))
	s.Press("enter")
	s.Part("Đơn vị")
	s.Press("f4", "down", "enter")
	s.Want(text.Capitalise(text.CloseMeetingName[0]) + "?")
}

// The list on the screen is the one that is added to, by F4 and by +.
func TestTheListThatIsAddedToIsShown(t *testing.T) {
	s := story.Speaking(t, lang.English, append(board(0)[:len(board(0))-1], meeting.ItemBegun{Item: story.Item(4)}))
	s.Want("F4  Nominate for Vice-Chair")
	s.Press("f4")
	s.Want("Nominate: Vice-Chair")
	s.Press("enter", "enter", "esc")
	s.That(len(s.M().Titles[1].Nominees) == 1, "the nominees are %+v", s.M().Titles[1].Nominees)
}

// Who knows nothing but F4, Enter and Esc holds a whole meeting: the first who is proposed stands for each office, and all are for it.
func TestAMeetingIsHeldByTheNextStep(t *testing.T) {
	n := 0
	id := func() meeting.ID { n++; return meeting.ID("t" + strconv.Itoa(n)) }
	club := meeting.EnglishTemplates()[0].Setup(2020, story.Start, id)
	club.Info.Title, club.Info.Cluster, club.Info.Place = "Annual General Meeting", "Riverside Chess Club", "Village Hall"
	for _, name := range []string{"Ruth Pemberton", "Priya Nair", "Peter Ashdown", "Helen Carter", "Joan Whitby"} {
		club.Units = append(club.Units, meeting.NewUnit{ID: id(), Name: name})
	}
	for name, created := range map[string][]meeting.Body{"a board": board(0)[:1], "a club": {meeting.Created{Setup: club}}} {
		t.Run(name, func(t *testing.T) {
			s := story.Speaking(t, lang.English, created)
			for s.M().Phase() != meeting.Ended && s.Presses < 300 {
				step := s.Next()
				s.Press("f4")
				switch {
				case strings.Contains(step, "Nominate for"), strings.Contains(step, "Close the meeting"):
					s.Press("enter")
				case strings.Contains(step, "Declare elected") && strings.Contains(s.Screen(), "╭─"): // she has an office already
					s.Press("enter")
				case strings.Contains(s.Screen(), "Against"), strings.Contains(s.Screen(), "* 2"):
					s.Press("5 0 0", "enter", "enter", "enter")
				case strings.Contains(s.Screen(), "╭─"):
					s.Press("esc")
				}
			}
			t.Logf("%d keys, %d letters", s.Presses, s.Letters)
			m := s.M()
			s.That(m.Phase() == meeting.Ended, "it is %s", m.Phase())
			for _, title := range m.Titles {
				s.That(len(m.Winners(title)) > 0, "nobody is elected as %s", title.Name)
			}
		})
	}
}

// F4 in the first form of all, with nothing typed, was a fault of the program.
func TestTheFirstFormSaysWhatItLacks(t *testing.T) {
	story.On(t, nil).Press("enter", "enter").Refuses("f4", meeting.ErrEmpty)
}

// An office whose nominations were passed over comes once more, and the list that + adds to is the one that F4 is about.
func TestAnOfficeThatWasPassedOverComesOnceMore(t *testing.T) {
	set := story.With(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Titles = []meeting.NewTitle{s.Titles[0], s.Titles[0]}
		s.Titles[1].ID, s.Titles[1].Name = "t9", "Bằng khen"
	})
	nominations := meeting.NewItem{ID: "i9", Name: "Đề cử", Part: meeting.Nomination}
	s := story.On(t,
		append(set, meeting.ItemInserted{NewItem: nominations, Before: story.Item(2)}, meeting.ItemBegun{Item: "i9"}))
	s.Press("f4", "esc").Says(text.DueNominate, "Bằng khen")
	s.Press("+", "thanh tra", "enter", "enter")
	s.That(len(s.M().Titles[1].Nominees) == 1, "+ has added to another list")
	s.Press("esc", "f4", "esc", "f4").Says(text.DueNominate, "Cờ thi đua Ngành")
}
