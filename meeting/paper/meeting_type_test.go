package paper

import (
	"testing"

	"thuky/meeting"
)

func TestMeetingTypeOf(t *testing.T) {
	people := meeting.Form{Persons: true}
	staff := meeting.Form{Persons: true, Called: "cuộc họp"}
	congress := meeting.Form{Called: "đại hội"}
	for name, c := range map[string]struct {
		info meeting.Info
		want meetingType
	}{
		"conference":               {meeting.Info{Cluster: "Cụm thi đua số 5"}, meetingType{}},
		"council of organisations": {meeting.Info{Cluster: "Hội đồng Khoa học"}, meetingType{}},
		"council":                  {meeting.Info{Cluster: "Hội đồng Khoa học", Form: people}, meetingType{isCouncil: true}},
		"awards council": {
			meeting.Info{Cluster: "Hội đồng Thi đua - Khen thưởng", Form: people},
			meetingType{isCouncil: true, isAwardsCouncil: true},
		},
		"staff meeting of a council": {
			meeting.Info{Cluster: "Hội đồng Khoa học", Form: staff},
			meetingType{isCouncil: true, isStaffMeeting: true},
		},
		"congress":         {meeting.Info{Form: congress}, meetingType{isCongress: true}},
		"English congress": {meeting.Info{Form: congress, Locale: meeting.Locale{Language: meeting.Britain}}, meetingType{}},
	} {
		if got := meetingTypeOf(c.info); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
