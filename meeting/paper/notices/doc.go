// Package notices builds what is prepared before a meeting.
//
//   - invitation.go: the notice of the meeting
//   - programme.go: the agenda
//   - run_sheet.go, cue.go: the running order, and the chair's words
//   - signin.go: the attendance sheet
//   - name_plates.go: name plates
//
// Its tests are in meeting/paper/notices_*_test.go.
package notices
