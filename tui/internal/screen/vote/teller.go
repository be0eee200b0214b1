package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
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
// teller has finished it, then takes the first one that has work or is expected
// to.
func (s *TellerScreen) Refresh(c *ui.Context) {
	if r := s.Screen.open(c); r == nil || r.State != meeting.Open || !s.works(r) && (s.SecondCount || r.Second != nil) {
		next := s.next(c.Meeting, s.works)
		if s.Screen.round = ""; next == nil { // the one in hand may be waited for still
			next = s.next(c.Meeting, func(r *meeting.Round) bool { return r.Second == nil || r.Recounting() })
		}
		if next != nil {
			s.Screen.round = next.ID
		}
	}
	s.Screen.Refresh(c)
}

// next is the first open round of papers, but for the one in hand, of which something holds; nil where there is none.
func (s *TellerScreen) next(m *meeting.Meeting, is func(*meeting.Round) bool) *meeting.Round {
	for _, r := range m.Piles() {
		if r.Method == meeting.SecretPapers && r.Issued != nil && !s.Screen.shows(r) && is(r) {
			return r
		}
	}
	return nil
}

// works reports whether a round has papers for this seat.
func (s *TellerScreen) works(r *meeting.Round) bool {
	if s.SecondCount {
		return r.Recounting() || r.Second == nil && r.Sheet == "" && len(r.Papers) >= *r.Issued
	}
	return r.Second == nil && len(r.Papers) < *r.Issued
}

// Actions returns the actions that enter ballot papers.
func (s *TellerScreen) Actions(c *ui.Context) []ui.Action {
	v, r := s.Screen, s.Screen.open(c)
	switch {
	case r == nil:
		return nil
	case s.SecondCount && r.Recounting():
		return v.recountActions(c, r)
	case s.SecondCount && s.works(r):
		begin := meeting.RecountBegun{Round: r.ID, Teller: s.Teller}
		return []ui.Action{ui.DialogAction([]string{"enter"}, text.RecountBegin, c.CheckFunc(begin),
			func() dialog.Dialog {
				loose := begin
				loose.Loose = true
				return dialog.NewPick(text.Capitalise(c.T(text.RecountBegin))+": "+r.Subject, []dialog.Option{
					{Label: c.T(text.PapersLoose), Detail: c.T(text.PapersBearHint), Out: ui.Record{Body: loose}},
					{Label: c.T(text.PapersNumbered), Out: ui.Record{Body: begin}},
				}, nil)
			})}
	case s.SecondCount, r.Recounting():
		return nil
	}
	done, turned := allIn(r, v.inHand(c, r)), v.entry.again != nil
	actions := slices.DeleteFunc(v.paperActions(c, r, ui.Action{Keys: []string{"esc"}}), func(a ui.Action) bool {
		return slices.Contains(a.Keys, "ctrl+r") || done && slices.Contains(a.Keys, "enter") || !turned && slices.Contains(a.Keys, "esc")
	})
	if next := s.next(c.Meeting, s.works); done && next != nil {
		on := ui.Action{
			Keys: []string{"enter"},
			Name: c.Literal(text.StationNext, next.Subject),
			Do:   func() request.Request { v.round = next.ID; return nil },
		}
		actions = append([]ui.Action{on}, actions...)
	}
	return actions
}

// idle is what is waited for while no pile is for this seat.
func (s *TellerScreen) idle(m *meeting.Meeting) lang.Text {
	for _, r := range m.Piles() {
		switch {
		case r.Method == meeting.SecretTotals:
			return text.StationTotals
		case r.Second != nil && r.Second.Ended:
			return text.StationBoth
		}
	}
	if s.SecondCount {
		return text.StationNoFirst
	}
	return text.StationNoCount
}

// Page returns the current ballot paper, or a message about what the teller is
// waiting for.
func (s *TellerScreen) Page(c *ui.Context) widget.Page {
	r := s.Screen.open(c)
	var waits lang.Text
	switch {
	case r == nil:
		waits = s.idle(c.Meeting)
	case s.SecondCount && r.Recounting(), !s.SecondCount && !r.Recounting():
		return s.Screen.paperPage(c, r)
	case s.SecondCount && r.Sheet != "":
		waits = lang.Same(c.Explain(meeting.ErrSheetOnce))
	case s.SecondCount && len(r.Papers) >= *r.Issued:
		waits = text.StationBegin.With(len(r.Papers))
	case s.SecondCount:
		waits = text.StationFirst.With(len(r.Papers), *r.Issued)
	default:
		waits = text.StationSecond
	}
	var p widget.Page
	if r != nil {
		p.Intro = []widget.Passage{subjectPassage(c, r)}
	}
	return c.EmptyPage(p, waits)
}
