package preview

import (
	"strings"
	"time"

	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// IsLate reports whether an action is still open after the day on which it was due.
func IsLate(a *minutebook.Action, now time.Time) bool {
	if a.Done || a.Due == "" {
		return false
	}
	_, err := time.Parse(time.DateOnly, a.Due)
	return err == nil && a.Due < now.Format(time.DateOnly)
}

// ActionLine returns an action with its checkbox and the date on which it is due.
func ActionLine(f widget.Frame, a *minutebook.Action, now time.Time) widget.Line {
	line := openActionLine(f, a.Text)
	if a.Done {
		line.Label, line.Text.Tone = f.Theme.Good.Render("[✓] "), widget.Faint
		return line
	}
	if due, err := time.Parse(time.DateOnly, a.Due); err == nil {
		day := strings.TrimSpace(ShortDate(f.ForMeeting(a.From.View), due, !IsNear(due, now)))
		line.Tag = f.Theme.Dim.Render(day)
		if IsLate(a, now) {
			line.Tag = f.Theme.Warn.Render("! " + day)
		}
	}
	return line
}

// openActionLine returns the words of an action after an empty checkbox.
func openActionLine(f widget.Frame, words string) widget.Line {
	words = markup.CapitaliseFirstWord(strings.TrimSuffix(text.PlainTextOnOneLine(words), "."))
	return widget.Line{Label: f.Theme.Dim.Render("[ ] "), Text: widget.Plain.Span(words)}
}

// Action returns the preview of an action: its present details, and the item under which
// it was assigned.
func Action(f widget.Frame, a *minutebook.Action) widget.Preview {
	m := a.From.View
	s := newSheet(f, m, name.Capitalise(f.T(text.TagAction)))
	status := text.ActionNotDone
	if a.Done {
		status = text.ActionDone
	}
	s.Note = f.Theme.Dim.Render(f.T(status))
	s.say(widget.Strong, markup.CapitaliseFirstWord(text.PlainTextOnOneLine(a.Text)))
	s.gap()
	s.fact(text.ActionOwner, a.Owner)
	s.fact(text.ActionHelpers, a.With)
	s.fact(text.ActionDue, text.FormatISODate(m.Info.Locale, a.Due))
	s.fact(text.BookOrigin, a.Origin)
	s.gap()
	for _, action := range m.Actions {
		if action.ID == a.ID {
			s.Lines = append(s.Lines, Item(f, m, action.Item).Lines...)
		}
	}
	return s.Preview
}
