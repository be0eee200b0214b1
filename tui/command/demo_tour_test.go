package command

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/roomview"
)

var (
	tipPattern     = regexp.MustCompile(`» ([^:\n]+):`)
	minutesPattern = regexp.MustCompile(`(minutes|bien-ban)[a-z-]*\.pdf$`)
	keyPattern     = regexp.MustCompile(`“[^”]+”|\b(Enter|Esc|Del|(Shift\+)?F\d+|Ctrl\+[A-Z])\b`)
)

// tourGuides holds the page and the heading of the table that lists the tour's keys, in each language.
var tourGuides = map[lang.Lang]struct{ page, heading string }{
	lang.English:    {"../../README.md", "## From a nomination to the PDF"},
	lang.Vietnamese: {"../docs/vi/bat-dau/xem-thu.md", "# Năm phút xem thử"},
}

// A newcomer knows no keys, and does what the tip says.
type newcomer struct {
	*secretary
	pressed             []string // in the notation of the guides
	typed               []string // those that are text
	hasSeenCount        bool
	hasSeenPage, isDone bool
}

// followTip does what the tip on screen says.
func (n *newcomer) followTip() {
	n.t.Helper()
	tip := tipPattern.FindStringSubmatch(n.term.Screen())
	if tip == nil || len(n.pressed) > 100 {
		n.t.Fatalf("after %q, no tip leads on:\n%s", n.pressed, n.term.Screen())
	}
	if !strings.HasSuffix(strings.TrimSpace(n.lineWith("» ")), ".") {
		n.t.Errorf("the tip does not fit on one line:\n%s", n.term.Screen())
	}

	for _, key := range keyPattern.FindAllString(tip[1], -1) {
		if typed, isText := strings.CutPrefix(key, "“"); isText {
			key = strings.TrimSuffix(typed, "”")
			n.term.Type(key)
			n.typed = append(n.typed, key)
		} else {
			n.term.Press(strings.Replace(strings.ToLower(key), "del", "delete", 1))
		}
		n.pressed = append(n.pressed, strings.Replace(key, "Enter", "↵", 1))
	}

	n.isDone = n.term.Ended()
	if !n.isDone {
		slide, covers := n.app.RoomPicture()
		n.hasSeenCount = n.hasSeenCount || (covers && slide.State == "counting")
		n.hasSeenPage = n.hasSeenPage || (covers && slide.Part != roomview.PagePart{})
	}
}

func (n *newcomer) lineWith(part string) string {
	lines := strings.Split(n.term.Screen(), "\n")
	return lines[slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, part) })]
}

// finish follows the tips until they have led out of the demo, and checks what the newcomer has seen.
func (n *newcomer) finish() {
	n.t.Helper()
	for !n.isDone {
		n.followTip()
	}

	files, _ := filepath.Glob(filepath.Join(n.exportDir, "*", "*.pdf"))
	files = slices.DeleteFunc(files, func(file string) bool { return !minutesPattern.MatchString(file) })
	if len(files) != 1 || !n.hasSeenCount || !n.hasSeenPage || n.app.ExitAction() != tui.OpenOwn {
		n.t.Errorf("the files are %q; has seen the count: %t, a page: %t", files, n.hasSeenCount, n.hasSeenPage)
	}
}

func startTour(t *testing.T, l lang.Lang) *newcomer {
	t.Helper()
	return &newcomer{secretary: startDemo(t, l, demoOptions{nominations: true})}
}

func TestTour_TipsLeadToPDFByKeysOfGuide(t *testing.T) {
	t.Parallel()
	for l, guide := range tourGuides {
		t.Run(l.String(), func(t *testing.T) {
			n := startTour(t, l)
			n.term.Golden("welcome")
			n.finish()

			n.wantQuotations(string(fixture.Read(t, guide.page)))
			rows := guideRows(t, guide.page, guide.heading)
			listed := strings.NewReplacer("`", "", " ", "").Replace(strings.Join(rows, ""))
			if pressed := strings.ReplaceAll(strings.Join(n.pressed, ""), " ", ""); pressed != listed {
				t.Errorf("the tips say\n%s\nbut %s has\n%s", pressed, guide.page, listed)
			}
		})
	}
}

func TestTour_RecoversFromStraying(t *testing.T) {
	t.Parallel()
	strays := [][]string{
		{"ctrl+z"},
		{"f4"},
		{"f1"},
		{"f9"},
		{"f3"},
		{"right"},
		{"f6"},
		{"tab"},
		{"f7"},
		{"esc", "ctrl+z", "ctrl+z"},
		{"f4", "f4", "f4"},
		{"x", "y", "z", "enter"},
		{"restart"},
	}
	const steps = 21
	for i, first := range seeded.Sample(strays) {
		for at := range steps {
			if !*seeded.Long && at != (3+5*i)%steps {
				continue
			}
			l, second := lang.Lang(at%2), strays[(i+at)%len(strays)]
			t.Run(fmt.Sprint(l, at, first, second), func(t *testing.T) {
				t.Parallel()
				n := startTour(t, l)
				for range at {
					n.followTip()
				}
				n.stray(l, first)
				n.followTip()
				n.stray(l, second)
				n.hasSeenCount = true                            // she may have left the slide herself
				if at == 0 && slices.Contains(first, "ctrl+z") { // that has undone the attaching
					n.hasSeenPage = true
				}
				n.finish()
			})
		}
	}
}

// stray presses keys that no tip has named. The key "restart" resumes the demo as "thuky demo" does.
func (n *newcomer) stray(l lang.Lang, keys []string) {
	switch {
	case n.isDone:
	case keys[0] == "restart":
		n.term.Press("ctrl+q")
		n.openDemo(l, demoOptions{kind: "year-end"})
	default:
		n.term.Press(keys...)
	}
}

func TestTour_AcceptsOtherNominees(t *testing.T) {
	t.Parallel()
	n := startTour(t, lang.English)
	n.followTableRow("`criminal↵` `planning↵`")
	n.finish()

	m, err := data.Fold(n.store, demo.Conference(lang.English).ID())
	fixture.Must(t, err)
	if got := len(m.Elections[0].Nominees); got != 5 {
		t.Errorf("there are %d nominees", got)
	}
}

func TestTour_SpacesNumbersOfTenCandidates(t *testing.T) {
	t.Parallel()
	n := startTour(t, lang.English)
	n.followTableRow("`civil↵` `planning↵` `DIL↵` `general↵` `emulation↵` `criminal↵` `personnel↵` `inspectorate↵`")
	n.followTableRow("`office of the ministry↵` `party committee↵`")
	n.finish()
	if !slices.Contains(n.typed, "1 2 3 5") {
		t.Errorf("the tips say to type %q", n.typed)
	}
}

func TestTour_ReturnsToSkippedVote(t *testing.T) {
	t.Parallel()
	n := startTour(t, lang.English)
	for !strings.Contains(n.term.Screen(), "opens the secret ballot") {
		n.followTip()
	}
	n.term.Press("f3")
	n.finish()
}

func TestTour_CanBeHiddenAndNeedsItsFlag(t *testing.T) {
	t.Parallel()
	n := startTour(t, lang.English)
	n.followTableRow("`F2` `tips↵`")
	n.openDemo(lang.English, demoOptions{kind: "year-end"})
	n.term.WantNot("» ")
	n.followTableRow("`F2` `tips↵`")
	n.term.Want("» ")

	n.openDemo(lang.English, demoOptions{kind: "year-end", again: true})
	n.term.WantNot("» ")
}

func TestFilm_TypesWhatTourDoes(t *testing.T) {
	t.Parallel()
	film := string(fixture.Read(t, "../../.ci/film"))
	for l := range tourGuides {
		n := startTour(t, l)
		n.finish()
		for _, typed := range n.typed[:len(n.typed)-1] { // the film does not leave the demo
			if !strings.Contains(film, typed) {
				t.Errorf("the film does not type %q", typed)
			}
		}
	}
}
