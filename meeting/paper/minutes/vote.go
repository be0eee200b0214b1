package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
)

// unvotedPrefix starts the key of the passage for a submitted motion that was never put.
const unvotedPrefix = entrykey.Unvoted + "/"

// ReportsUnvotedMotion reports whether key is that of a submitted motion that was never put.
func ReportsUnvotedMotion(key meeting.EntryKey) bool {
	return strings.HasPrefix(string(key), unvotedPrefix)
}

// minutesEntriesForUnvotedMotions returns an entry for each motion that was
// submitted for an agenda item but never put to the vote, and one for an item that a missing
// quorum left empty. There are none until the meeting has closed.
func (w *writer) minutesEntriesForUnvotedMotions(it *meeting.Item, place placement) (entries []Entry) {
	if w.M.Phase() != meeting.Ended {
		return nil
	}
	for _, s := range w.M.Waiting(it) {
		entries = append(entries,
			w.newMinutesEntry(meeting.EntryKey(unvotedPrefix+s.ID), entrySource{placement: place}, func() {
				w.WriteAndFormatEmphasis(s.Question, func() { w.WriteParagraph(w.votes.NotPutSentence(s.Question)) })
			}))
	}
	if w.isEmptyForLackOfQuorum(it) {
		entries = append(entries,
			w.newMinutesEntry(meeting.EntryKey(unvotedPrefix+it.ID), entrySource{placement: place}, func() {
				w.WriteParagraph(w.Localise(lang.Text{
					"Chưa biểu quyết vì không đủ điều kiện tiến hành.", "Not decided, as there was no quorum.",
				}))
			}))
	}
	return entries
}

// isPrintedOutsideItsItem reports whether the minutes print the vote r anywhere but
// under its agenda item.
func (w *writer) isPrintedOutsideItsItem(r *meeting.Round) bool {
	return w.isListedInConclusions(r) || w.isPrintedBeforeFirstAgendaItem(r) || w.isPrintedAtEndOfMinutes(r)
}

// isPrintedBeforeFirstAgendaItem reports whether the minutes print the vote r
// above the first agenda item. Only concise Vietnamese minutes do so, and only
// for the vote that adopts the agenda.
//
// Such a vote has to be recorded under the first item, because there is no
// earlier item. If the first item is a report or a discussion, the vote does
// not belong there, so it is printed above.
func (w *writer) isPrintedBeforeFirstAgendaItem(r *meeting.Round) bool {
	it := w.M.Item(r.Item)
	adoptsAgenda := w.M.Matter(r.ID) == meeting.OwnAgenda && r.Amends == ""
	if !w.concise || !w.IsVietnamese() || it == nil || !adoptsAgenda {
		return false
	}
	opensWithBusiness := (it.Type == meeting.Report || it.Type == meeting.Discussion) &&
		w.M.EarliestStartOfItemOrSubItems(it).Equal(w.M.Began())
	return opensWithBusiness && r == w.M.Rounds[0]
}

// isPrintedAtEndOfMinutes reports whether the vote r is printed at the end of the
// minutes, after the conclusions. That applies to a vote that approves the
// minutes themselves and has no agenda item of its own.
func (w *writer) isPrintedAtEndOfMinutes(r *meeting.Round) bool {
	it := w.M.Item(w.M.VotedUnder(r))
	hasOwnItem := it != nil && it.Type == meeting.Closing
	approvesMinutes := w.M.Matter(r.ID) == meeting.OwnMinutes && r.Amends == ""
	return w.concise && w.IsVietnamese() && approvesMinutes && !hasOwnItem
}
