package roster

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/name"
)

// TellApart returns a distinct name for each of several members who share a
// name, for use wherever the member is named. It appends the member's office or
// ward if that is unique, and otherwise a number; telephone numbers are private
// and are never used. It returns nil if two of the members may be the same
// person.
func TellApart(members []meeting.RosterUnit) []string {
	names := make([]string, len(members))
	for i, u := range members {
		qualifier, phone := u.Representative.Office, phonePunctuationRemover.Replace(u.Phone)
		for j, other := range members {
			sameOffice := name.Equal(u.Representative.Office, other.Representative.Office)
			samePhone := phone == phonePunctuationRemover.Replace(other.Phone)
			noDetails := phone == "" && u.Representative.Office == ""
			switch {
			case i == j:
			case samePhone && sameOffice, samePhone && phone != "", i > j && noDetails:
				return nil
			case sameOffice || qualifier == "":
				qualifier = strconv.Itoa(i + 1)
			}
		}
		names[i] = name.Apart(name.Bare(u.Name), qualifier)
	}
	return names
}

// disambiguateNamesakes renames rows that describe different people with the
// same name, so that those rows are no longer reported as duplicates.
func disambiguateNamesakes(rows []Row) {
	const maxNamesakes = 50 // with more, this is not a list of people
	byName := map[string][]*Row{}
	for i, row := range rows {
		key := name.Fold(row.Unit)
		byName[key] = append(byName[key], &rows[i])
	}
	for key, namesakes := range byName {
		if key == "" || len(namesakes) < 2 || len(namesakes) > maxNamesakes {
			continue
		}
		var members []meeting.RosterUnit
		for _, row := range namesakes {
			members = append(members,
				meeting.RosterUnit{Name: row.Unit, Representative: row.Representative, Phone: row.Phone})
		}
		for i, qualified := range TellApart(members) {
			row := namesakes[i]
			row.Unit, row.key = qualified, name.Fold(qualified)
			row.Problems = slices.DeleteFunc(slices.Clone(row.Problems), func(p Problem) bool {
				return p.Kind == SameUnit
			})
		}
	}
}

// matchNamesakes matches imported rows to existing members whose names differ
// only in a qualifier, such as "Ann Lee" and "Ann Lee (North Ward)". It
// identifies the member by telephone number, or else by office, and adds the
// match to the map.
func matchNamesakes(byName map[string]*meeting.Unit, units []*meeting.Unit, rows []Row) {
	// Each index lists positions in units, in order.
	type key struct{ bareName, detail string }
	byPhone, byOffice, withoutPhone := map[key][]int{}, map[key][]int{}, map[key][]int{}
	keys := func(fullName, phone, office string) (phoneKey, officeKey key) {
		bare := name.Fold(name.Bare(fullName))
		return key{bare, phonePunctuationRemover.Replace(phone)}, key{bare, name.Fold(office)}
	}
	for i, u := range units {
		phone, office := keys(u.Name, u.Phone, u.Representative.Office)
		byOffice[office] = append(byOffice[office], i)
		if u.Phone != "" {
			byPhone[phone] = append(byPhone[phone], i)
		} else {
			withoutPhone[office] = append(withoutPhone[office], i)
		}
	}
	matched := map[*meeting.Unit]bool{}
	// firstFree returns the first position under k that is not yet matched to a
	// row, or len(units) if there is none.
	firstFree := func(index map[key][]int, k key) int {
		for ; len(index[k]) > 0; index[k] = index[k][1:] {
			if i := index[k][0]; !matched[units[i]] {
				return i
			}
		}
		return len(units)
	}
	for _, row := range rows {
		phone, office := keys(row.Unit, row.Phone, row.Representative.Office)
		match, offices := len(units), byOffice
		if row.Phone != "" { // The office decides only if one of the two has no telephone.
			match, offices = firstFree(byPhone, phone), withoutPhone
		}
		if row.Representative.Office != "" && byName[row.key] == nil {
			match = min(match, firstFree(offices, office))
		}
		if match < len(units) {
			byName[row.key] = units[match]
		}
		matched[byName[row.key]] = true
	}
}
