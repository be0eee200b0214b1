package console_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/theme"
)

func TestFrames(t *testing.T) { story.CheckGoldens(t, story.AppScenarios()) }

// TestPictures saves every screen as SVG for review. Run it in this folder with
// "go test -run TestPictures -pictures DIR".
func TestPictures(t *testing.T) {
	t.Parallel()
	if *storytest.PicturesDir == "" {
		t.Skip("no -pictures")
	}
	for _, v := range story.AllScenarios(t) {
		for _, th := range theme.Names()[1:] {
			t.Run(v.Name+"/"+string(th), func(t *testing.T) {
				for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
					s := v.Open(t, lang, func(o *tui.Options) { o.Theme = th })
					for _, size := range [][2]int{{60, 18}, {80, 24}, {110, 30}, {140, 40}, {200, 50}} {
						s.Resize(size[0], size[1])
						s.WriteSVG(filepath.Join(*storytest.PicturesDir,
							fmt.Sprintf("%s-%s-%s-%d.svg", v.Name, th, lang, size[0])))
					}
				}
			})
		}
	}
}

func TestScreens(t *testing.T) { story.CheckGoldens(t, story.ScreenScenarios()) }
