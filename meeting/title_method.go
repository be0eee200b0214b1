package meeting

import (
	"slices"

	"thuky/meeting/name"
)

// IsHeadedAsShowOfHands reports whether the item of t calls for a show of hands, and nothing has chosen another
// method. Screens and the chair's script then propose hands, although the rule of t has its original method.
func (m *Meeting) IsHeadedAsShowOfHands(t *Title) bool {
	it := m.Item(m.ItemForElection(t.ID))
	says := func(phrases ...string) bool { return it != nil && name.HasPhrase(name.Search, it.Name, phrases...) }
	votesOnAward := t.Office == Award && says("biểu quyết") // an office may need a ballot
	namesHands := votesOnAward || says("giơ tay", "show of hands")
	if !namesHands || says("phiếu", "kín", "ballot") {
		return false
	}

	isUnchosen := m.LastRound(t) == nil && m.SheetOf(t) == nil && t.Rule.Method == m.InitialRule(t).Method
	isFree := t.Rule.Source == "" || m.IsSample(t)
	methods := m.NextChoices(t).Methods // empty until there is a candidate
	return isUnchosen && isFree && (len(methods) == 0 || slices.Contains(methods, ShowOfHands))
}

// InitialRule returns the rule with which t was added to m.
func (m *Meeting) InitialRule(t *Title) Rule {
	for _, s := range m.InForce() {
		var added []NewTitle
		switch b := s.Body.(type) {
		case Created:
			added = b.Titles
		case TitleAdded:
			added = append(added, b.NewTitle)
		}
		if i := slices.IndexFunc(added, func(n NewTitle) bool { return n.ID == t.ID }); i >= 0 {
			return added[i].Rule
		}
	}
	return t.Rule
}
