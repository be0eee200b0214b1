package votes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/attendance"
	"thuky/meeting/paper/internal/terms"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

// presentAtVoteSentence returns the English sentence that says when the vote r
// was taken and how many members were present. It returns "" in minutes for
// reading aloud. Concise minutes mention only an attendance that matters.
func (w *Writer) presentAtVoteSentence(r *meeting.Round) string {
	if w.ForReading {
		return ""
	}
	if w.Concise || r.Stated != nil || !w.IsTimeOfDayKnown(attendance.VoteTime(r)) {
		return w.attendanceAtVoteSentences(r)
	}
	at := w.FormatTime(attendance.VoteTime(r))
	key, facts := w.attendanceAtVotePhrase(r)
	template := w.attendanceTemplateWithVoteTime(key)
	if template == "" || w.hasDescribedCombinedPaper(r) || w.attendance.UnknownAt(r).Any() {
		if r.Title != "" && r.Method == meeting.Consensus { // nobody voted
			return "Declared at " + at + ". " + w.attendanceAtVoteSentences(r)
		}
		return "Vote at " + at + ". " + w.attendanceAtVoteSentences(r)
	}
	return w.FillTemplate(template, append(facts, "giờ", at)...) +
		w.attendance.DescribeProxyTurnoutAndQuorum(r) + w.attendance.MissedVoteSentences(r) +
		w.attendance.RecusedMembersSentence(r)
}

// attendanceTemplateWithVoteTime returns the English template that says how
// many members were present at a vote, with a placeholder added for the time of
// the vote. key identifies the template. It returns "" if the organisation's
// custom template lacks the opening label into which the time is inserted.
func (w *Writer) attendanceTemplateWithVoteTime(key string) string {
	custom := w.CustomTemplate(key)
	if custom == "" {
		standard := phrase.Text(key)
		standard[lang.English] = timedElectoratePhrases[key]
		return w.Localise(standard)
	}
	if counts, ok := strings.CutPrefix(custom, "Present: "); ok {
		return "Present at {time}: " + counts
	}
	return ""
}

// timedElectoratePhrases are the English phrases for the members present, with
// the time of the vote included.
var timedElectoratePhrases = phrase.Set{
	"votes.electorate":         "Present at {time}: {present} of {membership} member(s).",
	"votes.electorate-written": "Present at {time}: {present} of {membership} member(s); voting in writing: {sent}.",
}

// attendanceAtVoteSentences returns text stating how many members there were when r
// opened, how many were present, and who did not take part. It returns "" if
// the description of a combined ballot paper has already said so.
func (w *Writer) attendanceAtVoteSentences(r *meeting.Round) string {
	if w.hasDescribedCombinedPaper(r) {
		return ""
	}
	if r.Stated != nil { // there may have been no vote to attend
		return w.attendance.RecusedMembersSentence(r)
	}
	if w.Concise {
		return w.describeAttendanceAffectingVote(r)
	}
	if w.attendance.UnknownAt(r).Any() {
		return w.attendance.NumberPresentAtVoteSentence(r) + w.attendance.DescribeProxyTurnoutAndQuorum(r) +
			w.attendance.RecusedMembersSentence(r)
	}
	key, facts := w.attendanceAtVotePhrase(r)
	return w.Phrase(key, facts...) + w.attendance.DescribeProxyTurnoutAndQuorum(r) +
		w.attendance.MissedVoteSentences(r) +
		w.attendance.RecusedMembersSentence(r)
}

// attendanceAtVotePhrase returns the key of the phrase that counts the members
// at the vote r, and the names and values of its placeholders.
func (w *Writer) attendanceAtVotePhrase(r *meeting.Round) (key string, facts []any) {
	facts = []any{
		"thành viên", w.FormatCount(attendance.TotalMembers(r)),
		"cách biểu quyết", w.Localise(terms.NounForVotingMethod(r.Method)),
		"có mặt", w.FormatCount(r.Present),
	}
	if r.Written == 0 || r.Proxies > 0 { // see DescribeProxyTurnoutAndQuorum
		return "votes.electorate", facts
	}
	submitted := w.Localise(lang.Text{"ý kiến", "votes"})
	if r.Method.Secret() {
		submitted = w.Localise(lang.Text{"phiếu", "papers"})
	}
	return "votes.electorate-written", append(facts,
		"hình thức", submitted, "số gửi", w.FormatCount(r.Written), "tham gia", w.FormatCount(r.Voters()))
}

// describeAttendanceAffectingVote returns the facts about attendance that
// bear on the result of the vote r, or "" if there are none. Examples are a
// missing quorum, postal votes, conflicts of interest, and absentees who could
// have changed the result.
func (w *Writer) describeAttendanceAffectingVote(r *meeting.Round) (text string) {
	if !w.MeetingType.IsStaffMeeting && w.attendance.LackedQuorumAt(r) {
		text = w.Localise(lang.Text{
			"Khi biểu quyết có mặt %s/%s đơn vị, chưa đủ điều kiện tiến hành.",
			"There was no quorum: %s of %s member(s) attended the vote.",
		}, w.FormatCount(r.Present), w.FormatCount(r.Members))
	}
	switch {
	case len(r.Holdings) > 0:
		text += w.turnoutIfChanged(r)
	case r.Written > 0:
		text += w.Localise(lang.Text{
			" Có %s đơn vị vắng mặt gửi ý kiến bằng văn bản.", " %s absent member(s) voted in writing.",
		}, w.FormatCount(r.Written))
	}
	text += w.attendance.VotesCastAndQuorumNeededSentence(r)
	if w.absenceCouldChangeResult(r) {
		text += w.attendance.MissedVoteSentences(r)
	} else if w.IsVietnamese() {
		text += w.lateArrivalSentence(r)
	}
	return strings.TrimSpace(text + w.attendance.RecusedMembersSentence(r))
}

// turnoutIfChanged returns the sentence that says in which ways members took part in the
// vote r. It returns "" if the document last gave the same figures for another vote.
func (w *Writer) turnoutIfChanged(r *meeting.Round) string {
	sentence, key := w.attendance.InPersonPostalAndProxyCountsSentence(r), meeting.VoteKey(cmp.Or(r.Amends, r.ID))
	last := w.lastTurnout
	repeats := last != nil && last.ID != r.ID && w.attendance.InPersonPostalAndProxyCountsSentence(last) == sentence
	if repeats && !w.IsExtract && !w.WasRewordedFrom(key, sentence) {
		return ""
	}
	if !w.M.Wording(key).Omit {
		w.lastTurnout = r
	}
	return sentence
}

// NamedAsMissingVotes returns the members whose absence the report of some vote in concise
// minutes mentions.
func (w *Writer) NamedAsMissingVotes() (named []*meeting.Unit) {
	for _, r := range w.M.Rounds {
		switch {
		case r.State != meeting.Declared, w.M.Wording(meeting.VoteKey(r.ID)).Omit:
		case w.absenceCouldChangeResult(r):
			named = append(named, w.attendance.OutOfRoomAt(r)...)
		case w.IsVietnamese():
			named = append(named, w.lateForFirstMotion(r)...)
		}
	}
	return named
}

// absenceCouldChangeResult reports whether the members who attended but missed the vote r
// could have changed its result.
func (w *Writer) absenceCouldChangeResult(r *meeting.Round) bool {
	return extraVotersCouldChangeResult(r, w.M.WithVotersOnly().Came()-r.Present-len(r.Interested))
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
		return fallsShort || (r.Title != "" && n.Elected && slices.ContainsFunc(results, isCaughtBy))
	})
}

// lateArrivalSentence names the members who arrived after the vote r, to explain
// why fewer members voted than the attendance list shows. It returns "" unless r
// is the first motion whose votes were counted, so that the minutes say this
// once. The sentence starts with a space.
func (w *Writer) lateArrivalSentence(r *meeting.Round) string {
	var names []string
	for _, u := range w.lateForFirstMotion(r) {
		names = append(names, w.ShortNameForSentence(u.Name))
	}
	return w.FormatWithNamesOrCount(names,
		lang.Text{" Tại thời điểm biểu quyết, %s chưa có mặt.", " %s arrived after this vote."})
}

// lateForFirstMotion returns the members who arrived after the vote r. It returns nil unless
// r is the first motion whose votes were counted.
func (w *Writer) lateForFirstMotion(r *meeting.Round) (late []*meeting.Unit) {
	first := slices.IndexFunc(w.M.Rounds, func(x *meeting.Round) bool {
		return x.Title == "" && w.noResultSentence(x) == "" && !x.Uncounted()
	})
	if first < 0 || w.M.Rounds[first].ID != r.ID {
		return nil
	}
	for _, u := range w.M.Units {
		moves := u.Stay()
		arrivedLater := len(moves) > 0 && moves[0].At.After(attendance.VoteTime(r))
		if arrivedLater && u.Joined == nil && w.M.HasVote(u) && !slices.Contains(r.Electorate, u.ID) {
			late = append(late, u)
		}
	}
	return late
}
