// Package stored reads a meeting with its drafts, and completes meetings that are not open. It also
// packs them for a handover, and loads and saves the voting rules to choose from.
package stored
