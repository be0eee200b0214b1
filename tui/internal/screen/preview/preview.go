// Package preview describes a meeting, an agenda item, a decision, an action or a person
// for the pane beside a list. It shows whatever it is given, so pass it a public view if
// the room may see the screen.
//
// Its tests are in tui/internal/screen/preview_*_test.go and
// tui/internal/story/procedure/list_preview_test.go.
package preview

import (
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/widget"
)

// A sheet collects the lines of a preview.
type sheet struct {
	widget.Frame
	widget.Preview
}

func newSheet(f widget.Frame, m *meeting.Meeting, title string) *sheet {
	return &sheet{Frame: f.ForMeeting(m), Title: name.Normalize(title)}
}

// add adds a line, wrapped in full.
func (s *sheet) add(line widget.Line) {
	s.Lines = append(s.Lines, line.Draw(s.Frame, meeting.MaxText)...)
}

// say adds a paragraph, unless it is empty.
func (s *sheet) say(tone widget.Tone, words string) {
	s.add(widget.Line{Text: tone.Span(name.Normalize(words))})
}

// gap adds a blank line, unless there is one or the preview is empty.
func (s *sheet) gap() {
	if len(s.Lines) > 0 && s.Lines[len(s.Lines)-1] != "" {
		s.Lines = append(s.Lines, "")
	}
}

func (s *sheet) heading(title string) {
	s.gap()
	s.Lines = append(s.Lines, widget.StyleLines(s.Theme.Title, widget.Wrap(title, s.W))...)
}

// fact adds a few lines of value beside a label, unless value is empty.
func (s *sheet) fact(label lang.Text, value string) {
	const labelWidth, maxLines = 11, 5
	margin := name.Capitalise(s.T(label))
	margin = s.Theme.Dim.Render(widget.Fit(margin, max(labelWidth, widget.Width(margin)))) + " "
	line := widget.Line{Label: margin, Text: widget.Plain.Span(name.Normalize(value))}
	s.Lines = append(s.Lines, line.Draw(s.Frame, maxLines)...)
}

// ShortDate formats the date of t in the frame's language, at a fixed width.
func ShortDate(f widget.Frame, t time.Time, withYear bool) string {
	day, year := "_2 Jan", " 2006"
	if f.Lang == lang.Vietnamese {
		day, year = "02/01", "/2006"
	} else if f.Locale.American() {
		day = "Jan _2"
	}
	if withYear {
		day += year
	}
	return t.Format(day)
}

// IsNear reports whether t is so close to now that its date needs no year.
func IsNear(t, now time.Time) bool {
	return t.After(now.AddDate(0, -9, 0)) && t.Before(now.AddDate(0, 3, 0))
}

// When returns the date of m or, for a yearly meeting of organisations, its year.
func When(f widget.Frame, m *minutebook.Meeting, withYear bool) string {
	return formatWhen(f.ForMeeting(m.View), m.Year, m.Start, withYear)
}

// formatWhen is like When for the meeting of f, given its year and its start.
func formatWhen(f widget.Frame, year int, start time.Time, withYear bool) string {
	if f.Settings.Every == meeting.Yearly && !f.Settings.Persons {
		return strconv.Itoa(year)
	}
	return ShortDate(f, start.In(f.Locale.Zone()), withYear)
}
