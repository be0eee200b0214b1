package questions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// This file decides which step waits for which question. A step is stopped before its form opens, so that the
// form proposes true figures. Its events are stopped too, because the secretary can type while a form is open.

// A gate holds the questions that a step must wait for. The zero value lets every step pass.
type gate struct {
	doubts Doubts
	// doubtfulQuorum finds the quorum that the step relies on, if it is in doubt. It may be nil.
	doubtfulQuorum func(*meeting.Meeting) (meeting.Quorum, bool)
}

// outcomes holds what follows a question. Any of them may be nil.
type outcomes struct {
	unchanged request.Request // the answer has left the meeting as it was
	changed   request.Request
	cancelled request.Request
}

func attendanceGate() gate { return gate{doubts: Attendance} }

func votingGate() gate { return gate{Attendance, (*meeting.Meeting).DoubtfulQuorumForVote} }

func closingGate(c *ui.Context) gate {
	return gate{Askable(c, Closing), (*meeting.Meeting).DoubtfulQuorumInMinutes}
}

// ask returns a request that asks the first open question of g, or nil if there is none.
func (g gate) ask(c *ui.Context, next outcomes) request.Request {
	if !isAtConsole(c) {
		return nil
	}

	if open := Open(c.Meeting, g.doubts); open != nil {
		return open[0].ask(c, func(chosen []bool) request.Request {
			if slices.Contains(chosen, true) {
				return next.changed
			}
			return next.unchanged
		}, next.cancelled)
	}

	if g.doubtfulQuorum == nil || c.Meeting.Phase() != meeting.Running {
		return nil
	}
	if ofAll, isDoubtful := g.doubtfulQuorum(c.AtCursor()); isDoubtful {
		return askAboutQuorum(c, ofAll, next)
	}
	return nil
}

// askAll returns a request that asks each open question of g, and handles then once none is left.
func (g gate) askAll(then request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		if ask := g.ask(c, outcomes{unchanged: g.askAll(then), changed: g.askAll(then)}); ask != nil {
			return ask
		}
		return then
	}
}

// isAtConsole reports whether c can ask questions. A correction and an assistant's device cannot. Neither can
// close, export or sign.
func isAtConsole(c *ui.Context) bool { return c.Meeting != nil && c.Device == "" && !c.IsPast }

// Before returns a request that asks each open question about the doubts, and handles then once none is left.
func Before(doubts Doubts, then request.Request) ui.WithContext {
	return gate{doubts: doubts}.askAll(then)
}

// BeforeVoting is like [Before] for the questions on which a vote depends.
func BeforeVoting(then request.Request) ui.WithContext { return votingGate().askAll(then) }

// BeforeAgreeing is like [BeforeVoting] for a decision that is recorded only as text, such as the approval of the
// last minutes. It drops write if an answer changes the attendance or the quorum.
func BeforeAgreeing(write request.Request) ui.WithContext {
	return func(c *ui.Context) request.Request {
		next := outcomes{unchanged: BeforeAgreeing(write), changed: ui.WithContext(reportChange)}
		if ask := votingGate().ask(c, next); ask != nil {
			return ask
		}
		return write
	}
}

// BeforeClosing is like [Before] for closing the meeting. It leaves a question that is not [Askable] for later.
func BeforeClosing(c *ui.Context, then request.Request) ui.WithContext {
	return closingGate(c).askAll(then)
}

// BeforeAction returns a request that asks an open question which act must not pass, or nil if there is none.
// again follows any answer. It should look for the action afresh, because another step may then be due.
func BeforeAction(c *ui.Context, act ui.Action, again request.Request) request.Request {
	if c.Meeting == nil || c.Meeting.Phase() != meeting.Running {
		return nil
	}

	g := gateOfAction(act)
	if (g.doubts != nil || opensMotionForm(act)) && act.Err() != nil {
		if c.Meeting.CheckAttendanceForVote() == nil { // no answer would enable it
			return nil
		}
		g = attendanceGate()
	}
	return g.ask(c, outcomes{unchanged: again, changed: again})
}

// opensMotionForm reports whether act opens a form for the words of a motion.
func opensMotionForm(act ui.Action) bool {
	return act.Command == text.MotionOpen || act.Command == text.RecordedVote
}

// gateOfAction returns the gate that act must pass.
func gateOfAction(act ui.Action) gate {
	switch {
	case opensMotionForm(act): // the motion is typed blind, so only saving it asks
		return gate{}
	case act.Command == text.PledgeSign:
		return attendanceGate()
	}

	switch step := act.Step; step.Duty {
	case due.PutMotion, due.OpenVote, due.DeclareElected, due.IssuePapers, due.CountVotes, due.DeclareResult,
		due.SettleSeats:
		return votingGate()
	case due.MeetQuorum, due.SignPledge, due.MarkAbsent:
		return attendanceGate()
	case due.NoteItem:
		if step.Item.Type == meeting.LastTime && !act.TakesText { // F4 offers their approval
			return votingGate()
		}
	}
	return gate{}
}

// BeforeRecording returns a request that asks an open question which the bodies must not pass, or nil if there is
// none. record, which saves the bodies, follows an answer that changes nothing. It was built for the meeting as it
// was, so otherwise back, which may be nil, returns the secretary to her form.
func BeforeRecording(c *ui.Context, record, back request.Request, bodies ...meeting.Body) request.Request {
	next := outcomes{unchanged: record, changed: back, cancelled: back}
	for _, b := range bodies {
		g := gateOfEvent(c, b)
		switch b.(type) {
		case meeting.MinutesSigned: // its stored text depends on any answer
			next.unchanged = back
		case meeting.Closed:
		default:
			next.changed = g.askAll(request.Batch{back, ui.WithContext(reportChange)})
		}

		if ask := g.ask(c, next); ask != nil {
			return ask
		}
	}
	return nil
}

// reportChange returns a request that says why the interrupted step was not recorded.
func reportChange(c *ui.Context) request.Request {
	if err := c.AtCursor().Voting().Err(); err != nil {
		return request.Error{Err: err}
	}
	return ui.Notify{Text: c.T(text.AttendanceChanged)}
}

// ReadsAttendance reports whether recording b depends on who is present, or on who has a vote.
func ReadsAttendance(c *ui.Context, b meeting.Body) bool {
	return slices.Contains(gateOfEvent(c, b).doubts, meeting.AttendanceDoubt)
}

// gateOfEvent returns the gate to pass before recording b. The single papers, cards and answers of a
// count have none, because the secretary enters them blind. The declaration of their result has one.
func gateOfEvent(c *ui.Context, b meeting.Body) gate {
	switch b := b.(type) {
	case meeting.RoundOpened, meeting.MethodChosen, meeting.PollDemanded, meeting.PapersIssued,
		meeting.TotalsEntered, meeting.ConsensusAsked, meeting.PollTotalled, meeting.RemainingVotesAssigned,
		meeting.RoundDeclared, meeting.ResultStated, meeting.UnopposedDeclared:
		return votingGate()
	case meeting.HeadsAnnounced:
		if b.Hands != nil || b.Agreed {
			return votingGate()
		}
	case meeting.PledgeSigned:
		return attendanceGate()
	case meeting.Closed:
		return closingGate(c)
	case meeting.MinutesSigned:
		return gate{doubts: Signing}
	}
	return gate{}
}
