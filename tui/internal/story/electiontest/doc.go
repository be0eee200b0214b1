// Package electiontest holds elections by keys, in every standard meeting type, by each method, for
// one and two seats, and with clear and close figures. It takes every choice that the program then
// offers, through any further round. No choice may be refused, and the minutes must name those whom
// a separate calculation elects. The same voters' choices must also give the same winners by every method.
//
// Outside CI, the test tries a sample of the elections. To hold them all and print the totals, run
//
//	go test ./tui/internal/story/electiontest -long -v -run EveryChoice
package electiontest
