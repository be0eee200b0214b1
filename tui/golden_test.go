package tui_test

import (
	"flag"
	"fmt"
	"path/filepath"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/theme"
)

func TestFrames(t *testing.T) { story.CheckGoldens(t, story.AppScenarios()) }

var picturesDir = flag.String("pictures", "", "folder in which to save every screen as SVG")

// TestPictures saves every screen as SVG for review. Run it with "go test ./tui
// -run TestPictures -pictures DIR".
func TestPictures(t *testing.T) {
	t.Parallel()
	if *picturesDir == "" {
		t.Skip("no -pictures")
	}
	for _, v := range append(story.Scenarios(), story.PrefixedRoomScenarios(t)...) {
		for _, th := range theme.Names()[1:] {
			for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
				s := v.Open(t, lang, func(o *tui.Options) { o.Theme = th })
				for _, size := range [][2]int{{80, 24}, {100, 30}, {120, 33}, {160, 45}, {200, 50}} {
					s.Resize(size[0], size[1])
					s.WriteSVG(filepath.Join(*picturesDir, fmt.Sprintf("%s-%s-%s-%d.svg", v.Name, th, lang, size[0])))
				}
			}
		}
	}
}
