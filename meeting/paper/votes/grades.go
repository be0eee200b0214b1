package votes

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// This file has the sentences for a vote that grades or ranks its candidates.

// writeGrades writes the outcome of the graded vote r below its table, with a paragraph for each
// finding and for any grades that the meeting decided.
func (w *Writer) writeGrades(r *meeting.Round) {
	for _, finding := range append(w.findings(r, true), w.DescribeGradeDecisions(r)) {
		w.writeResult(r, finding)
	}
}

// explanation returns the findings on r as one text.
func (w *Writer) explanation(r *meeting.Round, hasTable bool) string {
	return strings.TrimSpace(strings.Join(w.findings(r, hasTable), " "))
}

// findings returns the sentences that explain the result of a graded or ranked vote r. Any
// other vote has none. If hasTable is true, it omits facts that the table already shows.
func (w *Writer) findings(r *meeting.Round, hasTable bool) (found []string) {
	wording := w.terms.NumberFormatsForSentences()
	if hasTable && w.Concise {
		wording.Noun = w.candidateNoun(r)
	}
	for _, finding := range r.ResultTable(wording, r.Verdict).Findings {
		if !hasTable || !finding.InTable {
			found = append(found, finding.Text)
		}
	}
	return append(found, strings.TrimSpace(w.countedGradesSentence(r)))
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
				r.Candidates[i].Name+": "+cmp.Or(counted, w.localise(lang.Text{"chưa có mức", "no level"})))
		}
	}
	if replaced == nil {
		return ""
	}
	return w.localiseDecision(lang.Text{
		" Trước khi Hội nghị quyết định, kết quả kiểm phiếu là %s.",
		" Before the meeting's decision, the count gave %s.",
	}, prose.JoinSemicolons(replaced))
}

// DescribeGradeDecisions reports the grades, such as Excellent, that the meeting
// decided for candidates after the vote r, with the reason for each decision.
// Each report starts with a space.
func (w *Writer) DescribeGradeDecisions(r *meeting.Round) (text string) {
	for _, d := range r.LevelDecisions {
		decision := w.localiseDecision(
			lang.Text{"Hội nghị quyết định mức của %s", "The meeting decided the level of %s"},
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
