package votes

import (
	"maps"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// paperAndVoteCountSentences returns text stating how many ballot papers were
// issued, returned, valid and invalid in the vote r. If a paper can be worth
// several votes, it adds the numbers of votes. It returns "" if r had no ballot papers.
func (w *Writer) paperAndVoteCountSentences(r *meeting.Round) string {
	if r.Stated != nil && r.Issued != nil && !w.isOnlyProposed(meeting.DefaultPapersIssued, r) {
		return w.localise(lang.Text{"Số phiếu phát ra: %s.", "Ballot papers issued: %s."}, w.FormatCount(*r.Issued))
	}
	if !r.Method.Secret() {
		return ""
	}
	return w.paperCountSentences(r) + w.describeWeightedVoteTotals(r)
}

// paperCountSentences returns the sentences with the numbers of ballot papers
// that were issued, returned, valid and invalid in the vote r.
func (w *Writer) paperCountSentences(r *meeting.Round) string {
	v := r.Verdict
	valid, invalid := w.FormatCount(v.Valid), w.FormatCount(v.Invalid)
	if v.Blank > 0 {
		valid = w.Phrase("votes.papers-blank", "số", valid, "số trắng", w.FormatCount(v.Blank))
	}
	if reasons := w.DescribeInvalidPapers(v.InvalidReasons); reasons != "" {
		invalid = w.Phrase("votes.papers-why", "số", invalid, "lý do", reasons)
	}

	if lacksPapersReturned(w.M, r) {
		return w.enteredPaperCountSentences(r, invalid)
	}
	if w.hasDescribedCombinedPaper(r) {
		return w.localise(PartPaperCountsFormat, valid, invalid)
	}

	if w.isOnlyProposed(meeting.DefaultPapersIssued, r) {
		v.Issued = nil
	}
	if v.Issued == nil {
		return w.Phrase("votes.papers-returned",
			"thu về", w.FormatCount(v.Returned), "hợp lệ", valid, "không hợp lệ", invalid)
	}
	if *v.Issued == v.Valid && v.Invalid == 0 && w.shortensValidPapers() {
		return w.localise(lang.Text{"Số phiếu: %s.", "Ballot papers: %s."}, valid)
	}

	text := w.Phrase("votes.papers",
		"phát ra", w.FormatCount(*v.Issued), "thu về", w.FormatCount(v.Returned), "hợp lệ", valid,
		"không hợp lệ", invalid)

	// Nobody knows whose ballot papers are missing, so only say who had left.
	if *v.Issued > v.Returned && len(r.Left) > 0 {
		left := slice.Map(r.Left, w.MemberNameByID)
		format := lang.Text{
			"Theo điểm danh, ra về trước khi có kết quả: %s.", "Recorded as leaving before the result: %s.",
		}
		text += " " + w.localise(format, w.JoinNames(left))
	}
	return text
}

// enteredPaperCountSentences returns a sentence for each number of ballot papers that
// the secretary gave for r, if she did not say how many were returned. invalid
// describes the invalid papers.
func (w *Writer) enteredPaperCountSentences(r *meeting.Round, invalid string) (text string) {
	if r.Issued != nil && !w.isOnlyProposed(meeting.DefaultPapersIssued, r) {
		text = w.localise(lang.Text{"Số phiếu phát ra: %s.", "Papers issued: %s."}, w.FormatCount(*r.Issued))
	}
	if blank := r.Verdict.Blank; blank > 0 {
		text += w.localise(lang.Text{" Số phiếu không đánh dấu: %s.", " Blank papers: %s."}, w.FormatCount(blank))
	}
	if r.Verdict.Invalid > 0 {
		text += w.localise(lang.Text{" Số phiếu không hợp lệ: %s.", " Invalid papers: %s."}, invalid)
	}
	return strings.TrimSpace(text)
}

// isOnlyProposed reports whether documents must leave out the default d about
// the issue of ballot papers in r. The votes on a combined ballot paper share it.
func (w *Writer) isOnlyProposed(d meeting.Default, r *meeting.Round) bool {
	parts := []*meeting.Round{r}
	if r.Sheet != "" {
		parts = w.M.OnSheet(r)
	}
	return slices.ContainsFunc(parts, func(part *meeting.Round) bool {
		return w.M.Footing(d, part.ID) == meeting.OnlyProposed
	})
}

// writeVoteCountDiscrepancies writes a note if the totals of ballot papers or
// votes in r do not add up. The note lists each mismatch, and gives the reason
// for declaring the result anyway.
func (w *Writer) writeVoteCountDiscrepancies(r *meeting.Round) {
	v := r.Verdict
	if v.Balanced {
		return
	}
	var problems []string
	for _, p := range v.Problems {
		problems = append(problems, w.DescribeVoteCountDiscrepancy(p, !r.Method.Secret()))
	}
	w.WritePhrase("votes.unbalanced", "sai lệch", prose.JoinSemicolons(problems), "lý do", prose.AsClause(r.Reason))
}

// describeInvalidReason converts the code for why a ballot paper is invalid to
// words in the document's language. A reason that the tellers (vote counters)
// typed is returned unchanged.
func (w *Writer) describeInvalidReason(reason string) string {
	if description, known := ballot.LookUpInvalidPaperReason(reason); known {
		return w.localise(description.Full)
	}
	return reason
}

// DescribeInvalidPapers lists the reasons why ballot papers were invalid, each
// with its number of papers. If there is only one reason, English minutes and
// concise minutes leave out the number.
func (w *Writer) DescribeInvalidPapers(reasons map[string]int) string {
	var parts []string
	for _, r := range slices.Sorted(maps.Keys(reasons)) {
		if len(reasons) == 1 && (!w.IsVietnamese() || w.Concise) {
			return prose.AsClause(w.describeInvalidReason(r))
		}
		parts = append(parts, prose.AsClause(w.describeInvalidReason(r))+": "+w.FormatCount(reasons[r]))
	}
	return prose.JoinSemicolons(parts)
}

// discrepancyNouns holds the display name of each figure that can disagree with
// another in a count, such as the ballot papers issued and returned.
var discrepancyNouns = map[string]lang.Text{
	string(tally.Members):  {"số đơn vị thành viên", "members"},
	string(tally.Present):  {"số đơn vị có mặt", "members present"},
	string(tally.Voters):   {"số đơn vị tham gia bỏ phiếu", "members voting"},
	string(tally.Issued):   {"số phiếu phát ra", "papers issued"},
	string(tally.Returned): {"số phiếu thu về", "papers returned"},
}

// DescribeVoteCountDiscrepancy puts an inconsistency in a vote count into words. For
// example, "returned>issued" from a tally.Verdict becomes "more papers returned
// than papers issued". For a vote that is not secret, it refers to votes
// counted instead of papers returned. An unknown code is returned unchanged.
func (w *Writer) DescribeVoteCountDiscrepancy(problem string, isOpenVote bool) string {
	if words, inVotes := ballot.DescribeVoteImbalance(problem); inVotes {
		return w.localise(words)
	}
	more, than, _ := strings.Cut(problem, ">")
	a, b := discrepancyNouns[more], discrepancyNouns[than]
	if isOpenVote && more == string(tally.Returned) {
		a = lang.Text{"số ý kiến ghi nhận", "votes counted"}
		if than == string(tally.Voters) {
			b = lang.Text{"số đơn vị tham gia biểu quyết", "members voting"}
		}
	}
	if a != (lang.Text{}) && b != (lang.Text{}) {
		return w.localise(lang.Text{"%s nhiều hơn %s", "more %s than %s"}, a, b)
	}
	if serial, ok := strings.CutPrefix(problem, "paper "); ok {
		if serial, ok = strings.CutSuffix(serial, " twice"); ok {
			return w.localise(lang.Text{"phiếu số %s được nhập hai lần", "paper %s entered twice"}, serial)
		}
	}
	return problem
}

// shortensValidPapers reports whether the document gives only the number of ballot papers, if all
// that were issued are valid. Concise English minutes do, unless the organisation has its own sentence.
func (w *Writer) shortensValidPapers() bool {
	return w.style() == conciseMinutes && !w.IsVietnamese() && !w.HasCustomPhrase("votes.papers")
}
