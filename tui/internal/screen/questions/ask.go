package questions

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Before returns a request that asks each open question about the doubts, and handles then once none is left.
func Before(doubts Doubts, then request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		open := openAtConsole(c, doubts)
		if open == nil {
			return then
		}
		return ui.OpenDialog{Dialog: open[0].ask(c, func([]bool) request.Request { return Before(doubts, then) })}
	}
}

// openAtConsole is like [Open], but returns nil during a correction and on an assistant's device. Neither can
// close, export or sign.
func openAtConsole(c *ui.Context, doubts Doubts) []Question {
	if c.Meeting == nil || c.Device != "" || c.IsPast {
		return nil
	}
	return Open(c.Meeting, doubts)
}

// BeforeRecording returns a request that asks an open question which the bodies must not pass, or nil if there is
// none. record, which saves the bodies, follows an answer of no. It was built for the meeting as it was, so after a
// yes the secretary returns to form instead, which may be nil.
func BeforeRecording(
	c *ui.Context, record request.Request, form dialog.Dialog, bodies ...meeting.Body,
) request.Request {
	open := openAtConsole(c, doubtsBefore(bodies))
	if open == nil {
		return nil
	}

	var back request.Batch
	if form != nil {
		back = append(back, ui.BuildDialog(func() dialog.Dialog { return form }))
	}
	question := open[0].ask(c, func(chosen []bool) request.Request {
		switch {
		case slices.Equal(doubtsBefore(bodies), Signing): // its stored text depends on any answer
			return back
		case !slices.Contains(chosen, true):
			return record
		case slices.Equal(doubtsBefore(bodies), Declaring):
			return Before(Declaring, append(back, ui.Notify{Text: c.T(text.AttendanceChanged)}))
		}
		return back
	})
	return ui.BuildDialog(func() dialog.Dialog { return question.OnCancel(back) })
}

// doubtsBefore returns the doubts that must be answered before the bodies are recorded.
func doubtsBefore(bodies []meeting.Body) (doubts Doubts) {
	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.RoundDeclared, meeting.ResultStated, meeting.UnopposedDeclared:
			doubts = Declaring
		case meeting.HeadsAnnounced:
			if b.Hands != nil {
				doubts = Declaring
			}
		case meeting.Closed:
			doubts = Closing
		case meeting.MinutesSigned:
			return Signing
		}
	}
	return doubts
}

// OfferActions returns a request that asks which paragraphs of an address under the item are actions, in a dialog
// that F4 passes. It does nothing if the room sees the screen, or if the meeting has moved on. then follows
// an answer.
func OfferActions(item meeting.ID, then request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		open := openAtConsole(c, Doubts{meeting.ActionDoubt})
		hasMovedOn := ui.OrZero(c.Meeting.RunningItem()).ID != item || c.Meeting.Speaking() != nil
		if open == nil || c.VisibleToRoom || hasMovedOn {
			return nil
		}
		question := open[0].ask(c, func([]bool) request.Request { return then })
		return ui.OpenDialog{Dialog: question.CanWait().WithNoLabel(text.QuestionLater)}
	}
}

// ChooseRemarksAgain returns a request that asks about every paragraph that is proposed for the notice, even if it
// has an answer, and then handles then. It returns nil if there are none.
func ChooseRemarksAgain(c *ui.Context, then request.Request) request.Request {
	q := Question{meeting.NoticeDoubt, proposedRemarks(c.Meeting)}
	if q.Paragraphs == nil {
		return nil
	}
	return ui.BuildDialog(func() dialog.Dialog { return q.ask(c, func([]bool) request.Request { return then }) })
}

// ask returns the dialog that asks q and records the answer. next returns the request to handle after that.
func (q Question) ask(c *ui.Context, next func(chosen []bool) request.Request) *dialog.Confirm {
	return Choose(c, q.Wording(), q.Paragraphs, func(chosen []bool) request.Request {
		return ui.WithContext(func(c *ui.Context) request.Request { return q.record(c, chosen, next(chosen)) })
	})
}

// Choose returns a dialog that shows the paragraphs, and asks whether all, none or some are meant. No answer is
// selected, and the room cannot read them. submit learns which are meant.
func Choose(
	c *ui.Context, words text.ParagraphQuestion, paragraphs []Paragraph, submit func(chosen []bool) request.Request,
) *dialog.Confirm {
	every := func(isChosen bool) request.Request { return submit(slices.Repeat([]bool{isChosen}, len(paragraphs))) }
	question := c.T(words.Question)

	// The question comes first, because the paragraphs may fill several pages.
	lines := append([]string{question}, quote(c.Meeting, paragraphs)...)
	ask := dialog.NewChoice(c.T(words.Title), lines).WithPublicLines(question, c.T(text.QuestionHidden))
	ask.WithOption(dialog.Key{Name: dialog.YesKey, Description: words.All}, every(true))
	ask.WithOption(dialog.Key{Name: dialog.WriteKey, Description: words.None}, every(false))
	if len(paragraphs) > 1 && words.Some[c.Lang] != "" {
		some := ui.BuildDialog(func() dialog.Dialog { return chooseSome(c, words, paragraphs, submit) })
		ask.WithOption(dialog.Key{Name: "ctrl+e", Description: words.Some}, some)
	}
	return ask
}

// quote returns the lines that show the paragraphs, below the headings of their items.
func quote(m *meeting.Meeting, paragraphs []Paragraph) (lines []string) {
	for i, p := range paragraphs {
		it := m.Item(p.Section.AgendaItemID())
		if it != nil && !it.Untitled && (i == 0 || p.Section != paragraphs[i-1].Section) {
			lines = append(lines, it.Heading())
		}
		if i == 0 && p.Label != "" {
			lines = append(lines, Paragraph{Text: p.Label}.Quoted())
		}
		lines = append(lines, p.Quoted())
	}
	return lines
}

// chooseSome returns a dialog in which the secretary ticks at least one of the paragraphs.
func chooseSome(
	c *ui.Context, words text.ParagraphQuestion, paragraphs []Paragraph, submit func(chosen []bool) request.Request,
) dialog.Dialog {
	g := dialog.Group{Name: words.Question}
	ticksExceptions := words.Exceptions[c.Lang] != ""
	if ticksExceptions {
		g.Name = words.Exceptions
	}
	for _, p := range paragraphs {
		g.Items, g.Checked = append(g.Items, text.PlainTextOnOneLine(p.Text)), append(g.Checked, p.IsChosen)
	}

	return dialog.NewChecks(c.T(words.Title), []dialog.Group{g}, func(groups []dialog.Group) request.Request {
		var chosen []bool
		for _, isTicked := range groups[0].Checked {
			chosen = append(chosen, isTicked != ticksExceptions)
		}
		return submit(chosen)
	}).Private()
}
