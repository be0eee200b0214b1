package archive

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// salvaged writes the archive of a finished meeting that has lost some of its events.
func salvaged(t *testing.T, lost ...uint64) (path string, events []meeting.Event) {
	t.Helper()
	events, err := demo.Finished()
	must(t, err)
	left := slices.DeleteFunc(slices.Clone(events), func(e meeting.Event) bool { return slices.Contains(lost, e.Seq) })
	path = filepath.Join(t.TempDir(), "m-cuu-duoc.jsonl")
	must(t, disk.Write(path, Archive{ID: "m", Events: left, Gaps: GapsIn(left, uint64(len(events)))}.File, disk.Link))
	return path, events
}

// What was salvaged is never taken for the whole record.
func TestASalvageSaysWhatItLacks(t *testing.T) {
	path, events := salvaged(t, 5, 9, 10, 11)
	_, err := VerifyFile(path)
	if !Partial(err) || fault.DoesNotHold(err) || fault.Misused(err) {
		t.Fatalf("%v", err)
	}
	said, _ := lang.Sentence(err)
	for l, want := range (lang.Text{"có %d bản ghi đúng như đã ghi, thiếu bản ghi 5, 9-11; ", "it holds %d events as they were written, events 5, 9-11 missing; "}).With(len(events) - 4) {
		if !strings.Contains(said[l], want) {
			t.Error(said[l])
		}
	}
	// What it lacks is in its first line, for whoever has only the file.
	if first, _, _ := strings.Cut(string(read(t, path)), "\n"); first != `{"thuky":"archive","version":2,"meeting":"m","salvage":{"of":96,"missing":"5, 9-11"}}` {
		t.Error(first)
	}
	// A line that has gone from it since then is noticed as in any archive.
	lines := strings.SplitAfter(string(read(t, path)), "\n")
	write(t, path, []byte(strings.Join(slices.Delete(lines, 20, 21), "")))
	if _, err := VerifyFile(path); !fault.DoesNotHold(err) {
		t.Errorf("a line is gone: %v", err)
	}
	if said := (&Gaps{Missing: []Span{{3, 3}}}).Words()[lang.English]; said != "events 3 missing, whether more followed is not known" {
		t.Error(said)
	}
}

// Of a code at an event that a salvage lacks, or after its end, nothing can be told: it is not called false.
func TestOfAnEventInAGapNothingIsTold(t *testing.T) {
	path, events := salvaged(t, 5, 9, 10, 11)
	v, err := VerifyFile(path)
	if !Partial(err) {
		t.Fatal(err)
	}
	for _, seq := range []uint64{5, 9, 10, 11, 97, 1000} {
		err := v.Printed(Fingerprint{seq, events[0].Hash.Fingerprint()})
		if !Partial(err) || fault.DoesNotHold(err) || !strings.HasPrefix(err.Error(), path+" is salvaged of the record of m: it holds 92 events") {
			t.Errorf("%d: %v", seq, err)
		}
	}
	must(t, v.Printed(Fingerprint{12, events[11].Hash.Fingerprint()}))
	if err := v.Printed(Fingerprint{12, events[10].Hash.Fingerprint()}); !fault.DoesNotHold(err) || Partial(err) {
		t.Errorf("another code: %v", err)
	}
}

// A salvage that says that nothing is missing is none that was ever written.
func TestASalvageThatLacksNothingIsRefused(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	for name, gaps := range map[string]*Gaps{
		"nothing is missing":      {Known: 96},
		"it has more than it had": {Known: 90},
	} {
		a := Archive{ID: "m", Events: events, Gaps: gaps}
		if err := a.Write(io.Discard); !errors.Is(err, fault.ErrDamaged) {
			t.Errorf("%s: written: %v", name, err)
		}
		var b bytes.Buffer
		a.Gaps = nil
		must(t, a.Write(&b))
		_, rest, _ := strings.Cut(b.String(), "\n")
		header, err := json.Marshal(archiveHeader{archiveName, archiveVersion, "m", gaps.line()})
		must(t, err)
		whole := string(header) + "\n" + rest
		end := strings.LastIndex(strings.TrimSuffix(whole, "\n"), "\n") + 1
		trailer, err := json.Marshal(archiveTrailer{
			len(events), events[95].Hash.String(), fmt.Sprintf("%x", sha256.Sum256([]byte(whole[:end]))),
		})
		must(t, err)
		if _, err := Read(strings.NewReader(whole[:end] + string(trailer) + "\n")); !errors.Is(err, fault.ErrDamaged) {
			t.Errorf("%s: read: %v", name, err)
		}
	}
}

// An archive of every version there has been is read today; of the first, which did not tell a part from the
// whole, that is said.
func TestAnArchiveOfEveryVersionIsRead(t *testing.T) {
	for path, unclosed := range map[string]bool{"testdata/archive-1.jsonl": true, "testdata/archive-2.jsonl": false} {
		v, err := VerifyFile(path)
		if err != nil || v.Unclosed != unclosed || v.Events != 96 || v.Results != 6 || v.Head.Fingerprint() != "c7c3 3eed 6713 8d39" {
			t.Errorf("%s: %+v, %v", path, v, err)
		}
	}
	_, err := VerifyFile("testdata/archive-2-salvage.jsonl")
	if !Partial(err) {
		t.Error(err)
	}
}
