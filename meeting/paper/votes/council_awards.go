package votes

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// A council decides many awards on one combined ballot paper. Its concise
// minutes report them in one table, with the award beside each name.

// AwardVotesReportedInSameTable returns r and the other award votes that share
// its table in the minutes. Only a council's concise minutes combine votes in
// this way. The votes must have the same ballot paper and voting rule.
//
// It returns nil if r is in no such table, for example because one vote was
// tied and needs its own explanation.
func (w *Writer) AwardVotesReportedInSameTable(r *meeting.Round) []*meeting.Round {
	usesTable := w.Concise && w.MeetingType.IsCouncil
	if !usesTable || r.Sheet == "" || r.IsMotionOnCombinedPaper() || r.Rule.Weighted {
		return nil
	}

	parts := w.M.OnSheet(r)
	needsOwnPassage := func(x *meeting.Round) bool {
		return !w.isRoutineAwardVote(x) || !w.sharesPapersAndRule(x, parts[0])
	}
	if slices.ContainsFunc(parts, needsOwnPassage) {
		return nil
	}
	return parts
}

// isRoutineAwardVote reports whether r decided an award in one round, with nothing to explain, such as
// a tie or figures that do not add up.
func (w *Writer) isRoutineAwardVote(r *meeting.Round) bool {
	isDecided := r.State == meeting.Declared && r.Verdict.Status == tally.Decided
	if !isDecided || !r.Verdict.Balanced || r.Second != nil {
		return false
	}
	e := w.M.Election(r.Election)
	return !w.terms.IsElection(r) && !e.IsChoice() && len(w.M.RoundsOn(e)) == 1
}

// sharesPapersAndRule reports whether one statement of the ballot papers and the rule is true of both
// r and first. Their quotas may differ, as with five certificates and two flags.
func (w *Writer) sharesPapersAndRule(r, first *meeting.Round) bool {
	samePapers := r.Verdict.Valid == first.Verdict.Valid && r.Verdict.Invalid == first.Verdict.Invalid
	if !samePapers || lacksPapersReturned(w.M, r) {
		return false
	}

	rule := withShareWrittenAs(r, first.Rule.Threshold).Rule
	rule.Quota, rule.Marks = first.Rule.Quota, first.Rule.Marks
	return rule == first.Rule && w.ruleSourceClause(r) == w.ruleSourceClause(first)
}

// writeAwardsInOneTable writes the results of several votes on awards as one
// table. If every candidate won with the same number of votes, one sentence
// gives that number, and the table has only the names, any offices and the awards.
func (w *Writer) writeAwardsInOneTable(awardVotes []*meeting.Round) {
	t := w.NumberedTable(3,
		document.Column{Title: w.NamesColumnTitle(prose.MixedNoun), Width: 14},
		document.Column{Title: w.OfficeColumnTitle(), Width: 8},
		document.Column{Title: "Danh hiệu, hình thức khen thưởng", Width: 11},
		document.Column{Title: "Số phiếu", Width: 4, Align: document.Center},
		w.CentredColumn(prose.ShareColumn, 4),
		w.CentredColumn(prose.ResultColumn, 6),
	)
	first, allAlike := awardVotes[0].Verdict.Names[0], true
	sharedBase := w.sharedBase(awardVotes)
	if sharedBase != "" {
		t.Columns[4].Title, t.Columns[4].Width = "Số phiếu (trên "+sharedBase+")", 6
	}

	var rules []string
	hasOffices := false
	for _, r := range awardVotes {
		w.Minutes.WriteCandidatesBeforeVote(r)
		rules = append(rules, w.ruleIfItMatters(r))
		for _, n := range w.resultsByDescendingVotes(r) {
			allAlike = allAlike && n.Elected && n.Agree == first.Agree && n.Base == first.Base
			votes := w.FormatCount(n.Agree)
			if sharedBase == "" {
				votes += "/" + w.formatBase(r, n)
			}
			candidate, office := w.nameAndOffice(r, n.Name)
			hasOffices = hasOffices || office != ""
			prose.AddNumberedRow(&t, prose.UpperFirst(candidate), office, w.M.Election(r.Election).OnPaper(),
				votes, n.ShareUnder(r.Rule).Format(w.Lang()), w.candidateResultLabel(r, n))
		}
	}

	outcome := "Kết quả như sau:"
	if allAlike {
		format := w.ForResults().WithTerms(
			"Cả %s trường hợp đều được %s (%s). Hội đồng đề nghị khen thưởng theo danh sách sau:")
		outcome = fmt.Sprintf(format,
			w.FormatCount(len(t.Rows)), w.votesOutOfBase(awardVotes[0], first, lang.Same("phiếu đồng ý")),
			first.ShareUnder(awardVotes[0].Rule).Format(w.Lang()))
	}
	t = prose.WithColumns(t, []bool{true, true, hasOffices, true, !allAlike, !allAlike, !allAlike})

	w.WriteParagraph(strings.Join(rules, " "))
	wholePaper := *awardVotes[0]
	wholePaper.Verdict.Blank = 0 // it counts the papers without a mark for this award only
	w.WriteParagraphf("%s %s %s", w.paperAndVoteCountSentences(&wholePaper), w.attendanceAtVoteSentences(awardVotes[0]),
		outcome)
	w.WriteBlocks(t)
}

// nameAndOffice returns the cells for the name and the office of a candidate in r. The office may be empty.
func (w *Writer) nameAndOffice(r *meeting.Round, candidate string) (string, string) {
	for i, office := range terms.CandidateJobTitles(w.Writer, r.Candidates) {
		if office != "" && r.Candidates[i].Name == candidate {
			return w.ShortNameForSentence(candidate), office
		}
	}
	return w.NameForSentence(candidate), ""
}

// formatBase formats the total of which the candidate n needed a share in the vote r. It says
// what the total counts, unless that is the ballot papers.
func (w *Writer) formatBase(r *meeting.Round, n tally.NameResult) string {
	if !baseDiffersFromPapers(r, n) {
		return w.FormatCount(n.Base)
	}
	return w.localise(lang.Same("%s %s"), w.FormatCount(n.Base), terms.BaseNoun(r))
}

// sharedBase returns the result of formatBase if it is the same for all candidates in the
// votes, and otherwise "".
func (w *Writer) sharedBase(votes []*meeting.Round) string {
	shared := w.formatBase(votes[0], votes[0].Verdict.Names[0])
	for _, r := range votes {
		if slices.ContainsFunc(r.Verdict.Names, func(n tally.NameResult) bool { return w.formatBase(r, n) != shared }) {
			return ""
		}
	}
	return shared
}
