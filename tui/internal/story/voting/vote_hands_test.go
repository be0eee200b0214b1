package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// typeHandCount moves a motion that needs more than half of base, and types its hands.
func typeHandCount(t *testing.T, members int, base tally.Base, typed string) *story.Story {
	t.Helper()
	s := story.Open(t, story.Begun(members, members)).Press("f5", "Tăng gấp đôi hội phí")
	s.Answer(text.BaseLabel, text.Bases[base][lang.Vietnamese]).Press("ctrl+s").Type(typed)
	return s
}

// savedVotes returns the saved totals of the first motion.
func savedVotes(s *story.Story) tally.Votes {
	s.T.Helper()
	r := s.M().Rounds[0]
	s.Assert(r.Totals != nil, "no votes are recorded")
	return r.Totals.Names[0]
}

// Six of thirteen vote in favour. That carries the motion only if at most five
// vote against, so the form asks for that number.
func TestHands_AsksForVotesAgainstIfDecisive(t *testing.T) {
	s := typeHandCount(t, 13, tally.Cast, "6/13")
	s.WantWrapped(text.HeardAsked.In(lang.Vietnamese, 7))
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.WantWrapped(text.AgainstAsk[lang.Vietnamese])
	s.Press("ctrl+u", "6 55")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Press("backspace") // corrects the refused 55
	s.WantWrapped(text.HeardNone[lang.Vietnamese])
	s.Press("ctrl+s")
	s.Assert(savedVotes(s) == tally.Votes{Agree: 6, Disagree: 5, None: 2}, "the votes are %+v", savedVotes(s))
	s.Declare()
	s.WantText(text.MotionCarried)
	s.WantMinutes("Đồng ý: 06; không đồng ý: 05.")
}

func TestHands_AsteriskCountsRestAsAgainst(t *testing.T) {
	s := typeHandCount(t, 13, tally.Cast, "6")
	s.Type(" *")
	s.WantWrapped(text.HeardDisagree.In(lang.Vietnamese, 7))
	s.Press("ctrl+s")
	s.Assert(savedVotes(s) == tally.Votes{Agree: 6, Disagree: 7, Computed: tally.Disagree},
		"the votes are %+v", savedVotes(s))
	s.Declare()
	s.WantText(text.MotionLost)
	s.Want("Không đồng ý 7, không ý kiến 0. Còn lại không")
	s.WantMinutes("Số không đồng ý là số còn lại, không đếm riêng.")
}

// If the remaining votes cannot change the result, the form does not ask for
// them. They are reported as not counted, not as abstentions.
func TestHands_UncountedAreNotAbstentions(t *testing.T) {
	s := typeHandCount(t, 13, tally.Cast, "11/13")
	s.WantWrapped(text.HeardUncounted.In(lang.Vietnamese, 11, 2))
	s.Press("ctrl+s")
	s.Assert(savedVotes(s) == tally.Votes{Agree: 11, Uncounted: 2}, "the votes are %+v", savedVotes(s))
	p, _ := s.App.RoomPicture()
	s.Assert(strings.HasSuffix(p.String(), "\n11/13 đơn vị đồng ý"), "the room view shows\n%s", p)
	s.Declare()
	s.WantText(text.OthersUncounted, 2)
	s.WantText(text.MotionCarried)
	s.WantNot("%")
	s.WantRoom("decided", "Đã thông qua", "11/13 đơn vị đồng ý")
	s.WantMinutes("Đồng ý: 11; không đếm: 02. Hội nghị thông qua.")
	s.Press("f3")
	s.Want("11 đồng ý, không đếm 2")
}

// If a candidate passes without the other votes being counted, the number of
// votes needed is unknown and must not appear as 0.
func TestHands_NoThresholdShownIfUncounted(t *testing.T) {
	s := story.Open(t,
		append(story.WithRule(func(r *meeting.Rule) { r.Method, r.Base, r.Marks = meeting.ShowOfHands, tally.Cast, 0 }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
	s.Show(ui.VoteScreen).Press("enter", "enter")
	s.Fill("4", "2 1", "0 5")
	s.Press("esc", "ctrl+r")
	s.WantText(text.OthersUncounted, 1)
	s.Press("down").Want("Cần 2.")
	s.WantNot("Cần 0.")
}

// English minutes must not say "nem. con." if uncounted members may have voted
// against.
func TestHands_UncountedIsNotNemCon(t *testing.T) {
	s := story.Open(t, story.Committee(5))
	for i, typed := range []string{"4/5", "* 1", "4 0 1"} {
		s.Press("f5")
		s.Fill("That the " + []string{"fee", "rent", "fine"}[i] + " be doubled")
		s.CountHands(typed)
	}
	s.WantMinutes("Carried, 4 for, the others not counted.",
		"Carried, 4 for, 1 against. The votes for were not counted but taken as the remainder.",
		"Carried nem. con.")
}

// Six votes of thirteen present lose the motion, however the others voted.
func TestHands_LostWithoutCountingTheRest(t *testing.T) {
	s := typeHandCount(t, 13, tally.Present, "6/13")
	s.WantWrapped(text.HeardUncounted.In(lang.Vietnamese, 6, 7))
	s.Press("ctrl+s")
	s.Declare()
	s.WantText(text.MotionLost)
	s.WantMinutes("Đồng ý: 06; không đếm: 07. Cần trên 1/2 tổng số 13", "Được 06 (46,15%). Hội nghị không thông qua.")
}

func TestHands_UnstatedRemainderStaysInTotals(t *testing.T) {
	s := typeHandCount(t, 13, tally.Present, "9 3")
	s.WantWrapped(text.HeardNone[lang.Vietnamese])
	s.Press("ctrl+s")
	s.Assert(savedVotes(s) == tally.Votes{Agree: 9, Disagree: 3, None: 1}, "the votes are %+v", savedVotes(s))
}

// Once the room has seen the hands, the motion cannot simply be withdrawn. The
// vote is voided with a reason, and the minutes give the count.
func TestHands_CountedMotionIsVoidedNotWithdrawn(t *testing.T) {
	s := typeHandCount(t, 6, tally.Present, "2 4")
	s.Press("ctrl+s", "esc").Choose(text.VoteStop)
	s.WantText(text.VotedHint)
	s.WantNot(text.MotionEnds[meeting.Dropped][lang.Vietnamese])
	s.WantRefused("ctrl+s", meeting.ErrReason)
	s.Press("Người đề xuất rút", "ctrl+s")
	s.Assert(s.M().Rounds[0].State == meeting.Void, "the motion is %s", s.M().Rounds[0].State)
	s.WantMinutes("Người đề xuất rút. Trước đó đã đếm: đồng ý: 02; không đồng ý: 04; không ý kiến: 0.")
}

// Like a digit, an asterisk opens the form for the votes and becomes its first
// character.
func TestHands_TypingOpensForm(t *testing.T) {
	for typed, want := range map[string]tally.Votes{
		"* 2": {Agree: 7, Disagree: 2, Computed: tally.Agree},
		"5 4": {Agree: 5, Disagree: 4},
	} {
		s := story.Open(t, story.Begun(9, 9)).Press("f5", "Tăng gấp đôi hội phí", "ctrl+s")
		s.Type(typed)
		s.Press("ctrl+s")
		s.Assert(savedVotes(s) == want, "%s is %+v", typed, savedVotes(s))
	}
}

func TestHands_UndoClearsResult(t *testing.T) {
	s := typeHandCount(t, 9, tally.Present, "7 2")
	s.Press("ctrl+s")
	s.WantText(text.MotionCarried)
	s.Press("esc", "ctrl+z")
	s.WantText(text.CueHands)
	s.WantNot(text.MotionLost[lang.Vietnamese])
}

func TestHands_AsteriskCountsRestAsInFavour(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5")
	s.Fill("Thông qua chương trình")
	s.Press("enter")
	s.Fill("* 1 1")
	got := s.M().Rounds[0].Totals.Names[0]
	s.Assert(got == tally.Votes{Agree: 3, Disagree: 1, None: 1, Computed: tally.Agree}, "the votes are %+v", got)
	s.Declare()
	s.Want("Còn lại đồng ý.")
	s.WantMinutes("Số đồng ý là số còn lại, không đếm riêng.")
}

func TestHands_ConciseMinutesExplainFigureFoundBySubtraction(t *testing.T) {
	for votes, want := range map[string]bool{"5": false, "*": false, "* 1": true, "* 0 1": true} {
		bodies := append(story.Begun(5, 5), meeting.MinutesStyleSet{Style: meeting.ConciseMinutes})
		s := story.Open(t, bodies).Press("f5")
		s.Fill("Thông qua chương trình")
		s.CountHands(votes)
		s.WantMinutes("tán thành")
		got := strings.Contains(s.MinutesText(), "không đếm riêng")
		s.Assert(got == want, "after %q, the minutes are:\n%s", votes, s.MinutesText())
	}
}
