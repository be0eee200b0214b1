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

func TestServersWithoutTheSchemeAreAskedAbout(t *testing.T) {
	t.Chdir(t.TempDir())
	asks := func(db string, args ...string) (string, bool) {
		var out, said strings.Builder
		status := Run(append([]string{"--lang", "en", "--db", db}, args...), &out, &said)
		return said.String(), status == exitBadInput && strings.Contains(said.String(), etcd.Scheme)
	}
	for _, c := range []struct{ db, command, meant string }{
		{"127.0.0.1:24801", "", "127.0.0.1:24801"},
		{"may1:2379,[::1]:2379", "demo", "may1:2379,[::1]:2379"},
		{"https://may1:2379,https://may2:2379", "list", "may1:2379,may2:2379"},
	} {
		want := "There is no file " + c.db + ": do you mean --db etcd://" + c.meant + ", the cluster?\n"
		if said, asked := asks(c.db, strings.Fields(c.command)...); !asked || said != want {
			t.Errorf("%s %s: %s", c.db, c.command, said)
		}
	}
	if made, err := os.ReadDir("."); err != nil || len(made) > 0 {
		t.Errorf("made: %v, %v", made, err)
	}

	files := []string{`C:\x`, `C:2020`, "./may1:2379", "hop-14:30.db"}
	if runtime.GOOS != "windows" { // where no file has such a name
		s, err := store.OpenWith("may2:2379", store.Options{Create: true})
		fixture.Must(t, err)
		fixture.Must(t, s.Close())
		files = append(files, "may2:2379")
	}
	for _, file := range files {
		if said, asked := asks(file, "list"); asked {
			t.Errorf("%s: %s", file, said)
		}
	}

	with := data.Places
	t.Cleanup(func() { data.Places = with })
	data.Places = nil
	if said, asked := asks("127.0.0.1:24801", "list"); asked {
		t.Errorf("without the extra: %s", said)
	}
}

// The screen finds these methods by a type assertion, which would fail silently
// if one were renamed.
var _ shared = (*etcd.Keeper)(nil)
