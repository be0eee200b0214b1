package devices

import (
	"io"
	"strings"
	"testing"
	"time"

	"thuky/tui/internal/text"
)

// The seat is told while the paste still goes on, and keeps its link.
func TestAPasteThatNeverEndsIsLeftOut(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	d := h.comes(here, h.invites("Lan").Code)
	h.LetIn(h.finds(Waiting))
	_, _ = io.WriteString(d.keys, "\x1b[200~"+strings.Repeat("ệ", 3333)+"\x1b[201~")
	h.hears("Lan pasted 9999")
	_, _ = io.WriteString(d.keys, "\x1b[200~"+strings.Repeat("x", 4<<20))
	h.hears("Lan " + text.ErrTooMuch.Error())
	h.finds(Present)
}

// hand sends one piece after the other, each after a time.
type hand struct {
	pieces []string
	after  []time.Duration
	now    time.Time
}

func (h *hand) Read(p []byte) (int, error) {
	if len(h.pieces) == 0 {
		return 0, io.EOF
	}
	n := copy(p, h.pieces[0])
	h.now, h.pieces, h.after = h.now.Add(h.after[0]), h.pieces[1:], h.after[1:]
	return n, nil
}

func (h *hand) sends(times int, piece string, after time.Duration) {
	for range times {
		h.pieces, h.after = append(h.pieces, piece), append(h.after, after)
	}
}

func (h *hand) arrives(t *testing.T) string {
	in := &input{chunks: make(chan []byte, 256)}
	in.take(t.Context(), h, func() time.Time { return h.now })
	all, _ := io.ReadAll(in)
	return string(all)
}

func TestKeysCountAgainAfterTooMuch(t *testing.T) {
	page := strings.Repeat("x", 512)
	var flood, steady hand
	flood.sends(999, page, lull/5) // for minutes
	flood.sends(1, "y", lull)
	if got := flood.arrives(t); got != "\x1b[200~"+tooMuch+"\x1b[201~y" {
		t.Errorf("%d bytes arrive: %.99q", len(got), got)
	}
	steady.sends(199, page, time.Second)
	if got := steady.arrives(t); got != strings.Repeat(page, 199) {
		t.Errorf("%d bytes arrive of who keeps within the limit", len(got))
	}
}
