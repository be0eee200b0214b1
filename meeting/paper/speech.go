package paper

import (
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// speeches are those held while that item ran.
func (w *writer) speeches(item meeting.ID) []*meeting.Speech {
	var out []*meeting.Speech
	for _, s := range w.m.Speeches {
		if s.Item == item && len(s.Spans) > 0 && !s.Withdrawn && !unspoken(s) {
			out = append(out, s)
		}
	}
	return out
}

// passing is how soon what was begun and ended had no time to be held: it was a key too many.
const passing = time.Second

// unspoken reports whether a speech was over before anything could be said, and nothing was noted of it.
func unspoken(s *meeting.Speech) bool {
	return s.State() == meeting.SpeechOver && s.Elapsed(time.Time{}) < passing && clause(s.Note) == "" // every span has ended
}

// speech says who spoke, about what, and what was said; one of several is a line of a list. Whether the speaker kept to the
// time given is not for the minutes.
func (w *writer) speech(s *meeting.Speech, listed bool) {
	put := func(text string) {
		if text = name.Clean(text); listed {
			w.add(Dash(text))
		} else {
			w.add(Text(text))
		}
	}
	lead := w.floor(s)
	switch note := strings.TrimSpace(s.Note); {
	case clause(note) == "":
		put(sentence(lead))
	case strings.Contains(note, "\n"):
		put(lead + ":")
		w.note(note)
	default:
		put(w.in(lang.Text{"%s: %s", "%s. %s"}, lead, sentence(w.either(note, upperFirst(note)))))
	}
}

// floor says who had the floor, about what and, of a conference of units, how long: from a minute up, since a clock that ran for
// seconds timed no speech.
func (w *writer) floor(s *meeting.Speech) string {
	lead := upperFirst(clause(s.Speaker))
	u := w.m.Unit(s.Unit)
	if u != nil {
		lead = u.Renamed(lead)
	}
	switch {
	case u == nil || name.Fold(lead) != name.Fold(u.Name):
	case w.words.Persons:
		lead = upperFirst(u.Attendee().Called())
	default:
		lead += inPerson(u)
	}
	if u != nil && !w.words.Persons && !strings.Contains(name.Fold(lead), name.Fold(u.Name)) {
		lead += " (" + u.Name + ")"
	} else if strings.Contains(lead, ", ") { // the office stands behind the name
		lead += ","
	}
	topic, opened := clause(s.Topic), ""
	if words := strings.Fields(topic); len(words) > 2 && name.Equal(words[0]+" "+words[1], "phát biểu") {
		topic, opened = "", " "+strings.Join(words[2:], " ") // "phát biểu khai mạc"
	}
	if s.State() != meeting.SpeechOver {
		lead += w.in(lang.Text{" đang phát biểu", " is speaking"}) + opened
	} else {
		lead += w.in(lang.Text{" phát biểu", " spoke"}) + opened
		if took := s.Elapsed(time.Time{}); took >= time.Minute && w.vietnamese() && !w.words.Persons { // every span has ended
			lead += " trong " + w.length(took)
		}
	}
	if topic != "" {
		lead += w.in(lang.Text{" về %s", " on %s"}, w.within(topic))
	}
	return lead
}

// inPerson is who sits for a unit that spoke under its own name, if the record knows more of them than that.
func inPerson(u *meeting.Unit) string {
	who := u.Attendee()
	if clause(who.Name) == "" || strings.Contains(name.Fold(who.Name), name.Fold(u.Name)) {
		return ""
	}
	return " (" + addressed(clause(who.Called())) + ")"
}
