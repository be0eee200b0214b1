package console_test

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A helpPlace is a place in an open meeting from which the secretary presses F1.
type helpPlace struct {
	name   string
	bodies []meeting.Body
	keys   string
}

func helpPlaces() []helpPlace {
	return []helpPlace{
		{"editor", story.Begun(5, 5), "space"},
		{"agenda", story.Begun(5, 5), ""},
		{"count", story.Counting(5, 5, 3), "f4"},
		{"roll call", storytest.OpenMotionBy(meeting.RollCallVote), "5 end enter"},
		{"result", storytest.OpenMotionBy(meeting.ShowOfHands), "5 end enter enter"},
		{"picker", storytest.OpenNominations(1), "4 +"},
		{"question", story.Begun(5, 5), "f8"},
	}
}

func (p helpPlace) open(t *testing.T) *story.Story {
	return story.OpenMirrored(t, p.bodies).Press(story.Keys(p.keys)...)
}

func TestHelp_OpensHandbookAtTypedHeading(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Press("f1")
	for _, heading := range []string{"Two candidates are tied", "Letterhead", "Cumulative voting"} {
		s.WantNoEvents(func() { s.Press(strings.ToLower(heading), "enter") })

		_, page, _ := strings.Cut(s.Screen(), "Handbook ·")
		_, page, _ = strings.Cut(page, "\n")
		s.Assert(strings.HasPrefix(page, "│ "+heading), "%q is not at the top", heading)
	}

	s.Press("tie", "esc")
	s.Assert(s.App.Controls().Dialog() == nil, "Esc did not leave the help")
}

func TestHelp_OpensOverQuestionAndReturnsToIt(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.OpenMotionBy(meeting.ShowOfHands))
	s.Press(story.Keys("5 end enter enter")...).Press("3 2 0", "enter").Want("Declare the result?")
	s.WantNoEvents(func() {
		s.Press("f1", "casting vote", "enter").Want("Handbook ·")
		s.Press("esc").Want("Declare the result?")
	})

	s.Press("enter")
	s.Assert(!s.M().Rounds[0].Ended.IsZero(), "the result is not declared")
}

func TestHelp_NamesNoNextStepOverDialog(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Press("f1").Want("│ F4 ")
	s.Press("esc", "f8", "f1").Want("Help · Question")
	s.WantNot("│ F4 ")
}

func TestHelp_MinutesSentencesUnseenByRoom(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5)).Press("f1")
	sentences := []string{"The chair thanked the caterers.", "Cy said “More caterers.”"}
	for _, sentence := range sentences {
		s.Press(sentence).WantNot("caterers")
		s.Press("enter").WantNot("caterers")
	}
	s.Press("what do I do if there is a tie?").WantNot("what do")
	s.Press("esc")

	s.Assert(s.ItemText(0) == strings.Join(sentences, "\n"), "the minutes have %q", s.ItemText(0))
}

func TestHelp_NeverMinutesSearch(t *testing.T) {
	searches := []string{
		"How do I print", "Tied vote", "Remove a member", "Casting vote", "Is there a quorum?", "Help!", "Action:",
		"- a list", "Số phiếu bằng nhau", "13", "+", "2. Kites", "Nothing in the handbook has zqx",
	}
	rapid.Check(t, func(r *rapid.T) {
		s := rapid.SampledFrom(helpPlaces()).Draw(r, "place").open(t)
		s.WantNoEvents(func() {
			s.Press("f1")
			for _, search := range rapid.SliceOfN(rapid.SampledFrom(searches), 0, 2).Draw(r, "entered") {
				s.Press(search, "enter")
			}
			s.Press(rapid.SampledFrom(searches).Draw(r, "abandoned"), "esc")
			s.Assert(!dialog.TraitsOf(s.App.Controls().Dialog()).IsHelp, "Esc did not leave the help")
			s.Press("f1") // opening a dialog saves any text
		})
	})
}

func TestHelp_NextLineReplacesFailedSearch(t *testing.T) {
	for _, place := range helpPlaces() {
		t.Run(place.name, func(t *testing.T) {
			s := place.open(t).Press("f1", "How do I zqx?", "enter", "Cy left.", "enter", "esc", "esc")
			minutes := storytest.PrintedMinutes(s)
			s.Assert(strings.Contains(minutes, "Cy left.") && !strings.Contains(minutes, "zqx"), "got %s", minutes)
		})
	}

	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Press("f1", "zqx", "enter", "letterhead", "enter").Want("Handbook ·")
}

func TestHelp_FailedSearchCanBeCorrected(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Press("f1", "letterheazq", "enter", "backspace", "backspace", "d", "enter").Want("Handbook ·")

	s.Press("Mr Zqx left", "enter", ".", "enter", "esc")
	s.Assert(s.ItemText(0) == "Mr Zqx left.", "the minutes have %q", s.ItemText(0))
}

func TestHelp_SearchesInMiddleOfSentence(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Press("The vote was", "f1", "Casting vote", "enter").Want("Handbook ·")
	s.Press("esc", " tied.", "f1", "Cy left.", "enter")
	s.Assert(s.ItemText(0) == "The vote was tied.\nCy left.", "the minutes have %q", s.ItemText(0))
}

func TestHelp_RestartKeepsOnlySentence(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f1", "Casting vote")
	s.Restart()
	s.WantNot("Casting vote")

	s.Press("f1", "Cy left.")
	s.Restart()
	s.Press("enter")
	s.Assert(s.ItemText(0) == "Cy left.", "the minutes have %q", s.ItemText(0))
}

func TestHelp_MinutesNothingBeforeMeetingOpens(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.WantNoEvents(func() { s.Press("f1", "Cy left.", "enter", "esc") })
}

func TestHelp_BeforeAnyKeyLosesAndLeaksNoWord(t *testing.T) {
	t.Parallel()
	const sentence = "Cy left at 12."
	tried := 0
	for _, place := range helpPlaces() {
		for _, typed := range []string{sentence + "\n", "// zq zq.\n" + sentence + "\n", sentence + " // zq zq.\n\n"} {
			for at := range len(strings.TrimRight(typed, "\n")) + 1 {
				tried++
				if !seeded.InSample(tried) {
					continue
				}

				t.Run(fmt.Sprintf("%s/%q F1 %q", place.name, typed[:at], typed[at:]), func(t *testing.T) {
					s := place.open(t)
					for i, r := range typed {
						if i == at {
							s.Press("f1")
						}
						s.Press(strings.ReplaceAll(string(r), "\n", "enter")).WantNot("zq")
					}
					s.Press("esc", "esc")

					minutes := storytest.PrintedMinutes(s)
					s.Assert(strings.Count(minutes, sentence) == 1, "the minutes are %s", minutes)
					s.Assert(!strings.Contains(storytest.RecordText(s), "q."), "the record has the private note")
				})
			}
		}
	}
}

func TestHelp_ReturnsRestOfSentenceToItsField(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "ctrl+u", "That kites", "f1")
	s.WantNoEvents(func() { s.Press(" be bought.", "esc") })
	s.Want("That kites be bought.")
}

func TestHelp_SlashesStartNoteAlthoughDigitWaits(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("1", "f1", "// Ask Cy")
	s.Want("Ghi riêng, không in")
	s.Press("enter", " member left.", "enter", "esc")
	minutes := storytest.PrintedMinutes(s)
	s.Assert(strings.Contains(minutes, "1 member left.") && !strings.Contains(minutes, "Cy"), "got %s", minutes)

	s = story.Open(t, story.Begun(5, 5)).Press("1", "f1", "/3 agreed.", "enter", "esc")
	s.Assert(s.ItemText(0) == "1/3 agreed.", "the minutes have %q", s.ItemText(0))
}

func TestHelp_KeyBetweenSlashesKeepsNotePrivate(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("3", "f1", "/", "f1", "/Ask Cy.", "enter", " left.", "enter", "esc")
	minutes := storytest.PrintedMinutes(s)
	s.Assert(strings.Contains(minutes, "3 left.") && !strings.Contains(minutes, "Cy"), "got %s", minutes)
}

func TestHelp_OffersNoSearchWhileLineWaits(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 3)).Press("f4")
	s.Press("f1").Want("type to search")
	s.Press("esc", "The tellers", "f1").Want("typing continues your line")
	s.WantNot("type to search")
}

func TestHelp_FindsTieInVietnamese(t *testing.T) {
	for _, search := range []string{"hòa phiếu", "hoa phieu"} {
		story.Open(t, story.Begun(5, 5)).Press("f1", search, "enter").Want("Máy không bao giờ tự chọn")
	}
}

func TestHelp_DoesNotOpenInPrivateNote(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("// Ask Cy", "f1")
	s.WantText(text.PrivateNoteStrip)
	s.Assert(!dialog.TraitsOf(s.App.Controls().Dialog()).IsHelp, "the help is open")
}
