package story

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/search"
)

// Find returns everything in m that matches the query.
func Find(m *meeting.Meeting, query string) []search.Finding {
	return slices.DeleteFunc(search.Findings(m), func(f search.Finding) bool { return f.Rank(name.Search(query)) < 0 })
}
