package vote

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// DescribeTurnoutChange describes the effect of the latest event b on an absent
// chair or secretary and on the majorities of open votes, as in "Vụ Hạnh
// về: cần 3 trên 4". It returns "" if b did not change attendance.
// alreadyNamed reports whether the user has been told who came or left.
func DescribeTurnoutChange(f widget.Frame, m *meeting.Meeting, b meeting.Body, alreadyNamed bool) string {
	switch undone := b.(type) {
	case meeting.UndoneAlone:
		b = m.Trail()[undone.Seq-1].Body
	case meeting.Undone:
		if s, err := m.NextAction(); err == nil {
			b = s.Body
		}
	case meeting.Redone:
		if s, err := m.LastAction(); err == nil {
			b = s.Body
		}
	}
	if changed, ok := b.(meeting.MembershipChanged); ok && m.Unit(changed.Unit) != nil {
		b = meeting.UnitsMarked{Units: []meeting.ID{changed.Unit}}
	}
	if declared, ok := b.(meeting.InterestDeclared); ok {
		return turnouts(f, m, meeting.UnitsMarked{Units: []meeting.ID{declared.Unit}}, true)
	}
	marked, ok := b.(meeting.UnitsMarked)
	if !ok {
		return ""
	}
	var said []string
	for _, id := range marked.Units {
		if o := people.AbsentOfficer(m, m.Unit(id)); o != nil {
			said = append(said, f.T(text.OfficerAway, o.Person.Name, text.Roles[o.Role], people.ReplaceOfficerKey))
		}
	}
	if votes := turnouts(f, m, marked, alreadyNamed); votes != "" {
		said = append(said, votes)
	}
	return strings.Join(said, " · ")
}

// turnouts says what marking units has done to the votes that are open.
func turnouts(f widget.Frame, m *meeting.Meeting, marked meeting.UnitsMarked, told bool) string {
	rounds := m.Piles()
	if len(rounds) == 0 {
		return ""
	}
	u := m.Unit(marked.Units[0])
	var said []string
	for _, r := range rounds {
		words := turnout(f, m, r, u)
		if len(rounds) > 1 {
			words = r.Subject + ": " + words
		}
		said = append(said, words)
	}
	words := strings.Join(said, "; ")
	if told {
		return words
	}
	who := u.Name
	if n := len(marked.Units); n > 1 {
		who = f.T(text.TurnoutUnits, n)
	}
	change := text.TurnoutAway
	switch u.Status {
	case meeting.Present:
		change = text.TurnoutCame
	case meeting.Left:
		change = text.TurnoutLeft
	}
	return f.T(change, who) + ": " + words
}

// turnout says how many vote in a round now that a unit has come or gone, and how many are needed.
func turnout(f widget.Frame, m *meeting.Meeting, r *meeting.Round, u *meeting.Unit) string {
	here, votes := u.Status == meeting.Present && !slices.Contains(r.Interested, u.ID), slices.Contains(r.Electorate,
		u.ID)
	words := f.T(text.TurnoutVoting, r.Voters())
	if n := needed(r); n > 0 {
		words = f.T(text.TurnoutNeeded, n, r.Voters())
	}
	switch {
	case here && slices.Contains(m.Unserved(r), u):
		return f.T(text.TurnoutUnserved, paperKey)
	case here == votes:
		return words
	case votes: // it has a paper, has answered, or its hand was counted
		return f.T(text.TurnoutStays) + "; " + words
	case r.Method == meeting.RollCallVote:
		return f.T(text.TurnoutUncalled) + "; " + words
	}
	return f.T(text.TurnoutLate) + "; " + words
}

// needed is how many must agree, where that is known before anything is counted; else 0.
func needed(r *meeting.Round) int {
	of := map[tally.Base]int{tally.Members: r.Members, tally.Present: r.Present, tally.Voters: r.Voters()}[r.Rule.Base]
	if of == 0 || r.Recuse || r.Method == meeting.Consensus || r.Rule.Threshold.Num == 0 {
		return 0
	}
	return r.Rule.Needed(of)
}

const paperKey = "Ctrl+N"

// LatePaperActions returns the action that hands a ballot paper to the first
// member who arrived after those of rounds were issued, or nil if nobody did.
func LatePaperActions(c *ui.Context, rounds ...*meeting.Round) []ui.Action {
	for _, r := range rounds {
		if late := c.Meeting.Unserved(r); len(late) > 0 {
			name := c.Literal(text.PaperHand, late[0].Name)
			return []ui.Action{
				c.RecordAction([]string{strings.ToLower(paperKey)}, name,
					meeting.PaperHanded{Round: r.ID, Unit: late[0].ID}),
			}
		}
	}
	return nil
}

// offerPaper puts handPaper among the actions of a ballot: in sight until papers are counted.
func offerPaper(c *ui.Context, r *meeting.Round, actions []ui.Action) []ui.Action {
	const usual = 3 // keys that keep their places
	at := len(actions)
	if !r.Counted() {
		at = min(at, usual)
	}
	return slices.Insert(actions, at, LatePaperActions(c, r)...)
}

// leftWords names the voters who had left by the attendance, where papers are missing; the program cannot know whose are.
func leftWords(c *ui.Context, r *meeting.Round, returned int) string {
	if r.Issued == nil || returned >= *r.Issued || len(r.Left) == 0 {
		return ""
	}
	names := make([]string, len(r.Left))
	for i, id := range r.Left {
		names[i] = c.Meeting.Unit(id).Name
	}
	const most = 3
	said := strings.Join(names[:min(most, len(names))], ", ")
	if more := len(names) - most; more > 0 {
		said += " " + c.T(text.OtherUnits, more)
	}
	return c.T(text.LeftBefore, said)
}
