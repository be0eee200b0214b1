package votes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// IgnoredProxyInstructionSentences returns sentences that say where the count of
// the motion r goes against the instructions to proxies, and whether r has been
// amended since they were given. For a secret vote they give no names or figures.
func IgnoredProxyInstructionSentences(l lang.Speaker, m *meeting.Meeting, r *meeting.Round) (sentences []string) {
	check := m.CheckInstructions(r)
	switch {
	case len(check.Departures) == 0 && !check.Unmet:
	case r.Method.Secret():
		sentences = append(sentences, l.T(lang.Text{
			"Số phiếu đã kiểm không khớp với lời dặn của những người ủy quyền.",
			"The votes counted departed from the proxy instructions.",
		}))
	case len(check.Departures) == 0:
		instructed := DescribeVoteSplit(l, check.Weighting, check.Instructed)
		sentences = append(sentences, l.T(unmetInstructionsFormat(r), instructed))
	default:
		for _, d := range check.Departures {
			sentences = append(sentences, departureSentence(l, m, r, d, check.Weighting))
		}
	}
	if check.Amended {
		sentences = append(sentences, l.T(lang.Text{
			"Nội dung này đã được sửa đổi sau khi những người ủy quyền dặn cách biểu quyết.",
			"The motion was amended after the proxy instructions had been given.",
		}))
	}
	return sentences
}

// unmetInstructionsFormat returns the sentence for an open vote r whose result as
// a whole goes against the instructions. It takes the sum of the instructions.
func unmetInstructionsFormat(r *meeting.Round) lang.Text {
	switch {
	case r.Uncounted():
		return lang.Text{
			"Không đếm phiếu; kết quả khác với lời dặn của một số người ủy quyền (đã dặn: %s).",
			"The votes were not counted, and the result goes against some of the proxy instructions (%s).",
		}
	case r.Totals != nil:
		return lang.Text{
			"Số tay đã đếm không khớp với lời dặn của những người ủy quyền (%s).",
			"The hands counted did not reflect the proxy instructions (%s).",
		}
	}
	return lang.Text{
		"Số tổng của tổ kiểm phiếu không khớp với lời dặn của những người ủy quyền (%s).",
		"The tellers' totals departed from the proxy instructions (%s).",
	}
}

// departureSentence names the card or member of d, and gives its instructions and
// its votes in the open vote r.
func departureSentence(
	l lang.Speaker, m *meeting.Meeting, r *meeting.Round, d meeting.Departure, w meeting.Weighting,
) string {
	instructed, cast := DescribeVoteSplit(l, w, d.Instructed), DescribeVoteSplit(l, w, d.Cast)
	if card := r.Card(d.Card); card != nil {
		return l.T(lang.Text{
			"Thẻ số %d (%s) không theo lời dặn của người ủy quyền (%s). Thẻ này được ghi là: %s.",
			"Card %d (%s) departed from its proxy instructions (%s). It was recorded as: %s.",
		}, d.Card, m.CardHolderName(*card), instructed, cast)
	}
	return l.T(lang.Text{
		"Phiếu của %s không theo lời dặn của người ủy quyền (%s). Phiếu này được ghi là: %s.",
		"The vote of %s departed from its proxy instructions (%s). It was recorded as: %s.",
	}, m.ProxyGiverOrHolderName(meeting.Party{Unit: d.Member}), instructed, cast)
}
