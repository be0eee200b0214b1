package console_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

// commandKeys never repeat, and textKeys repeat only in a text.
var (
	commandKeys = strings.Fields("enter esc f1 f2 f3 f4 f5 f6 f7 f8 f9 f12 " +
		"ctrl+a ctrl+b ctrl+d ctrl+e ctrl+g ctrl+k ctrl+l ctrl+n ctrl+o ctrl+r ctrl+s ctrl+t ctrl+u ctrl+x")
	textKeys = strings.Fields("space + - * = 1 5 backspace delete ctrl+w ctrl+z ctrl+y")
)

// outcomeOfHold holds key for some repeats in a scenario, and returns the record and what the room
// sees. It returns "" if the key may repeat there.
func outcomeOfHold(t *testing.T, sc story.Scenario, isMirrored bool, key string, repeats int) string {
	open := story.Open
	if isMirrored {
		open = story.OpenMirrored
	}
	s := open(t, sc.Events).WithTimers().Press(sc.KeysFor(lang.Vietnamese)...)
	s.Pause(2 * time.Second)
	controls, end := s.App.Controls(), s.Elapsed+3*time.Second
	inText := controls.IsInEditor() || dialog.TraitsOf(controls.Dialog()).TakesText()
	if (inText && slices.Contains(textKeys, key)) || (controls.IsInEditor() && key == "enter") {
		return ""
	}
	for _, pause := range append([]int{0, 500}, slices.Repeat([]int{33}, repeats)...)[:1+repeats] {
		s.Pause(time.Duration(pause) * time.Millisecond)
		s.Program.Press(key)
		if s.Ended() { // any further repeats go to the shell
			return storytest.RecordText(s)
		}
	}
	s.Pause(end - s.Elapsed)
	picture, covers := s.App.RoomPicture()
	return fmt.Sprintf("%s%s\ncovers the console: %v, dialog: %T",
		storytest.RecordText(s), picture, covers, controls.Dialog())
}

func TestHeldKey_EqualsOnePressInEveryScenario(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for i, sc := range seeded.Sample(slices.Concat(story.ScreenScenarios(), story.AppScenarios())) {
		t.Run(sc.Name, func(t *testing.T) {
			for j, key := range slices.Concat(commandKeys, textKeys) {
				if (i+j)%8 != 0 && !*story.Long { // the scenarios share the keys between them
					continue
				}
				for _, isMirrored := range []bool{false, true} {
					want := outcomeOfHold(t, sc, isMirrored, key, 0)
					for _, repeats := range []int{2, 9} {
						if got := outcomeOfHold(t, sc, isMirrored, key, repeats); got != want {
							t.Errorf("%d repeats of %s, mirrored %v:\n%s\nwant\n%s",
								repeats, key, isMirrored, got, want)
						}
					}
				}
			}
		})
	}
}
