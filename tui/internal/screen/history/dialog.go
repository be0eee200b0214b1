package history

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Dialog lists every event of the meeting record with its time, newest first.
// The list can be filtered by event type, text or fingerprint.
type Dialog struct {
	rows   []row // the newest first
	shown  []int // rows that match
	groups []lang.Text
	group  int // 0: all
	find   *dialog.Line
	at     int
	day    time.Time // on which the meeting is held
}

// row is an event as the history shows it.
type row struct {
	described
	mark     lang.Text // what has become of it, or will with the next key
	taken    bool      // taken back since
	searched string    // what it is found by, once it has been looked for
}

// OpenAction returns the action that opens the history. It is available on
// every screen.
func OpenAction(c *ui.Context) ui.Action {
	return ui.DialogAction([]string{"f3"}, text.HistoryOpen, nil, func() dialog.Dialog { return newHistory(c) })
}

// newHistory shows the record of a meeting as it stands.
func newHistory(c *ui.Context) dialog.Dialog {
	h := &Dialog{
		find:   dialog.NewLine(),
		groups: append([]lang.Text{text.HistoryAll}, text.EventGroups()...),
		day:    c.Meeting.Info.Start,
	}
	inForce := map[uint64]bool{}
	for _, s := range c.Meeting.InForce() {
		inForce[s.Event.Seq] = true
	}
	next := map[uint64]bool{} // an action may be of several events
	if last, err := c.Meeting.LastActionAt(c.Machine); err == nil {
		if _, err := c.Meeting.TakeBack(last); err == nil {
			for _, s := range c.Meeting.Together(last) {
				next[s.Event.Seq] = true
			}
		}
	}
	for _, t := range slices.Backward(tell(c)) {
		r := row{described: t}
		switch {
		case next[t.Event.Seq]:
			r.mark = text.HistoryNext
		case !inForce[t.Event.Seq] && !moves(t.Body):
			r.mark, r.taken = text.HistoryUndone, true
		}
		h.rows = append(h.rows, r)
	}
	h.filter(c.Frame)
	return h
}

// moves reports whether an event only takes back or does again, and so is never taken back itself.
func moves(b meeting.Body) bool {
	switch b.(type) {
	case meeting.Undone, meeting.UndoneAlone, meeting.Redone:
		return true
	}
	return false
}

// filter finds the rows that match the group and the text.
func (h *Dialog) filter(f widget.Frame) {
	h.shown, h.at = h.shown[:0], 0
	query := h.find.Value()
	words, code := name.Search(query), hexadecimal(query)
	for i := range h.rows {
		r := &h.rows[i]
		if h.group > 0 && text.EventGroupIndex(r.Event.Kind) != h.group-1 {
			continue
		}
		if words == "" || r.bears(f, words) || code != "" && strings.HasPrefix(r.Event.Hash.String(), code) {
			h.shown = append(h.shown, i)
		}
	}
}

// bears reports whether words are in the row, in its time or in its number.
func (r *row) bears(f widget.Frame, words string) bool {
	if r.searched == "" {
		r.searched = name.Search(r.whole + " " + f.FormatDateTime(r.Event.Occurred) + " " +
			strconv.FormatUint(r.Event.Seq, 10))
	}
	return name.RankSearched(r.searched, words) >= 0
}

// hexadecimal gives the digits of a code that somebody looks for, as a hash is written; empty for what is none, and for
// what is too short to tell one from a word.
func hexadecimal(query string) string {
	const least = 4
	code := strings.ToLower(strings.ReplaceAll(query, " ", ""))
	if len(code) < least || strings.Trim(code, "0123456789abcdef") != "" {
		return ""
	}
	return code
}

// Discreet reports that the dialog must be hidden from the room, even though it
// omits notes there. F9 can uncover it.
func (h *Dialog) Discreet() bool { return true }

// Update handles the keys that move through, filter and close the list.
func (h *Dialog) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		h.find.Update(msg)
		h.filter(f)
		return false, nil
	}
	page := max(1, f.H-9)
	to := func(at int) { h.at = min(max(0, at), max(0, len(h.shown)-1)) }
	switch key.String() {
	case "esc", "f3":
		return true, nil
	case "enter":
		if len(h.shown) > 0 {
			return false, ui.OpenDialog{Dialog: whole(f, h.rows[h.shown[h.at]])}
		}
	case "up":
		to(h.at - 1)
	case "down":
		to(h.at + 1)
	case "pgup":
		to(h.at - page)
	case "pgdown":
		to(h.at + page)
	case "home":
		to(0)
	case "end":
		to(len(h.shown))
	case "left", "shift+tab":
		h.group = (h.group + len(h.groups) - 1) % len(h.groups)
		h.filter(f)
	case "right", "tab":
		h.group = (h.group + 1) % len(h.groups)
		h.filter(f)
	default:
		h.find.Update(msg)
		h.filter(f)
	}
	return false, nil
}

// View draws the list and the details of the selected event.
func (h *Dialog) View(f widget.Frame) (string, *tea.Cursor) {
	box := f.WithSize(f.W-2, f.H)
	in := box.WithSize(box.W-4, box.H-2)
	input, cursor := h.find.View(in.WithSize(in.W-2, 1))
	group, count := f.Theme.Tab.Render(text.Capitalise(f.T(h.groups[h.group]))), f.T(text.HistoryCount, len(h.shown),
		len(h.rows))
	lines := []string{
		f.Theme.Key.Render("› ") + input,
		f.Theme.Key.Render("◂ ▸ ") + group + f.Theme.Dim.Render("  "+count),
		"",
	}
	detail := h.detail(in)
	room := max(1, in.H-len(lines)-len(detail))
	cols := []widget.Column{
		{Width: len(strconv.Itoa(len(h.rows))), AlignRight: true}, {Width: text.TimeWidth(f.Locale)}, {},
	}
	row := func(i int) widget.Row { return h.row(f, h.rows[h.shown[i]]) }
	list := widget.Table{Columns: cols, Len: len(h.shown), Row: row, Cursor: h.at}.Draw(in.WithSize(in.W, room))
	for len(list) < room {
		list = append(list, "")
	}
	lines = slices.Concat(lines, list, detail)
	if cursor != nil {
		cursor.X, cursor.Y = cursor.X+4, cursor.Y+1
	}
	return widget.Box(box, f.T(text.HistoryName), lines), cursor
}

// Keys returns the keys to show in the footer.
func (h *Dialog) Keys() (next dialog.Key, all []dialog.Key) {
	return dialog.Close, []dialog.Key{
		{Name: "enter", Does: text.KeyWhole}, dialog.Close, {Name: "←→", Does: text.KeyKind}, dialog.Move,
	}
}

func (h *Dialog) row(f widget.Frame, r row) widget.Row {
	words := widget.RoughTruncate(r.whole, 4*f.W) // a list of 10,000 units is long; rows are told apart by less
	if r.mark != (lang.Text{}) {
		words = ui.JoinParts(f.T(r.mark), words)
	}
	at := f.FormatTime(r.Event.Occurred)
	if d := f.FormatDate(r.Event.Occurred); d != f.FormatDate(h.day) {
		at = d[:len("31/12")] // the year is below
	}
	return widget.Row{Cells: []string{strconv.FormatUint(r.Event.Seq, 10), at, words}, Dim: r.taken}
}

// detail says of the row under the cursor, in a few lines, what its line cuts, when it was recorded, by whom, and its
// code.
func (h *Dialog) detail(f widget.Frame) []string {
	if len(h.shown) == 0 {
		return []string{f.Theme.Dim.Render(f.T(text.PickNone))}
	}
	r := h.rows[h.shown[h.at]]
	words := widget.FirstLines(r.whole, f.W, max(2, f.H/6))
	facts := append(facts(f, r.Event), f.T(text.EventFingerprint, r.Event.Hash.Fingerprint()))
	return append(append([]string{""}, widget.StyleLines(f.Theme.Text, words)...),
		widget.StyleLines(f.Theme.Dim, widget.Wrap(strings.Join(facts, " · "), f.W))...)
}

// facts say when an event happened, when it was recorded, and by whom.
func facts(f widget.Frame, e meeting.Event) []string {
	occurred, recorded := f.FormatDateTime(e.Occurred), f.FormatDateTime(e.At)
	at := f.T(text.HistoryWhen, occurred)
	if recorded != occurred {
		at = f.T(text.HistoryAt, occurred, recorded)
	}
	return []string{at, f.T(text.HistoryBy, text.EnteredBy(f, e))}
}

// whole shows an event with all its words, with its code in full.
func whole(f widget.Frame, r row) dialog.Dialog {
	return dialog.NewReader(f.T(text.EventNumber, r.Event.Seq), func(f widget.Frame) []string {
		lines := widget.StyleLines(f.Theme.Text, widget.Wrap(text.Capitalise(r.whole), f.W))
		lines = append(lines, "")
		lines = append(lines,
			widget.StyleLines(f.Theme.Dim, widget.Wrap(text.Capitalise(strings.Join(facts(f, r.Event), " · ")), f.W))...)
		return append(lines,
			widget.StyleLines(f.Theme.Dim,
				widget.Wrap(text.Capitalise(f.T(text.EventFingerprint, r.Event.Hash.String())), f.W))...)
	})
}
