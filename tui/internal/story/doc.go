// Package story supports tests that use the whole application as a person
// would. Such a test opens the program on a prepared meeting, presses keys, and
// checks the screen and the saved events:
//
//	s := story.Open(t, story.Begun(5, 4))
//	s.Press("2", "end", "space")
//	s.Assert(s.M().Present() == 5, "the last member is not present")
//
// A [Story] runs the program on a fake [Backend] and a fake [Clock]. The UI is
// in Vietnamese unless the test uses [OpenIn]. Fixtures such as [Created],
// [Begun] and [Counting] return the events of a meeting at some stage. A
// [Scenario] adds the keys that lead to one state of the UI, for tests that
// check every screen.
//
// The digits 1 to 8 select a screen: agenda, attendance, speakers, nominations,
// votes, decisions, minutes and scores. Straight after F4 they are text, so
// press Esc first, or call [Story.GoTo].
//
// The stories are in folders by subject: typing, voting, procedure, interruptions,
// projector, privacy and console. Package storytest has the helpers that they share.
//
// The package is for tests only. It imports tui, its internal packages and
// meeting, but not data. Tests of those packages must therefore import it from
// an external test package.
package story
