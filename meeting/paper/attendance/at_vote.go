package attendance

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// TotalMembers returns the number of members at the vote r. It includes those
// who declared an interest, whom the vote's own figures exclude.
func TotalMembers(r *meeting.Round) int { return r.Members + len(r.Interested) }

// VoteTime returns when the ballot papers of r were issued, or when its hands
// had been counted.
func VoteTime(r *meeting.Round) time.Time {
	if r.Method.Secret() || r.Ended.IsZero() {
		return r.Opened
	}
	return r.Ended
}

// missedVote lists, by reason, the members who attended the meeting but missed
// a vote.
type missedVote struct{ gone, late, uncalled, uncounted []*meeting.Unit }

// whoMissed returns the members who attended the meeting but missed the vote r.
func (w *Writer) whoMissed(r *meeting.Round) (missed missedVote) {
	for _, u := range w.M.MembersOutside(r) {
		moves := u.Stay()
		joinedLater := u.Joined != nil && u.Joined.At.After(r.Opened)
		presentAtVote := isPresentAt(moves, VoteTime(r))
		switch {
		case slices.Contains(r.Interested, u.ID) || len(moves) == 0 || joinedLater || !w.M.HasVote(u):
		case r.ProxyOrPostalMethodOf(u.ID) != "":
		case r.Unknown.Present || r.Present > len(r.Electorate): // u may have voted without being named
		case u.Resigned != nil && !u.Resigned.At.After(VoteTime(r)):
		case r.Method == meeting.RollCallVote && presentAtVote && !isPresentJustBefore(moves, r.Opened):
			missed.uncalled = append(missed.uncalled, u)
		case presentAtVote && isPresentJustBefore(moves, VoteTime(r)):
			// The member's arrival time was corrected after the vote.
			missed.uncounted = append(missed.uncounted, u)
		case moves[0].At.Before(VoteTime(r)):
			missed.gone = append(missed.gone, u)
		default:
			missed.late = append(missed.late, u)
		}
	}
	return missed
}

// VotersWhoCame returns the number of listed members with a vote who attended at any time.
func (w *Writer) VotersWhoCame() int {
	if w.votersWhoCame == nil {
		w.votersWhoCame = new(w.M.WithVotersOnly().Came())
	}
	return *w.votersWhoCame
}

// MissedVoteSentences names the members who attended the meeting but missed the
// vote r. Members who never came are named only in the attendance section. Each
// sentence starts with a space.
func (w *Writer) MissedVoteSentences(r *meeting.Round) string {
	sentence := func(members []*meeting.Unit, format lang.Text) string {
		var names []string
		for _, u := range members {
			names = append(names, u.Name)
		}
		return w.FormatWithNamesOrCount(names, format)
	}
	missed := w.whoMissed(r)
	return sentence(missed.gone, lang.Text{" Đã rời phòng họp: %s.", " %s had left."}) +
		sentence(missed.late, lang.Text{" Chưa đến: %s.", " %s had not yet arrived."}) +
		sentence(missed.uncalled,
			lang.Text{" Không được gọi tên: %s.", " %s came in during the roll call and did not vote."}) +
		sentence(missed.uncounted, lang.Text{" Có mặt nhưng không được tính: %s.", " Present but not counted: %s."})
}

// MissedAnyVoteSentence returns a sentence that says how many of the members who attended were
// out of the room at one of the votes. It follows a total of everyone who came, which would
// otherwise pass for the attendance at every vote. It starts with a space, or is empty.
func (w *Writer) MissedAnyVoteSentence(votes []*meeting.Round) string {
	away := map[meeting.ID]bool{}
	for _, r := range votes {
		if r.State != meeting.Declared {
			continue
		}
		missed := w.whoMissed(r)
		for _, u := range slices.Concat(missed.gone, missed.late) {
			away[u.ID] = true
		}
	}
	if len(away) == 0 {
		return ""
	}
	return w.Localise(lang.Text{
		" Có %s đơn vị dự họp nhưng không dự đủ các lần biểu quyết.",
		" %s member(s) who attended missed at least one vote.",
	}, w.FormatCount(len(away)))
}

func isPresentAt(moves []meeting.Move, at time.Time) (present bool) {
	for _, mv := range moves {
		if !mv.At.After(at) {
			present = mv.Status == meeting.Present
		}
	}
	return present
}

// isPresentJustBefore reports whether a member with the given arrivals and
// departures was present just before the given time. It ignores a change at
// exactly that time, which may have been entered after the vote.
func isPresentJustBefore(moves []meeting.Move, at time.Time) bool {
	return isPresentAt(moves, at.Add(-time.Nanosecond))
}

// NonVotersSentence returns a sentence explaining that the attendance given for
// the vote r excludes members who have no vote, such as probationers. The result
// starts with a space. It is empty if every member has a vote, or unless r gives
// each candidate a grade.
func (w *Writer) NonVotersSentence(r *meeting.Round) string {
	if !r.RatesEveryCandidate() {
		return ""
	}
	without := len(w.M.Units) - len(w.M.WithVotersOnly().Units)
	if without == 0 {
		return ""
	}
	return " " + w.Localise(lang.Text{
		"Các số này không kể %s đơn vị không có quyền biểu quyết.",
		"These figures leave out %s member(s) without a vote.",
	}, w.FormatCount(without))
}

// NumberPresentAtVoteSentence returns a sentence such as "Present: 12 members."
// for the vote r. It is used when the attendance is only partly known, and
// returns "" if even the number present is unknown.
func (w *Writer) NumberPresentAtVoteSentence(r *meeting.Round) string {
	if r.Unknown.Present {
		return ""
	}
	return w.Localise(lang.Text{"Có mặt khi biểu quyết: %s đơn vị.", "Present: %s member(s)."},
		w.FormatCount(r.Present))
}

// LackedQuorumAt reports whether too few members were present at the vote r for
// a quorum. It returns false if the attendance is not fully known, or if the
// quorum is not a simple count of members.
func (w *Writer) LackedQuorumAt(r *meeting.Round) bool {
	return w.hadTooFewVoters(r, w.QuorumAt(VoteTime(r), r.Item))
}

// hadTooFewVoters is like [Writer.LackedQuorumAt], given the quorum q at the vote r.
func (w *Writer) hadTooFewVoters(r *meeting.Round, q meeting.Quorum) bool {
	return q.IsSimpleCountOfMembers() && !r.Unknown.Any() && !q.MetBy(r.Present) &&
		!w.M.IsEnteredLaterWithoutAttendance()
}

// LackedQuorumFor reports whether the documents must say that the vote r had no quorum. Unlike
// [Writer.LackedQuorumAt], it covers every kind of quorum.
func (w *Writer) LackedQuorumFor(r *meeting.Round) bool {
	if r.Stated == nil {
		if q := w.QuorumAt(VoteTime(r), r.Item); q.IsSimpleCountOfMembers() {
			return w.hadTooFewVoters(r, q) // its voters were counted, and some may have left since
		}
	}
	return w.lackedQuorumDuring(VoteTime(r), r.Item)
}

// LackedQuorumForTyped reports whether there was no quorum for d, a decision without a vote. If it was
// typed after its item had ended, the quorum must have been lacking throughout that item.
func (w *Writer) LackedQuorumForTyped(d *meeting.Decision) bool {
	it := w.M.Item(d.Item)
	if it == nil || len(it.Spans) == 0 {
		return false
	}

	lackedThroughout := true
	for _, s := range it.Spans {
		if !d.At.Before(s.From) && (s.To.IsZero() || !d.At.After(s.To)) {
			return w.lackedQuorumDuring(d.At, it.ID)
		}
		lackedThroughout = lackedThroughout && w.lackedQuorumDuring(s.From, it.ID) && w.lackedQuorumDuring(s.To, it.ID)
	}
	return lackedThroughout
}

// lackedQuorumDuring reports whether too few were counted for an item at the given time. Until the
// roll call ends, its result applies.
func (w *Writer) lackedQuorumDuring(at time.Time, item meeting.ID) bool {
	if rollCall := w.RollCallTime(); at.Before(rollCall) && !rollCall.Equal(DistantFuture) {
		at = rollCall
	}
	return w.QuorumAt(at, item).WasFoundLacking() && !w.M.IsEnteredLaterWithoutAttendance()
}

// VotesOnlyAsProxy reports whether member has an interest in the vote r, and still
// holds the votes of others in it.
func VotesOnlyAsProxy(r *meeting.Round, member meeting.ID) bool {
	return slices.Contains(r.Interested, member) && slices.ContainsFunc(r.Cards, func(c meeting.Card) bool {
		return c.Holder.Unit == member && len(c.Holdings) > 0
	})
}

// RecusedMembersSentence names the members whom the figures of r exclude
// because they declared an interest. The result starts with a space, or is
// empty if there are none. called formats each listed name.
func (w *Writer) RecusedMembersSentence(r *meeting.Round, called func(listed string) string) string {
	var names []string
	for _, id := range r.Interested {
		member := called(w.MemberNameByID(id))
		if VotesOnlyAsProxy(r, id) {
			member = w.Localise(lang.Text{"phiếu của riêng %s", "%s's own votes"}, member)
		}
		names = append(names, member)
	}
	if names == nil {
		return ""
	}
	if !w.IsVietnamese() { // the agenda item already gives the details
		return " Not counted: " + w.JoinNames(names) + " (interest declared)."
	}
	text := " Không tính " + strings.Join(names, ", ") + " do có lợi ích liên quan."
	if w.UnknownAt(r).Members {
		return text
	}
	return text + w.Localise(lang.Text{" Còn %s đơn vị có quyền biểu quyết.", " %s member(s) could vote."},
		w.FormatCount(r.Members))
}

// VotesCastAndQuorumNeededSentence returns a sentence such as " Votes cast: 40;
// needed for a quorum: 30." for the vote r, with a leading space. It returns ""
// unless the quorum is measured by the votes cast.
func (w *Writer) VotesCastAndQuorumNeededSentence(r *meeting.Round) string {
	q, ok := w.M.QuorumOfVotesCast(r, r.Verdict)
	if !ok {
		return ""
	}
	if q.Needed == 0 { // the quorum counts members only
		return w.Localise(lang.Text{
			" Túc số đòi hỏi ít nhất %d đơn vị biểu quyết.", " The quorum needs at least %d member(s) to vote.",
		}, int(q.MembersNeeded))
	}
	format := lang.Text{" Số phiếu đã biểu quyết: %s; túc số: %s.", " Votes cast: %s; needed for a quorum: %s."}
	if q.AtLeast {
		format = lang.Text{
			" Số phiếu đã biểu quyết: ít nhất %s; túc số: %s.", " Votes cast: at least %s; needed for a quorum: %s.",
		}
	}
	text := w.Localise(format, w.terms.VoteCountFormatter(r)(int(q.Cast)), w.terms.VoteCountFormatter(r)(int(q.Needed)))
	if q.MembersNeeded > 0 {
		text += w.Localise(lang.Text{
			" Túc số còn đòi hỏi ít nhất %d đơn vị biểu quyết.",
			" The quorum also needs at least %d member(s) to vote.",
		}, int(q.MembersNeeded))
	}
	return text
}

// DescribeProxyTurnoutAndQuorum returns extra sentences on the turnout at the
// vote r for the unabridged minutes: how many voted by proxy or post, and whether
// enough votes were cast for a quorum. Each is included only if it applies, and
// starts with a space.
func (w *Writer) DescribeProxyTurnoutAndQuorum(r *meeting.Round) string {
	if r.Proxies > 0 || (r.Written > 0 && r.Unknown.Any()) {
		return w.waysOfVotingSentence(r) + w.VotesCastAndQuorumNeededSentence(r)
	}
	return w.VotesCastAndQuorumNeededSentence(r)
}

// waysOfVotingSentence returns a sentence that says how many
// members took part in the vote r in each of three ways: in person, by post and
// by proxy. The sentence starts with a space.
func (w *Writer) waysOfVotingSentence(r *meeting.Round) string {
	var ways []string
	add := func(n int, way lang.Text) {
		if n > 0 {
			ways = append(ways, w.Localise(way, w.FormatCount(n)))
		}
	}
	if !r.Unknown.Present {
		add(r.Present, lang.Text{"%s trực tiếp", "%s in person"})
	}
	add(r.Written, w.ByProxyOrByPostFormat(meeting.ByPost))
	add(r.Proxies, w.ByProxyOrByPostFormat(meeting.ByProxy))
	format := lang.Text{" Tham gia biểu quyết: %s.", " Taking part: %s."}
	if r.Unknown.Present {
		format = lang.Text{" Ngoài số có mặt, tham gia biểu quyết: %s.", " Taking part besides those present: %s."}
	}
	figures := strings.Join(ways, ", ")
	if w.mayCountOnePersonTwice() {
		figures += w.Localise(lang.Text{" (tính theo phần sở hữu)", " (holdings, not people)"})
	}
	return w.Localise(format, figures)
}

// PresentWithInterested returns the number of members who were at the meeting for
// the vote r. Like [TotalMembers], it includes those who declared an interest.
func (w *Writer) PresentWithInterested(r *meeting.Round) int {
	present := r.Present
	for _, id := range r.Interested {
		if isPresentAt(w.M.Unit(id).Stay(), VoteTime(r)) {
			present++
		}
	}
	return present
}
