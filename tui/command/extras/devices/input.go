package devices

import (
	"context"
	"io"
	"time"

	"github.com/charmbracelet/x/ansi"
)

const (
	mostInput = 64 << 10     // bytes in a minute: twice the longest note
	lull      = time.Second  // by which a paste is known to be over
	tooMuch   = "<too much>" // ends a paste of which the rest was thrown away: see filter
)

// input is what a device types, within its limit: Bubble Tea gathers a paste until it ends, however long that takes. What is too much is
// thrown away. The link is not cut for it, since the rest of the paste would then be typed into the shell there.
type input struct {
	chunks chan []byte
	rest   []byte
}

// take reads ahead of the program: where a terminal pastes as keys, they are known to be too many before it has worked through them.
func (in *input) take(ctx context.Context, from io.Reader, now func() time.Time) {
	defer close(in.chunks)
	var since, last time.Time
	for got, buffer := 0, make([]byte, 512); ; { // what it has begun with, it works through
		n, err := from.Read(buffer)
		if err != nil {
			return
		}
		at, over := now(), got > mostInput
		if over && at.Sub(last) >= lull || !over && at.Sub(since) >= time.Minute {
			since, got, over = at, 0, false
		}
		if last = at; over {
			continue
		}
		chunk := string(buffer[:n])
		if got += n; got > mostInput {
			for len(in.chunks) > 0 { // what the program has not read yet
				select {
				case <-in.chunks:
				default:
				}
			}
			chunk = ansi.BracketedPasteStart + tooMuch + ansi.BracketedPasteEnd // within a paste a second beginning is passed over
		}
		select {
		case in.chunks <- []byte(chunk):
		case <-ctx.Done():
			return
		}
	}
}

func (in *input) Read(p []byte) (int, error) {
	if len(in.rest) == 0 {
		if in.rest = <-in.chunks; in.rest == nil {
			return 0, io.EOF
		}
	}
	n := copy(p, in.rest)
	in.rest = in.rest[n:]
	return n, nil
}
