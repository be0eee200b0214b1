package attendance

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// withProxiesPattern matches [name.Search] of a count such as "21 in person, 9 by proxy" or "21; ủy quyền 09".
var withProxiesPattern = lazy.Regexp(`^(\d+)(?: in person| present| co mat)?(?: and| va)? ` +
	`(?:(\d+) (?:more )?(?:by proxy|proxy|proxies|(?:qua )?uy quyen)|uy quyen (\d+))$`)

// groupedDigits matches a part of a number such as "1,200", which [name.Search] would split in two.
var groupedDigits = lazy.Regexp(`\d[.,]\d{3}\b`)

// cutProxies splits typed into the numbers present and by proxy. If it is no such count, present is typed
// and proxies is empty.
func cutProxies(typed string) (present, proxies string) {
	match := withProxiesPattern().FindStringSubmatch(name.Search(typed))
	if match == nil || groupedDigits().MatchString(typed) {
		return typed, ""
	}
	return match[1], match[2] + match[3]
}

// withProxiesQuestion returns the questions of a head count with one for the number of proxies, after the
// first. That first question, for the number present, then takes both numbers too.
func withProxiesQuestion(c *ui.Context, questions []ui.Question[headCountAnswers]) []ui.Question[headCountAnswers] {
	present := questions[0]
	questions[0].Parse = func(typed string, a *headCountAnswers) error {
		inPerson, _ := cutProxies(typed)
		return present.Parse(inPerson, a)
	}
	questions[0].Read = func(typed string, values []string) dialog.Reading {
		inPerson, _ := cutProxies(typed)
		return present.Read(inPerson, values)
	}
	typedWithPresent := func(values []string) string {
		_, proxies := cutProxies(present.Text(values))
		return proxies
	}

	q := ui.ParsedQuestion(text.CountProxiesLabel, "", c.T(text.CountProxiesHint),
		func(a *headCountAnswers, typed string) (err error) {
			if a.proxies, err = ui.ParseInt(cmp.Or(typed, "0")); err == nil && a.proxies < 0 {
				return &meeting.Refusal{Why: meeting.ErrRange, Details: []any{a.proxies}}
			}
			return err
		}).AsFigure()
	if n := countedProxies(c.Meeting); n > 0 {
		q.Value = strconv.Itoa(n)
	}
	q.DeriveValue = func(values []string) string { return cmp.Or(typedWithPresent(values), q.Value) }
	return slices.Insert(questions, 1, q)
}

// CountProxiesOptions returns the option that makes a quorum by counting the proxies. It returns nil if that is
// not needed or not enough. Only the organisation's rules can say whether they count, so the option must not be
// the selected one.
func CountProxiesOptions(c *ui.Context) []dialog.Option {
	if len(c.Meeting.Holdings) == 0 || !c.Meeting.Quorum().IsKnownNotMet() {
		return nil
	}

	set := meeting.QuorumBasisSet{Basis: meeting.WithProxies}
	m, err := c.Preview(set)
	if err != nil || !m.Quorum().Met {
		return nil
	}
	return []dialog.Option{{Label: c.T(text.CountProxies, int(m.Quorum().Represented)), Result: ui.RecordOf(set)}}
}

// askIfProxiesCount returns the request that offers the [CountProxiesOptions] after a head count, or nil
// if there are none.
func askIfProxiesCount(c *ui.Context) request.Request {
	offers := CountProxiesOptions(c)
	if offers == nil || c.IsPast {
		return nil
	}

	options := append([]dialog.Option{{Label: c.T(text.QuorumBases[c.Meeting.QuorumBasis])}}, offers...)
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.QuorumBasisTitle), options, nil)}
}

// isOnlyCounted reports whether h is a number of proxies for the whole meeting, which names nobody.
func isOnlyCounted(h *meeting.TimedHolding) bool {
	namesNobody := h.Principal == meeting.Party{} && h.Holder == meeting.Party{}
	isGeneral := h.Item == "" && h.Round == "" && len(h.Instructed) == 0
	return h.Route == meeting.ByProxy && h.Withdrawn.IsZero() && namesNobody && isGeneral
}

// countedProxies returns the number of proxies in m for which [isOnlyCounted] is true.
func countedProxies(m *meeting.Meeting) (n int) {
	for _, h := range m.Holdings {
		if isOnlyCounted(h) {
			n += int(h.People)
		}
	}
	return n
}

// eventsToCountProxies returns the event payloads that make n the result of [countedProxies].
func eventsToCountProxies(c *ui.Context, n int) (withdrawn, given []meeting.Body) {
	more := n - countedProxies(c.Meeting)
	if more < 0 {
		more = n
		for _, h := range c.Meeting.Holdings {
			if isOnlyCounted(h) {
				withdrawn = append(withdrawn, meeting.HoldingWithdrawn{Holding: h.ID})
			}
		}
	}

	if more > 0 {
		proxies := meeting.Holding{Route: meeting.ByProxy, People: meeting.People(more)}
		given = proxyOrPostalAnswers{Holding: proxies}.eventPayloads(c)
	}
	return withdrawn, given
}
