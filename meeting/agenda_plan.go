package meeting

import (
	"slices"
	"time"
)

// AgendaPlanned replaces the agenda before the meeting: one that is typed or pasted as a list is one action. An item that stays keeps its
// identity, and what was noted of it.
type AgendaPlanned struct {
	Items []NewItem `json:"items"`
}

var _ = register[AgendaPlanned]()

// Kind is the body's name in the record.
func (b AgendaPlanned) Kind() string { return withParts("agenda-planned/1", b.Items...) }

func (b AgendaPlanned) check(m *Meeting, _ time.Time) error {
	if m.Phase() != Planned {
		return refuse(ErrPlanFixed)
	}
	listed := map[ID]bool{}
	for _, n := range b.Items {
		err := n.check()
		if err == nil && m.Item(n.ID) == nil {
			err = m.fresh(n.ID)
		}
		if err = first(err, refuseIf(listed[n.ID], ErrTaken, n.ID)); err != nil {
			return err
		}
		listed[n.ID] = true
	}
	same := slices.EqualFunc(b.Items, m.Items, func(n NewItem, it *Item) bool { return n == it.NewItem })
	return first(refuseIf(len(b.Items) == 0, ErrEmpty), refuseIf(same, ErrNoChange))
}

func (b AgendaPlanned) apply(m *Meeting, e Event) {
	was := m.Items
	m.Items = nil
	for _, n := range b.Items {
		ItemInserted{NewItem: n, Planned: true}.apply(m, e)
		if old := find(was, n.ID); old != nil {
			it := m.Items[len(m.Items)-1]
			it.Note, it.Noted = old.Note, old.Noted
		}
	}
}
