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

// registration identifies a member's own registration for an award.
type registration struct{ title, unit meeting.ID }

// registrations returns the set of the members' own registrations in m.
func registrations(m *meeting.Meeting) map[registration]bool {
	set := map[registration]bool{}
	for _, r := range m.Register {
		if r.Unit != "" && r.Name == "" {
			set[registration{r.Title, r.Unit}] = true
		}
	}
	return set
}

// register plans the registrations that a row's cells name and the meeting lacks. What is no award of the meeting, or none that this
// member may get, is named and left: the rest of the row is taken.
func (e *Entry) register(m *meeting.Meeting, r Roster, registered map[registration]bool) {
	other := meeting.Individuals
	if r.persons {
		other = meeting.Collectives
	}
	most := len(e.Problems) + maxAwardProblems
	for _, c := range e.entered {
		left := func(k Kind, text string) {
			if len(e.Problems) < most {
				e.Problems = append(e.Problems, r.cellProblem(k, Line{Number: e.Line}, c.at, text))
			}
		}
		titles, unknown := awardsIn(m, c.text)
		for _, text := range unknown {
			left(NoAward, text)
		}
		for _, t := range titles {
			switch {
			case t.Recipients() == other:
				left(OthersAward, t.Name)
			case !slices.Contains(e.Awards, t) && !registered[registration{t.ID, e.taken.ID}]:
				e.Awards = append(e.Awards, t)
			}
		}
	}
	if e.State == Same && len(e.Awards) > 0 {
		e.State = Changed
	}
}

// awardsIn reads a cell as the names of awards. A name may have a comma itself, so the cell is parted only where it is not understood whole.
func awardsIn(m *meeting.Meeting, cell string) (titles []*meeting.Title, unknown []string) {
	if all := spelt(m, cell); all != nil {
		return all, nil
	}
	for part := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(";,\n", r) }) {
		found := spelt(m, part)
		if part = name.Normalize(part); found == nil && !isNothing(part) {
			unknown = append(unknown, part)
		}
		titles = append(titles, found...)
	}
	return titles, unknown
}

// spelt are the awards whose whole names make up a text, one after the other; nil where a word is left over: "Cờ thi đua của Bộ" is not
// "Cờ thi đua".
func spelt(m *meeting.Meeting, text string) (titles []*meeting.Title) {
	for rest := name.Search(text) + " "; strings.TrimSpace(rest) != ""; {
		var longest *meeting.Title
		n := 0
		for _, t := range m.Titles {
			for _, called := range []string{t.Name, t.OnPaper()} {
				if words := name.Search(called) + " "; t.Office == meeting.Award && len(words) > n && strings.HasPrefix(rest, words) {
					longest, n = t, len(words)
				}
			}
		}
		if longest == nil {
			return nil
		}
		titles, rest = append(titles, longest), strings.TrimPrefix(strings.TrimPrefix(rest[n:], "va "), "and ")
	}
	return titles
}
