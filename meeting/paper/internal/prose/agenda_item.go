package prose

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
)

// SkippedItemSentence returns the sentence that says the item was not taken, and
// why.
func (w *Writer) SkippedItemSentence(it *meeting.Item) string {
	if reason := ReasonClause(it.Reason); reason != "" {
		return w.Phrase("minutes.skipped-why", "lý do", reason)
	}
	return w.Phrase("minutes.skipped")
}

// chairNames holds the words that mean the meeting's chair in an agenda item's
// field for the person responsible, as a result of [name.Search].
var chairNames = []string{"chair", "the chair", "chu tri", "chu toa"}

// IsLedByChair reports whether the agenda item names the chair, or nobody, as the
// person responsible.
func IsLedByChair(it *meeting.Item) bool {
	return it.Who == "" || slices.Contains(chairNames, name.Search(it.Who))
}

// IsForGuestsDirections reports whether it, which may be nil, is an agenda item
// for directions that neither the chair nor the organisation's head gives.
func (w *Writer) IsForGuestsDirections(it *meeting.Item) bool {
	if it == nil || it.Part != meeting.Directing || IsLedByChair(it) || name.Equal(it.Who, w.M.Info.Head) {
		return false
	}
	leader, _ := w.M.FindParticipantByName(it.Who)
	return !slices.ContainsFunc(w.M.With(meeting.Chair), func(chair meeting.Officer) bool {
		isNamed := leader.Name != "" && name.Equal(leader.Name, chair.Person.Name)
		return isNamed || name.Equal(it.Who, chair.Person.Office)
	})
}
