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

var vietnameseLetter = regexp.MustCompile(`[à-ỹđĐ]`)

func TestMain(m *testing.M) { fixture.Main(m, nil) }

// runThuky runs a command line and returns its standard output and exit status.
// It fails the test if the command fails with a message on standard error.
func runThuky(t *testing.T, args ...string) (string, int) {
	t.Helper()
	var out, errOut strings.Builder
	status := Run(args, &out, &errOut)
	if errOut.Len() > 0 && status != exitOK { // a successful export may warn about empty documents
		t.Errorf("thuky %q: %s", args, errOut.String())
	}
	return out.String(), status
}

// A command that opens a damaged database prints one line in the requested
// language. It names the newest valid backup and the file with the salvaged
// events.
func TestRun_DamagedDatabaseNamesBackupAndRescueFile(t *testing.T) {
	dir := t.TempDir()
	db, backup := filepath.Join(dir, "a.db"), filepath.Join(dir, "backups", "a-000001-20201218T080000-opening.db")
	runThuky(t, "--db", db, "demo", "--finished")
	if err := os.Mkdir(filepath.Dir(backup), 0o700); err != nil {
		t.Fatal(err)
	}
	runThuky(t, "--db", db, "backup", backup)
	damaged := readFile(t, db)
	clear(damaged[:2*os.Getpagesize()]) // both meta pages
	if err := os.WriteFile(db, damaged, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args   []string
		status int
		want   string
	}{
		{
			[]string{"demo"},
			exitFailed,
			"Hãy đổi tên tệp hỏng, rồi chép bản sao lưu tốt gần nhất " + backup,
		},
		{[]string{"verify"}, exitCheckFailed, "demo-2020-cuu-duoc.jsonl ("},
		{[]string{"verify", "--lang", "en"}, exitCheckFailed, "copy the newest good backup " + backup},
	} {
		var out, errOut strings.Builder
		status := Run(append([]string{"--db", db}, c.args...), &out, &errOut)
		message := strings.TrimSuffix(errOut.String(), englishHint+"\n")
		oneLine := strings.Count(message, "\n") == 1 && out.Len() == 0
		if status != c.status || !strings.Contains(message, c.want) || !oneLine {
			t.Errorf("%q: exit status %d, %s", c.args, status, message)
		}
	}
	names, err := filepath.Glob(filepath.Join(dir, "*.jsonl"))
	if err != nil || len(names) != 1 {
		t.Errorf("rescued: %q, %v", names, err)
	}
	if got, status := runThuky(t, "--db", filepath.Join(dir, "new.db"), "restore", names[0]); status != exitOK {
		t.Errorf("%s: exit status %d", got, status)
	}
}

func TestErrorMessage_WrapsUnexpectedError(t *testing.T) {
	t.Parallel()
	for l, want := range []string{
		"Có lỗi ngoài dự kiến (connection reset). ", "An unexpected error occurred (connection reset). ",
	} {
		p := &program{lang: lang.Lang(l)}
		got := p.errorMessage(errors.New("connection reset"))
		if !strings.HasPrefix(got, want) || !strings.HasSuffix(got, ".") {
			t.Errorf("%v: %q", p.lang, got)
		}
	}
	if got := (&program{lang: lang.English}).errorMessage(errors.New("Said.")); got != "Said." {
		t.Errorf("%q", got)
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
