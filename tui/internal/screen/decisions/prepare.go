package decisions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AwaitsHeads reports whether an item that has not begun is to announce next year's
// heads. It reports false if the meeting elects its head.
func AwaitsHeads(m *meeting.Meeting) bool {
	elects := slices.ContainsFunc(m.Elections, func(e *meeting.Election) bool { return e.Office == meeting.HeadOffice })
	return m.Heads == nil && !elects && awaitsItem(m, meeting.NewHeads)
}

// awaitsItem reports whether an agenda item of the given type is still to come.
func awaitsItem(m *meeting.Meeting, itemType meeting.ItemType) bool {
	isComing := func(it *meeting.Item) bool { return m.ItemHas(it, itemType) && m.IsWaiting(it) }
	return m.Phase() != meeting.Ended && slices.ContainsFunc(m.Items, isComing)
}

// prepareHeadsActions returns the action that prepares next year's heads, or nil if
// no item is to announce them. Before the meeting, it takes the key that later
// announces them.
func prepareHeadsActions(c *ui.Context) []ui.Action {
	if !AwaitsHeads(c.Meeting) {
		return nil
	}
	var keys []string
	if c.Meeting.Phase() == meeting.Planned {
		keys = []string{"ctrl+o"}
	}
	form := func() dialog.Dialog { return PrepareHeadsForm(c) }
	return []ui.Action{ui.DialogAction(keys, text.HeadsPrepare, nil, form)}
}

// prepareDirectionsActions returns the action that prepares a leader's directions,
// or nil if no item is to give any.
func prepareDirectionsActions(c *ui.Context) []ui.Action {
	if !awaitsItem(c.Meeting, meeting.Directing) || c.Device != "" {
		return nil
	}
	form := func() dialog.Dialog { return PrepareDirectionsForm(c) }
	return []ui.Action{ui.DialogAction([]string{"ctrl+o"}, text.DirectionsPrepare, nil, form)}
}

// PrepareHeadsForm returns a form that stores next year's heads without announcing
// them. The audience cannot read its fields.
func PrepareHeadsForm(c *ui.Context) dialog.Dialog {
	questions, toHeads := nextHeadsQuestions(c)
	for i := range questions {
		questions[i].Private, questions[i].NotPrinted = questions[i].Choice.Options == nil, text.PrintedOnceRecorded
	}
	payload := func(a headsAnswers) (meeting.Body, error) {
		heads, err := toHeads(a)
		b := meeting.CeremonyPrepared{Ceremony: c.Meeting.Ceremony}
		b.Heads = &heads
		return b, err
	}
	return ui.EventForm(c, c.T(text.HeadsPrepare.Label), questions, headsAnswers{}, payload, notifyPrepared(c))
}

// AnnounceHeadsDialog returns the dialog that announces next year's heads. If they
// are prepared, it shows their names, and Enter records them. Otherwise it is a form.
func AnnounceHeadsDialog(c *ui.Context) dialog.Dialog {
	if c.Meeting.Ceremony.Heads == nil || c.Meeting.Heads != nil {
		return nextHeadsForm(c)
	}
	heads := *c.Meeting.Ceremony.Heads
	heads.ID = c.NewID()
	names := ui.JoinNames(append([]meeting.Person{heads.Head}, heads.Deputies...), meeting.Person.Called)
	edit := text.HeadsChangeFirst
	if heads.Agreed {
		edit = text.HeadsCountFirst
	}

	return dialog.NewPick(name.Capitalise(c.T(text.HeadsAnnounce.Label)), []dialog.Option{
		{
			Label: c.T(text.HeadsAsPrepared), PrivateDetail: names, Note: heads.Number,
			Result: ui.RecordOf(meeting.HeadsAnnounced{Heads: heads}),
		},
		{
			Label:  c.T(edit),
			Result: ui.BuildDialog(func() dialog.Dialog { return nextHeadsForm(c).Required() }),
		},
	}, nil)
}

// notifyPrepared returns a request that says how to record what was just prepared.
func notifyPrepared(c *ui.Context) request.Request { return ui.Notify{Text: c.T(text.CeremonyReady)} }

// preparedHeadsPassages returns the text that lists the prepared heads, or nil if none
// await their announcement.
func preparedHeadsPassages(c *ui.Context) []widget.Passage {
	heads, info := c.Meeting.Ceremony.Heads, c.Meeting.Info
	if heads == nil || c.Meeting.Heads != nil {
		return nil
	}
	lines := []string{ui.JoinParts(info.Head, heads.Head.String())}
	for _, deputy := range heads.Deputies {
		lines = append(lines, ui.JoinParts(info.Deputy, deputy.String()))
	}
	return preparedPassages(c, c.T(text.HeadsPrepared, heads.Year), lines)
}

// preparedDirectionsPassages returns the text that lists the prepared directions, or nil
// if there are none. An assistant's device does not list them.
func preparedDirectionsPassages(c *ui.Context) []widget.Passage {
	lines := c.Meeting.Ceremony.Directions
	if len(lines) == 0 || c.Device != "" {
		return nil
	}
	return preparedPassages(c, c.T(text.DirectionsPrepared, len(lines)), lines)
}

// preparedPassages returns a heading followed by the prepared lines. It returns only the
// heading if the audience can see the screen.
func preparedPassages(c *ui.Context, heading string, lines []string) []widget.Passage {
	spans := []widget.Span{widget.Strong.Span(heading)}
	if !c.VisibleToRoom {
		for _, line := range lines {
			spans = append(spans, widget.Plain.Span("- "+line))
		}
	}
	return []widget.Passage{widget.NewPassage(spans...)}
}
