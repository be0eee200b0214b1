package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// Group is a category of attendees, such as "Staff" or "Members of the public".
// The minutes print its name as a heading in the attendance list, even if
// nobody is in the group.
type Group struct {
	Name    string `json:"name"`
	Unnamed int    `json:"unnamed,omitempty"` // the number who attended without being named
	Words   string `json:"words,omitempty"`   // who they were, such as "all pupils of class 6H"

	Role GroupRole `json:"role,omitempty"` // read it with RoleOrProposal
}

// GroupRole identifies the list in the minutes that a group of attendees stands for.
type GroupRole string

// The roles of a group.
const (
	OwnGroup     GroupRole = "own"     // only the people who were put in the group
	GuestsGroup  GroupRole = "guests"  // also the guests who are in no group
	ExcusedGroup GroupRole = "excused" // those who sent apologies
	AbsentGroup  GroupRole = "absent"  // those absent without an apology
	AwayGroup    GroupRole = "away"    // everybody who is absent
)

// GroupRoles returns every role of a group, the ordinary one first.
func GroupRoles() []GroupRole {
	return []GroupRole{OwnGroup, GuestsGroup, ExcusedGroup, AbsentGroup, AwayGroup}
}

// RoleOrProposal returns the stored role of g, or else a proposal from its name.
func (g Group) RoleOrProposal() GroupRole {
	if g.Role != "" {
		return g.Role
	}
	words := name.Search(g.Name)
	switch words {
	case "guests", "visitors", "khach", "khach moi":
		return GuestsGroup
	case "excused", "vang co ly do":
		return ExcusedGroup
	case "absent", "vang khong ly do":
		return AbsentGroup
	case "vang", "vang mat":
		return AwayGroup
	}
	if strings.HasPrefix(words, "apologies") {
		return ExcusedGroup
	}
	return OwnGroup
}

func (g Group) hasDescription() bool { return g.Words != "" }

// HasFreeTextAttendance reports whether the secretary described some attendees
// in free text, such as "about 20 residents", instead of listing them.
func (m *Meeting) HasFreeTextAttendance() bool {
	return slices.ContainsFunc(m.Groups, Group.hasDescription)
}

// GroupsSet is the event that sets the groups of attendees, such as "Staff",
// replacing any earlier list. Each group always has a heading in the attendance
// section of the minutes.
type GroupsSet struct {
	Groups []Group `json:"groups,omitempty"`
	Late   bool    `json:"late,omitempty"` // must be set exactly if Meeting.Finishing is true
}

var _ = registerEvent[GroupsSet]()

// Kind returns the name and version of the event in the record.
func (b GroupsSet) Kind() string {
	hasWords := slices.ContainsFunc(b.Groups, Group.hasDescription)
	hasRole := slices.ContainsFunc(b.Groups, func(g Group) bool { return g.Role != "" })
	return eventKindWithFeatures("groups-set/1",
		wordsFeature.asSliceIf(hasWords), lateFeature.asSliceIf(b.Late), designatedFeature.asSliceIf(hasRole))
}

func (b GroupsSet) check(m *Meeting, _ time.Time) error {
	seen := map[string]bool{}
	for _, g := range b.Groups {
		folded := name.Recorded(g.Name)
		err := firstError(
			checkNotBlank(g.Name), checkPeopleCount(g.Unnamed), refuseIf(seen[folded], ErrSameName, g.Name),
			checkOneOf(g.Role, append(GroupRoles(), "")...))
		if err != nil {
			return err
		}
		seen[folded] = true
	}
	return firstError(
		refuseIf(b.Late && !m.Finishing(), ErrRange, b.Late), refuseIf(slices.Equal(b.Groups, m.Groups), ErrNoChange))
}

func (b GroupsSet) apply(m *Meeting, _ Event) { m.Groups = b.Groups }
