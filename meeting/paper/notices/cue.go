package notices

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// Cue returns the words with which the chair introduces the next step (lời
// dẫn), or "" if that step has none. A meeting that is written up has none at all.
func Cue(m *meeting.Meeting, next due.Step) string {
	w := newWriter(m)
	switch {
	case m.IsEnteredAfterMeeting(), next.Duty == due.InviteSpeaker && w.NamesChair(next.Speech.Speaker):
		return ""
	case next.Item != nil:
		return w.cueForItem(w.byType(next.Item)[0], m.Proposed(next.Item))
	case next.Duty == due.InviteSpeaker:
		nextSpeaker := ""
		for _, s := range m.Speeches {
			if s != next.Speech && s.State() == meeting.SpeechQueuedUp && !w.NamesChair(s.Speaker) {
				nextSpeaker = name.Normalize(s.Speaker)
				break
			}
		}
		return w.Phrase("chair.speaker", "người", name.Normalize(next.Speech.Speaker), "tên", nextSpeaker)
	case next.Duty == due.DeclareResult:
		return w.Phrase("chair.result", "nội dung", name.Normalize(next.Round.Subject))
	case next.Duty == due.CloseMeeting:
		return w.Phrase("chair.closing")
	}
	return ""
}

// byType returns the item once for each type of business that it has, with that type as its
// ItemType. The chair introduces each of them.
func (w *writer) byType(it *meeting.Item) (items []*meeting.Item) {
	if w.M.Item(it.ID) == nil { // it only stands for its type
		return []*meeting.Item{it}
	}
	for _, itemType := range w.M.TypesOfItem(it) {
		typed := it
		if itemType != it.Type {
			typed = new(*it)
			typed.Type = itemType
		}
		items = append(items, typed)
	}
	return items
}

// cueForItem returns the words with which the chair opens an agenda
// item. They are the standard phrase for that type of item, with the meeting's
// details filled in. If asks is not empty, the chair puts it as a motion.
func (w *writer) cueForItem(it *meeting.Item, asks string) string {
	itemType := w.cueItemType(it)
	if itemType == meeting.Scores && asks == "" && !w.HasCustomPhrase("chair.scores") { // that phrase calls a vote
		itemType = meeting.Other
	}
	if itemType == meeting.Balloting && w.holdsOnlyOpenVotes(it) && !w.HasCustomPhrase("chair.balloting") {
		itemType = meeting.Other // that phrase calls on the tellers
	}
	motion := ""
	if asks != "" {
		motion = w.Phrase("chair.motion", "nội dung", prose.LowerFirst(prose.AsClause(asks)))
	}

	present, total := "", ""
	if q := w.M.Quorum(); q.Met && q.IsSimpleCountOfMembers() {
		present, total = strconv.Itoa(q.Present), strconv.Itoa(q.Members)
	}
	var tellers []string
	if itemType == meeting.Tellers || w.HasCustomPhrase("chair."+string(itemType)) { // naming them searches all members
		tellers = w.TellerNames()
	}

	if motion != "" && (it.Type == meeting.Opening || it.Type == meeting.Other) {
		return motion
	}

	presenter := prose.TextOrBlankField(w.LeadOf(it))
	if itemType == meeting.Directing {
		presenter = w.directingSpeaker(it)
	}
	text := w.Phrase("chair."+string(itemType),
		"nội dung", prose.AsClause(name.Normalize(it.Name)), "người", presenter, "có mặt", present, "tổng số", total,
		"cụm", w.M.Info.Organisation, "danh sách", prose.TextOrBlankField(w.JoinNames(tellers)))
	if itemType == meeting.Closing {
		return strings.TrimSpace(motion + " " + text)
	}
	return text
}

// cueItemType returns the type of agenda item whose words introduce it. That is
// [meeting.Other] if the words for its own type do not fit.
func (w *writer) cueItemType(it *meeting.Item) meeting.ItemType {
	fits := true
	switch it.Type {
	case meeting.Opening: // the attendees are welcomed only once
		at := slices.Index(w.M.Items, it)
		fits = at < 0 || at == w.indexOfWelcome()
	case meeting.Tellers: // its words call for a vote, which a single teller needs only if one is planned
		fits = len(w.M.With(meeting.HeadTeller, meeting.Teller)) != 1 || w.M.Proposed(it) != ""
	case meeting.Report, meeting.NewHeads: // the chair never invites the chair
		fits = !w.IsPresentedByChair(it) || w.HasCustomPhrase("chair."+string(it.Type))
	case meeting.Directing:
		fits = len(w.GuestsOfChair()) > 0 && w.IsForGuestsDirections(it)
	}
	if !fits {
		return meeting.Other
	}
	return cmp.Or(it.Type, meeting.Other)
}

// holdsOnlyOpenVotes reports whether the item has elections or awards, and none of them has a secret ballot.
func (w *writer) holdsOnlyOpenVotes(it *meeting.Item) bool {
	found := false
	for _, p := range w.M.Plan() {
		if p.Item != it.ID || p.Type != meeting.Balloting {
			continue
		}
		if e := w.M.Election(p.Election); e == nil || w.methodOf(e).Secret() { // an offer has no method yet
			return false
		}
		found = true
	}
	return found
}

// methodOf returns the method of the latest vote on e, or else the one that is planned.
func (w *writer) methodOf(e *meeting.Election) meeting.Method {
	if last := w.M.LastRound(e); last != nil {
		return last.Method
	}
	return e.Rule.Method
}

// indexOfWelcome returns the index of the agenda item in which the chair welcomes the attendees, or -1
// if there is none. That is the first opening item, unless it is the salute and another follows it.
func (w *writer) indexOfWelcome() int {
	items := w.M.Items
	opens := func(it *meeting.Item) bool { return it.Type == meeting.Opening && !it.Skipped }
	at := slices.IndexFunc(items, opens)
	if at >= 0 && at+1 < len(items) && opens(items[at+1]) && isOnlySalute(items[at].Name) {
		return at + 1
	}
	return at
}

// isOnlySalute reports whether an item's name has the salute to the flag, and no other words of an
// opening. "Chào cờ (hát Quốc ca)" does, unlike "Chào cờ và tuyên bố lý do".
func isOnlySalute(item string) bool {
	before, after, hasSalute := strings.Cut(name.Search(item), "chao co")
	if !hasSalute {
		return false
	}

	words := strings.Fields(before + after)
	for i := range words {
		if meeting.ItemTypeOf(strings.Join(words[i:], " ")) == meeting.Opening {
			return false
		}
	}
	return true
}

// directingSpeaker returns who is to give directions under the agenda item, for the middle of a
// sentence. It returns a blank to fill in if the agenda does not say.
func (w *writer) directingSpeaker(it *meeting.Item) string {
	if p := w.PresenterOf(it); p.Name != "" {
		return prose.WithCommaAfterOffice(prose.LowerHonorific(p.String()))
	}
	return prose.TextOrBlankField(w.LeadOf(it))
}

// guestWithOffice returns the honorific, name and office of g.
func (w *writer) guestWithOffice(g meeting.Guest) string {
	return prose.LowerHonorific(name.Normalize(w.GuestForDocument(g).String()))
}
