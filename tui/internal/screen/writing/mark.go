package writing

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// markActions returns the commands that mark a decision, an action and an item.
func (e *Editor) markActions(c *ui.Context) []ui.Action {
	return []ui.Action{e.markDecisionAction(c), e.assignWorkAction(c), e.markItemAction(c)}
}

// hasTextToMark reports whether the cursor is in text that can be marked now.
func (e *Editor) hasTextToMark(m *meeting.Meeting) bool {
	return readsLabels(m) && (e.buffer.CanMark() || e.buffer.IsOnTable())
}

// markDecisionAction returns the command that marks the selection, or else the paragraph
// at the cursor, as a decision of the meeting.
func (e *Editor) markDecisionAction(c *ui.Context) ui.Action {
	act := ui.Action{Keys: []string{"ctrl+k"}, Name: text.ResolutionMake, Rare: !e.buffer.CanMark()}
	made := ui.Notify{Text: c.T(text.ResolutionMade)}
	report := func(*ui.Context) request.Request {
		if e.buffer.ParagraphKind() == label.Action { // its label says so
			return nil
		}
		return made
	}
	act.Do = func() request.Request {
		return e.editAndSave(func() { e.buffer.Mark(label.Decision) }, ui.WithContext(report))
	}
	switch kind := e.buffer.ParagraphKind(); {
	case e.buffer.CanMark():
		act.DisabledReason = c.CheckFunc(meeting.DecisionMade{ID: "probe", Text: "probe"})
	case kind == label.Action:
		act.Do = func() request.Request { return ui.Warn{Text: c.T(text.LineIsTask)} }
	case kind != label.Decision:
		act.DisabledReason = ui.FixedReason(text.ErrNoParagraph)
	}
	return act
}

// assignWorkAction returns the command for actions. On an action, it changes the
// owner and due date. It marks any other typed text, and each row of a table.
// Anywhere else it opens the form for a new action, which is written into the
// cursor's section even if another agenda item is running.
func (e *Editor) assignWorkAction(c *ui.Context) ui.Action {
	keys := []string{"ctrl+d"}
	switch kind, fact := e.buffer.FactAtCursor(c.Meeting); {
	case kind == label.Action && (!e.buffer.HasSelection() || !e.buffer.CanMark()):
		return ui.DialogAction(keys, text.LineAssign, nil, func() dialog.Dialog {
			return decisions.NewAssignmentForm(c, fact, func(owner, due string) request.Request {
				return e.editAndSave(func() { e.buffer.AssignAction(c.Meeting, owner, due) }, nil)
			})
		})
	case !e.hasTextToMark(c.Meeting), e.buffer.IsOnBlankLine():
	case e.buffer.IsOnTable():
		return ui.Action{Keys: keys, Name: text.MarkTable, Do: func() request.Request { return e.askForColumns(c) }}
	default:
		return ui.Action{Keys: keys, Name: text.MarkAction, Do: func() request.Request {
			return e.editAndSave(func() { e.buffer.Mark(label.Action) }, nil)
		}}
	}
	section := e.buffer.MinutesEntryAtCursor().Section
	return ui.DialogAction(keys, text.ActionAdd, nil,
		func() dialog.Dialog { return decisions.NewPlacedDirectiveForm(c, section, e.moveCursorBelowEntry) })
}

// markItemAction returns the command that makes the cursor's line an item, or accepts the
// owner that the status line offers. Its key also starts editing. So it does nothing behind
// the room view, where the secretary cannot see her text and the audience would see the heading.
func (e *Editor) markItemAction(c *ui.Context) ui.Action {
	action := func(name lang.Text, change func()) ui.Action {
		do := func() request.Request { return e.editAndSave(change, nil) }
		return ui.Action{Keys: []string{"ctrl+n"}, Name: name, Do: do}
	}
	switch owner, due := e.offeredOwner(c.Meeting); {
	case c.VisibleToRoom:
	case owner != "":
		return action(text.OwnerAccept, func() { e.buffer.AssignAction(c.Meeting, owner, due) })
	case e.buffer.CanMarkItem():
		return action(text.MarkItem, e.buffer.MarkItem)
	}
	return helpOnlyAction(text.MarkItem, "ctrl+n")
}

// askForColumns returns a request that opens a form to confirm the columns of the table at
// the cursor. Saving the form makes each row an action.
func (e *Editor) askForColumns(c *ui.Context) request.Request {
	t, ok := e.buffer.TableAtCursor()
	if !ok {
		return request.Error{Err: text.ErrNoParagraph}
	}
	columns := make([]string, len(t.Rows[0]))
	for i, cell := range t.Rows[0] {
		columns[i] = strconv.Itoa(i+1) + ". " + cmp.Or(cell, "…")
	}
	optional := append(slices.Clip(columns), c.T(text.TableNoColumn))
	choice := func(column int) string { return optional[(column+len(optional))%len(optional)] }
	roles := []string{c.T(text.TableRowIsHeader), c.T(text.TableRowIsAction)}
	role := roles[1]
	if t.HasHeader {
		role = roles[0]
	}
	fields := []dialog.Field{
		{Label: text.TableTask, Choices: columns, Value: columns[t.Task], Private: true, Hint: c.T(text.TableHint)},
		{Label: text.TableOwner, Choices: optional, Value: choice(t.Owner), Private: true},
		{Label: text.TableDue, Choices: optional, Value: choice(t.Due), Private: true},
		{Label: text.TableFirstRow, Choices: roles, Value: role},
	}
	mark := func(v []string) (request.Request, error) {
		t.Task, t.Owner, t.Due = slices.Index(columns, v[0]), slices.Index(columns, v[1]), slices.Index(columns, v[2])
		t.HasHeader = v[3] == roles[0]
		if t.Task == t.Owner || t.Task == t.Due || (t.Owner == t.Due && t.Due != label.NoColumn) {
			return nil, lang.Errorf(nil, text.TableColumnTwice)
		}
		return e.editAndSave(func() { e.buffer.MarkTable(t, c.Meeting.Info.Locale.Lang()) }, nil), nil
	}
	return ui.OpenDialog{Dialog: dialog.NewForm(text.Capitalise(c.T(text.MarkTable)), fields, c.Explain, mark)}
}

// MenuAt places the cursor at p, unless text is selected. It returns a request that offers to
// paste or to mark the text, or just pastes if there is nothing to mark. It returns nil if p is
// outside the text, or if the find bar is open.
func (e *Editor) MenuAt(c *ui.Context, p editor.Pointer, paste request.Request) request.Request {
	if !p.Inside || e.find != nil {
		return nil
	}
	if !e.buffer.HasSelection() {
		e.buffer.Update(c.Frame, p)
	}
	e.finishLines(true)
	return ui.WithContext(func(c *ui.Context) request.Request {
		if e.buffer.IsOnBlankLine() {
			return paste
		}
		options := []dialog.Option{{Label: text.Capitalise(c.T(text.KeyPaste)), Detail: "Ctrl+V", Result: paste}}
		for _, act := range e.markActions(c) {
			if !act.Rare && !act.HideFromHelp && act.Err() == nil {
				name := text.Capitalise(c.T(act.Name))
				key := "Ctrl+" + strings.ToUpper(strings.TrimPrefix(act.Keys[0], "ctrl+"))
				options = append(options, dialog.Option{Label: name, Detail: key, Result: act.Do()})
			}
		}
		return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.EntryMenuTitle), options, nil)}
	})
}
