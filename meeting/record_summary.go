package meeting

import (
	"time"

	"thuky/meeting/name"
)

// Summary holds the details of a meeting that appear in a list of meetings.
type Summary struct {
	ID           string    `json:"id"`
	Title        string    `json:"title"`
	Year         int       `json:"year"`
	State        Phase     `json:"state"`
	Units        int       `json:"units"`
	Events       int       `json:"events"`
	Organisation string    `json:"-"`
	City         string    `json:"-"`
	Start        time.Time `json:"-"`
	Locale       Locale    `json:"-"`
	Settings     Settings  `json:"-"`
}

// Summarize returns the details of m that appear in a list of meetings. The ID
// is the one under which the meeting is stored.
func Summarize(id string, m *Meeting) Summary {
	i := m.Info
	return Summary{
		ID: id, Title: i.Title, Year: i.Year, State: m.Phase(), Units: m.Members(), Events: int(m.Head().Seq),
		Organisation: i.Organisation, City: i.City, Start: m.HeldStart(), Locale: i.Locale, Settings: i.Settings,
	}
}

// Unreadable is the Summary.State of a meeting whose record cannot be read.
// Opening the meeting reports the cause.
const Unreadable Phase = "unreadable"

// SameYear returns the first listed meeting that a new meeting with the given
// details might duplicate, or nil if there is none. The organisation, frequency
// and year must be the same. If meetings are more frequent than yearly, the
// start time must be the same too.
func SameYear(info Info, list []Summary) *Summary {
	for i, s := range list {
		same := s.Year == info.Year && (s.Settings.Every == Yearly || s.Start.Equal(info.Start))
		if same && s.Settings.Every == info.Settings.Every && name.Equal(s.Organisation, info.Organisation) {
			return &list[i]
		}
	}
	return nil
}
