package projector

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A setup is the way in which the audience sees the slides. Each meeting asks the secretary
// once. All meetings share her latest answer, and each also remembers its own.
type setup string

// The setups, as stored. Older versions wrote only "on" and "off", and read any other value
// as "off".
const (
	noProjector  setup = "off"
	secondScreen setup = "second"
	mirrored     setup = "on" // the audience sees this terminal
)

// use switches to the setup s, without saving it.
func (p *Projector) use(s setup) {
	p.setup = s
	p.privacy.SetMirrored(s == mirrored)
}

// IsMirrored reports whether a projector mirrors this terminal, whichever meeting is open.
func (p *Projector) IsMirrored() bool { return p.setup == mirrored }

// IsInUse reports whether the secretary has said that m, which may be nil, has a projector, or
// another window or an invited browser shows its slides.
func (p *Projector) IsInUse(m *meeting.Meeting) bool {
	hasViewers := p.opts.HasViewers != nil && p.opts.HasViewers()
	return p.setupOf(m) != noProjector || p.IsShownElsewhere() || hasViewers
}

// IsDeclined reports whether the secretary has answered that m has no projector, and nothing shows its slides.
func (p *Projector) IsDeclined(m *meeting.Meeting) bool { return p.open.WasAsked && !p.IsInUse(m) }

// setupOf returns the setup of m. A second screen does not apply to a meeting that never asks
// about it, unless the secretary chose it there.
func (p *Projector) setupOf(m *meeting.Meeting) setup {
	if p.setup == secondScreen && p.skipsQuestion(m) {
		return noProjector
	}
	return p.setup
}

// skipsQuestion reports whether m is a write-up or has no agenda, and has no setup of its own.
func (p *Projector) skipsQuestion(m *meeting.Meeting) bool {
	neverAsks := m != nil && (m.IsEnteredAfterMeeting() || m.HasOpenAgenda())
	return neverAsks && !p.open.WasAsked
}

// RemindOfMirroring says how to stop mirroring, in a meeting that will not ask about it.
func (p *Projector) RemindOfMirroring(c *ui.Context) request.Request {
	if !p.IsMirrored() || !p.skipsQuestion(c.Meeting) {
		return nil
	}
	return ui.Notify{Text: c.T(text.ProjectorStillMirrors)}
}

// Inherit takes over [Saved.Answer] from the meeting that the open one follows.
func (p *Projector) Inherit(answer string) { p.open.Answer = answer }

// IsQuestionPending reports whether m has yet to begin, and the secretary has yet to say whether
// it has a projector. It is false in a rehearsal, a demo or a write-up. It is also false if the
// slides are already on a second screen, unless the saved setup is a mirrored projector. It is
// true again if m was to be mirrored, and another meeting has since ended the mirroring.
func (p *Projector) IsQuestionPending(m *meeting.Meeting) bool {
	practice := p.open.isRehearsal || p.opts.Demo
	upcoming := m.Phase() == meeting.Planned && !m.IsEnteredAfterMeeting()
	lostMirror := setup(p.open.Answer) == mirrored && !p.IsMirrored()
	if practice || !upcoming || (p.open.WasAsked && !lostMirror) {
		return false
	}
	return p.IsMirrored() || !p.IsShownElsewhere()
}

// offersSetup reports whether the agenda should offer to set up a projector for m, before
// the audience arrives.
func (p *Projector) offersSetup(m *meeting.Meeting) bool {
	return !p.IsInUse(m) && p.IsQuestionPending(m)
}

// AsksBefore reports whether the event b opens m, and must wait for [Projector.Ask]. It need not
// if the previous meeting had no projector, and no other has set one up since.
func (p *Projector) AsksBefore(m *meeting.Meeting, b meeting.Body) bool {
	if _, begins := b.(meeting.ItemBegun); !begins || !p.IsQuestionPending(m) {
		return false
	}
	hadNone := setup(p.open.Answer) == noProjector || (p.open.Answer == "" && m.HasOpenAgenda())
	return !hadNone || p.setup != noProjector
}

// Ask returns a request that asks whether there is a projector, and how it is connected. then,
// which may be nil, is carried out after the answer.
func (p *Projector) Ask(then request.Request) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		option := func(id text.FieldID, label, note lang.Text, answer request.Request) dialog.Option {
			return dialog.Option{ID: id, Label: c.T(label), Note: c.T(note), Result: request.Batch{answer, then}}
		}
		return openDialog(dialog.NewPick(c.T(text.ProjectorAsk), []dialog.Option{
			option(text.NoProjectorOption, text.ProjectorNone, text.ProjectorNoneNote, p.choose(noProjector)),
			option(text.SecondScreenOption, text.ProjectorSecond, text.ProjectorSecondNote, p.choose(secondScreen)),
			option(text.MirrorOption, text.ProjectorMirror, mirroringNote(), p.choose(mirrored)),
			option(text.MirrorWritingOption, text.ProjectorMirrorWriting, writingNote(), p.mirrorAndShowWriting()),
		}, nil).StartAt(slices.Index([]setup{noProjector, secondScreen, mirrored}, p.setup)))
	})
}

// setupActions returns the commands that choose and test the setup.
func (p *Projector) setupActions(c *ui.Context, isPlanning bool) []ui.Action {
	choose := ui.RequestAction(text.ProjectorChoose, p.Ask(nil))
	if isPlanning && p.offersSetup(c.Meeting) {
		choose.Keys = []string{"ctrl+r"}
	}
	actions := []ui.Action{choose, ui.RequestAction(text.TestSlideName, ui.WithContext(p.showTestSlide))}
	if p.IsMirrored() {
		actions = append(actions, p.writingAction())
	}
	return actions
}

// choose returns a request that switches to the setup s and saves it. It opens the browser for
// a second screen, and tests a mirrored projector once it is known whether the terminal shows images.
func (p *Projector) choose(s setup) ui.WithContext {
	return func(c *ui.Context) request.Request {
		p.use(s)
		p.privacy.ShowsWriting = false
		if !p.open.isRehearsal {
			p.open.Answer, p.open.WasAsked = string(s), true
		}
		save := p.save(setupSetting, string(s))
		switch {
		case s == noProjector:
			return request.Batch{save, ui.Notify{Text: c.T(text.ProjectorNowNone)}}
		case s == secondScreen:
			return request.Batch{save, p.openBrowser(c)}
		case p.slides.CanUseRealType(c.Frame), p.slides.LacksRealType(c.Frame):
			return request.Batch{save, p.showTestSlide(c)}
		}
		return request.Batch{save, ui.Notify{Text: c.T(text.ProjectorNowMirror)}}
	}
}
