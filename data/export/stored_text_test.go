package export_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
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
				if strings.Contains(unsigned, w) || strings.Contains(reprint, w) {
					t.Errorf("%q should be in neither of these:\n%s\n%s", w, unsigned, reprint)
				}
			}
		})
	}
}

// For each meeting in testdata/signed-twice, commit 158bf56dc signed the record with its text, and printed
// NAME.md. Never regenerate them.
func TestSignedMinutes_ExportAsWhenSigned(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"parish", "board", "cluster"} {
		path := filepath.Join("testdata", "signed-twice", name)
		stored, err := archive.ReadFile(path + ".jsonl")
		fixture.Must(t, err)
		signing := slices.IndexFunc(stored.Events, func(e meeting.Event) bool {
			return e.Kind == meeting.SignedTextStored{}.Kind()
		})

		signed, got := replayToMarkdown(t, stored.Events)
		if got != string(fixture.Read(t, path+".md")) {
			t.Errorf("%s.md is now:\n%s", name, got)
		}

		withoutText, _ := replayToMarkdown(t, stored.Events[:signing])
		if paper.Minutes(withoutText).Notice == "" {
			t.Errorf("the reprint of %s has no notice", name)
		}

		for _, m := range []*meeting.Meeting{signed, withoutText} {
			for _, notice := range paper.KindNamed("conclusions").Build(m) {
				if strings.Contains(export.Text(notice), "nộp hồ sơ") {
					t.Errorf("the notice of %s has gained the head's conclusions", name)
				}
			}
		}
	}
}

// The file has the mark which says that the notice copies the head's conclusions. Never regenerate it.
func TestSignedNotice_KeepsConcludingRemarks(t *testing.T) {
	t.Parallel()
	stored, err := archive.ReadFile(filepath.Join("testdata", "signed-with-remarks.jsonl"))
	fixture.Must(t, err)
	m, _ := replayToMarkdown(t, stored.Events)

	hasRemarks := func(notice paper.Document) bool { return strings.Contains(export.Text(notice), "nộp hồ sơ") }
	if !slices.ContainsFunc(paper.KindNamed("conclusions").Build(m), hasRemarks) {
		t.Error("the notice has lost the head's conclusions")
	}
}
