package export

import (
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// finishedMeeting returns the demo meeting after it has closed.
func finishedMeeting() *meeting.Meeting { return must(meeting.Fold(must(demo.Finished()))) }

// must returns v, and panics if err is not nil.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestOfficeMeeting_WritesTableFilesOnlyWithTables(t *testing.T) {
	t.Parallel()
	names := func(papers, formats []string) []string {
		paths, _, err := (Office{}).Meeting(finishedMeeting(), t.TempDir(), papers, formats, nil)
		if err != nil {
			t.Fatal(err)
		}
		for i, p := range paths {
			paths[i] = filepath.Base(p)
		}
		return paths
	}
	if got := names([]string{"pledge"}, []string{"xlsx", "csv"}); len(got) != 0 {
		t.Errorf("the pledge has tables: %q", got)
	}
	jsonFile := jsonFileName[lang.Vietnamese]
	if got := names([]string{"minutes"}, []string{"json"}); !slices.Equal(got, []string{jsonFile}) {
		t.Errorf("%q", got)
	}
	for _, f := range []string{"xlsx", "csv"} {
		got := names([]string{"signin"}, []string{f})
		if len(got) == 0 || filepath.Ext(got[0]) != "."+f {
			t.Errorf("%q", got)
		}
	}
	allNames := names(nil, nil)
	slices.Sort(allNames)
	unique := len(slices.Compact(slices.Clone(allNames))) == len(allNames)
	if !unique || !slices.Contains(allNames, jsonFile) || !slices.Contains(allNames, "bien-ban-hoi-nghi.pdf") {
		t.Errorf("%q", allNames)
	}
}
