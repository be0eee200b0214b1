package console_test

import (
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The election runs under the item named after it, and no motion follows to
// confirm the winner.
func TestNextStep_HoldsElectionUnderItsItem(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.CommitteeElection(2)).Show(ui.AgendaScreen).SelectItem(1).
		Press("enter").Skip() // the motion that appoints the tellers
	s.Want("F4  Start item 3: Election of Chair")
	s.Press("f4")
	s.Want("F4  Open the vote on Chair")
	s.Press("f4", "f4")
	s.Assert(s.M().Rounds[0].Item == story.ItemID(3), "it was held under %s", s.M().Rounds[0].Item)
	s.EnterPapers("1", "1", "1", "2", "2")
	s.Declare()
	s.Press("esc", "esc")
	s.WantNot("F4  Put the motion", "F4  Open the vote on Chair")
}

// A British meeting needs no vote if there are no more candidates than seats. A
// Vietnamese one still votes.
func TestNextStep_DeclaresUnopposedCandidate(t *testing.T) {
	s := story.OpenIn(t, lang.English, append(storytest.CommitteeElection(1), meeting.ItemBegun{Item: story.ItemID(3)}))
	s.Want("F4  Declare elected unopposed: Chair")
	s.Press("f4", "enter")
	s.Assert(len(s.M().Winners(s.M().Elections[0])) == 1, "nobody is elected")

	s = story.Open(t, story.Nominated(5, 5, 1))
	s.Want("F4  Bỏ phiếu Cờ thi đua Ngành")
}

// A cancelled vote is suggested again before its item ends, and is listed when
// closing the meeting.
func TestNextStep_RepeatsCancelledVote(t *testing.T) {
	s := story.Open(t,
		append(story.Begun(5, 5), meeting.ItemBegun{Item: story.ItemID(2)},
			meeting.RoundOpened{ID: "m", Question: "Mua 02 máy tính", Rule: story.HandsRule()}))
	s.Show(ui.VoteScreen).Press("end", "enter", "enter")
	s.CountHands("4 1")
	s.Press("delete")
	s.Fill("đếm nhầm")
	s.Want("F4  Bỏ phiếu lại: Mua 02 máy tính")
	s.Press("f8")
	s.WantWrapped("· Mua 02 máy tính")
	s.Press("esc", "f4")
	r := s.M().Rounds
	s.Assert(len(r) == 2 && r[1].Subject == r[0].Subject, "the rounds are %+v", r)
}

func TestNextStep_OffersMotionsUntilDeclined(t *testing.T) {
	s := story.OpenIn(t, lang.English,
		append(storytest.CommitteeElection(0)[:len(storytest.CommitteeElection(0))-1],
			meeting.ItemBegun{Item: story.ItemID(5)}))
	for _, words := range []string{"That the fee be raised", "That a library be opened"} {
		s.Want("F4  Put a motion to the vote")
		s.Press("f4")
		s.Fill(words)
		s.CountHands("5 0 0")
	}
	s.Press("f4", "esc").Want("F4  Put a motion")
	s.Press("f4", "f4").WantNot("F4  Put a motion")
}

func TestNextStep_SuggestsNoVoteIfChairConcludes(t *testing.T) {
	s := story.Open(t, story.StaffMeeting(t))
	for last := "Thông qua kết luận, kết thúc"; s.M().RunningItem() == nil || s.M().RunningItem().Name != last; {
		if s.Press("f4").App.Controls().CanSkip() {
			s.Skip()
		}
	}
	s.Want("F4  Kết thúc")
	s.Assert(len(s.M().Rounds) == 0, "there are votes: %+v", s.M().Rounds)
}

func TestNextStep_VotesOnOneTellerAsOnSeveral(t *testing.T) {
	for _, tellers := range []int{1, 2} {
		bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
			s.Items[2].Name, s.Items[2].Type = "Bầu Tổ kiểm phiếu", meeting.Tellers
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
		s := story.Open(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(3)}))
		s.Want("F4  Biểu quyết: Bầu Tổ kiểm phiếu", "Ai nhất trí xin")
	}
}

func TestNextStep_OffersRecountOrClosingWithoutQuorum(t *testing.T) {
	s := story.Open(t,
		append(story.Nominated(5, 5, 2), meeting.UnitsMarked{
			Units:  storytest.MarkPresent(3).Units,
			Status: meeting.Left,
		}))
	s.WantText(text.DueQuorum)
	s.Press("f4")
	s.Want("Chưa đủ số đơn vị để họp: cần 4; tổng số 5, có 2.", text.CountAgain[0],
		name.Capitalise(text.CloseMeetingName.Label[0]))
	s.Press("enter")
	s.WantTab("Đơn vị")
	s.Press("f4", "down", "enter")
	s.Want(name.Capitalise(text.CloseMeetingName.Label[0]) + "?")
}

func TestNextStep_ShowsElectionBeingNominated(t *testing.T) {
	s := story.OpenIn(t, lang.English,
		append(storytest.CommitteeElection(0)[:len(storytest.CommitteeElection(0))-1],
			meeting.ItemBegun{Item: story.ItemID(4)}))
	s.Want("F4  Nominate for Vice-Chair")
	s.Press("f4")
	s.Want("Nominate: Vice-Chair")
	s.Press("down", "enter", "esc")
	s.Assert(len(s.M().Elections[1].Nominees) == 1, "the nominees are %+v", s.M().Elections[1].Nominees)
}

// F4, Enter and Esc are enough to hold a meeting. The first suggested member
// stands for each office and gets every vote.
func TestNextStep_LeadsThroughWholeMeeting(t *testing.T) {
	n := 0
	id := func() meeting.ID { n++; return meeting.ID("t" + strconv.Itoa(n)) }
	club := meeting.EnglishTemplates()[0].Setup(2020, story.StartTime, id)
	club.Info.Title, club.Info.Organisation = "Annual General Meeting", "Riverside Chess Club"
	club.Info.Place = "Village Hall"
	for _, name := range []string{"Ruth Pemberton", "Priya Nair", "Peter Ashdown", "Helen Carter", "Joan Whitby"} {
		club.Units = append(club.Units, meeting.NewUnit{ID: id(), Name: name})
	}
	meetings := map[string][]meeting.Body{
		"a board": storytest.CommitteeElection(0)[:1],
		"a club":  {meeting.Created{Setup: club}},
	}
	for name, created := range meetings {
		t.Run(name, func(t *testing.T) {
			s := story.OpenIn(t, lang.English, created)
			for s.M().Phase() != meeting.Ended && s.Presses < 300 {
				step := s.NextStepLine()
				s.Press("f4")
				switch {
				case strings.Contains(step, "Nominate for"):
					s.Press("down", "enter")
				case strings.Contains(step, "Close the meeting"), strings.Contains(step, "Declare the result"):
					s.Press("enter")
				case strings.Contains(step, "Declare elected"):
					s.Press("enter")
				case strings.Contains(s.Screen(), "╭─ Declare the result"):
					s.Press("enter")
				case strings.Contains(step, "Enter the votes"):
					s.Press("5 0 0", "enter", "enter")
				case s.App.Controls().CanSkip():
					s.Skip()
				case strings.Contains(s.Screen(), "╭─"):
					s.Press("esc")
				}
			}
			t.Logf("%d keys, %d letters", s.Presses, s.Letters)
			m := s.M()
			s.Assert(m.Phase() == meeting.Ended, "it is %s", m.Phase())
			for _, election := range m.Elections {
				s.Assert(len(m.Winners(election)) > 0, "nobody is elected as %s", election.Name)
			}
		})
	}
}

func TestNextStep_RefusesEmptyNewMeetingForm(t *testing.T) {
	story.Open(t, nil).Press("enter", "enter", "f4").WantRefused("f4", meeting.ErrEmpty)
}

func TestNextStep_PlusAddsToListAfterPassedNominations(t *testing.T) {
	setup := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Elections = []meeting.NewElection{s.Elections[0], s.Elections[0]}
		s.Elections[1].ID, s.Elections[1].Name = "t9", "Bằng khen"
	})
	nominations := meeting.NewItem{ID: "i9", Name: "Đề cử", Type: meeting.Nomination}
	s := story.Open(t,
		append(setup, meeting.ItemInserted{NewItem: nominations, Before: story.ItemID(2)},
			meeting.ItemBegun{Item: "i9"}))
	s.Press("f4", "f4").WantText(text.DueNominate, "Bằng khen")
	s.Sign("+").Press("thanh tra", "enter", "enter")
	s.Assert(len(s.M().Elections[1].Nominees) == 1, "+ has added to another list")
}
