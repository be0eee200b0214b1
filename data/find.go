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

// notOne says which meetings a word fits, where it does not fit exactly one: ErrNoMeeting or ErrSeveral.
func notOne(query string, fit []meeting.Summary) error {
	switch {
	case len(fit) > 0:
		var ids []string
		for _, s := range fit {
			ids = append(ids, s.ID)
		}
		return lang.Errorf(fault.ErrSeveral, lang.Text{
			"%q khớp với nhiều hội nghị, hãy nêu rõ một: %s.",
			"%q fits several meetings, name one of them: %s.",
		}, query, strings.Join(ids, ", "))
	case query != "":
		return lang.Errorf(fault.ErrNoMeeting, lang.Text{
			"Không có hội nghị nào khớp với %q: xem “thuky list”.",
			"No meeting fits %q: see “thuky list”.",
		}, query)
	}
	return fault.NoMeetings()
}

// Fold reads a meeting and folds it.
func Fold(from Source, id string) (*meeting.Meeting, error) {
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

// List summarizes every meeting, oldest first.
func List(from Source) ([]meeting.Summary, error) {
	if known, ok := from.(summarized); ok {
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
	Source
	Overviews() ([]store.Overview, error)
}

// listOverviews is List for a Source that has a summary cache.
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

var year = lazy.Regexp(`^(19|20|21)\d\d$`)

// Find gives the one meeting that its year, or, where the query is none, a prefix of its id or a word of its title names. An
// empty query is the only meeting there is. The error is ErrNoMeeting where it names none, ErrSeveral where it names several.
func Find(from Source, query string) (string, error) {
	ids, err := from.IDs()
	if err != nil {
		return "", err
	}
	if slices.Contains(ids, query) {
		return query, nil // whatever the others are like
	}
	list, err := List(from)
	if err != nil {
		return "", err
	}
	fits := func(s meeting.Summary) bool {
		return query == "" || strings.HasPrefix(s.ID, query) || name.Match(s.Title, query)
	}
	if year().MatchString(query) { // the one that a meeting is of, though the titles of others speak of it too
		fits = func(s meeting.Summary) bool { return strconv.Itoa(s.Year) == query }
	}
	var fit []meeting.Summary
	for _, s := range list {
		if fits(s) {
			fit = append(fit, s)
		}
	}
	if len(fit) != 1 {
		return "", notOne(query, fit)
	}
	return fit[0].ID, nil
}
