package nextstep

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// An optionalStep is a step that F4 offers ahead of the meeting's next step. It
// is no part of the procedure, so [meeting.Meeting.Dues] does not list it.
// Leaving its dialog skips it, and a step without a dialog is offered only once.
type optionalStep struct {
	key  string // identifies the step among the skipped ones
	name lang.Text
	open request.Request // opens the step's dialog or screen
}

// optionalStepBefore returns the first optional step that should precede due and
// that the user has not skipped, or nil if there is none.
func (g *Guide) optionalStepBefore(c *Context, due meeting.Due) *optionalStep {
	for _, find := range []func(*Context, meeting.Due) *optionalStep{
		oneVoteEachStep, g.showProgrammeStep, g.introduceGuestStep, reviewActionsStep,
		chooseHonorificsStep, tidyMinutesStep, readMinutesStep, showReportStep,
	} {
		step := find(c, due)
		if step == nil {
			continue
		}
		step.key = keyInPhase(c.Meeting, step.key)
		if g.skips[step.key] == 0 {
			return step
		}
	}
	return nil
}

// keyInPhase returns the key under which an optional step is skipped in the current phase
// of m. A step that was skipped is thus offered again once the meeting opens or closes.
func keyInPhase(m *meeting.Meeting, key string) string { return keyIn(m.Phase(), key) }

func keyIn(phase meeting.Phase, key string) string { return fmt.Sprint(key, " ", phase) }

// optionalStepAction returns the action of F4 that performs step.
func (g *Guide) optionalStepAction(step *optionalStep) ui.Action {
	return ui.Action{Keys: Keys, Name: step.name, Do: func() request.Request {
		track := func(c *Context) {
			if c.Dialog != nil {
				g.opened = stepDialog{dialog: c.Dialog, step: step.key}
			} else {
				g.skip(step.key)
			}
		}
		return request.Batch{step.open, later(track)}
	}}
}

// oneVoteEachStep returns the step that offers to give each member one vote, or nil if some
// member has a figure.
func oneVoteEachStep(c *Context, _ meeting.Due) *optionalStep {
	for _, offer := range attendance.OneVoteEachActions(c.Context) {
		if offer.Err() == nil {
			return &optionalStep{key: "one vote each", name: offer.Name, open: offer.Do()}
		}
	}
	return nil
}

// introduceGuestStep returns the step that shows the next guest in the room
// view. It returns nil if there is no projector, or no guest is waiting to be
// introduced.
func (g *Guide) introduceGuestStep(c *Context, due meeting.Due) *optionalStep {
	next := nextGuestToIntroduce(c.Meeting, due, g.introduced)
	if next < 0 || !c.HasProjector {
		return nil
	}
	note := func(guest meeting.ID) { g.introduced = append(g.introduced, guest) }
	return &optionalStep{
		key:  "introductions",
		name: c.Literal(text.GuestIntroduce, c.Meeting.Guests[next].Person.Called()),
		open: ui.WithContext(func(c *ui.Context) request.Request { return introduceGuest(c, next, note) }),
	}
}

// reviewActionsStep returns the step that shows the open actions of earlier
// meetings, ready to tick. It returns nil if there are none, or unless due
// [leavesReviewOfActions].
func reviewActionsStep(c *Context, due meeting.Due) *optionalStep {
	if !leavesReviewOfActions(c.Meeting, due) {
		return nil
	}
	open := slices.DeleteFunc(c.Meeting.Carried(), func(d *meeting.Directive) bool { return d.Done })
	if len(open) == 0 {
		return nil
	}
	return &optionalStep{key: "actions", name: text.DueOpenActions.With(len(open)), open: ReviewActions{}}
}

// leavesReviewOfActions reports whether due ends the item that reviews earlier
// actions. If no such item was begun or skipped, it reports whether due leads to
// closing the meeting.
func leavesReviewOfActions(m *meeting.Meeting, due meeting.Due) bool {
	if !due.Leaves() {
		return false
	}
	if ui.OrZero(m.RunningItem()).Part == meeting.FollowUp {
		return true
	}
	return due.Duty != meeting.BeginItem && !slices.ContainsFunc(m.Items, func(it *meeting.Item) bool {
		return it.Part == meeting.FollowUp && !m.IsWaiting(it)
	})
}

// readMinutesStep returns the step that shows the draft minutes before the vote
// that adopts them: to the audience as pages or, without one, on the secretary's
// screen. It returns nil at any other time, and in a write-up.
func readMinutesStep(c *Context, due meeting.Due) *optionalStep {
	if !adoptsOwnMinutes(c.Meeting, due) {
		return nil
	}
	step := &optionalStep{key: "reading", name: text.DueReadMinutes}
	if c.HasAudience {
		step.open = ui.ShowText{Scene: roomview.Scene{Kind: roomview.Reading}}
	} else {
		show := ui.GoTo{Screen: ui.MinutesScreen, StopEditing: true}
		step.open = request.Batch{show, ui.Notify{Text: c.T(text.ReadMinutesHint)}}
	}
	return step
}

// adoptsOwnMinutes reports whether due puts the motion with which a live meeting
// adopts its own minutes as it closes.
func adoptsOwnMinutes(m *meeting.Meeting, due meeting.Due) bool {
	isItemMotion := due.Duty == meeting.PutMotion && due.Round == nil && due.Motion == nil
	if !isItemMotion || due.Item.Part != meeting.Closing || m.IsEnteredAfterMeeting() {
		return false
	}
	return meeting.MatterOf(m.Proposed(due.Item)) == meeting.OwnMinutes
}

// chooseHonorificsStep returns the step that asks how to address people, if some have
// no honorific or the forms of address are mixed. It returns nil otherwise, or unless
// due prints the documents of a closed meeting.
func chooseHonorificsStep(c *Context, due meeting.Due) *optionalStep {
	if due.Duty != meeting.PrintMinutes && due.Duty != meeting.PrintNotice {
		return nil
	}
	open := setup.AskFormOfAddress(c.Context)
	if open == nil {
		return nil
	}
	return &optionalStep{key: "honorifics", name: text.DueHonorifics, open: open}
}

// tidyMinutesStep returns the step that proposes to tidy the minutes before they
// are read out or printed. It returns nil at any other time, or if there is nothing to tidy.
func tidyMinutesStep(c *Context, due meeting.Due) *optionalStep {
	if due.Duty != meeting.PrintMinutes && !adoptsOwnMinutes(c.Meeting, due) {
		return nil
	}
	n := c.UntidyLines()
	if n == 0 {
		return nil
	}
	return &optionalStep{key: "tidy", name: text.TidyOption.With(n), open: ui.TidyMinutes{}}
}

// showReportStep returns the step that shows the report of the item that has just begun. It
// returns nil without an audience or a public report. It also returns nil once anything else
// is recorded, so that F4 never shows the notes that the secretary takes during the item.
func showReportStep(c *Context, _ meeting.Due) *optionalStep {
	hasAudience := c.HasAudience
	if !hasItemJustBegun(c.Meeting) || !hasAudience || c.Meeting.IsEnteredAfterMeeting() {
		return nil
	}
	m := c.Meeting.Public()
	it := m.RunningItem()
	if it == nil || len(it.Spans) > 1 || !hasReport(m, it) {
		return nil
	}
	scene := roomview.SectionScene(meeting.ItemSection(it.ID))
	if c.RoomChoice.Scene == scene {
		return nil
	}
	return &optionalStep{key: "report " + string(it.ID), name: text.ShowReport, open: ui.ShowText{Scene: scene}}
}

// hasItemJustBegun reports whether nothing but attendance and the details of items, such as
// the presenter, has been recorded since an item began.
func hasItemJustBegun(m *meeting.Meeting) bool {
	for _, step := range slices.Backward(m.Trail()) {
		switch step.Body.(type) {
		case meeting.UnitsMarked, meeting.ItemChanged:
		case meeting.ItemBegun:
			return true
		default:
			return false
		}
	}
	return false
}

// hasReport reports whether the text of the item has a heading or a table, or several
// paragraphs if the item is for a report.
func hasReport(m *meeting.Meeting, it *meeting.Item) bool {
	blocks := markup.Parse(strings.Split(m.ItemText(it), "\n"))
	return (it.Part == meeting.Report && len(blocks) > 1) || slices.ContainsFunc(blocks, func(b markup.Block) bool {
		return b.Kind == markup.Heading || b.Kind == markup.TableBlock
	})
}
