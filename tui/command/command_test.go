package command

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/lang"
)

var vietnamese = regexp.MustCompile(`[à-ỹđĐ]`)

// TestMain lets no test run in another language but the one it asks for, whatever the console of this machine speaks, and none
// write into the data folder of whoever runs it.
func TestMain(m *testing.M) {
	home, err := os.MkdirTemp("", "thuky-data")
	if err = errors.Join(err, os.Unsetenv(variable), os.Setenv("XDG_DATA_HOME", home)); err != nil {
		panic(err)
	}
	status := fixture.Run(m)
	_ = os.RemoveAll(home)
	os.Exit(status)
}

// thuky runs a command line, and gives its standard output and its exit status; an error must not be said.
func thuky(t *testing.T, args ...string) (string, int) {
	t.Helper()
	var out, said strings.Builder
	status := Run(args, &out, &said)
	if said.Len() > 0 && status != exitDone { // what there was nothing to say in a paper is said beside the papers
		t.Errorf("thuky %q: %s", args, said.String())
	}
	return out.String(), status
}

// Whatever opens a damaged database names the backup that holds, and where what could be read was written: one sentence,
// in the language asked for.
func TestADamagedDatabaseIsSaidWithWhatThereIsToGoOnFrom(t *testing.T) {
	dir := t.TempDir()
	db, backup := filepath.Join(dir, "a.db"), filepath.Join(dir, "backups", "a-000001-20201218T080000-opening.db")
	thuky(t, "--db", db, "demo", "--finished")
	if err := os.Mkdir(filepath.Dir(backup), 0o700); err != nil {
		t.Fatal(err)
	}
	thuky(t, "--db", db, "backup", backup)
	damaged := read(t, db)
	clear(damaged[:2*os.Getpagesize()]) // both head pages
	if err := os.WriteFile(db, damaged, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args   []string
		status int
		say    string
	}{
		{
			[]string{"demo"},
			exitFailed,
			"giữ lại tệp hỏng dưới tên khác rồi chép vào chỗ ấy bản sao lưu tốt gần nhất " + backup,
		},
		{[]string{"verify"}, exitNotHeld, "demo-2020-cuu-duoc.jsonl ("},
		{[]string{"verify", "--lang", "en"}, exitNotHeld, "copy the newest good backup " + backup},
	} {
		var out, errOut strings.Builder
		status := Run(append([]string{"--db", db}, c.args...), &out, &errOut)
		said := errOut.String()
		if status != c.status || !strings.Contains(said, c.say) || strings.Count(said, "\n") != 1 || out.Len() > 0 {
			t.Errorf("%q: exit status %d, %s", c.args, status, said)
		}
	}
	names, err := filepath.Glob(filepath.Join(dir, "*.jsonl"))
	if err != nil || len(names) != 1 {
		t.Errorf("rescued: %q, %v", names, err)
	}
	if got, status := thuky(t, "--db", filepath.Join(dir, "new.db"), "restore", names[0]); status != exitDone {
		t.Errorf("%s: exit status %d", got, status)
	}
}

func TestWhatNobodyForesawIsStillASentence(t *testing.T) {
	t.Parallel()
	for l, want := range []string{
		"Có lỗi ngoài dự kiến (connection reset): ", "Something unforeseen went wrong (connection reset): ",
	} {
		p := &program{lang: lang.Lang(l)}
		if got := p.sentence(errors.New("connection reset")); !strings.HasPrefix(got, want) || !strings.HasSuffix(got, ".") {
			t.Errorf("%v: %q", p.lang, got)
		}
	}
	if got := (&program{lang: lang.English}).sentence(errors.New("Said.")); got != "Said." {
		t.Errorf("%q", got)
	}
}

func read(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
