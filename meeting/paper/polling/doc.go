// Package polling builds the documents with which votes are cast and counted.
//
//   - ballot*.go, motion_ballot.go: ballot papers
//   - count.go: the tellers' reports
//   - count_by_hand.go: tally sheets and blank reports
//   - count_log.go: the ballot logs
//   - registration.go, voting_card.go, proxy_form.go: the documents for weighted
//     votes
package polling
