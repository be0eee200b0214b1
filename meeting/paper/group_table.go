package paper

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// UngroupedHeading is the heading of the names that are in no group, in a list in
// which other names are.
var UngroupedHeading = lang.Text{"Các trường hợp khác", "Others"}

// withGroupHeadings returns t with a heading row before each group. t must have a
// number and a name in its first two columns, and one row for each element of
// groups. It is returned unchanged if there are no groups.
//
// The rows keep their numbers, by which the tellers read out a ballot paper.
func (s style) withGroupHeadings(t Table, groups []meeting.NomineeGroup) Table {
	if len(groups) == 0 {
		return t
	}
	rows := t.Rows
	t.Rows = nil
	for i, row := range rows {
		if i == 0 || groups[i] != groups[i-1] {
			t.Headings = append(t.Headings, len(t.Rows))
			heading := make([]string, len(row))
			heading[0] = romanNumeral(len(t.Headings))
			heading[1] = cmp.Or(name.Normalize(groups[i].Name), s.localise(UngroupedHeading))
			t.Rows = append(t.Rows, heading)
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// romanNumeral formats n, which must be positive, as a Roman numeral. It uses no
// letter above X, since a list has few groups.
func romanNumeral(n int) string {
	return strings.Repeat("X", n/10) + [...]string{"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"}[n%10]
}

// groups returns the group of each name on the ballot paper, or nil if there are
// no groups.
func (s ballotPaper) groups() []meeting.NomineeGroup {
	switch {
	case s.round != nil:
		return s.round.Groups
	case s.title == nil:
		return nil
	}
	return s.title.GroupsOf(s.names)
}

// postsOf returns the job title of each candidate in a vote under the rule r, with
// "" for a candidate who has none. It returns nil unless the vote grades its
// candidates and at least one has a job title.
func postsOf(m *meeting.Meeting, r tally.Rule, candidates []meeting.Candidate) []string {
	if !ballot.Rates(r) || !m.Info.Form.Persons {
		return nil
	}
	posts := make([]string, len(candidates))
	for i, c := range candidates {
		if u := m.Unit(c.Unit); u != nil && !name.Tells(c.Name, u.Sent().Office) {
			posts[i] = name.Normalize(u.Sent().Office)
		}
	}
	if cmp.Or(posts...) == "" {
		return nil
	}
	return posts
}
