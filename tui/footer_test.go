package tui_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// On every screen and dialog, F4 has a label and the only violet badge. The keys
// follow in their fixed order, and no key or label appears twice.
func TestFooter_OffersEachActionOnce(t *testing.T) {
	t.Parallel()
	order := []string{"Enter", "Space", "+", "-", "Del"}
	for _, v := range story.Scenarios() {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			s := v.Open(t, l)
			violet, _, _ := strings.Cut(s.App.Theme.NextKey.Render("F4"), "F4")
			step, _, _ := strings.Cut(strings.TrimPrefix(s.NextStepLine(), "  F4  "), "  ")
			s.Assert(step != "" && strings.Count(s.App.View().Content, violet) <= 1, "%s: the step is %q", v.Name, step)
			step, _, _ = strings.Cut(strings.ToLower(step), " (")
			seen, last := map[string]bool{step: true}, -1
			for hint := range strings.SplitSeq(s.KeyHints(), "  ") {
				key, label, found := strings.Cut(strings.TrimSpace(hint), " ")
				if !found {
					continue
				}
				position := slices.Index(order, key)
				if position < 0 {
					position = len(order)
				}
				s.Assert(position >= last && !seen[key] && !seen[label], "%s: %q is repeated or misplaced", v.Name,
					hint)
				seen[key], seen[label], last = true, true, position
			}
			if s.App.TopDialog() == nil {
				s.Assert(seen["F1"] && seen["F2"] == (s.App.NextStepText() != ""), "%s: F1 or F2 is missing", v.Name)
			} else {
				s.Assert(!seen["F2"] && strings.Contains(s.Footer(), "Esc"), "%s: these are not the dialog's keys",
					v.Name)
			}
		}
	}
}

func TestFooter_OmitsKeyThatRepeatsNextStep(t *testing.T) {
	listed := story.Nominated(5, 5, 3)
	s := story.Open(t, listed[:len(listed)-1]).Press("4")
	s.Want("F4  Đề cử thêm", "Space chốt")
	s.WantNot("+ đề cử")
	s.Press("f4", "esc").Want("F4  Chốt danh sách", "+ đề cử")
	s.WantNot("Space")
	s.Press("space")
	s.Assert(s.M().Titles[0].Closed, "the key that the footer omits does not work")
}

func TestFooter_LongErrorGrowsUpwards(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Nominated(5, 5, 3)).Press("4")
	step := s.NextStepLine()
	s.Press("+")
	reason := text.Explain(lang.English, meeting.ErrNominationsClosed)
	s.Assert(showsText(s, reason) && s.NextStepLine() == step, "the error or the next step is cut")
}

func TestShortLabels_AreShort(t *testing.T) {
	for long, short := range text.ShortLabels {
		for l, words := range short {
			if ansi.StringWidth(words) > 16 || len(words) > len(long[l]) {
				t.Errorf("%q is too long to abbreviate %q", words, long[l])
			}
		}
	}
}
