package minutes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// This file has the passages of the minutes on the quorum at the roll call, and
// on later changes to it.

// writeQuorum writes the paragraph on the quorum in the head of the minutes. It leaves the result
// of the roll call to an agenda item for that, unless it spells out the rule.
func (w *writer) writeQuorum() {
	hasOwnItem := w.itemAbout(meeting.RollCall) != "" && !w.usesShortMinutes()
	switch {
	case w.showsAttendanceAsTotals():
		if !hasOwnItem {
			w.WriteParagraph(w.describeQuorumOverTime())
		}
	case w.usesShortMinutes():
	case w.spellsOutQuorum():
		w.WriteParagraph(w.describeQuorumInFull())
	case w.M.Phase() == meeting.Planned:
	case hasOwnItem:
		w.WriteParagraph(w.quorumChangeSentences(false))
	default:
		w.WriteParagraph(w.briefQuorumSentence() + w.quorumChangeSentences(false))
	}
}

// spellsOutQuorum reports whether the minutes give the rule and its figures in a
// paragraph of their own.
func (w *writer) spellsOutQuorum() bool {
	return !w.concise && (w.IsVietnamese() || !w.Settings.Persons) && !w.showsAttendanceAsTotals()
}

// describeQuorumInFull returns the quorum rule and the number present at the roll call. It adds
// later changes in attendance, because votes are based on the number present.
func (w *writer) describeQuorumInFull() string {
	q, rule := w.quorumAtRollCall(), w.describeQuorumRule(w.M.QuorumRuleAt(w.attendance.RollCallTime()))
	s := w.Phrase("minutes.quorum", "tỷ lệ", rule, "số cần", w.FormatCount(q.Needed),
		"tổng số", w.FormatCount(q.Members))
	if w.M.Phase() != meeting.Planned {
		s += " " + w.Phrase("minutes.came", "số", w.FormatCount(q.Present)) + w.quorumChangeSentences(!w.forReading)
	}
	return s
}

// briefQuorumSentence returns the sentence on the quorum at the roll call, or "" if there
// was a quorum and the attendance line of English minutes already shows it. It also returns "" until
// a member is marked, because nobody has counted. In a running meeting, it waits until a member has
// come or all are marked, because apologies are entered before the roll call.
func (w *writer) briefQuorumSentence() string {
	switch {
	case w.M.Counted(meeting.Unmarked) == len(w.M.Units):
		return ""
	case w.M.Phase() == meeting.Running && w.M.Came() == 0 && w.M.Counted(meeting.Unmarked) > 0:
		return ""
	case w.IsVietnamese():
		return w.rollCallSentence()
	case !w.quorumAtRollCall().Met:
		return w.quorumRuleSentence() + "There was no quorum."
	case (w.American() || !w.Settings.Persons) && !w.repeatsQuorum(entrykey.Quorum):
		return w.quorumRuleSentence() + "A quorum was present."
	}
	return ""
}

// writeRollCallResult writes the result of the roll call, if the given agenda
// item is the roll call and has ended, unless it would only repeat the head.
func (w *writer) writeRollCallResult(item meeting.ID) {
	isRollCall := item != "" && w.itemAbout(meeting.RollCall) == item
	if !isRollCall || w.usesShortMinutes() || w.M.Item(item).Spans[0].To.IsZero() {
		return
	}

	asksForQuorum := strings.Contains(strings.ToLower(w.M.Item(item).Name), "quorum")
	if asksForQuorum || !w.repeatsQuorum(entrykey.RollCallResult) {
		w.WriteParagraph(w.rollCallSentence())
	}
}

// repeatsQuorum reports whether "A quorum was present", as the passage with the given key, would add nothing
// to the figures in the head of English minutes.
func (w *writer) repeatsQuorum(key meeting.EntryKey) bool {
	if w.IsVietnamese() || w.showsAttendanceAsTotals() || w.isTypedOver(key) {
		return false
	}

	isInHead := w.spellsOutQuorum() || (w.quorumInAttendance() > 0 && w.reports(meeting.PresentDetail))
	return isInHead && w.quorumAtRollCall().Met
}

// rollCallSentence returns the sentence that says whether there was a quorum at
// the roll call.
func (w *writer) rollCallSentence() string {
	if w.showsAttendanceAsTotals() {
		return w.describeQuorumOverTime()
	}
	key, q := "minutes.not-enough", w.quorumAtRollCall()
	if q.Met {
		key = "minutes.enough"
	}
	return w.quorumRuleSentence() + w.Phrase(key, "số", w.FormatCount(q.Present), "tổng số", w.FormatCount(q.Members))
}

// quorumInAttendance returns the quorum if the English list of those present gives it, or else 0.
// British minutes of people do by custom, and concise ones if the secretary confirmed the rule.
func (w *writer) quorumInAttendance() int {
	isCustom := w.Settings.Persons && !w.American() && !w.showsAttendanceAsTotals()
	isConfirmed := w.concise && w.M.Footing(meeting.DefaultQuorum, "") == meeting.Confirmed
	hasList := w.M.Came() > 0 && !w.attendance.HasUnlistedMembers() && w.reports(meeting.PresentDetail)
	if w.IsVietnamese() || (!isCustom && (!isConfirmed || !hasList)) {
		return 0
	}
	if q := w.quorumAtRollCall(); q.Group == "" && !q.InVotes && !q.Stated {
		return q.Needed
	}
	return 0
}

// quorumRuleSentence returns a sentence with the quorum rule at the roll call, and a trailing
// space. It returns "" unless the secretary entered or confirmed the rule, and the minutes give
// its figure nowhere else. Concise Vietnamese minutes need it only if there was no quorum.
func (w *writer) quorumRuleSentence() string {
	if len(w.M.Units) == 0 && len(w.M.HeadCounts) == 0 { // nobody was counted
		return ""
	}

	rule := w.M.QuorumRuleAt(w.attendance.RollCallTime())
	isUnderstood := w.concise && w.IsVietnamese() && w.quorumAtRollCall().Met
	isNeedless := w.spellsOutQuorum() || w.quorumInAttendance() > 0 || isUnderstood
	confirmed := w.M.Footing(meeting.DefaultQuorum, "") == meeting.Confirmed
	if !confirmed || isNeedless || rule.IsNone() || w.MeetingType.IsStaffMeeting {
		return ""
	}
	return w.Localise(lang.Text{"Số cần có mặt: %s. ", "The quorum was %s. "}, w.describeQuorumRule(rule))
}

// attendanceStep describes a change in attendance: when it happened, who
// arrived or left, and how many members were present afterwards. Changes within
// the same minute are combined.
type attendanceStep struct {
	at, end   time.Time // the first and last change in the minute
	present   int
	quorumMet bool // under the rule at that time; not set for the roll call

	arrived, departed []string // names of the members who arrived or left at that time
}

// attendanceChangesSinceRollCall returns attendanceChangesSince for the time of the roll call. The caller must
// not modify the result.
func (w *writer) attendanceChangesSinceRollCall() []attendanceStep {
	if w.sinceRollCall == nil {
		w.sinceRollCall = w.attendanceChangesSince(w.attendance.RollCallTime())
	}
	return w.sinceRollCall
}

// attendanceChangesSince returns a timeline of how many members were present.
// The first step is at start, and counts everyone who had arrived by then, even
// if they had already left. A further step follows for each minute with an
// arrival or a departure, or with a change to the membership, the quorum rule
// or the proxies.
func (w *writer) attendanceChangesSince(start time.Time) []attendanceStep {
	type move struct {
		at    time.Time
		delta int
		who   string
	}

	counts := []attendanceStep{{at: start}}
	var moves []move
	for _, u := range w.M.WithVotersOnly().Units {
		wasPresent := 0
		for i, mv := range attendance.ArrivalsAndDepartures(w.M, u) {
			isPresent := 0
			if mv.Status == meeting.Present {
				isPresent = 1
			}
			if i == 0 && !mv.At.After(start) {
				counts[0].present += isPresent
			} else {
				moves = append(moves, move{mv.At, isPresent - wasPresent, u.Name})
			}
			wasPresent = isPresent
		}

		for _, c := range []*meeting.Membership{u.Joined, u.Resigned} {
			if c != nil && c.At.After(start) {
				moves = append(moves, move{at: c.At})
			}
		}
	}
	for _, at := range w.quorumRuleOrProxyChangeTimes() {
		if at.After(start) {
			moves = append(moves, move{at: at})
		}
	}

	slices.SortStableFunc(moves, func(a, b move) int { return a.at.Compare(b.at) })
	for i, mv := range moves {
		if last := counts[len(counts)-1]; len(counts) == 1 || !w.SameMinute(mv.at, last.at) {
			counts = append(counts, attendanceStep{at: mv.at, present: last.present})
		}
		last := &counts[len(counts)-1]
		if mv.delta > 0 {
			last.arrived = append(last.arrived, mv.who)
		} else if mv.delta < 0 {
			last.departed = append(last.departed, mv.who)
		}
		last.present, last.end = last.present+mv.delta, mv.at

		if i+1 == len(moves) || !w.SameMinute(moves[i+1].at, mv.at) {
			q := w.Timeline.QuorumAt(mv.at, "")
			last.quorumMet = q.MetBy(last.present + int(q.Represented))
		}
	}
	return counts
}

// quorumRuleOrProxyChangeTimes returns the times at which the quorum may have
// changed without any member arriving or leaving. These are the times when the
// quorum rule changed. If proxies can count towards the quorum, it adds the
// times when a proxy or postal vote began or ended.
func (w *writer) quorumRuleOrProxyChangeTimes() (times []time.Time) {
	if w.M.QuorumBasis != meeting.InPerson {
		times = w.M.ProxyOrPostalVoteChangeTimes()
	}
	for _, c := range w.M.QuorumChanges {
		times = append(times, c.At)
	}
	return times
}

// firstQuorumCheckTime returns the time of the first quorum check that the
// minutes report. This is normally the end of the roll call. If those present
// had already been counted twice by then, it returns the instant before the
// second count. The check then uses the figures from the first count.
func (w *writer) firstQuorumCheckTime() time.Time {
	at := w.attendance.RollCallTime()
	if counts := w.M.HeadCounts; len(counts) > 1 && !at.Before(counts[1].At) {
		return counts[1].At.Add(-time.Nanosecond)
	}
	return at
}

// quorumAtRollCall returns the state of the quorum at the roll call, ignoring
// later changes.
func (w *writer) quorumAtRollCall() meeting.Quorum {
	if w.showsAttendanceAsTotals() {
		at := w.firstQuorumCheckTime()
		q := w.attendance.QuorumAt(at, "")
		// A share may be met only because the list lacks the members who stayed away.
		mayBeTooFew := q.Met && w.M.QuorumRuleAt(at).Share.Num > 0
		uncounted := q.Members == 0 || w.attendance.IsNumberPresentUnstated()
		unknown := q.IsSimpleCountOfMembers() && w.attendance.IsMembershipSizeUnknown() && (mayBeTooFew || uncounted)
		if unknown || w.M.IsEnteredLaterWithoutAttendance() {
			q.Met, q.Needed, q.Undecided = false, 0, true
		}
		return q
	}
	return w.M.QuorumRuleAt(w.attendance.RollCallTime()).
		Of(len(w.attendance.MeetingAtRollCall().Units),
			w.attendanceChangesSinceRollCall()[0].present)
}

// describeQuorumRule returns the quorum rule r in words.
func (w *writer) describeQuorumRule(r meeting.QuorumRule) string {
	base := terms.BallotBaseNouns[tally.Members]
	if w.M.Weighting.QuorumInVotes {
		base = lang.Text{"phiếu biểu quyết", "votes"}
	}
	share := terms.DescribeRequiredShare(w, r.Share, r.Over, base, w.FormatCount)
	switch {
	case r.IsNone():
		return w.Localise(lang.Text{"không quy định", "none"})
	case r.Least == 0:
		return share
	case r.Share.Num == 0:
		return w.Localise(lang.Text{"ít nhất %s đơn vị", "at least %s member(s)"}, w.FormatCount(r.Least))
	}
	return w.Localise(lang.Text{"%s và không dưới %s đơn vị", "%s and no fewer than %s"}, share, w.FormatCount(r.Least))
}

// quorumChangeSentences returns text stating when the quorum was lost or
// reached after the roll call, and whose departure or arrival caused it. If
// withCounts is set, it also reports each change in the number present. Each
// sentence starts with a space.
func (w *writer) quorumChangeSentences(withCounts bool) (text string) {
	counts := slices.Clone(w.attendanceChangesSinceRollCall())
	counts[0].quorumMet = w.quorumAtRollCall().Met
	for i, c := range counts[1:] {
		if withCounts && c.present != counts[i].present {
			text += " " + w.PhraseWithTimeFilledIn("minutes.came-later", c.at, "số", w.FormatCount(c.present))
		}
		if c.quorumMet != counts[i].quorumMet {
			text += w.quorumChangeSentence(c)
		}
	}
	return text
}

// quorumChangeSentence returns a sentence such as " There was no quorum from
// 10:30, when Ann left." for the change in attendance c. The sentence says
// whether the quorum was reached or lost, and starts with a space.
func (w *writer) quorumChangeSentence(c attendanceStep) string {
	if c.quorumMet {
		format := prose.TimedText{
			Timed:   lang.Text{" Đủ điều kiện tiến hành từ %s", " A quorum was present from %s"},
			Untimed: lang.Text{" Sau đó đủ điều kiện tiến hành", " A quorum was present later"},
		}
		return w.FormatTextWithTimeIfKnown(format, c.at) +
			w.FormatWithNamesOrCount(c.arrived, lang.Text{", khi %s đến", ", when %s arrived"}) + "."
	}
	format := prose.TimedText{
		Timed:   lang.Text{" Không đủ điều kiện tiến hành từ %s", " There was no quorum from %s"},
		Untimed: lang.Text{" Sau đó không đủ điều kiện tiến hành", " The quorum was lost later"},
	}
	return w.FormatTextWithTimeIfKnown(format, c.at) +
		w.FormatWithNamesOrCount(c.departed, lang.Text{", khi %s ra về", ", when %s left"}) + "."
}

// describeQuorumChangesUntilRecount returns a sentence for each time that the
// meeting lost or reached its quorum between start and the next head count.
// Each sentence begins with a space. quorumMetAtEnd reports whether the meeting
// had a quorum at the end of this period.
func (w *writer) describeQuorumChangesUntilRecount(
	quorumAtStart meeting.Quorum, start time.Time,
) (text string, quorumMetAtEnd bool) {
	if quorumAtStart.Undecided || w.MeetingType.IsStaffMeeting {
		return "", quorumAtStart.Met
	}
	until := attendance.DistantFuture
	for i, c := range w.M.HeadCounts {
		if i > 0 && c.At.After(start) { // the first count also applies to earlier times
			until = c.At.Add(-time.Nanosecond)
			break
		}
	}
	quorumMetAtEnd = quorumAtStart.Met
	for _, c := range w.attendanceChangesSince(start)[1:] {
		if !c.end.After(start) || c.at.After(until) {
			continue
		}
		then := w.attendance.QuorumAt(slices.MinFunc([]time.Time{c.end, until}, time.Time.Compare), "")
		if !then.Undecided && then.Met != quorumMetAtEnd {
			quorumMetAtEnd, c.quorumMet = then.Met, then.Met
			text += w.quorumChangeSentence(c)
		}
	}
	return text, quorumMetAtEnd
}

// weightedQuorumSentence returns a sentence that states the quorum, such as
// "The quorum was 500 votes." A space follows the full stop. It returns "" if
// the minutes are concise, or if q was not calculated from a quorum rule.
func (w *writer) weightedQuorumSentence(q meeting.Quorum) string {
	switch {
	case w.concise || q.Stated || q.Undecided || !w.attendance.MayStateQuorumFigure():
		return ""
	case q.InVotes:
		return w.Localise(lang.Text{"Túc số: %s phiếu. ", "The quorum was %s vote(s). "}, w.FormatVotes(q.Votes.Needed))
	}
	return w.Localise(lang.Text{"Túc số: %s đơn vị. ", "The quorum was %s member(s). "}, w.FormatCount(q.Needed))
}
