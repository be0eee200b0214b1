package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Declines returns the sentences for each winner of r who declined a seat or was found ineligible:
// what happened, and the outcome for the seat. Documents, screens and the room view all use them.
func Declines(l lang.Speaker, r *meeting.Round) (sentences []string) {
	for _, d := range r.Declined {
		sentences = append(sentences, l.T(declineFormat(d), d.By.Name))
		if r.Rule.Quota > 0 { // otherwise there is no seat to pass on
			sentences = append(sentences, successionSentence(l, d))
		}
	}
	return sentences
}

// declineFormat returns the sentence that says why a winner, whom it takes as its argument, has no seat.
func declineFormat(d meeting.Decline) lang.Text {
	switch {
	case d.Ineligible:
		return lang.Text{"%s được xác định là không đủ điều kiện.", "%s was found to be ineligible."}
	case d.OfAward:
		return lang.Text{"%s xin không nhận.", "%s declined the award."}
	}
	return lang.Text{"%s trúng cử nhưng xin không nhận nhiệm vụ.", "%s declined to serve."}
}

// successionSentence returns the sentence that says what became of a seat that its winner gave up.
func successionSentence(l lang.Speaker, d meeting.Decline) string {
	choose := func(office, award lang.Text) lang.Text {
		if d.OfAward {
			return award
		}
		return office
	}
	switch d.Then {
	case meeting.NextInVotes:
		return l.T(choose(
			lang.Text{"%s có số phiếu cao liền kề, trúng cử thay.", "The seat went to %s, who was next in votes."},
			lang.Text{"%s có số phiếu cao liền kề, được chọn thay.", "%s was next in votes, and was chosen instead."},
		), d.Next.Name)
	case meeting.NewBallot:
		return l.T(choose(
			lang.Text{"Vị trí này được bầu lại.", "A new election was called for the seat."},
			lang.Text{"Chỉ tiêu này được bình chọn lại.", "A new vote was called."},
		))
	}
	return l.T(choose(
		lang.Text{"Vị trí này để trống.", "The seat was left vacant."},
		lang.Text{"Chỉ tiêu này để trống.", "Nobody was chosen instead."},
	))
}

// declinedSeatsText returns the [Declines] of r as one text.
func (w *Writer) declinedSeatsText(r *meeting.Round) string {
	titled := meeting.Round{Rule: r.Rule}
	for _, d := range r.Declined {
		d.By.Name, d.Next.Name = w.called(d.By.Name), w.called(d.Next.Name)
		titled.Declined = append(titled.Declined, d)
	}
	return strings.Join(Declines(w, &titled), " ")
}
