// Package attendance words the facts of attendance that several documents
// report. The minutes' own lists of names are in package minutes.
//
//   - turnout.go: how many members attended
//   - roll_call.go: the members at the roll call, and who joined or left
//   - stay.go: late arrivals, departures and returns
//   - at_vote.go: who was present at a vote, missed it or stood aside
//   - proxies.go: votes by proxy or by post
//   - weighted.go: attendance if members have different numbers of votes
//
// Its tests are in meeting/paper/internal/papertest/attendance_*_test.go and
// meeting/paper/internal/papertest/minutes_stay_test.go.
package attendance
