package demo

import (
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

func TestMinutes_Golden(t *testing.T) {
	m := replayUntil(t, func(*meeting.Meeting) bool { return true })
	checkGolden(t, "minutes-planned.txt", []byte(export.Text(paper.Minutes(m))))

	m = replayUntil(t, func(m *meeting.Meeting) bool {
		r := m.Round("ballot-government")
		return r != nil && len(r.Papers) == 5
	})
	checkGolden(t, "minutes-counting.txt", []byte(export.Text(paper.Minutes(m))))

	m = replayUntil(t, func(*meeting.Meeting) bool { return false })
	checkGolden(t, "minutes-finished.txt", []byte(export.Text(paper.Minutes(m))))
	if d := paper.Minutes(m); d.Draft || d.Notice == "" {
		t.Errorf("draft %v, notice %q", d.Draft, d.Notice)
	}
}

func TestTellerDocuments_Golden(t *testing.T) {
	m := replayUntil(t, func(*meeting.Meeting) bool { return false })
	for name, documents := range map[string][]paper.Document{
		"log.txt": paper.KindNamed("log").Build(m), "count.txt": paper.Counts(m),
	} {
		if len(documents) != 2 {
			t.Fatalf("%s: %d documents for two ballots", name, len(documents))
		}
		checkGolden(t, name, []byte(export.Text(documents[0])))
	}
}

// At every step, there are tellers' documents for exactly the secret votes that
// have been declared.
func TestTellerDocuments_CoverOnlyDeclaredVotes(t *testing.T) {
	replayUntil(t, func(m *meeting.Meeting) bool {
		declared := 0
		for _, r := range m.Rounds {
			if r.Method.Secret() && r.State == meeting.Declared {
				declared++
			}
		}
		logs, counts := paper.KindNamed("log").Build(m), paper.Counts(m)
		if len(logs) != declared || len(counts) != declared {
			t.Fatalf("%d ballots declared, %d logs, %d records of counting", declared, len(logs), len(counts))
		}
		for _, d := range append(logs, counts...) {
			if text := export.Text(d); strings.Contains(text, "%!") || strings.Contains(text, "được tặng") || d.Draft {
				t.Fatalf("%s: %s", d.File, text)
			}
		}
		return false
	})
}

// At every step, the minutes are printable and correctly worded, and show an
// open vote as still in progress.
func TestMinutes_ValidAtEveryStep(t *testing.T) {
	fixture.OutsideSample(t)
	steps := 0
	replayUntil(t, func(m *meeting.Meeting) bool {
		steps++
		text := export.Text(paper.Minutes(m))
		isControl := func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }
		if !norm.NFC.IsNormalString(text) || strings.ContainsFunc(text, isControl) {
			t.Fatalf("step %d: the text is not NFC, or has control characters", steps)
		}
		if strings.Contains(text, "được tặng") || strings.Contains(text, "%!") {
			t.Fatalf("step %d: %s", steps, text)
		}
		if drafted := strings.Contains(text, "DỰ THẢO"); drafted != m.ClosedAt.IsZero() {
			t.Fatalf("step %d: headed as a draft: %v", steps, drafted)
		}
		open := len(m.OpenRounds()) > 0
		inProgress := strings.Contains(text, "đang kiểm phiếu") || strings.Contains(text, "đang biểu quyết") ||
			strings.Contains(text, "chưa có kết quả")
		if inProgress != open {
			t.Fatalf("step %d: the minutes show an open vote: %v, want %v", steps, inProgress, open)
		}
		return false
	})
	if want := len(Course()); steps != want {
		t.Errorf("%d steps seen of %d", steps, want)
	}
}

// replayUntil records the steps of the conference until stop returns true. It
// calls stop before each step.
func replayUntil(t *testing.T, stop func(*meeting.Meeting) bool) *meeting.Meeting {
	t.Helper()
	events, err := Planned()
	if err != nil {
		t.Fatal(err)
	}
	m := mustReplay(t, events)
	for _, s := range Course() {
		if stop(m) {
			break
		}
		e, err := m.Decide(s.Body, s.At, s.At, meeting.SecretarySeat)
		if err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return m
}
