package procedure_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestOfferedReview_RenumbersOnlyPlainAgenda(t *testing.T) {
	t.Parallel()
	task := meeting.ActionGiven{ID: "a", Text: "Sửa thang điểm", Owner: "Vụ Gió"}
	for agenda, want := range map[string][]string{
		"1. Khai mạc\n2. Thảo luận\n2.1. Thang điểm\n2.2. Quy chế\n3. Bế mạc": {
			"2. Kiểm điểm", "3.2. Quy chế", "4. Bế mạc",
		},
		"I. Khai mạc\nII. Thảo luận\nIII. Bế mạc": {"Kiểm điểm", " II. Thảo luận", "III. Bế mạc"},
	} {
		s := story.Open(t, append(story.Begun(5, 5), task, meeting.Closed{Draft: true}))
		s.Find("ke tiep")
		s.Paste(agenda)
		s.WantRow("Kiểm điểm", "▸")
		s.Press("space", "f4", "14:00 18/12/2021", "f4")

		s.Assert(len(s.MeetingIDs()) == 2, "there is no next meeting")
		script := storytest.PlainText(paper.KindNamed("runsheet").Build(storytest.LastMeeting(s))[0])
		storytest.WantText(t, storytest.Normalise(script), want...)
	}
}

func TestLetteredItems_DoNotJoinItemBefore(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "board",
		"1. Call to order", "2. Consent agenda", "3.A. Budget hearing", "3.B. Approve the budget", "4. Adjourn")
	if below := h.M.SubItems(h.M.Items[1]); len(below) > 0 {
		t.Errorf("%q is part of the consent agenda", below[0].Name)
	}
}

func TestLikelySecretary_StaysOnlyWithSameHead(t *testing.T) {
	t.Parallel()
	chair := meeting.Person{Name: "Lê Văn Ổi", Office: "Vụ trưởng Vụ Gió"}
	begun := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Officers = []meeting.Officer{
			{ID: "o1", Role: meeting.Chair, Person: chair},
			{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Hà Thị Bưởi"}},
		}
	})

	for head, want := range map[meeting.Person]int{chair: 1, {Name: "Vũ Văn Na", Office: "Vụ trưởng Vụ Mưa"}: 0} {
		announced := meeting.HeadsAnnounced{ID: "h", Year: 2021, Head: head}
		last := storytest.BuildMeeting(t, append(slices.Clip(begun), announced, meeting.Closed{Draft: true}))
		if got := (meeting.Inheritance{Last: last}).LikelyOfficers(meeting.Secretary); len(got) != want {
			t.Errorf("under %v, the likely secretaries are %v", head, got)
		}
	}
}

func TestMirroredReview_ShowsEarlierActionAndKeys(t *testing.T) {
	t.Parallel()
	bodies := storytest.AtItemOfType(meeting.FollowUp, "Kiểm điểm")
	bodies = slices.Insert(bodies, 1, meeting.Body(storytest.CarriedActions("Sửa thang điểm", "Sửa quy chế")))
	s := story.OpenMirrored(t, bodies)
	s.Resize(120, 40)
	storytest.PressNextUntil(s, "Xem lại 2 nhiệm vụ")
	s.Press("f4").WaitMinutes(1)
	s.WantStrip("Sửa thang điểm", "Space")
}
