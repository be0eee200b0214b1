package dialog

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// A Preview is a scrolling text that Enter accepts.
type Preview struct {
	origin
	reader *Reader
	verb   lang.Text
	accept request.Request
	public []widget.Span // see WithPublicLines
}

// NewPreview returns a dialog that shows the text of reader. Enter, whose label is verb, closes it
// with the request accept.
func NewPreview(reader *Reader, verb lang.Text, accept request.Request) *Preview {
	return &Preview{origin: newOrigin(), reader: reader, verb: verb, accept: accept}
}

// WithPublicLines sets the text that the audience may read in the control strip, and returns d.
func (d *Preview) WithPublicLines(lines ...widget.Span) *Preview {
	d.public = lines
	return d
}

// ToControlStrip implements [StripDialog]. It returns a placeholder if d has no public lines.
func (d *Preview) ToControlStrip(f widget.Frame) widget.ControlStrip {
	if len(d.public) == 0 {
		return controlStripForHiddenDialog(f)
	}

	last := len(d.public) - 1
	s := widget.ControlStrip{Title: d.reader.pages[0].Title, Message: slices.Clone(d.public[:last])}
	addRemarkToControlStrip(f, &s, d.public[last])
	return s
}

// Update implements [Dialog].
func (d *Preview) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	if key, _ := msg.(tea.KeyPressMsg); key.String() == "enter" {
		return true, d.accept
	}
	return d.reader.Update(f, msg)
}

// View implements [Dialog].
func (d *Preview) View(f widget.Frame) (string, *tea.Cursor) { return d.reader.View(f) }

// Keys implements [Dialog].
func (d *Preview) Keys() (next Key, all []Key) {
	next = Key{Name: "enter", Description: d.verb}
	return next, []Key{next, {Name: "esc", Description: text.ReviewBack}}
}

// Traits implements [Dialog].
func (*Preview) Traits() Traits { return Traits{} }

// Line implements [Dialog]. Characters are ignored.
func (*Preview) Line(bool) (Line, bool) { return Line{}, false }

// Describe implements [Dialog].
func (*Preview) Describe() Content { return Content{Title: OtherTitle} }
