package archive

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"

	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
)

// hostileArchives generate malicious archives on demand. Each is endless or up
// to a gibibyte long.
var hostileArchives = map[string]func() io.Reader{
	"a gibibyte of long events": func() io.Reader { return archiveOfEvents(`"`+strings.Repeat("a", 1<<20)+`"`, 1<<10) },
	"a million small events":    func() io.Reader { return archiveOfEvents(`{}`, 1_000_000) },
	"one event of 100 megabytes": func() io.Reader {
		event := meeting.Event{Seat: "secretary", Kind: "item-noted/1", Body: []byte(`"…"`)}.Seal(meeting.Event{})
		before, after, _ := strings.Cut(string(event.Encode()), "…")
		payload := io.LimitReader(&endlessReader{pattern: "a"}, 100<<20)
		return withHeader(io.MultiReader(strings.NewReader(before), payload, strings.NewReader(after+"\n")))
	},
	"a gibibyte in one line": func() io.Reader {
		return withHeader(io.LimitReader(&endlessReader{pattern: "a"}, 1<<30))
	},
	"a gibibyte of empty lines": func() io.Reader {
		return withHeader(io.LimitReader(&endlessReader{pattern: "\n"}, 1<<30))
	},
	"events nested in events": func() io.Reader {
		return archiveOfEvents(strings.Repeat(`{"body":`, 250_000)+`0`+strings.Repeat(`}`, 250_000), 1)
	},
	"lists nested in lists": func() io.Reader {
		return archiveOfEvents(strings.Repeat(`[`, 1_900_000)+strings.Repeat(`]`, 1_900_000), 1)
	},
	"archives nested in archives": func() io.Reader { return &endlessReader{pattern: salvageHeaderLine} },
	"a million numbers": func() io.Reader {
		return archiveOfEvents(`[0`+strings.Repeat(`,0`, 1_000_000)+`]`, 1<<10)
	},
}

// slowCases take seconds each, or a minute under the race detector. They run
// only with -long.
var slowCases = map[string]bool{
	"a gibibyte of long events": true, "a million small events": true, "a million numbers": true,
}

const salvageHeaderLine = `{"thuky":"archive","version":2,"meeting":"m","salvage":{"of":0,"missing":""}}` + "\n"

func withHeader(rest io.Reader) io.Reader {
	return io.MultiReader(strings.NewReader(salvageHeaderLine), rest)
}

// archiveOfEvents lazily generates an archive of n events with the same
// payload. The hash chain is valid, but there is no trailer.
func archiveOfEvents(body string, n int) io.Reader {
	var last meeting.Event
	return withHeader(&generatedReader{next: func() []byte {
		if n <= 0 {
			return nil
		}
		n--
		last = meeting.Event{Seat: "secretary", Kind: "item-noted/1", Body: []byte(body)}.Seal(last)
		return append(last.Encode(), '\n')
	}})
}

// A generatedReader reads the chunks that next returns, until it returns nil.
type generatedReader struct {
	next func() []byte
	rest bytes.Reader
}

func (l *generatedReader) Read(p []byte) (int, error) {
	if l.rest.Len() == 0 {
		part := l.next()
		if part == nil {
			return 0, io.EOF
		}
		l.rest.Reset(part)
	}
	return l.rest.Read(p)
}

func init() { children["archive"] = readHostile }

// readHostile reads the named hostile archive. It prints the megabytes that the
// process obtained from the system, and how the archive was rejected.
func readHostile(args []string) error {
	_, err := Read(hostileArchives[args[0]]())
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	outcome := "too large"
	if !errors.Is(err, fault.ErrTooLarge) {
		outcome = "refused"
	}
	if !errors.Is(err, fault.ErrTooLarge) && !errors.Is(err, fault.ErrDamaged) && !errors.Is(err, fault.ErrNotArchive) {
		return fmt.Errorf("not refused: %w", err)
	}
	fmt.Println(stats.Sys>>20, outcome)
	return nil
}

// Read must reject any hostile archive within bounded time and memory. Each
// case runs in its own process, so that its memory can be measured.
func TestRead_BoundsTimeAndMemoryOnHostileInput(t *testing.T) {
	t.Parallel()
	const maxMegabytes = 768
	self, err := os.Executable()
	must(t, err)
	for name := range hostileArchives {
		if slowCases[name] && !*fixture.Long {
			continue
		}
		begin := time.Now()
		cmd := exec.Command(self, name)
		cmd.Env = append(os.Environ(), childVariable+"=archive")
		var stderr strings.Builder
		cmd.Stderr = &stderr
		out, err := cmd.Output()
		took := time.Since(begin)
		if err != nil {
			t.Errorf("%s: %v: %s", name, err, stderr.String())
			continue
		}
		var megabytes int
		var outcome string
		_, err = fmt.Sscan(string(out), &megabytes, &outcome)
		must(t, err)
		t.Logf("%-28s %-8s %6v, %4d MB", name, strings.TrimSpace(string(out[strings.Index(string(out), " "):])),
			took.Round(10*time.Millisecond), megabytes)
		if took > fixture.Timeout || megabytes > maxMegabytes {
			t.Errorf("%s: %v and %d MB", name, took, megabytes)
		}
	}
}
