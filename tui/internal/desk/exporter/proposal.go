package exporter

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// proposalKind is the type of the proposal for awards.
const proposalKind = "proposal"

// A leftOutMotion is a motion that the proposal for awards lacks, with its words on one line.
type leftOutMotion struct {
	id    meeting.ID
	words string
}

// motionsLeftOutOfProposal returns the public motions that were carried under the items for awards, and
// that the secretary has not added to the proposal. One of them may propose an award.
func motionsLeftOutOfProposal(m *meeting.Meeting) (motions []leftOutMotion) {
	m = m.Public()
	items := itemsForAwards(m)
	for _, d := range m.Decisions {
		r := m.Round(d.Round)
		if r == nil || !r.IsMotion() || !slices.Contains(items, r.Item) {
			continue
		}
		if r.Carried() && d.Struck == "" && !m.Procedural(d) && !r.ProposesAward {
			motions = append(motions, leftOutMotion{r.ID, text.PlainTextOnOneLine(votes.DecisionText(m, d))})
		}
	}

	if motions == nil || paper.Proposal(m) == nil {
		return nil
	}
	return motions
}

// itemsForAwards returns the items under which an award that needs a proposal was planned or voted
// on, and their sub-items.
func itemsForAwards(m *meeting.Meeting) (items []meeting.ID) {
	add := func(item meeting.ID) {
		if it := m.Item(item); it != nil {
			for _, part := range m.ItemWithSubItems(it) {
				items = append(items, part.ID)
			}
		}
	}

	for _, e := range m.Elections {
		if !e.WinnersNeedOutsideApproval() {
			continue
		}
		add(m.ItemForElection(e.ID))
		for _, r := range m.RoundsOn(e) {
			add(r.Item)
		}
	}
	return items
}

// warnOfMotionsLeftOut returns export, after a dialog that lists the [motionsLeftOutOfProposal] if
// there are any and sel includes the proposal. A motion's number adds it, and starts the export again.
func (x *Exporter) warnOfMotionsLeftOut(c *ui.Context, sel selection, export request.Request) request.Request {
	if !slices.Contains(sel.Documents, proposalKind) {
		return export
	}
	motions := motionsLeftOutOfProposal(c.Meeting)
	if motions == nil {
		return export
	}

	var lines []string
	for i, motion := range motions {
		lines = append(lines, strconv.Itoa(i+1)+". "+motion.words)
	}
	lines = append(lines, "", c.T(text.ProposalOmitsAdvice))
	question := dialog.NewConfirm(c.T(text.ProposalOmits), lines, c.T(text.ProposalExport), export)

	again := ui.WithContext(func(c *ui.Context) request.Request { return x.writeDocuments(c.Meeting, sel) })
	for i, motion := range motions {
		if add, err := c.CheckedRecord(meeting.AwardMotionMarked{Round: motion.id}, again); err == nil && i < 9 {
			question.WithOption(dialog.Key{Name: strconv.Itoa(i + 1), Description: text.ProposalAdd}, add)
		}
	}
	return ui.OpenDialog{Dialog: question}
}

// leftOutMotionOptions returns a row of the export menu for each of the [motionsLeftOutOfProposal].
// Like the warning, it leads on to the proposal.
func (x *Exporter) leftOutMotionOptions(c *ui.Context, formats []string) (options []dialog.Option) {
	for _, motion := range motionsLeftOutOfProposal(c.Meeting) {
		export := x.documentOption(c, proposalKind, formats).Result
		options = append(options, dialog.Option{Label: c.T(text.ProposalOmitsRow, motion.words), Result: export})
	}
	return options
}
