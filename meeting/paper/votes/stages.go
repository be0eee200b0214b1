package votes

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// stagesPerTable is the number of stages of a count whose columns fit across a
// page.
const stagesPerTable = 5

// writeCountStages writes the results of a count that has several stages, as in a
// ranked vote: tables of the votes at each stage, and then a line that explains
// each stage. It writes nothing if there are no stages.
func (w *Writer) writeCountStages(r *meeting.Round, stages []ballot.Stage) {
	names := w.Column(terms.CandidateColumn(w.M.Election(r.Election)), 9)
	for first := 0; first < len(stages); first += stagesPerTable {
		w.WriteBlocks(w.votesPerCountStageTable(names, stages[first:min(len(stages), first+stagesPerTable)], first+1))
	}
	for i, stage := range stages {
		w.WriteLabelled(w.localise(ballot.StageLabel, i+1), stage.Text)
	}
}

// votesPerCountStageTable returns a table of the candidates' votes, with a column for each
// given stage of a count, as in a ranked vote. firstStageNumber is the number of the
// first of those stages.
func (w *Writer) votesPerCountStageTable(
	names document.Column, stages []ballot.Stage, firstStageNumber int,
) document.Table {
	t := document.Table{Columns: []document.Column{names}}
	for _, row := range stages[0].Rows {
		t.Rows = append(t.Rows, []string{row.Name})
	}
	for i, stage := range stages {
		title := w.localise(lang.Same("%s: %s"), w.localise(ballot.StageLabel, firstStageNumber+i), stage.Title)
		t.Columns = append(t.Columns, document.Column{Title: title, Width: 5, Align: document.Center})
		for j, row := range stage.Rows {
			t.Rows[j] = append(t.Rows[j], formatVotesAtCountStage(row))
		}
	}
	return t
}

// formatVotesAtCountStage returns a candidate's votes at one stage of a count,
// for a table cell. Any change since the previous stage and any outcome follow in
// brackets.
func formatVotesAtCountStage(row ballot.StageRow) string {
	if remarks := prose.JoinClauses(row.Change, row.Outcome); remarks != "" {
		return row.Figure + " (" + remarks + ")"
	}
	return row.Figure
}
