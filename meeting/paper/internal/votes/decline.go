package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Declines returns two sentences for each winner of r who declined a seat: the
// refusal, and the outcome for the seat. Documents, screens and the room view
// all use them.
func Declines(l lang.Speaker, r *meeting.Round) (sentences []string) {
	for _, d := range r.Declined {
		outcome := l.T(lang.Text{"Vị trí này để trống.", "The seat was left vacant."})
		switch d.Then {
		case meeting.NextInVotes:
			format := lang.Text{
				"%s có số phiếu cao liền kề, trúng cử thay.", "The seat went to %s, who was next in votes.",
			}
			outcome = l.T(format, d.Next.Name)
		case meeting.NewBallot:
			outcome = l.T(lang.Text{"Vị trí này được bầu lại.", "A new election was called for the seat."})
		case meeting.StaysOpen:
		}
		sentences = append(sentences,
			l.T(lang.Text{"%s trúng cử nhưng xin không nhận nhiệm vụ.", "%s declined to serve."}, d.By.Name), outcome)
	}
	return sentences
}

// declinedSeatsText returns the [Declines] of r as one text.
func (w *Writer) declinedSeatsText(r *meeting.Round) string { return strings.Join(Declines(w, r), " ") }
