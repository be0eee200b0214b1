package killtest

import (
	"errors"
	"fmt"
	"os"
	"testing"

	"thuky/data/fixture"
	"thuky/tui/command"
)

// runAsProgramEnv is the environment variable that makes the test binary act as
// thuky. Child processes inherit it.
const runAsProgramEnv = "THUKY_KILLTEST_PROGRAM"

func TestMain(m *testing.M) {
	if os.Getenv(runAsProgramEnv) != "" {
		os.Exit(command.Run(os.Args[1:], os.Stdout, os.Stderr))
	}
	os.Exit(runWithSocketDir(m))
}

// runWithSocketDir runs the tests with a temporary folder for the sockets that
// killed programs leave behind.
func runWithSocketDir(m *testing.M) (status int) {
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
	err = errors.Join(
		os.Setenv(runAsProgramEnv, "yes"),
		os.Setenv("XDG_RUNTIME_DIR", scratch),
		os.Setenv("THUKY_LANG", "vi"),
	)
	if err != nil {
		panic(err)
	}
	return fixture.Run(m)
}

// testBinary returns the path of the test binary, which acts as thuky when a
// test starts it.
func testBinary(t *testing.T) string {
	t.Helper()
	path, err := os.Executable()
	must(t, err)
	return path
}
