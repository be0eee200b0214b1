package screen

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// declines are for each office that somebody was elected to. They have no key, since that is rare: F2 finds them, the last one first.
func (c *Context) declines() (all []Action) {
	for _, t := range slices.Backward(c.M.Titles) {
		if t.Office != meeting.Award && len(c.M.Winners(t)) > 0 {
			all = append(all, c.decline(nil, c.Filled(text.Decline, t.Name), t, ""))
		}
	}
	return all
}

// decline asks who of the elected does not take an office, and where the seat goes.
func (c *Context) decline(keys []string, name lang.Text, t *meeting.Title, who string) Action {
	r, winners := c.M.LastRound(t), c.M.Winners(t)
	probe := meeting.SeatDeclined{Round: r.ID, Nominee: winners[0].ID, Then: meeting.StaysOpen}
	return open(keys, name, c.May(probe), func() dialog.Dialog {
		names, ways, next := meeting.Names(winners), meeting.Successions(), c.M.RunnerUp(r)
		goes := dialog.Field{
			Label: text.DeclineThen, Choices: choices(ways, words(c, text.Successions)), Hint: c.T(text.DeclineHint),
		}
		goes.Choices[0] += ": " + next.Name
		if next.ID == "" {
			ways, goes.Choices, goes.Hint = ways[1:], goes.Choices[1:], c.explain(&meeting.Refusal{
				Why: meeting.ErrNobodyNext,
			})
		} else if held := c.holders(t, next); held != "" {
			goes.Hint = held
		}
		goes.Value = goes.Choices[0]
		fields := []dialog.Field{
			{Label: text.DeclineWho, Choices: names, Value: names[max(0, slices.Index(names, who))], Hint: goes.Hint},
			goes,
		}
		return c.form(text.Capital(c.T(text.Decline, t.Name)), fields, func(v []string) (meeting.Body, error) {
			return meeting.SeatDeclined{
				Round: r.ID, Nominee: winners[find(names, v[0])].ID, Then: ways[find(goes.Choices, v[1])],
			}, nil
		}, Show{Then: Go{Screen: VoteScreen, Round: r.ID}}) // which ends the reading out of names
	})
}

// contenders is how many stand in the next round of a title: the line for nobody is none of them.
func contenders(t *meeting.Title, next meeting.Next) int {
	return len((&meeting.Round{Title: t.ID, Candidates: next.Candidates}).Standing())
}

// holders points out who of these has been elected to another office already; it is empty where nobody has.
func (c *Context) holders(t *meeting.Title, candidates ...meeting.Candidate) string {
	var said []string
	for _, x := range candidates {
		if held := c.held(t, x); held != "" {
			said = append(said, "! "+x.Name+" "+held+".")
		}
	}
	return strings.Join(said, " ")
}

// held names those offices of one candidate.
func (c *Context) held(t *meeting.Title, x meeting.Candidate) string {
	if t == nil || len(c.M.Holds(t, x)) == 0 {
		return ""
	}
	return c.T(text.Holds,
		strings.Join(choices(c.M.Holds(t, x), func(o *meeting.Title) string { return o.Name }), ", "))
}

// warned are the lines of a question before these names are declared elected, with who holds an office already above them.
func (c *Context) warned(r *meeting.Round, names []string, lines ...string) []string {
	elected := slices.DeleteFunc(slices.Clone(r.Candidates), func(x meeting.Candidate) bool {
		return !slices.Contains(names, x.Name)
	})
	if held := c.holders(c.M.Title(r.Title), elected...); held != "" {
		return append([]string{held, ""}, lines...)
	}
	return lines
}
