package motions

import (
	"maps"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// consentItem returns the item whose ticked sub-items the motion x decides, or nil if there is none.
func (x motionInput) consentItem(m *meeting.Meeting) *meeting.Item {
	if r := m.Round(x.ID); x.isMoved && r != nil && r.Reopened == nil {
		return m.ConsentItemOf(r)
	}
	if it := m.Item(x.Row.Item); it != nil && m.RowOf(m.ConsentMotion(it)) == x.Row {
		return it
	}
	return nil
}

// tickQuestions returns a question for each sub-item that the motion x can decide, or nil unless x is
// a consent motion.
func tickQuestions(c *ui.Context, x motionInput) (questions []motionQuestion) {
	m, parent := c.Meeting, x.consentItem(c.Meeting)
	if parent == nil {
		return nil
	}

	for _, it := range m.ConsentCandidates(parent) {
		labels := map[bool]string{true: c.T(text.ConsentCovered, it.Name), false: c.T(text.ConsentNotCovered, it.Name)}
		label := func(isTicked bool) string { return labels[isTicked] }
		tick := func(x *motionInput, isTicked bool) {
			ticks := map[meeting.ID]bool{}
			maps.Copy(ticks, x.ticks)
			ticks[it.ID], x.ticks = isTicked, ticks
		}

		number := c.Literal(text.ConsentSubItem, m.ItemNumberOrQuotedName(it))
		q := ui.ChoiceQuestion(number, "", []bool{true, false}, m.SharesParentsVote(it), label, tick)
		q.RarelyChanged, q.SkipInitialFocus, q.Private = true, true, m.Secrets().IsConfidential(it.ID)
		q.Choice.IsTick = true
		questions = append(questions, q)
	}
	return questions
}

// isBareHeading reports whether p is a consent motion, or that of a sub-item which was pulled out
// of one, and has only the words of a heading such as "Consent agenda".
func isBareHeading(m *meeting.Meeting, p meeting.PlanRow) bool {
	it := m.Item(p.Item)
	return p.Offer == it.Name && it.ImpliedMotion() == "" && (it.Slot.WithParent || m.ConsentMotion(it) == p)
}

// askForWords returns an empty question for the words of x, whose hint offers its present ones. A
// result that is typed there out of habit counts as the result, and accepts those words.
func askForWords(c *ui.Context, x motionInput) motionQuestion {
	q := wordingQuestion(c, x)
	q.Value, q.Hint = "", c.T(text.ConsentWordsHint, x.Question)
	q.Parse = func(typed string, x *motionInput) error {
		if r, err := parseResult(c, typed); err == nil && !r.isOther && !r.mayBeWords() {
			x.misplaced = r
		} else {
			x.Question = typed
		}
		return nil
	}
	return q
}

// CoveredItemsList returns the dialog that ticks the sub-items which the consent motion of parent decides.
func CoveredItemsList(c *ui.Context, parent *meeting.Item) dialog.Dialog {
	m := c.Meeting
	subItems := m.ConsentCandidates(parent)
	group := dialog.Group{Name: text.CoveredItemsTick, Optional: true}
	for _, it := range subItems {
		group.Items, group.Checked = append(group.Items, it.Heading()), append(group.Checked, m.SharesParentsVote(it))
	}

	return dialog.NewChecks(parent.Name, []dialog.Group{group}, func(groups []dialog.Group) request.Request {
		ticks := map[meeting.ID]bool{}
		for i, it := range subItems {
			ticks[it.ID] = groups[0].Checked[i]
		}
		return recordOrReport(c, nil, m.EventsToTickSubItems(ticks)...)
	})
}
