package command

import (
	"bytes"
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/meeting"
	"thuky/tui/internal/ledger/revise"
)

// correctedArchive returns an archive in which one result was declared again, and another was
// corrected after the closing. It also returns the fingerprint at that closing.
func correctedArchive(t *testing.T) (path, printed string) {
	t.Helper()
	path, events := storedRecordAsArchive(t, "every-revised")
	return path, "23 " + events[22].Hash.Fingerprint()
}

func storedRecordAsArchive(t *testing.T, record string) (path string, events []meeting.Event) {
	t.Helper()
	for line := range bytes.Lines(readFile(t, "../../meeting/testdata/"+record+".jsonl")) {
		e, err := meeting.DecodeEvent(bytes.TrimSpace(line))
		if err != nil {
			t.Fatal(err)
		}
		events = append(events, e)
	}
	path = filepath.Join(t.TempDir(), "corrected.jsonl")
	if err := archive.WriteFile(path, "corrected", events); err != nil {
		t.Fatal(err)
	}
	return path, events
}

func TestVerify_ListsCorrectionsApartFromItsRow(t *testing.T) {
	path, _ := correctedArchive(t)
	var out, errOut strings.Builder
	status := Run([]string{"verify", "--lang", "en", path}, &out, &errOut)
	if status != exitOK || strings.Count(out.String(), "\n") != 1 {
		t.Errorf("status %d, output %q", status, &out)
	}
	for _, want := range []string{
		"The outcome changed for: Thông qua r1.",
		"Event 16 ", "Reason: Đọc nhầm.", "Results affected: Thông qua r1.", "Event 26 ",
	} {
		if !strings.Contains(errOut.String(), want) {
			t.Errorf("%q lacks %q", &errOut, want)
		}
	}
}

func TestVerify_NamesResultsChangedSinceFingerprint(t *testing.T) {
	path, printed := correctedArchive(t)
	db := filepath.Join(t.TempDir(), "a.db")
	runThuky(t, "--db", db, "restore", path)
	out, status := runThuky(t, "--db", db, "verify", "--fingerprint", printed, "--json")
	var reports []verifyReport
	if err := json.Unmarshal([]byte(out), &reports); err != nil || status != exitOK {
		t.Fatalf("status %d: %v\n%s", status, err, out)
	}
	changed := reports[0].ChangedSince
	if len(changed) != 1 || len(changed[0].Before.Elected) != 1 || len(changed[0].After.Elected) != 0 {
		t.Errorf("the changed results are %+v", changed)
	}
}

func TestVerify_ListsRewordedMotionAndUndoneSigning(t *testing.T) {
	path, _ := storedRecordAsArchive(t, "every-rewording")
	var out, errOut strings.Builder
	status := Run([]string{"verify", "--lang", "en", path}, &out, &errOut)
	for _, want := range []string{"Was: “Thông qua r1”. Now: “Bác bỏ r1”.", "The signing of the minutes was undone."} {
		if status != exitOK || !strings.Contains(errOut.String(), want) {
			t.Errorf("status %d: %q lacks %q", status, &errOut, want)
		}
	}
	report, _ := runThuky(t, "verify", "--json", path)
	if !strings.Contains(report, `"kind": "wording"`) || !strings.Contains(report, `"kind": "signing-undone"`) {
		t.Errorf("the report is %s", report)
	}
}

func TestVerify_ListsDecisionsChangedAfterClose(t *testing.T) {
	_, events := storedRecordAsArchive(t, "every-motion-ending")
	open, closing := events[:len(events)-1], events[len(events)-1]
	later, err := meeting.Continue(open, []meeting.Body{
		meeting.DecisionMade{ID: "boat", Text: "Buy a boat"},
		meeting.DecisionMade{ID: "van", Text: "Sell the van"},
		meeting.Closed{Draft: true},
		meeting.DecisionChanged{Decision: "boat", Text: "Buy two boats"},
		meeting.DecisionStruck{Decision: "van", Reason: "Mistyped"},
	}, closing.Occurred, meeting.SecretarySeat)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "changed.jsonl")
	if err := archive.WriteFile(path, "changed", slices.Concat(open, later)); err != nil {
		t.Fatal(err)
	}
	var out, errOut strings.Builder
	status := Run([]string{"verify", "--lang", "en", path}, &out, &errOut)
	for _, want := range []string{
		"reworded after the meeting closed. Was: “Buy a boat”. Now: “Buy two boats”.",
		"“Sell the van”: A decision was removed after the meeting closed.",
	} {
		if status != exitOK || !strings.Contains(errOut.String(), want) {
			t.Errorf("status %d: %q lacks %q", status, &errOut, want)
		}
	}
}

// conferenceWithCorrections returns the sample conference, whose first ballot paper has been
// corrected the given number of times.
func conferenceWithCorrections(b *testing.B, corrections int) []meeting.Event {
	b.Helper()
	events, _ := demo.Finished()
	m, _ := meeting.Fold(events)
	for !m.Signing.IsZero() {
		m = m.AsOf(m.Head().Seq - 1)
	}
	events = slices.Clone(events[:m.Head().Seq])
	for range corrections {
		r := m.NewRevision()
		first := &r.Entries[slices.IndexFunc(r.Entries, revise.Is[meeting.PaperSealed])]
		sealed := first.Body.(meeting.PaperSealed)
		sealed.Marks = slices.Clone(sealed.Marks)
		slices.Reverse(sealed.Marks)
		first.Body = sealed
		revised, _, _ := m.Revise(r) // Decide refuses it after an error
		revised.Reason = "Misread"
		e, err := m.Decide(revised, m.Head().At, m.Head().At, meeting.SecretarySeat)
		if err != nil || m.Apply(e) != nil {
			b.Fatal(err)
		}
		events = append(events, e)
	}
	return events
}

func BenchmarkVerifyWithCorrections(b *testing.B) {
	for _, corrections := range []int{0, 10, 100} {
		events := conferenceWithCorrections(b, corrections)
		b.Run(strconv.Itoa(corrections), func(b *testing.B) {
			for b.Loop() {
				v, err := archive.Verify("demo", events)
				if err != nil || len(newVerifyReport(v).Corrections) != corrections {
					b.Fatal(err)
				}
			}
		})
	}
}

func TestVerify_CoversSignedTextWithoutPrintingIt(t *testing.T) {
	path, events := storedRecordAsArchive(t, "every-signed-text")
	for _, args := range [][]string{{"verify", path}, {"verify", "--json", path}} {
		var out strings.Builder
		if status := Run(args, &out, &out); status != exitOK || strings.Contains(out.String(), "Việc kín") {
			t.Errorf("%q: status %d: %s", args, status, &out)
		}
	}
	last := &events[len(events)-1]
	last.Body = []byte(strings.Replace(string(last.Body), "Việc kín", "Việc khác", 1))
	if _, err := meeting.Fold(events); !errors.Is(err, meeting.ErrChain) {
		t.Errorf("a changed text gives %v", err)
	}
}
