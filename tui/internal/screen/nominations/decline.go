package nominations

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// DeclineAction returns the action that records that a winner of e declines, and how the seat
// is then filled. The form starts at the selected winner, or at the only one. e must have a winner.
func DeclineAction(c *ui.Context, e *meeting.Election, selected meeting.ID) ui.Action {
	return giveUpSeatAction(c, text.AdHoc(c.Literal(text.Decline.Label, e.Name)), e,
		meeting.SeatDeclined{Nominee: selected})
}

// giveUpSeatAction returns the action that opens the form for b, in which a winner of e declines
// or is found ineligible. b.Nominee is the selected winner, if any.
func giveUpSeatAction(c *ui.Context, label *text.Command, e *meeting.Election, b meeting.SeatDeclined) ui.Action {
	r, winners := c.Meeting.LastRound(e), c.Meeting.Winners(e)
	probe := meeting.SeatDeclined{Round: r.ID, Nominee: winners[0].ID, Then: meeting.StaysOpen}
	return ui.DialogAction(nil, label, c.CheckFunc(probe), func() dialog.Dialog {
		var proposed meeting.Candidate
		for _, w := range winners {
			if w.ID == b.Nominee || len(winners) == 1 {
				proposed = w
			}
		}
		succession := successionQuestion(c, e, probe)
		winner := ui.TargetQuestion(text.DeclineWho, succession.Hint, winners, proposed,
			func(w meeting.Candidate) string { return w.Name },
			func(b *meeting.SeatDeclined, w meeting.Candidate) { b.Nominee = w.ID })
		// Resetting the room view ends the reading out of the winners.
		show := ui.ShowScene{Then: request.Batch{ui.GoTo{Screen: ui.VoteScreen, Round: r.ID}, warnOfUnqualifiedWinners}}
		title := c.T(text.Decline.Label, e.Name)
		if b.Ineligible {
			title = c.T(text.WinnerIneligible, e.Name)
		}
		b.Round = r.ID
		questions := []ui.Question[meeting.SeatDeclined]{winner, succession}
		return ui.EventForm(c, name.Capitalise(title), questions, b, ui.AsPayload, show)
	})
}

// warnOfUnqualifiedWinners is the request that names any winner who has lost the award on which
// theirs draws.
var warnOfUnqualifiedWinners = ui.WithContext(func(c *ui.Context) request.Request {
	m := c.Meeting.Public()
	for _, e := range m.Elections {
		if names := meeting.Names(m.UnqualifiedWinners(e)); len(names) > 0 {
			return ui.Warn{
				Text: c.T(text.NoLongerQualifies, strings.Join(names, "; "), e.Name, m.Election(e.From).Name),
			}
		}
	}
	return nil
})

// successionQuestion returns the question about how a seat of e that is given up is filled. It offers
// the ways with which the meeting accepts probe.
func successionQuestion(
	c *ui.Context, e *meeting.Election, probe meeting.SeatDeclined,
) ui.Question[meeting.SeatDeclined] {
	ways := slices.DeleteFunc(meeting.Successions(), func(way meeting.Succession) bool {
		probe.Then = way
		return c.CheckFunc(probe)() != nil
	})
	runnerUp := c.Meeting.RunnerUp(c.Meeting.Round(probe.Round))
	hint := c.Explain(&meeting.Refusal{Why: meeting.ErrNobodyNext})
	if runnerUp.ID != "" {
		hint = cmp.Or(OfficeHolderWarning(c, e, runnerUp), c.T(text.DeclineHint))
	}
	label := func(way meeting.Succession) string {
		if way == meeting.NextInVotes {
			return c.T(text.Successions[way]) + ": " + runnerUp.Name
		}
		return c.T(text.Successions[way])
	}
	return ui.TargetQuestion(text.DeclineThen, hint, ways, "", label,
		func(b *meeting.SeatDeclined, way meeting.Succession) { b.Then = way })
}

// OfficeHolderWarning returns a warning that names the candidates who have
// already won an election other than e. It returns "" if there are none.
func OfficeHolderWarning(c *ui.Context, e *meeting.Election, candidates ...meeting.Candidate) string {
	var warnings []string
	for _, x := range candidates {
		if offices := formatOfficesHeld(c, e, x); offices != "" {
			warnings = append(warnings, "! "+x.Name+" "+offices+".")
		}
	}
	return strings.Join(warnings, " ")
}

// formatOfficesHeld returns a phrase that names the offices other than e to which x has been elected.
// It leaves out a committee that e heads. It returns "" if there are none or e is nil.
func formatOfficesHeld(c *ui.Context, e *meeting.Election, x meeting.Candidate) string {
	if e == nil {
		return ""
	}
	held := slices.DeleteFunc(c.Meeting.Holds(e, x), func(other *meeting.Election) bool { return mayHead(e, other) })
	if len(held) == 0 {
		return ""
	}
	names := slice.Map(held, func(o *meeting.Election) string { return o.Name })
	return c.T(text.AlreadyElected, strings.Join(names, ", "))
}

// mayHead reports whether office may be the head of committee, or a deputy, as "Bí thư" is of "Chi ủy".
// Those who audit the others have a head of their own.
func mayHead(office, committee *meeting.Election) bool {
	leads := func(e *meeting.Election) bool {
		return name.HasPhrase(name.Search, e.Name, "bí thư", "chủ tịch", "chủ nhiệm", "trưởng", "phó ban",
			"chair", "chairs", "chairman", "chairwoman", "chairperson", "president", "presidents")
	}
	audits := func(e *meeting.Election) bool {
		return name.HasPhrase(name.Search, e.Name, "kiểm soát", "kiểm tra", "thanh tra", "audit", "auditors",
			"supervisory")
	}
	return committee.Rule.Quota != 1 && leads(office) && !leads(committee) && audits(office) == audits(committee)
}
