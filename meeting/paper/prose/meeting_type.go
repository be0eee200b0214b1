package prose

import (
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
	IsAwardsCouncil bool // a council that advises on awards; implies IsCouncil
}

// meetingTypeOf returns the properties of the meeting's stored type that apply in
// its language.
func meetingTypeOf(info meeting.Info) MeetingType {
	council := info.TypeOfCouncil()
	return MeetingType{
		IsStaffMeeting:  info.Settings.Concludes(),
		IsCongress:      info.Settings.Congress() && info.Locale.Lang() == lang.Vietnamese,
		IsCouncil:       council != meeting.NoCouncil,
		IsAwardsCouncil: council == meeting.AwardsCouncil,
	}
}

// IsCompany reports whether the meeting is a Vietnamese company's: its votes are shares, or its members
// are called shareholders.
func (w *Writer) IsCompany() bool {
	return w.M.MustIdentifyCompany() || w.Settings.Member == "cổ đông"
}
