package meeting

import (
	"slices"

	"thuky/meeting/lang"
)

// CheckChairCanDecide returns an error if nobody in the chair can break a tie in r, because each is
// absent, has left, or has declared an interest in its item. It returns nil if no chair is named, or
// if the count of r is only being corrected.
func (m *Meeting) CheckChairCanDecide(r *Round) error {
	var chairs []string
	for _, o := range m.With(Chair) {
		chairs = append(chairs, o.Person.nameOrOffice())
	}
	if who := m.Presiding(); who != "" {
		chairs = []string{who}
	}

	takesPart := func(chair string) bool { return !m.IsAway(chair) && !m.hasSteppedOut(chair, r.Item) }
	if len(chairs) == 0 || r.Reopened != nil || slices.ContainsFunc(chairs, takesPart) {
		return nil
	}
	return refuse(errChairIsOut, chairs[0])
}

// hasSteppedOut reports whether the named person attended as a member or for one, and has left or
// declared an interest in the item. It returns false if a namesake is taking part.
func (m *Meeting) hasSteppedOut(person string, item ID) bool {
	named := m.membersCalled(person)
	takesPart := func(u *Unit) bool { return u.Status != Left && m.Interest(item, u.ID) == nil }
	return len(named) > 0 && !slices.ContainsFunc(named, takesPart)
}

var errChairIsOut = newUserError("the chair takes no part in the vote", lang.Text{
	"%v không tham gia nội dung này nên không thể quyết định. Hãy ghi người điều hành thay.",
	"%v is taking no part, and cannot break the tie. Name the person who presides.",
})
