package tui

import (
	"errors"
	"slices"
	"strings"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/home"
	"thuky/tui/internal/screen/history"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Stick compares meetings with their copies in the second backup location,
// which is usually a USB stick. While a status needs an answer, the Backend
// refuses to record and returns a *meeting.CopyError.
type Stick interface {
	// Check returns the status of a meeting's copy. It is called every second.
	Check(id string) meeting.CopyStatus
	// Resolve saves the stick's events, if there are any, and lets recording go
	// on. It returns the ID of the meeting that holds those events.
	Resolve(id string, status meeting.CopyStatus) (holder string, err error)
}

// stickWatch is what the screen knows about the copy of the open meeting.
type stickWatch struct {
	id        string // the meeting; empty if none is open
	status    meeting.CopyStatus
	postponed meeting.CopyStatus // not asked about again until she tries to record
	question  *stickQuestion     // nil if none is open
	resolving bool
	checks    int // how many checks have begun
	stale     int // the results of checks up to this number are out of date

	// imported has, for each form that was open during a catch-up, the events that arrived.
	imported map[dialog.Dialog][]meeting.Step
}

// stickQuestion asks what to do about a copy. It can open while the secretary
// types, so it takes neither answer until she can have seen it.
type stickQuestion struct {
	*dialog.Confirm
	status  meeting.CopyStatus
	held    *save // the entry that was refused; nil if there is none
	no      lang.Text
	decline func() tea.Cmd
	visible func() bool
}

// Update passes a key to the question, and turns Esc into the second answer.
func (q *stickQuestion) Update(f widget.Frame, msg tea.Msg) (done bool, answer request.Request) {
	if key, _ := msg.(tea.KeyPressMsg); key.String() == "esc" {
		if !q.visible() {
			return false, nil
		}
		return true, request.Run(q.decline)
	}
	return q.Confirm.Update(f, msg)
}

// Keys returns the two answers.
func (q *stickQuestion) Keys() (next dialog.Key, all []dialog.Key) {
	next, all = q.Confirm.Keys()
	return next, []dialog.Key{all[0], {Name: "esc", Does: q.no}}
}

// watchedMeeting returns the ID of the meeting whose copy is watched, or "" if there is none.
func (a *App) watchedMeeting() string {
	if a.opts.Stick == nil || !a.inMeeting() || a.rehearsal != nil {
		return ""
	}
	return a.ledger.ID
}

// syncStickWatch forgets what is known about a meeting that is no longer open.
func (a *App) syncStickWatch() {
	if id := a.watchedMeeting(); id != a.stick.id {
		a.stick = stickWatch{id: id, checks: a.stick.checks, stale: a.stick.checks}
	}
	if q := a.stick.question; q != nil && !a.dialogs.Has(q) {
		a.stick.question = nil
	}
}

// checkStick checks the copy of the open meeting in the background.
func (a *App) checkStick() tea.Cmd {
	a.syncStickWatch()
	if a.stick.id == "" {
		return nil
	}
	a.stick.checks++
	stick, id, number := a.opts.Stick, a.stick.id, a.stick.checks
	return func() tea.Msg {
		status := stick.Check(id)
		return request.Run(func() tea.Cmd {
			a.syncStickWatch()
			if number <= a.stick.stale || a.stick.resolving || a.saving != nil {
				return nil
			}
			a.stick.stale = number
			return a.stickChecked(status)
		})
	}
}

// stickChecked opens, replaces or closes the question to suit a new status.
func (a *App) stickChecked(status meeting.CopyStatus) tea.Cmd {
	a.stick.status = status
	if !status.State.NeedsAnswer() {
		a.stick.postponed = meeting.CopyStatus{}
	}
	if q := a.stick.question; q != nil {
		if q.status == status {
			return nil
		}
		a.dialogs.Close(q)
		if status.State.NeedsAnswer() {
			a.askAboutStick(status, q.held)
			return nil
		}
		return a.retryHeld(q.held, q.status.State == meeting.CopyUnchecked)
	}
	urgent := status.Other != nil || status.State.NeedsAnswer() && a.ledger.M.Phase() == meeting.Running
	if urgent && status != a.stick.postponed && a.dialogs.Top() == nil { // an open form asks when it is saved
		a.askAboutStick(status, nil)
	}
	return nil
}

// heldByStick reports whether err refused s because of the copy on the stick.
// If so, it reopens the form in which s was typed, and asks what to do.
func (a *App) heldByStick(s *save, err error) bool {
	refusal, ok := errors.AsType[*meeting.CopyError](err)
	if !ok || a.watchedMeeting() == "" {
		return false
	}
	a.syncStickWatch()
	a.stick.status, a.stick.stale = refusal.Status, a.stick.checks
	a.dialogs.During(s.asked, func() tea.Cmd { a.dialogs.Return(); return nil })
	a.askAboutStick(refusal.Status, s)
	return true
}

// askAboutStick opens the question for a status that needs an answer.
func (a *App) askAboutStick(status meeting.CopyStatus, held *save) {
	q := &stickQuestion{status: status, held: held, no: text.StickNotNow}
	q.decline = func() tea.Cmd {
		a.stick.postponed = status
		return a.retryHeld(held, false)
	}
	accept := func() tea.Cmd { return a.resolveStick(q, true) }
	recorded := func(m *meeting.Meeting, seq int) string { return history.DescribeEvent(a.frame(), m, seq) }
	var title, yes lang.Text
	var lines []string
	switch status.State {
	case meeting.CopyAhead:
		title, yes = text.StickAheadTitle, text.StickCatchUp
		lines = []string{
			a.t(text.StickAhead, status.There), "",
			a.t(text.RecordedLast, recorded(status.Other, status.Shared+status.There)),
		}
	case meeting.CopyApart:
		title, yes, q.no = text.StickApartTitle, text.StickUseTheirs, text.StickUseOurs
		q.decline = func() tea.Cmd { return a.resolveStick(q, false) }
		lines = []string{
			a.t(text.StickApartAfter, recorded(status.Other, status.Shared)),
			a.t(text.StickApartHere, status.Here, recorded(a.ledger.M, int(a.ledger.M.Head().Seq))),
			a.t(text.StickApartThere, status.There, recorded(status.Other, status.Shared+status.There)),
			"", a.t(text.StickApartChoice),
		}
	default:
		title, yes = text.StickDoubtTitle, text.StickCarryOn
		lines = []string{a.t(text.StickDoubt), "", a.t(text.StickDoubtHow)}
	}
	if held != nil {
		lines = append(lines, "", a.t(text.StickNotRecorded))
	}
	now, opened := a.opts.Now, a.opts.Now()
	q.visible = func() bool { return now().Sub(opened).Abs() >= glance }
	q.Confirm = dialog.NewConfirm(now, a.t(title), lines, a.t(yes), request.Run(accept)).Sudden(glance - dialog.Grace)
	a.stick.question = q
	a.dialogs.Open(q)
}

// resolveStick carries out the answer to q. If the records have diverged,
// useTheirs says whether the meeting goes on with the stick's record.
func (a *App) resolveStick(q *stickQuestion, useTheirs bool) tea.Cmd {
	stick, backend, id := a.opts.Stick, a.backend, a.ledger.ID
	working := dialog.NewWorking(a.t(text.Attention), a.t(text.Saving))
	a.dialogs.Open(working)
	a.stick.resolving = true
	return func() tea.Msg {
		holder, err := stick.Resolve(id, q.status)
		o := opening{err: err}
		if err == nil && q.status.Other != nil {
			o = readMeeting(backend, holder)
		}
		return request.Run(func() tea.Cmd {
			a.dialogs.Close(working)
			a.stick.resolving, a.stick.stale = false, a.stick.checks
			return a.stickResolved(q, o, useTheirs)
		})
	}
}

// stickResolved shows the outcome of an answer. o is the meeting that holds the stick's events.
func (a *App) stickResolved(q *stickQuestion, o opening, useTheirs bool) tea.Cmd {
	if o.err != nil {
		a.stick.postponed = q.status
		a.dialogs.Open(dialog.NewMessage(a.t(text.Failed), a.explain(o.err)))
		return nil
	}
	a.stick.status = meeting.CopyStatus{}
	switch {
	case q.status.Other == nil:
		return a.retryHeld(q.held, true)
	case o.id == a.ledger.ID:
		a.stick.imported = map[dialog.Dialog][]meeting.Step{}
		for _, d := range a.dialogs.Kept() {
			a.stick.imported[d] = o.m.Trail()[q.status.Shared:]
		}
		cmd := a.goAlong(func() error {
			if o.m.Head().Seq > a.ledger.M.Head().Seq {
				a.ledger.ReplaceMeeting(o.m)
			}
			return nil
		})
		a.note = note{text: strings.TrimSpace(a.t(text.StickCaughtUp, q.status.There) + " " + a.notRecorded(q.held))}
		return cmd
	}
	a.home.Know(o.id, o.m)
	if !useTheirs {
		a.note = note{text: a.t(text.StickSavedBoth)}
		return a.retryHeld(q.held, true)
	}
	to := home.Open{ID: o.id}
	if rounds := o.m.OpenRounds(); len(rounds) > 0 { // the other computer was in the middle of a vote
		to.Round = rounds[len(rounds)-1].ID
	}
	cmd := a.leave()
	a.opened(o, to)
	a.note = note{text: a.notRecorded(q.held)}
	return cmd
}

// warnOfOverwrite reports whether bodies would replace something that arrived
// from the stick while their form was open. If so, it reopens the form with a
// warning. It warns only once for each form.
func (a *App) warnOfOverwrite(bodies []meeting.Body) bool {
	form := a.dialogs.Answered()
	for _, step := range a.stick.imported[form] {
		if slices.ContainsFunc(bodies, func(b meeting.Body) bool { return meeting.SetsAnew(b, step.Body) }) {
			delete(a.stick.imported, form)
			a.note = note{a.t(text.StickOverwrites), true}
			a.dialogs.Open(form)
			return true
		}
	}
	return false
}

// retryHeld records the entry that was refused, if there is one. If valid is
// false, it only says that the entry has not been recorded.
func (a *App) retryHeld(s *save, valid bool) tea.Cmd {
	if s == nil {
		return nil
	}
	if !valid || a.saving != nil {
		a.note = note{a.notRecorded(s), true}
		return nil
	}
	a.keyboard.resume(s.behind)
	a.dialogs.Close(s.asked)
	a.ledger.Retry(s.Write)
	return a.dialogs.During(s.asked, func() tea.Cmd { return a.send(*s) })
}

// notRecorded says that s and the keys typed after it were dropped. It returns "" if s is nil.
func (a *App) notRecorded(s *save) string {
	switch {
	case s == nil:
		return ""
	case len(s.behind) > 0:
		return a.t(text.StickNotRecorded) + " " + a.t(text.KeysDropped)
	}
	return a.t(text.StickNotRecorded)
}

// redrawWhenBehind redraws the screen just after a new event would count as
// missing from the stick, which may be up to a second before the next tick.
func (a *App) redrawWhenBehind() tea.Cmd {
	if a.opts.Behind == nil {
		return nil
	}
	const lag = 2*time.Second + 50*time.Millisecond
	return a.after(lag, func(time.Time) tea.Msg { return request.Call(func() {}) })
}

// stickBadge returns the header's warning about the stick, or "" if there is
// none. If inStep is false, the header must not say that all is saved.
func (a *App) stickBadge() (badge string, inStep bool) {
	state := meeting.CopyClear
	if a.stick.id == a.watchedMeeting() {
		state = a.stick.status.State
	}
	words, ok := map[meeting.CopyState]lang.Text{
		meeting.CopyMissing: text.StickMissingBadge, meeting.CopyUnchecked: text.StickDoubtBadge,
		meeting.CopyAhead: text.StickAheadBadge, meeting.CopyApart: text.StickApartBadge,
	}[state]
	switch {
	case state.NeedsAnswer():
		return a.Theme.Bad.Reverse(true).Render(" " + a.t(words) + " "), false
	case ok:
		return a.Theme.Warn.Render(a.t(words)), true
	case a.opts.Behind != nil && !a.opts.Behind().IsZero():
		return a.Theme.Warn.Render(a.t(text.StickBehindBadge)), true
	}
	return "", true
}
