// Package votes writes the sentences and tables about one vote.
//
// A document reports a vote with one call: [Writer.WriteVote] in the minutes,
// [Writer.WriteRoundInTellersReport] or [Writer.WriteMotionInTellersReport] in a
// tellers' report, and [Writer.WriteBallotLogResult] in a ballot log.
// [Writer.DecisionText] gives only the outcome. [Options] selects the detail. The
// package knows nothing of entries or actions: it asks the [Minutes] for them.
//
//   - vote.go, concise_*.go, tellers_report.go, ballot_log.go: the report of one vote
//     in each document
//   - motion*.go, concise_motion.go, amendment.go: motions
//   - election_english.go, concise_election.go, council_awards.go: elections and
//     awards
//   - consensus.go, poll.go, roll_call.go, stated.go, weighted*.go: one method each
//   - combined_*.go: votes that share a ballot paper
//   - electorate.go, paper_counts.go, recount.go: the voters and their papers
//   - result.go, stages.go, outcome.go, decision.go: figures and outcomes
//   - tie.go, lot.go, decline.go, rounds.go: unfilled seats and further rounds
package votes
