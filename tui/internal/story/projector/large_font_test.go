package projector_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The golden files have every type of slide on a wide and on a square projector.
func TestLargeFont_Golden(t *testing.T) {
	t.Parallel()
	screens := map[int]string{}
	for _, sc := range story.RoomScenarios(t) {
		s := sc.Open(t, lang.Vietnamese)
		for _, height := range []int{18, 25} {
			s.Resize(68, height)
			screens[height] += sc.Name + "\n" + s.Screen() + "\n\n"
		}
	}

	for height, all := range screens {
		t.Run(fmt.Sprint("68x", height), func(t *testing.T) { golden.RequireEqual(t, all) })
	}
}

func TestLargeFont_StripHasWholeTitleOfForm(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.WithSetup(story.Nominated(5, 5, 3), func(s *meeting.Setup) {
		s.Titles[0].Name = "Cờ thi đua của Ngành Diều giấy"
	}))
	s.Resize(68, 18)

	s.Show(ui.VoteScreen).Press("enter")
	words := strings.Join(strings.Fields(s.Screen()), " ")
	s.Assert(strings.Contains(words, "phòng thấy: từng phiếu"), "the title is cut short")
}

func TestNominees_StripHasNoScores(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.WithScores(storytest.OpenNominations(2))).Show(ui.NominationsScreen)
	s.Press("down").WantStrip(story.MemberNames[1])
	s.WantNot(text.RankHeader[lang.Vietnamese], text.PointsHeader[lang.Vietnamese])

	s.Sign("+")
	s.Press(story.MemberNames[3]).WantStrip("[" + story.MemberNames[3] + "]")
	s.WantNot("hạng")
}
