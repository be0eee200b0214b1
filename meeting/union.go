package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// unionCongress is what the congress of a trade union is called by its kind; its texts say "đại hội".
const unionCongress = "đại hội công đoàn"

// Union reports whether the meeting is such a congress, which has panels of its own and knows no rules but the union's.
func (f Form) Union() bool { return f.Called == unionCongress }

// ofUnion is what its panels are called.
var ofUnion = []string{
	"Tổ trưởng kiểm phiếu", "Trưởng Ban bầu cử", "Thành viên kiểm phiếu", "Ủy viên Ban bầu cử",
	"Tổ kiểm phiếu", "Ban bầu cử", "TỔ KIỂM PHIẾU", "BAN BẦU CỬ",
}

// Roles are those that this meeting may give: who examines the delegates' credentials only a congress has.
func (m *Meeting) Roles() []Role {
	return where(roles, func(r Role) bool { return r != Credentials || m.Info.Form.Union() || len(m.With(r)) > 0 })
}

// lacksCredentials reports whether that panel is about to be elected, and nobody is named for it.
func (m *Meeting) lacksCredentials(it *Item) bool {
	return it != nil && m.Info.Form.Union() && len(m.With(Credentials)) == 0 &&
		strings.HasPrefix(name.Search(m.Proposed(it)), "bau ban tham tra")
}

// tellerStanding is one who is to count the papers of a congress and stands in an election that has not begun; nil where nobody does.
func (m *Meeting) tellerStanding() (*Officer, *Title) {
	for _, o := range m.With(HeadTeller, Teller) {
		for _, t := range m.Titles {
			stands := slices.ContainsFunc(m.Candidates(t), func(c Candidate) bool {
				called, _, _ := strings.Cut(c.Name, ",") // an office may follow
				return name.Equal(called, o.Person.Name) || name.Equal(called, o.Person.Called())
			})
			if stands && m.Info.Form.Congress() && m.LastRound(t) == nil {
				return &o, t
			}
		}
	}
	return nil, nil
}

// unionRule names the standard rule by which a union elects.
const unionRule = "Đại hội công đoàn"

// ElectionRule is what a new title is voted on by, as long as nobody says so.
func (m *Meeting) ElectionRule() Profile {
	if own, ok := ProfileNamed(unionRule, nil); ok && m.Info.Form.Union() {
		return own
	}
	return ElectionRule(m.Info.Locale.Language)
}
