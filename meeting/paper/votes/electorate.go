package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// attendanceAtVoteSentences returns how many members there were when r opened, how many were
// present, and who did not take part. Concise minutes have only the facts that bear on the
// result. It returns "" if the note on a combined ballot paper has already said so.
func (w *Writer) attendanceAtVoteSentences(r *meeting.Round) string {
	text, a := "", w.attendance
	switch {
	case w.hasDescribedCombinedPaper(r):
		return ""
	case r.Stated != nil: // there may have been no vote to attend
	case w.style() == conciseMinutes || w.ForReading:
		text = w.describeAttendanceAffectingVote(r)
	case a.UnknownAt(r).Any():
		text = a.NumberPresentAtVoteSentence(r) + a.DescribeProxyTurnoutAndQuorum(r)
	default:
		text = w.electorateSentence(r) + a.DescribeProxyTurnoutAndQuorum(r) + a.MissedVoteSentences(r)
	}
	return text + w.recusedMembersSentence(r)
}

// recusedMembersSentence names the members whom r excludes for an interest. English minutes give
// their titles, as in "Not counted: Cllr Cy Marsh".
func (w *Writer) recusedMembersSentence(r *meeting.Round) string {
	if w.Settings.Persons {
		return w.attendance.RecusedMembersSentence(r, w.called)
	}
	return w.attendance.RecusedMembersSentence(r, func(listed string) string { return listed })
}

// attendanceBeforeResult returns the attendance at the motion r, which precedes a Vietnamese result.
func (w *Writer) attendanceBeforeResult(r *meeting.Round) string {
	if !w.IsVietnamese() {
		return ""
	}
	return w.attendanceAtVoteSentences(r)
}

// attendanceAfterResult returns the time and attendance of the motion r, which follow an English result.
func (w *Writer) attendanceAfterResult(r *meeting.Round) string {
	if w.IsVietnamese() {
		return ""
	}
	text, at := w.attendanceAtVoteSentences(r), attendance.VoteTime(r)
	if w.ForReading || w.Concise || !hasRule(r) || !w.IsTimeOfDayKnown(at) {
		return text
	}
	if counts, ok := strings.CutPrefix(text, "Present: "); ok {
		return "Present at " + w.FormatTime(at) + ": " + counts
	}
	return "Vote at " + w.FormatTime(at) + ". " + text
}

// electorateSentence returns the phrase that counts the members at the vote r. If some members have
// no vote, it says that it counts the others.
func (w *Writer) electorateSentence(r *meeting.Round) string {
	members := w.FormatCount(attendance.TotalMembers(r))
	if !w.HasCustomPhrase("votes.electorate", "votes.electorate-written") {
		members += w.attendance.VotersRemark()
	}
	return w.electoratePhrase(r, members)
}

// electoratePhrase returns the phrase for the attendance at the vote r, with the given total of members.
func (w *Writer) electoratePhrase(r *meeting.Round, members string) string {
	present := w.FormatCount(r.Present)
	method, submitted := w.localise(terms.NounForVotingMethod(r.Method)), lang.Text{"ý kiến", "votes"}
	if r.Written == 0 || r.Proxies > 0 { // see DescribeProxyTurnoutAndQuorum
		return w.Phrase("votes.electorate", "thành viên", members, "cách biểu quyết", method, "có mặt", present)
	}
	if r.Method.Secret() {
		submitted = lang.Text{"phiếu", "papers"}
	}
	return w.Phrase("votes.electorate-written", "thành viên", members, "cách biểu quyết", method, "có mặt", present,
		"hình thức", w.localise(submitted), "số gửi", w.FormatCount(r.Written), "tham gia", w.FormatCount(r.Voters()))
}

// describeAttendanceAffectingVote returns notes on a missing quorum, votes in writing, and
// absences that could have changed the result of the vote r.
func (w *Writer) describeAttendanceAffectingVote(r *meeting.Round) (text string) {
	if !w.MeetingType.IsStaffMeeting && w.attendance.LackedQuorumAt(r) {
		text = w.localise(lang.Text{
			"Khi biểu quyết có mặt %s/%s đơn vị, chưa đủ điều kiện tiến hành.",
			"There was no quorum: %s of %s member(s) attended the vote.",
		}, w.FormatCount(r.Present), w.FormatCount(r.Members))
	}
	if r.Written > 0 {
		text += w.localise(lang.Text{
			" Có %s đơn vị vắng mặt gửi ý kiến bằng văn bản.", " %s absent member(s) voted in writing.",
		}, w.FormatCount(r.Written))
	}
	text += w.attendance.VotesCastAndQuorumNeededSentence(r)
	if extraVotersCouldChangeResult(r, w.attendance.VotersWhoCame()-r.Present-len(r.Interested)) {
		text += w.attendance.MissedVoteSentences(r)
	}
	return text
}

// extraVotersCouldChangeResult reports whether the result of the vote r could
// have been different if the given number of additional members had voted. It
// returns false if the votes were not counted.
func extraVotersCouldChangeResult(r *meeting.Round, voters int) bool {
	if voters <= 0 || r.Uncounted() {
		return false
	}
	// One voter may hold any number of votes, or decide a level or an exclusion.
	if r.Rule.Weighted || !ballot.UsesMajority(r.Rule) {
		return true
	}
	results := r.Verdict.Names
	return slices.ContainsFunc(results, func(n tally.NameResult) bool {
		if !n.Passes {
			return n.Agree+voters >= n.Needed
		}
		isCaughtBy := func(other tally.NameResult) bool { return !other.Elected && other.Agree+voters >= n.Agree }
		fallsShort := r.Rule.Base != tally.Members &&
			int64(n.Agree)*r.Rule.Threshold.Den <= int64(n.Base+voters)*r.Rule.Threshold.Num
		return fallsShort || (!r.IsMotion() && n.Elected && slices.ContainsFunc(results, isCaughtBy))
	})
}
