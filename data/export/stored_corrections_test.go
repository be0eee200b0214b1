package export_test

import (
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"thuky/data/archive"
	"thuky/data/fixture"
	"thuky/meeting"
)

// testdata/corrected has meetings that commit cddfe950 corrected and signed, and the minutes that it then
// printed. It required a reason for each correction. Never regenerate them.

func TestStoredCorrections_KeepTheirNotesAndGainNone(t *testing.T) {
	t.Parallel()
	// The corrected majority printed no note. The corrected attendance printed one only for the show of hands.
	reasons := regexp.MustCompile(`Wrong (attendance|majority|figures|outcome|name|vote)`)
	// The note on a name keeps its reason, in other words.
	notes := regexp.MustCompile(`.*(Wrong (attendance|figures|outcome)|first recorded|lúc đầu được ghi).*`)

	for _, language := range []string{"en", "vi"} {
		path := filepath.Join("testdata", "corrected", language)
		stored, err := archive.ReadFile(path + ".jsonl")
		fixture.Must(t, err)
		printed := string(fixture.Read(t, path+".md"))
		if _, got := replayToMarkdown(t, stored.Events); got != printed {
			t.Errorf("the signed minutes are now:\n%s", got)
		}

		signing := slices.IndexFunc(stored.Events, func(e meeting.Event) bool {
			return e.Kind == meeting.SignedTextStored{}.Kind()
		}) - 1
		_, unsigned := replayToMarkdown(t, stored.Events[:signing])
		for _, pattern := range []*regexp.Regexp{reasons, notes} {
			got, want := pattern.FindAllString(unsigned, -1), pattern.FindAllString(printed, -1)
			if want == nil || !slices.Equal(got, want) {
				t.Errorf("the unsigned minutes have %q, want %q", got, want)
			}
		}
	}
}
