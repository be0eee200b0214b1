package editorpane

import (
	"reflect"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	minutesscreen "thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// OfferToTidyPunctuation returns a request that lists the corrections of [Editor.nextTidying] for the
// minutes, and saves those that the secretary leaves ticked. The audience does not see them.
// Once none is left, it offers to write out abbreviations.
//
// showEditor runs just before the corrections are applied, and may be nil.
func (e *Editor) OfferToTidyPunctuation(c *ui.Context, r ui.TidyMinutes, showEditor request.Request) request.Request {
	if err := c.CheckMinutesEditable(); err != nil {
		return request.Error{Err: err}
	}

	proposals, label, isLast := e.nextTidying(c)
	changes := minutesscreen.LinesChangedByTidying(proposals)
	if len(changes) == 0 {
		return e.offerToWriteOutNames(r, showEditor, ui.Notify{Text: c.T(text.TidyNothing)})
	}

	g := dialog.Group{Name: text.TidyCount.With(len(changes)), Optional: true}
	for _, change := range changes {
		g.Items = append(g.Items, c.T(text.TidyBefore, change.Before))
		g.Details = append(g.Details, []string{c.T(text.TidyAfter, change.After)})
		g.Checked = append(g.Checked, !e.untickedLines[change.Before])
	}

	report, next := text.TidyRestLeft, request.Request(nil)
	if isLast {
		report, next = text.TidyDone, e.offerToWriteOutNames(r, nil, r.Answered)
	}
	submit := func(groups []dialog.Group) request.Request {
		ticked := e.keepTicked(proposals, groups[0].Checked)
		if ticked == nil {
			return next
		}
		return request.Batch{showEditor, e.applyTidying(ticked, request.Batch{ui.Notify{Text: c.T(report)}, next})}
	}
	return ui.OpenDialog{Dialog: dialog.NewChecks(name.Capitalise(c.T(label))+"?", []dialog.Group{g}, submit).Private()}
}

// keepTicked returns proposals with only the ticked changes, and remembers the lines of the others.
// ticks holds one value for each changed line.
func (e *Editor) keepTicked(proposals []minutes.Tidying, ticks []bool) (ticked []minutes.Tidying) {
	for _, t := range proposals {
		t.After = slices.Clone(t.After)
		for i, before := range t.Before {
			if before == t.After[i] {
				continue
			}
			if !ticks[0] {
				t.After[i] = before
			}
			e.untickedLines[before], ticks = !ticks[0], ticks[1:]
		}
		if !slices.Equal(t.Before, t.After) {
			ticked = append(ticked, t)
		}
	}
	return ticked
}

// applyTidying returns a request that saves proposals as one edit, and then handles the request then.
func (e *Editor) applyTidying(proposals []minutes.Tidying, then request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		e.loadBuffer(&c.Snapshot)
		e.buffer.ApplyTidying(proposals)
		e.tidied = e.buffer.Revision()
		return e.saveAnswer(c, then)
	}
}

// nextTidying returns the changes to propose and their name, and reports whether they leave nothing
// to tidy. Capitals and full stops come first and alone, so that accepting them changes nothing else.
func (e *Editor) nextTidying(c *ui.Context) (proposals []minutes.Tidying, name lang.Text, isLast bool) {
	capitals, all := minutes.ProposeCapitals(c.Meeting, c.Entries()), minutes.ProposeTidying(c.Meeting, c.Entries())
	isNew := func(l minutesscreen.TidiedLine) bool { return !e.untickedLines[l.Before] }
	isLast = reflect.DeepEqual(capitals, all)
	if !isLast && !slices.ContainsFunc(minutesscreen.LinesChangedByTidying(capitals), isNew) {
		return all, text.TidyRestName, true
	}
	return capitals, text.TidyName.Label, isLast
}
