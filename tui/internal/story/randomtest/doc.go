// Package randomtest holds random meetings by keys, to find the faults that lie
// between features.
//
// A seed chooses a plan: a standard meeting type with members, weights, rules and
// a projector. A session then holds the meeting. It either takes the step that F4
// offers, or interrupts with a move such as an arrival or a restart. Meanwhile it
// keeps a model of what it typed, and counts the votes without the program's
// calculator. The checks compare the screen, the slide, the documents and the
// JSON export with that model. Moves also type, edit, move and delete labelled
// lines and private notes, sometimes while a second computer edits them too.
//
// To cover a new feature, add a row and a function to one of these tables:
//
//	meetingTypes  the meeting types that a plan starts from
//	steps         the labels of F4, and how the secretary answers each
//	moves         the interruptions
//	methods       the ways of holding a vote
//	paperTypes    the types of ballot paper, with their counting
//	checks        the properties, and when each is checked
//	figures       the wordings and column titles that state a number
//	attributions  the wordings that say who did something
//	refusals      the errors, and when each is true
//
// A failure prints the seed, the keys and the screen. These flags choose the
// meetings:
//
//	-seed N      hold only that meeting; with -v, also log its documents
//	-meetings N  hold that many meetings
//	-long        hold thousands
//
// The package has only tests, which may import any package of the module.
package randomtest
