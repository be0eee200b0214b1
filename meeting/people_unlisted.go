package meeting

import (
	"slices"
	"time"
)

// MemberUnlisted removes a member who was listed by mistake, during the meeting. It is allowed
// until the first vote opens, unless the member is an officer or has taken part in the business.
type MemberUnlisted struct {
	Unit ID `json:"unit"`
}

var _ = registerEvent[MemberUnlisted]()

// Kind returns the name and version of the event in the record.
func (MemberUnlisted) Kind() string { return "member-unlisted/1" }

func (b MemberUnlisted) check(m *Meeting, _ time.Time) error {
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	isOfficer := slices.ContainsFunc(m.Officers, func(o Officer) bool { return m.belongsTo(o.Person, u) })
	joinedOrResigned := u.Joined != nil || u.Resigned != nil
	tookPart := isOfficer || m.hasBusinessOf(u.ID) || u.Signed || joinedOrResigned
	return firstError(
		refuseIf(m.Phase() != Running, ErrNotRunning),
		m.checkMemberRemoval(u.ID, len(m.Rounds) > 0 || tookPart),
	)
}

func (b MemberUnlisted) apply(m *Meeting, e Event) { UnitRemoved(b).apply(m, e) }
