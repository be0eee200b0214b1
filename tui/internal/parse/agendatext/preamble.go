package agendatext

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// These patterns match the words of a title before any colon, as converted by name.Search.
var (
	arrangements = lazy.Regexp(`^(?:(?:thoi gian|dia diem|thanh phan|muc dich|yeu cau|chu tri|khach moi|dai bieu|` +
		`date|time|place|venue|location|when|where|attendees|participants|invitees|invited)` +
		`(?: va| and| tham du| tham gia| moi| du| hop| to chuc| hoi nghi| dai hoi| cuoc hop)*(?: |$))+$`)
	businessHeading = lazy.Regexp(
		`^(?:(?:noi dung|chuong trinh|agenda|business)(?: va| hop| hoi nghi| dai hoi| cuoc hop| lam viec)*(?: |$))+$`)
)

// leaveOutPreamble leaves out the first items of rows if they give the meeting's time, place,
// purpose or people, and are followed by business. A heading that then holds all the business
// goes too. Without that heading they could be business themselves, so they are doubtful.
// The items must have their levels.
func leaveOutPreamble(rows []*row) {
	var headings []*row
	for {
		section, rest := firstSection(rows)
		if len(section) == 0 {
			return
		}

		topic, _, _ := strings.Cut(section[0].title, ":")
		topic = name.Search(topic)
		holdsAllBusiness := rest == nil && slices.ContainsFunc(section[1:], (*row).isTakenAsItem)
		switch {
		case headings != nil && holdsAllBusiness && businessHeading().MatchString(topic):
			section[0].role = LeftOut
			for _, r := range headings {
				r.doubt = NoDoubt
			}
			return
		case !arrangements().MatchString(topic), rest == nil && !holdsAllBusiness:
			return
		}

		details := section[:countDetails(section, holdsAllBusiness)]
		for _, r := range rows[:slices.Index(rows, section[0])] {
			if r.doubt == MayBelong { // it is no longer next to the first item
				r.doubt = NoDoubt
			}
		}
		for _, r := range details {
			r.role, r.doubt = LeftOut, NoDoubt
		}
		section[0].doubt, headings = MayBeItem, append(headings, section[0])
	}
}

func (r *row) isTakenAsItem() bool { return r.role == AsItem }

// firstSection returns the first item of rows with its text and sub-items, and the rows after those.
func firstSection(rows []*row) (section, rest []*row) {
	first := slices.IndexFunc(rows, (*row).isTakenAsItem)
	if first < 0 {
		return nil, nil
	}
	for i := first + 1; i < len(rows); i++ {
		if rows[i].isTakenAsItem() && rows[i].level <= rows[first].level {
			return rows[first:i], rows[i:]
		}
	}
	return rows[first:], nil
}

// countDetails returns how many rows of a section of the preamble precede any business. A list
// of business is nested in that section if it has no heading of its own.
func countDetails(section []*row, holdsAllBusiness bool) int {
	if !holdsAllBusiness {
		return len(section)
	}
	first := 1 + slices.IndexFunc(section[1:], func(r *row) bool {
		return r.isTakenAsItem() && meeting.ItemTypeOf(r.title) != meeting.Other
	})
	if first == 0 || !section[first].isLabelled() {
		return 1
	}
	return max(1, slices.Index(section, section[first].firstInSequence()))
}
