package editorpane

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// paneKey moves the keyboard focus between the text and the pane.
const paneKey = "ctrl+r"

// A pane lists the agenda, the actions and the people of the meeting. A wide window
// shows it beside the text. A narrow one shows it instead of the text, and only
// while it has the focus.
type pane struct {
	focused bool
	cursor  ui.Cursor // an index into rows

	rows    []paneRow
	turnout meeting.Turnout
	source  paneSource
}

// paneSource identifies the state of the meeting from which a pane's rows were built.
type paneSource struct {
	head     meeting.Hash
	isPublic bool
}

// paneList is one of the lists in the pane.
type paneList int

const (
	agendaList paneList = iota
	actionList
	peopleList
)

// A paneRow is a row of the pane. The field for its list is set.
type paneRow struct {
	list   paneList
	id     meeting.ID
	item   *meeting.Item
	action *meeting.Action
	member *meeting.Unit
}

// refresh brings the rows up to date. If the audience can see the screen, they come
// from the public view of the meeting.
func (p *pane) refresh(c *ui.Context) {
	if source := (paneSource{c.Meeting.Head().Hash, c.VisibleToRoom}); source != p.source {
		m := c.Meeting
		if source.isPublic {
			m = m.Public()
		}
		p.rows, p.turnout, p.source = paneRows(m), m.Turnout(), source
	}
	p.cursor.Sync(len(p.rows), func(i int) meeting.ID { return p.rows[i].id })
	p.focused = p.focused && len(p.rows) > 0
}

// paneRows returns the rows of every list. A finished action keeps its place, so
// that a mistaken tick can be removed.
func paneRows(m *meeting.Meeting) (rows []paneRow) {
	for _, it := range m.Items {
		rows = append(rows, paneRow{list: agendaList, id: it.ID, item: it})
	}
	for _, a := range m.Actions {
		rows = append(rows, paneRow{list: actionList, id: a.ID, action: a})
	}
	for _, u := range m.Units {
		if u.Resigned == nil {
			rows = append(rows, paneRow{list: peopleList, id: u.ID, member: u})
		}
	}
	return rows
}

// bounds returns the range of p.rows that belongs to list.
func (p *pane) bounds(list paneList) (from, to int) {
	compare := func(r paneRow, l paneList) int { return int(r.list - l) }
	from, _ = slices.BinarySearchFunc(p.rows, list, compare)
	to, _ = slices.BinarySearchFunc(p.rows, list+1, compare)
	return from, to
}

// focus moves the focus to the pane, and its cursor to the first row that matches.
func (p *pane) focus(c *ui.Context, matches func(paneRow) bool) {
	p.focused = true
	p.refresh(c)
	p.cursor.Index = max(0, slices.IndexFunc(p.rows, matches))
}

// selected returns the row under the cursor. The pane must have the focus.
func (p *pane) selected() paneRow { return p.rows[p.cursor.Index] }

// isOpenAction reports whether r is an action that is not done.
func (r paneRow) isOpenAction() bool { return r.action != nil && !r.action.Done }

// ReviewActions moves the keyboard focus to the first open action in the pane. The
// editor must be in edit mode.
func (s *Screen) ReviewActions(c *ui.Context) {
	s.editor.find = nil
	s.pane.focus(c, paneRow.isOpenAction)
}

// enterPaneAction returns the command that moves the focus to the pane, on the item
// that has the text cursor.
func (s *Screen) enterPaneAction(c *ui.Context) ui.Action {
	return ui.Action{Keys: []string{paneKey}, Command: text.PaneEnter, Do: asActionFunc(func() {
		current := ui.OrZero(s.editor.AgendaItemAtCursor(c.Meeting)).ID
		s.pane.focus(c, func(r paneRow) bool { return r.id == current })
	})}
}

// paneActions returns the commands that are available while the pane has the focus.
func (s *Screen) paneActions(c *ui.Context) []ui.Action {
	leave := ui.Action{Keys: []string{"esc", paneKey}, Command: text.PaneLeave, Do: asActionFunc(func() {
		s.pane.focused = false
	})}
	return slices.Concat(s.rowActions(c, s.pane.selected()), []ui.Action{leave}, s.pane.moveActions(c))
}

// moveActions returns the commands that move the pane's cursor.
func (p *pane) moveActions(c *ui.Context) []ui.Action {
	next := ui.Action{Keys: []string{"tab", "right"}, Command: text.BookNextPane, Do: asActionFunc(func() {
		_, end := p.bounds(p.selected().list)
		p.cursor.Index = end % len(p.rows)
	})}
	previous := ui.Action{Keys: []string{"shift+tab", "left"}, Command: text.BookNextPane, HideFromHelp: true}
	previous.Do = asActionFunc(func() {
		start, _ := p.bounds(p.selected().list)
		p.cursor.Index, _ = p.bounds(p.rows[(start+len(p.rows)-1)%len(p.rows)].list)
	})
	return append(p.cursor.MoveActions(c, len(p.rows)), next, previous)
}

// rowActions returns the commands for the row r of the pane.
func (s *Screen) rowActions(c *ui.Context, r paneRow) []ui.Action {
	goThere := ui.Action{Keys: []string{"enter"}, Command: text.HomeOpen, Do: asActionFunc(func() { s.jumpTo(c, r) })}
	switch r.list {
	case actionList:
		goThere.Command = text.PaneComment
		return []ui.Action{tickAction(c, "space", r.action), goThere}
	case peopleList:
		excuse := attendance.MarkAction(c, r.member, text.AdHoc(text.Statuses[meeting.Excused]), meeting.Excused, "-")
		return []ui.Action{attendance.TickAction(c, r.member), excuse, goThere}
	}
	return []ui.Action{goThere}
}

// The click targets of the pane. Each is followed by a space and the ID of a row.
const (
	RowTarget = "side-row"
	BoxTarget = "side-box"
)

// ClickPane handles a click on the row of the pane with the given ID. A click on an item
// goes to its text, and one on a box ticks it without moving the focus. Any other click
// selects the row.
func (s *Screen) ClickPane(c *ui.Context, target string, id meeting.ID) request.Request {
	isClicked := func(r paneRow) bool { return r.id == id }
	at := slices.IndexFunc(s.pane.rows, isClicked)
	if at < 0 {
		return nil
	}
	switch r := s.pane.rows[at]; {
	case r.list == agendaList:
		s.jumpTo(c, r)
	case target == BoxTarget:
		tick, _ := ui.FindAction(s.rowActions(c, r), "space")
		if err := tick.Err(); err != nil {
			return request.Error{Err: err}
		}
		return tick.Do()
	default:
		s.editor.find = nil
		s.pane.focus(c, isClicked)
	}
	return nil
}

// jumpTo returns the focus to the text, at the place where the secretary would write
// about the row r.
func (s *Screen) jumpTo(c *ui.Context, r paneRow) {
	s.pane.focused = false
	switch r.list {
	case agendaList:
		s.editor.StartEditing(c, ui.EditMinutes{Section: meeting.ItemSection(r.id)})
	case actionList:
		s.editor.moveCursorBelowAction(c, r.action)
	case peopleList:
		s.editor.StartEditing(c, ui.EditMinutes{Section: meeting.HeadSection})
	}
}

// moveCursorBelowAction puts the cursor on a new line below the passage that prints
// the action. If there is none yet, it uses the item that will review action.
func (e *Editor) moveCursorBelowAction(c *ui.Context, action *meeting.Action) {
	e.reloadMinutes(&c.Snapshot)
	keys := []meeting.EntryKey{
		meeting.ActionKey(action.ID), meeting.CarriedActionKey(action.ID), meeting.DecisionKey(action.Decision),
	}
	for _, key := range keys {
		if _, entry := minutes.FindEntry(c.Entries(), key); entry != nil {
			e.buffer.GoToEntry(key)
			e.buffer.GoBelowEntry(key)
			e.buffer.StartParagraph()
			return
		}
	}
	reviews := func(it *meeting.Item) bool { return it.Type == meeting.FollowUp }
	if at := slices.IndexFunc(c.Meeting.Items, reviews); at >= 0 && action.Origin != "" {
		e.buffer.GoToSection(meeting.ItemSection(c.Meeting.Items[at].ID))
	}
	e.buffer.StartParagraph()
}

// handlePaneInput handles a key or paste while the pane has the focus, and reports
// whether it used msg. Text always reaches the minutes: it starts a paragraph about
// the selected item or action, or else at the text cursor.
func (s *Screen) handlePaneInput(c *ui.Context, msg tea.Msg) (_ request.Request, used bool) {
	key, isKey := msg.(tea.KeyPressMsg)
	if move, found := ui.FindAction(s.pane.moveActions(c), key.String()); found {
		return move.Do(), true
	}
	_, isCommand := ui.FindAction(s.paneActions(c), key.String())
	switch {
	case key.String() == "ctrl+z", key.String() == "ctrl+y":
		return s.editor.handleInput(c, msg)
	case isKey && (isCommand || key.Text == "" || key.Text == " "):
		return nil, false
	}
	return s.WriteFromPane(c, msg), true
}

// WriteFromPane leaves the side pane, and starts a paragraph at its selected row with the character
// or paste msg.
func (s *Screen) WriteFromPane(c *ui.Context, msg tea.Msg) request.Request {
	if r := s.pane.selected(); r.list != peopleList {
		s.jumpTo(c, r)
	}
	s.pane.focused = false
	return s.editor.WriteParagraph(c, msg)
}
