package killtest

import (
	"errors"
	"fmt"
	"os"
	"testing"

	"thuky/data/fixture"
	"thuky/tui/command"
)

// asProgram is set for what the tests start: this binary is the program then.
const asProgram = "THUKY_KILLTEST_PROGRAM"

func TestMain(m *testing.M) {
	if os.Getenv(asProgram) != "" {
		os.Exit(command.Run(os.Args[1:], os.Stdout, os.Stderr))
	}
	os.Exit(run(m))
}

// run has a folder for the sockets that killed programs leave behind.
func run(m *testing.M) (status int) {
	scratch, err := os.MkdirTemp("", "thuky-kill")
	if err != nil {
		panic(err)
	}
	defer func() {
		if err := os.RemoveAll(scratch); err != nil {
			fmt.Fprintln(os.Stderr, err)
			status = 1
		}
	}()
	if err := errors.Join(os.Setenv(asProgram, "yes"), os.Setenv("XDG_RUNTIME_DIR", scratch), os.Setenv("THUKY_LANG", "vi")); err != nil {
		panic(err)
	}
	return fixture.Run(m)
}

func self(t *testing.T) string {
	t.Helper()
	path, err := os.Executable()
	must(t, err)
	return path
}
