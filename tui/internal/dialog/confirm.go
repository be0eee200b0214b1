package dialog

import (
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Grace is how long a question takes no answer after it has opened, and after an answer that it did not take: a key already on
// its way, or held down, must not confirm what nobody has read.
const Grace = 250 * time.Millisecond

// Confirm asks before something that cannot be undone.
type Confirm struct {
	title  string
	above  func(lines int) []string // nil: nothing
	lines  []string
	yes    string
	out    request.Request
	opened time.Time
	now    func() time.Time
	leaf   int  // of a long one
	passes bool // another key closes it, and goes to what lies under it
	led    bool // the key for what comes next was pressed again
	astray bool // another key came since: the Enter after it was not meant for this question either
}

// NewConfirm makes a question; yes is the word for going on, out what that means.
func NewConfirm(now func() time.Time, title string, lines []string, yes string, out request.Request) *Confirm {
	return &Confirm{title: title, lines: lines, yes: yes, out: out, opened: now(), now: now}
}

// Update takes Enter for yes and Esc for no.
func (c *Confirm) Update(_ widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return false, nil
	}
	switch key.String() {
	case "esc":
		return true, nil
	case "f4", "ctrl+b": // which led here: only Enter decides, and it is said so
		c.led = true
	case "pgdown":
		c.leaf++
	case "enter":
		if !c.astray && c.now().Sub(c.opened) >= Grace {
			return true, c.out
		}
		c.astray, c.opened = false, c.now()
	default:
		if c.passes {
			return true, request.ForwardKey{Key: key}
		}
		c.astray = true
	}
	return false, nil
}

// Passing lets any key but the two answers close the question and act under it.
func (c *Confirm) Passing() *Confirm {
	c.passes = true
	return c
}

// Sudden is for a question that opens while she types: it takes no answer until she can have seen it.
func (c *Confirm) Sudden(unseen time.Duration) *Confirm {
	c.opened = c.opened.Add(unseen)
	return c
}

// Above puts what above says in so many lines before the question's sentences: as many as those leave free.
func (c *Confirm) Above(above func(lines int) []string) *Confirm {
	c.above = above
	return c
}

// Keys are its two answers. Only Enter says yes: the key for what comes next has led here, and may be pressed once too often.
func (c *Confirm) Keys() (next Key, all []Key) { return yesOrNo(c.yes) }

func yesOrNo(yes string) (next Key, all []Key) {
	return Key{Does: text.ConfirmLed.With(yes)}, []Key{{"enter", lang.Same(yes)}, {"esc", text.No}}
}

// View draws the question, leaf after leaf where it is long.
func (c *Confirm) View(f widget.Frame) (string, *tea.Cursor) {
	f = boxed(f, 78, f.H)
	inner := f.WithSize(f.W-4, f.H-3)
	lines := wrapped(c.lines, inner.W)
	if free := max(0, inner.H-len(lines)); c.above != nil {
		above := wrapped(c.above(free), inner.W)
		lines = append(above[:min(free, len(above))], lines...)
	}
	lines, _ = widget.Paginate(f, widget.StyleLines(f.Theme.Text, lines), inner.H, c.leaf)
	said := ""
	if c.led {
		said = f.T(text.ConfirmLed, c.yes)
	}
	if c.astray {
		said = f.T(text.ConfirmAstray, c.yes)
	}
	return widget.Box(f.WithSize(f.W, len(lines)+3), c.title, append(lines, f.RenderTone(widget.Warning, said))), nil
}

func wrapped(sentences []string, w int) []string {
	var lines []string
	for _, s := range sentences {
		lines = append(lines, widget.Wrap(s, w)...)
	}
	return lines
}
