package agenda

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/nominations"
	panes "thuky/tui/internal/screen/preview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A row is one line of the agenda screen: an item, a piece of business, or another step of the running
// item. The zero value is the heading of the business that is not on the agenda.
type row struct {
	item       *meeting.Item // nil below that heading
	business   meeting.PlanRow
	submission *meeting.Submission // the motion that business stands for, if the secretary submitted it
	copies     int                 // the number of earlier rows that differ only in their item
	step       ui.Step             // zero unless the row is one of the running item's
}

func (r row) isBusiness() bool { return r.business.Type != "" }

// isOtherStep reports whether r is a step of the running item that the agenda does not plan.
func (r row) isOtherStep() bool { return !r.isBusiness() && r.step.State != ui.StepIdle }

func (r row) isItem() bool { return r.item != nil && !r.isBusiness() && !r.isOtherStep() }

// asStep returns r, which is neither an item nor a heading, as the sidebar draws it.
func (r row) asStep() ui.Step {
	s := r.step
	s.Business = r.business
	return s
}

// id identifies r, whichever item it is moved to.
func (r row) id() meeting.ID {
	switch {
	case r.isItem():
		return r.item.ID
	case r.isOtherStep():
		return meeting.ID("step " + r.step.ID)
	}
	return meeting.ID(fmt.Sprint(r.business.Under(""), r.copies))
}

// rowsOf returns each item of m with its business, and then any business that has no item.
// It returns nil if there are no items.
func rowsOf(m *meeting.Meeting) (rows []row) {
	plan, copies := m.Plan(), map[meeting.PlanRow]int{}
	add := func(it *meeting.Item, p meeting.PlanRow, s *meeting.Submission) {
		rows = append(rows, row{item: it, business: p, submission: s, copies: copies[p.Under("")]})
		copies[p.Under("")]++
	}
	for _, it := range m.Items {
		rows = append(rows, row{item: it})
		if agendaedit.HasTypeRow(m, it) {
			add(it, meeting.PlanRow{Type: it.Type, Item: it.ID}, nil)
		}
		for _, s := range it.Submissions {
			add(it, meeting.PlanRow{Type: meeting.Moving, Offer: s.Question, Item: it.ID}, s)
		}
		for ; len(plan) > 0 && plan[0].Item == it.ID; plan = plan[1:] {
			add(it, plan[0], nil)
		}
	}
	if unplaced := m.Unplaced(); len(unplaced) > 0 && len(rows) > 0 {
		rows = append(rows, row{})
		for _, p := range unplaced {
			rows = append(rows, row{business: p})
		}
	}
	return rows
}

// withSteps returns a copy of rows in which the item with the given ID lists steps, in their order.
func withSteps(rows []row, item meeting.ID, steps []ui.Step) []row {
	first := slices.IndexFunc(rows, func(r row) bool { return r.isItem() && r.item.ID == item }) + 1
	if first == 0 {
		return rows
	}
	end := first + countRowsUnder(rows, first-1)
	merged, planned := slices.Clone(rows[:first]), slices.Clone(rows[first:end])
	var others []row // those before the next planned row
	for _, s := range placeOpenVotes(planned, steps) {
		at := slices.IndexFunc(planned, func(r row) bool { return r.business == s.Business })
		if at < 0 {
			others = append(others, row{item: rows[first-1].item, step: s})
			continue
		}
		r := planned[at]
		if !r.step.IsOpenVote {
			r.step = s
		}
		merged = append(slices.Concat(merged, planned[:at], others), r)
		planned, others = planned[at+1:], nil
	}
	return slices.DeleteFunc(slices.Concat(merged, planned, others, rows[end:]), func(r row) bool {
		return r.business.Item == item && r.isCountedInOtherRow(steps)
	})
}

// isCountedInOtherRow reports whether r plans a vote whose combined ballot paper has a row among steps.
func (r row) isCountedInOtherRow(steps []ui.Step) bool {
	if r.business.Type != meeting.Balloting || r.step.State != ui.StepIdle {
		return false
	}
	return slices.ContainsFunc(steps, func(s ui.Step) bool { return slices.Contains(s.Elections, r.business.Election) })
}

// placeOpenVotes assigns the step of each open vote to its row in planned, so that the vote has
// only one row. It returns the other steps.
func placeOpenVotes(planned []row, steps []ui.Step) (others []ui.Step) {
	for _, s := range steps {
		at := slices.IndexFunc(planned, func(r row) bool { return r.business == s.Business && !r.step.IsOpenVote })
		if s.IsOpenVote && at >= 0 {
			planned[at].step = s
			continue
		}

		if s.IsOpenVote { // the vote is unplanned, or its row is taken
			s.Business = meeting.PlanRow{}
		}
		others = append(others, s)
	}
	return others
}

// countRowsUnder returns the number of rows below the item or heading at the given index.
func countRowsUnder(rows []row, at int) (n int) {
	for _, r := range rows[at+1:] {
		if !r.isBusiness() && !r.isOtherStep() {
			break
		}
		n++
	}
	return n
}

// name returns the text of r, without a number or a mark.
func (r row) name(c *ui.Context) string {
	switch {
	case r.isItem():
		return r.item.Name
	case r.isBusiness():
		return text.BusinessLabel(c, c.Meeting, r.business)
	case r.isOtherStep():
		return panes.LabelOf(c.Frame, c.Meeting, r.step)
	}
	return c.T(text.NotOnAgenda)
}

// BusinessLine returns the label of p after a mark, which is "?" for an offer and "!" for
// business that has no item.
func BusinessLine(s lang.Speaker, m *meeting.Meeting, p meeting.PlanRow) string {
	mark := "· "
	switch {
	case p.OffersElection():
		mark = "? "
	case p.Item == "":
		mark = "! "
	}
	return mark + text.BusinessLabel(s, m, p)
}

// line returns the indented text of a row that is not an item.
func (r row) line(c *ui.Context) string {
	if !r.isBusiness() && !r.isOtherStep() {
		return c.RenderTone(widget.Warning, r.name(c))
	}
	line, progress := panes.LabelOf(c.Frame, c.Meeting, r.asStep()), panes.ProgressOf(c.Frame, c.Meeting, r.asStep())
	if r.item != nil && (r.item.State() == meeting.ItemRunning || r.business.OffersElection()) {
		line = ui.JoinParts(line, progress.Words)
	}
	if r.business.Type == meeting.Moving && r.item.State() == meeting.ItemPending {
		stated := nominations.MajorityUnder(c.Meeting, r.item.ID)
		line = ui.JoinParts(line, motions.PlannedMajority(c.Frame, c.Meeting, stated, r.submission))
	}
	line = ui.RenderMark(c.Frame, progress.Mark) + " " + c.RenderTone(progress.Tone, line)
	return strings.Repeat("  ", ui.OrZero(r.item).Level) + line
}

// detail returns the detail area for a row that is not an item.
func (r row) detail(c *ui.Context) (passages []widget.Passage) {
	hint := text.BusinessHint
	switch {
	case r.step.State == ui.StepPassed:
		hint = text.PassedStepHint
	case r.isOtherStep(), r.step.IsOpenVote:
		hint = text.StepHint
	case !r.isBusiness():
		hint = text.UnplacedListHint
	case r.item == nil:
		hint = text.UnplacedHint
	case agendaedit.IsTypeRow(r.business):
		hint = text.TypeRowHints[r.business.Type]
	case r.business.OffersElection():
		hint = text.OfferHint
	case r.business.Type == meeting.Moving:
		hint = text.MotionRowHint
	case r.business.Type == meeting.Announcing:
		hint = text.ResultRowHint
	case r.business.Type == meeting.Scores:
		hint = text.ScoresRowHint
	case isHeld(c.Meeting, r.business):
		hint = text.VoteStaysUnderItem
	}

	passages = append(passages, widget.NewPassage(widget.Plain.Span(c.T(hint))))
	if e := c.Meeting.Election(r.business.Election); e != nil {
		rule := name.Capitalise(text.FormatElectionRule(c.About(e), c.Meeting, e))
		passages = append(passages, widget.NewPassage(widget.Faint.Span(rule)))
	}
	return passages
}

// isHeld reports whether p nominates for or holds an election whose vote has been opened.
func isHeld(m *meeting.Meeting, p meeting.PlanRow) bool {
	e := m.Election(p.Election)
	return e != nil && m.LastRound(e) != nil && p.Type != meeting.Announcing
}
