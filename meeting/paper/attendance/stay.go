package attendance

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// The remarks on a member who came in after the start.
var (
	returnedRemark = prose.TimedText{
		Timed:   lang.Text{"trở lại lúc %s", "returned at %s"},
		Untimed: lang.Text{"sau đó trở lại", "returned later"},
	}
	lateRemark = prose.TimedText{
		Timed:   lang.Text{"đến lúc %s", "arrived at %s"},
		Untimed: lang.Text{"đến sau khi khai mạc", "arrived after the start"},
	}
)

// NoVoteRemark marks a listed member whom the totals leave out for having no vote.
var NoVoteRemark = lang.Text{"không có quyền biểu quyết", "without a vote"}

// StayRemarks returns a remark for each late arrival, departure and return of
// the member u. It leaves joining and resigning to MembershipRemark.
func (w *Writer) StayRemarks(u *meeting.Unit) []string {
	return w.StayRemarksWith(u, func(remark string, _ time.Time) string { return remark })
}

// StayRemarksWith is like [Writer.StayRemarks], but passes each remark and its time through extend.
func (w *Writer) StayRemarksWith(u *meeting.Unit, extend func(remark string, at time.Time) string) (remarks []string) {
	previous := meeting.Unmarked
	for _, mv := range ArrivalsAndDepartures(w.M, u) {
		switch {
		case u.Joined != nil && mv.At.Equal(u.Joined.At), u.Resigned != nil && mv.At.Equal(u.Resigned.At):
		case mv.Status == meeting.Left:
			remarks = append(remarks, extend(w.DepartureRemark(mv.At), mv.At))
		case previous == meeting.Left:
			remarks = append(remarks, extend(w.FormatTextWithTimeIfKnown(returnedRemark, mv.At), mv.At))
		case mv.At.After(w.RollCallTime()):
			remarks = append(remarks, extend(w.FormatTextWithTimeIfKnown(lateRemark, mv.At), mv.At))
		}
		previous = mv.Status
	}
	return remarks
}

// isMistakenAbsence reports whether a member who left and returned at the given times was marked
// as gone by mistake. That is so if they returned within a minute of a live meeting, and no vote
// was decided without them.
func isMistakenAbsence(m *meeting.Meeting, left, returned time.Time) bool {
	if m.IsEnteredAfterMeeting() || returned.Sub(left) >= time.Minute {
		return false
	}
	return !slices.ContainsFunc(m.Rounds, func(r *meeting.Round) bool {
		at := VoteTime(r)
		return r.State == meeting.Declared && at.After(left) && at.Before(returned)
	})
}

// ArrivalsAndDepartures returns the times at which the member u came and left,
// for documents. It drops any absence that was a mistaken entry.
func ArrivalsAndDepartures(m *meeting.Meeting, u *meeting.Unit) []meeting.Move {
	var out []meeting.Move
	for _, mv := range u.Stay() {
		last := len(out) - 1
		returned := last > 0 && mv.Status == meeting.Present && out[last].Status == meeting.Left
		if returned && isMistakenAbsence(m, out[last].At, mv.At) {
			out = out[:last]
			continue
		}
		out = append(out, mv)
	}
	return out
}
