package ballots

import (
	"slices"
	"strconv"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// rankedReport presents the result of a ranked vote as text or JSON.
type rankedReport struct {
	rule      tally.Rule
	withdrawn []string
	lots      []ranked.Lot
	recount   func([]ranked.Lot) (tally.Verdict, error) // counts the same papers with other lots

	verdict tally.Verdict
	stages  ranked.Result
}

// countUsingDrawnLots counts the ballot papers, breaking ties with the lots that have been
// drawn so far.
func (r rankedReport) countUsingDrawnLots() (_ Result, err error) {
	r.verdict, err = r.recount(r.lots)
	if err == nil {
		err = checkWinners(r.verdict)
	}
	r.stages, _ = ranked.ResultOf(r.verdict)
	return Result{Verdict: r.verdict, Seats: r.rule.Quota, report: r}, err
}

func (r rankedReport) toJSONValue() any {
	v := r.verdict
	return struct {
		papersJSON
		Votes *tally.WeightResult `json:"votes,omitempty"`
		ranked.Result
		Withdrawn []string     `json:"withdrawn,omitempty"`
		Elected   []string     `json:"elected"`
		Tied      []string     `json:"tied"`
		Open      int          `json:"open"`
		Status    tally.Status `json:"status"`
	}{newBallotTotalsJSON(v), v.Votes, r.stages, r.withdrawn, v.Elected, v.Tied, v.Open, v.Status}
}

// stagesPerTable is the number of stages whose votes fit beside the names.
const stagesPerTable = 4

func (r rankedReport) write(w *textWriter) {
	if r.withdrawn != nil {
		w.writeLine(lang.Text{"Đã rút: %s", "Withdrawn: %s"}, joinNames(r.withdrawn))
	}
	result := ballot.TypeForRule(r.rule).Result(ballot.Wording{Speaker: w.lang, Number: strconv.Itoa}, r.verdict)
	w.WriteString(result.Basis + "\n")
	number := 1
	for stages := range slices.Chunk(result.Stages, stagesPerTable) {
		writeStages(w, stages, number)
		number += len(stages)
	}
	w.WriteString("\n")
	if r.stages.Pending == nil {
		w.writeWinners(r.verdict, r.rule.Quota)
		return
	}
	w.writeLine(lang.Text{"Đã được chọn: %s", "Elected so far: %s"}, joinNames(r.verdict.Elected))
	w.WriteString(name.Normalize(result.Findings[0].Text) + "\n")
	w.writeLine(lang.Text{
		"Hãy bốc thăm bằng tay, rồi chạy lại lệnh và thêm --lot TÊN.",
		"Draw the lot by hand, then repeat the command and add --lot NAME.",
	})
}

// writeStages writes a table of the candidates' votes in some consecutive
// stages (rounds) of a ranked count. It then explains each stage in one line.
// The stages are numbered from firstStageNumber.
func writeStages(w *textWriter, stages []ballot.Stage, firstStageNumber int) {
	headings, rows := []lang.Text{{"STT", "No."}, {"Tên", "Name"}}, [][]string{}
	for i, row := range stages[0].Rows {
		rows = append(rows, []string{strconv.Itoa(i + 1), name.Normalize(row.Name)})
	}
	rows[len(rows)-1][0] = "" // the votes that no candidate holds
	for i, stage := range stages {
		headings = append(headings, ballot.StageLabel.With(firstStageNumber+i))
		for j, row := range stage.Rows {
			rows[j] = append(rows[j], row.Figure)
		}
	}
	w.writeTable(headings, rows, 1)
	for i, stage := range stages {
		w.writeLine(lang.Same("%s: %s"), ballot.StageLabel.With(firstStageNumber+i), name.Normalize(stage.Text))
	}
}
