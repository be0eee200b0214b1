package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/prose"
)

// This file names the agenda item of a decision that is printed apart from the
// minutes, where words such as "To adopt" do not say what was decided.

// hasPrintedHeading reports whether the minutes print a heading for it, which may
// be nil.
func (w *writer) hasPrintedHeading(it *meeting.Item) bool {
	return it != nil && !it.Untitled && !w.M.IsOmittedFromMinutes(it)
}

// itemHeadingOr returns the secretary's wording of the heading of an agenda item,
// or generated if she has not reworded it.
func (w *writer) itemHeadingOr(it *meeting.Item, generated string) string {
	if own := w.M.Wording(meeting.HeadingKey(meeting.ItemSection(it.ID))).Lines; len(own) > 0 {
		return own[0]
	}
	return generated
}

// writeItemHeadingsOf writes the headings under which the minutes print d, the
// outermost first.
func (w *writer) writeItemHeadingsOf(d *meeting.Decision) {
	for i, it := range w.itemsAbove(d) {
		w.WriteHeading(min(i+2, 3), w.itemHeadingOr(it, w.numbered().Item(it.ID).Heading()))
	}
}

// itemsAbove returns the items under whose headings the minutes print d, the outermost first.
func (w *writer) itemsAbove(d *meeting.Decision) (items []*meeting.Item) {
	for it := w.M.Item(ToldUnder(w.M, d)); it != nil; it = w.M.Parent(it) {
		if w.hasPrintedHeading(it) {
			items = slices.Insert(items, 0, it)
		}
	}
	return items
}

// itemLabels returns the names of the item and its parents, with a dash, to print before
// each decision that the secretary worded. A Vietnamese decision is by custom a
// whole sentence, so it gets a label only if another has the same words.
func (w *writer) itemLabels(decisions []*meeting.Decision) map[meeting.ID]string {
	labels, uses := map[meeting.ID]string{}, map[string]int{}
	for _, d := range decisions {
		uses[w.votes.DecisionText(d)]++
	}

	for _, d := range decisions {
		var names []string
		for _, it := range w.itemsAbove(d) {
			names = append(names, w.NormaliseProse(prose.AsClause(w.itemHeadingOr(it, it.Name))))
		}

		needsLabel := w.hasTypedWording(d) && (!w.IsVietnamese() || uses[w.votes.DecisionText(d)] > 1)
		if needsLabel && names != nil {
			labels[d.ID] = strings.Join(names, ": ") + " – "
		}
	}
	return labels
}
