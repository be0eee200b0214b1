package editorpane

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// Actions, votes and speeches store names as text. A corrected name reaches them through
// further events, so that stored records replay as they always did.

// FollowCorrectedNames returns a request to handle once bodies are recorded. If they correct
// the name of a member, an officer or a guest, it corrects the other uses of that name.
// It then handles the request then, which may be nil.
func (e *Editor) FollowCorrectedNames(m *meeting.Meeting, bodies []meeting.Body, then request.Request) request.Request {
	if !slices.ContainsFunc(bodies, mayCorrectName) {
		return then
	}
	before := revise.NamesOf(m)
	return ui.WithContext(func(c *ui.Context) request.Request { return e.followRenames(c, before, then) })
}

// mayCorrectName reports whether body can change a name. [Editor.Save] deals with typed lines.
func mayCorrectName(body meeting.Body) bool {
	switch body.(type) {
	case meeting.UnitChanged, meeting.RosterTaken, meeting.OfficerChanged, meeting.GuestChanged,
		meeting.SubstituteNamed, meeting.Undone, meeting.Redone, meeting.Revised:
		return true
	}
	return false
}

// renames holds the corrections of one change, sorted by the old names.
type renames []revise.Rename

// in returns list, which is a name or several separated by commas, with the names corrected.
func (r renames) in(list string) string {
	const comma = ", "
	list = comma + list + comma
	for _, x := range r {
		if x.ReachesAll() {
			list = strings.ReplaceAll(list, comma+x.Old+comma, comma+x.New+comma)
		}
	}
	return list[len(comma) : len(list)-len(comma)]
}

// ownerEdit returns the edit that corrects the owners of the actions that are typed lines.
// Unlike the event of a form, it remembers whether each line names its owner.
func (r renames) ownerEdit(m *meeting.Meeting) (edit meeting.MinutesEdited) {
	for _, d := range m.Directives {
		key := meeting.ActionKey(d.ID)
		if w := m.Wording(key); r.in(w.Fact.Owner) != w.Fact.Owner {
			w.Fact.Owner = r.in(w.Fact.Owner)
			edit.Entries = append(edit.Entries, meeting.EntryEdit{Key: key, EntryWording: w})
		}
	}
	return edit
}

// otherPayloads returns the event payloads that correct the other names in actions. Those
// that were typed or carried over have no entry that a correction could replace.
func (r renames) otherPayloads(m *meeting.Meeting) (bodies []meeting.Body) {
	addIf := func(body meeting.Body, names ...string) {
		if slices.ContainsFunc(names, func(s string) bool { return r.in(s) != s }) {
			bodies = append(bodies, body)
		}
	}
	for _, d := range m.Directives {
		n, with := d.NewDirective, r.in(d.With)
		n.Owner, n.By = r.in(d.Owner), r.in(d.By)
		switch {
		case d.Decision != "":
			task := meeting.TaskGiven{ID: d.ID, Decision: d.Decision, Owner: n.Owner, With: with, Due: d.Due}
			addIf(task, d.Owner, d.With)
		case m.Wording(meeting.ActionKey(d.ID)).Fact.Text != "":
			addIf(meeting.DirectiveChanged{NewDirective: n, With: with}, d.With, d.By)
		default:
			addIf(meeting.DirectiveChanged{NewDirective: n, With: with}, d.Owner, d.With, d.By)
		}
	}
	return bodies
}

// warnOfOldName returns a request that warns if the meeting still has one of the old
// names. Otherwise it returns nil.
func (r renames) warnOfOldName(c *ui.Context) request.Request {
	m := c.Meeting
	if c.VisibleToRoom {
		m = m.Public()
	}
	for _, x := range r {
		if warnings := x.Warnings(c, m); warnings != nil {
			return ui.Warn{Text: strings.Join(warnings, " ")}
		}
	}
	return nil
}

// followRenames returns a request that corrects the other uses of each name that differs
// from before, and then handles the request then. If that would change a declared result, the
// secretary decides.
func (e *Editor) followRenames(c *ui.Context, before revise.Names, then request.Request) request.Request {
	r := renames(revise.FindRenames(before, c.Meeting))
	if len(r) == 0 {
		return then
	}
	draft := c.NewCorrection()
	if !draft.Rename(r...) {
		return e.renameInActions(c, r, then)
	}
	rest := ui.WithContext(func(c *ui.Context) request.Request { return e.renameInActions(c, r, then) })
	record, err := c.CheckedCorrection(draft, request.Batch{r.announce(c), rest})
	if err != nil || r.affectsOtherCandidate(c.Meeting) {
		return e.renameInActions(c, r, request.Batch{then, ui.ReviewCorrection{Draft: draft}})
	}
	return record
}

// affectsOtherCandidate reports whether a candidate who is not a member has one of the old names.
// They may be a namesake.
func (r renames) affectsOtherCandidate(m *meeting.Meeting) bool {
	hasOldName := func(n *meeting.Nominee) bool { return r.in(n.Name) != n.Name }
	return slices.ContainsFunc(m.Titles, func(t *meeting.Title) bool {
		return slices.ContainsFunc(t.Nominees, hasOldName)
	})
}

func (r renames) announce(c *ui.Context) request.Request {
	return ui.Notify{Text: c.T(text.NameCorrectedElsewhere, r[0].New)}
}

// renameInActions returns a request that corrects the names that actions still have, and then
// handles the request then.
func (e *Editor) renameInActions(c *ui.Context, r renames, then request.Request) request.Request {
	edit := r.ownerEdit(c.Meeting)
	isRefused := func(b meeting.Body) bool { return c.CheckFunc(b)() != nil }
	bodies := slices.DeleteFunc(append([]meeting.Body{edit}, r.otherPayloads(c.Meeting)...), isRefused)
	if len(bodies) == 0 {
		return request.Batch{r.warnOfOldName(c), then}
	}
	if e.ownSeq == c.Meeting.Head().Seq {
		e.ownerEdit = edit
	}
	return ui.Record{Bodies: bodies, Then: request.Batch{r.announce(c), r.warnOfOldName(c), then}}
}
