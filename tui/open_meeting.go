package tui

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/nextstep"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/desk/earlier"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/ledger/reprint"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/scores"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/screen/writeup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A loadedMeeting is a meeting and its drafts, as read from the backend.
type loadedMeeting struct {
	id        string
	m         *meeting.Meeting
	drafts    map[string]string
	draftErrs []error             // errors from drafts that could not be read
	err       error               // set if the meeting record could not be read
	followed  *minutebook.Meeting // the meeting before it was brought up to date; nil if it was not
}

// loadMeeting reads the meeting with the given ID, and its drafts.
func loadMeeting(backend Backend, id string) loadedMeeting {
	loaded := loadedMeeting{id: id, drafts: map[string]string{}}
	loaded.m, loaded.err = home.LoadMeeting(backend, id)
	if loaded.err != nil {
		return loaded
	}
	keys := append(slices.Clone(viewDraftKeys), typing.DraftKey)
	keys = append(append(keys, ui.DraftKeys(loaded.m)...), scores.DraftKeys()...)
	for _, r := range loaded.m.OpenRounds() {
		keys = append(keys, vote.DraftKeys(r)...)
	}
	for _, key := range keys {
		value, err := backend.Draft(id, key)
		if err != nil {
			loaded.draftErrs = append(loaded.draftErrs, err)
		} else if len(value) > 0 {
			loaded.drafts[key] = string(value)
		}
	}
	return loaded
}

// followAndLoad is like loadMeeting, but first brings the meeting up to date with earlier ones.
func followAndLoad(backend Backend, shelf *minutebook.Shelf, clerk minutebook.Clerk, id string) loadedMeeting {
	followed := shelf.Find(id)
	if followed != nil && clerk.Follow(followed) != nil {
		followed = nil // the open meeting tries again, and reports the error
	}
	loaded := loadMeeting(backend, id)
	loaded.followed = followed
	return loaded
}

// resumeAtStart opens a meeting before the first frame, which the room may see. It waits
// for the book only if [minutebook.IsNeededToOpen] says so.
func (a *App) resumeAtStart(id string) error {
	loaded := loadMeeting(a.backend, id)
	hasOthers := a.opts.Station == nil && len(a.home.Meetings) > 1
	if loaded.err == nil && hasOthers && minutebook.IsNeededToOpen(loaded.m) {
		loaded = followAndLoad(a.backend, a.home.Shelf, a.clerk(), id)
	}
	if loaded.err == nil {
		a.resumeMeeting(loaded)
	}
	return loaded.err
}

// openMeeting brings a meeting up to date with earlier ones in the background, and then
// shows it.
func (a *App) openMeeting(req home.OpenMeeting) tea.Cmd {
	backend, shelf, clerk, isLatest := a.backend, a.home.Shelf, a.clerk(), a.home.beginOpening()
	a.status.show(a.t(text.MeetingReading))
	return a.await(func() tea.Msg {
		loaded := followAndLoad(backend, shelf, clerk, req.ID)
		return request.Run(func() tea.Cmd {
			if !isLatest() {
				return a.autosaveMinutes()
			}
			a.finishOpening(loaded, req)
			then := ui.Reply{MeetingID: req.ID, Do: func(*ui.Context) request.Request { return req.Then }}
			return tea.Batch(a.autosaveMinutes(), a.handle(then))
		})
	})
}

// finishOpening shows a meeting that has finished loading, at the place that
// the request asked for. It does nothing if the user has moved on in the
// meantime.
func (a *App) finishOpening(loaded loadedMeeting, req home.OpenMeeting) {
	found := req.Found
	if a.ledger.M != nil || a.dialogs.Top() != nil {
		return
	}
	a.status.clear()
	if loaded.err != nil {
		a.dialogs.Open(dialog.NewMessage(a.t(text.Failed), text.Explain(a.opts.Lang, loaded.err)))
		return
	}
	a.resumeMeeting(loaded)
	if req.OnPage && !a.isEditingMinutes() && !a.isVisibleToRoom() {
		a.startEditingMinutes(ui.EditMinutes{Section: a.sectionToResumeIn()})
	}
	if req.Round != "" {
		a.switchScreen(ui.VoteScreen, req.Round)
	}
	if found.Kind != "" {
		a.minutes.GoToFinding(a.screenContext(), found)
		a.switchScreen(ui.ScreenForFinding(found), a.screens.vote.CurrentRound())
		ui.Seek(a.screens.current(), a.ledger.M, found)
	}
}

// resumeMeeting shows a loaded meeting at the screen, vote and half-marked
// ballot paper where it was left. It warns of unreadable drafts and continues
// without them.
func (a *App) resumeMeeting(loaded loadedMeeting) {
	a.enterMeeting(loaded.id, loaded.m, loaded.drafts)
	a.showWarnings(loaded.draftErrs)
	if a.ledger.Drafts[ui.CorrectionDraftKey] != "" {
		a.dialogs.Open(dialog.NewMessage(a.t(text.Attention), a.t(text.CorrectionLeft)))
	}
	screen, position, _ := strings.Cut(a.ledger.Drafts[positionDraftKey], " ")
	if n, err := strconv.Atoi(screen); err == nil && n >= 0 && n < len(a.screens.all) && a.hasScreen(n) {
		a.screens.index = n
		a.screens.vote.RestorePosition(position)
	}
	a.restoreIntros()
	a.minutes.RestorePlace(loaded.m)
	if loaded.m.Phase() == meeting.Planned { // the command line may have imported its agenda
		a.handle(ui.WithContext(ui.WarnOfPublicItems))
	}
	a.minutes.recovery = a.minutes.RecoverDrafts(a.screenContext())
	a.resumeTypingOnPage()
	if loaded.followed != nil {
		a.handle(a.follow.Report(loaded.followed))
		a.handle(newmeeting.OfferElectedOfficers(a.screenContext(), loaded.followed))
	}
}

// resumeTypingOnPage puts the cursor back in the minutes of a meeting that has no
// agenda, unless it has closed or was left on a screen without them.
func (a *App) resumeTypingOnPage() {
	m := a.ledger.M
	if !m.HasOpenAgenda() || m.Phase() == meeting.Ended || a.currentEditorScreen() == nil {
		return
	}
	a.minutes.StartEditing(a.screenContext(), ui.EditMinutes{Section: a.sectionToResumeIn()})
}

// sectionToResumeIn returns the section of the minutes in which typing continues.
func (a *App) sectionToResumeIn() meeting.SectionID {
	if m := a.ledger.M; m.Phase() == meeting.Planned && m.NextItem() != nil {
		return meeting.ItemSection(m.NextItem().ID)
	}
	return a.placeForTyping(a.screenContext()).Section
}

// enterMeeting makes m the open meeting and creates its screens.
func (a *App) enterMeeting(id string, m *meeting.Meeting, drafts map[string]string) {
	a.ledger, a.clock.override, a.nextStep = ledger.New(a.backend, id, m, drafts), nil, nextstep.Guide{}
	if a.opts.MeetingClock != nil {
		a.clock.override = a.opts.MeetingClock(id, m)
	}
	a.follow, a.line = earlier.Follower{}, typing.Restore(drafts)
	a.minutes = minutesState{Editor: a.newMinutesEditor()}
	a.screens.reset(a.minutes.Editor)
	a.dialogs.Clear()
	a.restrictToStation()
	a.intro = savedIntros(a.ledger.Drafts)
	a.showIntroOnce()
	a.printedBallots = reprint.Restore(a.ledger.Drafts[printedBallotsDraftKey])
	a.screens.selectCurrent(m)
	a.secrecy = confidentialityCache{}
	a.room.Enter(id, savedProjector(a.ledger.Drafts), a.rehearsal != nil)
	a.handle(ui.WithContext(a.room.RemindOfMirroring))
	a.clock.updateLag(m)
}

// leaveMeetingLabel returns the name of the command that calls leaveMeeting.
func (a *App) leaveMeetingLabel() lang.Text {
	if a.rehearsal != nil {
		return text.RehearseEnd
	}
	return text.HomeName
}

// leaveMeeting returns to the list of meetings. It discards any rehearsal.
func (a *App) leaveMeeting() tea.Cmd {
	a.showError(a.room.Leave(a.roomContext()))
	a.handle(a.opts.Devices.Leave(a.screenContext()))
	if r := a.rehearsal; r != nil {
		a.backend, a.rehearsal = r.Backend, nil
	} else {
		a.home.UpdateMeeting(a.ledger.ID, a.ledger.M)
	}
	a.ledger.M, a.clock.override, a.screens.correction = nil, nil, nil
	a.dialogs.Clear()
	return a.refreshMeetingList()
}

// createMeeting saves the first events of a new meeting, which opens once they
// are on disk.
func (a *App) createMeeting(req ui.CreateMeeting) tea.Cmd {
	info := req.Bodies[0].(meeting.Created).Info
	a.enterMeeting(ledger.MeetingID(info, a.backend.NewID()), &meeting.Meeting{}, nil)
	a.screens.checklist.SkipPlace() // the form has just asked for it, and a page needs none
	a.nextStep.SkipPlace()
	prepare := request.Call(func() {
		if ui.HasChecklist(a.ledger.M) && !a.minutes.IsEditing() {
			a.switchScreen(ui.ChecklistScreen, "")
		}
	})
	then := request.Batch{
		ui.WithContext(a.room.RemindOfMirroring), req.Then, prepare,
		ui.WithContext(ui.WarnOfPublicItems), ui.WithContext(writeup.AskIfNewMeetingAlreadyTookPlace),
	}
	a.mouse.clicked = a.mouse.clicked && !req.AllowsClick
	cmd := a.recordEvents(ui.RecordAll{Bodies: req.Bodies, Then: then})
	if cmd == nil {
		a.ledger.M = nil
	}
	return cmd
}
