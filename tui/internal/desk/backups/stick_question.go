package backups

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// stickQuestion is a dialog that asks what to do about the meeting's copy on the USB stick.
type stickQuestion struct {
	*dialog.Confirm
	status  meeting.CopyStatus
	refused Refusal
}

// Traits implements [dialog.Dialog].
func (*stickQuestion) Traits() dialog.Traits {
	return dialog.Traits{BlocksCommands: true, IsOneOff: true}
}

// Line implements [dialog.Dialog]. Nothing may be written until the records agree.
func (*stickQuestion) Line(bool) (dialog.Line, bool) { return dialog.Line{}, false }

// Describe implements [dialog.Dialog].
func (*stickQuestion) Describe() dialog.Content { return dialog.Content{Title: dialog.OtherTitle} }

// ask returns a request that opens the question about a copy with the given status.
func (w *StickWatch) ask(c Context, status meeting.CopyStatus, refused Refusal) request.Request {
	q := &stickQuestion{status: status, refused: refused}
	decline := WithContext(func(c Context) request.Request {
		w.postponed = status
		return refused.settle(c, false)
	})

	title, yes := text.StickDoubtTitle, text.StickCarryOn
	switch status.State {
	case meeting.CopyAhead:
		title, yes = text.StickAheadTitle, text.StickCatchUp
	case meeting.CopyApart:
		title, yes = text.StickApartTitle, text.StickUseTheirs
	}
	lines := describeCopy(c, status)
	if refused.Retry != nil {
		lines = append(lines, "", c.T(text.StickNotRecorded))
	}

	q.Confirm = dialog.NewConfirm(c.T(title), lines, c.T(yes), w.resolve(q, true)).
		Guarded().WithNoLabel(text.QuestionNotNow).OnCancel(decline)
	if status.State == meeting.CopyApart {
		q.WithOption(dialog.Key{Name: "f6", Description: text.StickUseOurs}, w.resolve(q, false))
	}
	w.question = q
	return ui.OpenDialog{Dialog: q}
}

// describeCopy returns the lines that say how a copy differs from the open meeting.
func describeCopy(c Context, status meeting.CopyStatus) []string {
	describe := func(m *meeting.Meeting, seq int) string { return history.DescribeEvent(c.Frame, m, seq) }
	last := status.Shared + status.There
	switch status.State {
	case meeting.CopyAhead:
		return []string{c.T(text.StickAhead, status.There), "", c.T(text.RecordedLast, describe(status.Other, last))}
	case meeting.CopyApart:
		return []string{
			c.T(text.StickApartAfter, describe(status.Other, status.Shared)),
			c.T(text.StickApartHere, status.Here, describe(c.Meeting, int(c.Meeting.Head().Seq))),
			c.T(text.StickApartThere, status.There, describe(status.Other, last)),
			"", c.T(text.StickApartChoice),
		}
	}
	return []string{c.T(text.StickDoubt), "", c.T(text.StickDoubtHow)}
}

// A resolution is the outcome of saving the stick's events.
type resolution struct {
	id  string           // the meeting that now holds them
	m   *meeting.Meeting // nil if the stick had none
	err error
}

// resolve returns a request that carries out the answer to q, in the background. If the two
// records have diverged, useTheirs selects whether to continue with the stick's.
func (w *StickWatch) resolve(q *stickQuestion, useTheirs bool) WithContext {
	return func(c Context) request.Request {
		stick, working := w.stick, dialog.NewBusyNotice(c.T(text.Attention), c.T(text.Saving))
		w.resolving = true
		return request.Batch{ui.OpenDialog{Dialog: working}, request.Background(func() tea.Msg {
			r := saveEventsOfStick(stick, c, q.status)
			return request.Batch{ui.CloseDialog{Dialog: working}, WithContext(func(c Context) request.Request {
				w.resolving, w.stale = false, w.checks
				return w.finish(c, q, r, useTheirs)
			})}
		})}
	}
}

func saveEventsOfStick(stick Stick, c Context, status meeting.CopyStatus) resolution {
	id, err := stick.Resolve(c.MeetingID, status)
	if err != nil || status.Other == nil {
		return resolution{err: err}
	}
	events, err := c.Store.Events(id)
	if err != nil {
		return resolution{err: err}
	}
	m, err := meeting.Fold(events)
	return resolution{id, m, err}
}

// finish returns the request that shows the outcome r of the answer to q.
func (w *StickWatch) finish(c Context, q *stickQuestion, r resolution, useTheirs bool) request.Request {
	if r.err != nil {
		w.postponed = q.status
		return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.Failed), c.Explain(r.err))}
	}
	w.status = meeting.CopyStatus{}
	switch {
	case r.m == nil:
		return q.refused.settle(c, true)
	case r.id == c.MeetingID:
		w.imported = map[dialog.Dialog][]meeting.Step{}
		for _, d := range c.Dialogs.AllWithSuspended() {
			w.imported[d] = r.m.Trail()[q.status.Shared:]
		}
		message := c.T(text.StickCaughtUp, q.status.There) + " " + q.refused.Message
		return request.Batch{CatchUp{r.m}, ui.Notify{Text: strings.TrimSpace(message)}}
	case useTheirs:
		return RecordAdded{ID: r.id, Meeting: r.m, Open: true, Then: ui.Notify{Text: q.refused.Message}}
	}
	then := request.Batch{ui.Notify{Text: c.T(text.StickSavedBoth)}, q.refused.settle(c, true)}
	return RecordAdded{ID: r.id, Meeting: r.m, Then: then}
}
