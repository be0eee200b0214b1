package minutes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/prose"
)

// This file words the attendance of a meeting whose member list is partial or
// empty. See meeting.HeadCount.

// showsAttendanceAsTotals reports whether the minutes give attendance as
// totals, such as "35 of 48 members", instead of relying on the member list
// alone.
//
// Totals are used if the secretary entered a head count, if absent members can
// count towards the quorum, or if members have unequal votes.
//
// They are also used if the quorum rule, the number of members or the
// attendance is unknown.
func (w *writer) showsAttendanceAsTotals() bool {
	counted := len(w.M.HeadCounts) > 1 || w.M.HeadCount() != meeting.HeadCount{}
	unstated := w.M.QuorumRuleAt(w.attendance.RollCallTime()).IsNone() ||
		!w.attendance.MayStateQuorumFigure() ||
		w.attendance.IsMembershipSizeUnknown() || w.M.IsEnteredLaterWithoutAttendance()
	return counted || unstated || w.M.QuorumBasis != meeting.InPerson || w.M.IsWeighted()
}

// writeNumberPresentAndNames writes how many members were present, followed by
// the given names. There may be fewer names than members present, because only
// people on the member list are named.
func (w *writer) writeNumberPresentAndNames(names []string) {
	label, t, h := w.Localise(lang.Text{"Có mặt", "Present"}), w.attendance.OverallTurnout(), w.M.HeadCount()
	if opening, isRecounted := w.openingCount(); isRecounted {
		t, h = w.turnoutOfOpening(opening), opening.HeadCount
	}

	figures := w.attendance.DescribeTurnout(t)
	if h.Sheet && !t.Unknown.Present {
		figures = w.Localise(lang.Text{"%s, theo danh sách ký tên", "%s, as on the sign-in sheet"}, figures)
	}
	isLabel := func(g meeting.Group) bool { return g.Unnamed > 0 && name.Equal(g.Name, label) }
	uncounted := t.Present == 0 && !h.Sheet
	switch {
	case uncounted && (w.M.HasFreeTextAttendance() || slices.ContainsFunc(w.M.Groups, isLabel)):
		// The groups say who was present.
	case uncounted:
		w.WriteLabelled(label, prose.BlankField)
	case len(names) == 0 || w.forReading:
		w.WriteLabelled(label, prose.AsSentence(figures))
	case t.Unknown.Present || len(names) < t.Present:
		w.WriteLabelled(label, w.Localise(lang.Text{"%s, trong đó có %s", "%s, including %s"},
			figures, prose.AsSentence(w.JoinNames(names))))
	default:
		w.writeNameList(label+" ("+figures+")", names)
	}
}

// openingCount returns the head count that gave the attendance at the opening, and reports whether a
// later one has replaced it.
func (w *writer) openingCount() (_ meeting.TimedHeadCount, isRecounted bool) {
	first := slices.IndexFunc(w.M.HeadCounts, meeting.TimedHeadCount.ReplacesRollCall)
	if first < 0 {
		return meeting.TimedHeadCount{}, false
	}

	counts := w.M.HeadCounts[first:]
	if len(counts) > 1 && onlyAddsMembership(counts[0].HeadCount, counts[1].HeadCount) {
		counts = counts[1:]
	}
	return counts[0], len(counts) > 1
}

// turnoutOfOpening returns the turnout of the result of openingCount. It covers everyone whom the
// minutes name as present.
func (w *writer) turnoutOfOpening(opening meeting.TimedHeadCount) meeting.Turnout {
	t := w.M.TurnoutAt(opening.At)
	t.Present = max(t.Present, w.attendance.VotersWhoCame())
	t.Members = max(t.Members, t.Present)
	return t
}

// The sentences that introduce a head count during the meeting.
var (
	countedFirst = prose.TimedText{
		Timed:   lang.Text{"Lúc %s, số có mặt được đếm.", "A count was taken at %s."},
		Untimed: lang.Text{"Số có mặt đã được đếm.", "A count was taken."},
	}
	countedAgain = prose.TimedText{
		Timed:   lang.Text{"Lúc %s, số có mặt được đếm lại.", "A new count was taken at %s."},
		Untimed: lang.Text{"Sau đó, số có mặt được đếm lại.", "A new count was taken later."},
	}
	notedWithoutCount = prose.TimedText{
		Timed:   lang.Text{"Tình hình lúc %s như sau.", "The position at %s was as follows."},
		Untimed: lang.Text{"Tình hình sau đó như sau.", "The position later was as follows."},
	}
)

// describeQuorumOverTime returns the sentences of the minutes about the quorum.
// They first say whether the quorum was met when attendance was first counted.
// They then report each time the quorum was lost or reached, and each recount that
// no agenda item reports. They do not mention a quorum that nobody counted or stated.
func (w *writer) describeQuorumOverTime() string {
	if w.M.Phase() == meeting.Planned {
		return ""
	}
	first := w.quorumAtRollCall()
	later, _ := w.describeQuorumChangesUntilRecount(first, w.firstQuorumCheckTime())
	text := w.quorumRuleSentence() + w.rollCallMomentSentence(first) + w.quorumSentences(first) +
		w.attendance.DescribeProxyGiversWhoCameLate() + w.attendance.RoundingOfSharesToVotesSentence() + later
	for _, r := range w.recounts() {
		if w.itemThatReports(r) == "" {
			text += " " + r.text
		}
	}
	return strings.TrimSpace(text)
}

// A recount is the report of a later head count, and of changes to the quorum after it.
type recount struct {
	key  meeting.EntryKey
	at   time.Time
	text string

	setsMembers bool // it gives the number of members that the list of attendance prints
}

// itemThatReports returns the agenda item during which the recount r was taken. It returns
// "" if r is reported with the first count: the item is confidential, r gives the number
// of members, or the quorum is left to the secretary.
func (w *writer) itemThatReports(r recount) meeting.ID {
	it := w.itemAt(r.at)
	if it == nil || r.setsMembers || w.isLeftToSecretary(entrykey.Quorum) {
		return ""
	}
	if _, confidential := w.M.ClosedSession(it.ID); confidential {
		return ""
	}
	return it.ID
}

// minutesEntriesForRecounts returns an entry for each later head count during an agenda item.
func (w *writer) minutesEntriesForRecounts(item meeting.ID) (entries []Entry) {
	for _, r := range w.recounts() {
		if item != "" && w.itemThatReports(r) == item {
			entries = append(entries, w.newParagraphEntry(r.key, r.at, r.text))
		}
	}
	return entries
}

// recounts returns the later head counts that have anything to report, in order.
func (w *writer) recounts() (recounts []recount) {
	if len(w.M.HeadCounts) <= 1 {
		return nil
	}

	first := w.quorumAtRollCall()
	_, met := w.describeQuorumChangesUntilRecount(first, w.firstQuorumCheckTime())
	opening, isRecounted := w.openingCount()
	undecided, turnout := first.Undecided, w.M.TurnoutAt(w.M.HeadCounts[0].At)
	for i, c := range w.M.HeadCounts[1:] {
		key := entryKeyWithIndex(entrykey.HeadCount, i+1)
		q, t, changes := w.attendance.QuorumAt(c.At, ""), w.M.TurnoutAt(c.At), ""
		if t != turnout {
			changes = w.attendance.TurnoutSentence(t)
		}

		// A new number of members may be reported beside the first count, away from those in between.
		changesMembers := c.Members != w.M.HeadCounts[i].Members
		followsOthers := changesMembers && len(recounts) > 0
		if q.Met != met || q.Undecided != undecided || followsOthers {
			changes += " " + w.quorumSentences(q)
		}
		changes = strings.TrimSpace(changes)

		isSameAttendance := q.Present == first.Present && q.Represented == first.Represented
		completesFirst := i == 0 && isSameAttendance && onlyAddsMembership(w.M.HeadCounts[0].HeadCount, c.HeadCount)
		if changes != "" && !completesFirst {
			changes = w.FormatTextWithTimeIfKnown(headCountIntroduction(w.M.HeadCounts[:i+1], c), c.At) + " " + changes
		}

		later, metAtEnd := w.describeQuorumChangesUntilRecount(q, c.At)
		if text := strings.TrimSpace(changes + later); text != "" {
			setsMembers := changesMembers && (!isRecounted || !c.At.After(opening.At))
			recounts = append(recounts, recount{key, c.At, text, setsMembers})
		}
		met, undecided, turnout = metAtEnd, q.Undecided, t
	}
	return recounts
}

// onlyAddsMembership reports whether now differs from was only by giving the number of
// members, which was unknown.
func onlyAddsMembership(was, now meeting.HeadCount) bool {
	now.Members = 0
	return was.UnknownTotals().Members && was == now
}

// headCountIntroduction returns the sentence that introduces c, which follows at least one
// earlier count. It says that people were counted only if c has a new number present.
func headCountIntroduction(earlier []meeting.TimedHeadCount, c meeting.TimedHeadCount) prose.TimedText {
	switch last := earlier[len(earlier)-1]; {
	case c.Present == last.Present && c.GroupPresent == last.GroupPresent:
		return notedWithoutCount
	case slices.ContainsFunc(earlier, hasNumberPresentOrQuorumFinding):
		return countedAgain
	}
	return countedFirst
}

// rollCallMomentSentence returns a sentence saying that the figures of the
// quorum q are those of the roll call, with a trailing space. It returns "" if q
// is reported without figures, or if they have not changed since.
func (w *writer) rollCallMomentSentence(q meeting.Quorum) string {
	hasFigures := !q.Unknown.Present && (w.M.IsWeighted() || q.Group != "" || q.Represented > 0)
	now := w.M.QuorumAt(attendance.DistantFuture, "")
	hasChanged := now.Present != q.Present || now.Represented != q.Represented || now.Votes != q.Votes
	if !hasFigures || !hasChanged {
		return ""
	}
	return w.Localise(lang.Text{"Số liệu tính tại lúc điểm danh. ", "These figures are as at the roll call. "})
}

// hasNumberPresentOrQuorumFinding reports whether the secretary's count c says how
// many members were present, or whether they made a quorum.
func hasNumberPresentOrQuorumFinding(c meeting.TimedHeadCount) bool {
	return c.ReplacesRollCall() || c.GroupPresent > 0 || c.Finding != meeting.NoFinding
}

// quorumSentences returns text stating whether the quorum q is met, as in "A
// quorum was present." If only one group of members counts towards q, it first
// says how many of them attended.
func (w *writer) quorumSentences(q meeting.Quorum) string {
	figures, present := "", w.FormatCount(q.Present)
	switch {
	case q.Group == "" || q.Unknown.Present:
	case q.Unknown.Members:
		figures = w.Localise(lang.Text{"%s: có mặt %s người. ", "%s: %s attended. "}, prose.UpperFirst(q.Group),
			present)
	default:
		figures = w.Localise(lang.Text{"%s: có mặt %s trên %s người. ", "%s: %s of %s attended. "},
			prose.UpperFirst(q.Group), present, w.FormatCount(q.Members))
	}
	if w.M.IsWeighted() && !q.Unknown.Present {
		figures += w.attendance.WeightedAttendanceSentences(q) + w.weightedQuorumSentence(q)
	} else {
		figures += w.attendance.AbsenteesCountedInQuorumSentence(q)
	}
	switch {
	case q.Undecided, w.MeetingType.IsStaffMeeting && !q.Stated:
		return strings.TrimSpace(figures)
	case q.Met:
		return figures + w.Localise(lang.Text{"Hội nghị đủ điều kiện tiến hành.", "A quorum was present."})
	}
	return figures + w.Localise(lang.Text{"Hội nghị chưa đủ điều kiện tiến hành.", "There was no quorum."})
}
