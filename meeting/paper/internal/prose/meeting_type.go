package prose

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// MeetingType holds the properties of a meeting that change the form of its
// documents. They can overlap: a council may also meet as a staff meeting. The
// zero value is an ordinary conference or general meeting.
type MeetingType struct {
	IsStaffMeeting  bool // the chair concludes and assigns actions (họp giao ban)
	IsCongress      bool // a Vietnamese congress (đại hội)
	IsCouncil       bool // a Vietnamese council of people (Hội đồng)
	IsAwardsCouncil bool // a council that advises on awards; implies isCouncil
}

// meetingTypeOf derives the type of a meeting from its details. The record
// stores no type, so only the organisation's name can identify a council. No
// other code in this package may infer the type.
func meetingTypeOf(info meeting.Info) MeetingType {
	t := MeetingType{IsStaffMeeting: info.Form.Concludes()}
	if info.Locale.Lang() != lang.Vietnamese {
		return t
	}
	t.IsCongress = info.Form.Congress()
	if info.Form.Persons {
		t.IsCouncil = strings.HasPrefix(meeting.WordsOf(info.Cluster, lang.Vietnamese).Kind, "Hội đồng")
	}
	t.IsAwardsCouncil = t.IsCouncil && AwardsCouncilPattern().MatchString(info.Cluster)
	return t
}
