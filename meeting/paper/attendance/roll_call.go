package attendance

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// RollCallTime returns when the roll call ended. Anyone who arrives after it is
// late. Before the roll call, the result is in the distant future.
func (w *Writer) RollCallTime() time.Time {
	if w.rollCallEnd.IsZero() { // RollCalled reads every member, and callers ask once for each
		w.rollCallEnd = w.M.RollCalled()
	}
	if w.rollCallEnd.IsZero() {
		w.rollCallEnd = DistantFuture
	}
	return w.rollCallEnd
}

// DistantFuture is later than any event.
var DistantFuture = time.Unix(1<<40, 0)

// MeetingAtRollCall returns a copy of the meeting that has only the voting
// members at the roll call. It leaves out those who joined later, and those who
// had resigned without attending.
func (w *Writer) MeetingAtRollCall() *meeting.Meeting {
	return w.M.LeavingOut(func(u *meeting.Unit) bool {
		resignedUnseen := u.Resigned != nil && !u.Resigned.At.After(w.RollCallTime()) && u.Arrived().IsZero()
		return w.joinedAfterRollCall(u) || resignedUnseen || !w.M.HasVote(u)
	})
}

// TurnoutAtRollCall is like OverallTurnout, but counts only the members of
// MeetingAtRollCall.
func (w *Writer) TurnoutAtRollCall() meeting.Turnout {
	return NewWriter(w.Fork(w.MeetingAtRollCall())).OverallTurnout()
}

// joinedAfterRollCall reports whether u became a member after the roll call.
func (w *Writer) joinedAfterRollCall(u *meeting.Unit) bool {
	return u.Joined != nil && u.Joined.At.After(w.RollCallTime())
}

// VotersWhoJoinedLater returns the members with a vote who joined after the roll call.
func (w *Writer) VotersWhoJoinedLater() []*meeting.Unit {
	isOther := func(u *meeting.Unit) bool { return !w.joinedAfterRollCall(u) || !w.M.HasVote(u) }
	return slices.DeleteFunc(slices.Clone(w.M.Units), isOther)
}

// MembershipTexts holds, for each way to join or leave, a remark for the
// attendance list and a sentence for the agenda item.
var MembershipTexts = map[meeting.Passage]struct{ Remark, Sentence prose.TimedText }{
	meeting.Joined: {
		prose.TimedText{
			Timed:   lang.Text{"là thành viên từ %s", "a member from %s"},
			Untimed: lang.Text{"thành viên mới", "new member"},
		},
		prose.TimedText{
			Timed:   lang.Text{"%s trở thành thành viên lúc %s", "%s became a member at %s"},
			Untimed: lang.Text{"%s trở thành thành viên", "%s became a member"},
		},
	},
	meeting.CoOpted: {
		prose.TimedText{
			Timed:   lang.Text{"được bổ sung lúc %s", "co-opted at %s"},
			Untimed: lang.Text{"được bổ sung", "co-opted"},
		},
		prose.TimedText{
			Timed:   lang.Text{"%s được bổ sung làm thành viên lúc %s", "%s was co-opted as a member at %s"},
			Untimed: lang.Text{"%s được bổ sung làm thành viên", "%s was co-opted as a member"},
		},
	},
	meeting.Admitted: {
		prose.TimedText{
			Timed:   lang.Text{"được kết nạp lúc %s", "admitted at %s"},
			Untimed: lang.Text{"được kết nạp", "admitted"},
		},
		prose.TimedText{
			Timed:   lang.Text{"%s được kết nạp lúc %s", "%s was admitted as a member at %s"},
			Untimed: lang.Text{"%s được kết nạp", "%s was admitted as a member"},
		},
	},
	meeting.Resigned: {
		prose.TimedText{
			Timed:   lang.Text{"thôi làm thành viên lúc %s", "resigned at %s"},
			Untimed: lang.Text{"thôi làm thành viên", "resigned"},
		},
		prose.TimedText{
			Timed:   lang.Text{"%s thôi làm thành viên từ %s", "%s resigned at %s"},
			Untimed: lang.Text{"%s thôi làm thành viên", "%s resigned"},
		},
	},
}

// MembershipRemark returns a one-element slice with a remark on a member's
// joining or resignation, or nil if c is nil.
func (w *Writer) MembershipRemark(c *meeting.Membership) []string {
	if c == nil {
		return nil
	}
	return []string{w.FormatTextWithTimeIfKnown(MembershipTexts[c.How].Remark, c.At)}
}
