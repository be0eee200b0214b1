package attendance

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// proxyAndPostalVotesDialog returns a dialog that lists the proxies and postal
// votes of absent members. The user can add or withdraw one. If there are none,
// it returns the form that adds one.
func proxyAndPostalVotesDialog(c *ui.Context) dialog.Dialog {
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
			Result: ui.BuildDialog(func() dialog.Dialog { return whoCountsForQuorumPicker(c) }),
		},
	}
	for _, h := range c.Meeting.Holdings {
		if !h.Withdrawn.IsZero() {
			continue
		}
		options = append(options, dialog.Option{
			Label:  DescribeProxyOrPostalVote(c.Frame, c.Meeting, h.Holding),
			Detail: c.T(text.HoldingStates[c.Meeting.ProxyOrPostalVoteState(h)]), PrivateDetail: h.Instructions,
			Note: c.T(text.HoldingPickHint), Result: ui.Record{Body: meeting.HoldingWithdrawn{Holding: h.ID}},
		})
	}
	return dialog.NewPick(text.Capitalise(c.T(text.HoldingsName)), options, nil)
}

// DescribeProxyOrPostalVote describes a proxy or postal vote on one line: the absent
// voter, whether they vote by proxy or by post, who holds the proxy, and any
// agenda item or vote to which it is limited.
func DescribeProxyOrPostalVote(f widget.Frame, m *meeting.Meeting, h meeting.Holding) string {
	route := f.T(text.Routes[h.Route])
	parts := []string{f.T(text.HoldingOfSeveral, int(h.People), route)}
	if principal := m.PartyName(h.Principal); principal != "" {
		parts[0] = f.T(text.HoldingOfOne, principal, route)
	}
	if h.Part > 0 {
		parts = append(parts, f.T(m.Weighting.Measure.FormatWithUnit(h.Part)))
	}
	if holder := m.PartyName(h.Holder); holder != "" {
		parts = append(parts, f.T(text.HeldBy, holder))
	}
	parts = append(parts, ui.OrZero(m.Item(h.Item)).Name, text.PlainTextOnOneLine(ui.OrZero(m.Round(h.Round)).Subject))
	return ui.JoinParts(parts...)
}

// whoCountsForQuorumPicker returns a dialog that sets who counts towards the quorum,
// for example whether members who vote by proxy do.
func whoCountsForQuorumPicker(c *ui.Context) dialog.Dialog {
	var options []dialog.Option
	for _, basis := range meeting.QuorumBases() {
		set := meeting.QuorumBasisSet{Basis: basis}
		option := dialog.Option{
			Label: c.T(text.QuorumBases[basis]), DisabledReason: c.RefusalText(set), Result: ui.Record{Body: set},
		}
		if basis == c.Meeting.QuorumBasis {
			option.Detail = "✓"
		}
		options = append(options, option)
	}
	return dialog.NewPick(c.T(text.QuorumBasisTitle), options, nil).StartAtEnabled()
}

// postalAndProxyCountsLabel returns a label such as "2 by post · 3 by proxy",
// which counts the absent members who vote. It returns "" if there are none.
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

// proxyOrPostalVoteLabel returns a label that says whether the absent member u votes
// by proxy or by post. It returns "" if u does neither.
func proxyOrPostalVoteLabel(c *ui.Context, u *meeting.Unit) string {
	i := slices.IndexFunc(c.Meeting.Holdings, func(h *meeting.TimedHolding) bool {
		return h.Principal.Unit == u.ID && c.Meeting.ProxyOrPostalVoteState(h) == meeting.HoldingInForce
	})
	if i < 0 {
		return ""
	}
	return c.T(text.Routes[c.Meeting.Holdings[i].Route])
}
