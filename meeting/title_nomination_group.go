package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// NomineeGroup is a heading, such as "Managers", for some of the names on a
// ballot paper that grades people. The limit on how many names get the highest
// grade applies to each group separately. The zero value stands for the names
// that are in no group.
type NomineeGroup struct {
	Name     string `json:"name"`
	Proposes bool   `json:"proposes,omitempty"` // the vote only proposes their levels, which another body decides
}

// NomineesGrouped sets exactly which nominees for an election or award are
// under one heading, such as "Managers". A nominee is in at most one group, and
// an empty group ceases to exist.
//
// The list of nominees is then reordered: each group stays together, and those
// in no group come last.
type NomineesGrouped struct {
	Title    ID           `json:"title"`
	Group    NomineeGroup `json:"group"`
	Nominees []ID         `json:"nominees,omitempty"`
}

var _ = registerEvent[NomineesGrouped]()

// Kind returns the name and version of the event in the record.
func (NomineesGrouped) Kind() string { return "nominees-grouped/1" }

func (b NomineesGrouped) check(m *Meeting, _ time.Time) error {
	t, err := requireByID(m.Titles, b.Title)
	if err != nil {
		return err
	}
	for _, id := range b.Nominees {
		if _, err := requireByID(t.Nominees, id); err != nil {
			return err
		}
	}
	changes := slices.ContainsFunc(t.Nominees, func(n *Nominee) bool { return b.groupAfterEvent(n) != n.Group })
	return firstError(
		m.checkNotVotedOn(t),
		refuseIf(t.From != "", ErrDrawn, t.Name),
		checkNotBlank(b.Group.Name),
		refuseIf(!changes, ErrNoChange),
	)
}

// groupAfterEvent returns the group that the nominee n will be in once b is
// applied. A nominee listed in b joins b.Group. Any other nominee leaves
// b.Group, or stays in a different group.
func (b NomineesGrouped) groupAfterEvent(n *Nominee) NomineeGroup {
	switch {
	case slices.Contains(b.Nominees, n.ID):
		return b.Group
	case name.Recorded(n.Group.Name) == name.Recorded(b.Group.Name):
		return NomineeGroup{}
	}
	return n.Group
}

func (b NomineesGrouped) apply(m *Meeting, _ Event) {
	t := m.Title(b.Title)
	position := map[NomineeGroup]int{{}: len(t.Nominees)}
	for i, n := range t.Nominees {
		n.Group = b.groupAfterEvent(n)
		if _, seen := position[n.Group]; !seen {
			position[n.Group] = i
		}
	}
	slices.SortStableFunc(t.Nominees, func(x, y *Nominee) int {
		return cmp.Compare(position[x.Group], position[y.Group])
	})
}

// GroupsOf returns the heading, such as "Managers", under which each candidate
// appears on the ballot paper for t. Only secret votes that grade their
// candidates have headings. It returns nil for any other vote, or if no
// candidate has a heading.
func (t *Title) GroupsOf(candidates []Candidate) []NomineeGroup {
	inGroup := func(n *Nominee) bool { return n.Group != NomineeGroup{} }
	if !slices.ContainsFunc(t.Nominees, inGroup) || !t.Rule.Method.Secret() ||
		!ballot.GradesEveryCandidate(t.Rule.Rule) {
		return nil
	}
	groups := make([]NomineeGroup, len(candidates))
	for i, c := range candidates {
		if n := findByID(t.Nominees, c.ID); n != nil {
			groups[i] = n.Group
		}
	}
	if !slices.ContainsFunc(groups, func(g NomineeGroup) bool { return g != NomineeGroup{} }) {
		return nil
	}
	return groups
}

// labelGradesAwaitingApproval adds "Proposed" to each grade that another
// organisation must still approve, and returns the changed result table.
// gradesFromVotes[i] is the grade that the votes in r gave candidate i, or 0 if
// they gave none.
func (r *Round) labelGradesAwaitingApproval(
	w ballot.Wording, result ballot.Result, gradesFromVotes []int,
) ballot.Result {
	decided := r.gradesMeetingGaveCandidates()
	for i, g := range r.Groups {
		if !g.Proposes || r.GradeNames() == nil {
			continue
		}
		isDecided := decided != nil && decided[i] > 0
		if gradesFromVotes[i] > 0 || isDecided {
			result.Rows[i].Outcome = w.T(lang.Text{"Đề nghị mức %s", "Proposed: %s"}, result.Rows[i].Outcome)
		}
		if i == 0 || r.Groups[i-1] != g {
			result.Findings = append(result.Findings, ballot.ResultSentence{Text: w.T(lang.Text{
				"Kết quả của nhóm “%s” là mức đề nghị.", "The levels in the group “%s” are proposals.",
			}, g.Name)})
		}
	}
	return result
}

// groupNames returns the name of each group, or nil if there are none.
func groupNames(groups []NomineeGroup) (names []string) {
	for _, g := range groups {
		names = append(names, g.Name)
	}
	return names
}
