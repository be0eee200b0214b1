package votes

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/prose"
)

// candidateVoteOutcomeText returns sentences that give the outcome of r, a vote
// on candidates. They name the winners and mention any unfilled seats. If the
// vote grades the candidates, they give the grades instead.
func (w *Writer) candidateVoteOutcomeText(r *meeting.Round) string {
	if r.RatesEveryCandidate() {
		onlyFigures := lang.Text{"Số phiếu như trong bảng kết quả.", "The votes are as in the table."}
		return cmp.Or(w.explainGradedOrRankedResult(r, true), w.Localise(onlyFigures)) + w.DescribeGradeDecisions(r)
	}
	winners := prose.UpperFirst(w.terms.NoWinnerSentence(r))
	if len(r.Verdict.Elected) > 0 {
		winners = w.terms.WinnersSentence(r, r.Verdict.Elected)
	}
	return strings.TrimSpace(winners + w.unfilledSeatsSentence(r) + " " + w.explainGradedOrRankedResult(r, true))
}

// describeVotePurposeAndOutcome returns sentences that say what r, a vote on
// candidates, was for and how it ended. Use it where the surrounding text does
// not say what the vote was about.
func (w *Writer) describeVotePurposeAndOutcome(r *meeting.Round) string {
	if r.RatesEveryCandidate() {
		return prose.UpperFirst(w.terms.VotePurpose(r)) + ". " + w.explainGradedOrRankedResult(r, false)
	}
	return w.terms.VotePurposePrefix(r) + w.candidateVoteOutcomeText(r)
}

// explainGradedOrRankedResult returns sentences that explain the result of the
// vote r, such as a graded or ranked vote. It returns "" if there is nothing to
// explain, as in an ordinary vote. If hasTable is true, it omits facts that the
// table of vote counts already shows.
func (w *Writer) explainGradedOrRankedResult(r *meeting.Round, hasTable bool) string {
	var sentences []string
	for _, finding := range r.ResultTable(w.terms.NumberFormatsForSentences(), r.Verdict).Findings {
		if !hasTable || !finding.InTable {
			sentences = append(sentences, finding.Text)
		}
	}
	return strings.Join(sentences, " ") + w.countedGradesSentence(r)
}

// countedGradesSentence returns a sentence with the grades that the count of r
// gave to the candidates whom the meeting then graded differently. The result
// starts with a space, or is empty if every grade is that of the count.
func (w *Writer) countedGradesSentence(r *meeting.Round) string {
	asCounted := *r
	asCounted.LevelDecisions = nil
	final := r.GradeNameOfEachCandidate()
	var replaced []string
	for i, counted := range asCounted.GradeNameOfEachCandidate() {
		if counted != final[i] {
			replaced = append(replaced,
				r.Candidates[i].Name+": "+cmp.Or(counted, w.Localise(lang.Text{"chưa có mức", "no level"})))
		}
	}
	if replaced == nil {
		return ""
	}
	return w.Localise(lang.Text{
		" Trước khi Hội nghị quyết định, kết quả kiểm phiếu là %s.",
		" Before the meeting's decision, the count gave %s.",
	}, prose.JoinSemicolons(replaced))
}

// DescribeGradeDecisions reports the grades, such as Excellent, that the meeting
// decided for candidates after the vote r, with the reason for each decision.
// Each report starts with a space.
func (w *Writer) DescribeGradeDecisions(r *meeting.Round) (text string) {
	for _, d := range r.LevelDecisions {
		decision := w.Localise(lang.Text{"Hội nghị quyết định mức của %s", "The meeting decided the level of %s"},
			DescribeDecidedGrades(r, d.LevelsDecided))
		text += " " + w.withPersonalReason(decision, d.Reason)
	}
	return text
}

// DescribeDecidedGrades lists the grades in b, as in "Ann: Excellent; Ben:
// Good". The meeting gave these grades to the candidates after the vote r. It
// returns "" if r is nil.
func DescribeDecidedGrades(r *meeting.Round, b meeting.LevelsDecided) string {
	if r == nil {
		return ""
	}
	var parts []string
	names := r.GradeNames()
	for _, c := range r.Candidates {
		for _, l := range b.Levels {
			if l.Candidate == c.ID {
				parts = append(parts, c.Name+": "+names[l.Level-1])
			}
		}
	}
	return prose.JoinSemicolons(parts)
}

// formatCountWithPercentage returns the number in the given column of a row of
// results, followed by its percentage if it has one, as in "12 (60%)".
func formatCountWithPercentage(row ballot.Row, column int) string {
	if column >= len(row.Shares) || row.Shares[column] == "" {
		return row.Figures[column]
	}
	return row.Figures[column] + " (" + row.Shares[column] + ")"
}
