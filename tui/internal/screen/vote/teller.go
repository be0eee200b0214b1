package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// TellerScreen is the screen of a teller on another device. It only enters
// ballot papers, for either the first count or the independent second count.
type TellerScreen struct {
	Screen *Screen
	// SecondCount selects the second count, which shows nothing of the first.
	SecondCount bool
	// Teller is the teller's name.
	Teller string
}

// Refresh selects the vote to count. It stays on the current vote until this
// teller has finished it. It then selects the first vote with ballot papers to
// enter, or else the first whose counting is unfinished.
func (s *TellerScreen) Refresh(c *ui.Context) {
	if s.needsOtherCount(s.Screen.shownRound(c)) {
		next := s.findOtherCount(c.Meeting, s.hasPapersToEnter)
		s.Screen.roundID = "" // so that the search below can find the current vote too
		if next == nil {
			unfinished := func(r *meeting.Round) bool { return r.Second == nil || r.Recounting() }
			next = s.findOtherCount(c.Meeting, unfinished)
		}
		if next != nil {
			s.Screen.roundID = next.ID
		}
	}
	s.Screen.Refresh(c)
}

// needsOtherCount reports whether the teller has finished with the vote r and
// should move on to another. r may be nil. A teller of the first count stays on
// a fully entered vote until its second count begins.
func (s *TellerScreen) needsOtherCount(r *meeting.Round) bool {
	if r == nil || r.State != meeting.Open {
		return true
	}
	return !s.hasPapersToEnter(r) && (s.SecondCount || r.Second != nil)
}

// findOtherCount returns another vote for the teller to count, or nil if there
// is none. That is the first open vote whose ballot papers have been issued and
// for which match returns true.
func (s *TellerScreen) findOtherCount(m *meeting.Meeting, match func(*meeting.Round) bool) *meeting.Round {
	for _, r := range m.Piles() {
		if r.Method == meeting.SecretPapers && r.Issued != nil && !s.Screen.isShowing(r) && match(r) {
			return r
		}
	}
	return nil
}

// hasPapersToEnter reports whether this teller can enter ballot papers of r. A
// second count must wait until the first is complete, and is not possible for a
// combined ballot paper.
func (s *TellerScreen) hasPapersToEnter(r *meeting.Round) bool {
	if s.SecondCount {
		canBegin := r.Second == nil && r.Sheet == "" && len(r.Papers) >= *r.Issued
		return r.Recounting() || canBegin
	}
	return r.Second == nil && len(r.Papers) < *r.Issued
}

// Actions returns the actions that enter ballot papers.
func (s *TellerScreen) Actions(c *ui.Context) []ui.Action {
	v, c := s.Screen.withMarks(c)
	r := v.shownRound(c)
	switch {
	case r == nil:
		return nil
	case s.SecondCount && r.Recounting():
		return v.recountActions(c, r)
	case s.SecondCount && s.hasPapersToEnter(r):
		begin := meeting.RecountBegun{Round: r.ID, Teller: s.Teller}
		return []ui.Action{ui.DialogAction([]string{"enter"}, text.RecountBegin, c.CheckFunc(begin),
			func() dialog.Dialog {
				loose := begin
				loose.Loose = true
				title := name.Capitalise(c.T(text.RecountBegin.Label)) + ": " + text.PlainTextOnOneLine(r.Subject)
				return dialog.NewPick(title, []dialog.Option{
					{
						Label:  c.T(text.PapersLoose),
						Detail: c.T(text.PapersBearHint),
						Result: ui.RecordOf(loose),
					},
					{Label: c.T(text.PapersNumbered), Result: ui.RecordOf(begin)},
				}, nil)
			})}
	case s.SecondCount, r.Recounting():
		return nil
	}

	done := v.isCountComplete(r, v.currentPaper(c, r))
	// A teller cannot see the result, and Esc only leaves an earlier ballot paper.
	unavailable := func(a ui.Action) bool {
		showsResult := slices.Contains(a.Keys, "ctrl+r") || (done && slices.Contains(a.Keys, "enter"))
		leavesCount := v.entry.earlier == nil && slices.Contains(a.Keys, "esc")
		return showsResult || leavesCount
	}
	actions := slices.DeleteFunc(v.firstCountActions(c, r, ui.Action{Keys: []string{"esc"}}), unavailable)

	if next := s.findOtherCount(c.Meeting, s.hasPapersToEnter); done && next != nil {
		goToNext := ui.Action{
			Keys:    []string{"enter"},
			Command: text.AdHoc(c.Literal(text.DeviceNext.Label, next.Subject)),
			Do:      func() request.Request { v.roundID = next.ID; return nil },
		}
		actions = append([]ui.Action{goToNext}, actions...)
	}
	return actions
}

// idleMessage returns the message that explains why this teller has no ballot
// papers to enter.
func (s *TellerScreen) idleMessage(m *meeting.Meeting) lang.Text {
	for _, r := range m.Piles() {
		switch {
		case r.Method == meeting.SecretTotals:
			return text.DeviceTotals
		case r.Second != nil && r.Second.Ended:
			return text.DeviceBoth
		}
	}
	if s.SecondCount {
		return text.DeviceNoFirst
	}
	return text.DeviceNoCount
}

// Page returns the current ballot paper, or a message about what the teller is
// waiting for.
func (s *TellerScreen) Page(c *ui.Context) widget.Page {
	r := s.Screen.shownRound(c)
	var message lang.Text
	switch {
	case r == nil:
		message = s.idleMessage(c.Meeting)
	case s.SecondCount == r.Recounting():
		v, c := s.Screen.withLine(c)
		return v.paperPage(c, r)
	case s.SecondCount && r.Sheet != "":
		message = lang.Same(c.Explain(meeting.ErrSheetOnce))
	case s.SecondCount && len(r.Papers) >= *r.Issued:
		message = text.DeviceBegin.With(len(r.Papers))
	case s.SecondCount:
		message = text.DeviceFirst.With(len(r.Papers), *r.Issued)
	default:
		message = text.DeviceSecond
	}
	var p widget.Page
	if r != nil {
		p.Intro = []widget.Passage{subjectPassage(c, r)}
	}
	return c.EmptyPage(p, message)
}

// Answer implements [ui.AnswerScreen].
func (s *TellerScreen) Answer(c *ui.Context, typed string) (ui.Answer, bool) {
	if r := s.Screen.shownRound(c); r == nil || s.SecondCount != r.Recounting() {
		return ui.Answer{}, false
	}
	return s.Screen.Answer(c, typed)
}
