package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const noQuorumForVote = "No quorum remained for a vote: only 5 of the 12 members could take part."

// withInterests returns h with an interest of its first n members in the running item.
func withInterests(h *storytest.Sitting, n int) *storytest.Sitting {
	for _, id := range storytest.MarkPresent(n).Units {
		h.Record(meeting.InterestDeclared{Unit: id, Item: h.M.RunningItem().ID, Leaves: true})
	}
	return h
}

// boardWithInterests returns a board of twelve, with a quorum of six, in whose first item n have an interest.
func boardWithInterests(t *testing.T, n int) *storytest.Sitting {
	t.Helper()
	return withInterests(preparedBoard(t, "1. Hall", "2. Garden").Begin(1), n)
}

// moveToHire types a motion blind, and saves it.
func moveToHire(s *story.Story) *story.Story { return s.Press("f5", "That we hire the hall", "f4") }

func TestQuorumQuestion_PrecedesMotionAndIsAskedOnce(t *testing.T) {
	t.Parallel()
	s := moveToHire(boardWithInterests(t, 7).Open())
	s.Want("Which quorum applies?", "6 of 12 are needed, and only 5 can vote")
	s.WantNoEvents(func() { s.Press("enter", "f4") })
	s.Restart(inEnglish)

	s.Press("f5", "f4").Want("Which quorum applies?")
	s.Press("ctrl+n", "f4", "3 2", "f4", "enter").WantMinutes("Carried, 3 for, 2 against.")
	moveToHire(s).WantNot("Which quorum applies?")
}

func TestQuorumQuestion_YesStopsVoteAndMinutesSayWhy(t *testing.T) {
	t.Parallel()
	s := moveToHire(boardWithInterests(t, 7).Open()).Press("ctrl+y")
	s.Want("No quorum")
	s.WantMinutes(noQuorumForVote)

	s.Press("esc", "esc", "f4", "f5", "That we mow the lawn", "f4")
	s.Assert(len(s.M().Rounds) == 1 && s.M().Rounds[0].Item == s.M().Items[1].ID, "the next item cannot vote")
}

func TestQuorumQuestion_ReopensAfterUndo(t *testing.T) {
	t.Parallel()
	s := moveToHire(boardWithInterests(t, 7).Open()).Press("ctrl+y", "esc", "esc", "ctrl+z")
	moveToHire(s).Want("Which quorum applies?")
}

func TestQuorumQuestion_PrecedesCloseIfNoVoteWasTried(t *testing.T) {
	t.Parallel()
	confirmed := meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultQuorum}}
	s := boardWithInterests(t, 7).Record(confirmed).Open().Press("f4", "f8")
	s.Want("Which quorum applies?")
	s.Press("ctrl+y", "enter").WantMinutes(noQuorumForVote)
	s.Assert(s.M().Finishing(), "the meeting is not closed")
}

func TestQuorumQuestion_CoversLaterDeparture(t *testing.T) {
	t.Parallel()
	left := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(7)}, Status: meeting.Left}
	s := moveToHire(boardWithInterests(t, 6).Record(left).Open()).Press("ctrl+y")
	s.WantMinutes("A quorum remained: 6 of the other 6 members. Later, no quorum remained for a vote.")
}

func TestQuorumQuestion_SparesQuorumOfAllMembers(t *testing.T) {
	t.Parallel()
	s := moveToHire(boardWithInterests(t, 6).Open())
	s.Assert(len(s.M().Rounds) == 1, "six of twelve cannot move a motion")
}

func TestQuorumQuestion_PrecedesBallot(t *testing.T) {
	t.Parallel()
	s := withInterests(&storytest.Sitting{T: t, M: beforeBallot(t).M()}, 5).Open().Press("f4")
	s.Want("Which quorum applies?")
	storytest.WantText(t, storytest.PrintedMinutes(s.Press("ctrl+y")), "Số còn lại không đủ điều kiện để biểu quyết.")
	s.Assert(len(s.M().Rounds) == 0, "the ballot has opened")
}
