package motions

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// CastingVoteActions returns the actions that record the chair's casting vote on the open motion r,
// whether or not its rule mentions one. then follows the vote, and may be nil. CastingVoteActions
// returns nil unless r is tied.
func CastingVoteActions(c *ui.Context, r *meeting.Round, then request.Request) []ui.Action {
	if r.State != meeting.Open || !r.IsTiedMotion() {
		return nil
	}
	return []ui.Action{
		castingVoteAction(c, r, "+", text.CastingFor, true, then),
		castingVoteAction(c, r, "-", text.CastingAgainst, false, then),
	}
}

// castingVoteAction returns the action for one casting vote on r. If the chair takes no part, it first
// asks who presides.
func castingVoteAction(
	c *ui.Context, r *meeting.Round, key string, name *text.Command, agreed bool, then request.Request,
) ui.Action {
	bodies := castingVoteEvents(r, agreed)
	if c.Meeting.CheckChairCanDecide(r) != nil {
		ask := func() request.Request { return people.AskWhoPresides(c, r, then, bodies...) }
		return ui.Action{Keys: []string{key}, Command: name, Do: ask}
	}
	action := c.RecordAction([]string{key}, name, bodies[0])
	action.Do = func() request.Request { return recordOrReport(c, then, bodies...) }
	return action
}

// castingVoteEvents returns the event payloads that record the chair's casting vote on the tied motion r.
func castingVoteEvents(r *meeting.Round, agreed bool) []meeting.Body {
	given := meeting.CastingVoteGiven{Round: r.ID, Agreed: agreed}
	if r.Casting() {
		return []meeting.Body{given}
	}
	return []meeting.Body{meeting.CastingVoteAllowed{Round: r.ID}, given}
}

// recordOrReport returns the request that records bodies as one action and then handles then, which
// may be nil. If the meeting rejects them, the request shows why.
func recordOrReport(c *ui.Context, then request.Request, bodies ...meeting.Body) request.Request {
	record, err := c.RecordTogether(bodies, then)
	if err != nil {
		return request.Error{Err: err}
	}
	return record
}
