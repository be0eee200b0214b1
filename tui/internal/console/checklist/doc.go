// Package checklist is the screen on which the secretary prepares a formal meeting.
// Each row is derived from the record, and opens a form or screen of another package.
//
// [thuky/tui/internal/console] says which packages it may import.
//
// Its tests are in tui/internal/story/procedure/checklist_test.go.
package checklist
