package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// wantOnce fails the test unless the screen has each of the texts exactly once.
func wantOnce(s *story.Story, texts ...string) {
	s.T.Helper()
	for _, want := range texts {
		n := strings.Count(s.Screen(), want)
		s.Assert(n == 1, "%q appears %d times", want, n)
	}
}

// wantNoKeyTwice fails the test if two of the strip's buttons and hints start with the same key.
func wantNoKeyTwice(s *story.Story) {
	s.T.Helper()
	_, controls, _ := strings.Cut(s.Strip(), "\n") // the title may be "Enter verified scores"
	seen := map[string]bool{}
	for hint := range strings.SplitSeq(strings.NewReplacer("\n", "  ", "[", "  ").Replace(controls), "  ") {
		key, _, _ := strings.Cut(strings.TrimSpace(hint), " ")
		isFunctionKey := len(key) > 1 && strings.TrimRight(key, "0123456789") == "F"
		if isFunctionKey || key == "Enter" || key == "Esc" || strings.HasPrefix(key, "Ctrl+") {
			s.Assert(!seen[key], "%s appears twice", key)
			seen[key] = true
		}
	}
}

func asSample(bodies []meeting.Body) []meeting.Body {
	return story.WithSetup(bodies, func(s *meeting.Setup) { s.Info.Notice = "Made up" })
}

func TestStrip_RepeatsNoKeyOrNotice(t *testing.T) {
	t.Parallel()
	for _, sc := range seeded.Sample(story.ScreenScenarios()) {
		t.Run(sc.Name, func(t *testing.T) {
			sc.Events = asSample(sc.Events)
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := sc.Open(t, l).Press("f9")
				for _, size := range [][2]int{{80, 24}, {140, 40}} {
					s.Resize(size[0], size[1])
					wantNoKeyTwice(s)
					wantOnce(s, text.IllustrationShort[s.M().Info.Locale.Lang()])
				}
			}
		})
	}
}

func TestStrip_RehearsedCountRepeatsNothing(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		s := story.OpenIn(t, lang.English, story.InEnglish(t, story.Counting(5, 5, 3)))
		s.Resize(size[0], size[1])
		s.Choose(text.RehearseName).Press("f4", "f9").EnterPapers("12")
		wantOnce(s, "REHEARSAL", "F4", "Counting")
		s.Assert(!strings.Contains(s.Strip(), s.M().Elections[0].Name), "the strip repeats the heading")

		s.EnterPapers("12", "12", "12", "12")
		s.Press("f4")
		wantOnce(s, "REHEARSAL", "F4", "Esc", "Declare the result?")

		s.Press("enter", "f8")
		wantOnce(s, "REHEARSAL", "F4", "Esc", "Close the meeting?")
	}
}

func TestStrip_ClosingQuestionLeavesAdviceToConsole(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.InEnglish(t, story.Begun(5, 5)))
	s.Resize(120, 40)
	s.Press("f9", "f8").Want("Not put to the vote", text.UnfinishedNeedsF9[lang.English])
	s.WantNot("Until the minutes are signed", text.Missing[lang.English])

	s.Press("f9").Want("Until the minutes are signed", text.Missing[lang.English])
}
