package meeting

import (
	"reflect"
	"testing"
)

// holdsID reports whether any exported field of m, at any depth, holds the ID.
func holdsID(m Meeting, id ID) (found bool) {
	visitStrings(reflect.ValueOf(m), reflect.TypeFor[ID](), func(s string) { found = found || ID(s) == id })
	return found
}

func TestHasBusiness_FindsEveryReferenceInStoredRecords(t *testing.T) {
	for name := range goldenRecords {
		m := &Meeting{}
		for _, line := range goldenLines(t, name) {
			e, err := DecodeEvent(line)
			if err = firstError(err, m.Apply(e)); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			withoutItems, withoutMembers := *m, *m
			withoutItems.Items, withoutItems.Decisions, withoutItems.Directives = nil, nil, nil
			withoutMembers.Units = nil
			for _, it := range m.Items {
				if got := m.hasBusinessUnder(it.ID); got != holdsID(withoutItems, it.ID) {
					t.Errorf("%s, event %d: hasBusinessUnder(%s) = %v", name, e.Seq, it.ID, got)
				}
			}
			for _, u := range m.Units {
				if got := m.hasBusinessOf(u.ID); len(m.Rounds) == 0 && got != holdsID(withoutMembers, u.ID) {
					t.Errorf("%s, event %d: hasBusinessOf(%s) = %v", name, e.Seq, u.ID, got)
				}
			}
		}
	}
}
