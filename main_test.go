package main

import (
	"encoding/binary"
	"encoding/csv"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/xuri/excelize/v2"
	"go.etcd.io/bbolt"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/meeting/seeded"
)

// TestMain lets the scripts run the program and two helpers as separate
// processes. It runs more tests in parallel than there are processors, because
// some scripts spend their time waiting for a locked database.
func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", strconv.Itoa(2*runtime.GOMAXPROCS(0)))
	if os.Getenv("GORACE") == "" {
		_ = os.Setenv("GORACE", "atexit_sleep_ms=0") // otherwise each of hundreds of processes sleeps for a second
	}
	thuky := func() {
		debug.SetGCPercent(100) // as in the real program; package seeded raises it for tests
		main()
	}
	testscript.Main(isolatedTests{m}, map[string]func(){"thuky": thuky, "hold": holdDatabase, "explorer": fakeExplorer})
}

// isolatedTests makes testscript run the tests through [fixture.RunIsolated].
type isolatedTests struct{ m *testing.M }

func (tests isolatedTests) Run() int { return fixture.RunIsolated(tests.m) }

// holdDatabase implements "hold DATABASE FILE [served]". It opens DATABASE,
// creates FILE to signal that, and waits to be killed. With "served", it also
// serves the database to other processes.
func holdDatabase() {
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

// fakeExplorer implements "explorer PROGRAM ARGS...", which runs PROGRAM as its
// child. On Windows, a parent of that name looks like a double click.
func fakeExplorer() {
	child := exec.Command(os.Args[1], os.Args[2:]...)
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	_ = child.Run() // the exit status is passed on below
	os.Exit(child.ProcessState.ExitCode())
}

// TestScripts runs the scripts in tui/command/testdata/script. There is one for
// each command and for each type of mistake.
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
			// A script starts with an almost empty environment.
			for _, name := range []string{fixture.SandboxVariable, "XDG_RUNTIME_DIR", "TZ", "GORACE"} {
				env.Setenv(name, os.Getenv(name))
			}
			archives, err := filepath.Abs("data/archive/testdata")
			if err != nil {
				return err
			}
			env.Setenv("DATA", archives)
			env.Setenv("LONG", strings.Repeat("a", 10_000))
			return os.Mkdir(home, 0o700)
		},
		Condition: func(name string) (bool, error) {
			switch name {
			case "exhaustive":
				return seeded.Exhaustive(), nil
			case "superuser": // file permissions do not apply
				return os.Geteuid() == 0, nil
			case "sockets": // Unix sockets work, which they do not under Wine
				err := live.Dial("thuky.db")
				return !errors.Is(err, fault.ErrNoSockets), nil
			}
			return false, fmt.Errorf("no condition %q", name)
		},
		Cmds: scriptCommands,
	})
}

// A scriptCommand is a custom command for test scripts. neg is set if the
// script put "!" before it.
type scriptCommand = func(ts *testscript.TestScript, neg bool, args []string)

// scriptCommands holds the commands that scripts can use besides the standard
// ones.
var scriptCommands = map[string]scriptCommand{
	"fails":   wantFailure,
	"written": withArgCount(0, wantFilesWritten),
	"await":   withArgCount(1, awaitFile),
	"change":  withArgCount(3, replaceInFile),
	"cut":     withArgCount(1, cutLastLine),
	"show":    withArgCount(1, showFiles),
	"forge":   withArgCount(3, forgeArchive),
	"rename":  withArgCount(2, changeArchiveID),
	"schema":  withArgCount(2, setSchemaVersion),
}

// withArgCount returns a command that calls do. It requires exactly n arguments
// and cannot be negated.
func withArgCount(n int, do func(ts *testscript.TestScript, args []string)) scriptCommand {
	return func(ts *testscript.TestScript, neg bool, args []string) {
		if neg || len(args) != n {
			ts.Fatalf("the command takes %d argument(s) and cannot be negated", n)
		}
		do(ts, args)
	}
}

// vietnameseLetter matches letters that do not occur in English messages.
var vietnameseLetter = regexp.MustCompile(`[à-ỹđĐ]`)

// wantFailure implements "fails STATUS PROGRAM ARGS...". The program must exit
// with STATUS, where "any" means any status but 0. Its only output must be one
// line on standard error, in the requested language. The hint that names
// --lang en may follow it.
func wantFailure(ts *testscript.TestScript, neg bool, args []string) {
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
	stderr, stdout := ts.ReadFile("stderr"), ts.ReadFile("stdout")
	stderr = strings.TrimSuffix(stderr, "For messages in English, add --lang en.\n")
	line, terminated := strings.CutSuffix(stderr, "\n")
	onePlainLine := terminated && strings.TrimSpace(line) != "" && !strings.ContainsAny(line, "\n\x1b")
	if !onePlainLine || stdout != "" {
		ts.Fatalf("want one line on standard error and no other output")
	}
	wantEnglish := slices.Contains(args, "en") || slices.Contains(args, "--lang=en") ||
		strings.Contains(args[len(args)-1], "--lang en")
	wrongLanguage := vietnameseLetter.MatchString(stderr) == wantEnglish
	if wrongLanguage || !strings.HasSuffix(stderr, ".\n") {
		ts.Fatalf("want a sentence in the requested language")
	}
}

// wantFilesWritten implements "written". Each line of standard output must name
// a file that exists and is not empty.
func wantFilesWritten(ts *testscript.TestScript, _ []string) {
	for path := range strings.SplitSeq(strings.TrimSuffix(ts.ReadFile("stdout"), "\n"), "\n") {
		if len(ts.ReadFile(path)) == 0 {
			ts.Fatalf("%s is empty", path)
		}
	}
}

// replaceInFile implements "change FILE OLD NEW", which replaces the first OLD
// in FILE.
func replaceInFile(ts *testscript.TestScript, args []string) {
	before := ts.ReadFile(args[0])
	after := strings.Replace(before, args[1], args[2], 1)
	if after == before {
		ts.Fatalf("%s does not contain %q", args[0], args[1])
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(after), 0o600))
}

// cutLastLine implements "cut FILE", which removes the last line of FILE.
func cutLastLine(ts *testscript.TestScript, args []string) {
	lines := slices.Collect(strings.Lines(ts.ReadFile(args[0])))
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(strings.Join(lines[:len(lines)-1], "")), 0o600))
}

// showFiles implements "show PATTERN", which writes the files that match PATTERN
// to standard output.
func showFiles(ts *testscript.TestScript, args []string) {
	paths, err := fs.Glob(os.DirFS(ts.MkAbs(".")), args[0])
	ts.Check(err)
	for _, path := range paths {
		_, err := io.WriteString(ts.Stdout(), ts.ReadFile(path))
		ts.Check(err)
	}
}

// forgeArchive implements "forge FILE OLD NEW". It replaces the first OLD in
// the archive's event payloads and recomputes the hash chain.
func forgeArchive(ts *testscript.TestScript, args []string) {
	a, err := archive.ReadFile(ts.MkAbs(args[0]))
	ts.Check(err)
	at := slices.IndexFunc(a.Events, func(e meeting.Event) bool { return strings.Contains(string(e.Body), args[1]) })
	if at < 0 {
		ts.Fatalf("%s does not contain %q", args[0], args[1])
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

// changeArchiveID implements "rename FILE ID", which rewrites an archive with
// another meeting ID.
func changeArchiveID(ts *testscript.TestScript, args []string) {
	a, err := archive.ReadFile(ts.MkAbs(args[0]))
	ts.Check(err)
	ts.Check(os.Remove(ts.MkAbs(args[0])))
	ts.Check(archive.WriteFile(ts.MkAbs(args[0]), args[1], a.Events))
}

// setSchemaVersion implements "schema FILE NUMBER", which overwrites the schema
// version of a database.
func setSchemaVersion(ts *testscript.TestScript, args []string) {
	n, err := strconv.ParseUint(args[1], 10, 64)
	ts.Check(err)
	db, err := bbolt.Open(ts.MkAbs(args[0]), 0o600, nil)
	ts.Check(err)
	err = db.Update(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("thuky")).Put([]byte("schema"), binary.BigEndian.AppendUint64(nil, n))
	})
	ts.Check(errors.Join(err, db.Close()))
}

// awaitFile implements "await FILE", which waits until FILE exists.
func awaitFile(ts *testscript.TestScript, args []string) {
	for deadline := time.Now().Add(fixture.Timeout); time.Now().Before(deadline); {
		if _, err := os.Stat(ts.MkAbs(args[0])); err == nil {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
	ts.Fatalf("timed out waiting for %s", args[0])
}

// writeWideList writes a member list in which every column but the first holds
// scores, and returns its path. The format is "csv" or "xlsx".
func writeWideList(tb testing.TB, format string, rows, columns int) string {
	tb.Helper()
	table := [][]string{{"Member"}}
	for column := 1; column < columns; column++ {
		table[0] = append(table[0], fmt.Sprintf("Criterion %d (maximum 10)", column))
	}
	for row := range rows {
		cells := []string{"Branch " + strconv.Itoa(row+1)}
		for column := 1; column < columns; column++ {
			cells = append(cells, strconv.Itoa((row+column)%10))
		}
		table = append(table, cells)
	}
	path := filepath.Join(tb.TempDir(), "members."+format)
	file, err := os.Create(path)
	fixture.Must(tb, err)
	if format == "csv" {
		err = csv.NewWriter(file).WriteAll(table)
	} else {
		err = writeWorkbook(file, table)
	}
	fixture.Must(tb, errors.Join(err, file.Close()))
	return path
}

// writeWorkbook writes table as an XLSX file, with digits as numeric cells.
func writeWorkbook(w io.Writer, table [][]string) error {
	book := excelize.NewFile()
	sheet, err := book.NewStreamWriter("Sheet1")
	if err != nil {
		return err
	}
	for i, cells := range table {
		values := make([]any, len(cells))
		for j, cell := range cells {
			values[j] = cell
			if n, err := strconv.Atoi(cell); err == nil {
				values[j] = n
			}
		}
		if err := sheet.SetRow("A"+strconv.Itoa(i+1), values); err != nil {
			return err
		}
	}
	return errors.Join(sheet.Flush(), book.Write(w), book.Close())
}

// importList runs "thuky new --from list" on a new database, in a process of
// its own. It returns the peak resident memory of that process in megabytes.
// It skips the test on systems other than Linux.
func importList(tb testing.TB, list string) (peakMB float64) {
	tb.Helper()
	if runtime.GOOS != "linux" {
		tb.Skip("measures memory only on Linux")
	}
	cmd := exec.Command("thuky", "new", "--from", list, "--yes", "--db", filepath.Join(tb.TempDir(), "thuky.db"))
	cmd.Env = append(os.Environ(), "GOGC=") // CI raises it for the compiler, but users have the default
	var stderr strings.Builder
	cmd.Stderr = &stderr
	// Linux counts the peak of this process in that of its child, so reset it.
	debug.FreeOSMemory()
	_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0) // On failure the result is too high, never too low.
	if err := cmd.Run(); err != nil {
		tb.Fatalf("%v: %s", err, stderr.String())
	}
	// Reflection lets this file compile on Windows, whose Rusage has no Maxrss.
	peakKiB := reflect.ValueOf(cmd.ProcessState.SysUsage()).Elem().FieldByName("Maxrss").Int()
	return float64(peakKiB) * 1024 / 1e6
}

func TestImport_LargestListsFitInOneGigabyte(t *testing.T) {
	fixture.Slow(t, "it imports a million scores")
	formats := []string{"xlsx", "csv"}
	lengths := []int{roster.MaxImportedCells / roster.MaxColumns, roster.MaxLines - 1}
	for _, format := range formats[:fixture.Times(1, 2)] {
		for _, rows := range lengths[:fixture.Times(1, 2)] {
			columns := roster.MaxImportedCells / rows
			peak := importList(t, writeWideList(t, format, rows, columns))
			t.Logf("%s, %d rows, %d columns: %.0f MB", format, rows, columns, peak)
			if peak > 1000 {
				t.Error("the import took more than 1 GB")
			}
		}
	}
}

// BenchmarkImportWideList measures "thuky new --from" with a list of 3,000 rows
// and 200 columns, and with a tenth of its rows or of its columns.
// Ten times the cells should take at most twenty times as long. The limits on a list
// should keep one import under 1 GB of memory.
func BenchmarkImportWideList(b *testing.B) {
	for _, format := range []string{"csv", "xlsx"} {
		for _, size := range []struct{ rows, columns int }{{300, 200}, {3_000, 20}, {3_000, 200}} {
			b.Run(fmt.Sprintf("%s/%dx%d", format, size.rows, size.columns), func(b *testing.B) {
				list := writeWideList(b, format, size.rows, size.columns)
				peak := 0.0
				for b.Loop() {
					peak = max(peak, importList(b, list))
				}
				b.ReportMetric(peak, "peak-MB")
			})
		}
	}
}
