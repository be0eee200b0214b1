//go:build unix

package data

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

func init() {
	children["opener"] = printOpenResults
	children["outputs"] = printWriteErrors
}

var openingKinds = map[string]error{
	"read-only":     fault.ErrReadOnly,
	"no permission": fault.ErrNoPermission,
	"no database":   fault.ErrNoDatabase,
	"in use":        fault.ErrInUse,
}

// printOpenResults opens a database for writing and then for reading, and
// prints each result.
func printOpenResults(args []string) error {
	for _, open := range []func(string) (*store.Store, error){Open, openReadOnly} {
		s, err := open(args[0])
		result := "opened"
		if err != nil {
			result = err.Error()
			for name, kind := range openingKinds {
				if errors.Is(err, kind) {
					result = name
				}
			}
		} else if err := s.Close(); err != nil {
			return err
		}
		fmt.Println(result)
	}
	return nil
}

// runUnprivileged runs a child process and returns its output. Under root,
// which ignores permissions, it runs the child as nobody.
func runUnprivileged(t *testing.T, child, arg string) string {
	t.Helper()
	self, err := os.Executable()
	must(t, err)
	copied := filepath.Join(filepath.Dir(arg), "..", "test.bin")
	b, err := os.ReadFile(self)
	must(t, err)
	must(t, os.WriteFile(copied, b, 0o755))
	cmd := exec.Command(copied, arg)
	cmd.Env = append(os.Environ(), childVariable+"="+child)
	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
	}
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if errors.Is(err, os.ErrPermission) {
		t.Skipf("another user cannot run a program in the temporary folder: %v", err)
	}
	if err != nil {
		t.Fatalf("%v: %s", err, stderr.String())
	}
	return strings.TrimSpace(string(out))
}

// printWriteErrors tries to write an archive, a backup and a meeting's
// documents to a folder, and prints each error message.
func printWriteErrors(args []string) (err error) {
	tempDir, err := os.MkdirTemp("", "thuky-*")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(tempDir)) }()
	s, err := Open(filepath.Join(tempDir, "thuky.db"))
	if err != nil {
		return err
	}
	_, _, exportErr := export.Office{}.Meeting(&meeting.Meeting{}, args[0], nil, nil, nil)
	for _, err := range []error{
		archive.WriteFile(filepath.Join(args[0], "m.jsonl"), "m", makeChain(meeting.Event{}, 1, "")),
		store.BackupFile(s, filepath.Join(args[0], "b.db")),
		exportErr,
	} {
		messages, ok := lang.Sentence(err)
		if !ok {
			return fmt.Errorf("no message for the user: %w", err)
		}
		fmt.Println(messages[lang.English])
	}
	return s.Close()
}

func TestExport_AdvisesAnotherLocationForReadOnlyFolder(t *testing.T) {
	base := t.TempDir()
	must(t, os.Chmod(filepath.Dir(base), 0o755))
	dir := filepath.Join(base, "closed")
	must(t, os.Mkdir(dir, 0o555))
	messages := strings.Split(runUnprivileged(t, "outputs", dir), "\n")
	for i, want := range []string{
		"You do not have permission to read or write " + filepath.Join(dir, "m.jsonl") +
			". Check its permissions or choose another location.",
		"You do not have permission to read or write " + filepath.Join(dir, "b.db") +
			". Check its permissions or choose another location.",
		"You do not have permission to write " + dir,
	} {
		if len(messages) != 3 || !strings.HasPrefix(messages[i], want) {
			t.Errorf("%q, want %q", messages, want)
		}
	}
	if names, err := os.ReadDir(dir); err != nil || len(names) > 0 {
		t.Errorf("left behind: %v, %v", names, err)
	}
}

func TestOpen_ReportsPermissionErrors(t *testing.T) {
	fixture.OutsideSample(t)
	base := t.TempDir()
	must(t, os.Chmod(filepath.Dir(base), 0o755))
	for name, c := range map[string]struct {
		dir, file os.FileMode
		want      string
	}{
		"a file that can only be read":   {0o755, 0o444, "read-only\nopened"},
		"a file that cannot be read":     {0o755, 0o000, "no permission\nno permission"},
		"a folder that can only be read": {0o555, 0o666, "opened\nopened"},
		"a folder that is closed":        {0o600, 0o666, "no permission\nno permission"},
		"nothing, in such a folder":      {0o555, 0, "no permission\nno database"},
	} {
		dir := filepath.Join(base, name)
		must(t, os.Mkdir(dir, 0o700))
		path := filepath.Join(dir, "thuky.db")
		if c.file != 0 || strings.HasPrefix(name, "a file") {
			s, err := Open(path)
			must(t, err)
			must(t, s.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
			must(t, s.Close())
			must(t, os.Chmod(path, c.file))
		}
		must(t, os.Chmod(dir, c.dir))
		if got := runUnprivileged(t, "opener", path); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
		must(t, os.Chmod(dir, 0o700))
	}
}

func TestOpen_RejectsDevicesAndPipes(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "pipe")
	must(t, syscall.Mkfifo(pipe, 0o600))
	for _, path := range []string{pipe, "/dev/null", "/dev/zero"} {
		_, err := Open(path) // reading the pipe or /dev/zero would never end
		checkError(t, err, fault.ErrNotDatabase)
	}
}
