package ui

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
)

// DescribeOwners returns the owners of an action after their label, or says that there are none.
func DescribeOwners(c *Context, owners string) string {
	if owners == "" {
		return c.T(text.LineNoOwner)
	}
	return c.T(text.ActionOwner) + ": " + owners
}

// DescribeOwnersInPublic is like [DescribeOwners], but has an ellipsis for anybody who is not a member.
func DescribeOwnersInPublic(c *Context, owners string) string {
	var names []string
	for owners != "" {
		member := leadingMember(c.Meeting, owners)
		_, owners, _ = strings.Cut(owners[len(member):], label.OwnerSeparator)
		names = append(names, cmp.Or(member, "…"))
	}
	return DescribeOwners(c, strings.Join(names, label.OwnerSeparator))
}

// leadingMember returns the name of the member who is the first of owners, or "" if that is no member.
// The name may itself have a comma, as "Sở Văn hóa, Thể thao và Du lịch" does.
func leadingMember(m *meeting.Meeting, owners string) (longest string) {
	for _, u := range m.Units {
		rest, isAtStart := strings.CutPrefix(owners, u.Name)
		isWhole := rest == "" || strings.HasPrefix(rest, label.OwnerSeparator)
		if isAtStart && isWhole && len(u.Name) > len(longest) {
			longest = u.Name
		}
	}
	return longest
}
