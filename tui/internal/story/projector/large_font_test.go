package projector_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// proceduralSlides returns scenarios for the slides of the rules, the tellers and the reading of the minutes.
func proceduralSlides() []story.Scenario {
	after := func(more ...meeting.Body) []meeting.Body { return append(story.Nominated(5, 5, 3), more...) }
	return []story.Scenario{
		{
			Name: "rules", Keys: []string{"f9"},
			Events: after(meeting.ItemBegun{Item: story.ItemID(3)}, meeting.ItemBegun{Item: story.ItemID(4)}),
		},
		{
			Name: "tellers", Keys: []string{"f9", "f4", "Bùi Văn Mẫu", "f4"},
			Events: after(meeting.OfficerRemoved{Officer: "o2"}),
		},
		{
			Name: "reading", Events: after(),
			Keys: []string{"f9", "f2", "phong xem gi", "enter", "dua bao cao", "enter", "du thao", "enter"},
		},
	}
}

// The golden files have every type of slide on a wide and on a square projector.
func TestLargeFont_Golden(t *testing.T) {
	t.Parallel()
	screens := map[int]string{}
	for _, sc := range append(story.RoomScenarios(t), proceduralSlides()...) {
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
		s.Elections[0].Name = "Cờ thi đua của Ngành Diều giấy"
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

func TestLargeFont_AgendaOpensAtRunningSubItem(t *testing.T) {
	t.Parallel()
	var agenda []string
	for i := range 20 {
		agenda = append(agenda, fmt.Sprintf("%d. Report on the upkeep of the flying field at site %[1]d", i+1))
	}
	s := storytest.PasteAgenda(t, lang.English, "annual", append(agenda, "   a. Fences")...).Begin(21).Open()
	s.UseOneScreen()
	s.Resize(68, 18)

	s.Choose(text.RoomShow).ChooseRow(name.Capitalise(text.SceneProgramme[lang.English]))
	s.Assert(strings.Contains(s.Screen(), "20  Report"), "the agenda opens at another page")
}
