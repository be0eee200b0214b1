package meeting

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Nobody is a line below the names of a ballot, for those who want none of them. It wins no seat, and a name needs more votes than it has.
type Nobody string

// The lines that a rule may have.
const (
	Reopen      Nobody = "reopen" // where it keeps a seat open, names are taken again
	NoneOfThese Nobody = "none"
)

// Nobodies lists them.
func Nobodies() []Nobody { return []Nobody{Reopen, NoneOfThese} }

// Name is how the line reads.
func (n Nobody) Name() lang.Text {
	if n == Reopen {
		return lang.Text{"Đề cử lại", "Re-open nominations"}
	}
	return lang.Text{"Không chọn ai", "None of these"}
}

// Ballot is what stands on a title's ballot among these candidates. The line for nobody is the last, and bears the title's identity.
func (m *Meeting) Ballot(t *Title, candidates []Candidate) []Candidate {
	if t.Rule.Nobody == "" || len(candidates) == 0 {
		return candidates
	}
	return append(slices.Clip(candidates), Candidate{ID: t.ID, Name: t.Rule.Nobody.Name().In(m.Info.Locale.Lang())})
}

// Standing are the candidates of a round without the line for nobody.
func (r *Round) Standing() []Candidate {
	return where(r.Candidates, func(c Candidate) bool { return c.ID != r.Title })
}

// IsNobody reports whether a name of a round is that line.
func (r *Round) IsNobody(name string) bool {
	return r.Nobody != "" && name == r.Candidates[len(r.Candidates)-1].Name
}

// Rejects reports whether the line for nobody has kept seats open: none of those who are not elected has more votes.
func (r *Round) Rejects(v tally.Verdict) bool {
	if r.Nobody == "" || v.Open == 0 {
		return false
	}
	line := v.Names[len(v.Names)-1].Agree
	return line > 0 && !slices.ContainsFunc(v.Names, func(n tally.NameResult) bool {
		return !n.Elected && n.Agree > line
	})
}

// Renominates reports whether seats go to a new election after a declared round, for which others may stand too.
func (r *Round) Renominates() bool {
	return r.State == Declared && (r.Nobody == Reopen && r.Settlement == nil && r.Rejects(r.Verdict) || r.returned() > 0)
}

// reopen takes names for a title again, unless they are another one's winners.
func (m *Meeting) reopen(t *Title, e Event) {
	if t.From == "" && t.Closed {
		NominationsReopened{t.ID}.apply(m, e)
	}
}
