package typing

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// mostRows limits the height of a long line.
const mostRows = 3

// A View describes the line for drawing. The zero value means that there is nothing to draw.
type View struct {
	text    string
	inField bool // a dialog draws text
	isMarks bool // the screen draws the effect of text
	reading line.Reading
	enter   string // what Enter does; "" if it is refused
	isName  bool   // Ctrl+Y would take text as a name
	place   string // where text has just been written; "" while it is being typed
}

// View returns the line as it is now.
func (l *Line) View(c Context) View {
	if l.written != "" {
		return View{text: l.written, place: l.place, reading: line.Text}
	}
	f, v := focusOf(c), View{}
	switch {
	case f.reads && f.Text != "" && c.IsOpen:
		v = View{text: f.Text, inField: true, reading: line.Read(f.Text, f.Focus), isName: dialog.TakesName(f.dialog)}
	case !l.hasFocus(f):
		return View{}
	default:
		reading, answer := f.read(l.text)
		v = View{text: l.text, reading: reading, isMarks: reading == line.Answer && answer.KeepMarks != nil}
		if reading == line.Answer {
			v.enter = c.T(answer.Name)
		}
	}
	if v.reading == line.Text {
		if place, err := c.Place(); err == nil {
			v.enter = c.T(text.LineWrite, place)
		}
	}
	return v
}

// Typed returns the line that waits for Enter, and its reading. It returns "" if there is none.
func (v View) Typed() (string, line.Reading) {
	if v.place != "" {
		return "", line.Refused
	}
	return v.text, v.reading
}

// Hints returns the keys to offer: those that end the line, with what Enter does first, or else the
// usual ones of the focus.
func (v View) Hints(usual []keyhelp.Hint) (hints []keyhelp.Hint) {
	switch {
	case v.text == "", v.isMarks, v.inField && v.reading != line.Text:
		return usual
	case v.place != "":
		return []keyhelp.Hint{{Key: "↑↓", Name: text.LineResume}}
	case v.enter != "":
		hints = append(hints, keyhelp.Hint{Key: "enter", Name: lang.Same(v.enter)})
	}
	switch {
	case v.reading != line.Text:
		return append(hints, keyhelp.Hint{Key: "esc", Name: text.LineClear},
			keyhelp.Hint{Key: WriteKey, Name: text.LineWriteAnyway})
	case v.isName:
		return append(hints, keyhelp.Hint{Key: dialog.YesKey, Name: text.LineAsName})
	}
	return hints
}

// Rows returns the line for the secretary's own screen, wrapped to f. It returns nil if there is none,
// or if a dialog draws it. hidesText leaves out text that has been written.
func (v View) Rows(f widget.Frame, hidesText bool) []string {
	shown := strings.ReplaceAll(v.text, "\n", " ")
	switch {
	case v.text == "" || v.inField:
		return nil
	case v.place != "" && hidesText:
		return []string{f.Theme.Good.Render("✓ " + f.T(text.LineWritten, v.place))}
	case v.place != "":
		report := "✓ " + f.T(text.LineWritten, v.place) + ": " + name.Normalize(shown)
		return widget.StyleLines(f.Theme.Good, widget.FirstLines(report, f.W, mostRows))
	}
	body := strings.TrimRight(shown, " ")
	rows := widget.Wrap("› "+body, f.W-2)
	rows = widget.StyleLines(f.Theme.Strong, rows[max(0, len(rows)-mostRows):])
	rows[len(rows)-1] += shown[len(body):min(len(shown), len(body)+1)] + widget.CursorMark
	return rows
}

// IsPrivate reports whether the audience must not read the line. Only an answer or a new name is public.
func (v View) IsPrivate() bool {
	return v.text != "" && v.place == "" && v.reading != line.Answer && v.reading != line.NewName
}

// AddToStrip returns s, the control strip of the focus, with the line in it.
func (v View) AddToStrip(f widget.Frame, s widget.ControlStrip) widget.ControlStrip {
	switch {
	case v.text == "" || v.inField || v.isMarks:
		return s
	case v.place != "":
		s.Input, s.Line = nil, f.RenderTone(widget.Good, "✓ "+f.T(text.LineWritten, v.place))
		s.HasRowOfOptions, s.Keys = false, nil
		return s
	}
	shown := strings.ReplaceAll(v.text, "\n", " ")
	s.Input = &widget.StripInput{Label: "›", Text: shown, Col: len([]rune(shown)), Private: v.IsPrivate()}
	s.Line, s.HasRowOfOptions, s.Keys = "", false, nil
	return s
}

// Dialog returns d as the control strip may draw it.
func (v View) Dialog(d dialog.Dialog) dialog.Dialog {
	if v.inField && v.IsPrivate() {
		return dialog.WithLineHidden(d)
	}
	return d
}
