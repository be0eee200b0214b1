package label

import (
	"maps"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
)

// IsAboutAttendance reports whether the item is one under which a roll is the meeting's own.
func IsAboutAttendance(it *meeting.Item) bool {
	labels := slices.DeleteFunc(slices.Collect(maps.Keys(kinds)), func(label string) bool {
		return kinds[label] != Present && kinds[label] != Away
	})
	labels = append(labels, "attendees", "attendance", "welcome", "quorum", "kiểm diện", "sĩ số")
	hasLabel := name.HasPhrase(compounds, it.Name, labels...)
	return hasLabel || it.Part == meeting.Opening || it.Part == meeting.RollCall
}

// MayBeOtherRoll reports whether the line with the given index in roll is at odds with the attendance of m.
// The first line of roll has the label. followsText says whether its item has text above it.
func MayBeOtherRoll(m *meeting.Meeting, roll []string, index int, followsText bool) bool {
	if !HasPreparedList(m) {
		return false
	}

	d, inRoll := Detail(roll[0]), map[meeting.ID]bool{}
	var named []*meeting.Unit // in the line; nil stands for a newcomer
	for i, line := range roll {
		people, _ := readPeople(m, d, splitNames(line, d), meeting.DetailLine{})
		for _, p := range people {
			inRoll[p.ID] = true
			if i == index {
				named = append(named, m.Unit(p.ID))
			}
		}
	}

	if d != meeting.PresentDetail { // "Absent: Gus Pike", after the ayes and noes
		isAtOdds := func(u *meeting.Unit) bool {
			return u != nil && u.Status != meeting.Unmarked && u.Status != meeting.Absent
		}
		return d == meeting.AbsentDetail && followsText && slices.ContainsFunc(named, isAtOdds)
	}

	// A committee's roll may name outsiders, and leaves out some of those present.
	isOmitted := func(u *meeting.Unit) bool { return u.Status == meeting.Present && !inRoll[u.ID] }
	return slices.Contains(named, nil) && slices.ContainsFunc(m.Units, isOmitted)
}
