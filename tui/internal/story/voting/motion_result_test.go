package voting_test

import (
	"regexp"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// inClub starts the program on clubOfTwenty, and performs script.
func inClub(t *testing.T, script string, posts ...string) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, clubOfTwenty(posts...))
	perform(s, script)
	return s
}

func wantNotPrinted(s *story.Story, words string) {
	s.T.Helper()
	s.Assert(!strings.Contains(storytest.PrintedMinutes(s), words), "%q is in\n%s", words, storytest.PrintedMinutes(s))
}

func TestMotion_IsPrintedOnceAboveItsDebate(t *testing.T) {
	for result, outcome := range map[string]string{
		"{12 8 0} f4": "was carried, 12 for", "= enter": "was agreed.", "{postponed} enter": "was postponed.",
	} {
		s := inClub(t, moveMotion+"f4 {Eva offers 20 - 30 planks.} enter f4 "+result).Declare()
		before, after, found := strings.Cut(storytest.PrintedMinutes(s), "Eva offers 20 - 30 planks.")
		s.Assert(found && strings.Contains(before, "shed be built. Proposed by Alma"), "the debate follows %s", before)
		s.Assert(strings.Contains(after, outcome) && !strings.Contains(after, "Proposed"), "it precedes %s", after)
	}
}

func TestMotion_IsDebatedBeforeRememberedRollCall(t *testing.T) {
	s, room := story.OpenWithRoom(t, story.Begun(3, 3))
	perform(s, "f5 {Mua bàn} enter {goi ten} f4 + + + f4 enter f5 {Mua ghế} f4")
	s.Assert(room().Sentence == "Mua ghế" && room().Details == nil, "the room sees %s", room())
	perform(s, "f4 f4 +")
	s.Assert(len(s.M().Rounds[1].Votes) == 1, "the roll call was not proposed")
	perform(s, "ctrl+z ctrl+z {2 1} f4 enter")
	r := s.M().Rounds[1]
	s.Assert(r.Carried() && r.Method == meeting.ShowOfHands, "the vote is %s, by %s", r.State, r.Method)
}

func TestResult_ReadsOutcomes(t *testing.T) {
	for typed, want := range map[string]meeting.Statement{
		"thoo\b\bông qua":    {Word: meeting.WordCarried}, // as Telex sends it
		"khong thong qua":    {Word: meeting.WordLost},
		"thống nhất":         {Word: meeting.WordAgreed},
		"nhất trí thông qua": {Word: meeting.WordCarried, Assent: meeting.Unanimous},
		"- nhat tri":         {}, // a bullet makes it text
		"-nhat tri":          {Word: meeting.WordLost, Assent: meeting.Unanimous},
		"thong":              {},
		"không nhất trí":     {},
		"- Ông Na nói":       {},
	} {
		s := story.OpenMirrored(t, story.Begun(5, 5))
		perform(s, "f5 {Mua bàn} f5 {"+strings.ReplaceAll(typed, "\b", "} backspace {")+"} enter enter")
		var got meeting.Statement
		for _, r := range s.M().Rounds {
			got = *r.Stated
		}
		s.Assert(got == want, "%q gives %+v, want %+v", typed, got, want)
	}
}

func TestResult_MovesStraySentenceToMinutes(t *testing.T) {
	wantPrinted(inClub(t, moveMotion+"f4 {20 planks will do.} ctrl+n esc"), "20 planks will do.")
}

func TestResult_LeavesUncountedAbstentionsUnstated(t *testing.T) {
	for script, want := range map[string]string{
		"{4 1} f4 enter": "Carried, 4 for, 1 against.", "{4 0} f4 enter": "Carried, 4 for, none against.",
		"right f4 + + + + - ctrl+r enter ctrl+y": "4 for, 1 against, 15 present but not voting",
	} {
		s := inClub(t, moveMotion+"enter "+script)
		wantPrinted(s, want)
		wantNotPrinted(s, "bstain")
		n := s.M().Rounds[0].Verdict.Names[0]
		s.Assert(n.Agree+n.Disagree+n.None == 20, "the verdict is %+v", n)
	}
}

func TestResult_CorrectsOutcomeToFiguresAndBack(t *testing.T) {
	for _, moved := range []string{"enter", "f4"} {
		s := inClub(t, moveMotion+moved+" + enter").Declare()
		for _, step := range [][2]string{
			{"4 1", "Carried, 4 for, 1 against."}, {"4 1 15", "1 against, 15 abstaining."}, {"+", "Quill. Carried"},
		} {
			perform(s, "ctrl+k enter {"+step[0]+"} f4 enter")
			wantPrinted(s, step[1])
		}
	}
}

func TestResult_KeepsSpecialMajorityOfOutcome(t *testing.T) {
	s := inClub(t, moveMotion+"enter +")
	storytest.FocusField(s, "To pass")
	perform(s, "{2/3} f4 enter")
	wantPrinted(s, "Carried. Needed: ")
	s.Assert(len(s.Press("ctrl+z").M().Rounds) == 0, "one undo left the motion")
}

func TestLastMinutes_AreApprovedOnce(t *testing.T) {
	bodies := story.WithSetup(clubOfTwenty(), func(s *meeting.Setup) {
		s.Items[3].Type, s.Items[3].Name = meeting.LastTime, "Approval of minutes"
	})
	for _, script := range []string{"f4 + f4", "f5 f5 + f4"} {
		s := story.OpenIn(t, lang.English, bodies)
		s.WantNoEvents(func() { perform(s, script) })
		next := due.Steps(s.Press("enter").M())[0]
		s.Assert(next.Leaves(), "after %s, the next step is %s", script, next.Duty)
	}
}

func TestResult_F4AsksBeforeWithdrawing(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 {Dev objects.} f4")
	for _, word := range []string{"by", "with"} {
		s.WantNoEvents(func() { s.Press("ctrl+u", word, "enter") })
	}
	s.WantNoEvents(func() { s.Press("ctrl+u", "withdrawn", "f4").Want(s.M().Rounds[0].Subject) })
	s.Press("enter").WantMinutes("The motion was withdrawn.")
}

func TestDebate_IsFollowedByResult(t *testing.T) {
	t.Parallel()
	inClub(t, moveMotion+"f4 {Dev objects.} f4 {passed} f4 f4").WantMinutes("MOTION: That", "The motion was carried.")
}

func TestRollCall_F4AndEnterCastNoVote(t *testing.T) {
	t.Parallel()
	r := inClub(t, moveMotion+"enter right f4 + - f4 ctrl+y").M().Rounds[0]
	if len(r.Votes) != 2 || r.State != meeting.Declared {
		t.Errorf("the roll call is %s with %d answers, want declared with 2", r.State, len(r.Votes))
	}
}

func TestSignedMinutes_KeepFiguresOfTheirRelease(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 {Dev objects.} f4 right enter + + - f4 ctrl+y f8 enter")
	var bodies []meeting.Body
	for _, e := range s.Backend.Records[story.MeetingID] {
		b, err := meeting.DecodeBody(e)
		s.Assert(err == nil, "%v", err)
		bodies = append(bodies, b)
	}
	signed := func(b meeting.MinutesSigned) *story.Story { return story.OpenIn(t, lang.English, append(bodies, b)) }
	signed(meeting.MinutesSigned{}).WantMinutes("Dev objects. The motion was carried", "17 abstaining")
	signed(s.M().Sign()).WantMinutes("Dev objects. The motion was carried", "17 present but not voting")
}

func TestAmendment_HasItsDebateBeforeItsResult(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 {It leaks.}")
	s.Find("propose an amendment")
	perform(s, "{That a hut be built} f4 {Huts last.} f4 {12 8} f4 enter {Soon.} f4 {20} f4 enter")
	order := regexp.MustCompile(
		"MOTION.*It leaks.*AMENDMENT[^,]*Huts last.*The amendment was carried, 12 for.*Soon.*The motion was carried")
	s.Assert(order.MatchString(storytest.PrintedMinutes(s)), "the minutes are %s", storytest.PrintedMinutes(s))
}

func TestAmendment_IsUndoneWithOneKey(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 {It leaks.} esc ctrl+e {That a hut be built} f4 ctrl+z")
	s.Assert(len(s.M().Rounds) == 1, "there are %d votes", len(s.M().Rounds))
}

func TestResult_ExplainsFiguresThatItCannotRead(t *testing.T) {
	t.Parallel()
	inClub(t, moveMotion+"f5 {80%}").Want("80%”")
}

func TestMajority_AcceptsWordsOfDocuments(t *testing.T) {
	t.Parallel()
	for typed, denominator := range map[string]int{"Two-thirds": 3, "at least two thirds": 3, "ít nhất 3/4": 4} {
		s := inClub(t, moveMotion).Answer(text.MajorityLabel, typed).Press("f4")
		rule := s.M().Rounds[0].Rule
		s.Assert(int(rule.Threshold.Den) == denominator && !rule.Strict, "%q gives %+v", typed, rule)
	}
}

// withDebatedAmendment returns a meeting that has just carried an amendment after a debate.
func withDebatedAmendment(t *testing.T) *story.Story {
	t.Helper()
	s := inClub(t, moveMotion+"f4 {It leaks.}")
	s.Find("propose an amendment")
	perform(s, "{That a hut be built} f4 {Huts last.} f4 {12 8} f4 enter")
	return s
}

func TestAmendment_CanBeFollowedByAnother(t *testing.T) {
	t.Parallel()
	s := withDebatedAmendment(t).Choose(text.AmendmentOpen).Press("That a barn be built", "f4")
	s.Assert(len(s.M().Rounds) == 3, "there are %d votes", len(s.M().Rounds))
}

func TestAmendment_TakesMoreDebateAfterUndo(t *testing.T) {
	t.Parallel()
	s := withDebatedAmendment(t).Press("esc", "ctrl+z", "Barns too.", "f4", "enter")
	_, after, found := strings.Cut(storytest.PrintedMinutes(s), "Barns too.")
	s.Assert(found && strings.Contains(after, "The amendment was carried"), "the debate precedes %s", after)
}

func TestAmendment_CorrectedResultFollowsOwnWords(t *testing.T) {
	t.Parallel()
	s := withDebatedAmendment(t).Press("ctrl+f", "The amendment was", "esc")
	s.Press("end", " Hooray.").Choose(text.CorrectThis)
	s.Press("figures", "enter", "11 9 0", "enter", "enter", "Misheard", "enter")
	s.WantMinutes("Hooray.", "The record now says:", "The amendment was carried, 11 for")
}

func TestRollCall_ResumesAtSameCandidateAfterRestart(t *testing.T) {
	t.Parallel()
	bodies := append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.RollCallVote }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward})
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter", "right", "enter")
	s.Restart()
	r := s.Press("enter").M().Round("r1")
	s.Assert(r.UnansweredOn(0) == 5 && r.UnansweredOn(1) == 3, "the second answer went to another candidate")
}
