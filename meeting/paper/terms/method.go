package terms

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// MethodNameOf returns the name of the method of the vote r. A show of hands is the
// default for a motion, so it is named only if somebody counted hands.
func (w *Writer) MethodNameOf(r *meeting.Round) lang.Text {
	if r.Method == meeting.ShowOfHands && r.Consensus != nil {
		return lang.Text{"biểu quyết", "vote"}
	}
	return w.MethodName(r)
}

// MethodName returns the name of the voting method of r. A weighted ballot is not called secret,
// because each ballot paper has its voter's card number and signature. In Vietnamese, a poll is just
// a vote, because nobody need have raised a card.
func (w *Writer) MethodName(r *meeting.Round) lang.Text {
	switch m := r.Method; {
	case m.Secret() && r.Rule.Weighted:
		return NounForVotingMethod(m)
	case m.Secret():
		return lang.Text{"bỏ phiếu kín", "secret ballot"}
	case m == meeting.RollCallVote, m == meeting.Poll && r.ByName:
		return lang.Text{"biểu quyết gọi tên", "roll call"}
	case m == meeting.Poll:
		return lang.Text{"biểu quyết", "poll"}
	case m == meeting.Consensus:
		return lang.Text{"lấy ý kiến nhất trí", "general consent"}
	}
	return lang.Text{"biểu quyết giơ tay", "show of hands"}
}

// PollName is the name of a poll in a sentence that contrasts it with a show of hands.
var PollName = lang.Text{"biểu quyết theo số phiếu", "poll"}

// NounForVotingMethod returns the general word for a vote by method m, such as "ballot"
// or "vote".
func NounForVotingMethod(m meeting.Method) lang.Text {
	switch {
	case m.Secret():
		return lang.Text{"bỏ phiếu", "ballot"}
	case m == meeting.Consensus:
		return lang.Text{"lấy ý kiến", "vote"}
	}
	return lang.Text{"biểu quyết", "vote"}
}

// NounAfterVoteCount returns the word, such as "votes", that follows a number
// of votes in favour under the voting method m.
func NounAfterVoteCount(m meeting.Method) lang.Text {
	if m.Secret() || m == meeting.Poll {
		return lang.Text{"phiếu", "vote(s)"}
	}
	return lang.Text{"ý kiến đồng ý", "vote(s)"}
}

// NounForNumberOfVotes returns the term for a candidate's number of votes under
// the voting method m.
func NounForNumberOfVotes(m meeting.Method) lang.Text {
	if m.Secret() {
		return lang.Text{"số phiếu", "votes"}
	}
	return lang.Text{"số tán thành", "votes"}
}
