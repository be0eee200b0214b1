package retrace

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// DraftKey is the key of the draft that holds the [Path] to the open dialog.
const DraftKey = "dialog"

// A Path is the input that leads from a screen to a dialog, including the text typed in that
// dialog. Its JSON is stored.
type Path struct {
	Start
	// Seq is the result of ui.LastEventButText for the meeting in which the path is valid.
	Seq uint64 `json:"seq"`
	// Legs lists the input to the screen, and then the input to each dialog that had the focus. It is
	// empty if the way to the dialog is unknown.
	Legs []Leg `json:"legs,omitempty"`

	// Title and Typed are the results of dialog.Describe for the last dialog.
	Title string `json:"title"`
	Typed string `json:"typed,omitempty"`
	// IsOnlyCopy is true if the dialog's input is worth keeping, and no other draft has it. Typed is empty
	// if that input cannot be quoted.
	IsOnlyCopy bool `json:"onlyCopy,omitempty"`
	// IsKept is true if the dialog has saved a draft of its own, which returns when it is opened again.
	IsKept bool `json:"kept,omitempty"`
}

// A Start is the state in which a [Path] begins.
type Start struct {
	// Drafts holds the earlier value of each draft that the path depends on, and may have changed.
	Drafts map[string]string `json:"drafts,omitempty"`
	Width  int               `json:"width"`
	Height int               `json:"height"`
}

// A Leg is the input that one dialog received. The last input leads to the next leg.
type Leg struct {
	Title  string  `json:"title,omitempty"` // empty for the screen
	Inputs []Input `json:"inputs,omitempty"`
}

// An Input is something that the secretary did. Only one of its fields is set, besides ThenKey.
type Input struct {
	Text  string `json:"text,omitempty"` // typed, one key for each character
	Paste string `json:"paste,omitempty"`
	Key   Key    `json:"key,omitzero"`
	Click string `json:"click,omitempty"` // the target of the mouse
	// OpensStep is true if the dialog of the next step opened straight after an event. It replaces the
	// input that caused this.
	OpensStep bool `json:"step,omitempty"`
	// ThenKey goes with OpensStep. If it is set, it leads on from that dialog; see dialog.KeyFromStep.
	ThenKey Key `json:"then,omitzero"`
}

// A Key is a key that types no text.
type Key struct {
	Code rune       `json:"code"`
	Mod  tea.KeyMod `json:"mod,omitempty"`
}

// InputOf returns the Input for a key press or a paste. It returns the zero Input for any other message.
func InputOf(msg tea.Msg) Input {
	key, _ := msg.(tea.KeyPressMsg)
	paste, _ := msg.(tea.PasteMsg)
	if key.Text != "" {
		return Input{Text: key.Text}
	}

	// Bubble Tea names a key outside ASCII by its BaseCode, so that Ctrl+Z works on a Russian keyboard.
	if key.Code > unicode.MaxASCII {
		key.Code = cmp.Or(key.BaseCode, key.Code)
	}
	return Input{Paste: paste.Content, Key: Key{key.Code, key.Mod}}
}

// Messages returns the key presses or the paste of in. It returns nil for any other input.
func (in Input) Messages() []tea.Msg {
	switch {
	case in.Paste != "":
		return []tea.Msg{tea.PasteMsg{Content: in.Paste}}
	case in.Key != Key{}, in.ThenKey != Key{}:
		key := cmp.Or(in.Key, in.ThenKey)
		return []tea.Msg{tea.KeyPressMsg{Code: key.Code, Mod: key.Mod}}
	}
	return typing.KeysThatType(in.Text)
}

// Decode returns the path in a draft, or nil if the draft is empty or damaged.
func Decode(draft string) (p *Path) {
	if json.Unmarshal([]byte(draft), &p) != nil || p == nil {
		return nil
	}

	p.Title = withoutTypeName(p.Title)
	for i := range p.Legs {
		p.Legs[i].Title = withoutTypeName(p.Legs[i].Title)
	}
	return p
}

// withoutTypeName returns dialog.OtherTitle if a stored title is the name of a Go type, such as
// "*importer.Preview". It returns any other title unchanged.
func withoutTypeName(title string) string {
	if strings.HasPrefix(title, "*") && strings.Contains(title, ".") && !strings.Contains(title, " ") {
		return dialog.OtherTitle
	}
	return title
}

// add appends in to the last leg, if there is one.
func (p *Path) add(in Input) {
	if len(p.Legs) == 0 {
		return
	}

	leg := &p.Legs[len(p.Legs)-1]
	if last := len(leg.Inputs) - 1; last >= 0 && leg.Inputs[last].Text != "" && in.Text != "" {
		leg.Inputs[last].Text += in.Text
	} else {
		leg.Inputs = append(leg.Inputs, in)
	}
}

// clone returns a copy of p that shares nothing with it.
func (p *Path) clone() Path {
	c := *p
	c.Drafts, c.Legs = maps.Clone(p.Drafts), slices.Clone(p.Legs)
	for i := range c.Legs {
		c.Legs[i].Inputs = slices.Clone(c.Legs[i].Inputs)
	}
	return c
}

// IsTyping reports whether in would change the text of an editor, or move within it.
func (in Input) IsTyping() bool {
	msgs := in.Messages()
	return len(msgs) > 0 && dialog.IsTyping(msgs[0])
}

// ReportLoss returns the request that says what has become of the text in the last dialog of p, which could
// not be opened again. It returns nil if line, the secretary's restored line, has all of that text.
func (p *Path) ReportLoss(f widget.Frame, line string) request.Request {
	before, after, hasLine := strings.Cut(p.Typed, strings.TrimSpace(line))
	hasMore := line == "" || (hasLine && strings.TrimSpace(before+after) != "")
	switch {
	case p.IsKept:
		return ui.Warn{Text: f.T(text.DraftKept), PrivateText: f.T(text.DraftKeptIn, p.Title, p.Typed)}
	case p.IsOnlyCopy && p.Typed == "":
		return ui.Warn{Text: f.T(text.ListNotRestored)}
	case p.IsOnlyCopy && hasMore:
		return ui.Warn{Text: f.T(text.AnswerNotRestored), PrivateText: f.T(text.AnswerNotRestoredQuoting, p.Typed)}
	}
	return nil
}
