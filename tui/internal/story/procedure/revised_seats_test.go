package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// planned returns a meeting that has not opened, whose second item has the given heading.
func planned(t *testing.T, l lang.Lang, heading string) *storytest.Sitting {
	t.Helper()
	lines := strings.Split(programmeWith(heading), "\n")
	return storytest.PasteAgenda(t, l, lang.Text{"year-end", "annual"}[l], lines...)
}

func programmeWith(heading string) string { return "1. Aa\n2. " + heading + "\n3. Bb" }

// previewRevised pastes an agenda like that of [planned], with another heading.
func previewRevised(s *story.Story, heading string) *story.Story {
	s.GoTo(ui.AgendaScreen).Paste(programmeWith(heading))
	return s
}

// wantSeats fails the test unless the only election of s has the given seats, and its ballot paper can be exported.
func wantSeats(s *story.Story, want int) {
	s.T.Helper()
	m := s.M()
	s.Assert(len(m.Elections) == 1 && m.Elections[0].Rule.Quota == want, "the elections are %+v", m.Elections)
	s.Assert(len(paper.KindNamed("ballot").Build(m)) == 1, "there is no ballot paper")
}

// wantSeatsInDoubt fails the test unless the first election of s waits for its seats.
func wantSeatsInDoubt(s *story.Story) {
	s.T.Helper()
	s.Assert(s.M().Elections[0].HasSeatsInDoubt(), "the seats are not in doubt")
	s.Assert(len(paper.KindNamed("ballot").Build(s.M())) == 0, "a ballot paper has the old seats")
}

var twoSeats = lang.Text{"Bình xét 02 Bằng khen của Bộ trưởng", "Election of 2 directors"}

func TestPreview_AsksForSeatsThatRevisedHeadingContradicts(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h, three := planned(t, l, twoSeats[l]), strings.Replace(twoSeats[l], "2", "3", 1)
		preview := func() *story.Story { return previewRevised(h.Open(), three) }

		s := preview()
		s.Want("3 seats, to be confirmed")
		wantSeats(s.Press("enter", "f4"), 3)
		wantSeats(s.Press("ctrl+z"), 2)

		s = preview().Press("2", "f4")
		wantSeats(s, 2)
		previewRevised(s, three).WantNot("to be confirmed")

		wantSeatsInDoubt(preview().Press("home", "f4"))
	})
}

func TestSeats_AreInDoubtAfterHeadingIsEdited(t *testing.T) {
	t.Parallel()
	for route, correct := range headingRoutes {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			s := withTeller(clusterAt(t, "Bình xét 02 Cờ thi đua")).Nominate(1).Open()
			correct(board{s, lang.Vietnamese}, 1, "02 Cờ", "01 Cờ")
			wantSeatsInDoubt(s)

			if !strings.Contains(inVietnamese(s).Screen(), "chọn bao nhiêu?") {
				s.Press("f4")
			}
			s.Want("chọn bao nhiêu?")
			wantSeats(s.Press("f4"), 1)
		})
	}
}

func TestSeats_InDoubtShowOnChecklistUntilHeadingAgrees(t *testing.T) {
	t.Parallel()
	b := board{planned(t, lang.English, twoSeats[lang.English]).Open(), lang.English}
	b.renameInForm(1, "Election of 2 directors for three years and 1 for one year")
	b.Want("Directors: how many seats?")
	wantSeatsInDoubt(b.Press("esc", "shift+tab"))
	b.WantRow("to be confirmed", "Directors")

	b.renameInForm(1, "Election of 2 directors for three years")
	wantSeats(b.Story, 2)
}

func TestSeats_StayIfHeadingIsOnlyReworded(t *testing.T) {
	t.Parallel()
	h := planned(t, lang.English, twoSeats[lang.English])
	b := board{h.Record(h.Election(1).EventToSetSeats(4)).Open(), lang.English}
	b.renameInForm(1, "Election of 2 directors for three years")
	wantSeats(b.Story, 4)
}

func TestPreview_AsksForSeatsIfHeadingHasFurtherNumber(t *testing.T) {
	t.Parallel()
	s := previewRevised(planned(t, lang.English, "Roof").Open(),
		"Election of two directors for three years and one director for one year")
	s.Want("2 seats, to be confirmed")
	wantSeats(s.Press("3", "f4"), 3)
}

func TestAgenda_AddedItemWithFurtherNumberGetsNoSeats(t *testing.T) {
	t.Parallel()
	s := planned(t, lang.English, "Roof").Open().GoTo(ui.AgendaScreen)
	s.Press("+", "Election of 2 trustees for three years and 1 for one year", "f4")

	vote := meeting.PlanRow{Type: meeting.Balloting, Offer: "Trustees", Item: s.M().Items[1].ID}
	s.Assert(len(s.M().Plan()) == 1 && s.M().Plan()[0] == vote, "the plan is %+v", s.M().Plan())
}
