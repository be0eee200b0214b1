package votes

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// WriteBallotPaperTable writes a table of the marks on every ballot paper of
// the vote r, with a legend for its symbols. If the papers are withheld, it
// writes the reason instead.
func (w *Writer) WriteBallotPaperTable(r *meeting.Round) {
	published := w.M.PapersToPublish(r)
	if published.Withheld {
		w.WriteParagraph(w.localise(lang.Text{
			"Không liệt kê từng phiếu, vì các phiếu có số phiếu biểu quyết khác nhau nên có thể làm lộ người bỏ phiếu.",
			"The papers are not listed, because they carry unequal votes, which could identify a voter.",
		}))
		return
	}

	legend := lang.Text{
		"Ký hiệu: %s. Phiếu được xếp và đánh số theo nội dung, để thứ tự nhập không làm lộ người bỏ phiếu.",
		"%s. Papers are sorted and numbered by their content, so that the order of entry identifies no voter.",
	}
	w.WriteItalic(w.localise(legend, r.BallotType().Legend(w.Lang())))

	s := prose.MarkGrid{Content: prose.SignsGrid, Names: w.terms.CandidateNames(r)}
	s.LeadColumns = []document.Column{w.CentredColumn(lang.Text{"Phiếu số", "Paper"}, 3)}
	if r.BallotType().KeysForTypingPaper().Amounts {
		s.Content = prose.AmountsGrid
	}
	if r.Rule.Weighted {
		votes := document.Column{
			Title: w.localise(lang.Text{"Phiếu biểu quyết", "Votes"}), Width: 6, Align: document.Right,
		}
		s.LeadColumns = append(s.LeadColumns, votes)
	}

	signs := map[tally.Mark]string{}
	for i, p := range published.Papers {
		row := prose.MarkRow{Lead: []string{strconv.Itoa(i + 1)}, Marks: w.ballotLogCells(r, p, signs)}
		if r.Rule.Weighted {
			row.Lead = append(row.Lead, r.FormatVotes(w.Lang(), int(p.Votes)))
		}
		if reason := prose.AsClause(w.describeInvalidReason(r.Invalid(p))); reason != "" {
			row.Note = w.localise(lang.Text{"Không hợp lệ: %s", "Invalid: %s"}, reason)
		}
		s.Rows = append(s.Rows, row)
	}
	w.WriteMarkGrid(s, prose.CandidatesKey)
}

// WritePaperCorrections lists each correction to the ballot papers of r. If
// the papers are withheld, it writes only how many were corrected.
func (w *Writer) WritePaperCorrections(r *meeting.Round) {
	published := w.M.PapersToPublish(r)
	if published.Withheld {
		w.writeCorrectionSummary(r)
		return
	}

	var lines []string
	for _, c := range published.Corrected {
		change := w.DescribePaperCorrection(c, w.terms.CandidateNames(r), r.Choices())
		change = prose.JoinClauses(change, w.describeBallotVotesCorrection(r, c.Before.PaperVotes, c.After.PaperVotes))
		lines = append(lines, w.localise(paperChangeFormat, c.Paper, change, prose.AsClause(c.Reason)))
	}
	w.WriteList(lines)
}

// logResultLabel labels the result in a ballot log, which gives no times.
var logResultLabel = lang.Text{"Kết luận", "Result"}

// WriteBallotLogResult writes the result of r, with the arithmetic for each
// candidate.
func (w *Writer) WriteBallotLogResult(r *meeting.Round) {
	if len(r.Verdict.Names) == 0 {
		w.WriteParagraph(w.SentenceWithReason(w.cancellationClause(r), r.VoidReason))
		return
	}
	w.WriteParagraph(w.paperAndVoteCountSentences(r))
	w.writeVoteCountDiscrepancies(r)
	if w.hasDetailedResult(r) {
		w.writeResultTable(r)
	} else {
		w.writeArithmeticPerCandidate(r)
	}
	switch {
	case r.State == meeting.Void:
		w.WriteParagraph(w.SentenceWithReason(w.cancellationClause(r), r.VoidReason))
	case r.IsMotion():
		w.WriteLabelled(w.localise(logResultLabel), w.outcomeUnlessVoid(r))
	default:
		w.WriteLabelled(w.localise(logResultLabel), w.candidateVoteOutcomeText(r))
	}
	w.writeUnfilledSeatsOutcome(r)
	w.WriteParagraph(w.declinedSeatsText(r))
}

// writeArithmeticPerCandidate writes a line for each candidate in r that
// explains their result. It lists their figures too if there are more than two,
// because the votes received then do not imply the others.
func (w *Writer) writeArithmeticPerCandidate(r *meeting.Round) {
	sameThreshold := haveSameThreshold(r.Verdict.Names) // if so, state the threshold only once
	if sameThreshold {
		w.writeVotesNeeded(r)
	}
	result, names := r.ResultTable(w.terms.NumberFormatsForSentences(), r.Verdict), w.terms.CandidateNames(r)
	for i, stored := range r.Verdict.Names {
		n := r.AsCounted(stored)
		explanation := terms.Got(w, r.Rule, n, w.terms.VoteCountFormatter(r))
		if !sameThreshold {
			explanation = terms.Arithmetic(w, r.Method, terms.PrintedRule(r), n, w.terms.VoteCountFormatter(r))
		}
		if r.IsNobody(n.Name) { // the "none of these" line neither passes nor fails
			explanation = w.localise(lang.Text{"Được %s.", "Received %s."}, w.terms.VoteCountFormatter(r)(n.Agree))
		}
		needsAgainst := n.Disagree > 0 && r.IsForOrAgainst() // no pass mark explains the outcome
		if len(result.Columns) <= 2 && !needsAgainst {
			w.WriteBlocks(document.Dash(names[i] + ": " + prose.LowerFirst(explanation)))
			continue
		}
		figures := w.listFigures(result.Columns, result.Rows[i].Figures)
		w.WriteBlocks(document.Dash(w.localise(lang.Text{"%s. %s. %s", "%s: %s. %s"}, names[i], figures, explanation)))
	}
}

// notCounted takes the place of a figure that nobody counted.
const notCounted = "–"

// listFigures lists figures after the titles of their columns: "Đồng ý: 09;
// không đồng ý: 03" or "for 9, against 3". It omits figures that were not counted.
func (w *Writer) listFigures(titles []lang.Text, figures []string) string {
	var parts []string
	for i, title := range titles {
		if figures[i] != notCounted {
			label := prose.LowerFirst(w.localise(title))
			parts = append(parts, w.localise(lang.Text{"%s: %s", "%s %s"}, label, figures[i]))
		}
	}
	if w.IsVietnamese() {
		return prose.UpperFirst(prose.JoinSemicolons(parts))
	}
	return strings.Join(parts, ", ")
}

// writeUnfilledSeatsOutcome writes what became of the seats that the vote r did
// not fill, which its ballot papers cannot show.
func (w *Writer) writeUnfilledSeatsOutcome(r *meeting.Round) {
	if r.State != meeting.Declared || r.Verdict.Open == 0 || r.RatesEveryCandidate() {
		return
	}
	label := w.terms.UseAwardTermsUnlessElection(w.M.Election(r.Election),
		w.localise(lang.Text{"Giải quyết số còn lại", "Unfilled seats"}))
	if r.HasTie(r.Verdict) {
		label = w.localise(lang.Text{"Giải quyết trường hợp bằng phiếu", "The tie"})
	}
	if r.Settlement != nil {
		w.WriteLabelled(label, w.DescribeDecisionOnUnfilledSeats(r, *r.Settlement))
		return
	}
	for _, x := range w.M.Rounds {
		if previous, _ := w.previousRounds(x); previous == r && x.State != meeting.Void {
			format := lang.Text{"%s tiếp, %s.", "a further %s, %s."}
			w.WriteLabelled(label,
				prose.UpperFirst(w.localise(format, terms.NounForVotingMethod(x.Method), w.terms.RoundLabel(x.Number))))
		}
	}
}

// ballotLogCells returns the table cells that show how the ballot paper p was
// marked, for the list of all ballot papers in the vote r. Each cell has an
// abbreviation of the voter's choice, or the number of votes given to a
// candidate.
// signs holds the abbreviation of each mark on the earlier papers of r, and gains those of p.
func (w *Writer) ballotLogCells(r *meeting.Round, p meeting.Paper, signs map[tally.Mark]string) []string {
	cells := make([]string, len(p.Marks))
	for i, mark := range p.Marks {
		if _, isKnown := signs[mark]; !isKnown {
			signs[mark] = w.localise(ballot.FindChoice(r.Choices(), mark).Abbreviation)
		}
		cells[i] = signs[mark]
	}
	for i, amount := range p.Amounts {
		if amount > 0 {
			cells[i] = r.FormatVotes(w.Lang(), int(amount))
		}
	}
	return cells
}
