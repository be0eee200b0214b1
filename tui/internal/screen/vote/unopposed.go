package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// OfferUnopposed adds a key to picker, which takes the nominees for e. The key closes the nominations and asks
// whether to declare the nominees elected. It does nothing unless that question would be the next step of e.
// F4 does not lead there, because a doubled F4 would then declare the result.
func OfferUnopposed(c *ui.Context, picker *dialog.Pick, e *meeting.Election) {
	isContested := len(c.Meeting.Candidates(e)) > e.Rule.Quota
	if e.Office == meeting.Award || isContested || !AsksIfUnopposed(c, e) {
		return
	}

	closed := meeting.NominationsClosed{Election: e.ID}
	after, err := c.Preview(closed)
	declares := func(d due.Step) bool { return d.Duty == due.DeclareElected && d.Election.ID == e.ID }
	if err != nil || !slices.ContainsFunc(due.Steps(after), declares) {
		return
	}

	elect := ui.RecordOf(closed).AndThen(ui.WithContext(func(c *ui.Context) request.Request {
		if declare := UnopposedActions(c, c.Meeting.Election(e.ID)); declare != nil {
			return declare[0].Do()
		}
		return nil
	}))
	picker.WithSign(dialog.Key{Name: unopposedKey, Description: text.UnopposedElect, InFooter: true}, elect)
}

// AsksIfUnopposed reports whether unopposed candidates for e are declared elected after one question. That
// is not so in a write-up, or if the voters may reject them.
func AsksIfUnopposed(c *ui.Context, e *meeting.Election) bool {
	return !c.Meeting.IsEnteredAfterMeeting() && ProposedRule(c, e).Nobody == ""
}
