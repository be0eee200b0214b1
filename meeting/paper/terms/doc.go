// Package terms names a vote and its parts, so that ballot papers, reports and
// minutes use the same words. It returns text and writes nothing.
//
//   - names.go: a vote, its purpose and its round
//   - candidate_noun.go, candidate_groups.go: the candidates
//   - seats.go, winners.go, recommendation.go: what is won, and who won it
//   - motion_parts.go: the parts of a motion, and its mover
//   - method.go, rule.go: how votes are cast, and how many are needed
//   - figures.go: counts, fractions and percentages
//
// Its tests are in meeting/paper/internal/papertest/terms_*_test.go.
package terms
