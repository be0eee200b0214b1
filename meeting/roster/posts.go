package roster

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// Appointments is like [OfficerAppointmentsFromImport] for the members that p adds to m. It also
// reads a post after a name, as in "Ann Lee (chair)". An organisation may have its post in a note,
// and may be this year's head or deputy. These are proposals, so show them to the user.
func (p Plan) Appointments(m *meeting.Meeting, newID func() meeting.ID) []meeting.Body {
	if m.Phase() != meeting.Planned {
		return nil
	}

	var holders meeting.RosterTaken // each person with one post as their office
	var heads, deputies []meeting.Person
	persons := map[meeting.Person]meeting.Person{} // with all their offices, by holder
	for _, e := range p.Entries {
		person := e.member.Representative
		if m.Info.Form.Persons {
			person.Name = e.member.Name
		}
		for _, post := range e.posts(m.Info.Form.Persons) {
			switch {
			case !m.Info.Form.Persons && isSamePost(post, m.Info.Head):
				heads = append(heads, e.representativeOrMember())
			case !m.Info.Form.Persons && isSamePost(post, m.Info.Deputy):
				deputies = append(deputies, e.representativeOrMember())
			case person.Name != "":
				holder := meeting.Person{Name: person.Name, Office: post}
				holders.Units = append(holders.Units, meeting.RosterUnit{Name: person.Name, Representative: holder})
				persons[holder] = person
			}
		}
	}

	ofPersons := *m
	ofPersons.Info.Form.Persons = true
	bodies := OfficerAppointmentsFromImport(&ofPersons, []meeting.Body{holders}, newID)
	for i, b := range bodies {
		if added, ok := b.(meeting.OfficerAdded); ok {
			added.Person = persons[added.Person]
			bodies[i] = added
		}
	}

	if len(heads) == 1 && m.ClusterHeads == nil && m.About(meeting.NewHeads) {
		named := meeting.ClusterHeads{Head: heads[0], Deputies: deputies}
		bodies = append(bodies, meeting.ClusterHeadsNamed{ClusterHeads: named})
	}
	return bodies
}

var clusterPattern = lazy.Regexp(`(?i)cụm|khối`)

// posts returns the texts of a new member that may name a post in the meeting. The office of an
// organisation's representative is a post in that organisation, unless it is a remark or
// names the cluster.
func (e Entry) posts(isPerson bool) (posts []string) {
	if e.State != New {
		return nil
	}

	office := e.Representative.Office
	if !isPerson && e.Note != "" {
		posts = strings.Split(e.Note, "; ")
	}
	if office != "" && (isPerson || clusterPattern().MatchString(office)) && !slices.Contains(posts, office) {
		posts = append(posts, office)
	}
	for remark := range strings.SplitSeq(e.Remark, "; ") {
		if remark != "" && slices.Contains(strings.Split(office, ", "), remark) && !slices.Contains(posts, remark) {
			posts = append(posts, remark)
		}
	}
	return posts
}

// representativeOrMember returns the member's representative, or the member if the list names none.
func (e Entry) representativeOrMember() meeting.Person {
	if e.member.Representative.Name == "" {
		return meeting.Person{Name: e.member.Name}
	}
	return e.member.Representative
}

// isSamePost reports whether two titles have the same words in any order, as "Cụm trưởng" and
// "Trưởng Cụm" do. "Cụm phó" is short for "Phó Trưởng Cụm".
func isSamePost(a, b string) bool {
	words := func(title string) []string {
		all := slices.Sorted(strings.FieldsSeq(name.Fold(title)))
		if slices.Contains(all, "phó") {
			return slices.DeleteFunc(all, func(word string) bool { return word == "trưởng" })
		}
		return all
	}
	return slices.Equal(words(a), words(b))
}

// SeemsToListPeople reports whether most of the first rows have a person's name as the member,
// and no heading says that the members send representatives.
func (r Roster) SeemsToListPeople() bool {
	const sample = 50
	rows, people := r.Rows[:min(len(r.Rows), sample)], 0
	for _, row := range rows {
		if before, _, _ := strings.Cut(row.Unit, ","); isPersonalName(before) {
			people++
		}
	}
	return !r.Sends() && 2*people > len(rows)
}
