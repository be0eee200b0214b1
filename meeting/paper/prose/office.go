package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// findUniquePerson returns the first member, officer or guest whom the given
// function accepts, and reports whether that person is the only one.
func (w *Writer) findUniquePerson(match func(meeting.Person) bool) (meeting.Person, bool) {
	var people []meeting.Person
	for _, u := range w.M.Units {
		people = append(people, u.Sent())
	}
	// Two members may share a name, but an officer or guest with the name of an
	// earlier match is the same person.
	members := len(people)
	for _, o := range w.M.Officers {
		people = append(people, o.Person)
	}
	for _, g := range w.M.Guests {
		people = append(people, g.Person)
	}
	var found []meeting.Person
	for i, p := range people {
		if p.Name == "" || !match(p) {
			continue
		}
		sameName := func(f meeting.Person) bool { return name.Equal(f.Name, p.Name) }
		if i < members || !slices.ContainsFunc(found, sameName) {
			found = append(found, p)
		}
	}
	return cmp.Or(found...), len(found) == 1
}

// officeWithoutOrganisation returns a job title as it appears in a signature.
// It omits the organisation, which the letterhead already names: "GIÁM ĐỐC"
// (director), not "GIÁM ĐỐC SỞ" (director of the department).
func officeWithoutOrganisation(office string, info meeting.Info) string {
	office = name.Normalize(office)
	for at := range len(office) {
		if office[at] != ' ' || !standaloneOfficePattern().MatchString(office[:at]) {
			continue
		}
		rest, organisation := name.Fold(office[at:])+" ", name.Fold(IssuerName(info))+" "
		namesOrganisation := strings.HasPrefix(organisation, rest) || strings.HasPrefix(rest, organisation)
		if namesOrganisation && !strings.HasPrefix(rest, "hội đồng") {
			return office[:at]
		}
	}
	return office
}

// officeWithoutUnit returns a Vietnamese job title without the unit that a list
// of members adds after a comma: "Bí thư" for "Bí thư, Phòng Hành chính". Other
// text after a comma stays, because it may be a second office or part of a name.
func officeWithoutUnit(office string) string {
	return trailingUnitPattern().ReplaceAllString(office, "")
}

// trailingUnitPattern matches a comma and the name of a unit after it.
var trailingUnitPattern = lazy.Regexp(`, (?:Phòng|Văn phòng|Ban|Vụ|Cục|Chi cục|Sở|Khoa|Bộ môn|Tổ|Đội|Trung tâm|` +
	`Viện|Trường|Chi bộ|Đảng bộ|Chi nhánh|Công ty) (?:[^t]|t[^r]).*`) // "Cục trưởng" is an office

// standaloneOfficePattern matches an office that is complete without the
// organisation's name after it. "Trưởng phòng" is not.
var standaloneOfficePattern = lazy.Regexp(
	`(?i:giám đốc|chủ tịch|(?:bộ|thứ|cục|vụ|viện|hiệu) trưởng|chánh văn phòng|chánh thanh tra)$`)

// inferHeadOffice guesses the job title of the organisation's head from the
// titles of the chairs and members. It is for organisations that have not
// configured that title. It returns "" if no title fits.
func (w *Writer) inferHeadOffice() string {
	var offices []string
	for _, o := range w.M.With(meeting.Chair) {
		offices = append(offices, o.Person.Office)
	}
	for _, u := range w.M.Units {
		offices = append(offices, u.Sent().Office)
	}

	isTried := map[string]bool{}
	for _, office := range offices {
		if isTried[office] {
			continue
		}
		isTried[office] = true

		part := leaderOfficePattern().FindStringSubmatch(officeWithoutOrganisation(office, w.M.Info))
		if part != nil && part[3] == "" {
			return UpperFirst(part[2])
		}
	}
	return ""
}

// officeHolderName returns the name of the person who holds the given office.
// They may hold other offices too, as in "Giám đốc Sở, Chủ tịch Hội đồng". A
// chair of the meeting takes precedence. Otherwise the result is "" unless
// exactly one person holds the office.
func (w *Writer) officeHolderName(office string) string {
	holder, isKnown := w.officeHolders[office]
	if !isKnown {
		holder = w.findOfficeHolder(office)
		w.officeHolders[office] = holder
	}
	return holder
}

// findOfficeHolder is like officeHolderName, without the cache.
func (w *Writer) findOfficeHolder(office string) string {
	holds := func(p meeting.Person) bool {
		return slices.ContainsFunc(strings.Split(p.Office, ","), func(s string) bool {
			return name.Equal(officeWithoutOrganisation(s, w.M.Info), office)
		})
	}
	for _, o := range w.M.With(meeting.Chair) {
		if holds(o.Person) {
			return o.Person.Name
		}
	}
	if p, ok := w.findUniquePerson(holds); ok {
		return p.Name
	}
	return ""
}

// CandidateWithOffice returns the candidate c as a Person. The office comes from the
// nomination or the meeting's lists of people. If c is not listed there, it is the
// organisation under which c registered for the award, if that is known.
func (w *Writer) CandidateWithOffice(c meeting.Candidate) meeting.Person {
	if u := w.M.Unit(c.Unit); u != nil && w.Settings.Persons {
		return w.PersonWithoutOrganisation(u.Sent())
	}
	for _, e := range w.M.Elections {
		for _, n := range e.Nominees {
			if n.ID == c.ID && n.Unit == "" && n.Position != "" {
				return meeting.Person{Name: c.Name, Office: n.Position}
			}
		}
	}
	if listed, ok := w.M.FindParticipantByName(c.Name); ok && c.Unit == "" {
		return w.M.PersonAsNamedInDocuments(listed)
	}
	p := meeting.Person{Name: c.Name}
	for _, r := range w.M.Register {
		if u := w.M.Unit(r.Unit); u != nil && !w.Settings.Persons && name.Equal(r.Name, c.Name) {
			if p.Office != "" && p.Office != u.Name { // two people share the name
				return meeting.Person{Name: c.Name}
			}
			p.Office = u.Name
		}
	}
	return p
}
