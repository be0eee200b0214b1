package console_test

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
)

var (
	widths  = []int{20, 59, 60, 61, 80, 99, 119, 120, 160, 240}
	heights = []int{8, 17, 18, 24, 36, 70}
)

func TestScreens_FitEverySize(t *testing.T) {
	for _, v := range seeded.Sample(story.AllScenarios(t)) {
		for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(v.Name+"/"+lang.String(), func(t *testing.T) {
				t.Parallel()
				s := v.Open(t, lang)
				for _, w := range story.Cases([]int{60, 80, 160}, widths) {
					for _, h := range story.Cases([]int{18, 24}, heights) {
						if err := teadriver.CheckFrame(s.LinesAtSize(w, h), w, h); err != nil {
							t.Fatalf("%d×%d: %v", w, h, err)
						}
					}
				}
			})
		}
	}
}

// Without -long, the scenarios share the sizes between them.
func TestScreens_FitEveryWidthAndHeight(t *testing.T) {
	stride := fixture.Times(63, 1)
	for i, v := range seeded.Sample(story.AllScenarios(t)) {
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			s := v.Open(t, lang.Vietnamese)
			for w := 20 + i%stride; w <= 240; w += stride {
				if err := teadriver.CheckFrame(s.LinesAtSize(w, 24), w, 24); err != nil {
					t.Fatalf("%d×24: %v", w, err)
				}
			}
			for h := 8 + i%stride; h <= 70; h += stride {
				if err := teadriver.CheckFrame(s.LinesAtSize(80, h), 80, h); err != nil {
					t.Fatalf("80×%d: %v", h, err)
				}
			}
		})
	}
}

// Some letters have no precomposed form, so they are several runes even in NFC.
func TestScreens_NeverSplitCombiningSequence(t *testing.T) {
	t.Parallel()
	for i := range seeded.SampleSize(4) {
		bodies := story.Begun(5, 4)
		setup := bodies[0].(meeting.Created) //nolint:forcetypeassert // the first event creates the meeting
		name := norm.NFC.String(strings.Repeat("o", i+1) + strings.Repeat(" Q̣uản tr̂̃ị M̃ẫu g̃", 4))
		setup.Units[0].Name, setup.Items[0].Name, setup.Items[0].Who, setup.Info.Title = name, name, name, name
		bodies[0] = setup
		for _, keys := range []string{"", "2", "2 enter", "3 +", "4 +", "6 right", "7", "ctrl+e"} {
			s := story.Open(t, bodies).Press(story.Keys(keys)...)
			for w := 60; w < 130; w += 5 {
				if err := teadriver.CheckFrame(s.LinesAtSize(w, 24), w, 24); err != nil {
					t.Fatalf("%v at %d×24: %v", keys, w, err)
				}
			}
		}
	}
}
