package story

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/roomview"
)

// HallWindow is the hall's own window, fed by a console in the same test.
type HallWindow struct {
	Views []roomview.ViewState
	Open  bool
}

func (h *HallWindow) Show(_ string, view json.RawMessage) error {
	var v roomview.ViewState
	if err := json.Unmarshal(view, &v); err != nil {
		return err
	}
	h.Views = append(h.Views, v)
	return nil
}

func (h *HallWindow) Watched(string) bool { return h.Open }

// WithWindow opens a console with a window for the hall; sees is what that shows.
func WithWindow(t *testing.T, bodies []meeting.Body) (s *Story, sees func() roomview.Picture) {
	t.Helper()
	h := &HallWindow{Open: true}
	s = On(t, bodies, func(o *tui.Options) { o.Hall = h })
	return s, func() roomview.Picture {
		t.Helper()
		s.Screen() // all that was pressed has been done
		x := roomview.NewWindow(nil, roomview.WindowOptions{Theme: "dark", Now: s.Now})
		events, _ := s.Desk.Events(ID)
		for _, e := range events {
			x.Update(roomview.FeedItem{Event: e})
		}
		for _, v := range h.Views { // one after the other, as they came
			raw, err := json.Marshal(v)
			if err != nil {
				t.Fatal(err)
			}
			x.Update(roomview.FeedItem{View: raw})
		}
		return x.Picture()
	}
}

// Hall wants the hall to be told something, in a state: each of the lines is one of its picture, in this order.
func (s *Story) Hall(state string, lines ...string) {
	s.T.Helper()
	p, _ := s.App.Picture()
	rest := strings.Split(p.String(), "\n")
	for _, line := range lines {
		at := slices.Index(rest, line)
		s.That(at >= 0, "the hall is not told %q, but\n%s", line, p)
		rest = rest[at+1:]
	}
	s.That(p.State == state, "the hall sees %s, not %s:\n%s", p.State, state, p)
}

// Covered wants that on this terminal, over the console.
func (s *Story) Covered(state string, lines ...string) {
	s.T.Helper()
	s.Hall(state, lines...)
	s.WantNot("F1 ")
	_, covers := s.App.Picture()
	s.That(covers, "the console is not covered")
}
