package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
)

func TestAllInFavour_IsResultOnceConfirmed(t *testing.T) {
	s := typeLines(atVotes(t, motionSitting(t, lang.English)), "All in favour").Declare()
	s.Assert(lastRound(s).Carried(), "the motion is %s", lastRound(s).State)
	wantTyped(s)
}

func TestAllInFavour_IsMinutedIfFiguresFollow(t *testing.T) {
	s := typeLines(atVotes(t, motionSitting(t, lang.English)), "All in favour", "3 9")
	wantHands(s, "3 9 0")
	wantTyped(s, "All in favour")
}

func TestAllInFavour_IsMinutedIfSentencesFollow(t *testing.T) {
	for _, call := range []string{"All in favour", "In favour"} {
		lines := []string{call, "Against", "The motion was lost."}
		s := typeLines(atVotes(t, motionSitting(t, lang.English)), lines...)
		wantNoResult(s.Press("f4", "f4"))
		wantTyped(s, lines...)
	}
}

func TestAllInFavour_ElectsNobody(t *testing.T) {
	h := withOpenVote(electionSitting(t, lang.English), meeting.ShowOfHands, 1, 1)
	s := typeLines(atVotes(t, h), "All in favour")
	wantNoResult(s.Press("f4"))
	wantTyped(s, "All in favour")
}

func TestUnconfirmedResult_SurvivesRestart(t *testing.T) {
	h := motionSitting(t, lang.English)
	for want, keys := range map[string][]string{
		"Carried.":           {"Carried.", "enter"},
		"Lost.":              {"Lost.", "enter", "// ask Ben"},
		"Ben left.":          {"Ben left. // he was ill"},
		"All in favour":      {"All in favour", "enter"},
		"Carried. Ben left.": {"Carried.", "enter", "Ben left."},
	} {
		s := atVotes(t, h).Press(keys...)
		s.Restart()
		if strings.Contains(keys[len(keys)-1], "//") {
			s.Press("esc") // the note is not continued
		}
		wantTyped(s.Press("enter"), want)
		wantNoResult(s)
	}
}

func TestConfirmedResult_LeavesNoLineAfterRestart(t *testing.T) {
	s := typeLines(atVotes(t, motionSitting(t, lang.English)), "Carried.").Declare()
	s.Restart()
	wantTyped(typeLines(s, "Ben left.").Press("esc"), "Ben left.")
}
