package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Declines say who did not take a seat after a round, and what became of it: on paper, on the screen and to the hall.
func Declines(l lang.Speaker, r *meeting.Round) (said []string) {
	for _, d := range r.Declined {
		then := l.T(lang.Text{"Vị trí này để trống.", "The place was left vacant."})
		switch d.Then {
		case meeting.NextInVotes:
			then = l.T(lang.Text{
				"%s có số phiếu cao liền kề, trúng cử thay.", "The place went to %s, who was next in votes.",
			},
				d.Next.Name)
		case meeting.NewBallot:
			then = l.T(lang.Text{"Vị trí này được bầu lại.", "A new election was called for the place."})
		case meeting.StaysOpen:
		}
		said = append(said,
			l.T(lang.Text{"%s trúng cử nhưng xin không nhận nhiệm vụ.", "%s declined to serve."}, d.By.Name), then)
	}
	return said
}

// declined tells that of these rounds; it is empty where all took their seats.
func (w *writer) declined(rounds ...*meeting.Round) string {
	var said []string
	for _, r := range rounds {
		said = append(said, Declines(w, r)...)
	}
	return strings.Join(said, " ")
}
