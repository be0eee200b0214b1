// Package clipboard copies and pastes text in the background.
package clipboard
