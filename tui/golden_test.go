package tui_test

import (
	"flag"
	"fmt"
	"path/filepath"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/theme"
)

func TestFrames(t *testing.T) { story.KeepLooks(t, story.Frames()) }

var pictures = flag.String("pictures", "", "a folder to draw every screen into, as SVG: to be looked at")

// TestPictures draws every screen for the eye: go test ./tui -run TestPictures -pictures DIR.
func TestPictures(t *testing.T) {
	t.Parallel()
	if *pictures == "" {
		t.Skip("no -pictures")
	}
	for _, v := range append(story.Sights(), story.HallPictures(t)...) {
		for _, th := range theme.Names()[1:] {
			for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := v.See(t, lang, func(o *tui.Options) { o.Theme = th })
				for _, size := range [][2]int{{80, 24}, {100, 30}, {120, 33}, {200, 50}} {
					s.Resize(size[0], size[1])
					s.WriteSVG(filepath.Join(*pictures, fmt.Sprintf("%s-%s-%s-%d.svg", v.Name, th, lang, size[0])))
				}
			}
		}
	}
}
