package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// Union reports whether the meeting is a trade union congress. Such a congress
// has its own committees, and uses only the union's voting rules.
func (f Form) Union() bool { return f.meetingTypeConventions().tradeUnion }

// unionTerms holds pairs of a default Vietnamese term and its replacement, for
// the committees that run a trade union congress.
var unionTerms = []string{
	"Tổ trưởng kiểm phiếu", "Trưởng Ban bầu cử", "Thành viên kiểm phiếu", "Ủy viên Ban bầu cử",
	"Tổ kiểm phiếu", "Ban bầu cử", "TỔ KIỂM PHIẾU", "BAN BẦU CỬ",
}

// Roles returns the roles that officers can have in this meeting. The
// Credentials role, which checks the delegates' eligibility, is included only
// for a trade union congress, or if someone already has it.
func (m *Meeting) Roles() []Role {
	hasPanel := m.Info.conventions().electsCredentialsPanel || len(m.With(Credentials)) > 0
	return filter(roles, func(r Role) bool { return r != Credentials || hasPanel })
}

// lacksCredentialsPanel reports whether the agenda item elects the committee
// that checks the delegates' credentials, and nobody has been named for it yet.
// The item may be nil.
func (m *Meeting) lacksCredentialsPanel(it *Item) bool {
	return it != nil && m.Info.conventions().electsCredentialsPanel && len(m.With(Credentials)) == 0 &&
		strings.HasPrefix(name.Search(m.Proposed(it)), "bau ban tham tra")
}

// tellerWhoIsCandidate returns a teller (a person who counts votes) who is also
// a candidate in an election that has not begun, and that election. It applies
// only to a congress, and returns nil, nil if there is no such teller.
func (m *Meeting) tellerWhoIsCandidate() (*Officer, *Title) {
	for _, o := range m.With(HeadTeller, Teller) {
		for _, t := range m.Titles {
			stands := slices.ContainsFunc(m.Candidates(t), func(c Candidate) bool {
				called, _, _ := strings.Cut(c.Name, ",") // an office may follow the name
				return name.Equal(called, o.Person.Name) || name.Equal(called, o.Person.Called())
			})
			if stands && m.Info.conventions().tellersMayNotStand && m.LastRound(t) == nil {
				return &o, t
			}
		}
	}
	return nil, nil
}

// ElectionRule returns the default voting rule for a new election or award in
// this meeting.
func (m *Meeting) ElectionRule() Profile {
	if own, ok := ProfileNamed(unionRuleName, nil); ok && m.Info.conventions().tradeUnion {
		return own
	}
	return ElectionRule(m.Info.Locale.Language)
}
