package vote

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// remoteTellerName returns the name of the teller who is entering the ballot
// papers of r on another device, or "" if they are entered on this one.
func remoteTellerName(c *ui.Context, r *meeting.Round) string {
	enteredHere := c.Device != "" || cmp.Or(r.Sheet, r.ID) == c.LocalRound
	switch {
	case enteredHere || !isCountingPapers(r):
		return ""
	case r.Recounting():
		return c.Helpers[meeting.TellerSeat]
	}
	return c.Helpers[meeting.CountSeat]
}

// RemoteCountFinishedMessage returns a message that a count of r on another
// device has finished, or "" if none has.
func RemoteCountFinishedMessage(c *ui.Context, r *meeting.Round) string {
	secondTeller := c.Helpers[meeting.TellerSeat]
	switch {
	case r.Second == nil && remoteTellerName(c, r) != "" && len(r.Papers) >= *r.Issued:
		return c.T(text.PileThrough, remoteTellerName(c, r), len(r.Papers), r.Subject)
	case r.Second != nil && r.Second.Ended && secondTeller != "":
		return c.T(text.AgainThrough, r.Second.Teller, r.Subject)
	}
	return ""
}

// WaitsForRemoteTeller reports whether the suggested next step must wait for a
// teller (vote counter) on another device. If the step is to count the votes,
// it must wait while that teller is counting the ballot papers. If the step is
// to declare the result, it must wait for the teller to start a second count of
// the papers.
func WaitsForRemoteTeller(c *ui.Context, nextStep due.Step) bool {
	r := nextStep.Round
	switch nextStep.Duty {
	case due.CountVotes:
		return remoteTellerName(c, r) != ""
	case due.DeclareResult: // wait for the second count
		canRecount := r.Method == meeting.SecretPapers && r.Second == nil && r.Sheet == ""
		return canRecount && c.Helpers[meeting.TellerSeat] != ""
	}
	return false
}
