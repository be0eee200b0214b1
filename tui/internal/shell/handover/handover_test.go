package handover_test

import (
	"testing"

	"thuky/tui/internal/desk/exporter"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/handover"
)

func TestStart_FollowsEarlierMeetingsOnlyIfThereAreAny(t *testing.T) {
	for _, hasOthers := range []bool{false, true} {
		desk := handover.Desk{Exporter: &exporter.Exporter{}, HasOthers: hasOthers}
		if _, follows := desk.Start(nil).(ui.AfterFollowing); follows != hasOthers {
			t.Errorf("with other meetings: %t, it follows them: %t", hasOthers, follows)
		}
	}
}
