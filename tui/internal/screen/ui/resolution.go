package ui

// IncludeResolution is a request to ask for the secretary's own text of a congress's resolution.
type IncludeResolution struct{}

// IsRequest implements [request.Request].
func (IncludeResolution) IsRequest() {}
