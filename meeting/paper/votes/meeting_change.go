package votes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// writeChangesOfSeats writes each decision to change the number of seats after the count of r.
func (w *Writer) writeChangesOfSeats(r *meeting.Round) {
	seats := append(slices.Clip(r.EarlierSeats), r.Rule.Quota)
	for i, was := range r.EarlierSeats {
		format := lang.Text{
			"Sau khi kiểm phiếu, Hội nghị quyết định đổi số lượng được chọn từ %[1]s thành %[2]s.",
			"After the count, the meeting decided to change the number to be chosen from %[1]s to %[2]s.",
		}
		if was == 0 {
			format = lang.Text{
				"Sau khi kiểm phiếu, Hội nghị quyết định giới hạn số lượng được chọn là %[2]s.",
				"After the count, the meeting decided to limit the number to be chosen to %[2]s.",
			}
		}
		w.WriteParagraph(w.localiseDecision(format, w.FormatCount(was), w.FormatCount(seats[i+1])))
	}
}

// nomineeNames lists the given nominees for the election of r.
func (w *Writer) nomineeNames(r *meeting.Round, ids ...meeting.ID) string {
	var found []string
	for _, n := range w.M.Election(r.Election).Nominees {
		if slices.Contains(ids, n.ID) {
			found = append(found, w.M.NomineeName(n))
		}
	}
	return w.joinCalled(found)
}

// splitWithdrawals returns the withdrawals after the round r that preceded its settlement, and the others.
func splitWithdrawals(r *meeting.Round) (before, others []meeting.CandidateWithdrew) {
	if r.Settlement == nil {
		return nil, r.Withdrawals
	}
	at := min(r.WithdrawalsBeforeSettlement, len(r.Withdrawals))
	return r.Withdrawals[:at], r.Withdrawals[at:]
}

// writeWithdrawalsBeforeSettlement writes who withdrew between the round r and its settlement.
func (w *Writer) writeWithdrawalsBeforeSettlement(r *meeting.Round) {
	before, _ := splitWithdrawals(r)
	w.writeWithdrawals(r, before)
}

func (w *Writer) writeWithdrawals(r *meeting.Round, withdrawals []meeting.CandidateWithdrew) {
	for _, x := range withdrawals {
		format := lang.Text{"Sau lần này, %s xin rút", "After this round, %s withdrew"}
		if x.Ineligible {
			format = lang.Text{
				"Sau lần này, %s được xác định là không đủ điều kiện", "After this round, %s was found to be ineligible",
			}
		}
		w.WriteParagraph(w.withPersonalReason(w.localise(format, w.nomineeNames(r, x.Candidate)), x.Reason))
	}
}

// writeChangesOfCandidates writes who withdrew after the round r and any settlement, and whom the
// meeting chose for the next one.
func (w *Writer) writeChangesOfCandidates(r *meeting.Round) {
	_, others := splitWithdrawals(r)
	w.writeWithdrawals(r, others)

	if r.ChosenForNext != nil {
		w.WriteParagraph(w.localiseDecision(lang.Text{
			"Hội nghị quyết định danh sách lần tiếp theo gồm: %s.", "The meeting chose %s to stand in the next round.",
		}, w.nomineeNames(r, r.ChosenForNext...)))
	}
}

// withPersonalReason returns a statement about a candidate with its reason, which is not read aloud.
func (w *Writer) withPersonalReason(statement, reason string) string {
	if w.ForReading {
		reason = ""
	}
	return w.SentenceWithReason(statement, reason)
}
