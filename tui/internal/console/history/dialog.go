package history

import (
	"slices"
	"strconv"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Dialog lists every event of the meeting record with its time, newest first.
// The list can be filtered by event type, text or fingerprint.
type Dialog struct {
	rows       []eventRow  // newest first
	matches    []int       // the indexes of the rows that pass the filter
	groups     []lang.Text // the names of the groups of event types
	group      int         // the selected index in groups; 0 shows all events
	search     *dialog.SearchInput
	selected   int       // an index in matches
	meetingDay time.Time // events on other days show their date instead of their time
}

// An eventRow is an event in the history dialog.
type eventRow struct {
	describedEvent
	status      lang.Text // says that the event was undone, or is next to be undone
	undone      bool
	entryLocale meeting.Locale // for the time at which the event was entered
	searchText  string         // the normalised text to search, cached on first use
}

// OpenAction returns the action that opens the history. It is available on
// every screen.
func OpenAction() ui.Action {
	open := func() request.Request { return openWithEvents(newDialog) }
	return ui.Action{Keys: []string{"f3"}, Command: text.HistoryOpen, Do: open}
}

// newDialog returns the history dialog for the events of the open meeting.
func newDialog(c *ui.Context, events []describedEvent) dialog.Dialog {
	h := &Dialog{
		search:     dialog.NewSearchInput(),
		groups:     append([]lang.Text{text.HistoryAll}, text.EventGroups()...),
		meetingDay: c.Meeting.Info.Start,
	}

	inForce := map[uint64]bool{}
	for _, s := range c.Meeting.InForce() {
		inForce[s.Event.Seq] = true
	}

	nextToUndo := map[uint64]bool{} // one user action may consist of several events
	if last, err := c.Meeting.LastActionAt(c.Machine); err == nil {
		if _, err := c.Meeting.EventToUndo(last); err == nil {
			for _, s := range c.Meeting.Together(last) {
				nextToUndo[s.Event.Seq] = true
			}
		}
	}

	revised := revisedStatuses(c.Meeting)
	for _, event := range slices.Backward(events) {
		r := eventRow{describedEvent: event, entryLocale: entryLocale(c, event.Event)}
		switch {
		case isPartOfOther(event.Body):
			continue
		case revised[event.Event.Seq] != (lang.Text{}):
			r.status, r.undone = revised[event.Event.Seq], true
		case nextToUndo[event.Event.Seq]:
			r.status = text.HistoryNext
		case !inForce[event.Event.Seq] && !isUndoOrRedo(event.Body) && !isMinutesEdit(event.Body):
			r.status, r.undone = text.HistoryUndone, true
		}
		h.rows = append(h.rows, r)
	}

	h.applyFilter(c.Frame)
	return h
}

// entryLocale returns the locale in which to show when e was entered. A meeting
// may be written up after the clocks have changed, so there it has this
// machine's UTC offset at that time.
func entryLocale(c *ui.Context, e meeting.Event) meeting.Locale {
	if !c.Meeting.IsEnteredAfterMeeting() {
		return c.Locale
	}
	return c.Meeting.Info.LocaleOn(e.At.In(c.Now.Location()))
}

// isUndoOrRedo reports whether b undoes or redoes another event. Such an event
// is never undone itself.
func isUndoOrRedo(b meeting.Body) bool {
	switch b.(type) {
	case meeting.Undone, meeting.UndoneAlone, meeting.Retracted, meeting.Redone:
		return true
	}
	return false
}

// applyFilter finds the rows that match the selected group and the search text,
// and selects the first.
func (h *Dialog) applyFilter(f widget.Frame) {
	h.matches, h.selected = h.matches[:0], 0
	query := h.search.Value()
	words, hashPrefix := name.Search(query), parseHashPrefix(query)
	matchesHash := func(r *eventRow) bool {
		return hashPrefix != "" && strings.HasPrefix(r.Event.Hash.String(), hashPrefix)
	}
	for i := range h.rows {
		r := &h.rows[i]
		if h.group > 0 && text.EventGroupIndex(r.Event.Kind) != h.group-1 {
			continue
		}
		if words == "" || r.matchesSearch(f, words) || matchesHash(r) {
			h.matches = append(h.matches, i)
		}
	}
}

// matchesSearch reports whether the search words occur in the event's
// description, time or sequence number. The words must have been normalised by
// [name.Search].
func (r *eventRow) matchesSearch(f widget.Frame, words string) bool {
	if r.searchText == "" {
		r.searchText = name.Search(r.full + " " + f.FormatDateTime(r.Event.Occurred) + " " +
			strconv.FormatUint(r.Event.Seq, 10))
	}
	return name.RankSearched(r.searchText, words) >= 0
}

// parseHashPrefix interprets a search query as the start of an event's hash. It
// returns lower-case hexadecimal digits without spaces. It returns "" if the
// query is not hexadecimal, or is so short that it could be a word.
func parseHashPrefix(query string) string {
	const minDigits = 4
	prefix := strings.ToLower(strings.ReplaceAll(query, " ", ""))
	if len(prefix) < minDigits || strings.Trim(prefix, "0123456789abcdef") != "" {
		return ""
	}
	return prefix
}

// Update handles the keys that move through, filter and close the list.
func (h *Dialog) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		h.search.Update(msg)
		h.applyFilter(f)
		return false, nil
	}

	page := max(1, f.H-9)
	moveTo := func(index int) { h.selected = min(max(0, index), max(0, len(h.matches)-1)) }
	switch key.String() {
	case "esc", "f3":
		return true, nil
	case "enter":
		if len(h.matches) > 0 {
			return false, h.open(f, h.rows[h.matches[h.selected]])
		}
	case "up":
		moveTo(h.selected - 1)
	case "down":
		moveTo(h.selected + 1)
	case "pgup":
		moveTo(h.selected - page)
	case "pgdown":
		moveTo(h.selected + page)
	case "home":
		moveTo(0)
	case "end":
		moveTo(len(h.matches))
	case "left", "shift+tab":
		h.group = (h.group + len(h.groups) - 1) % len(h.groups)
		h.applyFilter(f)
	case "right", "tab":
		h.group = (h.group + 1) % len(h.groups)
		h.applyFilter(f)
	default:
		h.search.Update(msg)
		h.applyFilter(f)
	}
	return false, nil
}

// open returns a request that offers to show or correct the event r. If r edited the
// minutes and the text has changed since, the request offers to restore that
// text instead.
func (h *Dialog) open(f widget.Frame, r eventRow) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		if versions := restorableMinutesVersions(c, r.Step); len(versions) > 0 {
			return ui.OpenDialog{Dialog: restoreMinutesTextDialog(c, versions, ui.CloseDialog{Dialog: h})}
		}
		inFull := ui.OpenDialog{Dialog: fullEventDialog(f, r)}
		if c.CheckCorrectable() != nil {
			return inFull
		}
		first := []dialog.Option{{Label: c.T(text.EntryInFull), Result: inFull}}
		return ui.Correct{Subject: ui.Subject{Event: r.Event.Seq}, First: first}
	})
}

// View draws the list and the details of the selected event.
func (h *Dialog) View(f widget.Frame) (string, *tea.Cursor) {
	inner := widget.Inside(f)
	input, cursor := h.search.View(inner.WithSize(inner.W-2, 1))
	group := f.Theme.Tab.Render(name.Capitalise(f.T(h.groups[h.group])))
	count := f.T(text.PickCount, len(h.matches), len(h.rows))
	lines := []string{
		f.Theme.Key.Render("› ") + input,
		f.Theme.Key.Render("◂ ▸ ") + group + f.Theme.Dim.Render("  "+count),
		"",
	}
	detail := h.drawSelectedDetails(inner)
	listHeight := max(1, inner.H-len(lines)-len(detail))
	cols := []widget.Column{
		{Width: len(strconv.Itoa(len(h.rows))), AlignRight: true}, {Width: text.TimeWidth(f.Locale)}, {},
	}
	row := func(i int) widget.Row { return h.tableRow(f, h.rows[h.matches[i]]) }
	table := widget.Table{Columns: cols, Len: len(h.matches), Row: row, Cursor: h.selected}
	list := table.Draw(inner.WithSize(inner.W, listHeight))
	for len(list) < listHeight {
		list = append(list, "")
	}
	lines = slices.Concat(lines, list, detail)
	if cursor != nil {
		cursor.X, cursor.Y = cursor.X+4, cursor.Y+1
	}
	return widget.Box(f, f.T(text.HistoryName), lines), cursor
}

// Keys returns the keys to show in the footer.
func (h *Dialog) Keys() (next dialog.Key, all []dialog.Key) {
	all = []dialog.Key{dialog.CloseKey, {Name: "←→", Description: text.KeyKind}, dialog.MoveKey}
	if len(h.matches) == 0 {
		return dialog.Key{}, all
	}

	next = dialog.Key{Name: "enter", Description: text.EntryOpen}
	if isMinutesEdit(h.rows[h.matches[h.selected]].Body) {
		next.Description = text.KeyRestore
	}
	return next, slices.Insert(all, 0, next)
}

// tableRow returns the cells for r: its sequence number, time and description.
func (h *Dialog) tableRow(f widget.Frame, r eventRow) widget.Row {
	// A description can list 10,000 members, but only its start is visible.
	description := widget.RoughTruncate(r.full, 4*f.W)
	if r.status != (lang.Text{}) {
		description = ui.JoinParts(f.T(r.status), description)
	}
	at := f.FormatTime(r.Event.Occurred)
	if d := f.FormatDate(r.Event.Occurred); at != "" && d != f.FormatDate(h.meetingDay) {
		at = d[:len("31/12")] // the details below the list give the year
	}
	return widget.Row{Cells: []string{strconv.FormatUint(r.Event.Seq, 10), at, description}, Dim: r.undone}
}

// drawSelectedDetails draws the lines below the list: more of the selected
// event's description, its times, its author and its fingerprint.
func (h *Dialog) drawSelectedDetails(f widget.Frame) []string {
	if len(h.matches) == 0 {
		return []string{f.Theme.Dim.Render(f.T(text.PickNone))}
	}
	r := h.rows[h.matches[h.selected]]
	words := widget.FirstLines(r.full, f.W, max(2, f.H/6))
	facts := append(timeAndAuthorParts(f, r), f.T(text.EventFingerprint, r.Event.Hash.Fingerprint()))
	return append(append([]string{""}, widget.StyleLines(f.Theme.Text, words)...),
		widget.StyleLines(f.Theme.Dim, widget.Wrap(strings.Join(facts, " · "), f.W))...)
}

// timeAndAuthorParts returns two phrases about the event r. The first says when
// it occurred, if that is known, and when it was recorded, if that differs. The second says who
// entered it.
func timeAndAuthorParts(f widget.Frame, r eventRow) []string {
	e := r.Event
	occurred, recorded := f.FormatDateTime(e.Occurred), text.FormatDateTime(r.entryLocale, e.At)
	at := f.T(text.HistoryWhen, occurred)
	switch {
	case f.FormatTime(e.Occurred) == "":
		at = f.T(text.HistoryEntered, recorded)
	case recorded != occurred:
		at = f.T(text.HistoryAt, occurred, recorded)
	}
	return []string{at, f.T(text.HistoryBy, text.EnteredBy(f, e))}
}

// fullEventDialog returns a dialog that shows the full description and the
// complete hash of an event.
func fullEventDialog(f widget.Frame, r eventRow) dialog.Dialog {
	return dialog.NewReader(f.T(text.EventNumber, r.Event.Seq), func(f widget.Frame) []string {
		paragraph := func(s string) []string { return widget.Wrap(name.Capitalise(s), f.W) }
		return slices.Concat(
			widget.StyleLines(f.Theme.Text, paragraph(r.full)),
			[]string{""},
			widget.StyleLines(f.Theme.Dim, paragraph(strings.Join(timeAndAuthorParts(f, r), " · "))),
			widget.StyleLines(f.Theme.Dim, paragraph(f.T(text.EventFingerprint, r.Event.Hash.String()))),
		)
	})
}

// Traits implements [dialog.Dialog].
func (*Dialog) Traits() dialog.Traits { return dialog.Traits{Typing: dialog.Search} }

// Line implements [dialog.Dialog]. Every character goes to the search.
func (*Dialog) Line(bool) (dialog.Line, bool) { return dialog.Line{}, false }

// Describe implements [dialog.Dialog].
func (h *Dialog) Describe() dialog.Content {
	return dialog.Content{Title: dialog.OtherTitle, Text: h.search.Value()}
}
