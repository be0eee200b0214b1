package nominations

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// orderActions returns the actions that put the nominees for e in the order of the ballot paper. It
// returns nil if there are fewer than two.
func (n *Screen) orderActions(c *ui.Context, e *meeting.Election) []ui.Action {
	if len(e.Nominees) < 2 {
		return nil
	}

	selected := e.Nominees[n.cursor.Index]
	moveBefore := func(before meeting.ID) meeting.Body {
		others := slices.Delete(slices.Clone(e.Nominees), n.cursor.Index, n.cursor.Index+1)
		at := slices.IndexFunc(others, func(x *meeting.Nominee) bool { return x.ID == before })
		if at < 0 {
			at = len(others)
		}
		return orderedEvent(e, slices.Insert(others, at, selected))
	}
	moves := n.cursor.ReorderActions(c, text.NomineeRows, c.Meeting.NomineeName(selected), len(e.Nominees),
		func(i int) meeting.ID { return e.Nominees[i].ID }, moveBefore)

	sorted := func() meeting.Body { return orderedEvent(e, alphabetically(c.Meeting, e)) }
	return append(moves, ui.Action{
		Command: text.NomineesSort, RecordsAtOnce: true,
		DisabledReason: func() error { return c.CheckFunc(sorted())() },
		Do:             func() request.Request { return ui.RecordOf(sorted()) },
	})
}

func orderedEvent(e *meeting.Election, nominees []*meeting.Nominee) meeting.NomineesOrdered {
	b := meeting.NomineesOrdered{Election: e.ID}
	for _, x := range nominees {
		b.Nominees = append(b.Nominees, x.ID)
	}
	return b
}

// alphabetically returns the nominees for e in alphabetical order. People go by their last word, which
// is a Vietnamese given name or an English surname. Organisations go by their first.
func alphabetically(m *meeting.Meeting, e *meeting.Election) []*meeting.Nominee {
	areOrganisations := e.Recipients() == meeting.Collectives
	if slices.ContainsFunc(e.Nominees, func(x *meeting.Nominee) bool { return x.Unit != "" }) {
		areOrganisations = !m.Info.Settings.Persons
	}
	compare := name.Compare
	if areOrganisations {
		compare = name.Alphabetical
	}

	bare := func(x *meeting.Nominee) string {
		withoutOffice, _, _ := strings.Cut(name.Bare(m.NomineeName(x)), ",")
		return withoutOffice
	}
	return slices.SortedStableFunc(slices.Values(e.Nominees), func(a, b *meeting.Nominee) int {
		return compare(bare(a), bare(b))
	})
}
