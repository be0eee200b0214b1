package wholemeeting_test

import (
	"flag"
	"fmt"
	"iter"
	"path"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
)

var showScreens = flag.Bool("screens", false, "log the screen after each instruction of a meeting")

// A sample is one of the meetings in testdata.
type sample struct {
	name   string // of its folder
	lang   lang.Lang
	arrive time.Time // when the secretary starts the program, in her time zone
}

var samples = []sample{
	{"agm", lang.English, time.Date(2027, 1, 12, 19, 10, 0, 0, time.UTC)},
	{"bloc", lang.Vietnamese, time.Date(2027, 1, 2, 13, 40, 0, 0, meeting.Zone)},
	{"board", lang.English, time.Date(2027, 1, 5, 19, 10, 0, 0, time.UTC)},
	{"council", lang.Vietnamese, time.Date(2027, 1, 2, 13, 40, 0, 0, meeting.Zone)},
}

// read returns the content of a file in the meeting's folder.
func (m sample) read(t testing.TB, file string) string {
	t.Helper()
	return string(fixture.Read(t, path.Join("testdata", m.name, file)))
}

// lines yields each line of a file in the meeting's folder, with its number. It leaves out
// comments and blank lines.
func (m sample) lines(t testing.TB, file string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for i, line := range strings.Split(m.read(t, file), "\n") {
			if line != "" && !strings.HasPrefix(line, "#") && !yield(i+1, line) {
				return
			}
		}
	}
}

// A stepKind says what a step does.
type stepKind int

const (
	pressKey stepKind = iota
	typeCharacter
	pasteText
	waitUntil
	seeText
)

// A step is one key or paste of a meeting, or a wait or a check between them.
type step struct {
	kind  stepKind
	text  string    // the name of the key, or the text to type, paste or see
	until time.Time // for waitUntil
	where string    // the line of keys.txt that has the step
}

// steps returns the steps that the meeting's keys.txt describes; see the package comment.
func (m sample) steps(t testing.TB) (steps []step) {
	t.Helper()
	for number, line := range m.lines(t, "keys.txt") {
		for _, next := range m.parseInstruction(t, line) {
			next.where = fmt.Sprintf("%s/keys.txt:%d: %s", m.name, number, line)
			steps = append(steps, next)
		}
	}
	return steps
}

// parseInstruction returns the steps of one line of keys.txt.
func (m sample) parseInstruction(t testing.TB, line string) (steps []step) {
	t.Helper()
	switch verb, rest, _ := strings.Cut(line, " "); verb {
	case "press":
		for key := range strings.FieldsSeq(rest) {
			steps = append(steps, step{kind: pressKey, text: teadriver.Key(key).String()})
		}
	case "type":
		for _, character := range rest {
			steps = append(steps, step{kind: typeCharacter, text: string(character)})
		}
	case "line":
		steps = append(m.parseInstruction(t, "type "+rest), step{kind: pressKey, text: "enter"})
	case "paste":
		steps = append(steps, step{kind: pasteText, text: m.read(t, rest)})
	case "at":
		day := m.arrive.Format(time.DateOnly)
		until, err := time.ParseInLocation("2006-01-02 15:04", day+" "+rest, m.arrive.Location())
		fixture.Must(t, err)
		steps = append(steps, step{kind: waitUntil, until: until})
	case "see":
		steps = append(steps, step{kind: seeText, text: rest})
	default:
		t.Fatalf("%s/keys.txt has the unknown instruction %q", m.name, line)
	}
	return steps
}

// A sitting is the story of a sample meeting.
type sitting struct {
	*story.Story
	sample sample
}

// start starts the program on backend at the time now, in a window of 100 by 30 cells. It opens
// the meeting, if there is one.
func (m sample) start(t testing.TB, backend *story.Backend, now time.Time) sitting {
	t.Helper()
	s := &story.Story{T: t, Backend: backend, Clock: &story.Clock{Elapsed: now.Sub(story.StartTime)}}
	s.Restart(func(o *tui.Options) {
		o.Lang, o.Now = m.lang, func() time.Time { return s.Now().In(m.arrive.Location()) }
		if len(backend.Order) > 0 {
			o.MeetingID = backend.Order[0]
		}
	})
	s.Resize(100, 30)
	return sitting{s, m}
}

// hold holds the whole meeting, from an empty database.
func (m sample) hold(t testing.TB) sitting {
	t.Helper()
	s, steps := m.start(t, story.NewBackend(), m.arrive), m.steps(t)
	for i, next := range steps {
		if next.kind == seeText {
			s.Assert(strings.Contains(s.Screen(), next.text), "%s", next.where)
		}
		s.take(next)

		endsInstruction := i+1 == len(steps) || steps[i+1].where != next.where
		if *showScreens && endsInstruction {
			t.Logf("%s\n%s", next.where, s.Screen())
		}
	}
	return s
}

// take performs a step. It skips a check, and so never draws the screen.
func (s sitting) take(next step) {
	s.T.Helper()
	switch next.kind {
	case pressKey:
		s.Press(next.text)
	case typeCharacter:
		s.Type(next.text)
	case pasteText:
		s.Paste(next.text)
	case waitUntil:
		s.Advance(max(0, next.until.Sub(s.Now())))
	case seeText:
	}
}
