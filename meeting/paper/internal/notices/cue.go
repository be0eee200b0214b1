package notices

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/internal/prose"
)

// Cue returns the words with which the chair introduces the next step (lời
// dẫn), or "" if that step has none. A meeting that is written up has none at all.
func Cue(m *meeting.Meeting, next meeting.Due) string {
	w := newWriter(m)
	switch {
	case m.IsEnteredAfterMeeting():
		return ""
	case next.Item != nil:
		return w.chairScriptForItem(next.Item, m.Proposed(next.Item))
	case next.Duty == meeting.InviteSpeaker:
		nextSpeaker := ""
		for _, s := range m.Speeches {
			if s != next.Speech && s.State() == meeting.SpeechQueuedUp {
				nextSpeaker = name.Normalize(s.Speaker)
				break
			}
		}
		return w.Phrase("chair.speaker", "người", name.Normalize(next.Speech.Speaker), "tên", nextSpeaker)
	case next.Duty == meeting.DeclareResult:
		return w.Phrase("chair.result", "nội dung", name.Normalize(next.Round.Subject))
	case next.Duty == meeting.CloseMeeting:
		return w.Phrase("chair.closing")
	}
	return ""
}

// chairScriptForItem returns the words with which the chair opens an agenda
// item. They are the standard phrase for that type of item, with the meeting's
// details filled in. If asks is not empty, the chair puts it as a motion.
func (w *writer) chairScriptForItem(it *meeting.Item, asks string) string {
	part, presenter, title := it.Part, prose.TextOrBlankField(name.Normalize(it.Who)), name.Normalize(it.Name)
	motion := ""
	if asks != "" {
		motion = w.Phrase("chair.motion", "nội dung", prose.LowerFirst(asks))
	}
	present, total := "", ""
	if q := w.M.Quorum(); q.Met && q.IsSimpleCountOfMembers() {
		present, total = strconv.Itoa(q.Present), strconv.Itoa(q.Members)
	}
	var tellers []string
	if part == meeting.Tellers || w.HasCustomPhrase("chair."+string(part)) { // naming them searches all members
		tellers = w.TellerNames()
	}
	earlierItems := w.M.Items[:max(0, slices.Index(w.M.Items, it))]
	isOpening := func(x *meeting.Item) bool { return x.Part == meeting.Opening && !x.Skipped }
	chairConcludes := len(w.M.GuestsAttending()) == 0 || !w.IsForGuestsDirections(it)
	switch {
	case motion != "" && (part == meeting.Opening || part == meeting.Other):
		return motion
	case part == meeting.Opening && slices.ContainsFunc(earlierItems, isOpening):
		part = meeting.Other // welcome the attendees only once
	case part == meeting.Tellers && len(tellers) == 1: // a single teller is not put to the vote
		part = meeting.Other
	case part == meeting.Report && prose.IsLedByChair(it) && !w.HasCustomPhrase("chair.report"):
		// There is nobody to hand over to.
		part = meeting.Other
	case part == meeting.Directing && chairConcludes:
		part = meeting.Other
	case part == meeting.Directing: // the first guest in protocol order speaks
		presenter = name.Normalize(w.GuestForDocument(w.M.GuestsAttending()[0]).Called())
	}
	text := w.Phrase("chair."+string(cmp.Or(part, meeting.Other)),
		"nội dung", title, "người", presenter, "có mặt", present, "tổng số", total, "cụm", w.M.Info.Cluster,
		"danh sách", prose.TextOrBlankField(w.JoinNames(tellers)))
	if part == meeting.Closing {
		return strings.TrimSpace(motion + " " + text)
	}
	return text
}
