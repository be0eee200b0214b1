package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// On every screen and dialog, F4 has a label and the only violet badge. The keys
// follow in their fixed order, no key or label appears twice, and each hint is a plain phrase.
func TestFooter_OffersEachActionOnce(t *testing.T) {
	t.Parallel()
	order := []string{"Enter", "Space", "+", "-", "Del"}
	for _, v := range seeded.Sample(story.Scenarios()) {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			s := v.Open(t, l)
			violet, _, _ := strings.Cut(s.App.Theme.NextKey.Render("F4"), "F4")
			step, _, _ := strings.Cut(strings.TrimPrefix(s.NextStepLine(), "  F4  "), "  ")
			s.Assert(strings.Count(s.App.View().Content, violet) <= 1, "%s: the step is %q", v.Name, step)
			step, _, _ = strings.Cut(strings.ToLower(step), " (")
			seen, last := map[string]bool{step: true}, -1
			for _, hint := range footerHints(s) {
				key, label, _ := strings.Cut(hint, " ")
				position := slices.Index(order, key)
				if position < 0 {
					position = len(order)
				}
				s.Assert(position >= last && !seen[key] && !seen[label], "%s: %q is repeated or misplaced", v.Name,
					hint)
				seen[key], seen[label], last = true, true, position
			}
			picker, _ := s.App.Controls().Dialog().(*dialog.Pick)
			s.Assert(seen["F2"] || (picker != nil && picker.IsMenu()), "%s: F2 is missing", v.Name)
			if s.App.Controls().Dialog() == nil {
				s.Assert(seen["F1"] && step != "", "%s: F1 or F4 is missing", v.Name)
			} else {
				s.Assert(len(s.App.Controls().Buttons()) > 0, "%s: the dialog has no buttons", v.Name)
			}

			for _, width := range []int{80, 160} {
				s.Resize(width, 24)
				for _, problem := range crypticHints(s) {
					t.Errorf("%s in %s at %d columns: %s", v.Name, l, width, problem)
				}
			}
		}
	}
}

// footerHints returns the key hints of the footer, each with its label.
func footerHints(s *story.Story) (hints []string) {
	for hint := range strings.SplitSeq(s.KeyHints(), "  ") {
		if hint := strings.TrimSpace(hint); strings.Contains(hint, " ") {
			hints = append(hints, hint)
		}
	}
	return hints
}

// crypticHints describes each way in which the footer is not a few keys with plain phrases.
func crypticHints(s *story.Story) (problems []string) {
	controls := s.App.Controls()
	isCounting := controls.Screen() == ui.VoteScreen && len(s.M().OpenRounds()) > 0
	others := 0
	for _, hint := range footerHints(s) {
		key, label, _ := strings.Cut(hint, " ")
		isBare := slices.Contains([]string{"add", "stop", "thêm", "thôi"}, strings.TrimPrefix(
			strings.TrimPrefix(label, "then Enter "), "rồi Enter "))
		switch {
		case strings.Contains(hint, "…"), isBare, key == "↑↓" && (label == "move" || label == "di chuyển"):
			problems = append(problems, hint+" is cryptic")
		case strings.HasPrefix(label, "Enter ") && !isCounting:
			problems = append(problems, hint+" lacks “then”")
		case key == "F2" && strings.Contains(label, ":"):
			problems = append(problems, hint+" lists commands")
		case key != "F2" && key != "F1":
			others++
		}
	}
	if isFinding := strings.Contains(s.KeyHints(), "Ctrl+R"); others > 4 && !isCounting && !isFinding {
		problems = append(problems, "more than four hints: "+s.KeyHints())
	}
	return problems
}

func TestFooter_OffersInvalidAndPreviousBeforeMarks(t *testing.T) {
	for l, want := range map[lang.Lang][]string{
		lang.English: {"Ctrl+X invalid", "PgUp previous"}, lang.Vietnamese: {"Ctrl+X ", "PgUp "},
	} {
		s := story.OpenIn(t, l, story.Counting(5, 5, 3, "aa-")).Show(ui.VoteScreen).Press("enter")
		s.Resize(80, 24)
		for _, hint := range want {
			s.Assert(strings.Contains(s.KeyHints(), hint), "the footer lacks %q", hint)
		}
	}
}

func TestFooter_OmitsKeyThatRepeatsNextStep(t *testing.T) {
	listed := story.Nominated(5, 5, 3)
	s := story.Open(t, listed[:len(listed)-1]).Show(ui.NominationsScreen)
	s.Want("F4  Đề cử thêm")
	s.WantNot("+ rồi Enter đề cử")
	s.Choose(text.SkipOrPostpone).Press("enter").Want("F4  Chốt danh sách", "+ rồi Enter đề cử")
	s.WantNot("Space")
	s.Press("space")
	s.Assert(s.M().Elections[0].Closed, "the key that the footer omits does not work")
}

func TestFooter_LongErrorGrowsUpwards(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Nominated(5, 5, 3)).Show(ui.NominationsScreen)
	step := s.App.Controls().NextStep()
	s.Sign("+")
	reason := text.Explain(lang.English, meeting.ErrNominationsClosed)
	s.Assert(showsText(s, reason) && strings.Contains(s.NextStepLine(), step), "the error or the next step is cut")
}

// pageText returns the rows between the header and a footer of two rows. It
// changes if the footer grows upwards.
func pageText(s *story.Story) string {
	rows := strings.Split(s.Screen(), "\n")
	return strings.Join(rows[2:len(rows)-2], "\n")
}

func TestFooter_LongMessageIsWhole(t *testing.T) {
	for words := 1; words <= 30; words++ {
		s := story.Open(t, story.Begun(5, 5)).Show(ui.SpeakersScreen)
		page, step, keys := pageText(s), "F4  "+s.App.Controls().NextStep(), s.KeyHints()
		s.Send(ui.Notify{Text: strings.Repeat("chữ ", words) + "hết."})
		s.Assert(words > 5 || pageText(s) == page, "the footer has more than two rows")
		s.Assert(s.KeyHints() == keys, "the message covers the hints")
		s.Want(step)
		whole := strings.Count(s.Screen(), "chữ") == words && strings.Contains(s.Screen(), "hết.")
		s.Assert(whole, "a message of %d words is cut", words)
		s.Press("f1")
		help := strings.TrimSuffix(s.Screen(), s.Footer())
		s.Assert(strings.Contains(help, "hết."), "the help does not repeat the message")
		s.Press("esc")
		s.Assert(s.KeyHints() == keys, "the keys did not return")
	}
}

func TestFooter_OffersBusinessOnlyBesideItemsAndVotes(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Resize(140, 40)
	for screen := range ui.ScoresScreen {
		want := screen == ui.AgendaScreen || screen == ui.VoteScreen
		s.Assert(strings.Contains(s.Show(screen).KeyHints(), "F5 motion") == want, "screen %d", screen)
	}
}

func TestDialogMenu_ListsAnswersAndKeepsInput(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Sign("+").Press("Roof", "f2", "esc", " repairs")
	s.Press("f2", "save", "enter")
	isAdded := slices.ContainsFunc(s.M().Items, func(it *meeting.Item) bool { return it.Name == "Roof repairs" })
	s.Assert(isAdded && s.App.Controls().Dialog() == nil, "the form was not saved")
}

func TestDialogMenu_GivesNoGuardedAnswer(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true})).Press("f8")
	s.Want("Ctrl+Y")
	s.WantNoEvents(func() { s.Press("f2", "enter") })
}

func TestFooter_NamesUsualF4AfterSentence(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.OpenNominations(1)).Show(ui.NominationsScreen).Sign("+")
	s.Press("thanh tra", "enter", "Nine people applied.", "enter")
	s.Want("Written in", "F4  Close nominations")
}

func TestHeader_NamesNoSlideWithoutProjector(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "aa-")).Show(ui.VoteScreen)
	s.Resize(140, 30)
	s.Press("enter", "f4", "enter")
	s.Assert(len(s.M().OpenRounds()) == 0, "the result is not declared")
	s.WantNot("F9:")
	s.UseSecondScreen()
	s.Want("F9:")
}

func TestDecisions_MarkOutcomeOfEachVote(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	for _, motion := range [][2]string{{"Buy a kite", "4 1 0"}, {"Sell the kite", "1 4 0"}} {
		s.Choose(text.MotionOpen).Press(motion[0], "tab", motion[1], "enter", "enter")
	}
	s.Show(ui.DecisionsScreen).WantRow("Buy a kite", "✓")
	s.WantRow("Sell the kite", "✗")
	s.Want("4 for, 1 against", "1 for, 4 against")
}

func TestFooter_KeepsMotionWhileTyping(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5))
	s.Resize(120, 32)
	s.Press("The roof leaks").Want("Esc stop editing", "F5 motion")
}
