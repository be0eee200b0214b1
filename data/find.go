package data

import (
	"slices"
	"strconv"
	"strings"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// noUniqueMatchError returns the error for a query that does not match exactly
// one meeting: fault.ErrSeveral with the matches, or fault.ErrNoMeeting.
func noUniqueMatchError(query string, matches []meeting.Summary) error {
	switch {
	case len(matches) > 0:
		var ids []string
		for _, s := range matches {
			ids = append(ids, s.ID)
		}
		if query == "" {
			return lang.Errorf(fault.ErrSeveral, lang.Text{
				"Cơ sở dữ liệu có nhiều hội nghị. Hãy thêm một trong các mã sau vào lệnh: %s.",
				"The database has several meetings. Add one of these IDs to the command: %s.",
			}, strings.Join(ids, ", "))
		}
		return lang.Errorf(fault.ErrSeveral, lang.Text{
			"Có nhiều hội nghị khớp với %q. Hãy chọn một trong các mã: %s.",
			"Several meetings match %q. Use one of these IDs: %s.",
		}, query, strings.Join(ids, ", "))
	case query != "":
		return lang.Errorf(fault.ErrNoMeeting, lang.Text{
			"Không có hội nghị nào khớp với %q. Hãy chạy “thuky list” để xem danh sách.",
			"No meeting matches %q. Run “thuky list” to see the meetings.",
		}, query)
	}
	return fault.NoMeetings()
}

// Fold reads the record of the meeting id and replays it.
func Fold(from store.Source, id string) (*meeting.Meeting, error) {
	events, err := from.Events(id)
	if err != nil {
		return nil, err
	}
	m, err := meeting.Fold(events)
	if err != nil {
		return nil, &fault.VerifyError{Path: from.Path(), ID: id, Seq: m.Head().Seq + 1, Err: err}
	}
	return m, nil
}

// List returns a summary of every meeting, oldest first.
func List(from store.Source) ([]meeting.Summary, error) {
	if known, ok := from.(summariser); ok {
		return known.Summaries()
	}
	if cached, ok := from.(overviewer); ok {
		return listOverviews(cached)
	}
	ids, err := from.IDs()
	if err != nil {
		return nil, err
	}
	out := make([]meeting.Summary, 0, len(ids))
	for _, id := range ids {
		m, err := Fold(from, id)
		if err != nil {
			return nil, err
		}
		out = append(out, meeting.Summarize(id, m))
	}
	return out, nil
}

// An overviewer is a Source that has a summary cache, such as a database file.
type overviewer interface {
	store.Source
	Overviews() ([]store.Overview, error)
}

// listOverviews returns a summary of every meeting, oldest first, using the
// database's cache of summaries.
func listOverviews(from overviewer) ([]meeting.Summary, error) {
	overviews, err := from.Overviews()
	if err != nil {
		return nil, err
	}
	out := make([]meeting.Summary, len(overviews))
	for i, o := range overviews {
		if o.State == meeting.Unreadable {
			m, err := Fold(from, o.ID) // Only a replay gives the reason.
			if err != nil {
				return nil, err
			}
			o = store.NewOverview(o.ID, m)
		}
		out[i] = o.Summary
	}
	return out, nil
}

var yearPattern = lazy.Regexp(`^(19|20|21)\d\d$`)

// Find returns the ID of the one meeting that query matches. A query is a full
// ID, a year, or otherwise an ID prefix or a word of the title. An empty query
// matches every meeting. The error is fault.ErrNoMeeting for no match, and
// fault.ErrSeveral for more than one.
func Find(from store.Source, query string) (string, error) {
	ids, err := from.IDs()
	if err != nil {
		return "", err
	}
	if slices.Contains(ids, query) {
		return query, nil // even if other records are unreadable
	}
	list, err := List(from)
	if err != nil {
		return "", err
	}
	isMatch := func(s meeting.Summary) bool {
		return query == "" || strings.HasPrefix(s.ID, query) || name.Match(s.Title, query)
	}
	if yearPattern().MatchString(query) { // ignore titles, which may mention other years
		isMatch = func(s meeting.Summary) bool { return strconv.Itoa(s.Year) == query }
	}
	var matches []meeting.Summary
	for _, s := range list {
		if isMatch(s) {
			matches = append(matches, s)
		}
	}
	if len(matches) != 1 {
		return "", noUniqueMatchError(query, matches)
	}
	return matches[0].ID, nil
}
