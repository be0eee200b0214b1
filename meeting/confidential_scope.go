package meeting

import (
	"reflect"
	"slices"
	"strings"
)

// Secrets identifies the parts of a meeting that belong to its confidential
// items. The zero value has none.
//
// A fact belongs to the item under which the secretary placed it in the minutes,
// or else to the item during which it was recorded. A motion and its amendments
// are confidential together, and so are all rounds of an election.
type Secrets struct {
	m         *Meeting
	items     map[ID]ID   // maps each confidential item or sub-item to the outermost one
	ids       map[ID]bool // sub-items, speeches, motions, elections, votes, decisions and actions
	mentioned map[ID]bool // every ID in the events that were recorded in closed session
}

// commitmentsID is the last part of the key of the entry in the minutes that
// lists all the commitments made in the members' joint pledge.
const commitmentsID ID = "commitments"

// Secrets returns the confidential parts of m. The result is valid until the
// next event.
func (m *Meeting) Secrets() Secrets {
	if !m.HasClosedSession() {
		return Secrets{}
	}
	s := Secrets{m, map[ID]ID{}, map[ID]bool{}, map[ID]bool{}}
	s.findItems()
	s.findMentioned()
	for _, speech := range m.Speeches {
		waiting := speech.Item == "" && s.mentioned[speech.ID]
		s.addIf(speech.ID, waiting || s.isUnder(SpeechKey(speech.ID), speech.Item))
	}
	s.findVotes()
	for _, d := range m.Decisions {
		ownEntry := d.Round == "" && s.isUnder(DecisionKey(d.ID), d.Item, m.DecidedUnder(d))
		s.addIf(d.ID, ownEntry || s.ids[d.Round])
	}
	for _, d := range m.Directives {
		if d.Pledge && d.Origin == "" && s.mentioned[d.ID] { // a commitment has no item or entry of its own
			s.ids[d.ID], s.ids[commitmentsID] = true, true
		}
		s.addIf(d.ID, s.ids[d.Decision] || s.isUnder(ActionKey(d.ID), d.Item))
	}
	return s
}

// Has reports whether the sub-item, speech, motion, election, vote, decision or
// action with the given ID is confidential.
func (s Secrets) Has(id ID) bool { return s.ids[id] }

// HasItem reports whether the content of an agenda item is confidential.
func (s Secrets) HasItem(item ID) bool { return s.items[item] != "" }

// HasEntry reports whether the secretary placed an entry of the minutes in a
// confidential item, or the entry is about something confidential. It is false
// for the heading of an outermost confidential item.
func (s Secrets) HasEntry(key EntryKey) bool {
	if s.m == nil {
		return false
	}
	parts := strings.Split(string(key), "/")
	if parts[0] == "heading" {
		return s.ids[ID(parts[len(parts)-1])]
	}
	if placed := s.m.SectionOf(key).Item(); s.HasItem(placed) || (placed != "" && key.IsText()) {
		return s.HasItem(placed)
	}
	return slices.ContainsFunc(parts[1:], func(id string) bool { return s.ids[ID(id)] || s.HasItem(ID(id)) })
}

func (s Secrets) addIf(id ID, confidential bool) {
	if confidential {
		s.ids[id] = true
	}
}

// isUnder reports whether an entry of the minutes belongs to a confidential
// agenda item. If the secretary placed the entry in an item, only that item
// counts. Otherwise it is enough that one of recordedUnderItems is
// confidential.
func (s Secrets) isUnder(key EntryKey, recorded ...ID) bool {
	if placed := s.m.SectionOf(key).Item(); placed != "" {
		return s.HasItem(placed)
	}
	return slices.ContainsFunc(recorded, s.HasItem)
}

func (s Secrets) findItems() {
	for _, it := range s.m.Items {
		outermost := s.m.ConfidentialItem(it.ID)
		if outermost == nil {
			continue
		}
		s.items[it.ID] = outermost.ID
		s.addIf(it.ID, it != outermost)
		for _, motion := range it.Submissions {
			s.ids[motion.ID] = true
		}
	}
}

func (s Secrets) findMentioned() {
	closed := false
	for _, step := range s.m.history.done {
		switch b := step.Body.(type) {
		case ItemBegun:
			closed = s.HasItem(b.Item)
		case Closed:
			closed = false
		}
		if closed {
			visitStrings(reflect.ValueOf(step.Body), reflect.TypeFor[ID](), func(id string) {
				s.mentioned[ID(id)] = true
			})
		}
	}
}

// findVotes adds the confidential votes and elections. An election that has had
// no vote is confidential if it was worked on in closed session, or if the agenda
// leaves no public item for it.
func (s Secrets) findVotes() {
	for _, r := range s.m.Rounds {
		if r.Amends == "" {
			s.addIf(r.ID, s.isUnder(VoteKey(r.ID), r.Item, s.m.VotedUnder(r)))
		} else { // an amendment has no entry of its own
			s.addIf(r.ID, s.isUnder(VoteKey(r.Amends), r.Item))
		}
	}
	planned := s.isAllConfidential(Nomination) || s.isAllConfidential(Balloting)
	for _, t := range s.m.Titles {
		voted := slices.ContainsFunc(s.m.Rounds, func(r *Round) bool { return r.Title == t.ID })
		s.addIf(t.ID, !voted && (planned || s.mentioned[t.ID]))
	}
	for known := -1; known != len(s.ids); {
		known = len(s.ids)
		s.addRelatedVotes()
	}
}

// addRelatedVotes marks as confidential the votes and elections that would
// reveal a confidential vote, such as its amendments and other votes on the
// same ballot paper.
func (s Secrets) addRelatedVotes() {
	for _, r := range s.m.Rounds {
		related := slices.DeleteFunc([]ID{r.ID, r.Title, r.Amends, r.Sheet}, func(id ID) bool { return id == "" })
		if slices.ContainsFunc(related, s.Has) {
			for _, id := range related {
				s.ids[id] = true
			}
		}
	}
	for _, t := range s.m.Titles {
		s.addIf(t.ID, s.ids[t.From])
	}
}

// isAllConfidential reports whether the agenda has items of the given type, and
// all of them are confidential.
func (s Secrets) isAllConfidential(p Part) bool {
	return s.m.hasItemOfType(p) && !slices.ContainsFunc(s.m.Items, func(it *Item) bool {
		return it.Part == p && !s.HasItem(it.ID)
	})
}

// visitStrings calls visit with each string of the given type that v contains.
// It reads only the exported and embedded fields of a struct.
func visitStrings(v reflect.Value, of reflect.Type, visit func(string)) {
	switch v.Kind() {
	case reflect.String:
		if v.Type() == of {
			visit(v.String())
		}
	case reflect.Pointer, reflect.Interface:
		visitStrings(v.Elem(), of, visit)
	case reflect.Slice:
		for i := range v.Len() {
			visitStrings(v.Index(i), of, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() || f.Anonymous {
				visitStrings(v.Field(i), of, visit)
			}
		}
	}
}

// ConfidentialTexts returns, in no particular order, each line of text that m has
// and [Meeting.Public] lacks. A screen that others can see uses them to check
// what it is about to show.
func (m *Meeting) ConfidentialTexts() (texts []string) {
	public := m.Public()
	if public == m {
		return nil
	}
	seen := map[string]bool{"": true}
	public.visitLines(func(line string) { seen[line] = true })
	m.visitLines(func(line string) {
		if !seen[line] {
			seen[line], texts = true, append(texts, line)
		}
	})
	return texts
}

// visitLines calls visit with each line of text in the state of m and in the
// secretary's wording of the minutes.
func (m *Meeting) visitLines(visit func(string)) {
	split := func(text string) {
		for line := range strings.SplitSeq(text, "\n") {
			visit(line)
		}
	}
	visitStrings(reflect.ValueOf(m), reflect.TypeFor[string](), split)
	for _, wording := range m.history.edits.wordings {
		visitStrings(reflect.ValueOf(wording.Lines), reflect.TypeFor[string](), split)
	}
}
