package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// MemberNameByID returns the name of the member with the given ID, or the ID
// itself if there is no such member.
func (w *Writer) MemberNameByID(id meeting.ID) string {
	if u := w.M.Unit(id); u != nil {
		return u.Name
	}
	return string(id)
}

// NameWithRemarks appends remarks in brackets to the displayed name of the
// member u. If the name already ends with brackets that distinguish two members
// of the same name, the remarks go inside those brackets.
func (w *Writer) NameWithRemarks(u *meeting.Unit, label string, remarks []string) string {
	if len(remarks) == 0 {
		return label
	}
	hasQualifier := name.Tells(u.Name, u.Representative.Office) || namesakeNumberPattern().MatchString(u.Name)
	if hasQualifier && w.Settings.Persons && strings.HasSuffix(label, u.Name) {
		return strings.TrimSuffix(label, ")") + "; " + strings.Join(remarks, "; ") + ")"
	}
	return label + " (" + strings.Join(remarks, "; ") + ")"
}

var namesakeNumberPattern = lazy.Regexp(` \(\d\d?\)$`)

// RepresentedName returns the organisation in an office such as "Representative
// of the Inspectorate", to compare it with a member's name. It returns any other
// office unchanged.
func RepresentedName(office string) string {
	return WithoutRepeat("the", WithoutRepeat("representative of", WithoutRepeat("đại diện", office)))
}

// OfficeWithoutMemberName returns p's office without the name of the member
// organisation, which has its own column in the attendance sheet. It returns ""
// if the office only says that p represents the member, so that the person can
// write the office in.
func OfficeWithoutMemberName(p meeting.Person, member string) string {
	office := name.Normalize(p.Office)
	if name.Equal(RepresentedName(office), member) {
		return ""
	}
	short, named := strings.CutSuffix(office, " "+member)
	if !named || short == "" || endsInRank(short) {
		return office
	}
	for _, link := range []string{" of the", " of", ","} {
		short = strings.TrimSuffix(short, link)
	}
	return short
}

// endsInRank reports whether office ends in a Vietnamese rank that means nothing
// without the organisation's name, as "Chánh" does in "Chánh Văn phòng".
func endsInRank(office string) bool {
	lastOffice := strings.ToLower(office[strings.LastIndex(office, ",")+1:])
	for word := range strings.FieldsSeq(lastOffice) {
		if !slices.Contains([]string{"quyền", "phó", "chánh", "trưởng"}, word) {
			return false
		}
	}
	return lastOffice != ""
}

// WithoutMembers returns the guests who are not also members of m, for a list
// that names everybody once. A guest is a member if the names match, and either
// the member joined during the meeting or the offices match too.
func WithoutMembers(m *meeting.Meeting, guests []meeting.Guest) []meeting.Guest {
	return slices.DeleteFunc(slices.Clone(guests), func(g meeting.Guest) bool {
		return slices.ContainsFunc(m.Units, func(u *meeting.Unit) bool {
			p := u.Attendee()
			sameName := name.Equal(cmp.Or(p.Name, u.Name), g.Person.Name)
			return sameName && (u.Joined != nil || name.Equal(p.Office, g.Person.Office))
		})
	})
}
