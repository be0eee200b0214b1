package export

import (
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// finished is the conference of the demo, after it.
func finished() *meeting.Meeting { return must(meeting.Fold(must(demo.Finished()))) }

// must is for what the tests themselves need.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestFilesOfTablesAreWrittenWhereThereAreTables(t *testing.T) {
	t.Parallel()
	names := func(papers, formats []string) []string {
		paths, _, err := (Office{}).Meeting(finished(), t.TempDir(), papers, formats, nil)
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
	if got := names([]string{"minutes"}, []string{"json"}); !slices.Equal(got, []string{dataFile[lang.Vietnamese]}) {
		t.Errorf("%q", got)
	}
	for _, f := range []string{"xlsx", "csv"} {
		got := names([]string{"signin"}, []string{f})
		if len(got) == 0 || filepath.Ext(got[0]) != "."+f {
			t.Errorf("%q", got)
		}
	}
	all := names(nil, nil)
	slices.Sort(all)
	if len(slices.Compact(slices.Clone(all))) != len(all) || !slices.Contains(all, dataFile[lang.Vietnamese]) || !slices.Contains(all, "bien-ban-hoi-nghi.pdf") {
		t.Errorf("%q", all)
	}
}
