package minutes

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// closingQuestion returns the question whose answer records closing. If the meeting was reopened, it
// offers to keep the time at which it first closed.
func closingQuestion(c *ui.Context, lines []string, closing ui.Record) *dialog.Confirm {
	first, wasClosed := c.NewCorrection().FirstClose()
	if !wasClosed {
		return firstClosingQuestion(c, lines, closing)
	}

	keep := ui.WithContext(func(c *ui.Context) request.Request {
		d := c.NewCorrection()
		d.MoveCloseTo(first)
		return ui.ReviewCorrection{Draft: d}
	})
	at := c.FormatTime(first.Occurred)
	return newClosingDialog(c, lines, text.CloseMeetingName.Label, closing, c.T(text.FirstClosedAt, at)).
		WithOption(dialog.Key{Name: "ctrl+e", Description: text.KeepFirstClose.With(at)}, closing.AndThen(keep))
}

// firstClosingQuestion is like [closingQuestion] for a meeting that has never closed. After a long pause,
// it offers the time of the last entry before that pause. After a night, that time is the default.
func firstClosingQuestion(c *ui.Context, lines []string, closing ui.Record) *dialog.Confirm {
	const night = 6 * time.Hour
	last, pause := c.NewCorrection().PauseBefore(c.Clock())
	if pause == 0 {
		return newClosingDialog(c, lines, text.CloseMeetingName.Label, closing)
	}

	backdated := closing.AndThen(backdateClose(last))
	note := c.T(text.PausedAt, c.FormatDateTime(last.Occurred))
	then, now := text.CloseAt.With(c.FormatTime(last.Occurred)), text.CloseNow
	if pause < night {
		return newClosingDialog(c, lines, now, closing, note).
			WithOption(dialog.Key{Name: "ctrl+e", Description: then}, backdated)
	}
	return newClosingDialog(c, lines, then, backdated, note).
		WithOption(dialog.Key{Name: "ctrl+e", Description: now}, closing)
}

// newClosingDialog returns the dialog of [closingQuestion], whose button sends yes. Any notes
// explain the choice of time. They come first, both on the console and below a slide.
func newClosingDialog(c *ui.Context, lines []string, button lang.Text, yes ui.Record, notes ...string) *dialog.Confirm {
	title := name.Capitalise(c.T(text.CloseMeetingName.Label)) + "?"
	return dialog.NewConfirm(title, slices.Concat(notes, lines), c.T(button), yes).
		WithPublicLines(slices.Concat(notes, projectedClosingLines(c))...).LapsingOnRestart()
}

// backdateClose returns a request that moves the close, which has just been saved, to the time of last. One
// undo reverses both. If the correction needs a decision, the request shows its preview.
func backdateClose(last meeting.Event) ui.WithContext {
	return func(c *ui.Context) request.Request {
		d := c.NewCorrection()
		if i := d.First(revise.Is[meeting.Closed]); i >= 0 {
			d.Follows = d.Entries[i].Event.Seq
		}
		d.MoveCloseTo(last)

		b, err := d.Build()
		if err == nil {
			_, err = c.CheckedCorrection(d)
		}
		if err != nil {
			return ui.ReviewCorrection{Draft: d}
		}
		return ui.Record{Bodies: d.Payloads(b)}
	}
}
