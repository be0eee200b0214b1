package tui

import (
	"maps"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/peers"
	"thuky/tui/internal/shell/saving"
	"thuky/tui/internal/shell/stored"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file records the text that other machines were typing when they stopped.

// recoverTypingOfPeers records the text of stopped machines, as opening the meeting would, and then
// carries out next.
func (a *App) recoverTypingOfPeers(next ui.AfterRecovering) tea.Cmd {
	a.peers.Typists = nil
	isInTouch := a.peers.MeetingID() != "" && a.peers.Unreachable == nil
	isOnCluster := a.opts.LocalCopy != nil && !a.saves.IsOffline() && isInTouch
	if !isOnCluster || !a.ledger.M.Signing.IsZero() {
		return a.handle(ui.WithContext(next))
	}
	return a.trySavingMinutesThen(func() tea.Cmd { return a.takeDraftsOfPeers(next) })
}

// takeDraftsOfPeers reads the drafts of the minutes under the keys for which this machine has none. The
// store supplies those of a stopped machine, one for each key.
func (a *App) takeDraftsOfPeers(next ui.AfterRecovering) tea.Cmd {
	again := request.Run(func() tea.Cmd { return a.takeDraftsOfPeers(next) })
	switch {
	case a.saves.InProgress():
		return a.saves.WhenIdle(again)
	case a.hasUnsavedMinutes(): // it has failed to save, and the editor holds only one text
		return a.handle(ui.WithContext(next))
	case a.ledger.Drafts[ui.MinutesDraftKey] != "": // it adds nothing to the record, but would hide another's
		return a.saves.Start(saving.Save{Write: a.ledger.PrepareDraft(ui.MinutesDraftKey, ""), Then: again})
	}

	backend, link, id, top := a.backend, a.peers.Link, a.ledger.ID, a.dialogs.Top()
	isUnreachable := a.opts.LocalCopy.IsUnreachable
	hasOwn := func(key string) bool { return a.ledger.Drafts[key] != "" }
	keys := ui.MinutesDraftKeys(a.ledger.M)
	free := slices.DeleteFunc(slices.Clone(keys), hasOwn)
	return a.handle(request.Await(func() tea.Msg {
		found, errs := stored.ReadDrafts(backend, id, free, isUnreachable)
		var typists []string
		if len(found) == 0 && !slices.ContainsFunc(errs, isUnreachable) {
			var err error
			if typists, err = peers.FindTypists(link, id, keys); err != nil {
				errs = append(errs, err)
			}
		}

		return request.Run(func() tea.Cmd {
			if a.peers.MeetingID() != id { // opening the meeting again records what was found
				return nil
			}

			a.peers.Typists = typists
			var then request.Request = again // a further machine may have stopped
			if len(found) == 0 {
				then = ui.Reply{MeetingID: id, Dialog: top, Do: next}
			}
			cmd := a.recordDraftsOfPeers(found, then)
			a.showWarnings(slices.DeleteFunc(errs, isUnreachable)) // the header reports an outage
			return cmd
		})
	}))
}

// recordDraftsOfPeers records the drafts that were taken from stopped machines, and then handles then.
func (a *App) recordDraftsOfPeers(drafts map[string]string, then request.Request) tea.Cmd {
	switch {
	case len(drafts) == 0:
		return a.saves.WhenIdle(then)
	case a.hasUnsavedMinutes(): // the secretary has typed during a slow read
		retry := func() tea.Cmd { return a.recordDraftsOfPeers(drafts, then) }
		return a.saves.WhenIdle(request.Run(a.wrapToSaveMinutesFirst(retry)))
	}

	top := a.dialogs.Top()
	closeNote := request.Call(func() { // recovery reopens the note on a running speech, for its typist
		if note := a.dialogs.Top(); dialog.Describe(note).DraftKey != "" && note != top {
			a.dialogs.Close(note)
		}
	})

	// Recovery leaves the cursor at the end of the other typist's words, which the next ones must not join.
	var resume request.Request
	if a.minutes.IsEditing() {
		ownItem := editor.Caret{Section: a.minutes.Caret(a.screenContext()).Section, IsOnNewLine: true}
		resume = request.Call(func() { a.minutes.ResumeAt(a.screenContext(), ownItem) })
	}

	maps.Copy(a.ledger.Drafts, drafts)
	a.minutes.StopEditing()
	return a.saves.WhenIdle(a.recoverDrafts(request.Batch{closeNote, resume, then}))
}

// recoverDrafts returns the request that records the drafts of the minutes, whichever machine they
// were typed on, and ends with then.
func (a *App) recoverDrafts(then request.Request) request.Request {
	link, id := a.peers.Link, a.ledger.ID
	isTakenOver := func(key string) bool { return peers.HasTakenOver(link, id, key) }
	return a.minutes.RecoverDrafts(a.screenContext(), isTakenOver, then)
}
