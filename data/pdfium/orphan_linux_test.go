package pdfium

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
)

func init() {
	// This parent prints the ID of its child, and then has it draw the page of args[0].
	children["draw"] = func(args []string) error {
		p := Process{Patience: time.Hour}
		if err := p.start(); err != nil {
			return err
		}
		fmt.Println(p.cmd.Process.Pid)
		_, err := p.Draw(context.Background(), Source{Path: args[0]}, 0)
		return err
	}
}

// ticksOf returns the processor time of a process, in hundredths of a second. It returns -1 if that has ended.
func ticksOf(pid int) int {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	_, rest, _ := strings.Cut(string(stat), ") ")
	fields := strings.Fields(rest)
	if len(fields) < 12 || fields[0] == "Z" {
		return -1
	}
	ticks, _ := strconv.Atoi(fields[11])
	return ticks
}

func TestChild_EndsWithKilledParent(t *testing.T) {
	self, err := os.Executable()
	fixture.Must(t, err)
	parent := exec.Command(self, save(t, "endless.pdf", endless()).Path)
	parent.Env = append(os.Environ(), fixture.ChildVariable+"=draw")
	out, err := parent.StdoutPipe()
	fixture.Must(t, err)
	fixture.Must(t, parent.Start())
	defer func() { _, _ = parent.Process.Kill(), parent.Wait() }()

	var pid int
	_, err = fmt.Fscan(out, &pid)
	fixture.Must(t, err)
	await := func(state string, isReached func() bool) {
		for poll, deadline := time.Tick(10*time.Millisecond), time.Now().Add(fixture.Timeout); !isReached(); {
			if (<-poll).After(deadline) {
				child, _ := os.FindProcess(pid)
				t.Fatalf("the child is not %s; killing it gives %v", state, child.Kill())
			}
		}
	}

	idle := ticksOf(pid)
	await("drawing", func() bool { return ticksOf(pid) > idle+30 })
	fixture.Must(t, parent.Process.Kill())
	await("gone", func() bool { return ticksOf(pid) < 0 })
}
