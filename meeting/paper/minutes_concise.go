package paper

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// This file has the passages that only concise minutes have, apart from votes.

// dividesMinutesIntoNumberedParts reports whether the minutes are divided into
// parts I, II and III. Only concise Vietnamese minutes are, and not their short
// form.
//
// The secretary can prevent it by turning numbering off. Labelling the agenda
// items herself prevents it too, because her labels may also be Roman numerals.
func (w *writer) dividesMinutesIntoNumberedParts() bool {
	hasOwnLabel := func(it *meeting.Item) bool { return it.Level == 1 && it.Label != "" }
	numbersItems := !w.m.Unnumbered && !slices.ContainsFunc(w.m.Items, hasOwnLabel)
	return w.concise && w.isVietnamese() && !w.usesShortMinutes() && numbersItems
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
		return partNumbers[headingKey] + w.phrase(headingKey)
	}
	return w.phrase(headingKey)
}

// letterMarkers are the letters that label the points of a Vietnamese document.
var letterMarkers = []rune("abcdđeghiklmnopqrstuvxy")

// vietnameseListLetter returns the letter, such as "đ)", that labels the item with the
// given index in a Vietnamese list. It returns "" if the list has only one
// item, or more items than the alphabet has letters.
func vietnameseListLetter(index, itemCount int) string {
	if itemCount < 2 || itemCount > len(letterMarkers) {
		return ""
	}
	return string(letterMarkers[index]) + ")"
}

// hasDelegateList reports whether the attendees are listed in a separate
// document that is attached to the minutes. See [Delegates].
func (w *writer) hasDelegateList() bool {
	conciseConference := w.concise && w.isVietnamese() && !w.settings.Persons
	return (w.meetingType.isCongress || conciseConference) && w.m.Came() > 0 && !w.hasUnlistedMembers()
}

// writeMembersPresent writes the names of the members who attended, or refers
// the reader to an attached list of them.
func (w *writer) writeMembersPresent(names []string) {
	label, isLong := w.membersPresentLabel(), w.listNeedsAnnex(len(names))
	switch {
	case w.hasDelegateList() && (w.meetingType.isCongress || isLong):
		w.writeLabelled(label, "có danh sách kèm theo.")
	case w.hasDelegateList():
		w.writeLabelled(label+" (có danh sách kèm theo)", asSentence(w.joinNames(names)))
	case w.settings.Persons && len(names) > maxListedAttendees:
		w.writeLabelled(label, w.localise(lang.Text{"có danh sách ký tên kèm theo.", "see the attendance sheet."}))
	case isLong:
		title := w.localise(lang.Text{"danh sách đơn vị có mặt", "members present"})
		w.writeLabelled(label, w.addAnnex(attendanceKey, "names", title, func() { w.writeList(names) })+".")
	case w.concise && w.meetingType.isAwardsCouncil && w.m.Came() > 0:
		w.writeLabelled(label, "")
		w.writeNumberedList(names)
	default:
		w.writeNameList(label, names)
	}
}

// firstCountedVoteOnCandidates returns the meeting's first counted vote on an election or
// award, or nil if there is none.
func (w *writer) firstCountedVoteOnCandidates() *meeting.Round {
	for _, r := range w.m.Rounds {
		if isElectionOrAwardWithTally(r) {
			return r
		}
	}
	return nil
}

// putsTellersUnderAgendaItem reports whether Vietnamese minutes name the tellers
// (vote counters) under the agenda item in which they began their work, instead
// of at the top.
func (w *writer) putsTellersUnderAgendaItem() bool {
	hasPlace := w.m.ItemAbout(meeting.Tellers) != "" || w.firstCountedVoteOnCandidates() != nil
	return w.concise && w.isVietnamese() && !w.forReading && hasPlace
}

// withTellerNamesBeforeFirstElection returns entries, the minutes of one agenda
// item, with the names of the tellers (vote counters) inserted before the
// meeting's first election. It returns entries unchanged if that election is
// not among them, or if the minutes name the tellers elsewhere.
func (w *writer) withTellerNamesBeforeFirstElection(item meeting.ID, entries []Entry) []Entry {
	if !w.putsTellersUnderAgendaItem() || w.m.ItemAbout(meeting.Tellers) != "" {
		return entries
	}
	first := w.firstCountedVoteOnCandidates()
	at := slices.IndexFunc(entries, func(e Entry) bool {
		return e.Key == votingRuleEntryKey(first) || e.Key == meeting.VoteKey(first.ID)
	})
	if at < 0 {
		return entries
	}
	tellers := w.newMinutesEntry(tellersKey, entrySource{}, func() { w.writeTellersUnlessNamedIn(item, entries) })
	return slices.Insert(entries, at, withoutEmptyEntries([]Entry{tellers})...)
}

// fillEmptyOpeningItem avoids an empty heading for the customary
// opening of a Vietnamese conference. If the agenda item is that opening and
// ended with nothing recorded, it returns one passage: "The meeting was opened
// and the guests introduced." Otherwise it returns entries unchanged.
func (w *writer) fillEmptyOpeningItem(it *meeting.Item, entries []Entry) []Entry {
	isOpening := it.State() == meeting.ItemDone && name.Equal(it.Name, "Tuyên bố lý do, giới thiệu đại biểu")
	if !isOpening || !w.concise || !w.isVietnamese() || w.forReading {
		return entries
	}
	if len(entries) > 0 || len(w.m.TypedTextsInSection(meeting.ItemSection(it.ID))) > 0 || len(w.m.SubItems(it)) > 0 {
		return entries
	}
	return []Entry{w.newMinutesEntry(meeting.EntryKey("opening/"+it.ID), entrySource{}, func() {
		w.writeParagraph(w.localise(lang.Text{
			"Hội nghị nghe tuyên bố lý do và giới thiệu đại biểu.", "The meeting was opened and the guests introduced.",
		}))
	})}
}

// directingGuestsLabel introduces the guests who gave directions.
const directingGuestsLabel = "Dự và chỉ đạo"

// isListedAsGuestGivingDirections reports whether the minutes list g among the
// senior guests who came to instruct the meeting. A guest qualifies by
// assigning a task, or by speaking under the agenda item for such instructions.
//
// Only concise Vietnamese minutes have this list. It is not used if the
// secretary has chosen her own heading for guests.
func (w *writer) isListedAsGuestGivingDirections(g meeting.Guest) bool {
	hasOwnLabel := w.hasCustomPhrase("minutes.guests") || w.headingForUngroupedGuests() != w.phrase("minutes.guests")
	if !w.concise || !w.isVietnamese() || hasOwnLabel {
		return false
	}
	isGuest := func(typed string) bool {
		p, ok := w.m.FindParticipantByName(typed)
		return ok && p.Person == g.Person
	}
	assigned := func(d *meeting.Directive) bool { return d.Own() && isGuest(d.By) }
	spoke := func(s *meeting.Speech) bool {
		it := w.m.Item(s.Item)
		underDirections := it != nil && it.Part == meeting.Directing && strings.Contains(name.Fold(it.Name), "chỉ đạo")
		return underDirections && s.WasMade() && isGuest(s.Speaker)
	}
	return slices.ContainsFunc(w.m.Directives, assigned) || slices.ContainsFunc(w.m.Speeches, spoke)
}

// minutesRecipients returns the recipients of the minutes. The guests who gave
// directions come first, as superiors to whom the meeting reports. They are not
// added if the secretary has changed the default list.
func (w *writer) minutesRecipients() []string {
	lines := w.recipientLines()
	if !slices.Equal(lines, meeting.DefaultRecipients()) {
		return lines
	}
	var superiors []string
	for _, g := range w.m.GuestsAttending() {
		if w.isListedAsGuestGivingDirections(g) {
			superiors = append(superiors, w.guestListLine(g)+" (để báo cáo)")
		}
	}
	return append(superiors, lines...)
}

// writeRemainingCandidates writes one sentence that lists the candidates for
// the election or award t. It leaves out candidates who withdrew or were ruled
// out.
func (w *writer) writeRemainingCandidates(t *meeting.Title, subject string) {
	var names []string
	for _, n := range t.Nominees {
		if n.Standing == meeting.Eligible || n.TookOtherPost {
			names = append(names, w.nomineeListLine(n, w.chooseByLanguage("", w.nominatorClause(t, n))))
		}
	}
	if len(names) == 0 {
		return
	}
	lead := w.phrase("minutes.nominated", "danh hiệu", subject, "mục đích", w.electionOrAwardPurpose(t),
		"số", w.formatCount(len(names)), "loại", w.nomineeNoun(t))
	list := w.joinNames(names)
	if w.listNeedsAnnex(len(names)) {
		title := w.localise(lang.Text{"danh sách giới thiệu, %s", "nominations, %s"}, subject)
		list = w.addAnnex(nominationsEntryKey(t), "names", title, func() { w.writeList(names) })
	}
	w.writeParagraphf("%s %s", lead, asSentence(list))
}

// isMajorDecision reports whether the decision d is important enough to be listed
// among the conclusions of concise minutes. It must be in force, decide
// something, and concern more than the running of the meeting.
func (w *writer) isMajorDecision(d *meeting.Decision) bool {
	if d.Number == 0 || d.Struck != "" || w.isProcedural(d) {
		return false
	}
	switch r := w.m.Round(d.Round); {
	case r == nil:
		return true
	case r.Title == "":
		return hasPassed(r)
	case w.awardVotesReportedInSameTable(r) != nil && w.m.Task(d.ID) == nil: // the table is the council's conclusion
		return false
	default:
		return len(w.m.Winners(w.m.Title(r.Title))) > 0 || r.Settlement != nil || r.RatesEveryCandidate()
	}
}

// listsOnlyMajorDecisions reports whether the minutes' list of decisions omits
// minor ones, such as procedural or void decisions. Concise minutes omit them,
// unless that list is the only place where decisions appear.
func (w *writer) listsOnlyMajorDecisions() bool { return w.concise && !w.listsDecisionsAtEnd() }

// decisionNumberInMinutes returns the number of d in the list of decisions, or 0 if it is
// not listed.
func (w *writer) decisionNumberInMinutes(d *meeting.Decision) int {
	switch {
	case !w.listsOnlyMajorDecisions():
		return d.Number
	case w.m.HasClosedSession() && w.isMajorDecision(d): // two documents share the numbers
		return d.Number
	}
	if w.decisionNumbers == nil {
		w.decisionNumbers = map[meeting.ID]int{}
		for _, x := range w.m.Decisions {
			if w.isMajorDecision(x) {
				w.decisionNumbers[x.ID] = len(w.decisionNumbers) + 1
			}
		}
	}
	return w.decisionNumbers[d.ID]
}

// isPrintedOnlyInConclusions reports whether the decision d appears only in the
// list of conclusions at the end of the minutes. Concise Vietnamese minutes do
// this for a major decision that was recorded between two agenda items.
// However, if the secretary has reworded the decision, it also stays under the
// first of those items, and the result is false.
func (w *writer) isPrintedOnlyInConclusions(d *meeting.Decision) bool {
	isListed := w.listsOnlyMajorDecisions() && w.isVietnamese() && !w.forReading && w.isMajorDecision(d)
	duringMeeting := d.At.After(w.m.Began()) && (w.m.Adjourned.IsZero() || !d.At.After(w.m.Adjourned))
	covers := func(s meeting.Span) bool { return !d.At.Before(s.From) && (s.To.IsZero() || !d.At.After(s.To)) }
	duringItem := slices.ContainsFunc(w.m.Items, func(it *meeting.Item) bool {
		return slices.ContainsFunc(it.Spans, covers)
	})
	return isListed && duringMeeting && !duringItem && len(w.m.Wording(meeting.DecisionKey(d.ID)).Lines) == 0
}

// isPrintedBeforeFirstAgendaItem reports whether the minutes print the vote r
// above the first agenda item. Only concise Vietnamese minutes do so, and only
// for the vote that adopts the agenda.
//
// Such a vote has to be recorded under the first item, because there is no
// earlier item. If the first item is a report or a discussion, the vote does
// not belong there, so it is printed above.
func (w *writer) isPrintedBeforeFirstAgendaItem(r *meeting.Round) bool {
	it := w.m.Item(r.Item)
	adoptsAgenda := r.About == meeting.OwnAgenda && r.Amends == ""
	if !w.concise || !w.isVietnamese() || it == nil || !adoptsAgenda {
		return false
	}
	opensWithBusiness := (it.Part == meeting.Report || it.Part == meeting.Discussion) &&
		w.m.EarliestStartOfItemOrSubItems(it).Equal(w.m.Began())
	// The category also covers the table of scores.
	return opensWithBusiness && r == w.m.Rounds[0] && strings.Contains(name.Fold(r.Subject), "chương trình")
}

// isPrintedAtEndOfMinutes reports whether the vote r is printed at the end of the
// minutes, after the conclusions. That applies to a vote that approves the
// minutes themselves and has no agenda item of its own.
func (w *writer) isPrintedAtEndOfMinutes(r *meeting.Round) bool {
	it := w.m.Item(w.m.VotedUnder(r))
	hasOwnItem := it != nil && it.Part == meeting.Closing
	approvesMinutes := r.About == meeting.OwnMinutes && r.Amends == ""
	return w.concise && w.isVietnamese() && approvesMinutes && !hasOwnItem
}

// writeNextYearsLeaders writes who will lead the organisation next year, in
// Vietnamese, with a line for each head or deputy.
func (w *writer) writeNextYearsLeaders(h *meeting.Heads) {
	posts, lines := w.m.Info.Head, []string{w.appointeeClause(w.personForDocument(h.Head), w.m.Info.Head)}
	for _, p := range h.Deputies {
		posts, lines = w.m.Info.Head+", "+w.m.Info.Deputy, append(lines,
			w.appointeeClause(w.personForDocument(p), w.m.Info.Deputy))
	}
	w.writeParagraph(w.localise(lang.Text{"Hội nghị nghe công bố %s năm %d:", "Announced as %s for %d:"}, posts,
		h.Year))
	w.writeList(lines)
}

// attachmentNamesForConciseMinutes returns the names of the documents attached
// to concise minutes, such as the table of scores. The attachments hold details
// that the minutes omit. tellersReportCount is the number of vote-counting
// reports.
func (w *writer) attachmentNamesForConciseMinutes(tellersReportCount int) (names []string) {
	if hasScoresToReport(w.m) && !w.m.Info.ListsScoresAsAttachment() {
		names = append(names, w.localise(lang.Text{"bảng điểm", "the table of scores"}))
	}
	switch {
	case tellersReportCount == 1:
		names = append(names, w.localise(lang.Text{"biên bản kiểm phiếu", "the tellers' report"}))
	case tellersReportCount > 1:
		names = append(names, w.localise(lang.Text{"các biên bản kiểm phiếu", "the tellers' reports"}))
	}
	if w.m.Signed() > 0 && strings.TrimSpace(w.m.Info.Pledge) != "" {
		year := strconv.Itoa(w.m.Info.Year + 1)
		names = append(names, w.localise(lang.Text{"bản giao ước thi đua năm %s", "the pledge for %s"}, year))
	}
	return names
}

// hasScoresToReport reports whether the members of m have been given scores,
// and an agenda item about those scores has been started.
func hasScoresToReport(m *meeting.Meeting) bool {
	return m.ItemAbout(meeting.Scores) != "" && len(m.Ranking()) > 0
}

// MinutesNeedScoreTableAttached reports whether the minutes of m refer to the
// table of scores as an attachment, so that it must be printed with them.
func MinutesNeedScoreTableAttached(m *meeting.Meeting) bool {
	return m.MinutesStyle() == meeting.ConciseMinutes && hasScoresToReport(m.Public())
}

// IsDelegateListAttachedToMinutes reports whether the minutes of m refer to the
// list of delegates as an attachment, so that it must be printed with them.
func IsDelegateListAttachedToMinutes(m *meeting.Meeting) bool {
	return newMinutesWriter(m, m.MinutesStyle()).hasDelegateList()
}
