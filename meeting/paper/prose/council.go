package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

var (
	// leaderOfficePattern matches the office of an organisation's leader. Its
	// groups are the word for deputy, the office, and the organisation's name.
	leaderOfficePattern = lazy.Regexp(
		`^(?i)(phó )?((?:tổng )?giám đốc|chủ tịch|(?:bộ|(?:chi |tổng )?cục|vụ|viện|hiệu) trưởng)(?: (.+))?$`)
	// councilOfficePattern matches an empty office or a position on a council.
	councilOfficePattern = lazy.Regexp(
		`^(?i)(?:$|(?:phó )?chủ tịch(?: thường trực)?(?:$| hội đồng| hđ)|ủy viên|thư ký)`)
)

// officeOutsideCouncil returns the office under which p signs, apart from any position on a
// council. Of several, that is the one that leads an organisation. It returns "" if there is
// no such office, or if the choice would be a guess.
func officeOutsideCouncil(p meeting.Person) string {
	offices := slices.DeleteFunc(strings.Split(name.Normalize(p.Office), ", "), func(office string) bool {
		return councilOfficePattern().MatchString(office) || officeWithoutUnit(", "+office) == ""
	})
	if len(offices) > 1 {
		offices = slices.DeleteFunc(offices, func(s string) bool { return !leaderOfficePattern().MatchString(s) })
	}
	if len(offices) != 1 {
		return ""
	}
	return offices[0]
}

// officeOutsideCouncilByName returns the office that the person called fullName
// holds apart from any position on a council, or "" if the record shows none.
func (w *Writer) officeOutsideCouncilByName(fullName string) string {
	p, _ := w.findUniquePerson(func(p meeting.Person) bool {
		return name.Equal(p.Name, fullName) && officeOutsideCouncil(p) != ""
	})
	return officeOutsideCouncil(p)
}

// StyleForDecisions returns the style for sentences in which the meeting votes
// or decides. Their subject is the deciding body, if the secretary named one. Otherwise a
// council's is "the council" and not "the session".
func (w *Writer) StyleForDecisions() Formatter {
	s := w.ForResults()
	if w.MeetingType.IsCouncil {
		s.Settings.Called, s.Settings.MeetingNoun = "Hội đồng", ""
	}
	return s.ForDecidingBody()
}

// ForDecidingBody returns s with the deciding body in place of the meeting, if the secretary named one.
func (s Formatter) ForDecidingBody() Formatter {
	s.Settings.MeetingNoun = cmp.Or(s.Settings.DecidingBody, s.Settings.MeetingNoun)
	return s
}
