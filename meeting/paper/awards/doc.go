// Package awards builds the documents about awards.
//
//   - proposal.go, proposal_body.go: the award proposal
//   - list.go: the list of proposed awards that is attached to it
//   - register.go: who registered for an award
//   - scores.go: the table of scores
//   - pledge.go: next year's pledge
//   - summary.go: the proposed awards of many meetings
//
// Its tests are in meeting/paper/awards_*_test.go and
// meeting/paper/internal/papertest/awards_*_test.go.
package awards
