package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A fullCount is a way to enter the whole of a vote.
type fullCount struct {
	name    string
	meeting []meeting.Body
	script  string
}

func fullCounts() []fullCount {
	const move, contest = "f5 {That a shed be built} f5 ", "f4 {alma} enter {boris} enter f4 f4 "
	ballot := func(id meeting.ID) meeting.RoundOpened {
		rule := story.HandsRule()
		rule.Method = meeting.SecretPapers
		return meeting.RoundOpened{ID: id, Question: "That the " + string(id) + " be painted", Rule: rule}
	}
	combined := ballot("door")
	combined.With = []meeting.RoundOpened{ballot("gate")}

	return []fullCount{
		{"hands", story.Committee(5), move + "{3 1}"},
		{"no count", story.Committee(5), move + "{+}"},
		{"unanimous", story.Committee(5), move + "{100%}"},
		{"consent", story.Committee(5), move + "{consent} f4 +"},
		{"roll call", story.Committee(5), move + "{roll call} f4 + + + + -"},
		{"poll", storytest.MeetingOfFlatOwners(meeting.RoundDown), move + "{poll} f4 *"},
		{"weighted totals", storytest.MeetingOfFlatOwners(meeting.RoundDown), move + "{* 90}"},
		{"election by hands", clubOfTwenty("Chair"), contest + "right f4 {12} enter {8} enter"},
		{"totals", clubOfTwenty("Chair"), contest + "left enter {20} f4 {12} enter {8}"},
		{"ballot papers", story.Counting(5, 5, 3, "a--", "a--", "a--", "a--"), "f4 {1} enter"},
		{"combined", append(story.Committee(5), combined), "f4 {5} f4 " + strings.Repeat("{12} enter ", 5)},
	}
}

func TestDeclare_EveryMethodAsksOnceWithEitherKey(t *testing.T) {
	for _, count := range seeded.Sample(fullCounts()) {
		t.Run(count.name, func(t *testing.T) {
			for _, key := range []string{"enter", "f4"} {
				mirrored := story.OpenMirrored(t, count.meeting, func(o *tui.Options) { o.Lang = lang.English })
				for _, s := range []*story.Story{story.OpenIn(t, lang.English, count.meeting), mirrored} {
					perform(s, count.script)
					s.Press(key).Want(text.DeclareQuestion[lang.English])
					s.Assert(!hasDeclared(s), "%s declares before it asks", key)

					s.Assert(hasDeclared(s.Press(key)), "%s does not declare", key)
					s.WantNot(text.DeclareQuestion[lang.English])
				}
			}
		})
	}
}

func hasDeclared(s *story.Story) bool { return len(s.M().OpenRounds()) < len(s.M().Rounds) }

func TestDeclare_SealedCountBeforeAudienceNeedsCtrlY(t *testing.T) {
	sealed := story.WithSetup(storytest.ThreeWinners(), func(s *meeting.Setup) { s.Elections[0].Rule.Sealed = true })

	s := story.OpenMirrored(t, sealed)
	s.WantNoEvents(func() { s.Press("f4", "f4", "enter") })
	s.Assert(hasDeclared(s.Press("ctrl+y")), "Ctrl+Y does not declare")

	s = story.Open(t, sealed)
	s.Assert(hasDeclared(s.Press("f4", "f4")), "F4 does not declare without an audience")
}

func TestDeclare_HeldKeyNeverAnswers(t *testing.T) {
	for _, key := range []string{"enter", "f4"} {
		s := story.Open(t, story.Begun(5, 5)).WithTimers().Press("f5", "Mua bàn", "f5", "4 1")
		s.Hold(key, 500)
		s.WantText(text.DeclareQuestion)
	}
}

func TestStartForm_DownStaysAmongMethods(t *testing.T) {
	s := inClub(t, "f4 {alma} enter {boris} enter f4 f4 down f4", "Chair")
	s.Assert(s.M().Rounds[0].Method == meeting.ShowOfHands, "the method is %s", s.M().Rounds[0].Method)
}

func TestHandsForm_TakesClicks(t *testing.T) {
	s := inClub(t, "f4 {alma} enter {boris} enter f4 f4 down f4 {8}", "Chair")
	storytest.ClickText(s, "Boris Quill")
	storytest.ClickText(s.Press("12"), "[ F4 Save")
	storytest.ClickText(s, "[ F4 Declare")
	s.Want("1 ELECTED", "✓ Boris Quill")
}
