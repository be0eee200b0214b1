package ui

import "thuky/tui/internal/editor/abbreviation"

// SaveAbbreviations is a request to use List in every meeting from now on.
type SaveAbbreviations struct{ List *abbreviation.List }

// IsRequest implements [request.Request].
func (SaveAbbreviations) IsRequest() {}
