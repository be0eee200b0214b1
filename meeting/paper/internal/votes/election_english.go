package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/attendance"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
	"thuky/meeting/tally"
)

// writeEnglishElection writes a vote on candidates in English minutes: the
// candidates, the ballot papers, the votes and the winners.
func (w *Writer) writeEnglishElection(r *meeting.Round) {
	title := prose.UpperFirst(w.terms.VotePurpose(r))
	if r.Number > 1 {
		title += ", " + w.terms.RoundLabel(r.Number)
	}
	if it := w.M.Item(r.Item); it == nil || !name.Equal(it.Name, title) { // do not repeat the item's heading
		w.WriteHeading(3, title)
	}
	w.Minutes.WriteCandidatesBeforeVote(r)
	w.WriteParagraph(w.describeNomineeHistory(r))
	w.writeRepeatVoteReason(r)
	if s := w.noResultSentence(r); s != "" {
		w.WriteParagraphf("%s %s", w.attendanceAtVoteSentences(r), s)
		return
	}
	switch {
	case r.Method != meeting.Consensus:
		taken := prose.TimedText{
			Timed:   lang.Same("%s at %s."),
			Untimed: lang.Same("%s."),
		}
		w.WriteParagraphf("%s %s %s", w.FormatTextWithTimeIfKnown(taken, attendance.VoteTime(r),
			w.englishMethodAndSeats(r)),
			w.attendanceAtVoteSentences(r), w.paperAndVoteCountSentences(r))
		w.writeVoteCountDiscrepancies(r)
		w.WriteRollCallTable(r)
		w.writeEnglishVotesPerCandidate(r)
	case !HasPassed(r):
		w.writeConsensusQuestion(r)
	}
	w.writeEnglishWinners(r)
	w.writeHowUnfilledSeatsWereDecided(r)
	w.writeOverallResult(r)
}

// englishMethodAndSeats describes the vote r in words such as "Secret ballot
// for 3 seats". It omits the number of seats for a second or later round,
// whose introduction already gives it.
func (w *Writer) englishMethodAndSeats(r *meeting.Round) string {
	method := prose.UpperFirst(w.Localise(terms.MethodName(r.Method)))
	if w.isOnlyProposed(meeting.DefaultSecrecy, r) {
		method = "Vote"
	}
	if previous, _ := w.previousRounds(r); previous == nil && r.Rule.Quota > 0 && !r.RatesEveryCandidate() {
		method += " for " + w.terms.FormatSeats(r, r.Rule.Quota)
	}
	return method
}

// winnersByConsentSentence names the winners of the vote r, who were chosen by
// general consent without a count. The result may start in lower case.
func (w *Writer) winnersByConsentSentence(r *meeting.Round) string {
	elected := r.Verdict.Elected
	if s := w.terms.EnglishAwardRecommendationSentence(r, elected, ", without objection"); s != "" {
		return s
	}
	return w.Phrase("votes.concluded-unanimous",
		"kết quả", w.terms.WinnersResultPhrase(r, elected), "tên", w.JoinNames(w.NamesForSentence(elected)))
}

// writeEnglishWinners writes who was elected or chosen in r.
func (w *Writer) writeEnglishWinners(r *meeting.Round) {
	switch {
	case r.State == meeting.Void:
		w.WriteParagraph(w.voidedVoteSentence(r))
	case r.Method == meeting.Consensus && len(r.Verdict.Elected) > 0:
		unopposed := w.winnersByConsentSentence(r)
		w.writeResult(r, prose.UpperFirst(unopposed)+w.unfilledSeatsSentence(r), w.presentAtVoteSentence(r))
	default:
		w.writeResult(r, w.candidateVoteOutcomeText(r))
	}
}

// writeEnglishVotesPerCandidate writes how many votes each candidate got in the
// vote r, and how many were needed to win.
func (w *Writer) writeEnglishVotesPerCandidate(r *meeting.Round) {
	if w.hasDetailedResult(r) {
		w.writeResultTable(r)
		return
	}
	w.WriteParagraphf("Votes: %s.", w.englishVotesPerCandidateText(r))
	if r.Rule.Base == tally.Cast && r.Rule.Threshold.Num > 0 { // the number needed differs for each candidate
		w.WriteParagraphf("Needed: %s.",
			terms.DescribeRequiredShare(w, r.Rule.Threshold, r.Rule.Strict, terms.BallotBaseNouns[tally.Cast],
				w.FormatCount))
	} else {
		w.writeVotesNeeded(r)
	}
}

// englishVotesPerCandidateText lists the candidates of r with their votes,
// highest first, as in "Ann 8, Ben 7".
//
// It adds the votes against if they matter, and any other hands that were
// counted: "Ann: 8 for, 1 against, 1 abstaining; …". It also uses colons and
// semicolons if voters have unequal votes, or if a name could be misread:
// "Branch 1: 8; Branch 2: 7".
func (w *Writer) englishVotesPerCandidateText(r *meeting.Round) string {
	results := w.resultsByDescendingVotes(r)
	againstMatters := r.Rule.Threshold.Num > 0 && (!w.Concise || r.Rule.Base == tally.Cast)
	showAgainst := (againstMatters && w.hasAny(r, votesAgainst)) || w.hasAny(r, handsAgainst) ||
		w.hasAny(r, handsAbstaining)
	afterName, sep := " ", ", "
	isAmbiguous := func(n tally.NameResult) bool { return ambiguousNamePattern().MatchString(n.Name) }
	if showAgainst || r.Rule.Weighted || slices.ContainsFunc(results, isAmbiguous) {
		afterName, sep = ": ", "; "
	}
	lines := make([]string, len(results))
	for i, n := range results {
		lines[i] = n.Name + afterName + r.FormatVotes(w.Lang(), n.Agree)
		switch {
		case !showAgainst:
		case n.Uncounted > 0:
			lines[i] += " for"
		default:
			lines[i] += " for, " + r.FormatVotes(w.Lang(), n.Disagree) + " against"
		}
		if abstaining := handsAbstaining(r, n); abstaining > 0 {
			lines[i] += ", " + r.FormatVotes(w.Lang(), abstaining) + " abstaining"
		}
	}
	return strings.Join(lines, sep)
}

// ambiguousNamePattern matches a name that cannot be followed directly by a
// number, because it contains a comma or ends with a digit.
var ambiguousNamePattern = lazy.Regexp(`,|\d$`)

// isInUncontestedList reports whether concise English minutes give r one line of
// a list, because it and a vote beside it are uncontested elections under one item.
// An election that the secretary reworded in its longer form keeps that form, so that
// her words do not seem outdated.
func (w *Writer) isInUncontestedList(r *meeting.Round) bool {
	if !w.Concise || w.IsVietnamese() || !w.isUncontested(r) {
		return false
	}
	if was := w.M.Wording(meeting.VoteKey(r.ID)).Was; len(was) > 0 {
		return strings.HasPrefix(was[0], "- ")
	}
	at := slices.Index(w.M.Rounds, r)
	return slices.ContainsFunc(w.M.Rounds[max(0, at-1):min(at+2, len(w.M.Rounds))], func(x *meeting.Round) bool {
		return x != r && x.Item == r.Item && w.isUncontested(x)
	})
}

// isUncontested reports whether r is the first round of an election, and elected
// all its candidates without a count.
func (w *Writer) isUncontested(r *meeting.Round) bool {
	isUncounted := r.Method == meeting.Consensus || r.Stated != nil
	electsAll := r.State == meeting.Declared && len(r.Verdict.Elected) == len(r.Standing())
	return isUncounted && electsAll && r.Number == 1 && w.terms.IsElection(r)
}

// asLineOfList returns blocks, the report of the election r, as a list item that
// starts with the office instead of a heading. A report that has a list or table of
// its own is returned unchanged.
func (w *Writer) asLineOfList(r *meeting.Round, blocks []document.Block) []document.Block {
	var sentences []string
	for _, b := range blocks {
		switch b := b.(type) {
		case document.Heading:
		case document.Paragraph:
			sentences = append(sentences, prose.RunsText(b.Runs))
		default:
			return blocks
		}
	}
	office := document.Run{Text: prose.UpperFirst(w.terms.OfficeOrAwardName(r)) + ": ", Bold: true}
	runs := []document.Run{office, {Text: strings.Join(sentences, " ")}}
	return []document.Block{document.Item{Runs: runs, Role: w.RoleOfResult(r)}}
}
