package export_test

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
)

// For each meeting in testdata/targets, testdata/signed has the events with which commit 1a2221c6 signed
// it, and the minutes that it then printed. Never regenerate them.

// A storedMeeting is a closed meeting, with the signing and the minutes of an earlier release.
type storedMeeting struct {
	events, signing []meeting.Event
	minutes         string // as Markdown
}

func forEachStoredMeeting(t *testing.T, check func(*testing.T, storedMeeting)) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join("testdata", "signed", "*.jsonl"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("found no stored meetings (%v)", err)
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			closed, err := archive.ReadFile(filepath.Join("testdata", "targets", filepath.Base(path)))
			fixture.Must(t, err)
			signing, err := os.ReadFile(path)
			fixture.Must(t, err)
			minutes, err := os.ReadFile(strings.TrimSuffix(path, ".jsonl") + ".md")
			fixture.Must(t, err)
			stored := storedMeeting{events: closed.Events, minutes: string(minutes)}
			for line := range bytes.Lines(signing) {
				e, err := meeting.DecodeEvent(bytes.TrimSpace(line))
				fixture.Must(t, err)
				stored.signing = append(stored.signing, e)
			}
			check(t, stored)
		})
	}
}

// replayToMarkdown returns the meeting that events record, and its minutes.
func replayToMarkdown(t *testing.T, events []meeting.Event) (*meeting.Meeting, string) {
	t.Helper()
	m, err := meeting.Fold(events)
	fixture.Must(t, err)
	var minutes strings.Builder
	fixture.Must(t, export.Markdown(&minutes, paper.Minutes(m)))
	return m, minutes.String()
}

func TestStoredMeetings_PrintSameBytesOnceSigned(t *testing.T) {
	t.Parallel()
	forEachStoredMeeting(t, func(t *testing.T, s storedMeeting) {
		if _, got := replayToMarkdown(t, slices.Concat(s.events, s.signing)); got != s.minutes {
			t.Errorf("the minutes are now:\n%s", got)
		}
	})
}

func TestStoredMeetings_KeepFiguresWhileUnsigned(t *testing.T) {
	t.Parallel()
	figure := regexp.MustCompile(`\d+([.,/]\d+)*`)
	papers := regexp.MustCompile(`Papers issued (\d+), returned \d+, valid (\d+), spoilt 0\.`)
	figures := func(s string) []string {
		for _, found := range papers.FindAllStringSubmatch(s, -1) {
			if issued, valid := found[1], found[2]; issued == valid { // concise minutes give only that number
				s = strings.Replace(s, found[0], issued, 1)
			}
		}
		return slices.Compact(slices.Sorted(slices.Values(figure.FindAllString(s, -1))))
	}
	forEachStoredMeeting(t, func(t *testing.T, s storedMeeting) {
		_, got := replayToMarkdown(t, s.events)
		if !slices.Equal(figures(got), figures(s.minutes)) {
			t.Errorf("the figures are\n%q\nwant\n%q", figures(got), figures(s.minutes))
		}
		for row := range strings.Lines(s.minutes) {
			if strings.HasPrefix(row, "| ") && figure.MatchString(row) && !hasRow(got, row) {
				t.Errorf("a table has lost the row %s", row)
			}
		}
	})
}

// hasRow reports whether minutes have the given row of a table. A cell with an office may follow its name.
func hasRow(minutes, row string) bool {
	cells := strings.SplitAfter(row, " |")
	at := min(2, len(cells))
	lead, rest := regexp.QuoteMeta(strings.Join(cells[:at], "")), regexp.QuoteMeta(strings.Join(cells[at:], ""))
	return regexp.MustCompile(lead + `([^|\n]*\|)?` + rest).MatchString(minutes)
}

// A meeting may have been stored after any of its events.
func TestStoredMeetings_KeepWordsAndWinnersInEveryState(t *testing.T) {
	t.Parallel()
	forEachStoredMeeting(t, func(t *testing.T, s storedMeeting) {
		checked := 0
		for n := range s.events {
			if !seeded.InSample(len(s.events) - 1 - n) { // the sample includes the last state
				continue
			}
			m, got := replayToMarkdown(t, s.events[:n+1])
			for _, words := range typedLinesAndWinners(m) {
				if !strings.Contains(s.minutes, words) { // she changed them later, or they have markup
					continue
				}
				checked++
				if !strings.Contains(got, words) {
					t.Fatalf("after %d events, the minutes lack %q", n+1, words)
				}
			}
		}
		if checked == 0 {
			t.Error("the meeting has nothing to check")
		}
	})
}

// typedLinesAndWinners returns the secretary's lines in the items that have begun, and the names of the winners.
func typedLinesAndWinners(m *meeting.Meeting) (texts []string) {
	for _, it := range m.Items {
		if len(it.Spans) > 0 && m.HasTypedText(it) {
			texts = append(texts, markup.PlainLines(strings.Split(m.ItemText(it), "\n"))...)
		}
	}
	for _, election := range m.Elections {
		texts = append(texts, meeting.Names(m.Winners(election))...)
	}
	return texts
}
