package cascade

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// Renames holds the corrections of one change, sorted by the old names.
type Renames []revise.Rename

// In returns list, which is a name or several separated by commas, with the names corrected.
func (r Renames) In(list string) string {
	const comma = ", "
	list = comma + list + comma
	for _, x := range r {
		if x.ReachesAll() {
			list = strings.ReplaceAll(list, comma+x.Old+comma, comma+x.New+comma)
		}
	}
	return list[len(comma) : len(list)-len(comma)]
}

// reaching returns the corrections that apply to the action, which may come from an earlier meeting.
func (r Renames) reaching(action *meeting.Action) Renames {
	return slices.DeleteFunc(slices.Clone(r), func(x revise.Rename) bool { return x.IsRetyped && action.Origin != "" })
}

// OwnerEdit returns the edit that corrects the owners of the actions that are typed lines.
// Unlike the event of a form, it remembers whether each line names its owner.
func (r Renames) OwnerEdit(m *meeting.Meeting) (edit meeting.MinutesEdited) {
	for _, a := range m.Actions {
		key := meeting.ActionKey(a.ID)
		if w := m.Wording(key); r.In(w.Fact.Owner) != w.Fact.Owner {
			w.Fact.Owner = r.In(w.Fact.Owner)
			edit.Entries = append(edit.Entries, meeting.EntryEdit{Key: key, EntryWording: w})
		}
	}
	return edit
}

// OtherPayloads returns the event payloads that correct the other names in actions. Those
// that were typed or carried over have no entry that a correction could replace.
func (r Renames) OtherPayloads(m *meeting.Meeting) (bodies []meeting.Body) {
	for _, a := range m.Actions {
		r := r.reaching(a)
		addIf := func(body meeting.Body, names ...string) {
			if slices.ContainsFunc(names, func(s string) bool { return r.In(s) != s }) {
				bodies = append(bodies, body)
			}
		}

		n, with := a.NewAction, r.In(a.With)
		n.Owner, n.By = r.In(a.Owner), r.In(a.By)
		switch {
		case a.Decision != "":
			task := meeting.TaskGiven{ID: a.ID, Decision: a.Decision, Owner: n.Owner, With: with, Due: a.Due}
			addIf(task, a.Owner, a.With)
		case m.Wording(meeting.ActionKey(a.ID)).Fact.Text != "":
			addIf(meeting.ActionChanged{NewAction: n, With: with}, a.With, a.By)
		default:
			addIf(meeting.ActionChanged{NewAction: n, With: with}, a.Owner, a.With, a.By)
		}
	}
	return bodies
}

// AffectsOtherCandidate reports whether a candidate who is not a member has one of the old names.
// They may be a namesake.
func (r Renames) AffectsOtherCandidate(m *meeting.Meeting) bool {
	hasOldName := func(n *meeting.Nominee) bool { return r.In(n.Name) != n.Name }
	return slices.ContainsFunc(m.Elections, func(e *meeting.Election) bool {
		return slices.ContainsFunc(e.Nominees, hasOldName)
	})
}

// Announce returns the request that says that the first name of r was corrected in other places too.
func (r Renames) Announce(c *ui.Context) request.Request {
	return ui.Notify{Text: c.T(text.NameCorrectedElsewhere, r[0].New)}
}

// WarnOfOldName returns a request that warns if the meeting still has one of the old
// names. Otherwise it returns nil.
func (r Renames) WarnOfOldName(c *ui.Context) request.Request {
	m := c.Meeting
	if c.VisibleToRoom {
		m = m.Public()
	}
	if warnings := revise.Warnings(c, m, r); warnings != nil {
		return ui.Warn{Text: strings.Join(warnings[0], " ")}
	}
	return nil
}

// EditsPerson reports whether b comes from the form for a member, substitute, guest or officer.
func EditsPerson(b meeting.Body) bool {
	switch b.(type) {
	case meeting.UnitChanged, meeting.SubstituteNamed, meeting.GuestChanged, meeting.OfficerChanged:
		return true
	}
	return false
}
