// Package stored reads a meeting with its drafts, and completes meetings that are not open. It also
// packs them for a handover, and loads and saves the voting rules to choose from.
//
// Its tests are in tui/internal/shell/stored_test.go and
// tui/internal/shell/handover_test.go.
package stored
