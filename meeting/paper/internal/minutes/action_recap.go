package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// A RecapLayout determines whether the minutes summarise assigned tasks as a
// list or as a table (see [ActionRecap]). The layout is also the
// [meeting.EntryKey] that identifies the summary. The minutes can therefore
// hold at most one summary in each layout.
type RecapLayout meeting.EntryKey

// The layouts of a recap.
const (
	RecapList  RecapLayout = "actions/list"
	RecapTable RecapLayout = "actions/table" // with columns for the owner and deadline
)

var recapLayouts = []RecapLayout{RecapList, RecapTable}

func isActionRecapKey(key meeting.EntryKey) bool {
	return slices.Contains(recapLayouts, RecapLayout(key))
}

// ActionRecap returns a passage for the minutes that summarises the actions
// (tasks) assigned at the meeting. It skips actions that are confidential or
// left out of the minutes. It returns nil if there are no actions to list.
//
// The summary appears in the minutes only after it is placed in a section; see
// [DiffMinutes]. From then on it is updated whenever the actions change.
// Marking the summary as omitted removes it from the section, unless the
// secretary has reworded it.
func ActionRecap(m *meeting.Meeting, layout RecapLayout) *Entry {
	e := newMinutesWriter(m, m.MinutesStyle()).minutesEntryRecappingActions(layout)
	if e.Generated == nil {
		return nil
	}
	e.GeneratedLines, e.Printed = e.generatedLines(), e.Generated
	return &e
}

// insertedActionRecaps returns the summaries that the secretary has inserted in the
// minutes. Each one lists the actions (tasks) that the meeting assigned.
func (w *writer) insertedActionRecaps() (entries []Entry) {
	for _, layout := range recapLayouts {
		key := meeting.EntryKey(layout)
		removed := w.M.Wording(key).Omit && len(w.M.Wording(key).Lines) == 0
		if w.M.SectionOf(key) != "" && !removed {
			entries = append(entries, w.minutesEntryRecappingActions(layout))
		}
	}
	return entries
}

func (w *writer) minutesEntryRecappingActions(layout RecapLayout) Entry {
	// Confidential actions are never included, because rewording the recap
	// would copy them into public text.
	actions := slices.DeleteFunc(slices.Clone(w.M.Public().Directives), func(d *meeting.Directive) bool {
		return d.Origin != "" || d.Pledge || w.M.Wording(w.keyOfEntryReportingAction(d)).Omit
	})
	return w.newMinutesEntry(meeting.EntryKey(layout), entrySource{}, func() {
		switch {
		case len(actions) == 0:
		case layout == RecapTable:
			w.writeActionRecapTable(actions)
		default:
			list := w.newActionList(actions)
			list.oneOwner, list.fullStops = false, true
			for i := range actions {
				w.writeActionListItem(list, i)
			}
		}
	})
}

// keyOfEntryReportingAction returns the key of the passage in the minutes where the
// task d is assigned. If the task comes from a decision, this is the passage
// about the decision. Otherwise it is the task's own passage.
func (w *writer) keyOfEntryReportingAction(d *meeting.Directive) meeting.EntryKey {
	switch decision := w.M.Decision(d.Decision); {
	case decision == nil:
		return meeting.ActionKey(d.ID)
	case w.listsDecisionsAtEnd():
		return meeting.DecisionListEntryKey(d.Decision)
	case decision.Round != "":
		return meeting.VoteKey(decision.Round)
	}
	return meeting.DecisionKey(d.Decision)
}

// writeActionRecapTable writes a table of actions with their owners and deadlines.
func (w *writer) writeActionRecapTable(actions []*meeting.Directive) {
	t := document.Table{Columns: []document.Column{
		{Title: w.Localise(lang.Text{"Công việc", "Action"}), Width: 20},
		{Title: w.Localise(lang.Text{"Người thực hiện", "Who"}), Width: 10},
		{Title: w.Localise(lang.Text{"Thời hạn", "Due"}), Width: 8, Align: document.Center},
	}}
	for _, d := range actions {
		t.Rows = append(t.Rows, []string{
			w.withDoneRemark(w.actionTextForTable(d), d),
			w.actionOwnerAndAssistant(w.DirectiveWithHonorifics(d)), w.formatDeadline(d.Due),
		})
	}
	w.WriteBlocks(prose.WithoutEmptyColumns(t))
}
