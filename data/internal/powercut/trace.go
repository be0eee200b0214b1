package powercut

import (
	"bufio"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// tracedCalls lists the system calls that change a file or folder, and those
// needed to identify the file.
const tracedCalls = "openat,lseek,write,pwrite64,copy_file_range,ftruncate,fdatasync,fsync," +
	"mkdirat,renameat,linkat,unlinkat,creat,writev,pwritev,pwritev2,sendfile,splice,fallocate," +
	"truncate,rename,renameat2,link,unlink,mkdir,rmdir,sync_file_range"

// maxLineSize is the longest line of a trace, in bytes. Each byte that the
// program writes takes four.
const maxLineSize = 64 << 20

// errNoStrace means that strace is not installed or is not allowed to trace.
var errNoStrace = errors.New("strace cannot be run here")

// StraceCommand returns a command line that runs a program under strace. The
// parameter "trace" is the path to which strace writes its output.
// StraceCommand returns an error if strace cannot run on this machine.
func StraceCommand(trace, program string, args ...string) ([]string, error) {
	strace, err := exec.LookPath("strace")
	if err == nil {
		err = exec.Command(strace, "-qq", "-o", "/dev/null", "true").Run()
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errNoStrace, err)
	}
	maxString := strconv.Itoa(maxLineSize / 8)
	line := []string{
		strace, "-f", "-qq", "-y", "-xx", "-s", maxString, "-e", "signal=none", "-e", "trace=" + tracedCalls,
		"-o", trace, program,
	}
	return append(line, args...), nil
}

// A Call is a completed system call.
type Call struct {
	Name        string
	args        []string // strings unescaped, descriptors as numbers, the rest as strace prints it
	result      int64
	callsBefore int // number of calls that had finished when this one began
}

// ParseTrace parses the output of strace. It returns the calls in the order in
// which they finished.
func ParseTrace(r io.Reader) ([]Call, error) {
	in := bufio.NewScanner(r)
	in.Buffer(nil, maxLineSize)
	var calls []Call
	type unfinishedCall struct {
		text        string
		callsBefore int
	}
	unfinished := map[string]unfinishedCall{} // unfinished calls, by thread

	for n := 1; in.Scan(); n++ {
		thread, text, _ := strings.Cut(in.Text(), " ")
		text, callsBefore := strings.TrimLeft(text, " "), len(calls)
		if start, ok := strings.CutSuffix(text, " <unfinished ...>"); ok {
			unfinished[thread] = unfinishedCall{start, callsBefore}
			continue
		}
		if strings.HasSuffix(text, " <detached ...>") { // the thread exited before its call was known
			continue
		}
		if strings.HasPrefix(text, "<... ") {
			_, end, _ := strings.Cut(text, " resumed>")
			text, callsBefore = unfinished[thread].text+end, unfinished[thread].callsBefore
		}

		call, err := parseCall(text)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
		call.callsBefore = callsBefore
		calls = append(calls, call)
	}
	return calls, in.Err()
}

// parseCall parses a line such as pwrite64(5<\x2f\x74>, "\x68", 1, 0) = 1.
func parseCall(text string) (c Call, err error) {
	name, rest, ok := strings.Cut(text, "(")
	at := strings.LastIndex(rest, ")")
	for at >= 0 && !strings.HasPrefix(strings.TrimLeft(rest[at+1:], " "), "= ") { // skip "(error text)"
		at = strings.LastIndex(rest[:at], ")")
	}
	if !ok || at < 0 {
		return Call{}, fmt.Errorf("not a call: %.80q", text)
	}
	result := strings.TrimLeft(rest[at+1:], " =")
	end := strings.IndexFunc(result, func(r rune) bool { return r != '-' && (r < '0' || r > '9') })
	if end >= 0 {
		result = result[:end]
	}
	if result == "" { // "?": the process exited first
		result = "-1"
	}
	c.Name = name
	if c.result, err = strconv.ParseInt(result, 10, 64); err != nil {
		return Call{}, err
	}
	for arg := range strings.SplitSeq(rest[:at], ", ") {
		arg, err := parseArg(arg)
		if err != nil {
			return Call{}, err
		}
		c.args = append(c.args, arg)
	}
	return c, nil
}

// parseArg unescapes a string argument, and strips the path that strace adds to
// a file descriptor. For AT_FDCWD it returns the path instead, which is needed
// to resolve relative paths.
func parseArg(arg string) (string, error) {
	if quoted, ok := strings.CutPrefix(arg, `"`); ok {
		quoted, ok = strings.CutSuffix(quoted, `"`)
		if !ok {
			return "", fmt.Errorf("a string was cut short: %.80q", arg)
		}
		return unescape(quoted)
	}
	number, path, ok := strings.Cut(arg, "<")
	if !ok || number != "AT_FDCWD" {
		return number, nil
	}
	path, _, _ = strings.Cut(path, ">")
	return unescape(path)
}

// unescape decodes a sequence of \xNN escapes.
func unescape(s string) (string, error) {
	b, err := hex.DecodeString(strings.ReplaceAll(s, `\x`, ""))
	return string(b), err
}

// Stdout returns the text that the call wrote to standard output, and whether
// the call was such a write.
func (c Call) Stdout() (string, bool) {
	if c.Name != "write" || c.result < 0 || !slices.Equal(c.args[:1], []string{"1"}) {
		return "", false
	}
	return c.args[1][:c.result], true
}

// intArg returns argument i as an integer.
func (c Call) intArg(i int) (int64, error) {
	if i >= len(c.args) {
		return 0, fmt.Errorf("%s has %d arguments", c.Name, len(c.args))
	}
	return strconv.ParseInt(c.args[i], 0, 64)
}

// pathArg returns argument i as an absolute path. A relative path is resolved
// against the folder in argument i-1.
func (c Call) pathArg(i int) (string, error) {
	if i >= len(c.args) {
		return "", fmt.Errorf("%s has %d arguments", c.Name, len(c.args))
	}
	if filepath.IsAbs(c.args[i]) {
		return filepath.Clean(c.args[i]), nil
	}
	if !filepath.IsAbs(c.args[i-1]) {
		return "", fmt.Errorf("%s(%q): relative to an open folder", c.Name, c.args)
	}
	return filepath.Join(c.args[i-1], c.args[i]), nil
}
