package paper

import (
	"slices"
	"strings"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
)

// stagesPerTable is the number of stages whose figures fit across a page.
const stagesPerTable = 5

// writeCountStages writes the figures of a count in stages, and then a line that
// explains each stage. It writes nothing if there are no stages.
func (w *writer) writeCountStages(stages []ballot.Stage) {
	for first := 0; first < len(stages); first += stagesPerTable {
		w.writeBlocks(w.stageTable(stages[first:min(len(stages), first+stagesPerTable)], first+1))
	}
	for i, stage := range stages {
		w.writeLabelled(w.localise(ballot.StageLabel, i+1), stage.Text)
	}
}

// stageTable returns a table with a column for each of the given stages. The
// parameter "number" is the number of the first.
func (w *writer) stageTable(stages []ballot.Stage, number int) Table {
	t := Table{Columns: []Column{{Title: w.localise(candidateColumn), Width: 9}}}
	for _, row := range stages[0].Rows {
		t.Rows = append(t.Rows, []string{row.Name})
	}
	for i, stage := range stages {
		title := w.localise(lang.Same("%s: %s"), w.localise(ballot.StageLabel, number+i), stage.Title)
		t.Columns = append(t.Columns, Column{Title: title, Width: 5, Align: Center})
		for j, row := range stage.Rows {
			t.Rows[j] = append(t.Rows[j], stageCell(row))
		}
	}
	return t
}

// stageCell returns the votes in row, with their change and the outcome in
// brackets.
func stageCell(row ballot.StageRow) string {
	remarks := slices.DeleteFunc([]string{row.Change, row.Outcome}, func(s string) bool { return s == "" })
	if len(remarks) == 0 {
		return row.Figure
	}
	return row.Figure + " (" + strings.Join(remarks, "; ") + ")"
}
