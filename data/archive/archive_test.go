package archive

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/data/fault"
	"thuky/meeting"
	_ "thuky/meeting/seeded"
)

func encodeArchive(t testing.TB, id string, events []meeting.Event) []byte {
	t.Helper()
	var b bytes.Buffer
	must(t, Archive{ID: id, Events: events}.Write(&b))
	return b.Bytes()
}

// Writing, reading and writing any record again gives the same bytes.
func TestArchive_RoundTripsByteForByte(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		events := makeChain(meeting.Event{}, rapid.IntRange(1, 80).Draw(rt, "n"), rapid.String().Draw(rt, "salt"))
		id := rapid.StringMatching(`[a-z0-9][a-z0-9-]{0,63}`).Draw(rt, "id")
		first := encodeArchive(t, id, events)
		restored, err := Read(bytes.NewReader(first))
		must(t, err)
		if !bytes.Equal(first, encodeArchive(t, restored.ID, restored.Events)) {
			rt.Fatal("the archives differ")
		}
	})
}

// Any changed, inserted or deleted byte is detected, as is truncation.
func TestRead_RejectsChangedArchive(t *testing.T) {
	b := encodeArchive(t, "m", makeChain(meeting.Event{}, 12, ""))
	rapid.Check(t, func(rt *rapid.T) {
		changed := bytes.Clone(b)
		at := rapid.IntRange(0, len(b)-1).Draw(rt, "at")
		switch rapid.SampledFrom([]string{"set", "cut", "insert", "delete"}).Draw(rt, "do") {
		case "set":
			changed[at] ^= rapid.ByteRange(1, 255).Draw(rt, "bits")
		case "cut":
			changed = changed[:at]
		case "insert":
			changed = append(changed[:at:at], append([]byte{rapid.Byte().Draw(rt, "byte")}, changed[at:]...)...)
		case "delete":
			changed = append(changed[:at:at], changed[at+1:]...)
		}
		if _, err := Read(bytes.NewReader(changed)); err == nil && !bytes.Equal(changed, b) {
			rt.Fatalf("accepted:\n%s", changed)
		}
	})
}

func TestRead_ErrorsNameTheLine(t *testing.T) {
	events, other := makeChain(meeting.Event{}, 4, ""), makeChain(meeting.Event{}, 4, "other")
	lines := strings.SplitAfter(string(encodeArchive(t, "m", events)), "\n")
	foreign := strings.SplitAfter(string(encodeArchive(t, "m", other)), "\n")
	join := func(l ...string) string { return strings.Join(l, "") }
	huge := `{"seq":1,"at":"` + strings.Repeat("a", meeting.MaxEventSize) + "\n"
	for name, c := range map[string]struct {
		text string
		kind error
		line int
	}{
		"nothing":            {"", fault.ErrNotArchive, 1},
		"another file":       {"PK\x03\x04 a spreadsheet", fault.ErrNotArchive, 1},
		"other JSON":         {"{}\n", fault.ErrNotArchive, 1},
		"a newer version":    {`{"thuky":"archive","version":3,"meeting":{"id":"m"}}` + "\n", fault.ErrNewerArchive, 1},
		"no version":         {`{"thuky":"archive","meeting":"m"}` + "\n", fault.ErrNotArchive, 1},
		"a salvage too soon": {`{"thuky":"archive","version":1,"meeting":"m","salvage":{"of":1,"missing":""}}` + "\n", fault.ErrDamaged, 1},
		"another's name":     {strings.Replace(join(lines...), `"meeting":"m"`, `"meeting":"n"`, 1), fault.ErrDamaged, 6},
		"an older header":    {strings.Replace(join(lines...), `"version":2`, `"version":1`, 1), fault.ErrDamaged, 6},
		"a path for an id":   {`{"thuky":"archive","version":1,"meeting":"../m"}` + "\n", fault.ErrNotArchive, 1},
		"a longer header":    {`{"thuky":"archive","version":1,"meeting":"m","x":1}` + "\n", fault.ErrDamaged, 1},
		"an endless header":  {huge, fault.ErrNotArchive, 1},
		"no trailer":         {join(lines[:5]...), fault.ErrDamaged, 6},
		"no line end":        {strings.TrimSuffix(join(lines...), "\n"), fault.ErrDamaged, 6},
		"Windows line ends":  {strings.ReplaceAll(join(lines...), "\n", "\r\n"), fault.ErrDamaged, 1},
		"a missing event":    {join(lines[0], lines[1], lines[3], lines[4], lines[5]), fault.ErrDamaged, 3},
		"swapped events":     {join(lines[0], lines[2], lines[1], lines[3], lines[4], lines[5]), fault.ErrDamaged, 2},
		"a changed word":     {strings.Replace(join(lines...), `"n":3,"salt":""`, `"n":3,"salt":"x"`, 1), fault.ErrDamaged, 4},
		"another's event":    {join(lines[0], lines[1], foreign[2], lines[3], lines[4], lines[5]), fault.ErrDamaged, 3},
		"a lost end":         {join(lines[0], lines[1], lines[5]), fault.ErrDamaged, 3},
		"another's trailer":  {join(lines[0], lines[1], lines[2], lines[3], lines[4], foreign[5]), fault.ErrDamaged, 6},
		"something after it": {join(lines...) + "x", fault.ErrDamaged, 7},
		"a second archive":   {join(lines...) + join(lines...), fault.ErrDamaged, 7},
		"no events":          {join(lines[0], `{"events":0,"head":"`+meeting.Hash{}.String()+`"}`+"\n"), fault.ErrDamaged, 2},
		"an endless event":   {join(lines[0], huge), fault.ErrTooLarge, 2},
	} {
		_, err := Read(strings.NewReader(c.text))
		known, ok := errors.AsType[*fault.Error](err)
		if !errors.Is(err, c.kind) || !ok || known.Line != c.line {
			t.Errorf("%s: got %v, want %v in line %d", name, err, c.kind, c.line)
		}
	}
}

// An endlessReader repeats a pattern for ever, and counts the bytes read.
type endlessReader struct {
	pattern   string
	bytesRead int
}

func (e *endlessReader) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = e.pattern[(e.bytesRead+i)%len(e.pattern)]
	}
	e.bytesRead += len(p)
	return len(p), nil
}

func TestRead_StopsOnEndlessInput(t *testing.T) {
	header := salvageHeaderLine
	for _, pattern := range []string{"a", "[", "\n", `{"seq":1,`, "\x00"} {
		e := endlessReader{pattern: pattern}
		if _, err := Read(io.MultiReader(strings.NewReader(header), &e)); err == nil {
			t.Errorf("%q was accepted", pattern)
		}
		if e.bytesRead > 2*meeting.MaxEventSize {
			t.Errorf("%q: %d bytes were read", pattern, e.bytesRead)
		}
	}
}

func TestWrite_RejectsInvalidArchive(t *testing.T) {
	events := makeChain(meeting.Event{}, 3, "")
	var b bytes.Buffer
	checkError(t, Archive{ID: "m"}.Write(&b), fault.ErrDamaged)
	checkError(t, Archive{ID: "m", Events: events[1:]}.Write(&b), fault.ErrDamaged)
	checkError(t, Archive{ID: "M/..", Events: events}.Write(&b), fault.ErrBadID)
	if b.Len() != 0 {
		t.Errorf("%d bytes were written", b.Len())
	}
	if err := (Archive{ID: "m", Events: events}).Write(failingWriter{}); !errors.Is(err, diskFull) {
		t.Errorf("a full disk: %v", err)
	}
}

type failingWriter struct{}

func (failingWriter) Write([]byte) (int, error) { return 0, diskFull }

func FuzzArchive(f *testing.F) {
	events := makeChain(meeting.Event{}, 3, "")
	f.Add(encodeArchive(f, "m", events))
	f.Add(encodeArchive(f, "2020-12-18", events[:1]))
	f.Add(readFile(f, "testdata/archive-1.jsonl"))
	var salvage bytes.Buffer
	must(f, Archive{ID: "m", Events: events[1:2], Gaps: GapsIn(events[1:2], 3)}.Write(&salvage))
	f.Add(salvage.Bytes())
	f.Add([]byte(`{"thuky":"archive","version":1,"meeting":"m"}` + "\n{}\n"))
	f.Add([]byte(`{"thuky":"archive","version":1,"meeting":"m"}` + "\n" + `{"events":0,"head":""}` + "\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		a, err := Read(bytes.NewReader(b))
		if err != nil {
			if strings.ContainsAny(err.Error(), "\n\x1b") {
				t.Errorf("%q", err)
			}
			return
		}
		if a.Old {
			return
		}
		var again bytes.Buffer
		must(t, a.Write(&again))
		if !bytes.Equal(b, again.Bytes()) {
			t.Error("rewriting the archive changed it")
		}
	})
}
