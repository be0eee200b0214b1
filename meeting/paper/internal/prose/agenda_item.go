package prose

import "thuky/meeting"

// SkippedItemSentence returns the sentence that says the item was not taken, and
// why.
func (w *Writer) SkippedItemSentence(it *meeting.Item) string {
	if reason := ReasonClause(it.Reason); reason != "" {
		return w.Phrase("minutes.skipped-why", "lý do", reason)
	}
	return w.Phrase("minutes.skipped")
}
