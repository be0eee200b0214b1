package ballot

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// voteCountNames holds the names of the numbers of votes that a weighted count
// compares.
var voteCountNames = map[tally.Base]lang.Text{
	tally.Members + tally.VotesSuffix:  {"tổng số phiếu biểu quyết", "votes of all members"},
	tally.Present + tally.VotesSuffix:  {"số phiếu biểu quyết có mặt", "votes present"},
	tally.Voters + tally.VotesSuffix:   {"số phiếu biểu quyết tham dự", "votes represented"},
	tally.Issued + tally.VotesSuffix:   {"số phiếu biểu quyết phát ra", "votes issued"},
	tally.Returned + tally.VotesSuffix: {"số phiếu biểu quyết thu về", "votes returned"},
}

// DescribeVoteImbalance returns a message for a problem code such as
// "returned_votes>issued_votes", which says that two vote totals contradict
// each other. It reports false for any other code in [tally.Verdict.Problems].
func DescribeVoteImbalance(problem string) (lang.Text, bool) {
	more, less, _ := strings.Cut(problem, ">")
	excess, ok := voteCountNames[tally.Base(more)]
	return lang.Text{"%s nhiều hơn %s", "more %s than %s"}.With(excess, voteCountNames[tally.Base(less)]), ok
}
