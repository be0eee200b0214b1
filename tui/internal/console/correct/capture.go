package correct

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/search"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// errBusy refuses a command that would act on the real meeting during a correction.
var errBusy = lang.Errorf(nil, text.CorrectingBlocks)

// capture converts a request from a screen or dialog of the past into one for the application.
// Only the listed types get through, so that a new request cannot reach the real meeting.
func (s *Session) capture(req request.Request) request.Request {
	later := func(do func(*ui.Context) request.Request) request.Request { return ui.WithContext(do) }
	switch r := req.(type) {
	case nil, ui.Notify, ui.Warn, ui.ClearNotification, ui.CloseDialog, ui.Correct, request.Error,
		request.Call, request.Copy, request.ForwardKey, dialog.PasteRejected:
		return req
	case ui.SetRoomChoice, ui.SetCountVisibility, ui.FollowAgenda, ui.FollowNominations, ui.ReloadNamedRules:
		return request.Batch{}
	case ui.ShowScene:
		return s.capture(request.Batch{r.Then})
	case request.Batch:
		captured := make(request.Batch, len(r))
		for i := range r {
			captured[i] = s.capture(r[i])
		}
		return captured
	case ui.WithContext:
		return later(func(c *ui.Context) request.Request { return s.capture(r(s.pastContext(c))) })
	case ui.OpenDialog:
		return ui.OpenDialog{Dialog: s.adopt(r.Dialog)}
	case ui.OpenStepDialog:
		return ui.OpenDialog{Dialog: s.adopt(r.Dialog)}
	case ui.BuildDialog:
		return ui.BuildDialog(func() dialog.Dialog { return s.adopt(r()) })
	case ui.SaveDraft:
		return request.Call(func() { s.inputs[r.Key] = r.Value })
	case ui.GoTo:
		return later(func(c *ui.Context) request.Request { return s.goTo(c, r) })
	case ui.Record:
		return later(func(c *ui.Context) request.Request { return s.enter(c, r) })
	}
	return request.Error{Err: errBusy}
}

// captureActions returns the actions with their requests passed through capture.
func (s *Session) captureActions(actions []ui.Action) []ui.Action {
	actions = slices.Clone(actions)
	for i, a := range actions {
		actions[i].Do = func() request.Request { return s.capture(a.Do()) }
		actions[i].DoKey = func(key string) request.Request { return s.capture(a.Press(key)) }
		actions[i].Variants = s.captureActions(a.Variants)
	}
	return actions
}

func (s *Session) adopt(d dialog.Dialog) dialog.Dialog {
	s.dialogs = append(s.dialogs, d)
	return d
}

// Owns reports whether d is a dialog of the past. s may be nil.
func (s *Session) Owns(d dialog.Dialog) bool { return s != nil && slices.Contains(s.dialogs, d) }

// AfterDialog returns the request to handle for the answer of the dialog d. If the secretary has
// cancelled the last dialog of a correction that shows no screen, the correction ends.
func (s *Session) AfterDialog(d dialog.Dialog, answer request.Request, cancelledLast bool) request.Request {
	switch {
	case cancelledLast && !s.showsScreen:
		return End{}
	case s.Owns(d):
		return s.capture(answer)
	}
	return answer
}

// enter adds the events in r to the draft.
func (s *Session) enter(c *ui.Context, r ui.Record) request.Request {
	isFixed := func(b meeting.Body) bool { _, undoes := b.(meeting.Undone); return !undoes && !meeting.CanBeRevised(b) }
	if slices.ContainsFunc(r.Bodies, isFixed) {
		return request.Error{Err: errBusy}
	}
	draft := s.draft.Clone()
	past, err := draft.Enter(s.past, agendaedit.WithGrantors(s.past, r.Bodies)...)
	if err != nil {
		return s.fail(c, err)
	}
	s.earlier, s.state, s.showsScreen = append(s.earlier, s.state), state{draft, past}, true
	delete(s.inputs, r.DraftKey)
	s.Refresh(c)
	if s.endsWithEntry {
		s.endsWithEntry = false
		return review(c, s)
	}
	return s.capture(r.Then)
}

// goTo shows a screen of the past, and presses any key that the request names.
func (s *Session) goTo(c *ui.Context, to ui.GoTo) request.Request {
	screen := s.screens[to.Screen]
	if screen == nil {
		return request.Error{Err: errBusy}
	}
	s.index = to.Screen
	if list, ok := screen.(*nominations.Screen); ok && to.Election != "" {
		list.SelectElection(s.past, to.Election)
		list.Seek(s.past, search.Finding{Election: to.Election, ID: to.Nominee})
	}
	if to.Tab > 0 {
		ui.SelectTab(screen, to.Tab-1)
	}
	s.votes.ShowRound(to.Round)
	s.Refresh(c)
	var result request.Request
	if to.Run != nil {
		act, found := ui.FindCommand(screen.Actions(s.pastContext(c)), to.Run)
		result = s.runAction(act, found, "")
	}
	if _, opens := result.(ui.OpenDialog); to.TypeDigit == "" || (to.Run != nil && !opens) {
		return result
	}
	return request.Batch{result, request.ForwardKey{Key: dialog.Key{Name: to.TypeDigit}.Press()}}
}

// runAction runs an action of the shown screen as if by key. If it was not found, or is disabled,
// the secretary is left on that screen.
func (s *Session) runAction(act ui.Action, found bool, key string) request.Request {
	if !found || act.Err() != nil {
		s.showsScreen = true
		return request.Error{Err: act.Err()}
	}
	return s.capture(act.Press(key))
}

// A visit says where in the past a mistake is corrected.
type visit struct {
	when   func(*revise.Draft) // moves the cursor
	screen ui.GoTo
	row    meeting.ID // selected on the screen, if set

	// Either opens, form or the command in screen gives the dialog that made the entry. Without them,
	// the secretary uses the screen.
	opens ui.EntryForm
	form  func(past *ui.Context) dialog.Dialog

	stays bool // the secretary may need several entries, so the preview waits for F4
}

// start is the step that makes the visit.
func (v visit) start(c *ui.Context, s *Session) request.Request {
	if err := s.move(v.when); err != nil {
		return s.fail(c, err)
	}
	opened := s.goTo(c, v.screen)
	if v.row != "" {
		ui.Seek(s.screens[s.index], s.past, search.Finding{ID: v.row, Election: v.screen.Election})
		s.Refresh(c)
	}
	hasDialog := v.opens != 0 || v.form != nil || v.screen.Run != nil
	s.endsWithEntry, s.showsScreen = !v.stays, v.stays || !hasDialog || len(s.earlier) > 0
	switch {
	case v.form != nil:
		return ui.BuildDialog(func() dialog.Dialog { return s.adopt(v.form(s.pastContext(c))) })
	case v.opens != 0:
		act, found := ui.FindForm(s.screens[s.index].Actions(s.pastContext(c)), v.opens)
		return s.runAction(act, found, "")
	}
	return opened
}
