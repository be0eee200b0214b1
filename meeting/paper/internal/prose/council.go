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

// officeOutsideCouncil returns the first of p's offices that is not a position
// on a council, or "" if there is none.
func officeOutsideCouncil(p meeting.Person) string {
	offices := strings.Split(name.Normalize(p.Office), ", ")
	return cmp.Or(slices.DeleteFunc(offices, councilOfficePattern().MatchString)...)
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
// or decides. If the meeting is a council, their subject is "the council" and
// not "the session".
func (w *Writer) StyleForDecisions() Formatter {
	s := w.Formatter
	if w.MeetingType.IsCouncil {
		s.Settings.Called = "Hội đồng"
	}
	return s
}
