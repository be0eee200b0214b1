package editorpane

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// A replacement is one use of Replace all. It first changes the sources of generated text, so that
// every document follows: names, then terms and details. Last, it changes what the minutes still have.
type replacement struct {
	query   editor.Query
	with    string
	matches int // in the minutes, before any change

	firstEvent uint64   // the number that its first event gets
	report     []string // the sentences that say which sources have changed
}

// in returns s, which is one line, with the replacement made.
func (r replacement) in(s string) string {
	if replaced := r.query.ReplaceIn(s, r.with); replaced != s {
		return cmp.Or(name.Normalize(replaced), s)
	}
	return s
}

// replaceAllMatches closes the find bar, and returns a request that replaces every match of its
// text in the documents of the meeting.
func (e *Editor) replaceAllMatches(c *ui.Context) request.Request {
	r := replacement{query: e.find.search(), with: e.find.replacement.Value(), matches: e.find.count}
	e.closeFindBar()
	return e.Save(c, ui.WithContext(func(c *ui.Context) request.Request { return e.replaceInNames(c, r) }))
}

// replaceInNames returns a request that previews the correction of the names that r changes, and
// goes on if the secretary saves it.
func (e *Editor) replaceInNames(c *ui.Context, r replacement) request.Request {
	r.firstEvent = c.Meeting.Head().Seq + 1
	draft := c.NewCorrection()
	if c.CheckCorrectable() != nil || !draft.Respell(r.in) {
		return e.replaceInSettings(c, r)
	}
	r.report = []string{c.T(text.ReplacedNames, len(draft.Renames))}
	rest := func(c *ui.Context) request.Request { return e.replaceInSettings(c, r) }
	return ui.ReviewCorrection{Draft: draft, Then: ui.WithContext(rest)}
}

// replaceInSettings returns a request that records r as a term if it is one, makes it in the
// meeting's details, and then makes it in the text.
func (e *Editor) replaceInSettings(c *ui.Context, r replacement) request.Request {
	isRefused := func(b meeting.Body) bool { return c.CheckFunc(b)() != nil }
	bodies, style := slices.DeleteFunc(r.detailPayloads(c.Meeting), isRefused), r.inHouseStyle(c.Meeting.HouseStyle)
	if len(bodies) > 0 {
		r.report = append(r.report, c.T(text.ReplacedDetails, len(bodies)))
	}
	term := meeting.Term{Old: name.Normalize(r.query.Text), New: name.Normalize(r.with)}
	isTerm := paper.IsTerm(c.Meeting, term)
	if isTerm {
		style.Terms = append(slices.Clip(style.Terms), term)
	}
	if set := (meeting.HouseStyleSet{HouseStyle: style}); !isRefused(set) {
		bodies = append(bodies, set)
		r.report = slices.Insert(r.report, 0, c.T(text.ReplacedTerm, term.New))
	}
	if len(bodies) == 0 {
		return e.replaceInText(c, r)
	}
	rest := func(c *ui.Context) request.Request { return e.replaceInText(c, r) }
	return ui.RecordAll{Bodies: meeting.AsOneAction(bodies...), Then: ui.WithContext(rest)}
}

// inLines returns lines with the replacement made, and without any line that it empties.
func (r replacement) inLines(lines []string) []string {
	return slices.DeleteFunc(ui.Labels(lines, r.in), func(line string) bool { return name.Normalize(line) == "" })
}

// inHouseStyle returns style with the replacement made in its masthead and its signature titles.
func (r replacement) inHouseStyle(style meeting.HouseStyle) meeting.HouseStyle {
	style.MastheadText = r.inLines(style.MastheadText)
	for document, list := range maps.Clone(style.SignerLists) {
		list = slices.Clone(list)
		for i := range list {
			list[i].Title = r.in(list[i].Title)
		}
		style = style.WithSignerList(document, list)
	}
	return style
}

// detailPayloads returns the event payloads that make the replacement in the title, place and
// letterhead of m, in the names of its items, and in the offices of its people.
func (r replacement) detailPayloads(m *meeting.Meeting) (bodies []meeting.Body) {
	replace := func(fields ...*string) (changed bool) {
		for _, field := range fields {
			if now := r.in(*field); now != *field {
				*field, changed = now, true
			}
		}
		return changed
	}
	i := m.Info
	i.Receiver = r.inLines(i.Receiver)
	changesRecipients := !slices.Equal(i.Receiver, m.Info.Receiver)
	if replace(&i.Title, &i.Place, &i.City, &i.Superior, &i.Agency, &i.Signatory) || changesRecipients {
		bodies = append(bodies, m.ChangeInfo(i))
	}
	for _, it := range m.Items {
		if n := it.NewItem; !it.Written && replace(&n.Name, &n.Who) {
			bodies = append(bodies, meeting.ItemChanged{NewItem: n})
		}
	}
	for _, u := range m.Units {
		if n := u.NewUnit; replace(&n.Representative.Office) {
			bodies = append(bodies, meeting.UnitChanged{NewUnit: n})
		}
	}
	for _, o := range m.Officers {
		if replace(&o.Person.Office) {
			bodies = append(bodies, meeting.OfficerChanged{Officer: o})
		}
	}
	for _, g := range m.Guests {
		if replace(&g.Person.Office) {
			bodies = append(bodies, meeting.GuestChanged{Guest: g})
		}
	}
	return bodies
}

// replaceInText replaces the matches that the minutes still have. It returns a request that saves
// them, and reports all that r has changed.
func (e *Editor) replaceInText(c *ui.Context, r replacement) request.Request {
	e.reloadMinutes(c)
	rollBack := e.buffer.Checkpoint()
	count, reworded := e.buffer.ReplaceAll(r.query, r.with)
	switch {
	case r.report == nil && count == 0:
		rollBack()
	case r.report != nil && e.WouldUndoTyping(c):
		e.buffer.JoinEventsToUndoStep(r.firstEvent)
		count = r.matches // the others have followed their sources
	}
	if count > 0 || r.report == nil {
		r.report = slices.Insert(r.report, 0, c.T(text.Replaced, count))
	}
	if reworded > 0 {
		r.report = append(r.report, c.T(text.ReplacedRecorded, reworded))
	}
	return e.Save(c, ui.Notify{Text: strings.Join(r.report, " ")})
}

// undoEventsBetween returns a request that undoes this machine's actions, as long as they are
// numbered from first to last.
func undoEventsBetween(first, last uint64) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		step, err := c.Meeting.LastActionAt(c.Machine)
		if err != nil || step.Event.Seq < first || step.Event.Seq > last {
			return ui.Notify{Text: c.T(text.ReplacementUndone)}
		}
		undo, err := c.Meeting.TakeBack(step)
		if err != nil {
			return request.Error{Err: err}
		}
		return ui.Record{Body: undo, Then: undoEventsBetween(first, last)}
	})
}
