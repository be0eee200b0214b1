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

// writeSalvage writes an archive of the finished demo meeting without the
// events in lost. It returns the path and the complete record.
func writeSalvage(t *testing.T, lost ...uint64) (path string, events []meeting.Event) {
	t.Helper()
	events, err := demo.Finished()
	must(t, err)
	isLost := func(e meeting.Event) bool { return slices.Contains(lost, e.Seq) }
	remaining := slices.DeleteFunc(slices.Clone(events), isLost)
	path = filepath.Join(t.TempDir(), "m-cuu-duoc.jsonl")
	salvage := Archive{ID: "m", Events: remaining, Gaps: GapsIn(remaining, uint64(len(events)))}
	must(t, disk.Write(path, salvage.File, disk.Link))
	return path, events
}

// A salvage must never be mistaken for a complete record.
func TestSalvage_ReportsMissingEvents(t *testing.T) {
	path, events := writeSalvage(t, 5, 9, 10, 11)
	_, err := VerifyFile(path)
	if !Partial(err) || fault.IsInvalidRecord(err) || fault.Misused(err) {
		t.Fatalf("%v", err)
	}
	messages, _ := lang.Sentence(err)
	phrases := lang.Text{
		"có %d bản ghi còn nguyên vẹn (thiếu bản ghi 5, 9-11).",
		"It has %d intact events (missing events: 5, 9-11).",
	}
	for l, want := range phrases.With(len(events) - 4) {
		if !strings.Contains(messages[l], want) {
			t.Error(messages[l])
		}
	}
	// The header lists the gaps, for readers who have only the file.
	first, _, _ := strings.Cut(string(readFile(t, path)), "\n")
	if first != `{"thuky":"archive","version":2,"meeting":"m","salvage":{"of":96,"missing":"5, 9-11"}}` {
		t.Error(first)
	}
	// A line removed later is detected, as in any archive.
	lines := strings.SplitAfter(string(readFile(t, path)), "\n")
	writeFile(t, path, []byte(strings.Join(slices.Delete(lines, 20, 21), "")))
	if _, err := VerifyFile(path); !fault.IsInvalidRecord(err) {
		t.Errorf("a line is gone: %v", err)
	}
	phrase := (&Gaps{Missing: []Span{{3, 3}}}).Words()[lang.English]
	if phrase != "missing events: 3, the end may be missing" {
		t.Error(phrase)
	}
}

// A fingerprint of an event in a gap, or after the end of a salvage, is
// reported as unknown and not as wrong.
func TestPrinted_IsUndecidedInGap(t *testing.T) {
	path, events := writeSalvage(t, 5, 9, 10, 11)
	v, err := VerifyFile(path)
	if !Partial(err) {
		t.Fatal(err)
	}
	for _, seq := range []uint64{5, 9, 10, 11, 97, 1000} {
		err := v.Printed(Fingerprint{seq, events[0].Hash.Fingerprint()})
		wantPrefix := path + " is an incomplete recovered record of meeting m. It has 92 intact events"
		if !Partial(err) || fault.IsInvalidRecord(err) || !strings.HasPrefix(err.Error(), wantPrefix) {
			t.Errorf("%d: %v", seq, err)
		}
	}
	must(t, v.Printed(Fingerprint{12, events[11].Hash.Fingerprint()}))
	if err := v.Printed(Fingerprint{12, events[10].Hash.Fingerprint()}); !fault.IsInvalidRecord(err) || Partial(err) {
		t.Errorf("another code: %v", err)
	}
}

// The program never writes a salvage that claims to lack nothing.
func TestSalvage_WithoutGapsIsRejected(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	for name, gaps := range map[string]*Gaps{
		"nothing is missing":     {Known: 96},
		"more events than known": {Known: 90},
	} {
		a := Archive{ID: "m", Events: events, Gaps: gaps}
		if err := a.Write(io.Discard); !errors.Is(err, fault.ErrDamaged) {
			t.Errorf("%s: written: %v", name, err)
		}
		var b bytes.Buffer
		a.Gaps = nil
		must(t, a.Write(&b))
		_, rest, _ := strings.Cut(b.String(), "\n")
		header, err := json.Marshal(archiveHeader{archiveName, archiveVersion, "m", gaps.toHeader()})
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

// Archives of every version can be read. Version 1, which cannot prove that it
// is complete, is flagged as Unclosed.
func TestVerifyFile_ReadsEveryVersion(t *testing.T) {
	for path, unclosed := range map[string]bool{"testdata/archive-1.jsonl": true, "testdata/archive-2.jsonl": false} {
		v, err := VerifyFile(path)
		contentsMatch := v.Events == 96 && v.Results == 6 && v.Head.Fingerprint() == "c7c3 3eed 6713 8d39"
		if err != nil || v.Unclosed != unclosed || !contentsMatch {
			t.Errorf("%s: %+v, %v", path, v, err)
		}
	}
	_, err := VerifyFile("testdata/archive-2-salvage.jsonl")
	if !Partial(err) {
		t.Error(err)
	}
}
