// Package nextstep decides what the F4 key does.
//
// [Guide.Steps] returns the rows of the running item, each with the label of its next stage. The sidebar
// draws that list, and F4 performs its first unfinished row, or else starts the next item. The stages come
// from [meeting.Meeting.Steps]. Neither typed text nor the current screen changes them.
//
// The secretary can pass a row. The [Guide] remembers that, but the meeting record does not.
//
// [thuky/tui/internal/console] says which packages it may import.
//
// Its tests are in tui/internal/console/nextstep*_test.go.
package nextstep
