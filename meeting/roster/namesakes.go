package roster

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/name"
)

// TellApart gives persons of one name names of their own, which go wherever a name does: with the office or ward where no other has
// that, else with a number, since a telephone is for nobody's eyes. It is nil where two of them may be one person.
func TellApart(all []meeting.RosterUnit) []string {
	names := make([]string, len(all))
	for i, u := range all {
		by, phone := u.Representative.Office, digits.Replace(u.Phone)
		for j, other := range all {
			office, rings := name.Equal(u.Representative.Office, other.Representative.Office), phone == digits.Replace(other.Phone)
			switch {
			case i == j:
			case rings && (office || phone != ""), i > j && phone == "" && u.Representative.Office == "":
				return nil
			case office || by == "":
				by = strconv.Itoa(i + 1)
			}
		}
		names[i] = name.Apart(name.Bare(u.Name), by)
	}
	return names
}

// partNamesakes tells apart the rows of persons who have one name.
func partNamesakes(rows []Row) {
	const most = 50 // more of one name are no list of persons
	called := map[string][]*Row{}
	for i, row := range rows {
		key := name.Fold(row.Unit)
		called[key] = append(called[key], &rows[i])
	}
	for key, same := range called {
		if key == "" || len(same) < 2 || len(same) > most {
			continue
		}
		var all []meeting.RosterUnit
		for _, row := range same {
			all = append(all, meeting.RosterUnit{Name: row.Unit, Representative: row.Representative, Phone: row.Phone})
		}
		for i, apart := range TellApart(all) {
			row := same[i]
			row.Unit, row.key = apart, name.Fold(apart)
			row.Problems = slices.DeleteFunc(slices.Clone(row.Problems), func(p Problem) bool {
				return p.Kind == SameUnit
			})
		}
	}
}

// matchNamesakes finds the units of rows where only one of the two is told apart, or both otherwise: by telephone, else by office.
func matchNamesakes(held map[string]*meeting.Unit, units []*meeting.Unit, rows []Row) {
	// Each index lists positions in units, in order.
	type key struct{ bareName, detail string }
	byPhone, byOffice, withoutPhone := map[key][]int{}, map[key][]int{}, map[key][]int{}
	keys := func(fullName, phone, office string) (phoneKey, officeKey key) {
		bare := name.Fold(name.Bare(fullName))
		return key{bare, digits.Replace(phone)}, key{bare, name.Fold(office)}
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
	taken := map[*meeting.Unit]bool{}
	// firstFree returns the first position under k that no row has, or len(units).
	firstFree := func(index map[key][]int, k key) int {
		for ; len(index[k]) > 0; index[k] = index[k][1:] {
			if i := index[k][0]; !taken[units[i]] {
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
		if row.Representative.Office != "" && held[row.key] == nil {
			match = min(match, firstFree(offices, office))
		}
		if match < len(units) {
			held[row.key] = units[match]
		}
		taken[held[row.key]] = true
	}
}
