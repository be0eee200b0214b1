package roster

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
)

// maxAwardProblems is the most problems with awards that are reported for one
// row. A row of a few kilobytes could otherwise yield thousands.
const maxAwardProblems = 50

// maxNewAwards is the most awards that one import offers to add.
const maxNewAwards = 50

// AddingAwards returns a copy of r whose import also adds the awards that
// [Plan.MissingAwards] would list, and registers the members for them.
func (r Roster) AddingAwards() Roster {
	r.hints.addsAwards = true
	return r
}

// missingAwards returns the names of the awards that rows name and m lacks. It
// leaves out ticks such as "x", and the names of elections.
func missingAwards(m *meeting.Meeting, rows []Row) (names []string) {
	const minLetters, maxLetters = 4, 200
	seenCells, seenNames := map[string]bool{}, map[string]bool{}
	for _, e := range m.Elections {
		seenNames[name.Search(e.Name)] = true
	}
	for _, row := range rows {
		for _, cell := range row.awardCells {
			if seenCells[cell.text] || row.isRefused() {
				continue
			}
			seenCells[cell.text] = true
			_, unknown := parseAwardCell(m, cell.text)
			for _, award := range unknown {
				key := name.Search(award)
				isName := len(key) >= minLetters && len(key) <= maxLetters && !strings.HasPrefix(key, "khong ")
				if isName && !seenNames[key] {
					names, seenNames[key] = append(names, award), true
				}
				if len(names) == maxNewAwards {
					return names
				}
			}
		}
	}
	return names
}

// planAwards sets p.MissingAwards or, if the roster adds them, p.NewAwards. It
// returns m as it will be with the new awards. They have the meeting's usual
// rule, and no limit on the number of winners.
func (p *Plan) planAwards(m *meeting.Meeting, newID func() string) *meeting.Meeting {
	if m.Phase() == meeting.Ended {
		return m
	}
	names := missingAwards(m, p.Roster.Rows)
	if !p.Roster.hints.addsAwards {
		p.MissingAwards = names
		return m
	}
	extended := *m
	extended.Elections = slices.Clip(m.Elections)
	for _, award := range names {
		e := meeting.NewElection{ID: meeting.ID(newID()), Name: award, Office: meeting.Award}
		e = m.ElectionRule().On(e).WithRecipients()
		p.NewAwards, extended.Elections = append(p.NewAwards, e), append(extended.Elections,
			&meeting.Election{NewElection: e})
	}
	return &extended
}

// A registration identifies a member that is entered for an award.
type registration struct{ election, unit meeting.ID }

// memberAwardRegistrations returns the set of registrations in which a member
// competes for an award itself. It omits registrations of a person or group
// that belongs to a member.
func memberAwardRegistrations(m *meeting.Meeting) map[registration]bool {
	set := map[registration]bool{}
	for _, r := range m.Register {
		if r.Unit != "" && r.Name == "" {
			set[registration{r.Election, r.Unit}] = true
		}
	}
	return set
}

// planRegistrations adds to e.Awards each award that the imported row names,
// unless the member is already registered for it. An unknown award, or one for
// which the member is not eligible, is reported as a Problem. The rest of the
// row is still imported.
func (e *Entry) planRegistrations(m *meeting.Meeting, r Roster, registered map[registration]bool) {
	ineligible := meeting.Individuals
	if r.membersArePeople {
		ineligible = meeting.Collectives
	}
	limit := len(e.Problems) + maxAwardProblems
	for _, c := range e.awardCells {
		report := func(k Kind, text string) {
			if len(e.Problems) < limit {
				e.Problems = append(e.Problems, r.newCellProblem(k, Line{Number: e.Line}, c.column, text))
			}
		}
		elections, unknown := parseAwardCell(m, c.text)
		for _, text := range unknown {
			report(NoAward, text)
		}
		for _, election := range elections {
			switch {
			case election.Recipients() == ineligible:
				report(OthersAward, election.Name)
			case !slices.Contains(e.Awards, election) && !registered[registration{election.ID, e.member.ID}]:
				e.Awards = append(e.Awards, election)
			}
		}
	}
	if e.State == Same && len(e.Awards) > 0 {
		e.State = Changed
	}
}

// parseAwardCell returns the meeting's awards that are named in a spreadsheet
// cell, and the parts of the cell that match no award. An award name may
// contain a comma, so the cell is split only if it does not match as a whole.
func parseAwardCell(m *meeting.Meeting, cell string) (elections []*meeting.Election, unknown []string) {
	if whole := matchAwardNames(m, cell); whole != nil {
		return whole, nil
	}
	for part := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(";,\n", r) }) {
		found := matchAwardNames(m, part)
		part = name.Normalize(part)
		if found == nil && !isEmptyOrPlaceholder(part) {
			unknown = append(unknown, part)
		}
		elections = append(elections, found...)
	}
	return elections, unknown
}

// matchAwardNames reads a text as a sequence of full award names, and returns
// those awards. It returns nil if any word is left over, so "Gold Medal of
// Honour" does not match the award "Gold Medal".
func matchAwardNames(m *meeting.Meeting, text string) (elections []*meeting.Election) {
	for rest := name.Search(text) + " "; strings.TrimSpace(rest) != ""; {
		var longest *meeting.Election
		n := 0
		for _, e := range m.Elections {
			for _, awardName := range []string{e.Name, e.OnPaper()} {
				words := name.Search(awardName) + " "
				if e.IsAward() && len(words) > n && strings.HasPrefix(rest, words) {
					longest, n = e, len(words)
				}
			}
		}
		if longest == nil {
			return nil
		}
		elections, rest = append(elections, longest), strings.TrimPrefix(strings.TrimPrefix(rest[n:], "va "), "and ")
	}
	return elections
}
