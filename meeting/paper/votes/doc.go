// Package votes writes the sentences and tables about one vote.
//
// The report of a vote is an ordered list of parts. [Options] selects the parts, and the
// meeting's language supplies their sentences. [Writer.WriteVote] writes it in the minutes, and
// [Writer.WriteInTellersReport] in a tellers' report. [Writer.DecisionText] gives only the
// outcome. The package knows nothing of entries or actions: it asks the [Minutes] for them.
//
//   - parts.go: the parts, and the documents that have each
//   - vote.go, tellers_report.go, ballot_log.go: the frame of a vote in each document
//   - motion_result.go, election_result.go, no_result.go: the words for a result
//   - motion*.go, amendment.go: the words and figures of a motion
//   - election.go, rule.go, table.go, stages.go, grades.go: a round and its figures
//   - poll.go, roll_call.go, weighted*.go: one method each
//   - combined_*.go, council_awards.go: votes that share a ballot paper
//   - electorate.go, paper_counts.go, recount.go: the voters and their papers
//   - tie.go, lot.go, decline.go, rounds.go: unfilled seats and further rounds
//   - correction.go, result_change.go, meeting_change.go: changes after declaring
package votes
