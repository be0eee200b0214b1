package shell_test

import (
	"testing"

	"thuky/tui/internal/desk/exporter"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/stored"
)

func TestStart_FollowsEarlierMeetingsOnlyIfThereAreAny(t *testing.T) {
	for _, hasOthers := range []bool{false, true} {
		desk := stored.Handover{Exporter: &exporter.Exporter{}, HasOthers: hasOthers}
		if _, follows := desk.Start(nil).(ui.AfterFollowing); follows != hasOthers {
			t.Errorf("with other meetings: %t, it follows them: %t", hasOthers, follows)
		}
	}
}
