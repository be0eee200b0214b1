package console_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// atNominations returns a meeting of the given type, with five members present, that
// has reached its item for nominations. It returns nil if the type has no such item.
func atNominations(meetingType meeting.Template) []meeting.Body {
	n := 0
	setup := meetingType.For("Riverside").Setup(2020, story.StartTime, func() meeting.ID {
		n++
		return meeting.ID(fmt.Sprint("t", n))
	})
	at := slices.IndexFunc(setup.Items, func(it meeting.NewItem) bool { return it.Type == meeting.Nomination })
	if at < 0 {
		return nil
	}
	setup.Units = story.Conference(5).Units
	return []meeting.Body{
		meeting.Created{Setup: setup},
		storytest.MarkPresent(5),
		meeting.ItemBegun{Item: setup.Items[at].ID},
	}
}

func TestNextStep_TakesNominationsUnderTheirItemInEveryMeetingType(t *testing.T) {
	t.Parallel()
	for _, language := range meeting.Languages() {
		for _, meetingType := range meeting.TemplatesOf(language, nil) {
			bodies := atNominations(meetingType)
			if bodies == nil {
				continue
			}
			t.Run(fmt.Sprint(language, "/", meetingType.Key), func(t *testing.T) {
				s := story.OpenIn(t, lang.English, bodies)
				item := s.M().RunningItem().ID
				for _, election := range s.M().Elections {
					storytest.WantStep(s, lang.English, text.DueNominate, election.Name)
					s.Press("f4", "down", "enter", "f4")
					closedIn := s.M().Election(election.ID).ClosedIn
					s.Assert(closedIn == item, "nominations for %s closed under %q", election.Name, closedIn)
				}
				s.WantNot("F4  Nominate", "F4  Open the vote")
			})
		}
	}
}

func TestNextStep_TakesOnlyNominationsThatItemNames(t *testing.T) {
	item := meeting.NewItem{ID: "i9", Name: "Nominations for Vice-Chair", Type: meeting.Nomination}
	bodies := storytest.CommitteeElection(0)
	s := story.OpenIn(t, lang.English, append(bodies[:len(bodies)-1],
		meeting.ItemInserted{NewItem: item, Before: story.ItemID(3)}, meeting.ItemBegun{Item: item.ID}))
	s.Want("F4  Nominate for Vice-Chair")
	s.Press("f4", "enter", "enter", "f4").Want("F4  Start item")
}

// The list is typed without F4 and left with Esc, which skips the step that asks for
// another name. The vote is held under its own item, or out of turn.
func TestNextStep_TakesNominationsAgainAfterVotersReopenThem(t *testing.T) {
	for _, item := range []int{3, 2} {
		bodies := story.WithSetup(storytest.CommitteeElection(0), func(s *meeting.Setup) {
			s.Elections[0].Rule.Nobody, s.Items[1].Type, s.Items[1].Name = meeting.Reopen, meeting.Other, "Plans"
		})
		s := story.OpenIn(t, lang.English, append(bodies[:len(bodies)-1], meeting.ItemBegun{Item: story.ItemID(item)}))
		s.Show(ui.NominationsScreen).Sign("+").Press("down", "enter", "down", "down", "enter", "esc", "space")
		s.IssuePapers("5")
		s.EnterPapers("3", "3", "3", "1", "2")
		s.Press("f4", "enter").Want("F4  Nominate another: Chair")
		s.Press("f4", "down", "down", "down", "enter").Want("F4  Close nominations")
		s.Press("f4").Want("F4  Vote again: Chair")
	}
}

func TestNextStep_AsksForNamesAfterListIsReopened(t *testing.T) {
	bodies := storytest.CommitteeElection(0)
	s := story.OpenIn(t, lang.English, append(bodies[:len(bodies)-1], meeting.ItemBegun{Item: story.ItemID(3)}))
	s.Press("f4", "down", "enter", "f4", "space").Want("F4  Nominate another: Chair")
}

// withoutMemberList returns a meeting without members that has reached the election of
// its chair.
func withoutMemberList() []meeting.Body {
	created := story.WithSetup(storytest.CommitteeElection(0)[:1], func(s *meeting.Setup) { s.Units = nil })
	return append(created, meeting.ItemBegun{Item: story.ItemID(3)})
}

func TestNextStep_LeavesNominationsWithoutMemberList(t *testing.T) {
	counted := meeting.AttendanceCounted{Members: 9, Present: 9}
	s := story.OpenIn(t, lang.English, append(withoutMemberList(), counted))
	s.Press("f4", "Amy Ash", "f4", "Cai Cedar", "f4")
	s.Want("F4  Close nominations")
	s.Press("f4").Want("F4  Open the vote on Chair")
}

func TestNextStep_AsksForTotalThatVoteNeeds(t *testing.T) {
	s := story.OpenIn(t, lang.English, slices.Concat(withoutMemberList(), []meeting.Body{
		meeting.AttendanceCounted{Present: 9},
		meeting.Nominated{Election: story.MinistryAward, ID: "x1", Name: "Amy Ash"},
		meeting.Nominated{Election: story.MinistryAward, ID: "x2", Name: "Cai Cedar"},
		meeting.NominationsClosed{Election: story.MinistryAward},
	}))
	storytest.WantStep(s, lang.English, text.DueHeadCount)
}

func TestNextStep_AsksForTellersThatVoteNeeds(t *testing.T) {
	s := story.Open(t, append(story.Nominated(5, 5, 3), meeting.OfficerRemoved{Officer: "o2"}))
	storytest.WantStep(s, lang.Vietnamese, text.DueTellers)
	s.Press("f4", "Lê Thị Lan", "f4", "f4")
	storytest.WantStep(s, lang.Vietnamese, text.DueVote, "Cờ thi đua Ngành")
}

// A consensus cannot choose two of three names, so the start form leaves it out.
func TestNextStep_OffersAnotherMethodIfRuleCannotDecide(t *testing.T) {
	s := story.Open(t, story.WithSetup(story.Nominated(5, 5, 3), func(s *meeting.Setup) {
		s.Elections[0].Rule.Method = meeting.Consensus
	}))
	s.Press("f4", "f4")
	s.Assert(s.M().Rounds[0].Method == meeting.SecretPapers, "the vote is %+v", s.M().Rounds[0])
}

func TestNextStep_OffersElectionThatAgendaLacks(t *testing.T) {
	bodies := story.WithSetup(storytest.CommitteeElection(2), func(s *meeting.Setup) { s.Items = s.Items[:1] })
	story.OpenIn(t, lang.English, bodies).Want("F4  Open the vote on Chair")
}

func TestNextStep_NamesEachWinnerThatItRevealsThenSettlesSeats(t *testing.T) {
	threeSeats := story.WithSetup(story.Counting(5, 5, 4, "aa--", "aa--", "aa--", "aa--", "aa--"),
		func(s *meeting.Setup) { s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 3, 3 })
	s := story.Open(t, threeSeats).UseSecondScreen()
	s.Press("f4", "enter", "f4").Want("F4  " + name.Capitalise(text.ReadNext.In(lang.Vietnamese, 2)))
	s.Press("space").Want("F4  " + name.Capitalise(text.ReadNext.In(lang.Vietnamese, 2))) // the table is shown
	s.Press("f4").Want("F4  " + name.Capitalise(text.ReadAll[lang.Vietnamese]))
	s.Press("f4")
	storytest.WantStep(s, lang.Vietnamese, text.DueSeats, "Cờ thi đua Ngành")
	s.Press("f4").Want(name.Capitalise(text.RoundAgain[lang.Vietnamese]))
	s.Want(name.Capitalise(text.SettleUnfilled[lang.Vietnamese]) + ": ")
}

func TestUndo_TakesBackEventRecordedWhileWinnersAreRevealed(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4, "aa--", "aa--", "aa--", "aa--", "aa--"))
	s.Press("f4", "enter", "enter", "f6", "Sai giờ khai mạc", "tab", "Ghi nhầm", "tab", "Chủ trì", "f4")
	s.Assert(len(s.M().FormalCorrections) == 1, "the correction was not recorded")
	s.Press("ctrl+z")
	s.Assert(len(s.M().FormalCorrections) == 0, "Ctrl+Z hid a winner instead of undoing the correction")
}
