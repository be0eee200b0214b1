package etcd

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

func TestMain(m *testing.M) {
	fixture.Main(m, map[string]fixture.Child{"append": appendUntilKilled, "import": importOnce})
}

// open opens whichever store lies there.
func open(address string) (records, error) {
	if Is(address) {
		return Open(address, fmt.Sprint("p", os.Getpid()))
	}
	return store.Open(address)
}

// appendUntilKilled appends events for ever, and prints the number of each once it is acknowledged.
func appendUntilKilled(args []string) error {
	s, err := open(args[0])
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

// imported is how many events importOnce imports.
const imported = 5000

// importOnce says when it begins with a long record, and when that is acknowledged.
func importOnce(args []string) error {
	s, err := open(args[0])
	if err != nil {
		return err
	}
	record := fixture.Chain(meeting.Event{}, imported, "")
	fmt.Println(0)
	if err := s.Import("m", record); err != nil {
		return err
	}
	fmt.Println(imported)
	return s.Close()
}

// killed runs a child and has it killed at some moment after its first words; the last of them is what it had acknowledged.
func killed(t testing.TB, child, address string, some func(kill func())) (acknowledged int) {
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
			some(func() { _ = cmd.Process.Kill() }) // it may have ended
		}
		_, err := fmt.Sscan(lines.Text(), &acknowledged)
		fixture.Must(t, err)
	}
	_ = cmd.Wait() // killed, or done before
	return acknowledged
}
