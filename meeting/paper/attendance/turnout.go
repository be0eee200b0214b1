package attendance

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// IsMembershipSizeUnknown reports whether the total number of members is
// unknown, because the secretary gave neither that number nor a member list that
// is known to be full.
func (w *Writer) IsMembershipSizeUnknown() bool {
	noList := len(w.M.Units) == 0 && !w.HasUnlistedMembers()
	return noList || w.M.MemberListMayOmitAbsentees() || w.IsOnlyProposed(meeting.DefaultMembership)
}

// LacksTotal reports whether documents must leave out the total number of members.
func (w *Writer) LacksTotal() bool { return w.IsMembershipSizeUnknown() && !w.M.HasListedTotal() }

// IsNumberPresentUnstated reports whether nobody is recorded as present only because
// the attendance was never entered. Documents must not give it as zero.
func (w *Writer) IsNumberPresentUnstated() bool {
	isCounted := w.hasTypedCount() || slices.ContainsFunc(w.M.HeadCounts, meeting.TimedHeadCount.ReplacesRollCall)
	if w.M.Came() > 0 || isCounted {
		return false
	}
	listsWholeMembership := !w.IsMembershipSizeUnknown() && !w.M.HasOpenAgenda() && !w.M.HasPartialMemberList()
	return !listsWholeMembership || w.M.Counted(meeting.Unmarked) > 0
}

// HasUnlistedMembers reports whether there may be members who are not on the
// member list. It returns true if the secretary entered the total number of
// members, or entered the attendance as a number instead of marking each name.
func (w *Writer) HasUnlistedMembers() bool {
	return w.M.HeadCount().ReplacesRollCall() || w.M.HeadCount().Members > 0
}

// hasTypedCount reports whether a line of a page counts more people than it names.
func (w *Writer) hasTypedCount() bool {
	return w.M.PrintsAsTyped() && w.M.Turnout().Present > w.M.Came()
}

// OverallTurnout returns the number of members with a vote who attended at any time,
// and the size of the membership.
func (w *Writer) OverallTurnout() meeting.Turnout {
	voters := w.M.WithVotersOnly()
	if !w.HasUnlistedMembers() && !w.hasTypedCount() {
		unknown := meeting.UnknownFigures{Members: w.LacksTotal()}
		unknown.Present = w.M.PrintsAsTyped() && w.M.Turnout().Unknown.Present
		return meeting.Turnout{Members: len(voters.Units), Present: voters.Came(), Unknown: unknown}
	}
	t := w.M.Turnout()
	t.Present = max(t.Present, voters.Came())
	for _, c := range w.M.HeadCounts { // some may have left since
		t.Present = max(t.Present, c.Present)
	}
	t.Members = max(t.Members, t.Present)
	return t
}

// DescribeTurnout returns a phrase such as "35 of 48 members", or "35 members"
// if the total is unknown. If the number present is unknown, it refers to the
// sign-in sheet instead.
func (w *Writer) DescribeTurnout(t meeting.Turnout) string {
	return w.fillInTurnout(lang.Same("%s"), t)
}

// fillInTurnout returns format with the turnout t, as "35/48" in Vietnamese and with any
// [Writer.VotersRemark].
func (w *Writer) fillInTurnout(format lang.Text, t meeting.Turnout) string {
	figures := w.formatTurnout(t, lang.Text{"%s/%s đơn vị", "%s of %s member(s)"})
	if !t.Unknown.Present {
		figures += w.VotersRemark()
	}
	return w.Localise(format, figures)
}

// VotersRemark returns the words that mark a number of members as a number of voters, after a space.
// It returns "" if every member has a vote. It does so in English too, where no document counts a
// person without a vote as a member.
func (w *Writer) VotersRemark() string {
	lacksVote := func(u *meeting.Unit) bool { return !w.M.HasVote(u) }
	if !w.IsVietnamese() || !slices.ContainsFunc(w.M.Units, lacksVote) {
		return ""
	}
	return " có quyền biểu quyết"
}

// VotersLabel returns the label of the numbers of voters in a tellers' report.
func (w *Writer) VotersLabel() string {
	if w.HasCustomPhrase("count.units") {
		return w.Phrase("count.units")
	}
	return w.Phrase("count.units") + w.VotersRemark()
}

// formatTurnout returns the known figures of t. If both are known, it uses the format outOfTotal.
func (w *Writer) formatTurnout(t meeting.Turnout, outOfTotal lang.Text) string {
	switch {
	case t.Unknown.Present && w.lacksSignInSheet():
		return w.Localise(lang.Text{"không đếm số người", "not counted"})
	case t.Unknown.Present:
		return w.Localise(lang.Text{"theo danh sách ký tên", "as on the sign-in sheet"})
	case t.Unknown.Members:
		return w.FormatMemberCount(t.Present)
	}
	return w.Localise(outOfTotal, w.FormatCount(t.Present), w.FormatCount(t.Members))
}

// lacksSignInSheet reports whether the meeting is a page that mentions no sign-in sheet.
// Only there can the number present be unknown without one.
func (w *Writer) lacksSignInSheet() bool {
	return w.M.PrintsAsTyped() &&
		!slices.ContainsFunc(w.M.HeadCounts, func(h meeting.TimedHeadCount) bool { return h.Sheet })
}

// TurnoutSentence returns a sentence such as "35 of 48 members attended." It
// leaves out the total if that is unknown. If the number present is unknown, it
// refers to the sign-in sheet instead, or returns "" if there is none.
func (w *Writer) TurnoutSentence(t meeting.Turnout) string {
	if t.Unknown.Present && w.lacksSignInSheet() {
		return ""
	}
	if t.Unknown.Present {
		return w.Localise(lang.Text{"Số có mặt theo danh sách ký tên.", "Attendance was as on the sign-in sheet."})
	}
	return w.fillInTurnout(lang.Text{"Có mặt %s.", "%s attended."}, t)
}

// DescribeOtherVoters returns sentences that say how those who voted differ from
// the total of members who attended: some missed one of the given votes, or absent
// members were represented. They are for a document that gives only that total.
// Each sentence starts with a space.
func (w *Writer) DescribeOtherVoters(votes []*meeting.Round) string {
	text := w.MissedAnyVoteSentence(votes)
	if represented := w.AbsenteesCountedInQuorumSentence(w.M.QuorumAt(w.RollCallTime(), "")); represented != "" {
		text += w.Localise(lang.Text{" Khi điểm danh: %s", " At the roll call: %s"},
			prose.LowerFirst(strings.TrimSpace(represented)))
	}
	return text + w.CountedByHoldingSentence()
}

// JoinedLaterSentence returns a sentence that counts the voting members whom
// TurnoutAtRollCall leaves out because they joined later. The result starts
// with a space, or is empty if there are none.
func (w *Writer) JoinedLaterSentence() string {
	joined := len(w.VotersWhoJoinedLater())
	if joined == 0 {
		return ""
	}
	return w.Localise(lang.Text{
		" Có thêm %s đơn vị được bổ sung sau khi điểm danh.", " %s more member(s) joined after the roll call.",
	}, w.FormatCount(joined))
}

// LateMembersSentence names the members who joined after the roll call and are
// counted in the vote r. That explains why the vote's total is higher. The
// result starts with a space, or is empty if there are none.
func (w *Writer) LateMembersSentence(r *meeting.Round) string {
	var names []string
	for _, u := range w.M.Units {
		if w.joinedAfterRollCall(u) && (!u.Joined.At.After(r.Opened) || slices.Contains(r.Electorate, u.ID)) {
			names = append(names, w.NameWithRemarks(u, u.Name, w.MembershipRemark(u.Joined)))
		}
	}
	if names == nil {
		return ""
	}
	format := lang.Text{
		" Đã tính %s đơn vị bổ sung sau khi điểm danh: %s.", " This includes %s who joined after the roll call: %s.",
	}
	return w.Localise(format, w.FormatCount(len(names)), w.JoinNames(names))
}
