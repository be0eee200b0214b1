package typing_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// typedMarkerPattern matches the unique words that a typist types.
var typedMarkerPattern = regexp.MustCompile(`w\d+x`)

// A typist edits the minutes at random. Every word that it types is unique, so the
// words on the screen show whether any were lost or reordered.
type typist struct {
	*story.Story
	random  *rand.Rand
	count   int        // words typed so far
	earlier [][]string // every sequence of words that the editor has shown
}

// shownWords returns the typed words in the editor, in order. The window is tall
// enough for the whole minutes. The header and the pane's title repeat an item's heading.
func (t *typist) shownWords() []string {
	lines := strings.Split(t.Screen(), "\n")
	return typedMarkerPattern.FindAllString(strings.Join(lines[3:len(lines)-typistFooterLines], "\n"), -1)
}

// typistFooterLines is how many lines at the bottom may quote recovered words.
const typistFooterLines = 4

// printedWords returns the typed words in the minutes that would be exported.
func (t *typist) printedWords() []string {
	d := paper.Minutes(t.M())
	return typedMarkerPattern.FindAllString(fmt.Sprint(d.Heading, d.Subject, d.Body, d.Annexes), -1)
}

// printsAll reports whether the export has the given words. It may lack those in the
// heading of an item that has not been reached, which the agenda keeps.
func (t *typist) printsAll(words []string) bool {
	printed := t.printedWords()
	return slices.Equal(printed, slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return !slices.Contains(printed, word) && slices.ContainsFunc(t.M().Items, func(it *meeting.Item) bool {
			return len(it.Spans) == 0 && strings.Contains(it.Name, word)
		})
	}))
}

func (t *typist) newWord() string {
	t.count++
	return fmt.Sprintf("w%dx", t.count)
}

// showEditor enters edit mode from the agenda's browse mode, and scrolls to the top
// without moving the cursor far.
func (t *typist) showEditor() {
	t.Resize(100, 160)
	t.Show(ui.AgendaScreen).Press("space", "ctrl+home")
	for range t.random.IntN(40) {
		t.Program.Press("down")
	}
	t.Press("end")
}

func (t *typist) pressOneOf(keys ...string) { t.Press(keys[t.random.IntN(len(keys))]) }

// A typistStep does something, and returns a check of the words before and after.
type typistStep func(*typist) (valid func(before, after []string) bool)

func isSubsequence(part, whole []string) bool {
	return slices.Equal(part, slices.DeleteFunc(slices.Clone(whole), func(w string) bool {
		return !slices.Contains(part, w)
	}))
}

// adds returns a check that exactly words were added, next to each other.
func adds(words ...string) func(before, after []string) bool {
	return func(before, after []string) bool {
		at := slices.Index(after, words[0])
		return at >= 0 && at <= len(before) && slices.Equal(after, slices.Insert(slices.Clone(before), at, words...))
	}
}

var typistSteps = map[string]typistStep{
	"type": func(t *typist) func(_, _ []string) bool {
		word := t.newWord()
		t.Type([]string{" ", " ", "\n", "\n- ", "\na) ", "\n> "}[t.random.IntN(6)] + word + " ")
		return adds(word)
	},
	"paste": func(t *typist) func(_, _ []string) bool {
		a, b := t.newWord(), t.newWord()
		t.Paste(" " + a + "\t1\n" + b + "\t2\n")
		return adds(a, b)
	},
	"walk": func(t *typist) func(_, _ []string) bool {
		for range 1 + t.random.IntN(4) {
			t.pressOneOf("up", "down")
		}
		t.pressOneOf("home", "end")
		return slices.Equal[[]string]
	},
	"join": func(t *typist) func(_, _ []string) bool {
		t.Press("home", "backspace")
		return slices.Equal[[]string]
	},
	"delete": func(t *typist) func(_, _ []string) bool {
		t.Press("shift+up", "shift+home", "delete", "end")
		return func(before, after []string) bool { return isSubsequence(after, before) }
	},
	"move": func(t *typist) func(_, _ []string) bool {
		t.pressOneOf("ctrl+up", "ctrl+down")
		return func(before, after []string) bool {
			return slices.Equal(slices.Sorted(slices.Values(before)), slices.Sorted(slices.Values(after)))
		}
	},
	"undo": func(t *typist) func(_, _ []string) bool {
		if !strings.Contains(t.KeyHints(), text.UndoTyping.Label[lang.Vietnamese]) && len(t.M().Rounds) == 0 {
			return slices.Equal[[]string] // do not undo the attendance
		}
		t.Press("ctrl+z")
		if t.random.IntN(2) == 0 {
			t.Press("ctrl+y")
			return slices.Equal[[]string]
		}
		t.Press("end")
		return func(before, after []string) bool {
			wasShown := slices.ContainsFunc(t.earlier, func(words []string) bool { return slices.Equal(words, after) })
			return wasShown || isSubsequence(after, before)
		}
	},
	"vote": func(t *typist) func(_, _ []string) bool {
		if len(t.M().OpenRounds()) == 0 {
			carryMotion(t.Story, fmt.Sprint("Thông qua ", len(t.M().Rounds)))
		}
		return slices.Equal[[]string]
	},
	"wait": func(t *typist) func(_, _ []string) bool {
		t.Wait(60)
		t.Press("end")
		return slices.Equal[[]string]
	},
	"leave": func(t *typist) func(_, _ []string) bool {
		t.Press("esc")
		t.showEditor()
		return func(before, after []string) bool { return slices.Equal(before, after) && t.printsAll(before) }
	},
	"kill": func(t *typist) func(_, _ []string) bool {
		t.Restart()
		t.showEditor()
		return func(before, after []string) bool { return slices.Equal(before, after) && t.printsAll(before) }
	},
}

func TestEditor_RandomEditingLosesNothing(t *testing.T) {
	t.Parallel()
	names := []string{
		"type", "type", "type", "type", "paste", "walk", "walk", "join", "delete", "move", "move", "undo", "undo",
		"vote", "wait", "leave", "kill",
	}
	for seed := range story.Repeats(4, 75) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			events := append(storytest.AtReport(), meeting.ItemNoted{Item: story.ItemID(1), Note: "w0x cũ"})
			typist := &typist{Story: story.Open(t, events), random: rand.New(rand.NewPCG(seed, 1))}
			typist.showEditor()
			var done []string
			for range 40 {
				name, before := names[typist.random.IntN(len(names))], typist.shownWords()
				typist.earlier, done = append(typist.earlier, before), append(done, name)
				valid := typistSteps[name](typist)
				after := typist.shownWords()
				typist.Assert(valid(before, after), "after %v:\n%v became\n%v, printed\n%v",
					done, before, after, typist.printedWords())
			}
		})
	}
}
