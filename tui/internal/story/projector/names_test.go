package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

const longName = "Tôn Nữ Hoàng Phương Mây Hồng"

// addressSlides returns the slides of an item whose title names its speaker, and of her speech.
func addressSlides(t *testing.T) (slides []roomview.Picture) {
	t.Helper()
	guest := meeting.Person{Honorific: "đồng chí", Name: longName, Office: "Thứ trưởng"}
	item := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		it := &s.Items[2]
		it.Name, it.Who, it.Type = "Phát biểu của "+guest.String()+" Bộ Mây", guest.String(), meeting.Directing
	})
	item = append(item, meeting.GuestAdded{ID: "g9", Person: guest},
		meeting.ItemBegun{Item: story.ItemID(3)})
	queued := meeting.SpeechQueued{ID: "s1", Speaker: guest.String()}

	for _, bodies := range [][]meeting.Body{item, append(item, queued, meeting.SpeechBegun{Speech: "s1"})} {
		p, _ := story.Open(t, bodies).App.RoomPicture()
		slides = append(slides, p)
	}
	return slides
}

func TestSlides_NameSpeakerOnce(t *testing.T) {
	t.Parallel()
	for _, p := range addressSlides(t) {
		if strings.Count(p.String(), longName) != 1 || strings.Count(p.String(), "Thứ trưởng") != 1 {
			t.Errorf("the slide shows\n%s", p)
		}
	}
}

func TestSlides_KeepNameOnOneLine(t *testing.T) {
	t.Parallel()
	// Without quadrants, the name is too wide for block letters.
	f := widget.Frame{W: 80, H: 24, Theme: theme.New(theme.Dark, true, theme.TrueColour), NoQuadrants: true}
	for _, p := range addressSlides(t) {
		for _, drawn := range []string{
			widget.Strip(strings.Join(render.Draw(f, p, 0), "\n")),
			render.DrawForWeb(p, 56, render.WebOptions{}).SVG,
			render.DrawForWeb(p, 75, render.WebOptions{}).SVG,
		} {
			if !strings.Contains(strings.ReplaceAll(drawn, "\u00a0", " "), longName) {
				t.Errorf("the name is broken in\n%s", drawn)
			}
		}
	}
}

func TestSlides_FollowOrderOfCandidates(t *testing.T) {
	t.Parallel()
	ordered := append(storytest.OpenNominations(3),
		meeting.NomineesOrdered{Election: story.MinistryAward, Nominees: []meeting.ID{"x3", "x1", "x2"}})
	s := story.Open(t, ordered)
	s.WantRoom("nominees", "1 "+winner3, "2 "+winner2, "3 "+winner1)
	s.Press("ctrl+z").WantRoom("nominees", "1 "+winner2, "2 "+winner1, "3 "+winner3)

	s.Show(ui.NominationsScreen).Press("end").Sign("+").Press("ctrl+up") // from within the picker
	s.WantRoom("nominees", "1 "+winner2, "2 "+winner3, "3 "+winner1)

	ordered = append(ordered, meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5})
	story.Open(t, ordered).WantRoom("ballot", "1 "+winner3, "2 "+winner2, "3 "+winner1)

	story.Open(t, append(ordered, meeting.PaperSealed{Round: "r1", Marks: story.Marks("a--")})).
		WantRoom("counting", "1 "+winner3+" 1", "2 "+winner2+" 0", "3 "+winner1+" 0")
}

func TestReadOut_IsSameAfterSecondBallot(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "a-a", "a-a", "-aa")).UseSecondScreen()
	s.Press("f4", "f4").WantRoom("announcing")
	s.Press("f4").WantRoom("winner", winner2)
	s.Press("f4").WantRoom("tie")

	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.RoundOpened{ID: "r2", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r2", Issued: 5})
	for range 5 {
		s.Backend.Record(t, story.MeetingID, s.Clock, meeting.PaperSealed{Round: "r2", Marks: story.Marks("a-")})
	}
	s.Restart()

	s.Press("f4", "f4").WantRoom("announcing")
	s.Press("f4").WantRoom("winner", winner1)
	s.Press("f4").WantRoom("winners", winner2, winner1)
}
