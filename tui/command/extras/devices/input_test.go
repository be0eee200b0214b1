package devices

import (
	"io"
	"strings"
	"testing"
	"time"

	"thuky/tui/internal/text"
)

// The guest's program gets an error while the paste is still arriving, and the
// connection stays open.
func TestSession_DiscardsEndlessPaste(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	d := h.connectDevice(localHost, h.mustInvite("Lan").Code)
	h.Admit(h.waitForGuest(Waiting))
	_, _ = io.WriteString(d.keys, "\x1b[200~"+strings.Repeat("ệ", 3333)+"\x1b[201~")
	h.waitForInput("Lan pasted 9999")
	_, _ = io.WriteString(d.keys, "\x1b[200~"+strings.Repeat("x", 4<<20))
	h.waitForInput("Lan " + text.ErrTooMuch.Error())
	h.waitForGuest(Present)
}

// scriptedReader returns one piece for each read and advances a fake clock by
// that piece's delay.
type scriptedReader struct {
	pieces []string
	after  []time.Duration
	now    time.Time
}

func (h *scriptedReader) Read(p []byte) (int, error) {
	if len(h.pieces) == 0 {
		return 0, io.EOF
	}
	n := copy(p, h.pieces[0])
	h.now, h.pieces, h.after = h.now.Add(h.after[0]), h.pieces[1:], h.after[1:]
	return n, nil
}

func (h *scriptedReader) add(times int, piece string, after time.Duration) {
	for range times {
		h.pieces, h.after = append(h.pieces, piece), append(h.after, after)
	}
}

// readLimited passes all pieces through a limitedInput and returns its output.
func (h *scriptedReader) readLimited(t *testing.T) string {
	in := &limitedInput{chunks: make(chan []byte, 256)}
	in.readFrom(t.Context(), h, func() time.Time { return h.now })
	all, _ := io.ReadAll(in)
	return string(all)
}

func TestLimitedInput_RecoversAfterFlood(t *testing.T) {
	page := strings.Repeat("x", 512)
	var flood, steady scriptedReader
	flood.add(999, page, floodPause/5) // lasts for minutes
	flood.add(1, "y", floodPause)
	if got := flood.readLimited(t); got != "\x1b[200~"+overflowMarker+"\x1b[201~y" {
		t.Errorf("%d bytes arrive: %.99q", len(got), got)
	}
	steady.add(199, page, time.Second)
	if got := steady.readLimited(t); got != strings.Repeat(page, 199) {
		t.Errorf("only %d bytes arrived from a sender within the limit", len(got))
	}
}
