package paper

import (
	"strings"

	"thuky/meeting/lang"
)

// awardTerms rewords a built-in English text about seats for an award, which
// has no seats to fill. It leaves placeholders alone.
var awardTerms = strings.NewReplacer(
	"{seats}", "{seats}", "Seats", "Awards", "seat", "award",
	"filled in order", "given in order", "unfilled", "unallocated", "Unfilled", "Unallocated", "vacant", "unallocated",
)

// withSeatTerms returns a built-in text about seats unchanged for an election,
// and reworded for an award. The text must not contain the user's words.
func (s style) withSeatTerms(isElection bool, text string) string {
	if isElection || s.Lang() != lang.English {
		return text
	}
	return awardTerms.Replace(text)
}

// seatPhrase returns the customisable phrase with the given key, filled in from
// pairs of placeholder names and values. For an award, the standard text is
// reworded so that it does not mention seats. Custom text is kept.
func (w *writer) seatPhrase(isElection bool, key string, pairs ...any) string {
	if w.hasCustomPhrase(key) {
		return w.phrase(key, pairs...)
	}
	return w.fillTemplate(w.withSeatTerms(isElection, w.standardTemplate(key)), pairs...)
}

// seatLabel returns label, which was made from the phrase with the given key,
// reworded for an award unless the organisation has its own text.
func (w *writer) seatLabel(isElection bool, key, label string) string {
	if w.hasCustomPhrase(key) {
		return label
	}
	return w.withSeatTerms(isElection, label)
}

// writeSeatCount writes the line of a tellers' report that gives the number of
// seats or awards.
func (w *writer) writeSeatCount(isElection bool, count string) {
	const key = "count.quota"
	w.writeLabelled(w.seatLabel(isElection, key, w.numberedLabel(key)), count+".")
}
