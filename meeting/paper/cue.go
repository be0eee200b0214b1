package paper

import (
	"cmp"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// Cue is what the chair says as something comes next (lời dẫn), with the names that are known; empty where nothing is said.
func Cue(m *meeting.Meeting, next meeting.Due) string {
	w := writerOf(m)
	switch {
	case next.Item != nil:
		return w.cue(next.Item)
	case next.Duty == meeting.InviteSpeaker:
		after := ""
		for _, s := range m.Speeches {
			if s != next.Speech && s.State() == meeting.SpeechQueuedUp {
				after = name.Clean(s.Speaker)
				break
			}
		}
		return w.phrase("chair.speaker", "người", name.Clean(next.Speech.Speaker), "tên", after)
	case next.Duty == meeting.DeclareResult:
		return w.phrase("chair.result", "nội dung", name.Clean(next.Round.Subject))
	case next.Duty == meeting.CloseMeeting:
		return w.phrase("chair.closing")
	}
	return ""
}

// cue is what is said as an item begins: the phrase of its part, with whatever facts that names.
func (w *writer) cue(it *meeting.Item) string {
	part, who, what := it.Part, orGap(name.Clean(it.Who)), name.Clean(it.Name)
	if rest, several := strings.CutPrefix(who, "Các "); several {
		who = "các " + rest
	}
	motion := ""
	if asks := w.m.Proposed(it); asks != "" {
		motion = w.phrase("chair.motion", "nội dung", lowerFirst(asks))
	}
	present, all := "", ""
	if q := w.m.Quorum(); q.Met {
		present, all = strconv.Itoa(q.Present), strconv.Itoa(q.Members)
	}
	tellers := w.tellers()
	switch {
	case motion != "" && (part == meeting.Opening || part == meeting.Other):
		return motion
	case part == meeting.Tellers && len(tellers) == 1: // one is not put to the vote
		part = meeting.Other
	case part == meeting.Directing && (len(w.m.Guests) == 0 || strings.HasPrefix(name.Search(what), "ket luan")): // the chair speaks
		part = meeting.Other
	case part == meeting.Directing: // the first guest in protocol order
		who = name.Clean(w.m.Guests[0].Person.Called())
	}
	said := w.phrase("chair."+string(cmp.Or(part, meeting.Other)), "nội dung", what, "người", who,
		"có mặt", present, "tổng số", all, "cụm", w.m.Info.Cluster, "danh sách", orGap(list(tellers)))
	if part == meeting.Closing {
		return strings.TrimSpace(motion + " " + said)
	}
	return said
}
