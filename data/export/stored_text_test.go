package export_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/fixture"
	"thuky/meeting"
)

// testdata/signed-with-text has meetings that commit 9b876cab held and signed, and the minutes that it
// then printed. Never regenerate them.

// outdatedWords maps each of those meetings to words that its minutes would no longer have.
var outdatedWords = map[string][]string{
	"later-ballot":       {"The corrected part is", "Papers issued 3", "Election of Treasurer"},
	"weighted-roll-call": {"bằng thẻ"},
	"agreed-heads":       {"thống nhất cử"},
}

func TestSignedMinutes_KeepWordsThatUnsignedOnesLose(t *testing.T) {
	t.Parallel()
	for name, words := range outdatedWords {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			path := filepath.Join("testdata", "signed-with-text", name)
			stored, err := archive.ReadFile(path + ".jsonl")
			fixture.Must(t, err)
			want, err := os.ReadFile(path + ".md")
			fixture.Must(t, err)

			if _, got := replayToMarkdown(t, stored.Events); got != string(want) {
				t.Errorf("the signed minutes are now:\n%s", got)
			}

			signing := slices.IndexFunc(stored.Events, func(e meeting.Event) bool {
				return e.Kind == meeting.SignedTextStored{}.Kind()
			}) - 1
			_, reprint := replayToMarkdown(t, stored.Events[:signing+1]) // signed without stored text
			_, unsigned := replayToMarkdown(t, stored.Events[:signing])
			for _, w := range words {
				if strings.Contains(unsigned, w) || !strings.Contains(reprint, w) {
					t.Errorf("%q should be only in the second of these:\n%s\n%s", w, unsigned, reprint)
				}
			}
		})
	}
}
