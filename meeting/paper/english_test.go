package paper_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

func TestMinutes_ClubGolden(t *testing.T) {
	papertest.CheckGolden(t, "english/minutes-of-a-club", paper.Minutes(papertest.ClosedClub(t).M))
}

func TestMinutes_ClubOfOneMember(t *testing.T) {
	h := papertest.NewClub(t, func(s *meeting.Setup) { s.Units = s.Units[:1] }).
		At(19, 30, meeting.UnitsMarked{Units: []meeting.ID{"k"}, Status: meeting.Present},
			meeting.ItemBegun{Item: "roll"}).
		VoteByHands(19, 45, "m1", "That the accounts be approved", 1, 0)
	papertest.CheckGolden(t, "english/minutes-of-one-member", paper.Minutes(h.M))
}

func TestMinutes_ItemThatAsksForQuorum(t *testing.T) {
	h := papertest.NewClub(t, func(s *meeting.Setup) {
		s.Units, s.Items[0].Name = s.Units[:2], "Attendance and quorum"
	}).
		At(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"k", "l"}, Status: meeting.Present}).
		At(19, 30, meeting.ItemBegun{Item: "roll"}, meeting.ItemFinished{Item: "roll"})
	papertest.CheckGolden(t, "english/minutes-with-quorum-item", paper.Minutes(h.M))
}

// TestMinutes_NobodyAttended also covers a rule under which two marks count as
// none, and an office whose name starts with "Election of".
func TestMinutes_NobodyAttended(t *testing.T) {
	h := papertest.NewClub(t, func(s *meeting.Setup) {
		s.Units, s.Elections[1].Name, s.Elections[1].Rule.Both = s.Units[:2], "Election of the Committee",
			tally.BothName
	}).
		At(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"k", "l"}, Status: meeting.Absent}).
		At(19, 30, meeting.ItemBegun{Item: "roll"}, meeting.ItemFinished{Item: "roll"})
	papertest.CheckGolden(t, "english/ballot-paper-of-nobody", paper.Ballots(h.M)[0])
	papertest.CheckGolden(t, "english/minutes-of-nobody", paper.Minutes(h.At(19, 30, meeting.Closed{Draft: true}).M))
}

func TestMinutes_AmericanBoardGolden(t *testing.T) {
	papertest.CheckGolden(t, "english/minutes-of-an-american-board", paper.Minutes(papertest.ClosedAmericanBoard(t).M))
}

// TestMinutes_AmericanCallToOrder covers a chair who is known only by an
// office, with or without an article.
func TestMinutes_AmericanCallToOrder(t *testing.T) {
	h := papertest.ClosedAmericanBoard(t)
	for chair, want := range map[meeting.Person]string{
		{Name: "Ann Lee", Office: "President"}: "Ann Lee",
		{Office: "Vice President"}:             "the Vice President",
		{Office: "The Treasurer"}:              "the Treasurer",
	} {
		h.M.Officers[0].Person = chair
		h.WantMinutes("The meeting was called to order at 6:00 p.m., " + want + " presiding.")
	}
}

func TestMinutes_EnglishPlaceFollowsLabel(t *testing.T) {
	h := papertest.NewClub(t)
	for place, want := range map[string]string{
		"": "", "Teleconference": "|Place: Teleconference", "in the Village Hall": "|Place: in the Village Hall",
	} {
		h.M.Info.Place = place
		got := strings.Join(paper.Minutes(h.M).Subject, "|")
		if got != "held on Tuesday 3 March 2026 at 7.30 pm"+want {
			t.Errorf("%q: %s", place, got)
		}
	}
}

func TestBallots_OneBoxIfMostVotesWin(t *testing.T) {
	papertest.CheckGolden(t, "english/ballot-paper-of-a-club", paper.Ballots(papertest.ClosedClub(t).M)[0])
}

func TestMinutes_ActionFollowsCarriedMotion(t *testing.T) {
	h := papertest.NewClub(t).
		At(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d"}, Status: meeting.Present}).
		At(19, 30, meeting.ItemBegun{Item: "accounts"}).
		VoteByHands(19, 40, "rent", "That the rent be raised", 4, 0).
		At(19, 41, meeting.TaskGiven{
			ID: "task", Decision: "rent", Owner: "Treasurer", With: "Secretary", Due: "2026-04-03",
		})
	text := strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n")
	const want = "\nAction: Treasurer to carry out this decision (with Secretary; due: 3 April 2026).\n"
	if !strings.Contains(text, want) {
		t.Error(text)
	}
}

func TestMinutes_EnglishReopenedNominations(t *testing.T) {
	item := meeting.NewItem{ID: "nominations", Name: "Nominations", Type: meeting.Nomination}
	h := papertest.NewClub(t).At(19, 30, meeting.ItemInserted{NewItem: item, Before: "elections", Planned: true},
		meeting.ItemBegun{Item: item.ID},
		meeting.Nominated{Election: "committee", ID: "na", Unit: "a"},
		meeting.NominationsClosed{Election: "committee"},
		meeting.NominationsReopened{Election: "committee"},
		meeting.Nominated{Election: "committee", ID: "nb", Unit: "b"},
		meeting.NominationsClosed{Election: "committee"})
	papertest.CheckGolden(t, "english/minutes-reopened-nominations",
		paper.Minutes(h.At(19, 30, meeting.Closed{Draft: true}).M))
}
