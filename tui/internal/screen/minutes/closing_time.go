package minutes

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// closingQuestion returns the question whose answer records closing. If the meeting was reopened, it
// offers to keep the time at which it first closed.
func closingQuestion(c *ui.Context, lines []string, closing ui.Record) *dialog.Confirm {
	name := c.T(text.CloseMeetingName.Label)
	title := text.Capitalise(name) + "?"
	first, wasClosed := c.NewCorrection().FirstClose()
	if !wasClosed {
		return firstClosingQuestion(c, title, lines, closing)
	}

	keep := ui.WithContext(func(c *ui.Context) request.Request {
		d := c.NewCorrection()
		d.MoveCloseTo(first)
		return ui.ReviewCorrection{Draft: d}
	})
	at := c.FormatTime(first.Occurred)
	return dialog.NewConfirm(title, slices.Insert(lines, 0, c.T(text.FirstClosedAt, at)), name, closing).
		WithOption(dialog.Key{Name: "ctrl+e", Description: text.KeepFirstClose.With(at)}, closing.AndThen(keep))
}

// firstClosingQuestion is like [closingQuestion] for a meeting that has never closed. After a long pause,
// it offers the time of the last entry before that pause. After a night, that time is the default.
func firstClosingQuestion(c *ui.Context, title string, lines []string, closing ui.Record) *dialog.Confirm {
	const night = 6 * time.Hour
	name := c.T(text.CloseMeetingName.Label)
	last, pause := c.NewCorrection().PauseBefore(c.Clock())
	if pause == 0 {
		return dialog.NewConfirm(title, lines, name, closing)
	}

	backdated := closing.AndThen(backdateClose(last))
	lines = slices.Insert(lines, 0, c.T(text.PausedAt, c.FormatDateTime(last.Occurred)))
	then, now := text.CloseAt.With(c.FormatTime(last.Occurred)), text.CloseNow
	if pause < night {
		return dialog.NewConfirm(title, lines, c.T(now), closing).
			WithOption(dialog.Key{Name: "ctrl+e", Description: then}, backdated)
	}
	return dialog.NewConfirm(title, lines, c.T(then), backdated).
		WithOption(dialog.Key{Name: "ctrl+e", Description: now}, closing)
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
