package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// meetingType holds the properties of a meeting that change the form of its
// documents. They can overlap: a council may also meet as a staff meeting. The
// zero value is an ordinary conference or general meeting.
type meetingType struct {
	isStaffMeeting  bool // the chair concludes and assigns actions (họp giao ban)
	isCongress      bool // a Vietnamese congress (đại hội)
	isCouncil       bool // a Vietnamese council of people (Hội đồng)
	isAwardsCouncil bool // a council that advises on awards; implies isCouncil
}

// meetingTypeOf derives the type of a meeting from its details. The record
// stores no type, so only the organisation's name can identify a council. No
// other code in this package may infer the type.
func meetingTypeOf(info meeting.Info) meetingType {
	t := meetingType{isStaffMeeting: info.Form.Concludes()}
	if info.Locale.Lang() != lang.Vietnamese {
		return t
	}
	t.isCongress = info.Form.Congress()
	if info.Form.Persons {
		t.isCouncil = strings.HasPrefix(meeting.WordsOf(info.Cluster, lang.Vietnamese).Kind, "Hội đồng")
	}
	t.isAwardsCouncil = t.isCouncil && awardsCouncilPattern().MatchString(info.Cluster)
	return t
}
