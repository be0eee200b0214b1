package minutes

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// minutesEntriesForClosedSession returns what the public minutes say about a
// confidential agenda item: one passage stating that it was discussed in
// private. The result is empty if the item was not discussed.
func (w *writer) minutesEntriesForClosedSession(it *meeting.Item) []Entry {
	return withoutEmptyEntries([]Entry{
		w.newMinutesEntry(meeting.EntryKey(entrykey.ClosedSession+"/"+it.ID), entrySource{}, func() {
			w.writeClosedSession(it)
		}),
	})
}

// writeClosedSession writes when a confidential agenda item was discussed in
// private, why, and the outcome that was made public. It writes nothing if the
// item was not discussed.
func (w *writer) writeClosedSession(it *meeting.Item) {
	if !w.M.WasDiscussedInPrivate(it.ID) {
		return
	}

	for _, span := range w.closedPeriods(it) {
		w.WriteParagraph(w.closedSessionSentence(span))
	}

	session, _ := w.M.ClosedSession(it.ID)
	if session.Ground != "" {
		w.WriteLabelled(w.Localise(lang.Text{"Lý do họp kín", "Reason"}), prose.AsSentence(session.Ground))
	}
	if session.Outcome != "" {
		w.WriteLabelled(w.Localise(lang.Text{"Kết quả được công bố", "Reported outcome"}),
			prose.AsSentence(session.Outcome))
	}
}

// closedPeriods returns the periods in which a confidential item was taken in closed session. There is
// at least one, although its times may be unknown.
func (w *writer) closedPeriods(it *meeting.Item) []meeting.Span {
	spans := slices.Clone(w.Public().Item(it.ID).Spans)
	if len(spans) == 0 {
		spans = []meeting.Span{{}}
	}
	if !w.IsTimeOfDayKnown(spans[0].From) || spans[0].From.IsZero() {
		spans[0].From = cmp.Or(w.timeGivenForClosing(it), spans[0].From)
	}

	if !w.M.IsEnteredAfterMeeting() {
		spans = withoutDoubtfulStart(spans, w.madeConfidentialAt(it))
	}

	if w.M.PrintsAsTyped() { // returning to a heading resumes its item, at no known time
		spans = slices.CompactFunc(spans, func(a, b meeting.Span) bool {
			return w.closedSessionSentence(a) == w.closedSessionSentence(b)
		})
	}
	return spans
}

// withoutDoubtfulStart returns the periods of an item that was made confidential at the time marked.
// If it was then running, after its first minute, the result omits every earlier time. The room may
// have been cleared at that moment, or the secretary may have marked the item late.
func withoutDoubtfulStart(spans []meeting.Span, marked time.Time) []meeting.Span {
	running := slices.IndexFunc(spans, func(s meeting.Span) bool {
		return !marked.Before(s.From) && (s.To.IsZero() || marked.Before(s.To))
	})
	if running < 0 || marked.Sub(spans[0].From) <= time.Minute {
		return spans
	}

	return append([]meeting.Span{{To: spans[running].To}}, spans[running+1:]...)
}

// madeConfidentialAt returns when an item last changed from public to confidential, or the zero time.
func (w *writer) madeConfidentialAt(it *meeting.Item) (at time.Time) {
	for _, s := range w.M.InForce() {
		b, ok := s.Body.(meeting.ConfidentialitySet)
		switch {
		case !ok || b.Item != it.ID:
		case !b.Confidential:
			at = time.Time{}
		case at.IsZero(): // a later event only changes the reason or the outcome
			at = s.Event.Occurred
		}
	}
	return at
}

// timeGivenForClosing returns the stored time of the event that made an agenda item
// confidential, if the secretary gave that event a time in a write-up. She then means
// the start of the closed session. Otherwise it returns the zero time.
func (w *writer) timeGivenForClosing(it *meeting.Item) time.Time {
	for _, s := range w.M.Trail() {
		b, ok := s.Body.(meeting.ConfidentialitySet)
		closes := ok && b.Item == it.ID && b.Confidential
		if closes && w.M.IsEnteredAfterMeeting() && w.IsTimeOfDayKnown(s.Event.Occurred) {
			return s.Event.Occurred
		}
	}
	return time.Time{}
}

// closedSessionSentence returns a sentence such as "Taken in closed session
// from 7.30 pm to 8.00 pm." for the period s. It leaves out any time that is
// unknown.
func (w *writer) closedSessionSentence(s meeting.Span) string {
	closed := w.Localise(lang.Text{"Nội dung này được họp kín", "Taken in closed session"})
	return prose.JoinSentences(closed, w.formatTimeSpan(s, lang.Text{"đến %s", "until %s"})) + "."
}
