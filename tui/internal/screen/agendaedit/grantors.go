package agendaedit

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// A heading such as "Đề nghị Bộ trưởng tặng Bằng khen" says who gives an award. Those words become the
// award's verb, and follow the heading and the award's name until the secretary changes the verb herself.

// WithGrantors returns bodies, followed by the verbs that they make the awards of m gain, change or lose.
// newItems holds any agenda items that bodies add.
func WithGrantors(m *meeting.Meeting, bodies []meeting.Body, newItems ...meeting.NewItem) []meeting.Body {
	if !mayChangeGrantor(m, bodies, newItems) {
		return bodies
	}
	after, err := WithEvents(m, bodies)
	if err != nil { // recording reports it
		return bodies
	}

	for _, e := range after.Elections {
		was, wanted := requestInHeading(m, m.Election(e.ID)), requestInHeading(after, e)
		if e.VerbForAwardResult() == was && wanted != was {
			bodies = append(slices.Clip(bodies), meeting.EventsJoined{},
				meeting.VerbChosen{Election: e.ID, Verb: wanted})
		}
	}
	return bodies
}

// mayChangeGrantor reports whether bodies change an award or a heading, and any heading gives an award.
func mayChangeGrantor(m *meeting.Meeting, bodies []meeting.Body, newItems []meeting.NewItem) bool {
	items, changes := slices.Clip(newItems), false
	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.ItemChanged:
			items, changes = append(items, b.NewItem), true
		case meeting.ElectionAdded, meeting.ElectionChanged, meeting.BusinessPlaced:
			changes = true
		}
	}
	if !changes {
		return false
	}

	items = append(items, slice.Map(m.Items, func(it *meeting.Item) meeting.NewItem { return it.NewItem })...)
	return slices.ContainsFunc(items, func(n meeting.NewItem) bool { return strings.Contains(n.Name, " tặng ") })
}

// requestInHeading returns the words such as "đề nghị Bộ trưởng tặng" in the heading above the award e, which
// may be nil. It returns "" if there are none, if the award's name has a grantor, or for a State award. The heading
// must have the award's whole name, once, after those words.
func requestInHeading(m *meeting.Meeting, e *meeting.Election) string {
	if e == nil || !e.IsAward() || meeting.GrantorOf(e.OnPaper(), "") != meeting.ByAddressee {
		return ""
	}
	it := m.Item(m.ItemForElection(e.ID))
	if it == nil || m.OutermostConfidentialItem(it.ID) != nil {
		return ""
	}

	parts := strings.Split(strings.ReplaceAll(it.Name, "Đề nghị ", "đề nghị "), "đề nghị ")
	hasOwnGrantor := strings.Contains(e.OnPaper(), " của ") || strings.Contains(e.OnPaper(), " tặng ")
	if hasOwnGrantor || strings.Count(it.Name, e.Name) != 1 {
		return ""
	}
	for _, request := range parts[1:] {
		grantor, awards, _ := strings.Cut(request, " tặng ")
		awards, _, _ = strings.Cut(awards, ";")
		awards, _, _ = strings.Cut(awards, " tặng ")
		if !isGrantor(grantor) || !strings.Contains(awards, e.Name) {
			continue
		}
		if strings.Contains(awards, "danh hiệu "+e.Name) {
			return "đề nghị " + grantor + " tặng danh hiệu"
		}
		return "đề nghị " + grantor + " tặng"
	}
	return ""
}

// isGrantor reports whether words, which stand between "đề nghị" and "tặng", are one name. "Cờ thi đua và" is not.
func isGrantor(words string) bool {
	return name.IsCapitalised(words) && !strings.ContainsAny(words, ",;(") && !strings.HasSuffix(words, " và")
}
