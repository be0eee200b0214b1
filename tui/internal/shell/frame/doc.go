// Package frame draws everything around a screen from a [Snapshot]: the header, the panes, the footer,
// the control strip and the help. It also handles the keys that only turn their pages.
package frame
