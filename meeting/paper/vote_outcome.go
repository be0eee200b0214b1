package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/name"
)

// proseFigures returns the wording for sentences, whose numbers may have a
// leading zero.
func (w *writer) proseFigures() ballot.Wording {
	return ballot.Wording{Speaker: w, Number: w.formatCount}
}

// outcomeText returns the sentences that give the outcome of the vote r on
// candidates: the winners and the seats left open, or each candidate's rating.
func (w *writer) outcomeText(r *meeting.Round) string {
	if r.Rates() {
		return w.findingsText(r)
	}
	winners := upperFirst(w.noWinnerSentence(r))
	if len(r.Verdict.Elected) > 0 {
		winners = w.winnersSentence(r, r.Verdict.Elected)
	}
	return strings.TrimSpace(winners + w.unfilledSeatsSentence(r) + " " + w.findingsText(r))
}

// purposeAndOutcomeText is like outcomeText, for a passage that does not
// otherwise say what the vote r was about.
func (w *writer) purposeAndOutcomeText(r *meeting.Round) string {
	if r.Rates() {
		return upperFirst(w.votePurpose(r)) + ". " + w.outcomeText(r)
	}
	return w.votePurposePrefix(r) + w.outcomeText(r)
}

// findingsText returns the sentences that the type of ballot paper has about the
// result of r, or "" if it has none.
func (w *writer) findingsText(r *meeting.Round) string {
	var sentences []string
	for _, finding := range r.Figures(w.proseFigures(), r.Verdict).Findings {
		sentences = append(sentences, finding.Text)
	}
	return strings.Join(sentences, " ")
}

// ratingPurpose returns the purpose of a vote that rates the candidates of t, such
// as "đề nghị xếp loại đảng viên". It is the name of t, which in Vietnamese follows
// any verb that the secretary chose.
func (w *writer) ratingPurpose(t *meeting.Title) string {
	subject := asClause(t.OnPaper())
	if !w.isVietnamese() {
		return subject
	}
	// The verb and the name may overlap, as in "đề nghị xếp loại" and "Xếp loại đảng viên".
	verb, words := strings.Fields(t.Verb()), name.Search(subject)+" "
	for i := range verb {
		if strings.HasPrefix(words, name.Search(strings.Join(verb[i:], " "))+" ") {
			verb = verb[:i]
			break
		}
	}
	return strings.Join(append(verb, lowerFirst(subject)), " ")
}

// figureWithShare returns a figure of row, followed by its percentage if it has one.
func figureWithShare(row ballot.Row, column int) string {
	if column >= len(row.Shares) || row.Shares[column] == "" {
		return row.Figures[column]
	}
	return row.Figures[column] + " (" + row.Shares[column] + ")"
}
