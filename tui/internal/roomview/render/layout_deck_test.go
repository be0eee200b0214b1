package render

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
)

func TestLargeFont_KindOfSlideDecidesOnBlockLetters(t *testing.T) {
	const words = "Cy Marsh"
	named := func(state string) roomview.Picture {
		return roomview.Picture{State: state, Heading: "Chair", Names: []string{words}}
	}
	for want, slides := range map[string][]roomview.Picture{
		words: {
			named("guest"), named("member"), named("winner"), named("winners"), named("decided"),
			{State: "title", IsBackdrop: true, Lead: words, Sentence: "and friends"},
			{State: "title", IsBackdrop: true, Lead: "Cy", Sentence: "Marsh"},
		},
		"": {
			named("sealed"), named("break"), numberedList("nominees", []string{words}),
			{State: "item", Sentence: words},
			{State: "announcing", Sentence: words},
			{State: "text", Heading: "Report", Points: []roomview.Point{{Text: words}}},
		},
	} {
		for _, p := range slides {
			for _, width := range []int{68, 99} {
				if large, _ := typesetText(slideFrame(width, 18), p); strings.TrimSpace(large) != want {
					t.Errorf("at %d columns, the slide %q has %q in block letters", width, p.State, large)
				}
			}
		}
	}
}

func TestLargeFont_ShortCountKeepsBlockLetters(t *testing.T) {
	if !hasLargeNames(slideFrame(68, 18), countAfter([]string{"Ada Acorn", "Ben Bramble"}, 7, 9)) {
		t.Error("two short names are ordinary text")
	}
}

func TestLargeFont_TestSlideHasBlockFiguresToCheck(t *testing.T) {
	if lineWith(plainLines(18, roomview.TestSlide(lang.English, "")), "█") < 0 {
		t.Error("the test slide has only ordinary text")
	}
}

func TestLargeFont_WinnersOfOneVoteShareSize(t *testing.T) {
	sizes := map[int]bool{}
	for _, name := range fiveVietnameseDepartments {
		p := roomview.Picture{State: "winner", Names: []string{name}, AllWinners: fiveVietnameseDepartments}
		sizes[newLayout(slideFrame(68, 18), p, 0).arrange().xHeight] = true
	}
	if len(sizes) != 1 || sizes[0] {
		t.Errorf("the winners have the sizes %v", sizes)
	}
}

func TestLayout_OnlyShowpieceOutgrowsHeading(t *testing.T) {
	for state, want := range map[string]bool{"decided": true, "item": false} {
		l := newLayout(slideFrame(120, 30), roomview.Picture{State: state, Sentence: "Lost"}, 0)
		if got := l.arrange().xHeight > l.sizes[0].XHeight; got != want {
			t.Errorf("the slide %q outgrows its heading: %t", state, got)
		}
	}
}
