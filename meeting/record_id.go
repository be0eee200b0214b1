package meeting

import (
	"iter"
	"slices"
)

// identified is anything in a meeting that has an ID, such as a member or a
// vote.
type identified interface{ id() ID }

func (u *Unit) id() ID         { return u.ID }
func (p *Postponement) id() ID { return p.ID }
func (g Guest) id() ID         { return g.ID }
func (o Officer) id() ID       { return o.ID }
func (it *Item) id() ID        { return it.ID }
func (s *Speech) id() ID       { return s.ID }
func (e *Election) id() ID     { return e.ID }
func (n *Nominee) id() ID      { return n.ID }
func (c Candidate) id() ID     { return c.ID }
func (r *Round) id() ID        { return r.ID }
func (d *Decision) id() ID     { return d.ID }
func (a *Action) id() ID       { return a.ID }
func (c Criterion) id() ID     { return c.ID }
func (r *Registration) id() ID { return r.ID }
func (s *Submission) id() ID   { return s.ID }
func (v UnitVote) id() ID      { return v.Unit }

// indexByID returns the index of the element with the given ID, or -1 if there
// is none.
func indexByID[T identified](list []T, id ID) int {
	for i, x := range list {
		if x.id() == id {
			return i
		}
	}
	return -1
}

// findByID returns the element with the given ID, or the zero T if there is
// none.
func findByID[T identified](list []T, id ID) (found T) {
	if i := indexByID(list, id); i >= 0 {
		found = list[i]
	}
	return found
}

// requireByID returns the element with the given ID, or ErrUnknown if there is
// none.
func requireByID[T identified](list []T, id ID) (found T, err error) {
	if i := indexByID(list, id); i >= 0 {
		return list[i], nil
	}
	return found, refuse(ErrUnknown, id)
}

// insertionIndex returns the index at which to insert an element in front of
// the element with the given ID. For an empty ID it returns len(list). It
// returns ErrUnknown if no element has the ID.
func insertionIndex[T identified](list []T, before ID) (int, error) {
	if before == "" {
		return len(list), nil
	}
	i := indexByID(list, before)
	return i, refuseIf(i < 0, ErrUnknown, before)
}

// insertBefore inserts x in front of the element with the given ID, or at the
// end if the ID is empty.
func insertBefore[T identified](list []T, x T, before ID) []T {
	i, _ := insertionIndex(list, before) // the event's check has validated before
	return slices.Insert(list, i, x)
}

// checkMove checks that the element with the first ID can be moved in front of
// the element with the second ID. It returns an error if either is not in the
// list, or if the move would change nothing.
func checkMove[T identified](list []T, id, before ID) error {
	from, fromErr := insertionIndex(list, id)
	to, toErr := insertionIndex(list, before)
	unmoved := to == from || to == from+1
	return firstError(refuseIf(id == "", ErrUnknown, id), fromErr, toErr, refuseIf(unmoved, ErrNoChange))
}

// moveBefore moves the element with the first ID in front of the element with
// the second ID. If the second ID is empty, the element moves to the end.
func moveBefore[T identified](list []T, id, before ID) []T {
	x := findByID(list, id)
	return insertBefore(removeByID(list, id), x, before)
}

// removeByID removes the element with the given ID, modifying list in place.
func removeByID[T identified](list []T, id ID) []T {
	return slices.DeleteFunc(list, func(x T) bool { return x.id() == id })
}

// findFunc returns the first element that satisfies match, or the zero T if
// there is none.
func findFunc[T any](list []T, match func(T) bool) (found T) {
	if i := slices.IndexFunc(list, match); i >= 0 {
		found = list[i]
	}
	return found
}

// filter returns a new slice of the elements that satisfy match.
func filter[T any](list []T, match func(T) bool) (matches []T) {
	for _, x := range list {
		if match(x) {
			matches = append(matches, x)
		}
	}
	return matches
}

// countFunc returns the number of elements that satisfy match.
func countFunc[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}

// pointerByID returns a pointer into list to the element with the given ID, or
// nil if there is none.
func pointerByID[T identified](list []T, id ID) *T {
	if i := indexByID(list, id); i >= 0 {
		return &list[i]
	}
	return nil
}

// checkNewID returns an error if id is malformed or is already used in the
// meeting.
func (m *Meeting) checkNewID(id ID) error {
	if !id.valid() {
		return refuse(ErrUnknown, id)
	}
	if m.Unit(id) != nil {
		return refuse(ErrTaken, id)
	}
	for taken := range m.nonMemberIDs() {
		if taken == id {
			return refuse(ErrTaken, id)
		}
	}
	return nil
}

// checkNewIDs is like checkNewID for many IDs at once. It also rejects
// duplicates among them.
func (m *Meeting) checkNewIDs(ids []ID) error {
	if len(ids) == 0 {
		return nil
	}
	taken := map[ID]bool{}
	for id := range m.membersByID {
		taken[id] = true
	}
	for id := range m.nonMemberIDs() {
		taken[id] = true
	}
	for _, id := range ids {
		if err := firstError(refuseIf(!id.valid(), ErrUnknown, id), refuseIf(taken[id], ErrTaken, id)); err != nil {
			return err
		}
		taken[id] = true
	}
	return nil
}

// nonMemberIDs returns the IDs of everything in the meeting except members,
// such as its agenda items and votes.
func (m *Meeting) nonMemberIDs() iter.Seq[ID] {
	return func(yield func(ID) bool) {
		more := yieldIDs(yield, m.Guests)
		more = more && yieldIDs(yield, m.Officers)
		more = more && yieldIDs(yield, m.Items)
		more = more && yieldIDs(yield, m.Speeches)
		more = more && yieldIDs(yield, m.Elections)
		more = more && yieldIDs(yield, m.Rounds)
		more = more && yieldIDs(yield, m.allDecisions())
		more = more && yieldIDs(yield, m.Actions) && yieldIDs(yield, m.deleted.actions)
		more = more && yieldIDs(yield, m.Criteria)
		more = more && yieldIDs(yield, m.Register)
		more = more && yieldIDs(yield, m.Postponements())
		more = more && yieldIDs(yield, m.Attachments)
		for _, e := range m.Elections {
			more = more && yieldIDs(yield, e.Nominees)
		}
		for _, it := range m.Items {
			if len(it.Submissions) > 0 {
				more = more && yieldIDs(yield, it.Submissions)
			}
		}
	}
}

// yieldIDs calls yield with the ID of each element. It stops and returns false
// if yield returns false.
func yieldIDs[T identified](yield func(ID) bool, list []T) bool {
	for _, x := range list {
		if !yield(x.id()) {
			return false
		}
	}
	return true
}

func (id ID) valid() bool {
	for _, c := range []byte(id) {
		isLetter, isDigit := 'a' <= c && c <= 'z', '0' <= c && c <= '9'
		if !isLetter && !isDigit && c != '-' {
			return false
		}
	}
	return len(id) >= 1 && len(id) <= 32
}
