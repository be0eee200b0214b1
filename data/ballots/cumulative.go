package ballots

import (
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// cumulativeSystem counts ballot papers that divide their votes among the names.
// A cell holds the number of votes given. The number of names that a paper may
// support is unlimited unless the rule has "marks".
var cumulativeSystem = system{
	paper:       tally.Cumulative,
	names:       []string{string(tally.Cumulative)},
	weighs:      true,
	prepareRule: func(*ruleFile) func() fieldProblem { return func() fieldProblem { return fieldProblem{} } },
	start:       startCumulativeCount,
}

// cumulativeCounter adds up ballot papers that divide their votes among the
// candidates.
type cumulativeCounter struct {
	count   *tally.Count
	amounts []tally.Weight // buffer for the current paper
	seats   int
}

func startCumulativeCount(ruleFile vote, tableHeader header) (counter, error) {
	count, err := tally.New(ruleFile.title, ruleFile.rule, ruleFile.heads, tableHeader.names)
	if err != nil {
		return nil, err
	}
	return &cumulativeCounter{
		count: count, amounts: make([]tally.Weight, len(tableHeader.names)), seats: ruleFile.rule.Quota,
	}, nil
}

func (c *cumulativeCounter) add(p tally.Paper, cells []string) error {
	for i, cell := range cells {
		amount, problem := parseWeight(cell)
		if problem != noProblem {
			return &badCell{i, problem}
		}
		c.amounts[i] = amount
	}
	p.Amounts = c.amounts
	_, err := c.count.Add(p)
	return err
}

func (c *cumulativeCounter) result() (Result, error) {
	v := withOnlyCandidatesElected(c.count.Verdict(), c.seats)
	return Result{Verdict: v, Seats: c.seats, report: cumulativeReport{v, c.seats}}, nil
}

// cumulativeReport presents the result of cumulative voting as text or JSON.
type cumulativeReport struct {
	verdict tally.Verdict
	seats   int
}

func (r cumulativeReport) toJSONValue() any { return r.verdict }

func (r cumulativeReport) write(w *textWriter) {
	given := 0
	for _, n := range r.verdict.Names {
		given += n.Agree
	}
	w.writeLine(lang.Text{
		"Bầu dồn phiếu cho %d chỗ: đã bầu %d, không dùng %d", "Cumulative votes for %d seat(s): given %d, unused %d",
	}, r.seats, given, r.verdict.Unused)
	headings := []lang.Text{{"Số phiếu bầu", "Votes"}}
	w.writeCandidateTable(r.verdict, headings, func(n tally.NameResult) []int { return []int{n.Agree} })
	w.writeWinners(r.verdict, r.seats)
}
