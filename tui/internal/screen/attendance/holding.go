package attendance

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// ProxiesDialog returns a dialog that lists the proxies and postal
// votes of absent members. The user can add or withdraw one. If there are none,
// it returns the form that adds one.
func ProxiesDialog(c *ui.Context) dialog.Dialog {
	// Owners and shareholders often send their forms in days ahead.
	start := proxyOrPostalAnswers{holderExpected: c.Meeting.IsWeighted() && c.Meeting.Phase() == meeting.Planned}
	if len(c.Meeting.Holdings) == 0 {
		return proxyOrPostalVoteForm(c, start, nil)
	}
	options := []dialog.Option{
		{
			Label:  c.T(text.HoldingAdd),
			Result: ui.BuildDialog(func() dialog.Dialog { return proxyOrPostalVoteForm(c, start, nil) }),
		},
		{
			Label:  c.T(text.QuorumBasisTitle),
			Result: ui.BuildDialog(func() dialog.Dialog { return quorumBasisPicker(c) }),
		},
	}
	for _, h := range c.Meeting.Holdings {
		if !h.Withdrawn.IsZero() {
			continue
		}
		options = append(options, dialog.Option{
			Label:  DescribeProxyOrPostalVote(c.Frame, c.Meeting, h.Holding),
			Detail: c.T(text.HoldingStates[c.Meeting.ProxyOrPostalVoteState(h)]), PrivateDetail: h.Instructions,
			Note: c.T(text.HoldingPickHint), Result: ui.RecordOf(meeting.HoldingWithdrawn{Holding: h.ID}),
		})
	}
	return dialog.NewPick(name.Capitalise(c.T(text.HoldingsName.Label)), options, nil)
}

// DescribeProxyOrPostalVote describes a proxy or postal vote on one line: the absent
// voter, whether they vote by proxy or by post, who holds the proxy, and any
// agenda item or vote to which it is limited.
func DescribeProxyOrPostalVote(f widget.Frame, m *meeting.Meeting, h meeting.Holding) string {
	route := f.T(text.Routes[h.Route])
	parts := []string{f.T(text.HoldingOfSeveral, int(h.People), route)}
	if principal := m.ProxyGiverOrHolderName(h.Principal); principal != "" {
		parts[0] = f.T(text.About, principal, route)
	}
	if h.Part > 0 {
		parts = append(parts, f.T(m.Weighting.Measure.FormatWithUnit(h.Part)))
	}
	if holder := m.ProxyGiverOrHolderName(h.Holder); holder != "" {
		parts = append(parts, f.T(text.HeldBy, holder))
	}
	parts = append(parts, ui.OrZero(m.Item(h.Item)).Name, text.PlainTextOnOneLine(ui.OrZero(m.Round(h.Round)).Subject))
	return ui.JoinParts(parts...)
}

// quorumBasisPicker returns a dialog that sets who counts towards the quorum,
// for example whether members who vote by proxy do.
func quorumBasisPicker(c *ui.Context) dialog.Dialog {
	var options []dialog.Option
	for _, basis := range meeting.QuorumBases() {
		set := meeting.QuorumBasisSet{Basis: basis}
		option := dialog.Option{
			Label: c.T(text.QuorumBases[basis]), DisabledReason: c.RefusalText(set), Result: ui.RecordOf(set),
		}
		if basis == c.Meeting.QuorumBasis {
			option.Detail = "✓"
		}
		options = append(options, option)
	}
	return dialog.NewPick(c.T(text.QuorumBasisTitle), options, nil).StartAtEnabled()
}

// postalAndProxyCountsLabel returns a label that says how many absent members
// vote by post and by proxy, such as "2 by post · 3 by proxy". It returns "" if
// there are none.
func postalAndProxyCountsLabel(c *ui.Context) string {
	if len(c.Meeting.Holdings) == 0 {
		return ""
	}
	var parts []string
	for _, route := range []meeting.Route{meeting.ByPost, meeting.ByProxy} {
		if n := c.Meeting.CountAbsentMembersVotingBy(route); n > 0 {
			parts = append(parts, c.T(text.HoldingOfSeveral, int(n), c.T(text.Routes[route])))
		}
	}
	return ui.JoinParts(parts...)
}

// proxiesAndPostalVotesByGiver returns the usable proxies and postal votes,
// keyed by the ID of the member who gave them. They include proxies that will
// count only once their holder is present.
func proxiesAndPostalVotesByGiver(m *meeting.Meeting) map[meeting.ID][]*meeting.TimedHolding {
	given := map[meeting.ID][]*meeting.TimedHolding{}
	for _, h := range m.Holdings {
		if m.IsProxyOrPostalVoteUsable(h) {
			given[h.Principal.Unit] = append(given[h.Principal.Unit], h)
		}
	}
	return given
}

// usableProxyOrPostalVote returns the first usable proxy or postal vote given
// by the member u, or nil if there is none. Usable means that it can be counted
// now, or as soon as the person who votes for u is present.
func usableProxyOrPostalVote(m *meeting.Meeting, u *meeting.Unit) *meeting.TimedHolding {
	for _, h := range m.Holdings {
		if h.Principal.Unit == u.ID && m.IsProxyOrPostalVoteUsable(h) {
			return h
		}
	}
	return nil
}

// attendanceLabel returns the label for the attendance status of the member u.
// If no status has been entered but u has a usable proxy or postal vote, the
// label says that u votes by proxy or by post.
func attendanceLabel(m *meeting.Meeting, u *meeting.Unit) lang.Text {
	if u.Status == meeting.Unmarked {
		if h := usableProxyOrPostalVote(m, u); h != nil {
			return text.Routes[h.Route]
		}
	}
	return text.Statuses[u.Status]
}

// proxyOrPostalVoteNote returns a note on the state of the proxy or postal vote
// h, which the member u gave. The attendance list shows it beside the member's
// name, in addition to their attendance status. It may be empty.
func proxyOrPostalVoteNote(c *ui.Context, u *meeting.Unit, h *meeting.TimedHolding) string {
	state := c.Meeting.ProxyOrPostalVoteState(h)
	switch {
	case state == meeting.HoldingInForce && u.Status != meeting.Unmarked:
		return c.T(text.Routes[h.Route])
	case c.Meeting.Phase() == meeting.Planned: // no holder is expected to be present yet
		return ""
	}
	return c.T(text.HoldingStates[state])
}
