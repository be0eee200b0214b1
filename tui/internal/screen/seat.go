package screen

import (
	"errors"
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Bound is a screen at the seat of somebody who helps, with only what may be entered there; of a screen that does more, only some of its
// keys. Those that move about are always there.
type Bound struct {
	Screen
	Keys []string // none: all
}

// Actions are those of the screen that the seat may do.
func (b Bound) Actions(c *Context) []Action {
	return slices.DeleteFunc(b.Screen.Actions(c), func(a Action) bool {
		kept := a.Quiet || b.Keys == nil || slices.ContainsFunc(a.Keys, func(key string) bool { return slices.Contains(b.Keys, key) })
		return !kept || errors.Is(a.Refused(), meeting.ErrSeat)
	})
}

// Directives are what the meeting is told to do, alone.
type Directives struct{ *Decisions }

// Actions are the keys that note them.
func (s Directives) Actions(c *Context) []Action { return s.directiveActions(c) }

// Page is the list.
func (s Directives) Page(c *Context) widget.Page { return s.directivePage(c, widget.Page{}) }

// Count is the count of papers alone, for a teller in another room: the first one, or the second, which sees nothing of that.
type Count struct {
	Vote   *Vote
	Again  bool
	Teller string
}

// Refresh has the hand at the round whose papers are counted here now: the one in hand until it is over for this seat, else the first that
// has work, or is waited for.
func (s *Count) Refresh(c *Context) {
	if r := s.Vote.open(c); r == nil || r.State != meeting.Open || !s.works(r) && (s.Again || r.Second != nil) {
		next := s.next(c.M, s.works)
		if s.Vote.round = ""; next == nil { // the one in hand may be waited for still
			next = s.next(c.M, func(r *meeting.Round) bool { return r.Second == nil || r.Recounting() })
		}
		if next != nil {
			s.Vote.round = next.ID
		}
	}
	s.Vote.Refresh(c)
}

// next is the first open round of papers, but for the one in hand, of which something holds; nil where there is none.
func (s *Count) next(m *meeting.Meeting, is func(*meeting.Round) bool) *meeting.Round {
	for _, r := range m.Piles() {
		if r.Method == meeting.SecretPapers && r.Issued != nil && !s.Vote.shows(r) && is(r) {
			return r
		}
	}
	return nil
}

// works reports whether a round has papers for this seat.
func (s *Count) works(r *meeting.Round) bool {
	if s.Again {
		return r.Recounting() || r.Second == nil && r.Sheet == "" && len(r.Papers) >= *r.Issued
	}
	return r.Second == nil && len(r.Papers) < *r.Issued
}

// Actions are the keys that enter papers.
func (s *Count) Actions(c *Context) []Action {
	v, r := s.Vote, s.Vote.open(c)
	switch {
	case r == nil:
		return nil
	case s.Again && r.Recounting():
		return v.recountActions(c, r)
	case s.Again && s.works(r):
		begin := meeting.RecountBegun{Round: r.ID, Teller: s.Teller}
		return []Action{open([]string{"enter"}, text.RecountBegin, c.May(begin), func() dialog.Dialog {
			loose := begin
			loose.Loose = true
			return dialog.NewPick(text.Capital(c.T(text.RecountBegin))+": "+r.Subject, []dialog.Option{
				{Label: c.T(text.PapersLoose), Detail: c.T(text.PapersBearHint), Out: Record{Body: loose}},
				{Label: c.T(text.PapersNumbered), Out: Record{Body: begin}},
			}, nil)
		})}
	case s.Again, r.Recounting():
		return nil
	}
	done, turned := allIn(r, v.inHand(c, r)), v.entry.again != nil
	actions := slices.DeleteFunc(v.paperActions(c, r, Action{Keys: []string{"esc"}}), func(a Action) bool {
		return slices.Contains(a.Keys, "ctrl+r") || done && slices.Contains(a.Keys, "enter") || !turned && slices.Contains(a.Keys, "esc")
	})
	if next := s.next(c.M, s.works); done && next != nil {
		on := Action{
			Keys: []string{"enter"},
			Name: c.Filled(text.SeatNext, next.Subject),
			Do:   func() tea.Msg { v.round = next.ID; return nil },
		}
		actions = append([]Action{on}, actions...)
	}
	return actions
}

// idle is what is waited for while no pile is for this seat.
func (s *Count) idle(m *meeting.Meeting) lang.Text {
	for _, r := range m.Piles() {
		switch {
		case r.Method == meeting.SecretTotals:
			return text.SeatTotals
		case r.Second != nil && r.Second.Ended:
			return text.SeatBoth
		}
	}
	if s.Again {
		return text.SeatNoFirst
	}
	return text.SeatNoCount
}

// Page is the paper in hand, or what is waited for.
func (s *Count) Page(c *Context) widget.Page {
	r := s.Vote.open(c)
	var waits lang.Text
	switch {
	case r == nil:
		waits = s.idle(c.M)
	case s.Again && r.Recounting(), !s.Again && !r.Recounting():
		return s.Vote.paperPage(c, r)
	case s.Again && r.Sheet != "":
		waits = lang.Same(c.explain(meeting.ErrSheetOnce))
	case s.Again && len(r.Papers) >= *r.Issued:
		waits = text.SeatBegin.With(len(r.Papers))
	case s.Again:
		waits = text.SeatFirst.With(len(r.Papers), *r.Issued)
	default:
		waits = text.SeatSecond
	}
	var p widget.Page
	if r != nil {
		p.Head = []widget.Passage{c.subject(r)}
	}
	return c.empty(p, waits)
}
