package boxes_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// atResult returns a story in which a motion is open, and the focus is in its Result field.
func atResult(t *testing.T, list string) *story.Story {
	t.Helper()
	return newSitting(t, list, debateItem).open().Press("f5", "Xyz", "f4", "f4")
}

func shows(s *story.Story, words lang.Text) bool {
	return strings.Contains(s.Screen(), words[s.M().Info.Locale.Lang()])
}

// chooseRow selects the given answer to the question "What was decided?", counting from 0.
func chooseRow(s *story.Story, row int) *story.Story {
	for range row + 1 {
		s.Press("down")
	}
	return s
}

// answerNames lists the values of outcomeOf in the order of the answers to "What was decided?".
var answerNames = []string{"carried", "lost", string(meeting.PutOff), "withdrawn", string(meeting.NoDecision)}

func outcomeOf(r *meeting.Round) string {
	switch {
	case r.State != meeting.Declared:
		return string(r.State)
	case r.Carried():
		return "carried"
	}
	return "lost"
}

func TestResult_EveryWordingIsRecorded(t *testing.T) {
	t.Parallel()
	for _, row := range seeded.Sample(tableRows(t, "results.txt")) {
		typed, meant := row[1], strings.Fields(row[2])
		s := typeLines(atResult(t, row[0]), typed)
		if shows(s, text.WhatWasDecided) {
			chooseRow(s, map[string]int{"carried": 0, "lost": 1}[meant[0]]).Press("enter")
		}

		r := s.Declare().M().Rounds[0]
		s.Assert(outcomeOf(r) == meant[0], "%q is recorded as %s", typed, outcomeOf(r))
		s.Assert(len(typedLines(s)) == 0, "%q has become a paragraph", typed)
		if r.Totals != nil && len(meant) > 1 {
			s.Assert(fmt.Sprint(r.Totals.Names[0].Agree) == meant[1], "%q has the votes %+v", typed, r.Totals)
		}
	}
}

func TestResult_ChosenOutcomeKeepsWholeLine(t *testing.T) {
	t.Parallel()
	words := map[string][]string{
		"club":   strings.Fields("deferred to 6 April Gale against by 7 votes 2 not after debate narrowly"),
		"school": strings.Fields("không nhất trí để lại 6 tháng sau với 7 phiếu chờ báo giá 2"),
	}
	for seed := range seeded.SampleSize(uint64(60)) {
		random, list := rand.New(rand.NewPCG(seed, 195)), []string{"club", "school"}[seed%2]
		typed := "Quokka"
		for range 1 + random.IntN(8) {
			typed += " " + words[list][random.IntN(len(words[list]))]
		}

		row, key := int(seed/2)%len(answerNames), []string{"enter", "f4", dialog.YesKey}[random.IntN(3)]
		s := chooseRow(typeLines(atResult(t, list), typed), row).Press(key).Declare()
		r := s.M().Rounds[0]
		s.Assert(outcomeOf(r) == answerNames[row], "%q with answer %d is %s", typed, row, outcomeOf(r))
		s.Assert(r.Totals == nil && len(typedLines(s)) == 0, "%q has left figures or a paragraph", typed)
		storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), typed)
	}
}

func TestResult_RemarkArrivesWhole(t *testing.T) {
	t.Parallel()
	const remark = "The rope was passed round the table"
	for way, keys := range map[string][]string{
		"typing on": {"enter", "It"}, "double Enter": {"enter", "enter", "It"}, "F4 twice": {"f4", "f4"},
		"Tab": {"enter", "tab"}, "last answer": {"enter", "up", "enter"}, "Ctrl+N": {dialog.WriteKey},
	} {
		s := atResult(t, "club").Press(remark).Press(keys...)
		lines := typedLines(s)
		s.Assert(len(lines) == 1 && lines[0] == remark, "after %s, the text is %q", way, lines)
		s.Assert(s.M().Rounds[0].State == meeting.Open, "%s has ended the motion", way)
	}
}

func TestResult_AsksOnlyAboutSentenceThatNamesOutcome(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		list, typed string
		asks        bool
	}{
		{"club", "Motion withdrawn.", true},
		{"club", "The rope is too short.", false},
		{"club", "Was it carried?", false},
		{"school", "Thông qua với đa số áp đảo", true},
		{"school", "Công trình đã hoàn thành.", false},
	} {
		s := typeLines(atResult(t, c.list), c.typed)
		s.Assert(shows(s, text.WhatWasDecided) == c.asks, "whether %q is asked about is not %t", c.typed, c.asks)
		s.Assert((len(typedLines(s)) == 0) == c.asks, "after %q, the text is %q", c.typed, typedLines(s))
	}
}

func TestResult_WaitingLineReturnsAfterRestart(t *testing.T) {
	t.Parallel()
	s := typeLines(atResult(t, "school"), "để lại tháng sau")
	s.Restart()
	r := chooseRow(s, 2).Press("enter").Declare().M().Rounds[0]
	s.Assert(r.State == meeting.PutOff && r.OwnWords() == "để lại tháng sau", "%s: %q", r.State, r.OwnWords())
}

func TestResult_MirroredQuestionQuotesNothing(t *testing.T) {
	t.Parallel()
	s := newSitting(t, "school", debateItem).open()
	s.UseOneScreen()
	typeLines(s.Press("f5", "Xyz", "f4", "f4"), "quokka xin để lại")
	s.Want(text.WhatWasDecided[lang.Vietnamese], text.OnlyRemark[lang.Vietnamese], "Xyz")
	s.WantNot("quokka")
}

func TestResult_LoneFigureWaitsForVotesAgainst(t *testing.T) {
	t.Parallel()
	for key, against := range map[string]int{"6": 6, dialog.YesKey: 0} {
		s := atResult(t, "club").Press("5", "f4", "f4")
		s.Assert(!s.M().Rounds[0].Counted(), "the lone figure is recorded")
		s.Want("Votes not counted: 7")

		s.Press(key)
		if against > 0 {
			s.Press("f4")
		}
		votes := s.M().Rounds[0].Totals.Names[0]
		s.Assert(votes.Agree == 5 && votes.Disagree == against, "after %s, the votes are %+v", key, votes)
	}
}

func TestResult_LoneFigureOutlastsRemarkAndTab(t *testing.T) {
	t.Parallel()
	s := typeLines(atResult(t, "club"), "5", "Somebody coughed.").Press("tab", "f4")
	s.Want("Votes not counted: 7")
	s.Assert(strings.Join(typedLines(s), "|") == "Somebody coughed.", "the text is %q", typedLines(s))
}

func TestMajority_LineIsReadOrStays(t *testing.T) {
	t.Parallel()
	rows := append(seeded.Sample(tableRows(t, "majorities.txt")),
		[]string{"club", "Needs 8 to pass.", "eight-votes", "stays"},
		[]string{"club", "Two thirds are needed today.", ">=2/3", "stays"})
	for _, row := range rows {
		typed, meant := row[1], strings.Fields(row[2])
		s := atResult(t, row[0]).Press("12 0").Answer(text.MajorityLabel, typed).Press("f4")
		s.Assert(len(typedLines(s)) == 0, "%q has become a paragraph", typed)

		r := s.M().Rounds[0]
		if r.Counted() == (row[3] == "stays") {
			t.Errorf("whether %q is read is %t", typed, r.Counted())
		}
		if !r.Counted() {
			s.Want(typed, "! ")
			continue
		}
		var num, den int
		_, err := fmt.Sscanf(strings.TrimLeft(meant[0], ">="), "%d/%d", &num, &den)
		isRight := err == nil && int(r.Rule.Threshold.Num)*den == num*int(r.Rule.Threshold.Den)
		s.Assert(isRight && r.Rule.Strict != strings.HasPrefix(meant[0], ">="), "%q gives %+v", typed, r.Rule)
		s.Assert(len(meant) == 1 || string(r.Rule.Base) == meant[1], "%q has the total %q", typed, r.Rule.Base)
	}
}

func TestWinners_AskAboutBareNameWithFullStop(t *testing.T) {
	t.Parallel()
	for key, isWinner := range map[string]bool{"It": false, dialog.YesKey: true} {
		s := newSitting(t, "club", debateItem).open().Press("shift+f5", "Auditors", "f5")
		typeLines(s, "unanimous", "cyril", "No Objections.").Want("Is this a winner?")

		s.Press(key)
		s.Assert((len(typedLines(s)) == 0) == isWinner, "after %s, the text is %q", key, typedLines(s))
	}
}

func TestNominatedBy_AsksAboutWordsThatMayBeRemark(t *testing.T) {
	t.Parallel()
	const typed = "the staff of the boat house"
	for key, isName := range map[string]bool{dialog.YesKey: true, "f4": false, "It": false} {
		s := newSitting(t, "club", electionItem).open().Press("f4", "cyril", "tab", typed, "enter")
		s.Want("If this is a name, press Ctrl+Y.")

		s.Press(key)
		s.Assert((len(typedLines(s)) == 0) == isName, "after %s, the text is %q", key, typedLines(s))
		if isName {
			nominees := s.M().Elections[0].Nominees
			s.Assert(len(nominees) == 1 && nominees[0].By == typed, "the nominees are %+v", nominees)
		}
	}
}

func TestMajority_RemarkWithoutFullStopArrivesWhole(t *testing.T) {
	t.Parallel()
	const remark = "Chair reminded members of the rule"
	s := atResult(t, "club").Answer(text.MajorityLabel, remark).Press("enter")
	s.Want("That is not a majority")

	s.Press("shift+tab")
	s.Assert(strings.Join(typedLines(s), "|") == remark, "the text is %q", typedLines(s))
}
