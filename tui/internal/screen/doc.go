// Package screen groups the tabs of an open meeting and their shared forms. It
// has no code of its own. The screens are tested with key presses, by the
// stories in the folders of package story.
//
// A sub-package may import only those above it in this list, which a test
// enforces:
//
//   - countview: the secretary's vote bars
//   - ui: the context, actions, cursors and forms that every screen builds on
//   - questions: what the secretary must answer about her typed lines
//   - preview: meetings, decisions, actions and people, for the pane beside a list
//   - people: name fields and member look-ups
//   - writeup: entering a past meeting, and giving its times
//   - setup: meeting details
//   - scores: scores, criteria and the register of awards
//   - nominations: candidates and voting rules
//   - motions: the forms that put, amend and submit motions
//   - vote: counting and results
//   - decisions: resolutions, the pledge and actions
//   - agendaedit: the forms for the rows under an agenda item
//   - agendaimport: the preview of a pasted, imported or inherited agenda
//   - agenda: agenda items
//   - speakers: the queue of speakers
//   - attendance: members, guests and officers
//   - minutes: document previews and closing the meeting
//
// None of them may import the application (tui) or its ledger.
package screen
