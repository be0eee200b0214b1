package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// writeAttendanceCount writes how many of the members at the roll call
// attended. It writes nothing if the attendance was never entered.
func (w *writer) writeAttendanceCount() {
	if turnout := w.turnoutSentence(w.attendance.TurnoutAtRollCall()); turnout != "" {
		w.WriteParagraph(turnout + w.attendance.DescribeOtherVoters(w.M.Rounds) + w.attendance.JoinedLaterSentence())
	}
}

// writeMembers lists the members at the roll call, followed by those who joined
// after it.
func (w *writer) writeMembers() {
	atRollCall := w.fork(w.attendance.MeetingAtRollCall())
	if w.concise {
		voters := w.M.WithVotersOnly()
		atRollCall.nonVoters = meeting.Turnout{
			Members: len(w.M.Units) - len(voters.Units), Present: w.M.Came() - voters.Came(),
		}
	}
	atRollCall.writeMembersByStatus()
	w.WriteBlocks(atRollCall.Body...)
	w.annexes = atRollCall.annexes
	var joined []string
	for _, u := range w.attendance.VotersWhoJoinedLater() {
		joined = append(joined, w.attendanceListLine(u))
	}
	if len(joined) > 0 {
		w.writeNameList(w.Localise(lang.Text{"Bổ sung tại Hội nghị", "Joined during the meeting"}), joined)
		if w.MeetingType.IsCongress { // match the totals in the congress's other documents
			format := lang.Text{
				"Tính cả số bổ sung, có mặt %s trên %s đơn vị.", "With them, %s of %s member(s) attended.",
			}
			t := w.attendance.OverallTurnout()
			w.WriteParagraph(w.Localise(format, w.FormatCount(t.Present), w.FormatCount(t.Members)))
		}
	}
	w.writeMembersWithoutVote()
	w.WriteParagraph(w.attendance.CountedByHoldingSentence())
}

// memberName returns the name of u for the start of a sentence.
func (w *writer) memberName(u *meeting.Unit) string {
	if w.Settings.Persons {
		return prose.UpperFirst(w.PersonWithoutOrganisation(u.Sent()).Called())
	}
	return u.Name
}

// minutesEntriesForMembershipChanges returns the entries for the members who
// joined or resigned during an agenda item, and for changes to the quorum rule.
func (w *writer) minutesEntriesForMembershipChanges(item meeting.ID) (entries []Entry) {
	previous := ""
	addEntry := func(key meeting.EntryKey, c meeting.Membership, change string) {
		text, q := "", w.attendance.QuorumAt(c.At, "")
		if change != "" {
			text = w.SentenceWithReason(change, c.Reason)
		}
		// A quorum that is a fixed number does not depend on the membership.
		isShare := q.IsSimpleCountOfMembers() && w.M.QuorumRuleAt(c.At).Share.Num > 0
		if !w.MeetingType.IsStaffMeeting && isShare && w.attendance.MayStateQuorumFigure() {
			format := lang.Text{
				" Từ đó có %s đơn vị, cần có mặt %s để tiến hành.", " With %s member(s), the quorum was then %s.",
			}
			text += w.Localise(format, w.FormatCount(q.Members), w.FormatCount(q.Needed))
		}
		if text != "" && (change != "" || text != previous) {
			entries = append(entries, w.newParagraphEntry(key, c.At, strings.TrimSpace(text)))
		}
		previous = text
	}

	for _, u := range w.M.Units {
		for _, c := range []*meeting.Membership{u.Joined, u.Resigned} {
			if c == nil || c.Item != item {
				continue
			}
			key := meeting.EntryKey(string(c.How) + "/" + string(u.ID))
			change := w.FormatTextWithTimeIfKnown(attendance.MembershipTexts[c.How].Sentence, c.At, w.memberName(u))
			if c.How == meeting.CoOpted && w.isNamedByCoOption(u, item) && !w.isTypedOver(key) {
				change = ""
			}
			addEntry(key, *c, change)
		}
	}

	for i, c := range w.M.QuorumChanges {
		if c.Item == item {
			format := prose.TimedText{
				Timed: lang.Text{
					"Lúc %[3]s, điều kiện tiến hành được đổi từ “%[1]s” thành “%[2]s”",
					"At %[3]s the quorum was changed from “%[1]s” to “%[2]s”",
				},
				Untimed: lang.Text{
					"Điều kiện tiến hành được đổi từ “%s” thành “%s”", "The quorum was changed from “%s” to “%s”",
				},
			}
			addEntry(entryKeyWithIndex(entrykey.QuorumChange, i), meeting.Membership{At: c.At, Reason: c.Reason},
				w.FormatTextWithTimeIfKnown(format, c.At, w.describeQuorumRule(c.Was), w.describeQuorumRule(c.Now)))
		}
	}
	return entries
}

// isNamedByCoOption reports whether the result of an election under the item already says that u was co-opted.
func (w *writer) isNamedByCoOption(u *meeting.Unit, item meeting.ID) bool {
	return name.HasPhrase(name.Letters, strings.Join(w.M.CoOptedUnder(item), ", "), u.Name)
}

// minutesEntriesForDeclaredInterests returns an entry for each conflict of
// interest that a member declared in an agenda item. Each sorts before the
// votes that it affects, and the last one states the remaining quorum.
func (w *writer) minutesEntriesForDeclaredInterests(item meeting.ID) (entries []Entry) {
	declared := slices.DeleteFunc(slices.Clone(w.M.Interests), func(i *meeting.Interest) bool { return i.Item != item })
	slices.SortStableFunc(declared, func(a, b *meeting.Interest) int { return a.At.Compare(b.At) })

	for n, i := range declared {
		entryTime, quorumTime, hasVoted := i.At, i.At, false
		if spans := w.M.Item(item).Spans; len(spans) > 0 && spans[0].From.After(quorumTime) {
			quorumTime = spans[0].From
		}
		for _, r := range slices.Backward(w.M.Rounds) {
			overlaps := r.Opened.Before(entryTime) && (r.Ended.IsZero() || !r.Ended.Before(i.At))
			if r.Item == item && overlaps && slices.Contains(r.Interested, i.Unit) {
				entryTime = r.Opened
			}
			if r.Item == item && r.State == meeting.Declared && slices.Contains(r.Electorate, i.Unit) {
				hasVoted = true
			}
		}

		text := w.declaredInterestSentence(i, hasVoted)
		if (n == len(declared)-1 || !i.Until.IsZero()) && !w.MeetingType.IsStaffMeeting {
			q := w.attendance.QuorumAt(quorumTime, item)
			text += " " + w.remainingQuorumSentence(q)
			if !q.IsKnownNotMet() && i.Until.IsZero() && w.endedWithoutQuorumOfAll(w.M.Item(item)) {
				text = strings.TrimSpace(text) + w.Localise(lang.Text{
					" Sau đó, số còn lại không đủ điều kiện để biểu quyết.", " Later, no quorum remained for a vote.",
				})
			}
		}
		key := entryKeyWithIndex(entrykey.Interest, slices.Index(w.M.Interests, i))
		entries = append(entries, w.newParagraphEntry(key, entryTime, text))

		if !i.Until.IsZero() {
			again := w.FormatTextWithTimeIfKnown(prose.TimedText{
				Timed:   lang.Text{"%s tham gia biểu quyết trở lại từ %s.", "%s took part again from %s."},
				Untimed: lang.Text{"%s tham gia biểu quyết trở lại.", "%s took part again."},
			}, i.Until, w.memberName(w.M.Unit(i.Unit)))
			entries = append(entries, w.newParagraphEntry(key+"/end", i.Until, again))
		}
	}
	return entries
}

// declaredInterestSentence returns the sentence that records a member's
// conflict of interest. hasVoted is true if the member had already voted under
// that agenda item.
func (w *writer) declaredInterestSentence(i *meeting.Interest, hasVoted bool) string {
	text := w.Localise(lang.Text{"%s báo cáo có lợi ích liên quan", "%s declared an interest"},
		w.memberName(w.M.Unit(i.Unit)))
	if nature := prose.AsClause(i.Nature); nature != "" {
		text += " (" + nature + ")"
	}
	if i.Leaves {
		text += w.Localise(lang.Text{", rời phòng họp", ", left the room"})
	}
	return text + w.Localise(w.effectOfInterest(i, hasVoted))
}

// effectOfInterest returns the end of the sentence about the declared interest i.
// It says that the member took no part in the item only if they left the room, and
// the record has no speech or motion of theirs.
func (w *writer) effectOfInterest(i *meeting.Interest, hasVoted bool) lang.Text {
	var missedPoll, isProxy bool
	for _, r := range w.M.Rounds {
		missedPoll = missedPoll || leftBeforePoll(r, i)
		isProxy = isProxy || (r.Item == i.Item && attendance.VotesOnlyAsProxy(r, i.Unit))
	}

	switch mayHaveSpoken := !i.Leaves || w.spokeOrMoved(i); {
	case missedPoll && isProxy:
		return lang.Text{
			" và chỉ được %s thay người ủy quyền, nhưng đã được tính trong lần giơ tay trước đó.",
			" and could vote in the %s only as a proxy, but had been counted in the show of hands before it.",
		}.With(terms.PollName)
	case missedPoll:
		return lang.Text{
			" và không tham gia %s, nhưng đã được tính trong lần giơ tay trước đó.",
			" and took no part in the %s, but had been counted in the show of hands before it.",
		}.With(terms.PollName)
	case isProxy:
		return lang.Text{
			" và sau đó chỉ được biểu quyết nội dung này thay người ủy quyền.",
			" and could then vote on this item only as a proxy.",
		}
	case !i.Until.IsZero():
		return lang.Text{" và không tham gia biểu quyết việc sau đây.", " and did not vote on the following business."}
	case hasVoted && mayHaveSpoken:
		return lang.Text{" và không tham gia biểu quyết tiếp về nội dung này.", " and did not vote again on this item."}
	case hasVoted:
		return lang.Text{
			" và không tham gia biểu quyết tiếp về nội dung này.", " and took no further part in this item.",
		}
	case mayHaveSpoken:
		return lang.Text{" và không tham gia biểu quyết nội dung này.", " and did not vote on this item."}
	}
	return lang.Text{" và không tham gia biểu quyết nội dung này.", " and took no part in this item."}
}

// spokeOrMoved reports whether the member with the interest i made a speech, or moved
// or seconded a motion, under its agenda item.
func (w *writer) spokeOrMoved(i *meeting.Interest) bool {
	member := w.M.Unit(i.Unit).Name
	spoke := func(s *meeting.Speech) bool { return s.Unit == i.Unit }
	moved := func(r *meeting.Round) bool {
		return r.Item == i.Item && (name.Equal(r.Mover, member) || name.Equal(r.Seconder, member))
	}
	return slices.ContainsFunc(w.speechesDuringItem(i.Item), spoke) || slices.ContainsFunc(w.M.Rounds, moved)
}

// leftBeforePoll reports whether the member with the interest i was a voter in the
// show of hands that the poll r replaced, and was then left out of the poll.
func leftBeforePoll(r *meeting.Round, i *meeting.Interest) bool {
	if r.Item != i.Item || r.Demand == nil || r.Demand.Hands == nil || !slices.Contains(r.Interested, i.Unit) {
		return false
	}
	return slices.Contains(r.Demand.Hands.Electorate, i.Unit) || r.Demand.Hands.ProxyOrPostalMethodOf(i.Unit) != ""
}

// remainingQuorumSentence returns a sentence stating whether a quorum remained
// without the members who declared an interest.
func (w *writer) remainingQuorumSentence(q meeting.Quorum) string {
	switch {
	case q.IsSimpleCountOfMembers():
	case q.HasInterested && q.IsKnownNotMet():
		return w.Localise(lang.Text{"Số còn lại không đủ điều kiện để biểu quyết.", "No quorum remained for a vote."})
	default:
		return w.quorumSentences(q)
	}

	format := lang.Text{
		"Có mặt %s trên %s đơn vị còn lại, đủ điều kiện tiến hành.", "A quorum remained: %s of the other %s member(s).",
	}
	switch {
	case q.HasInterested:
		format = lang.Text{
			"Chỉ còn %s trên %s đơn vị được tham gia, không đủ điều kiện để biểu quyết.",
			"No quorum remained for a vote: only %s of the %s member(s) could take part.",
		}
	case !q.Met:
		format = lang.Text{
			"Có mặt %s trên %s đơn vị còn lại, chưa đủ điều kiện tiến hành.",
			"No quorum remained: %s of the other %s member(s).",
		}
	}
	return w.Localise(format, w.FormatCount(q.Present), w.FormatCount(q.Members))
}

// endedWithoutQuorumOfAll reports whether the item lacked a quorum at its end, or lacks one now, only because the
// members with an interest count in the total. The passages on attendance do not report that.
func (w *writer) endedWithoutQuorumOfAll(it *meeting.Item) bool {
	if len(it.Spans) == 0 {
		return false
	}

	end := it.Spans[len(it.Spans)-1].To
	if end.IsZero() {
		end = attendance.DistantFuture
	}
	q := w.attendance.QuorumAt(end, it.ID)
	return q.HasInterested && q.IsKnownNotMet()
}

// writeMembersPresent writes the names of the members who attended. If they are too many,
// English minutes refer to a list. Vietnamese ones give only their number, unless the secretary
// has chosen to attach the lists.
func (w *writer) writeMembersPresent(names []string) {
	label, isLong := w.membersPresentLabel(), w.isTooLongForHead(len(names))
	reference := w.Localise(lang.Text{"xem Phụ lục", "see the annex"})
	// The annex stays if the secretary has edited it, or has reworded a passage that referred to it.
	keepsAnnex := w.WasRewordedFrom(entrykey.Attendance, reference) ||
		w.isTypedOver(entrykey.Annex+"/"+entrykey.Attendance+"/names")
	asksForList := w.M.Footing(meeting.DefaultAttachments, "") == meeting.Confirmed && !w.hasDelegateList()

	switch {
	case w.hasDelegateList() && !w.concise:
		w.WriteLabelled(label, "có danh sách kèm theo.")
	case isLong && w.IsVietnamese() && !keepsAnnex && !asksForList:
		w.WriteBlocks(document.Paragraph{Runs: []document.Run{{Text: label + ".", Bold: true}}})
	case w.Settings.Persons && len(names) > MaxListedAttendees && w.attachesOwnDocuments():
		w.WriteLabelled(label, w.Localise(lang.Text{"có danh sách ký tên kèm theo.", "see the attendance sheet."}))
	case isLong:
		title := w.Localise(lang.Text{"danh sách đơn vị có mặt", "members present"})
		w.WriteLabelled(label, w.AddAnnex(entrykey.Attendance, "names", title, func() { w.WriteList(names) })+".")
	case w.concise && w.MeetingType.IsAwardsCouncil && w.M.Came() > 0:
		w.WriteLabelled(label, "")
		w.WriteNumberedList(names)
	default:
		w.writeNameList(label, names)
	}
}

// maxEnglishNamesInHead is the largest number of attendees whom concise English minutes name in
// their text. Unlike a Vietnamese name, an English one seldom comes with an office.
const maxEnglishNamesInHead = 40

// isTooLongForHead reports whether the head of concise minutes cannot name so many members.
func (w *writer) isTooLongForHead(count int) bool {
	return w.ListNeedsAnnex(count) && (w.IsVietnamese() || count > maxEnglishNamesInHead)
}

// namesAttendeesInHead reports whether the head of the minutes names the members who attended.
func (w *writer) namesAttendeesInHead() bool {
	return w.hasRoomForAttendees() && !w.forReading && !w.M.Wording(entrykey.Attendance).Omit
}

// hasRoomForAttendees reports whether the members who attended are few enough to name in the head.
func (w *writer) hasRoomForAttendees() bool {
	return !w.isTooLongForHead(w.M.Came()) && w.M.Came() <= MaxListedAttendees
}

// addAttendanceIfEmpty adds a sentence to s if it is a finished item for attendance, under which
// the minutes would print nothing. English minutes do not repeat the turnout that their head states.
func (w *writer) addAttendanceIfEmpty(s *Section) {
	it := s.Item
	isTaken := it.Type == meeting.RollCall && it.State() == meeting.ItemDone && !w.omitsConfidentialItem(it)
	if !isTaken || w.M.PrintsAsTyped() || w.isPassedProposal(it) {
		return
	}
	key := meeting.EntryKey(entrykey.RollCall + "/turnout/" + it.ID)
	hasContent := s.needsHeading() || w.M.HasTypedText(it) || len(w.M.SubItems(it)) > 0
	turnout, isInHead := w.turnoutUnderAttendanceItem()
	repeats := w.repeatsQuorum(entrykey.RollCallResult) || (isInHead && !w.IsVietnamese())
	if (!hasContent && !repeats) || w.isTypedOver(key) {
		write := func() { w.WriteParagraph(turnout) }
		s.Entries = append(s.Entries, w.newMinutesEntry(key, entrySource{placement: placeFixed}, write))
	}
}

// turnoutUnderAttendanceItem returns the sentence with the turnout when attendance was taken. It leaves
// out those who came later, and then says "present", because they attended too. isInHead is true if nobody did.
func (w *writer) turnoutUnderAttendanceItem() (sentence string, isInHead bool) {
	t := w.attendance.TurnoutAtRollCall()
	if opening, isRecounted := w.openingCount(); isRecounted {
		first := w.turnoutOfOpening(opening)
		t.Members, t.Unknown = first.Members, first.Unknown
	}

	then := w.attendanceChangesSinceRollCall()[0].present
	if first := slices.IndexFunc(w.M.HeadCounts, meeting.TimedHeadCount.ReplacesRollCall); first >= 0 {
		then = cmp.Or(w.M.HeadCounts[first].Present, t.Present) // a sign-in sheet may have no number
	}
	if t.Unknown.Present || then >= t.Present {
		return w.turnoutSentence(t), true
	}
	t.Present = then
	return w.Localise(lang.Text{"Khi điểm danh, có mặt %s.", "Present at this point: %s."},
		w.attendance.DescribeTurnout(t)), false
}

// turnoutSentence returns the sentence with the turnout t, or "" if nobody said how many attended.
func (w *writer) turnoutSentence(t meeting.Turnout) string {
	if w.attendance.IsNumberPresentUnstated() {
		return ""
	}
	return w.attendance.TurnoutSentence(t)
}

// attendeeForDocument returns the person who attends for the member u, with the
// organisation's preferred honorific.
func (w *writer) attendeeForDocument(u *meeting.Unit) meeting.Person {
	return w.M.PersonAsNamedInDocuments(u.Participant())
}
