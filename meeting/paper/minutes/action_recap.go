package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// A RecapLayout determines whether the minutes summarise assigned tasks as a
// list or as a table (see paper.ActionRecap). The layout is also the
// [meeting.EntryKey] that identifies the summary. The minutes can therefore
// hold at most one summary in each layout.
type RecapLayout meeting.EntryKey

// The layouts of a recap.
const (
	RecapList  RecapLayout = entrykey.Actions + "/list"
	RecapTable RecapLayout = entrykey.Actions + "/table" // with columns for the owner and deadline
)

// actionsToList returns the actions that the meeting m assigned, apart from those
// that are left out of the minutes.
func (w *writer) actionsToList(m *meeting.Meeting) []*meeting.Action {
	return slices.DeleteFunc(slices.Clone(m.Actions), func(a *meeting.Action) bool {
		return a.Origin != "" || a.Pledge || w.M.Wording(w.keyOfEntryReportingAction(a)).Omit
	})
}

// writeActionRecapList writes the actions as a list of whole sentences.
func (w *writer) writeActionRecapList(actions []*meeting.Action) {
	list := w.newActionList(actions)
	list.oneOwner, list.fullStops = false, true
	for i := range actions {
		w.writeActionListItem(list, i)
	}
}

// keyOfEntryReportingAction returns the key of the passage in the minutes where the
// task action is assigned. If the task comes from a decision, this is the passage
// about the decision. Otherwise it is the task's own passage.
func (w *writer) keyOfEntryReportingAction(action *meeting.Action) meeting.EntryKey {
	switch decision := w.M.Decision(action.Decision); {
	case decision == nil:
		return meeting.ActionKey(action.ID)
	case w.listsDecisionsAtEnd():
		return meeting.DecisionListEntryKey(action.Decision)
	case decision.Round != "":
		return meeting.VoteKey(decision.Round)
	}
	return meeting.DecisionKey(action.Decision)
}

// tableOfActions returns a table of actions with their owners and deadlines. If
// withAssigner is true, it also says who assigned each action.
func (w *writer) tableOfActions(actions []*meeting.Action, withAssigner bool) document.Table {
	t := document.Table{Columns: []document.Column{
		w.Column(lang.Text{"Công việc", "Action"}, 20),
		w.Column(lang.Text{"Người thực hiện", "Who"}, 10),
		w.CentredColumn(lang.Text{"Thời hạn", "Due"}, 8),
		w.Column(lang.Text{"Người giao", "Assigned by"}, 10),
	}}
	for _, a := range actions {
		assigner := ""
		if withAssigner {
			assigner = w.M.AssignerOf(a)
		}
		t.Rows = append(t.Rows, []string{
			w.withDoneRemark(w.actionTextForTable(a), a),
			w.actionOwnerAndAssistant(w.ActionWithHonorifics(a)), w.formatDeadline(a.Due), assigner,
		})
	}
	return t
}

// printRowsAsTablesOfActions prints as one table each run of typed actions that came from the
// rows of a table. The first entry of the run prints all of it.
func (w *writer) printRowsAsTablesOfActions(entries []Entry) {
	var run []*Entry
	for i := range entries {
		e := &entries[i]
		if len(e.Printed) == 0 {
			continue
		}
		isRow := canBeRow(e)
		if len(run) > 0 && (!isRow || !w.areEquallyConfidential(run[0], e)) {
			w.printAsTableOfActions(run)
			run = nil
		}
		if isRow {
			run = append(run, e)
		}
	}
	w.printAsTableOfActions(run)
}

// canBeRow reports whether e is a typed action whose line is like those that rows become. Its
// owner and due date, if it has any, are in final brackets.
func canBeRow(e *Entry) bool {
	if e.Kind != TextEntry || e.Key.ActionID() == "" || len(e.Lines) != 1 {
		return false
	}
	isBare := e.Fact.Owner == "" && e.Fact.Due == "" && strings.HasSuffix(e.Lines[0], ": "+e.Fact.Text)
	return isBare || hasDetailsApart(e)
}

// hasDetailsApart reports whether the line of the action e ends with brackets that its text lacks.
func hasDetailsApart(e *Entry) bool {
	return strings.Contains(e.Lines[0], e.Fact.Text+" (") && !strings.HasSuffix(e.Lines[0], e.Fact.Text)
}

// printAsTableOfActions replaces the printed lines of rows with a table. It does nothing unless
// there are several, and one of them has its details apart.
func (w *writer) printAsTableOfActions(rows []*Entry) {
	if len(rows) < 2 || !slices.ContainsFunc(rows, hasDetailsApart) {
		return
	}
	var actions []*meeting.Action
	for _, e := range rows {
		at := slices.IndexFunc(w.M.Actions, func(a *meeting.Action) bool { return a.ID == e.Key.ActionID() })
		if at < 0 {
			return
		}
		actions = append(actions, w.M.Actions[at])
	}
	table := w.tableOfActions(actions, false)
	for i, e := range rows {
		if marker, _ := markup.CutMarker(e.Lines[0]); marker != "" && !marker.IsBullet() {
			table.Rows[i][0] = string(marker) + " " + table.Rows[i][0]
		}
		e.Printed = []document.Block{}
	}
	rows[0].Printed = []document.Block{prose.WithoutEmptyColumns(table)}
}
