package vote

import (
	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// enterResultAction returns the action that opens the form for the result of the motion r.
func enterResultAction(c *ui.Context, r *meeting.Round, keys ...string) ui.Action {
	isOpen := c.CheckFunc(meeting.MotionLeft{Round: r.ID, State: meeting.Dropped})
	return ui.DialogAction(keys, text.ResultEnter, isOpen, func() dialog.Dialog { return motionResultForm(c, r) }).
		AsForm(ui.OutcomeForm)
}

// agreedAction returns the action of the key that enters "agreed" as the result of the motion r.
func agreedAction(c *ui.Context, r *meeting.Round) ui.Action {
	action := enterResultAction(c, r, nominations.ResultWithoutCountKey)
	action.OpensField = true
	action.HideFromHelp, action.Form = true, 0
	action.Do = func() request.Request {
		form := motions.AgreedForm(c, r)
		// The field must have the sign as typed, because a sentence may start with "=".
		form.Update(c.Frame, dialog.Key{Name: nominations.ResultWithoutCountKey}.Press())
		return ui.OpenDialog{Dialog: form}
	}
	return action
}

// debateActions returns the actions for the motion r while it is debated. Letters are left to
// the application, which writes them in the minutes.
func debateActions(c *ui.Context, r *meeting.Round) []ui.Action {
	enter := enterResultAction(c, r, "enter", "space").AsStep(due.Step{Duty: due.CountVotes, Round: r})
	return []ui.Action{enter, voidAction(c, r)}
}

// debatePage returns the page for the motion r while it is debated.
func debatePage(c *ui.Context, r *meeting.Round) widget.Page {
	p := widget.Page{
		Intro:  []widget.Passage{subjectPassage(c, r), widget.NewPassage(widget.Plain.Span(c.T(text.DebateHint)))},
		Detail: []widget.Passage{rulePassage(c, r)},
	}
	if motions.UnderCurrentWeighting(c.Meeting, r).Method == meeting.ShowOfHands {
		script := c.ChairScript(c.InMeetingLanguage(text.CueHands))
		script.Title = c.T(text.ChairAsks)
		p.Detail = append([]widget.Passage{script}, p.Detail...)
	}
	return p
}
