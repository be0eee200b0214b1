package main

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"go.etcd.io/bbolt"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/locale"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// TestMain lets the scripts run the program as a process of its own, and more of them beside each other than there are processors:
// some wait for a database that is in use.
func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", strconv.Itoa(2*runtime.GOMAXPROCS(0)))
	if os.Getenv("GORACE") == "" {
		_ = os.Setenv("GORACE", "atexit_sleep_ms=0") // else each of hundreds of processes lingers for a second
	}
	testscript.Main(m, map[string]func(){"thuky": main, "hold": hold, "explorer": explorer})
}

// hold keeps a database open until it is killed, and makes a file once it has it: hold DATABASE FILE [served].
func hold() {
	store, err := data.Open(os.Args[1])
	if err == nil && len(os.Args) > 3 {
		_, err = live.Serve(store)
	}
	if err == nil {
		err = os.WriteFile(os.Args[2], nil, 0o600)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	time.Sleep(time.Hour)
}

// explorer starts a program as its child: explorer PROGRAM ARGS... On Windows a program knows its parent by that name.
func explorer() {
	child := exec.Command(os.Args[1], os.Args[2:]...)
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	_ = child.Run() // its exit status tells
	os.Exit(child.ProcessState.ExitCode())
}

// The command line is told in tui/command/testdata/script: a file for each command, and for each kind of mistake.
func TestScripts(t *testing.T) {
	t.Parallel()
	testscript.Run(t, testscript.Params{
		Dir:                 "tui/command/testdata/script",
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		Setup: func(env *testscript.Env) error {
			home := filepath.Join(env.WorkDir, "home")
			for _, name := range []string{"HOME", "USERPROFILE", "LocalAppData"} {
				env.Setenv(name, home)
			}
			env.Setenv("GORACE", os.Getenv("GORACE"))
			kept, err := filepath.Abs("data/archive/testdata")
			if err != nil {
				return err
			}
			env.Setenv("DATA", kept)
			env.Setenv("LONG", strings.Repeat("a", 10_000))
			return os.Mkdir(home, 0o700)
		},
		Condition: func(name string) (bool, error) {
			switch name {
			case "superuser": // whom no permission stops
				return os.Geteuid() == 0, nil
			case "vietnam": // which this machine's keyboard or time zone may tell
				return locale.Lang() == lang.Vietnamese, nil
			case "sockets": // which Wine has not
				err := live.Dial("thuky.db")
				return !errors.Is(err, fault.ErrNoSockets), nil
			}
			return false, fmt.Errorf("no condition %q", name)
		},
		Cmds: commands,
	})
}

// commands are those that the scripts have besides the usual ones.
var commands = map[string]func(*testscript.TestScript, bool, []string){
	"fails": fails, "written": taking(0, written), "await": taking(1, await),
	"change": taking(3, change), "forge": taking(3, forge), "rename": taking(2, rename), "schema": taking(2, schema),
}

// taking is a command that is given so many arguments.
func taking(n int, do func(ts *testscript.TestScript, args []string)) func(*testscript.TestScript, bool, []string) {
	return func(ts *testscript.TestScript, neg bool, args []string) {
		if neg || len(args) != n {
			ts.Fatalf("it takes %d argument(s), and no “!”", n)
		}
		do(ts, args)
	}
}

// vietnamese finds what no sentence in English has.
var vietnamese = regexp.MustCompile(`[à-ỹđĐ]`)

// fails STATUS PROGRAM ARGS...: the program ends with that status, "any" but 0, after one line on standard error and
// nothing on standard output.
func fails(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: fails STATUS PROGRAM ARGS...")
	}
	var exit *exec.ExitError
	if err := ts.Exec(args[1], args[2:]...); !errors.As(err, &exit) {
		ts.Fatalf("%v: it should have failed", err)
	}
	if got := strconv.Itoa(exit.ExitCode()); got != args[0] && args[0] != "any" {
		ts.Fatalf("exit status %s, not %s", got, args[0])
	}
	said, out := ts.ReadFile("stderr"), ts.ReadFile("stdout")
	if line, ok := strings.CutSuffix(said, "\n"); !ok || strings.TrimSpace(line) == "" || strings.ContainsAny(line, "\n\x1b") || out != "" {
		ts.Fatalf("not one line on standard error, and nothing besides")
	}
	english := slices.Contains(args, "en") || slices.Contains(args, "--lang=en") || strings.Contains(args[len(args)-1], "--lang en")
	if foreign := vietnamese.MatchString(said) == english; foreign || !strings.HasSuffix(said, ".\n") {
		ts.Fatalf("not a sentence in the language asked for")
	}
}

// written: every line of standard output names a file that is there, and not empty.
func written(ts *testscript.TestScript, _ []string) {
	for _, path := range strings.Split(strings.TrimSuffix(ts.ReadFile("stdout"), "\n"), "\n") {
		if len(ts.ReadFile(path)) == 0 {
			ts.Fatalf("%s is empty", path)
		}
	}
}

// change FILE OLD NEW: replaces the first OLD in a file.
func change(ts *testscript.TestScript, args []string) {
	before := ts.ReadFile(args[0])
	after := strings.Replace(before, args[1], args[2], 1)
	if after == before {
		ts.Fatalf("%s does not hold %q", args[0], args[1])
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(after), 0o600))
}

// forge FILE OLD NEW: replaces the first OLD in an archive, and makes the chain hold again.
func forge(ts *testscript.TestScript, args []string) {
	a, err := archive.ReadFile(ts.MkAbs(args[0]))
	ts.Check(err)
	at := slices.IndexFunc(a.Events, func(e meeting.Event) bool { return strings.Contains(string(e.Body), args[1]) })
	if at < 0 {
		ts.Fatalf("%s does not hold %q", args[0], args[1])
	}
	a.Events[at].Body = json.RawMessage(strings.Replace(string(a.Events[at].Body), args[1], args[2], 1))
	var last meeting.Event
	for i, e := range a.Events {
		last = e.Seal(last)
		a.Events[i] = last
	}
	ts.Check(os.Remove(ts.MkAbs(args[0])))
	ts.Check(archive.WriteFile(ts.MkAbs(args[0]), a.ID, a.Events))
}

// rename FILE ID: writes an archive again under another id.
func rename(ts *testscript.TestScript, args []string) {
	a, err := archive.ReadFile(ts.MkAbs(args[0]))
	ts.Check(err)
	ts.Check(os.Remove(ts.MkAbs(args[0])))
	ts.Check(archive.WriteFile(ts.MkAbs(args[0]), args[1], a.Events))
}

// schema FILE NUMBER: makes a database say that it is of that schema.
func schema(ts *testscript.TestScript, args []string) {
	n, err := strconv.ParseUint(args[1], 10, 64)
	ts.Check(err)
	db, err := bbolt.Open(ts.MkAbs(args[0]), 0o600, nil)
	ts.Check(err)
	err = db.Update(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("thuky")).Put([]byte("schema"), binary.BigEndian.AppendUint64(nil, n))
	})
	ts.Check(errors.Join(err, db.Close()))
}

// await FILE: until it is there.
func await(ts *testscript.TestScript, args []string) {
	for range 1000 {
		if _, err := os.Stat(ts.MkAbs(args[0])); err == nil {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
	ts.Fatalf("%s does not come", args[0])
}
