package projector_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget"
)

// countOfFourWinners shows the room a finished count, in which four departments with long names lead.
func countOfFourWinners(t *testing.T, l lang.Lang) *story.Story {
	t.Helper()
	counted := story.Counting(12, 12, 9, slices.Repeat([]string{"-----aaaa"}, 12)...)
	bodies := story.WithSetup(counted, func(s *meeting.Setup) {
		s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 4, 4
	})
	if l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}
	return story.OpenIn(t, l, bodies).Show(ui.VoteScreen).Press("f9")
}

func TestProjectedQuestion_LeavesPassMarkVisible(t *testing.T) {
	t.Parallel()
	s := countOfFourWinners(t, lang.English).Press("f4")
	s.WantStrip("Declare the result?")
	s.Assert(strings.Contains(s.Screen(), "pass mark"), "the strip covers the pass mark")
}

func TestProjectedQuestion_KeepsTitleAndKeysInLastThreeRows(t *testing.T) {
	t.Parallel()
	frame := story.OpenIn(t, lang.English, nil).App.Controls().Frame()
	for seed := range story.Repeats(400, 4000) {
		random := rand.New(rand.NewPCG(seed, 0))
		words := func(word string, most int) string { return word + strings.Repeat(" "+word, random.IntN(most)) }
		f := frame.WithSize(60+random.IntN(80), 24)
		question := widget.ControlStrip{
			Title: words("Why", 10), TitleIsQuestion: true, Line: words("yes", 14),
			Message: []widget.Span{widget.Plain.Span(words("because", 15))},
		}
		around := projector.Surround{Status: words("1/2", 2), Keys: words("key", 14), Asks: true}

		rows := new(projector.Strip).Draw(f, question, around).Rows
		last := ansi.Strip(strings.Join(rows[len(rows)-widget.StripHeight:], "\n"))
		storytest.WantText(t, last, question.Title, question.Line, around.Keys)
		if message, _ := question.MessageRows(f, 0); len(rows) > len(message)+widget.StripHeight {
			t.Errorf("seed %d takes %d rows", seed, len(rows))
		}
	}
}

func TestStrip_NamesWayOutBesideLongError(t *testing.T) {
	t.Parallel()
	frame := story.OpenIn(t, lang.English, nil).App.Controls().Frame().WithSize(78, 24)
	for _, input := range []*widget.StripInput{nil, {Label: "Ballot paper"}} {
		for words := 15; words < 60; words++ {
			message := widget.Bad.Span(strings.Repeat("wrong ", words))
			content := widget.ControlStrip{Title: "Counting", Input: input, Message: []widget.Span{message}}

			rows := new(projector.Strip).Draw(frame, content, projector.Surround{Exit: "F9"}).Rows
			if len(rows) != widget.StripHeight || !strings.HasSuffix(ansi.Strip(rows[0]), "  F9") {
				t.Errorf("an error of %d words gives %q", words, rows)
			}
		}
	}
}

func TestStrip_NamesWayOutOnceIfErrorLeavesKeysVisible(t *testing.T) {
	t.Parallel()
	frame := story.OpenIn(t, lang.English, nil).App.Controls().Frame().WithSize(78, 24)
	content := widget.ControlStrip{Message: []widget.Span{widget.Bad.Span(strings.Repeat("wrong ", 15))}}

	rows := new(projector.Strip).Draw(frame, content, projector.Surround{Keys: "F9 working view", Exit: "F9"}).Rows
	if strings.Count(strings.Join(rows, "\n"), "F9") != 1 {
		t.Errorf("the rows are %q, want F9 once", rows)
	}
}

func TestAgendaStrip_HasNoEditingKeysOrRowNumber(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t).Show(ui.AgendaScreen)
	s.Resize(160, 40)
	s.Press("f9", "down", "down").WantStrip("Agenda · Item")
	storytest.WantText(t, s.Strip(), "!Ctrl+", "!insert item", "!3/")
}

func TestWinnersSlide_HeadingDoesNotDwarfSmallNames(t *testing.T) {
	t.Parallel()
	s := countOfFourWinners(t, lang.English).Press("f4", "ctrl+y")
	for presses := 0; strings.Count(s.Screen(), "12 votes") < 4; presses++ {
		s.Assert(presses < 8, "the winners never appear together")
		s.Press("enter")
	}

	isSmall := func(row string) bool { return !strings.ContainsAny(row, "▛▜▙▟▌▐") }
	large := slices.DeleteFunc(s.App.Controls().Slide(), isSmall)
	s.Assert(len(large) == 0, "the heading has %d rows of block letters", len(large))
}
