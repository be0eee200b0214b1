package wholemeeting_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/story/storytest"
)

const factsPerMeeting = 25

func TestMeetings(t *testing.T) {
	for _, m := range samples {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			held := storytest.LastMeeting(m.hold(t).Story)
			if held.Phase() != meeting.Ended {
				t.Error("the meeting has not closed")
			}

			checkFacts(t, m, minutesWithAttachments(t, held))
			checkDocuments(t, held)
		})
	}
}

// minutesWithAttachments returns the minutes of m, its list of delegates and its table of scores, as
// Markdown without emphasis or escapes.
func minutesWithAttachments(t *testing.T, m *meeting.Meeting) string {
	t.Helper()
	documents := []paper.Document{paper.Minutes(m)}
	for _, kind := range paper.Kinds() {
		isAttachment := kind.Name == "delegates" || kind.Name == "scores"
		if isAttachment && slices.Contains(paper.SetToSign.Documents(m), kind.Name) {
			documents = append(documents, kind.Build(m)...)
		}
	}
	return strings.NewReplacer("*", "", `\`, "", "<br>", " ", "\u00a0", " ").Replace(markdown(t, documents...))
}

// checkFacts checks that each fact of m is in minutes.
func checkFacts(t *testing.T, m sample, minutes string) {
	t.Helper()
	facts := m.facts(t)
	if len(facts) != factsPerMeeting {
		t.Errorf("facts.txt has %d facts, want %d", len(facts), factsPerMeeting)
	}

	for _, f := range facts {
		failed := slices.DeleteFunc(f.patterns, func(p pattern) bool { return p.holdsIn(minutes) })
		if len(failed) > 0 {
			t.Errorf("fact %s is wrong: %q", f.name, failed)
		}
	}
}

// A fact is something that the minutes must say.
type fact struct {
	name     string // starts with its number
	patterns []pattern
}

// A pattern is an indented line of facts.txt, such as "has Garside…elected".
type pattern string

// holdsIn reports whether minutes has or lacks the pattern's text, as the pattern demands.
func (p pattern) holdsIn(minutes string) bool {
	verb, text, _ := strings.Cut(string(p), " ")
	expression := strings.NewReplacer("…", ".*", "¶", `\n+`).Replace(regexp.QuoteMeta(text))
	found := regexp.MustCompile(expression).MatchString(minutes)
	return (verb == "has" && found) || (verb == "lacks" && !found)
}

// facts returns the facts that the meeting's facts.txt lists; see the package comment.
func (m sample) facts(t *testing.T) (facts []fact) {
	t.Helper()
	for _, line := range m.lines(t, "facts.txt") {
		if text, isIndented := strings.CutPrefix(line, "\t"); isIndented {
			last := &facts[len(facts)-1]
			last.patterns = append(last.patterns, pattern(text))
		} else {
			facts = append(facts, fact{name: line})
		}
	}
	return facts
}

// checkDocuments compares the documents that m has to sign and to send with their golden files.
func checkDocuments(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	names := slices.Concat(paper.SetToSign.Documents(m), paper.SetToSend.Documents(m))
	names = slices.DeleteFunc(names, func(name string) bool { return name == "draft" }) // it repeats the minutes
	t.Run("contents", func(t *testing.T) { golden.RequireEqual(t, strings.Join(names, "\n")+"\n") })

	for _, kind := range paper.Kinds() {
		if slices.Contains(names, kind.Name) {
			t.Run(kind.Name, func(t *testing.T) { golden.RequireEqual(t, markdown(t, kind.Build(m)...)) })
		}
	}
}

// markdown returns documents as Markdown, one after another.
func markdown(t testing.TB, documents ...paper.Document) string {
	t.Helper()
	var out strings.Builder
	for _, d := range documents {
		fixture.Must(t, export.Markdown(&out, d))
	}
	return out.String()
}
