// Package archive has a meeting's record on its own: written into a file to carry, read from there, and verified, wherever it comes
// from. What was salvaged of a damaged database is a record with gaps. It knows no database.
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

// What is read of an archive at most, whoever wrote it. A long conference has some thousand events; twenty ballots of
// five thousand delegates, paper by paper, are a hundred thousand and some fifty megabytes.
const (
	MaxEvents = 250_000
	MaxSize   = 128 << 20 // bytes
)

// Archive is what an archive holds of one meeting.
type Archive struct {
	ID     string
	Events []meeting.Event // the chain holds; in a salvage, wherever there is no gap
	Gaps   *Gaps           // what a salvage lacks; nil where this is the whole record
	Old    bool            // read in a form without a checksum: see archiveTrailer
}

// An archive is JSON Lines: this header, one encoded event a line, this trailer. Each line ends in "\n" and is
// the only one that says what it says.
type archiveHeader struct {
	Thuky   string    `json:"thuky"`
	Version int       `json:"version"`
	Meeting string    `json:"meeting"`
	Salvage *gapsLine `json:"salvage,omitempty"` // since version 2
}

// The trailer tells a cut archive from a whole one, and closes the id in, which no event knows. The first version had no
// sum, and wrote what was salvaged as if it were whole.
type archiveTrailer struct {
	Events int    `json:"events"`
	Head   string `json:"head"`          // the hash of the last event: the record's fingerprint
	Sum    string `json:"sum,omitempty"` // SHA-256 of all lines before; since version 2
}

const (
	archiveName    = "archive"
	archiveVersion = 2
	unsummed       = 1 // the version without a sum
)

// Write writes an archive, to carry the record and to verify it elsewhere. The same events give the same bytes. It writes
// nothing and returns ErrDamaged or ErrTooLarge where Read would not read it back.
func (a Archive) Write(w io.Writer) error {
	if err := CheckID(a.ID); err != nil {
		return err
	}
	if len(a.Events) == 0 {
		return &fault.Error{Kind: fault.ErrDamaged, Meeting: a.ID, Cause: errors.New("there are no events")}
	}
	header, err := json.Marshal(archiveHeader{archiveName, archiveVersion, a.ID, a.Gaps.line()})
	if err != nil {
		return fmt.Errorf("data: %w", err)
	}
	size := len(header) + longestTrailer
	if len(header) > meeting.MaxEventSize {
		return &fault.Error{Kind: fault.ErrTooLarge, Meeting: a.ID, Cause: fmt.Errorf("%d gaps", len(a.Gaps.Missing))}
	}
	var last meeting.Event
	for i, e := range a.Events {
		line := e.Encode()
		_, err := meeting.DecodeEvent(line)
		if err := errors.Join(a.follows(e, last), err); err != nil {
			return fault.Broken("", a.ID, last.Seq+1, err)
		}
		if size += len(line) + 1; size > MaxSize || i >= MaxEvents {
			return &fault.Error{Kind: fault.ErrTooLarge, Meeting: a.ID, Cause: fmt.Errorf("from event %d on", e.Seq)}
		}
		last = e
	}
	if err := a.Gaps.check(last); err != nil {
		return &fault.Error{Kind: fault.ErrDamaged, Meeting: a.ID, Cause: err}
	}
	sum := sha256.New()
	out := bufio.NewWriter(w)
	write := func(line []byte) { // the first error stays for Flush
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

// WriteHeader begins an archive of a whole record that events are written to as they come.
func WriteHeader(w io.Writer, id string) error {
	return json.NewEncoder(w).Encode(archiveHeader{Thuky: archiveName, Version: archiveVersion, Meeting: id})
}

// File writes the archive into a new file.
func (a Archive) File(f *os.File) error { return a.Write(f) }

// longestTrailer is more than any trailer has.
const longestTrailer = 256

// follows reports as an error that e cannot stand after last. In a salvage events may lack between them; each proves
// itself.
func (a Archive) follows(e, last meeting.Event) error {
	if a.Gaps != nil && e.Seq > last.Seq+1 {
		last = meeting.Event{Seq: e.Seq - 1, Hash: e.Prev}
	}
	return e.Follows(last)
}

// Beginning is how many events stand from the first on without a gap.
func (a Archive) Beginning() int {
	for i, e := range a.Events {
		if e.Seq != uint64(i)+1 {
			return i
		}
	}
	return len(a.Events)
}

// Read reads what Write wrote, or an earlier version of it, and nothing else: every line must be as it would be
// written again, byte for byte, every event must follow the one before it, and nothing may stand after the trailer. Errors
// name the line: ErrNotArchive, ErrNewerArchive, ErrDamaged, ErrTooLarge. It reads at most MaxSize bytes and keeps
// at most that much. The id is one that ValidID accepts.
func Read(r io.Reader) (Archive, error) {
	in := lines{r: bufio.NewReaderSize(io.LimitReader(r, MaxSize+1), 64<<10), sum: sha256.New()}
	h, err := in.header()
	if err != nil {
		return Archive{}, err
	}
	a := Archive{ID: h.Meeting, Old: h.Version == unsummed}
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
			if err := in.trailer(line, a, h); err != nil {
				return Archive{}, err
			}
			return a, nil
		}
		in.add(line)
		e, err := meeting.DecodeEvent(line)
		if err == nil {
			err = a.follows(e, last)
		}
		switch {
		case err != nil:
			return Archive{},
				&fault.Error{Kind: fault.ErrDamaged, Meeting: a.ID, Seq: last.Seq + 1, Line: in.n, Cause: err}
		case len(a.Events) == MaxEvents:
			return Archive{}, &fault.Error{
				Kind: fault.ErrTooLarge, Meeting: a.ID, Line: in.n, Cause: fmt.Errorf("more than %d events", MaxEvents),
			}
		}
		a.Events, last = append(a.Events, e), e
	}
}

// lines reads an archive line by line, and counts.
type lines struct {
	r    *bufio.Reader
	n    int // the line read last, from 1
	size int
	sum  hash.Hash // of the lines added
}

// add adds a line to the sum that the trailer tells.
func (l *lines) add(line []byte) {
	_, _ = l.sum.Write(line) // a hash never fails
	_, _ = l.sum.Write([]byte{'\n'})
}

// next gives the next line without its end.
func (l *lines) next() ([]byte, error) {
	l.n++
	line, err := ReadLine(l.r, meeting.MaxEventSize)
	l.size += len(line) + 1
	switch {
	case l.size > MaxSize:
		return nil, &fault.Error{Kind: fault.ErrTooLarge, Line: l.n, Cause: fmt.Errorf("more than %d bytes", MaxSize)}
	case errors.Is(err, fault.ErrTooLarge):
		return nil, &fault.Error{
			Kind: fault.ErrTooLarge, Line: l.n, Cause: fmt.Errorf("more than %d bytes in a line", meeting.MaxEventSize),
		}
	case errors.Is(err, io.EOF):
		return nil, &fault.Error{
			Kind: fault.ErrDamaged, Line: l.n, Cause: errors.New("the archive ends before its last line"),
		}
	case err != nil:
		return nil, &fault.Error{Kind: fault.ErrDamaged, Line: l.n, Cause: err}
	}
	return line, nil
}

// ReadLine reads up to and without the next "\n". With an error, io.EOF and ErrTooLarge among them, it gives what
// it has read so far.
func ReadLine(r *bufio.Reader, most int) ([]byte, error) {
	var line []byte
	for {
		part, err := r.ReadSlice('\n')
		line = append(line, part...)
		switch {
		case len(line) > most+1, len(line) == most+1 && err != nil:
			return line, fault.ErrTooLarge
		case err == nil:
			return line[:len(line)-1], nil
		case !errors.Is(err, bufio.ErrBufferFull):
			return line, err
		}
	}
}

func (l *lines) header() (h archiveHeader, err error) {
	line, err := l.next()
	if err != nil {
		return h, &fault.Error{Kind: fault.ErrNotArchive, Line: l.n, Cause: err}
	}
	l.add(line)
	switch err := json.Unmarshal(line, &h); {
	case h.Thuky == archiveName && h.Version > archiveVersion: // whatever else its header says
		return h, &fault.Error{
			Kind:  fault.ErrNewerArchive,
			Line:  l.n,
			Cause: fmt.Errorf("version %d, known here up to %d", h.Version, archiveVersion),
		}
	case err != nil || h.Thuky != archiveName || h.Version < unsummed:
		return h, &fault.Error{Kind: fault.ErrNotArchive, Line: l.n}
	case !ValidID(h.Meeting):
		return h, &fault.Error{Kind: fault.ErrNotArchive, Line: l.n, Cause: CheckID(h.Meeting)}
	case h.Version == unsummed && h.Salvage != nil:
		return h, &fault.Error{Kind: fault.ErrDamaged, Line: l.n, Cause: errors.New("its version knows no salvage")}
	}
	return h, l.same(line, h)
}

// trailer checks the last line against all that was read before it.
func (l *lines) trailer(line []byte, a Archive, h archiveHeader) error {
	if len(a.Events) == 0 {
		return &fault.Error{Kind: fault.ErrDamaged, Line: l.n, Cause: errors.New("there are no events")}
	}
	want := archiveTrailer{len(a.Events), a.Events[len(a.Events)-1].Hash.String(), hex.EncodeToString(l.sum.Sum(nil))}
	if a.Old {
		want.Sum = ""
	}
	if err := l.same(line, want); err != nil {
		return err
	}
	if err := a.Gaps.check(a.Events[len(a.Events)-1]); err != nil {
		return &fault.Error{Kind: fault.ErrDamaged, Line: 1, Cause: err}
	}
	if told := h.Salvage; told != nil && *told != *a.Gaps.line() {
		return &fault.Error{Kind: fault.ErrDamaged, Line: 1, Cause: errors.New("it lacks other events than it says")}
	}
	if _, err := l.r.ReadByte(); !errors.Is(err, io.EOF) {
		return &fault.Error{
			Kind:  fault.ErrDamaged,
			Line:  l.n + 1,
			Cause: errors.Join(errors.New("something stands after the last line"), err),
		}
	}
	return nil
}

// same checks that the line is v as it is written, byte for byte.
func (l *lines) same(line []byte, v any) error {
	again, err := json.Marshal(v)
	if err == nil && bytes.Equal(again, line) {
		return nil
	}
	return &fault.Error{
		Kind: fault.ErrDamaged, Line: l.n, Cause: errors.Join(errors.New("the line is not what belongs there"), err),
	}
}
