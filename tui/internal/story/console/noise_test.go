package console_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// noise matches two arrows on a row, a period with a blank end, and a dialog that offers to
// cancel in two ways.
var noise = regexp.MustCompile(`▸[^│\n]*▶|\d – …|… – \d|(?is:cancel th.*Esc:? cancel)`)

func TestScreens_HaveNoNoise(t *testing.T) {
	t.Parallel()
	for _, scenario := range seeded.Sample(story.ScreenScenarios()) {
		t.Run(scenario.Name, func(t *testing.T) {
			t.Parallel()
			s := scenario.Open(t, lang.English)
			for _, width := range []int{80, 160} {
				s.Resize(width, 30)
				found := noise.FindString(s.Screen())
				s.Assert(found == "", "the screen has %q", found)
			}
		})
	}
}

func TestAgenda_MarksRunningItemOnce(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Show(ui.AgendaScreen)
	s.Want("▶  1", "From 14:00")
	s.WantNot("▸")
	s.Press("down").Want("▶  1", "▸")
	s.Press("up", "f9", "home").WantStrip("▶  1")
	s.WantNot("▸ ▶")
}

func TestScores_LineUpOnEveryScreen(t *testing.T) {
	for _, keys := range [][]string{story.Keys("8"), story.Keys("8 enter"), story.Keys("4 +")} {
		s := story.OpenIn(t, lang.English, story.WithScores(story.Begun(13, 12))).Press(keys...)
		s.Want("95.25", "97.00", "96.00")
	}
	s := story.OpenIn(t, lang.English, story.WithScores(story.Nominated(13, 12, 6))).Show(ui.NominationsScreen)
	s.Want("95.25", "97.00")
}

func TestCandidates_StateRuleInTwoLines(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Nominated(13, 12, 6)).Show(ui.NominationsScreen)
	lines := strings.Split(s.Screen(), "\n")
	rule := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "Secret ballot") })
	s.Assert(rule > 0 && strings.Contains(lines[rule+3], "F4"), "the rule takes more lines")
}

func TestMinutesScreen_LeavesFingerprintToHistory(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Begun(5, 5)).Show(ui.MinutesScreen)
	fingerprint := s.M().Head().Hash.Fingerprint()
	s.WantNot(fingerprint)
	s.Resize(109, 24) // so that it is not wrapped
	s.Press("f3").Want(fingerprint)
}

func TestStartScreen_ListsWhatIsMissingAsThings(t *testing.T) {
	offer := meeting.PlanRow{Item: story.ItemID(1), Type: meeting.Balloting, Offer: "Bosun"}
	planned := append(story.Created(5), meeting.BusinessPlaced{Replace: true, Rows: []meeting.PlanRow{offer}})
	s := story.OpenIn(t, lang.English, planned, story.StartAtHome)
	s.Resize(240, 30)
	s.Want("Not yet entered: ", "seats for Bosun", "an agenda item")
	s.WantNot("not on the agenda")
}
