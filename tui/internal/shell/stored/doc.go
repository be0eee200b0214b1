// Package stored reads a meeting with its drafts, and completes meetings that are not open.
package stored
