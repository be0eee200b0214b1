package correct

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// describeMisfit returns a line that names the entry that no longer fits.
func describeMisfit(c *ui.Context, misfit *meeting.MisfitError) string {
	return c.T(text.MisfitTitle, history.NameEntry(c, misfit.Body))
}

// explainMisfit returns the sentences that say why an entry no longer fits, and to which vote it belongs.
// They name no confidential vote while the room can see them.
func explainMisfit(c *ui.Context, misfit *meeting.MisfitError) string {
	why := c.Explain(misfit.Err)
	if errors.Is(misfit, meeting.ErrUnknown) {
		why = c.T(text.MisfitRemoved)
	}

	m := c.Meeting
	if c.VisibleToRoom {
		m = m.Public()
	}
	r := m.RoundOf(misfit.Body)
	if e := m.ElectionOf(misfit.Body); r == nil && e != nil {
		r = cmp.Or(m.RoundsOn(e)...)
	}
	if r == nil {
		return why
	}
	return c.T(text.MisfitVote, text.PlainTextOnOneLine(r.Subject), why)
}

// misfitPicker returns a dialog that asks what to do about an entry that no longer fits.
func (s *Session) misfitPicker(c *ui.Context, misfit *meeting.MisfitError) dialog.Dialog {
	a, i := newAnswers(c, s), misfit.Index
	kept := s.draft.VoteToKeep(misfit)
	if kept != nil {
		a.add(text.MisfitKeep, edit(func(d *revise.Draft) { d.KeepAsHeld(misfit) }))
		a.add(text.WrongVote, strikeVote(kept.ID))
	}
	if errors.Is(misfit, meeting.ErrTimeOrder) {
		a.addTime(text.WrongTime, i)
	}
	if i > 0 && meeting.CanBeRevised(misfit.Body) && kept == nil {
		a.add(text.MisfitRetype, a.retype(i).start)
		a.addStrike(i)
	}
	a.add(text.MisfitGoOn, func(*ui.Context, *Session) request.Request { s.showsScreen = true; return nil })
	a.add(text.CorrectingCancel.Label, func(*ui.Context, *Session) request.Request { return End{} })
	for i := range a.options {
		a.options[i].Note = cmp.Or(lostQualification(c, misfit, kept), explainMisfit(c, misfit))
	}
	return a.picker(describeMisfit(c, misfit))
}

// lostQualification returns a sentence that names the winners of the vote kept from whom the
// correction takes the award on which it draws. It returns "" if there are none, or kept is nil.
func lostQualification(c *ui.Context, misfit *meeting.MisfitError, kept *meeting.Round) string {
	e := c.Meeting.Election(ui.OrZero(kept).Election)
	source := misfit.Before.Election(ui.OrZero(e).From)
	if source == nil {
		return ""
	}
	qualified := misfit.Before.Winners(source)
	lost := slices.DeleteFunc(c.Meeting.Winners(e), func(w meeting.Candidate) bool {
		return slices.ContainsFunc(qualified, func(q meeting.Candidate) bool { return q.ID == w.ID })
	})
	if len(lost) == 0 {
		return ""
	}
	return c.T(text.NoLongerQualifies, strings.Join(meeting.Names(lost), "; "), e.Name, source.Name)
}
