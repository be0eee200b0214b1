package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestRoll_OfVoteMarksNobodyAbsentUntilAccepted(t *testing.T) {
	s := typeUnderHeading(t, "Footbridge", "Ayes: Reed, Quill", "Noes: None", "Absent: Gus Pike")
	s.Want(text.RollOffer[lang.English])
	s.Assert(s.M().Present() == boardSize, "a member is absent")

	m := s.Press("f2", "enter", "It passed.", "esc").M()
	s.Assert(m.Present() == boardSize-1, "the accepted line marks nobody")
	storytest.WantText(t, textUnderItem(m, 2), "Absent: Gus Pike", "It passed.")
}

func TestRoll_OfVoteKeepsMemberWhoLeft(t *testing.T) {
	board := preparedBoard(t, "1. Welcome", "2. Footbridge").Begin(1)
	board.Record(meeting.UnitsMarked{Units: []meeting.ID{board.M.Units[6].ID}, Status: meeting.Left})
	s := typeUnderItem(board, 2, "Resolved: that it be mended.", "Absent: Gus Pike").Press("esc")
	s.Assert(s.M().Units[6].Status == meeting.Left, "he is %s", s.M().Units[6].Status)
}

func TestRoll_MirroredStripSaysThatAttendanceIsUnchanged(t *testing.T) {
	s := typeUnderHeading(t, "Footbridge")
	s.UseOneScreen()
	s.Resize(68, 18)
	typeLines(s, []string{"Noes: None", "Absent: Gus Pike"})
	storytest.WantText(t, s.Strip(), "ttendance unchanged", "!Pike")
	s.Assert(s.Press("f2", "enter", "esc").M().Present() == boardSize-1, "the line cannot be accepted")
}

func TestRoll_AbsenceCountsAtOnceOnlyUnderItemForAttendance(t *testing.T) {
	for heading, counts := range map[string]bool{
		"Apologies": true, "Roll call": true, "Footbridge": false, "Members present": false, "Kiểm diện": false,
	} {
		s := typeUnderHeading(t, heading, "Most came.", "Absent: Gus Pike").Press("esc")
		s.Assert((s.M().Present() < boardSize) == counts, "under %q, %d are present", heading, s.M().Present())
		if !counts {
			s.Press("f8", "ctrl+y")
		}
		s.Assert(s.M().Present() == boardSize-1, "under %q, nobody is away", heading)
	}
}

func TestRoll_OfCommitteeAddsNoMember(t *testing.T) {
	for _, roll := range []string{
		"Present: Cleo Vane, Ivy Stone, Jo Ash\n", "Present:\n- Cleo Vane\nIvy Stone\nJo Ash\n\n",
	} {
		s := typeUnderHeading(t, "Hall committee", "It met last week.")
		s.Type(roll)
		s.Want(text.RollOffer[lang.English])
		s.Assert(addedMembers(s.Press("esc")) == "", "%q adds %s", roll, addedMembers(s))
		storytest.WantText(t, textUnderItem(s.M(), 2), "Cleo Vane", "Ivy Stone", "Jo Ash")
	}
}

func TestRoll_WholeListAddsNewMember(t *testing.T) {
	board := preparedBoard(t, "1. Welcome", "2. Membership")
	names := slice.Map(board.M.Units, func(u *meeting.Unit) string { return u.Name })

	s := typeUnderItem(board, 2)
	s.Type("Present:\n- Ivy Stone\n" + strings.Join(names, "\n") + "\n\n")
	s.Press("esc", "f8", "ctrl+y")
	s.Assert(addedMembers(s) == "Ivy Stone" && s.M().Present() == boardSize+1, "the roll adds %q", addedMembers(s))
}
