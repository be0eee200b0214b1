package roster

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A school's list often has a team ("Tổ") beside each post. Unlike other workplaces, the team joins
// only a post that needs it: "Chủ tịch Công đoàn, Tự nhiên" would be an office that nobody holds.

// isTeamBesidePost reports whether c has the heading "Tổ", and another column has the posts. It
// reports false if the user chose to import c as an office.
func (r *Roster) isTeamBesidePost(c Column) bool {
	isTeam := c.isGroup && !c.explicit && name.Equal(c.Title, "Tổ")
	hasPosts := func(other Column) bool { return other.Field == Office && other.part == 0 }
	return isTeam && slices.ContainsFunc(r.Columns, hasPosts)
}

// needsTeam reports whether office is empty, or is a post within a team, such as "Tổ trưởng".
func needsTeam(office string) bool {
	return office == "" || teamPostPattern().MatchString(name.Fold(office))
}

// teamPostPattern matches a post within a team. "TTCM" and "TPCM" are short for its leader and deputy.
var teamPostPattern = lazy.Regexp(`^tổ |tổ (?:trưởng|phó|viên)|\bt[tp]cm\b`)

// addTeamToOffice moves the row's team, if it has one, to the end of its office.
func (r *Row) addTeamToOffice() {
	if r.team == "" {
		return
	}

	r.Representative.Office = strings.TrimPrefix(r.Representative.Office+", "+r.team, ", ")
	r.team = ""
}
