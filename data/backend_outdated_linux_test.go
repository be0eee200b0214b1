package data

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/disk"
	"thuky/data/export"
	"thuky/data/internal/powercut"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// hiddenAndRestored returns a meeting with an action about a float, then with that action's item
// made confidential, and then with the item public again.
func hiddenAndRestored() (states [3]*meeting.Meeting, err error) {
	events, err := demo.Conference(lang.English).Finished()
	if err != nil {
		return states, err
	}
	m, err := meeting.Fold(events[:1])
	for _, b := range []meeting.Body{
		meeting.ItemInserted{ID: "complaint", Name: "Complaint", Type: meeting.Other},
		meeting.ItemBegun{Item: "complaint"},
		meeting.ActionGiven{ID: "a1", By: "Ada", Text: "Find the float"},
		meeting.ConfidentialitySet{Item: "complaint", Confidential: true},
		meeting.ConfidentialitySet{Item: "complaint"},
	} {
		e, refusal := m.Decide(b, m.Head().At, m.Head().At, meeting.SecretarySeat)
		err = errors.Join(err, refusal, m.Apply(e))
	}

	last := m.Head().Seq
	return [3]*meeting.Meeting{m.AsOf(last - 2), m.AsOf(last - 1), m}, err
}

func init() { children["move"] = exportAndMove }

// exportAndMove exports three files to the folder args[0] and prints a line. It then moves two of
// them to the private folder, and back.
func exportAndMove(args []string) error {
	states, err := hiddenAndRestored()
	if err != nil {
		return err
	}
	if err := disk.MakeFolder(filepath.Join(args[0], export.MeetingFolder(states[0]))); err != nil {
		return err
	}
	be := Backend{Out: args[0]}
	_, err = be.Export(states[0], []string{"draft", "follow-ups", "programme"}, []string{"md"}, func(int, int) {})
	fmt.Println("exported")

	for _, m := range states[1:] {
		_, warning := be.MoveOutdatedExports(m)
		err = errors.Join(err, warning)
	}
	return err
}

// traceMoves runs exportAndMove under strace, and returns its system calls.
func traceMoves(t *testing.T, root string) []powercut.Call {
	t.Helper()
	self, err := os.Executable()
	must(t, err)
	trace := filepath.Join(t.TempDir(), "trace")
	line, err := powercut.StraceCommand(trace, self, root)
	if err != nil {
		t.Skip(err)
	}

	cmd := exec.Command(line[0], line[1:]...)
	cmd.Env = append(os.Environ(), childVariable+"=move")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	calls, err := powercut.ParseTrace(bytes.NewReader(readFile(t, trace)))
	must(t, err)
	return calls
}

// The program is killed, or the power fails, after any system call that moves the files.
func TestMoveOutdatedExports_SurvivesPowerCutAtEachStep(t *testing.T) {
	t.Parallel()
	states, err := hiddenAndRestored()
	must(t, err)
	root := t.TempDir()
	calls := traceMoves(t, root)
	exported := markdownIn(t, filepath.Join(root, "*"))

	simulated, isMoving, seen := powercut.NewDisk(root), false, map[string]bool{}
	for i, call := range calls {
		must(t, simulated.Apply(call))
		if _, ok := call.Stdout(); ok {
			isMoving = true
		}
		for bits := uint64(0); isMoving && bits < 1<<simulated.Pending(); bits++ {
			files := simulated.FilesAfterCut(powercut.KeepSubset(bits))
			maps.DeleteFunc(files, func(path string, _ []byte) bool { return strings.HasSuffix(path, ".tmp") })
			if state := fmt.Sprint(files); !seen[state] {
				seen[state] = true
				t.Run(fmt.Sprintf("call %d, changes %b", i, bits), func(t *testing.T) {
					checkRecovery(t, files, exported, states[1], states[2])
				})
			}
		}
	}
	if len(exported) != 3 || len(seen) < 10 {
		t.Errorf("%d files were exported, and %d states tried", len(exported), len(seen))
	}
}

// checkRecovery checks that the files which a crash has left include every exported one, that those
// with confidential text are named, and that the moves can be finished in both directions.
func checkRecovery(t *testing.T, files, exported map[string][]byte, hidden, restored *meeting.Meeting) {
	t.Helper()
	be := Backend{Out: t.TempDir()}
	must(t, powercut.WriteFiles(be.Out, files))
	if !maps.EqualFunc(markdownIn(t, filepath.Join(be.Out, "*")), exported, bytes.Equal) {
		t.Fatalf("a file is lost or damaged: %q", slices.Sorted(maps.Keys(files)))
	}

	public, warning := be.meetingFolder(hidden), fmt.Sprint(be.FindOutdatedExports(hidden))
	for name, content := range markdownIn(t, public) {
		if bytes.Contains(content, []byte("float")) != strings.Contains(warning, name) {
			t.Errorf("the warning is wrong about %s: %s", name, warning)
		}
	}

	for i, m := range []*meeting.Meeting{hidden, restored} {
		_, warning := be.MoveOutdatedExports(m)
		if got := markdownIn(t, public); warning != nil || len(got) != []int{1, 3}[i] {
			t.Errorf("move %d leaves %q: %v", i+1, slices.Sorted(maps.Keys(got)), warning)
		}
	}
}

// markdownIn returns the contents of the Markdown files in the folders that match a pattern, by name.
func markdownIn(t *testing.T, folders string) map[string][]byte {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(folders, "*.md"))
	must(t, err)

	files := map[string][]byte{}
	for _, path := range paths {
		files[filepath.Base(path)] = readFile(t, path)
	}
	return files
}
