package worddiff

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

// isUnrecorded reports whether e would write a detail of the meeting, such as who was
// present, that the record would not then have as it is written.
func (x *resolver) isUnrecorded(e Edit) bool {
	detail := e.Key.Detail()
	if e.Inserts || detail == "" {
		// Only typing turns a line into a detail. A line that had its label stays text.
		hasNewLabel := func(source string) bool {
			d := label.Detail(source)
			return d != "" && (e.Inserts || d != label.Detail(e.Old))
		}
		return slices.ContainsFunc(e.New, hasNewLabel)
	}
	source := ""
	switch {
	case len(e.New) > 1, len(e.New) == 1 && !label.CanState(e.New[0], detail):
		return true
	case len(e.New) == 1:
		source = e.New[0]
	}
	count := 0
	newID := func() meeting.ID {
		count++
		return meeting.ID("preview-" + strconv.Itoa(count))
	}
	stated := label.ReadDetail(x.m, e.Key, source, newID)
	if stated.IsEmpty() && x.m.DetailLine(e.Key).IsEmpty() {
		return false
	}
	preview, ok := label.Preview(x.m, append(label.ReadOfficers(x.m, e.Key, source, newID), stated))
	return !ok || !preview.IsStatedByLines(detail)
}
