package agendatext

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/dates"
)

// An event is the subject of a line above an agenda, such as "the Finance Committee meeting".
type event struct {
	kind  string   // its word for a meeting, such as "agm"; empty if the line has none
	words []string // the other words of its name, in the form of name.Search
}

// These patterns match text converted by name.Search.
var (
	// anyMeeting matches the kinds that fit every meeting.
	anyMeeting = lazy.Regexp(`^(?:meet(?:ing|s)?|(?:cuoc |phien )?hop)$`)
	// The name of an event runs from an article to a verb or a preposition.
	beforeEventName = lazy.Regexp(`^.*\b(?:an?|the|our|this|of)\b`)
	endOfEventName  = lazy.Regexp(
		`\b(?:will|is|takes|to|on|at|in|se|duoc|dien ra|bat dau|khai mac|vao|luc|tu|tai|ngay)\b`)
)

// eventIn returns the first event that line names.
func eventIn(line string) event {
	words := strings.Fields(search(line))
	for i, word := range words {
		rest := strings.Join(words[i:], " ")
		kind := anyMeeting().FindString(word)
		if at := meetingWord().FindStringIndex(rest); at != nil && at[0] == 0 {
			kind = rest[:at[1]]
		}
		if kind == "" {
			continue
		}

		called := endOfEventName().Split(rest[len(kind):]+" ", 2)[0]
		if !isVietnamese(line) { // an English name also precedes its kind
			called += " " + beforeEventName().ReplaceAllString(strings.Join(words[:i], " "), "")
		}
		isFiller := func(w string) bool { return w == "of" || w == "the" || w == "will" }
		return event{kind: kind, words: slices.DeleteFunc(strings.Fields(called), isFiller)}
	}
	return event{}
}

// onlyGivesStart reports whether line has a day and a time, but no subject. "5 May at 7 pm, Elm Hall" and
// "Khai mạc lúc 8 giờ ngày 5/5" have none.
func (d *Draft) onlyGivesStart(line string) bool {
	_, rest := d.findDate(line, time.Time{})
	rest = strings.Replace(name.Search(rest), name.Search(dates.FindPlace(d.Locale, line)), "", 1)
	return strings.TrimSpace(endOfEventName().ReplaceAllString(rest, "")) == ""
}

// isUnnamed reports whether e is just "the meeting".
func (e event) isUnnamed() bool { return anyMeeting().MatchString(e.kind) && len(e.words) == 0 }

// isOtherKindThan reports whether e is a particular kind of meeting, which the words of a title lack.
func (e event) isOtherKindThan(title []string) bool {
	isInTitle := strings.Contains(" "+strings.Join(title, " ")+" ", " "+e.kind+" ")
	return e.kind != "" && !anyMeeting().MatchString(e.kind) && !isInTitle
}

// isNamedIn reports whether e has no word that sets it apart from the meeting with the given title.
func (e event) isNamedIn(title []string) bool {
	isNew := func(word string) bool { return !slices.Contains(title, word) }
	return e.kind != "" && !e.isOtherKindThan(title) && !slices.ContainsFunc(e.words, isNew)
}
