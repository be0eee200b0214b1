package paper

import (
	"regexp"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// Minutes in English are no form to be filled in. They are headed by what was held where and when; then come those who
// were there, and the business in short sentences.

// american are the phrases that are worded otherwise in the United States.
var american = phrase.Set{
	"minutes.ended":             "The meeting was adjourned at {moment}.",
	"votes.passed":              "Adopted.",
	"votes.concluded-unanimous": "{names} {result} by acclamation.",
}

// heldAs is the head of minutes: "Minutes of the Annual General Meeting", "held at the Village Hall on Tuesday 3 March 2026
// at 7.30 pm". American ones tell the hour in their first sentence.
func (w *writer) heldAs(minutes string) (heading string, subject []string) {
	lines := w.subject()
	at := name.Clean(w.m.Info.Place)
	if at != "" && !located.MatchString(at) {
		at = "at " + at
	}
	day := held(w.m)
	when := "on " + day.In(w.Zone()).Format("Monday ") + w.day(day) + " at " + w.style.clock(day)
	if w.American() {
		when = "on " + w.day(day)
	}
	return minutes + " of " + the(lines[0]), append(lines[1:], name.Clean("held "+at+" "+when))
}

// the puts the article before a name that may have one already.
func the(name string) string { return "the " + articled.ReplaceAllString(name, "") }

var articled = regexp.MustCompile(`^(?i:the) `)

// located is a place that says itself how it stands in a sentence: "in the Village Hall", "online".
var located = regexp.MustCompile(`^((?i:at|in|on|by|via) |online\b|Online$)`)

// opening tells who ran the meeting, who came, who sent apologies, and whether that was a quorum.
func (w *writer) opening() {
	if w.American() && !w.m.Began().IsZero() {
		w.calledToOrder()
	}
	w.ran("minutes.chairs", meeting.Chair)
	w.ran("minutes.secretaries", meeting.Secretary)
	w.members()
	if len(w.m.Guests) > 0 {
		var guests []string
		for _, g := range w.m.Guests {
			guests = append(guests, g.Person.String())
		}
		w.people(w.phrase("minutes.guests"), guests)
	}
	if tellers := w.tellers(); len(tellers) > 0 {
		w.people(w.phrase("minutes.tellers"), tellers)
	}
	if w.words.Persons {
		w.quorate()
	} else {
		w.quorum()
	}
}

func (w *writer) calledToOrder() {
	presiding := ""
	if chairs := w.m.With(meeting.Chair); len(chairs) > 0 {
		who := chairs[0].Person.Called()
		if chairs[0].Person.Name == "" || officeAlone.MatchString(who) {
			who = the(who)
		}
		presiding = ", " + who + " presiding"
	}
	w.say("The meeting was called to order at %s%s.", w.clock(w.m.Began()), presiding)
}

// officeAlone is a person who is known by her office alone, whatever field that was typed into.
var officeAlone = regexp.MustCompile(`^(?i:(?:vice[- ]?)?(?:president|chair(?:man|woman|person)?)|secretary|treasurer|convenor|moderator)$`)

// people names those who are meant by a word: in one paragraph while that is short, else in a line each.
func (w *writer) people(word string, names []string) {
	const few = 3 // names in Vietnamese, each with its office
	if s := sentence(orGap(w.names(names))); len(s) <= longList && (len(names) <= few || !w.vietnamese()) {
		w.label(word, s)
		return
	}
	w.label(word, "")
	w.dashes(names)
}

// longList is how many letters a list may have to stand in a paragraph.
const longList = 240
