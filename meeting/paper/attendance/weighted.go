package attendance

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// This file has the sentences on attendance for a meeting whose members have
// different numbers of votes.

// votesGivenToProxyRemark returns a remark such as " (40 of 100 votes)" if a
// member gave the proxy h only some of their votes. Otherwise it returns "".
func (w *Writer) votesGivenToProxyRemark(h meeting.Holding) string {
	principal := w.M.Unit(h.Principal.Unit)
	if h.Part == 0 || principal == nil {
		return ""
	}
	return w.Localise(lang.Text{" (%s trong %s phiếu)", " (%s of %s votes)"},
		w.FormatVotes(w.M.Weighting.VotesFor(h.Part)), w.FormatVotes(w.M.VotesOf(principal)))
}

// WeightedAttendanceSentences returns the sentences that report attendance for
// the quorum q when members have unequal votes. The first gives the number of
// members attending. The second gives their votes, as in "They held 600 of the
// 1,000 votes (60%)." The result ends with a space.
func (w *Writer) WeightedAttendanceSentences(q meeting.Quorum) string {
	attending := q.Present + int(q.Represented)
	shareOfMembers, shareOfVotes := q.Shares()
	members := w.Localise(lang.Text{"%s/%s đơn vị (%s)", "%s of %s member(s) (%s)"},
		w.FormatCount(attending), w.FormatCount(q.Members), shareOfMembers.Format(w.Lang()))
	listed, _ := w.M.SumStakesOfListedMembers()
	if listed < w.M.Weighting.Total || q.Unknown.Members || q.Members == 0 {
		members = w.FormatMemberCount(attending) // the list is partial
	}

	text := w.Localise(lang.Text{"Tham dự: %s. ", "Attending: %s. "}, members)
	if q.Represented > 0 {
		format := lang.Text{
			"Tham dự trực tiếp và theo ủy quyền: %s, trong đó %s đơn vị ủy quyền. ",
			"Attending in person or by proxy: %s, %s of them by proxy. ",
		}
		if q.Basis == meeting.WithPost && w.M.CountAbsentMembersVotingBy(meeting.ByPost) > 0 {
			format = lang.Text{
				"Tham dự: %s, trong đó %s đơn vị ủy quyền hoặc gửi phiếu. ",
				"Taking part: %s, %s of them by post or proxy. ",
			}
		}
		text = w.Localise(format, members, w.FormatCount(int(q.Represented)))
	}

	if q.Votes.All == 0 {
		return text
	}
	if w.IsOnlyProposed(meeting.DefaultMembership) {
		return text + w.Localise(lang.Text{"Số phiếu biểu quyết dự họp: %s. ", "They held %s vote(s). "},
			w.FormatVotes(q.Votes.CountedTowardsQuorum()))
	}

	format := lang.Text{"Số phiếu biểu quyết dự họp: %s trên %s (%s). ", "They held %s of the %s votes (%s). "}
	if w.M.Weighting.Measure == meeting.Shares {
		format = lang.Text{
			"Số cổ phần dự họp: %s trên %s cổ phần có quyền biểu quyết (%s). ",
			"They held %s of the %s voting shares (%s). ",
		}
	}
	return text + w.Localise(format, w.FormatVotes(q.Votes.CountedTowardsQuorum()), w.FormatVotes(q.Votes.All),
		shareOfVotes.Format(w.Lang()))
}

// RoundingOfSharesToVotesSentence returns a sentence that says how members'
// shares or floor areas are rounded to give their votes. The sentence starts
// with a space. The result is "" if nothing is rounded.
func (w *Writer) RoundingOfSharesToVotesSentence() string {
	if !w.RoundsAnyStake() {
		return ""
	}
	return " " + w.Localise(w.M.Weighting.RoundingSentence())
}

// mayCountOnePersonTwice reports whether votes follow holdings, such as flats, and one
// name is on several of them. The record does not say whether that is one owner or
// several namesakes, so documents count holdings and never merge them.
func (w *Writer) mayCountOnePersonTwice() bool {
	if !w.M.IsWeighted() || !w.Settings.Persons {
		return false
	}
	seen := map[string]bool{}
	for _, u := range w.M.Units {
		if u.Name == name.Bare(u.Name) { // a shared name always has a qualifier
			continue
		}
		key := name.Fold(name.Bare(u.Name))
		if seen[key] {
			return true
		}
		seen[key] = true
	}
	return false
}

// CountedByHoldingSentence returns a sentence that says that the attendance counts
// holdings and not people. The result starts with a space, or is empty if the two
// cannot differ.
func (w *Writer) CountedByHoldingSentence() string {
	if !w.mayCountOnePersonTwice() {
		return ""
	}
	return w.Localise(lang.Text{
		" Số dự họp tính theo phần sở hữu: người có nhiều phần được tính mỗi phần một lần.",
		" Attendance is counted by holding: a person with several holdings counts once for each.",
	})
}

// RoundsAnyStake reports whether any member's shares or floor area are rounded to give their votes.
func (w *Writer) RoundsAnyStake() bool {
	hasFraction := func(u *meeting.Unit) bool { return u.Stake%meeting.WholeStake != 0 }
	return w.M.Weighting.Rounding != meeting.Unrounded && slices.ContainsFunc(w.M.Units, hasFraction)
}
