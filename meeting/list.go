package meeting

import (
	"iter"
	"slices"
)

// identified is a thing of the meeting that is known by its identity.
type identified interface{ id() ID }

func (u *Unit) id() ID         { return u.ID }
func (g Guest) id() ID         { return g.ID }
func (o Officer) id() ID       { return o.ID }
func (it *Item) id() ID        { return it.ID }
func (s *Speech) id() ID       { return s.ID }
func (t *Title) id() ID        { return t.ID }
func (n *Nominee) id() ID      { return n.ID }
func (c Candidate) id() ID     { return c.ID }
func (r *Round) id() ID        { return r.ID }
func (d *Decision) id() ID     { return d.ID }
func (d *Directive) id() ID    { return d.ID }
func (c Criterion) id() ID     { return c.ID }
func (r *Registration) id() ID { return r.ID }
func (s *Submission) id() ID   { return s.ID }
func (v UnitVote) id() ID      { return v.Unit }

// index is where in a list stands what bears an identity; -1 where nothing does.
func index[T identified](list []T, id ID) int {
	for i, x := range list {
		if x.id() == id {
			return i
		}
	}
	return -1
}

// find is what bears an identity; the zero T, nil for a pointer, where nothing does.
func find[T identified](list []T, id ID) (found T) {
	if i := index(list, id); i >= 0 {
		found = list[i]
	}
	return found
}

// require is find, and refuses an identity that nothing bears.
func require[T identified](list []T, id ID) (found T, err error) {
	if i := index(list, id); i >= 0 {
		return list[i], nil
	}
	return found, refuse(ErrUnknown, id)
}

// position is the index before which something goes in a list: that of before, or the end where before is empty.
func position[T identified](list []T, before ID) (int, error) {
	if before == "" {
		return len(list), nil
	}
	i := index(list, before)
	return i, refuseIf(i < 0, ErrUnknown, before)
}

// insert puts x where position has found that it goes.
func insert[T identified](list []T, x T, before ID) []T {
	i, _ := position(list, before) // checked
	return slices.Insert(list, i, x)
}

// checkMove refuses to put what or before when either is not in the list, and a move to where what stands already.
func checkMove[T identified](list []T, what, before ID) error {
	from, err := position(list, what)
	to, err2 := position(list, before)
	return first(refuseIf(what == "", ErrUnknown, what), err, err2, refuseIf(to == from || to == from+1, ErrNoChange))
}

// move puts what before another, or last.
func move[T identified](list []T, what, before ID) []T {
	x := find(list, what)
	return insert(remove(list, what), x, before)
}

// remove takes away what bears an identity.
func remove[T identified](list []T, id ID) []T {
	return slices.DeleteFunc(list, func(x T) bool { return x.id() == id })
}

// which is the first in a list of which something holds; the zero T, nil for a pointer, where it holds of none.
func which[T any](list []T, holds func(T) bool) (found T) {
	if i := slices.IndexFunc(list, holds); i >= 0 {
		found = list[i]
	}
	return found
}

// where are all of which it holds.
func where[T any](list []T, holds func(T) bool) (all []T) {
	for _, x := range list {
		if holds(x) {
			all = append(all, x)
		}
	}
	return all
}

// howMany counts those of which it holds.
func howMany[T any](list []T, holds func(T) bool) (n int) {
	for _, x := range list {
		if holds(x) {
			n++
		}
	}
	return n
}

// ref is find for a list of values: it points into the list, or is nil.
func ref[T identified](list []T, id ID) *T {
	if i := index(list, id); i >= 0 {
		return &list[i]
	}
	return nil
}

// fresh refuses an identity that is malformed or that something in the meeting already bears.
func (m *Meeting) fresh(id ID) error {
	if !id.valid() {
		return refuse(ErrUnknown, id)
	}
	if m.Unit(id) != nil {
		return refuse(ErrTaken, id)
	}
	for taken := range m.identitiesButUnits() {
		if taken == id {
			return refuse(ErrTaken, id)
		}
	}
	return nil
}

// allFresh refuses what fresh does, for many at once, and what stands among them twice.
func (m *Meeting) allFresh(ids []ID) error {
	if len(ids) == 0 {
		return nil
	}
	taken := map[ID]bool{}
	for id := range m.units {
		taken[id] = true
	}
	for id := range m.identitiesButUnits() {
		taken[id] = true
	}
	for _, id := range ids {
		if err := first(refuseIf(!id.valid(), ErrUnknown, id), refuseIf(taken[id], ErrTaken, id)); err != nil {
			return err
		}
		taken[id] = true
	}
	return nil
}

// identitiesButUnits are all that something in the meeting bears that is no unit.
func (m *Meeting) identitiesButUnits() iter.Seq[ID] {
	return func(yield func(ID) bool) {
		more := each(yield, m.Guests) &&
			each(yield, m.Officers) &&
			each(yield, m.Items) &&
			each(yield, m.Speeches) &&
			each(yield, m.Titles) &&
			each(yield, m.Rounds) &&
			each(yield, m.Decisions) &&
			each(yield, m.Directives) &&
			each(yield, m.Criteria) &&
			each(yield, m.Register)
		for _, t := range m.Titles {
			more = more && each(yield, t.Nominees)
		}
		for _, it := range m.Items {
			more = more && each(yield, it.Submissions)
		}
	}
}

// each yields the identities of a list, and reports whether more are wanted.
func each[T identified](yield func(ID) bool, list []T) bool {
	for _, x := range list {
		if !yield(x.id()) {
			return false
		}
	}
	return true
}

func (id ID) valid() bool {
	for _, c := range []byte(id) {
		if (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '-' {
			return false
		}
	}
	return len(id) >= 1 && len(id) <= 32
}
