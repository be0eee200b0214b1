package etcd

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

func TestMain(m *testing.M) {
	fixture.Main(m, map[string]fixture.Child{"append": appendUntilKilled, "import": importOnce})
}

// openAnyStore opens the cluster or database file at address.
func openAnyStore(address string) (contractStore, error) {
	if strings.HasPrefix(address, Scheme) {
		return openCluster(address, fmt.Sprint("p", os.Getpid()))
	}
	return store.Open(address)
}

// appendUntilKilled appends events for ever, and prints the number of each once it is acknowledged.
func appendUntilKilled(args []string) error {
	s, err := openAnyStore(args[0])
	if err != nil {
		return err
	}
	last, err := s.Head("m")
	for err == nil {
		last = fixture.Chain(last, 1, "")[0]
		if err = s.Append("m", last); err == nil {
			_, err = fmt.Println(last.Seq)
		}
	}
	return err
}

// importSize is the number of events that importOnce imports.
const importSize = 5000

// importOnce imports a long record. It prints 0 before it starts, and
// importSize when the import is acknowledged.
func importOnce(args []string) error {
	s, err := openAnyStore(args[0])
	if err != nil {
		return err
	}
	record := fixture.Chain(meeting.Event{}, importSize, "")
	fmt.Println(0)
	if err := s.Import("m", record); err != nil {
		return err
	}
	fmt.Println(importSize)
	return s.Close()
}

// runAndKillChild runs a child process. After the child's first line of output,
// it calls scheduleKill with a function that kills it. It returns the last
// number that the child printed.
func runAndKillChild(t testing.TB, child, address string, scheduleKill func(kill func())) (acknowledged int) {
	t.Helper()
	self, err := os.Executable()
	fixture.Must(t, err)
	cmd := exec.Command(self, address)
	cmd.Env = append(os.Environ(), fixture.ChildVariable+"="+child)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	fixture.Must(t, err)
	fixture.Must(t, cmd.Start())
	lines := bufio.NewScanner(out)
	for begun := false; lines.Scan(); begun = true {
		if !begun {
			scheduleKill(func() { _ = cmd.Process.Kill() }) // it may already have exited
		}
		_, err := fmt.Sscan(lines.Text(), &acknowledged)
		fixture.Must(t, err)
	}
	_ = cmd.Wait() // it was killed, or finished first
	return acknowledged
}
