package display

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// meetingWarnings returns short warnings about the meeting, to be shown on
// every screen. They cover a lost quorum, working offline, outdated ballot papers,
// open votes, a speaker's time and running late. It returns "" if
// there are none.
func (s *moment) meetingWarnings(c *ui.Context) string {
	var warnings []string
	counted := c.Meeting.Phase() == meeting.Running && attendance.IsTaken(c.Meeting) && !c.Meeting.RollCalled().IsZero()
	if counted && !c.Settings.Concludes() && !s.Screens.Shows(ui.AttendanceScreen) {
		switch q := c.Meeting.Quorum(); {
		case q.IsKnownNotMet() && q.IsSimpleCountOfMembers():
			warnings = append(warnings, s.T(text.StatusQuorum, q.Present, q.Members))
		case q.IsKnownNotMet():
			warnings = append(warnings, s.T(text.QuorumLacking))
		}
	}

	if s.Storage.IsOffline {
		warnings = append(warnings, s.T(text.StatusAlone))
	}
	if s.HasOutdatedPapers {
		warnings = append(warnings, s.T(text.StatusReprint))
	}

	openVotes := len(c.Meeting.Piles())
	offScreen := openVotes > 0 && !s.Screens.Shows(ui.VoteScreen)
	if openVotes > 1 || offScreen {
		warnings = append(warnings, s.T(text.StatusRounds, openVotes))
	}

	speech := c.Meeting.Speaking()
	if speech != nil && !s.Screens.Shows(ui.SpeakersScreen) && speakers.ElapsedText(c, speech) != "" {
		warnings = append(warnings, s.T(text.StatusSpeech, speakers.ElapsedText(c, speech)))
	}
	if late := agenda.DelayText(c); late != "" {
		warnings = append(warnings, late)
	}

	if warnings == nil {
		return ""
	}
	return "! " + strings.Join(warnings, " · ")
}
