package tui_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// voting is where three stand, and a vote on them is open that is counted by a method.
func voting(method meeting.Method) []meeting.Body {
	bodies := story.Ruled(func(r *meeting.Rule) { r.Method, r.Quota = method, 3 })
	return append(bodies, meeting.RoundOpened{ID: "r1", Title: story.Ministry})
}

// The guests and the officers have a list of their own on the screen where F4 marks the members.
func TestAllAreMarkedFromEveryPartOfTheAttendance(t *testing.T) {
	s := story.On(t, append(story.Created(5), meeting.ItemBegun{Item: story.Item(1)}))
	s.Press("2", "left", "1", "f4")
	s.Part("Đơn vị")
	s.Press("left", "f4")
	s.Part("Đơn vị")
	s.That(s.M().Present() == 5, "%d are present", s.M().Present())
}

// What somebody in the hall says is no step that follows by itself: the key tells how it is entered.
func TestTheNextStepVotesForNobody(t *testing.T) {
	s := story.On(t, voting(meeting.RollCallVote)).Press("5", "enter")
	s.Unchanged(func() { s.Press("f4", "f4") })
	s.Says(text.RollWait, story.UnitNames[0])
	s.Press("enter", "f4")
	s.Says(text.RollWait, story.UnitNames[1])

	s = story.On(t, voting(meeting.Consensus)).Press("5", "enter")
	s.Unchanged(func() { s.Press("f4", "f4") })
	s.Says(text.AskWait)
	s.Press("enter", "f4")
	s.Says(text.DeclareQuestion)
}

// A vote in which nobody is left, or for which no papers were given out, is mended or given up.
func TestAVoteWithoutVotersIsNoDeadEnd(t *testing.T) {
	for method, asks := range map[meeting.Method]lang.Text{meeting.RollCallVote: text.Reason, meeting.SecretPapers: text.IssuedLabel} {
		s := story.On(t, append(voting(method), meeting.UnitsMarked{Units: there(5).Units, Status: meeting.Left})).
			Press("5", "enter", "f4", "ctrl+s", "f4")
		s.Says(asks)
	}
}

// One paper more than were issued is entered, or its marks are taken off, before there is a result.
func TestAPaperInHandComesBeforeTheResult(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-")).Press("5", "enter", "1", "enter")
	s.Want("F4  Kiểm phiếu")
	s.Press("f4", "enter")
	s.That(len(s.M().Rounds[0].Papers) == 6, "%d papers are entered", len(s.M().Rounds[0].Papers))
}

// An earlier paper that is only looked at is left for the next one; one that is put right is not lost, and nothing is declared over it.
func TestTheNextStepKeepsACorrection(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 2, "a-", "a-", "a-")).Press("5", "enter", "pgup", "f4")
	s.Says(text.PaperMark, 4)
	s.Enter("1", "1")
	s.Press("pgup", "2")
	s.Want("F4  Kiểm phiếu")
	s.Press("ctrl+r")
	s.Refuses("enter", text.ErrHalfMarked, 5)
	s.Press("esc", "f4")
	s.Fill("đọc nhầm")
	s.That(len(s.M().Rounds[0].Papers[4].Marks) == 2 && s.M().Rounds[0].Papers[4].Marks[1] == story.Marks("a")[0],
		"it is %v", s.M().Rounds[0].Papers[4])
	s.Want("F4  Công bố kết quả")
}
