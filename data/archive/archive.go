// Package archive reads, writes and verifies the portable form of a meeting
// record, a JSON Lines file.
//
// An [Archive] holds one record. [ReadFile] and [WriteFile] handle archive
// files, and [Verify] recomputes the hashes and results of a record from any
// source. A record recovered from a damaged database is called a salvage, and
// lists its missing events in [Gaps].
//
// The package knows nothing about databases. It may import packages under
// meeting, and disk, fault and regular under data.
package archive

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"os"

	"thuky/data/fault"
	"thuky/meeting"
)

// Limits on an archive, which apply even to a malicious file. A long conference
// has a few thousand events. Twenty votes of 5,000 delegates, entered one
// ballot paper at a time, make 100,000 events and about 50 MB.
const (
	maxEvents = 250_000
	MaxSize   = 128 << 20 // bytes
)

// An Archive is the record of one meeting, as stored in an archive file.
type Archive struct {
	ID     string
	Events []meeting.Event // a valid hash chain, except across the gaps of a salvage
	Gaps   *Gaps           // the events that a salvage lacks; nil for a complete record
	Old    bool            // read from a version 1 file, which has no checksum
}

// An archiveHeader is the first line of an archive. It is followed by one
// encoded event on each line, and then an archiveTrailer. Every line ends in
// "\n" and has exactly one valid encoding.
type archiveHeader struct {
	Thuky   string      `json:"thuky"`
	Version int         `json:"version"`
	Meeting string      `json:"meeting"`
	Salvage *gapsHeader `json:"salvage,omitempty"` // since version 2
}

// An archiveTrailer is the last line of an archive. It reveals truncation, and
// its checksum protects the meeting ID, which is in no event. Version 1 had no
// checksum, and did not mark a record with missing events as incomplete.
type archiveTrailer struct {
	Events int    `json:"events"`
	Head   string `json:"head"`          // the hash of the last event: the record's fingerprint
	Sum    string `json:"sum,omitempty"` // SHA-256 of all earlier lines; since version 2
}

const (
	archiveName       = "archive"
	archiveVersion    = 2
	versionWithoutSum = 1
)

// Write writes the archive to w. The same events always produce the same bytes.
// If [Read] would reject the result, Write writes nothing and returns
// fault.ErrDamaged or fault.ErrTooLarge.
func (a Archive) Write(w io.Writer) error {
	if err := CheckID(a.ID); err != nil {
		return err
	}
	if len(a.Events) == 0 {
		return &fault.Error{Kind: fault.ErrDamaged, Meeting: a.ID, Cause: errors.New("there are no events")}
	}

	header, err := json.Marshal(archiveHeader{archiveName, archiveVersion, a.ID, a.Gaps.toHeader()})
	if err != nil {
		return fmt.Errorf("data: %w", err)
	}
	size := len(header) + maxTrailerSize
	if len(header) > meeting.MaxEventSize {
		return &fault.Error{Kind: fault.ErrTooLarge, Meeting: a.ID, Cause: fmt.Errorf("%d gaps", len(a.Gaps.Missing))}
	}

	var last meeting.Event
	for i, e := range a.Events {
		line := e.Encode()
		_, err := meeting.DecodeEvent(line)
		if err := errors.Join(a.checkFollows(e, last), err); err != nil {
			return fault.Broken("", a.ID, last.Seq+1, err)
		}
		size += len(line) + 1
		if size > MaxSize || i >= maxEvents {
			return &fault.Error{Kind: fault.ErrTooLarge, Meeting: a.ID, Cause: fmt.Errorf("from event %d on", e.Seq)}
		}
		last = e
	}
	if err := a.Gaps.validate(last); err != nil {
		return &fault.Error{Kind: fault.ErrDamaged, Meeting: a.ID, Cause: err}
	}

	sum := sha256.New()
	out := bufio.NewWriter(w)
	write := func(line []byte) { // Flush reports the first error
		line = append(line, '\n')
		_, _ = sum.Write(line)
		_, _ = out.Write(line)
	}

	write(header)
	for _, e := range a.Events {
		write(e.Encode())
	}
	trailer, err := json.Marshal(archiveTrailer{len(a.Events), last.Hash.String(), hex.EncodeToString(sum.Sum(nil))})
	if err != nil {
		return fmt.Errorf("data: %w", err)
	}
	write(trailer)
	return out.Flush()
}

// WriteHeader writes the first line of an archive of the meeting id, for a
// caller that streams the events of a complete record itself.
func WriteHeader(w io.Writer, id string) error {
	return json.NewEncoder(w).Encode(archiveHeader{Thuky: archiveName, Version: archiveVersion, Meeting: id})
}

// File writes the archive to the open file f. Its signature lets it be passed
// to disk.Write.
func (a Archive) File(f *os.File) error { return a.Write(f) }

// maxTrailerSize is an upper bound on the length of the trailer line.
const maxTrailerSize = 256

// checkFollows returns an error unless e continues the hash chain from the
// event before it. A record recovered from a damaged database may lack events
// between the two. In that case it checks only e's own hash.
func (a Archive) checkFollows(e, last meeting.Event) error {
	if a.Gaps != nil && e.Seq > last.Seq+1 {
		last = meeting.Event{Seq: e.Seq - 1, Hash: e.Prev}
	}
	return e.Follows(last)
}

// Beginning returns the number of events before the first missing one. For a
// complete record that is all of them.
func (a Archive) Beginning() int {
	for i, e := range a.Events {
		if e.Seq != uint64(i)+1 {
			return i
		}
	}
	return len(a.Events)
}

// Read parses an archive of any version. It is strict: every line must be byte
// for byte what Write would produce, every event must follow the previous one,
// and nothing may follow the trailer. It reads and retains at most MaxSize
// bytes. The resulting ID satisfies [ValidID].
//
// Errors give the line number and wrap fault.ErrNotArchive, ErrNewerArchive,
// ErrDamaged or ErrTooLarge.
func Read(r io.Reader) (Archive, error) {
	in := lineReader{r: bufio.NewReaderSize(io.LimitReader(r, MaxSize+1), 64<<10), sum: sha256.New()}
	h, err := in.readHeader()
	if err != nil {
		return Archive{}, err
	}
	a := Archive{ID: h.Meeting, Old: h.Version == versionWithoutSum}
	if h.Salvage != nil {
		a.Gaps = &Gaps{Known: h.Salvage.Known}
	}

	var last meeting.Event
	for {
		line, err := in.next()
		if err != nil {
			return Archive{}, err
		}

		if bytes.HasPrefix(line, []byte(`{"events":`)) {
			if a.Gaps != nil {
				a.Gaps = GapsIn(a.Events, a.Gaps.Known)
			}
			if err := in.checkTrailer(line, a, h); err != nil {
				return Archive{}, err
			}
			return a, nil
		}

		in.addToChecksum(line)
		e, err := meeting.DecodeEvent(line)
		if err == nil {
			err = a.checkFollows(e, last)
		}
		switch {
		case err != nil:
			return Archive{},
				&fault.Error{Kind: fault.ErrDamaged, Meeting: a.ID, Seq: last.Seq + 1, Line: in.lineNumber, Cause: err}
		case len(a.Events) == maxEvents:
			return Archive{}, &fault.Error{
				Kind:    fault.ErrTooLarge,
				Meeting: a.ID,
				Line:    in.lineNumber,
				Cause:   fmt.Errorf("more than %d events", maxEvents),
			}
		}
		a.Events, last = append(a.Events, e), e
	}
}

// A lineReader reads the lines of an archive, and tracks the position and
// checksum.
type lineReader struct {
	r          *bufio.Reader
	lineNumber int       // number of the last line read, from 1
	size       int       // bytes read
	sum        hash.Hash // of the lines passed to addToChecksum
}

// addToChecksum adds line to the checksum that the trailer must match.
func (l *lineReader) addToChecksum(line []byte) {
	_, _ = l.sum.Write(line) // a hash never fails
	_, _ = l.sum.Write([]byte{'\n'})
}

// next returns the next line without its newline.
func (l *lineReader) next() ([]byte, error) {
	l.lineNumber++
	line, err := ReadLine(l.r, meeting.MaxEventSize)
	l.size += len(line) + 1
	switch {
	case l.size > MaxSize:
		return nil, &fault.Error{
			Kind: fault.ErrTooLarge, Line: l.lineNumber, Cause: fmt.Errorf("more than %d bytes", MaxSize),
		}
	case errors.Is(err, fault.ErrTooLarge):
		return nil, &fault.Error{
			Kind:  fault.ErrTooLarge,
			Line:  l.lineNumber,
			Cause: fmt.Errorf("more than %d bytes in a line", meeting.MaxEventSize),
		}
	case errors.Is(err, io.EOF):
		return nil, &fault.Error{
			Kind: fault.ErrDamaged, Line: l.lineNumber, Cause: errors.New("the archive ends before its last line"),
		}
	case err != nil:
		return nil, &fault.Error{Kind: fault.ErrDamaged, Line: l.lineNumber, Cause: err}
	}
	return line, nil
}

// ReadLine reads a line and returns it without the "\n". It returns
// fault.ErrTooLarge if the line is longer than maxLen bytes. With any error,
// including io.EOF, it also returns the bytes read so far.
func ReadLine(r *bufio.Reader, maxLen int) ([]byte, error) {
	var line []byte
	for {
		part, err := r.ReadSlice('\n')
		line = append(line, part...)
		switch {
		case len(line) > maxLen+1, len(line) == maxLen+1 && err != nil:
			return line, fault.ErrTooLarge
		case err == nil:
			return line[:len(line)-1], nil
		case !errors.Is(err, bufio.ErrBufferFull):
			return line, err
		}
	}
}

// readHeader reads and validates the first line.
func (l *lineReader) readHeader() (h archiveHeader, err error) {
	line, err := l.next()
	if err != nil {
		return h, &fault.Error{Kind: fault.ErrNotArchive, Line: l.lineNumber, Cause: err}
	}
	l.addToChecksum(line)
	switch err := json.Unmarshal(line, &h); {
	case h.Thuky == archiveName && h.Version > archiveVersion: // even if the rest does not parse
		return h, &fault.Error{
			Kind:  fault.ErrNewerArchive,
			Line:  l.lineNumber,
			Cause: fmt.Errorf("version %d, known here up to %d", h.Version, archiveVersion),
		}
	case err != nil || h.Thuky != archiveName || h.Version < versionWithoutSum:
		return h, &fault.Error{Kind: fault.ErrNotArchive, Line: l.lineNumber}
	case !ValidID(h.Meeting):
		return h, &fault.Error{Kind: fault.ErrNotArchive, Line: l.lineNumber, Cause: CheckID(h.Meeting)}
	case h.Version == versionWithoutSum && h.Salvage != nil:
		return h, &fault.Error{
			Kind: fault.ErrDamaged, Line: l.lineNumber, Cause: errors.New("its version knows no salvage"),
		}
	}
	return h, l.checkEncoding(line, h)
}

// checkTrailer checks the last line against the events and header read before
// it.
func (l *lineReader) checkTrailer(line []byte, a Archive, h archiveHeader) error {
	if len(a.Events) == 0 {
		return &fault.Error{Kind: fault.ErrDamaged, Line: l.lineNumber, Cause: errors.New("there are no events")}
	}
	want := archiveTrailer{len(a.Events), a.Events[len(a.Events)-1].Hash.String(), hex.EncodeToString(l.sum.Sum(nil))}
	if a.Old {
		want.Sum = ""
	}
	if err := l.checkEncoding(line, want); err != nil {
		return err
	}
	if err := a.Gaps.validate(a.Events[len(a.Events)-1]); err != nil {
		return &fault.Error{Kind: fault.ErrDamaged, Line: 1, Cause: err}
	}
	if declared := h.Salvage; declared != nil && *declared != *a.Gaps.toHeader() {
		return &fault.Error{Kind: fault.ErrDamaged, Line: 1, Cause: errors.New("it lacks other events than it says")}
	}
	if _, err := l.r.ReadByte(); !errors.Is(err, io.EOF) {
		return &fault.Error{
			Kind:  fault.ErrDamaged,
			Line:  l.lineNumber + 1,
			Cause: errors.Join(errors.New("something stands after the last line"), err),
		}
	}
	return nil
}

// checkEncoding returns an error unless line is exactly the JSON encoding of v.
func (l *lineReader) checkEncoding(line []byte, v any) error {
	encoded, err := json.Marshal(v)
	if err == nil && bytes.Equal(encoded, line) {
		return nil
	}
	return &fault.Error{
		Kind:  fault.ErrDamaged,
		Line:  l.lineNumber,
		Cause: errors.Join(errors.New("the line is not what belongs there"), err),
	}
}
