package exporter

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// proposalKind is the type of the proposal for awards.
const proposalKind = "proposal"

// motionsLeftOutOfProposal returns the words of the public motions that were carried under the items
// for awards. One of them may propose an award, but the proposal names only the winners of votes on awards.
func motionsLeftOutOfProposal(m *meeting.Meeting) (motions []string) {
	m = m.Public()
	items := itemsForAwards(m)
	for _, d := range m.Decisions {
		r := m.Round(d.Round)
		if r == nil || !r.IsMotion() || !slices.Contains(items, r.Item) {
			continue
		}
		if r.Carried() && d.Struck == "" && !m.Procedural(d) {
			motions = append(motions, text.PlainTextOnOneLine(paper.DecisionText(m, d)))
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

	for _, t := range m.Titles {
		if !t.WinnersNeedOutsideApproval() {
			continue
		}
		add(m.ItemForElection(t.ID))
		for _, r := range m.RoundsOn(t) {
			add(r.Item)
		}
	}
	return items
}

// warnOfMotionsLeftOut returns export, after a dialog that lists the [motionsLeftOutOfProposal] if
// there are any and documents include the proposal.
func warnOfMotionsLeftOut(c *ui.Context, documents []string, export request.Request) request.Request {
	if !slices.Contains(documents, proposalKind) {
		return export
	}
	motions := motionsLeftOutOfProposal(c.Meeting)
	if motions == nil {
		return export
	}

	lines := slices.Concat(motions, []string{"", c.T(text.ProposalOmitsAdvice)})
	return ui.OpenDialog{Dialog: dialog.NewConfirm(c.T(text.ProposalOmits), lines, c.T(text.ProposalExport), export)}
}

// leftOutMotionOptions returns a row of the export menu for each of the [motionsLeftOutOfProposal].
// Like the warning, it leads on to the proposal.
func (x *Exporter) leftOutMotionOptions(c *ui.Context, formats []string) (options []dialog.Option) {
	for _, motion := range motionsLeftOutOfProposal(c.Meeting) {
		export := x.documentOption(c, proposalKind, formats).Result
		options = append(options, dialog.Option{Label: c.T(text.ProposalOmitsRow, motion), Result: export})
	}
	return options
}
