package devices

import (
	"context"
	"io"
	"time"

	"github.com/charmbracelet/x/ansi"
)

const (
	maxInputBytes  = 64 << 10     // per minute; twice the longest note
	floodPause     = time.Second  // a pause this long ends an oversized paste
	overflowMarker = "<too much>" // ends a paste whose rest was discarded; see filterMessage
)

// limitedInput is a device's input, limited to maxInputBytes a minute. The
// limit is needed because Bubble Tea buffers a paste until it ends, however
// long that takes. Excess input is discarded. The connection stays open, or the
// rest of the paste would be typed into the device's shell.
type limitedInput struct {
	chunks chan []byte
	rest   []byte
}

// readFrom copies the device's input to in.chunks until a read fails or ctx
// ends. Some terminals paste text as separate keys. Reading ahead of the
// program detects such a flood before the program has processed the keys.
func (in *limitedInput) readFrom(ctx context.Context, source io.Reader, now func() time.Time) {
	defer close(in.chunks)
	var windowStart, lastRead time.Time
	// Chunks are small because one that the program has started cannot be discarded.
	buffer := make([]byte, 512)
	received := 0

	for {
		n, err := source.Read(buffer)
		if err != nil {
			return
		}

		at, overLimit := now(), received > maxInputBytes
		floodEnded := overLimit && at.Sub(lastRead) >= floodPause
		windowEnded := !overLimit && at.Sub(windowStart) >= time.Minute
		if floodEnded || windowEnded {
			windowStart, received, overLimit = at, 0, false
		}
		lastRead = at
		if overLimit {
			continue
		}

		chunk := string(buffer[:n])
		received += n
		if received > maxInputBytes {
			for len(in.chunks) > 0 { // Discard what the program has not read yet.
				select {
				case <-in.chunks:
				default:
				}
			}
			// If a paste is already under way, the second start sequence is ignored.
			chunk = ansi.BracketedPasteStart + overflowMarker + ansi.BracketedPasteEnd
		}

		select {
		case in.chunks <- []byte(chunk):
		case <-ctx.Done():
			return
		}
	}
}

func (in *limitedInput) Read(p []byte) (int, error) {
	if len(in.rest) == 0 {
		in.rest = <-in.chunks
		if in.rest == nil {
			return 0, io.EOF
		}
	}
	n := copy(p, in.rest)
	in.rest = in.rest[n:]
	return n, nil
}
