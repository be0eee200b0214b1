package prose

import (
	"testing"

	"thuky/meeting"
)

func TestMeetingTypeOf(t *testing.T) {
	people := meeting.Settings{Persons: true}
	staff := meeting.Settings{Persons: true, Called: "cuộc họp"}
	congress := meeting.Settings{Called: "đại hội"}
	for name, c := range map[string]struct {
		info meeting.Info
		want MeetingType
	}{
		"conference":               {meeting.Info{Organisation: "Cụm thi đua số 5"}, MeetingType{}},
		"council of organisations": {meeting.Info{Organisation: "Hội đồng Khoa học"}, MeetingType{}},
		"council":                  {meeting.Info{Organisation: "Hội đồng Khoa học", Settings: people}, MeetingType{IsCouncil: true}},
		"awards council": {
			meeting.Info{Organisation: "Hội đồng Thi đua - Khen thưởng", Settings: people},
			MeetingType{IsCouncil: true, IsAwardsCouncil: true},
		},
		"staff meeting of a council": {
			meeting.Info{Organisation: "Hội đồng Khoa học", Settings: staff},
			MeetingType{IsCouncil: true, IsStaffMeeting: true},
		},
		"congress":         {meeting.Info{Settings: congress}, MeetingType{IsCongress: true}},
		"English congress": {meeting.Info{Settings: congress, Locale: meeting.Locale{Language: meeting.Britain}}, MeetingType{}},
	} {
		if got := meetingTypeOf(c.info); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
