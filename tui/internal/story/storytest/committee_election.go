package storytest

import (
	"thuky/meeting"
	"thuky/tui/internal/story"
)

// CommitteeElection returns a British committee with an agenda item for each
// office, and a closed list of candidates for chair.
func CommitteeElection(candidates int) []meeting.Body {
	bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Items = []meeting.NewItem{
			{ID: story.ItemID(1), Name: "Attendance and apologies", Type: meeting.RollCall},
			{ID: story.ItemID(2), Name: "Appointment of tellers", Type: meeting.Tellers},
			{ID: story.ItemID(3), Name: "Election of Chair", Type: meeting.Balloting},
			{ID: story.ItemID(4), Name: "Election of Vice-Chair", Type: meeting.Balloting},
			{ID: story.ItemID(5), Name: "Motions", Type: meeting.Other},
		}
		for i, office := range []string{"Chair", "Vice-Chair"} {
			s.Elections[i].Name, s.Elections[i].From = office, ""
			s.Elections[i].Rule.Quota, s.Elections[i].Rule.Marks = 1, 1
		}
		s.Elections[0].Office, s.Elections[1].Office = meeting.HeadOffice, meeting.DeputyOffice
	})
	for i := range candidates {
		bodies = append(bodies, meeting.Nominated{
			Election: story.MinistryAward,
			ID:       meeting.ID("x" + string(rune('1'+i))), Unit: story.MemberID(i + 1),
		})
	}
	return append(bodies, meeting.NominationsClosed{Election: story.MinistryAward})
}
