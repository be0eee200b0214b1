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

// OfferUnopposed adds a key to picker, which takes the nominees for t. The key closes the nominations and asks
// whether to declare the nominees elected. It does nothing unless that question would be the next step of t.
// F4 does not lead there, because a doubled F4 would then declare the result.
func OfferUnopposed(c *ui.Context, picker *dialog.Pick, t *meeting.Election) {
	isContested := len(c.Meeting.Candidates(t)) > t.Rule.Quota
	if t.Office == meeting.Award || isContested || !AsksIfUnopposed(c, t) {
		return
	}

	closed := meeting.NominationsClosed{Election: t.ID}
	after, err := c.Preview(closed)
	declares := func(d due.Step) bool { return d.Duty == due.DeclareElected && d.Election.ID == t.ID }
	if err != nil || !slices.ContainsFunc(due.Steps(after), declares) {
		return
	}

	elect := ui.RecordOf(closed).AndThen(ui.WithContext(func(c *ui.Context) request.Request {
		if declare := UnopposedActions(c, c.Meeting.Election(t.ID)); declare != nil {
			return declare[0].Do()
		}
		return nil
	}))
	picker.WithSign(dialog.Key{Name: unopposedKey, Description: text.UnopposedElect, InFooter: true}, elect)
}

// AsksIfUnopposed reports whether unopposed candidates for t are declared elected after one question. That
// is not so in a write-up, or if the voters may reject them.
func AsksIfUnopposed(c *ui.Context, t *meeting.Election) bool {
	return !c.Meeting.IsEnteredAfterMeeting() && ProposedRule(c, t).Nobody == ""
}
