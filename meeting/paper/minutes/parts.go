package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
)

// writeSectionHeading writes the phrase with the given key as the heading of a
// section. English minutes have no sections, so there it has the level of an
// agenda item.
func (w *writer) writeSectionHeading(key string) {
	switch {
	case w.dividesMinutesIntoNumberedParts():
		w.WriteHeading(1, strings.ToUpper(w.headingWithPartNumber(key)))
	case w.IsVietnamese():
		w.WriteHeading(1, w.Phrase(key)+":")
	default:
		w.WriteHeading(2, w.Phrase(key))
	}
}

// dividesMinutesIntoNumberedParts reports whether the minutes are divided into
// parts I, II and III. Only concise Vietnamese minutes are, and not their short
// form.
//
// The secretary can prevent it by turning numbering off. Labelling the agenda
// items herself prevents it too, because her labels may also be Roman numerals.
func (w *writer) dividesMinutesIntoNumberedParts() bool {
	hasOwnLabel := func(it *meeting.Item) bool { return it.Level == 1 && it.Label != "" }
	numbersItems := !w.M.Unnumbered && !w.M.PrintsAsTyped() && !slices.ContainsFunc(w.M.Items, hasOwnLabel)
	return w.concise && w.IsVietnamese() && !w.usesShortMinutes() && numbersItems
}

// partNumbers maps the key of each heading or label in Vietnamese minutes to
// the number that precedes it, such as "II. " or "1. ". See dividesMinutesIntoNumberedParts.
var partNumbers = map[string]string{
	"minutes.course": "II. ", "minutes.decisions": "III. ",

	"minutes.begun": "1. ", "minutes.place": "2. ", "minutes.attendance": "3. ", "minutes.chairs": "4. ",
	"minutes.secretaries": "5. ",
}

// headingWithPartNumber returns the customisable heading with the given key. If
// the minutes are divided into numbered parts, the heading starts with the
// part's number, such as "II. ".
func (w *writer) headingWithPartNumber(headingKey string) string {
	if w.dividesMinutesIntoNumberedParts() {
		return partNumbers[headingKey] + w.Phrase(headingKey)
	}
	return w.Phrase(headingKey)
}

// writeNumberedField is like WriteField, but starts the label with its number if the
// minutes are divided into numbered parts.
func (w *writer) writeNumberedField(key, s string) { w.WriteLabelled(w.headingWithPartNumber(key), s) }
