package data

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"thuky/data/attachments"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/internal/powercut"
	"thuky/meeting"
)

func init() { children["attach"] = createAndAttach }

// createAndAttach creates a meeting in the folder args[0], prints a line, and attaches the file args[1].
func createAndAttach(args []string) (err error) {
	s, err := Open(filepath.Join(args[0], "thuky.db"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	events, err := demo.Planned()
	if err := errors.Join(err, s.Import(demo.ID, events[:1])); err != nil {
		return err
	}
	fmt.Println("created")

	stored := Backend{Keeper: backup.NewKeeper(s)}.StoreFiles(args[1:])[0]
	a := meeting.Attachment{ID: "a1", Document: meeting.MinutesDocument, Title: stored.Title, File: stored.File}
	more, err := meeting.Continue(events[:1], []meeting.Body{meeting.FileAttached{Attachment: a}}, time.Now(),
		meeting.SecretarySeat)
	if err := errors.Join(stored.Err, err); err != nil {
		return err
	}
	return s.Append(demo.ID, more[0])
}

// The program is killed, or the power fails, after any system call of attaching.
func TestStoreFiles_SurvivesPowerCutAtEachStep(t *testing.T) {
	t.Parallel()
	self, err := os.Executable()
	must(t, err)
	root, trace, source := t.TempDir(), filepath.Join(t.TempDir(), "trace"), filepath.Join(t.TempDir(), "slides.pptx")
	writeFile(t, source, bytes.Repeat([]byte("slide "), 12_000))
	line, err := powercut.StraceCommand(trace, self, root, source)
	if err != nil {
		t.Skip(err)
	}
	cmd := exec.Command(line[0], line[1:]...)
	cmd.Env = append(os.Environ(), childVariable+"=attach")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	calls, err := powercut.ParseTrace(bytes.NewReader(readFile(t, trace)))
	must(t, err)

	simulated, isAttaching, outcomes := powercut.NewDisk(root), false, map[int]int{}
	random := rand.New(rand.NewPCG(2, 41))
	for _, call := range calls {
		pending := simulated.Pending()
		must(t, simulated.Apply(call))
		_, isLine := call.Stdout()
		isAttaching = isAttaching || isLine
		if !isAttaching || simulated.Pending() == pending {
			continue
		}

		kill, cut := powercut.KeepSubset(1<<64-1), powercut.KeepSubset(0)
		for _, keep := range []powercut.KeepFunc{kill, cut, powercut.KeepRandom(random, false)} {
			dir := t.TempDir()
			must(t, powercut.WriteFiles(dir, simulated.FilesAfterCut(keep)))
			s := openAt(t, filepath.Join(dir, "thuky.db"))
			m, err := Fold(s, demo.ID)
			must(t, errors.Join(err, s.Close()))
			for _, a := range m.Attachments {
				must(t, attachments.In(dir).Check(a))
			}
			outcomes[len(m.Attachments)]++
		}
	}
	if outcomes[0] < 10 || outcomes[1] == 0 {
		t.Errorf("too few states were tried: %v", outcomes)
	}
}
