package command

import (
	"os"
	"runtime"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/etcd"
	"thuky/data/fixture"
	"thuky/data/store"
)

func TestDBFlag_SuggestsMissingEtcdScheme(t *testing.T) {
	t.Chdir(t.TempDir())
	suggestsCluster := func(db string, args ...string) (string, bool) {
		var out, stderr strings.Builder
		status := Run(append([]string{"--lang", "en", "--db", db}, args...), &out, &stderr)
		return stderr.String(), status == exitBadInput && strings.Contains(stderr.String(), etcd.Scheme)
	}
	for _, c := range []struct{ db, command, meant string }{
		{"127.0.0.1:24801", "", "127.0.0.1:24801"},
		{"may1:2379,[::1]:2379", "demo", "may1:2379,[::1]:2379"},
		{"https://may1:2379,https://may2:2379", "list", "may1:2379,may2:2379"},
	} {
		want := "Cannot find the file " + c.db + ". If you meant a cluster, use --db etcd://" + c.meant + ".\n"
		if stderr, suggested := suggestsCluster(c.db, strings.Fields(c.command)...); !suggested || stderr != want {
			t.Errorf("%s %s: %s", c.db, c.command, stderr)
		}
	}
	if made, err := os.ReadDir("."); err != nil || len(made) > 0 {
		t.Errorf("files were created: %v, %v", made, err)
	}

	files := []string{`C:\x`, `C:2020`, "./may1:2379", "hop-14:30.db"}
	if runtime.GOOS != "windows" { // Windows does not allow a colon in a file name
		s, err := store.OpenWith("may2:2379", store.Options{Create: true})
		fixture.Must(t, err)
		fixture.Must(t, s.Close())
		files = append(files, "may2:2379")
	}
	for _, file := range files {
		if stderr, suggested := suggestsCluster(file, "list"); suggested {
			t.Errorf("%s: %s", file, stderr)
		}
	}

	places := data.Places
	t.Cleanup(func() { data.Places = places })
	data.Places = nil
	if stderr, suggested := suggestsCluster("127.0.0.1:24801", "list"); suggested {
		t.Errorf("without the etcd feature: %s", stderr)
	}
}

// runUI finds these methods by a type assertion, which would fail silently if
// one were renamed.
var _ sharedKeeper = (*etcd.Keeper)(nil)
