package ballots

import (
	"errors"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/meeting/tally"
)

// This file reads and reports weighted ballot papers, each of which carries its
// own number of votes.

// votesHeading is the column that precedes the names under a weighted rule.
const votesHeading = "votes"

// registerWeightedVoteFields makes the rule file accept the JSON fields for
// voters with unequal numbers of votes: "weighted", and totals such as
// "present_votes".
func (f *ruleFile) registerWeightedVoteFields() {
	f.setters["weighted"] = boolSetter(&f.rule.Weighted)
	h := &f.heads.Votes
	for base, to := range map[tally.Base]**tally.Weight{
		tally.Members: &h.Members, tally.Present: &h.Present, tally.Voters: &h.Voters, tally.Issued: &h.Issued,
	} {
		f.setters[string(base)+tally.VotesSuffix] = intSetter(func(n int) { *to = new(tally.Weight(n)) })
	}
}

// checkWeightedVoteSettings checks the settings for weighted voting, in which
// voters have different numbers of votes. It returns a problem if weighting is
// on but the counting system s does not support it. It also returns a problem
// if weighting is off but a total such as "present_votes" is set.
func (v vote) checkWeightedVoteSettings(s *system) fieldProblem {
	switch {
	case v.rule.Weighted && !s.weighs:
		return fieldProblem{"weighted", lang.Text{
			"không dùng được với loại phiếu này, vì mỗi phiếu chỉ tính là một. Hãy bỏ mục này",
			"cannot be used with this type of ballot paper, which counts as one vote. Remove it",
		}}
	case !v.rule.Weighted && v.heads.Votes != (tally.HeadWeights{}):
		return fieldProblem{"weighted", lang.Text{
			"phải là true, vì thể lệ có ghi số phiếu biểu quyết", "must be true, since the rule gives numbers of votes",
		}}
	}
	return fieldProblem{}
}

var missingVotesText = lang.Text{
	"thể lệ tính theo số phiếu biểu quyết nên cần cột %q trước các tên. Hãy chèn cột đó vào đây",
	"the rule is weighted, so a column %q must come before the names. Insert it here",
}.With(votesHeading)

// readBallotWeight returns the number in the "votes" column of a row, which
// says how many votes that ballot paper carries. An empty cell or 0 is an
// error, unless the tellers rejected the paper.
func (r *ballotReader) readBallotWeight(line roster.Line, rejected bool) (tally.Weight, error) {
	column := r.votes
	votes, problem := parseWeight(line.Cells[column])
	switch {
	case problem != noProblem:
		return 0, cellError(r.path, line.Number, column+1, problem)
	case votes == 0 && !rejected:
		return 0, r.errorAt(line.Number, column, lang.Text{
			"phiếu này chưa có số phiếu biểu quyết. Hãy ghi một số lớn hơn 0",
			"this ballot paper carries no votes. Enter a number above 0",
		})
	}
	return votes, nil
}

// parseWeight returns the number of votes in a cell, or 0 if the cell is empty or
// has a dash, which is how Excel's accounting format writes 0.
func parseWeight(cell string) (votes tally.Weight, problem lang.Text) {
	if cell == "" || cell == "-" {
		return 0, noProblem
	}
	n, err := strconv.ParseUint(cell, 10, 63)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return 0, tooManyVotesText
	case err != nil:
		if votes, ok := parseFormattedWeight(cell); ok {
			return votes, noProblem
		}
		return 0, lang.Text{
			"%q không phải là số phiếu. Hãy ghi số nguyên, chỉ gồm chữ số, như 310000",
			"%q is not a number of votes. Enter a whole number in digits only, such as 310000",
		}.With(excerpt(cell))
	}
	return tally.Weight(n), noProblem
}

// parseFormattedWeight parses a whole number of votes such as "1.200.000",
// "5.0" or "300 shares". It reports false for a percentage. It also reports
// false for an ambiguous number: "1.028" is 1028 in Vietnamese but a decimal in
// English.
func parseFormattedWeight(cell string) (votes tally.Weight, ok bool) {
	vietnamese, err := meeting.StatedVotes.ParseStake(lang.Vietnamese, cell)
	english, _ := meeting.StatedVotes.ParseStake(lang.English, cell)
	isWhole := err == nil && vietnamese == english && english%meeting.WholeStake == 0
	return tally.Weight(english / meeting.WholeStake), isWhole && !strings.HasSuffix(cell, "%")
}

var tooManyVotesText = lang.Text{
	"số phiếu quá lớn, không đếm được. Hãy kiểm tra lại số này", "there are too many votes to count. Check this number",
}

// formatWeightedBallotTotals returns a line with the totals of a vote in which
// ballot papers are worth different numbers of votes. For example: "Votes
// issued 100, returned 90; valid 85 (of which blank 3), invalid 5". It leaves
// out the votes issued if that number is unknown.
func formatWeightedBallotTotals(v tally.WeightResult) lang.Text {
	if v.Issued == nil {
		return lang.Text{
			"Số phiếu biểu quyết thu về %d; hợp lệ %d (trong đó để trắng %d), không hợp lệ %d",
			"Votes returned %d; valid %d (of which blank %d), invalid %d",
		}.With(v.Returned, v.Valid, v.Blank, v.Invalid)
	}
	return lang.Text{
		"Số phiếu biểu quyết phát ra %d, thu về %d; hợp lệ %d (trong đó để trắng %d), không hợp lệ %d",
		"Votes issued %d, returned %d; valid %d (of which blank %d), invalid %d",
	}.With(*v.Issued, v.Returned, v.Valid, v.Blank, v.Invalid)
}
