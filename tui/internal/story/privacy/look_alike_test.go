package privacy_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// lookAlikes are two mirrored meetings that differ only in their secrets. Any difference in what they
// show or publish is a leak. That includes a figure, which no search for a marker word would find.
type lookAlikes struct {
	one, other *story.Story
	random     *rand.Rand
}

// forLookAlikes runs check for several seeds, on meetings with the given events.
func forLookAlikes(t *testing.T, one, other []meeting.Body, check func(lookAlikes)) {
	t.Helper()
	t.Parallel()
	for seed := range seeded.SampleSize(uint64(fixture.Times(4, 25))) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			l := lookAlikes{story.OpenMirrored(t, one), story.OpenMirrored(t, other), rand.New(rand.NewPCG(52, seed))}
			images := []tea.ImageSupportMsg{storytest.NoImages, storytest.SixelImages}[seed%2]
			l.one.Send(images)
			l.other.Send(images)

			check(l)
			l.compareDocuments()
		})
	}
}

func (l lookAlikes) compareFrames() {
	l.one.T.Helper()
	frameOf := func(s *story.Story) tea.View {
		v := s.View()
		v.Content = fingerprintPattern.ReplaceAllString(v.Content, "")
		return v
	}
	l.one.Assert(reflect.DeepEqual(frameOf(l.one), frameOf(l.other)), "the other meeting shows\n%s", l.other.Screen())
}

// fingerprintPattern matches a hash of the record, which depends on the secrets but does not reveal them.
var fingerprintPattern = regexp.MustCompile(`(?i)[0-9a-f]{4}([ -]?[0-9a-f]{4}){2,}`)

func (l lookAlikes) compareDocuments() {
	one, other := l.one.M(), l.other.M()
	for _, kind := range paper.Kinds() {
		content := func(m *meeting.Meeting) (all string) {
			for _, d := range kind.Build(m) {
				all += storytest.MarkdownText(l.one.T.(*testing.T), d)
			}
			return fingerprintPattern.ReplaceAllString(all, "")
		}
		if got, want := content(one), content(other); got != want && kind.Lack != paper.NoClosedSession {
			l.one.T.Errorf("the document %s is\n%s\nin one meeting, and in the other\n%s", kind.Name, got, want)
		}
	}
}

// press presses each key in both meetings.
func (l lookAlikes) press(keys ...string) {
	l.one.T.Helper()
	for _, key := range keys {
		l.one.Press(key)
		l.other.Press(key)
		l.compareFrames()
	}
}

// pressAny presses the [story.Keys] of one of the scripts in both meetings.
func (l lookAlikes) pressAny(scripts ...string) {
	l.one.T.Helper()
	l.press(story.Keys(scripts[l.random.IntN(len(scripts))])...)
}

// enter gives each meeting a different one of the secrets.
func (l lookAlikes) enter(how func(*story.Story, string), secrets ...string) {
	l.one.T.Helper()
	order := l.random.Perm(len(secrets))
	how(l.one, secrets[order[0]])
	how(l.other, secrets[order[1]])
	l.compareFrames()
}

// lookAround visits a screen or dialog, and reveals nothing.
func (l lookAlikes) lookAround() {
	l.one.T.Helper()
	l.pressAny("1 end up up", "2", "3 up", "4 down", "5 up tab", "6 down", "7 down", "f9 f9", "pgdown pgup",
		"f2 down esc", "f3 down down esc", "ctrl+q esc", "f8 esc")
}

func TestMirroredMode_SealedCountsLookAlike(t *testing.T) {
	bodies := append(story.WithRule(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5})

	forLookAlikes(t, bodies, bodies, func(l lookAlikes) {
		l.press(story.Show(ui.VoteScreen), "enter")
		for number := range 5 {
			l.enter((*story.Story).Type, "1", "2", "3", "12", "13", "23", "31")
			if number > 0 {
				l.pressAny("", "ctrl+r esc", "ctrl+x esc", "f2 down esc", "tab shift+tab", "pgup pgdown",
					"ctrl+q esc", "down up")
			}
			l.press("enter")
		}

		l.press("ctrl+z", "ctrl+y", "enter", "enter")
		l.one.WantStrip(text.DeclareQuestion[lang.Vietnamese])
	})
}

func TestMirroredMode_PrivateNotesLookAlike(t *testing.T) {
	bodies := storytest.OpenNominations(2)
	notes := []string{"// 7", "// hỏi lại 1.500 đồng", "// " + strings.Repeat("rất dài ", 12)}
	pasteWithSentence := func(s *story.Story, note string) { s.Paste("Đã nghe báo cáo.\n" + note) }

	forLookAlikes(t, bodies, bodies, func(l lookAlikes) {
		for range 4 {
			l.lookAround()
			l.pressAny("", "f5", "4 +", "1 ctrl+n", "f9")
			l.enter((*story.Story).Type, notes...)
			l.press("enter")
			l.enter(pasteWithSentence, notes...)
			l.press("enter", "esc", "esc", "esc")
		}
		l.one.Assert(savedNotes(l.one) != savedNotes(l.other), "both meetings have the same notes")
	})
}

func TestMirroredMode_ClosedSessionsLookAlike(t *testing.T) {
	one := append(storytest.ClosedSessionEvents(),
		meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true},
		meeting.RoundOpened{ID: "r2", Question: "zqx phạt", Rule: story.HandsRule()})
	other := story.ReplaceText(t, slices.Clone(one), strings.NewReplacer("zqx", "wvk9000000"))

	forLookAlikes(t, one, other, func(l lookAlikes) {
		l.press("f4")
		l.enter((*story.Story).Type, "Nợ 500 đồng.", "Thưởng 12000 suất.") // the strip counts hidden words
		l.press("enter")
		l.enter((*story.Story).Type, "4 1 0", "1 4 0", "5 0 0", "3 0 2")
		l.press("f4", "enter")
		l.one.Assert(len(l.one.M().OpenRounds()) == 0, "the vote is still open")

		for range 6 {
			l.lookAround()
		}
		l.press("f4", "f4", "esc")
		for range 6 {
			l.lookAround()
		}
	})
}
