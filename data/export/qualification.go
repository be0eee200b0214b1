package export

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// An unqualifiedWarning reports that the proposal for awards recommends winners who have lost the
// award on which theirs draws.
type unqualifiedWarning struct{ names, award, source string }

func (w unqualifiedWarning) Error() string { return w.Sentence()[lang.English] }

// Warning returns true, because the document was written.
func (unqualifiedWarning) Warning() bool { return true }

// Sentence returns the message for the user, in each language.
func (w unqualifiedWarning) Sentence() lang.Text {
	return lang.Text{
		"Tờ trình đề nghị “%[2]s” cho %[1]s, nay không còn được “%[3]s”. Hãy kiểm tra trước khi gửi.",
		"The proposal recommends for “%[2]s” a winner who no longer has “%[3]s”: %[1]s. Check it before you send it.",
	}.With(w.names, w.award, w.source)
}

// warnOfUnqualifiedWinners reports each award of m that the proposal recommends for such a winner.
func (o Office) warnOfUnqualifiedWinners(m *meeting.Meeting) {
	public := m.Public()
	for _, e := range public.Elections {
		names := meeting.Names(public.UnqualifiedWinners(e))
		if len(names) > 0 && e.WinnersNeedOutsideApproval() && o.OnWarning != nil {
			o.OnWarning(unqualifiedWarning{strings.Join(names, "; "), e.Name, public.Election(e.From).Name})
		}
	}
}
