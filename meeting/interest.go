package meeting

import "time"

// InterestDeclared records that a member has an interest in an item, and takes no part in it: for that item it is neither among the
// members nor among those present. Declared again, it is set right; or it is over, where the item goes on to other business.
type InterestDeclared struct {
	Unit   ID     `json:"unit"`
	Item   ID     `json:"item"`
	Leaves bool   `json:"leaves,omitempty"` // the room, for that item; else it stays without a vote
	Nature string `json:"nature,omitempty"` // of the interest
	Over   bool   `json:"over,omitempty"`   // the member takes part again
}

// Interest is one that was declared.
type Interest struct {
	InterestDeclared
	At    time.Time
	Until time.Time // zero where it holds to the end of its item
}

var _ = register[InterestDeclared]()

// Kind is the body's name in the record.
func (InterestDeclared) Kind() string { return "interest-declared/1" }

func (b InterestDeclared) check(m *Meeting, at time.Time) error {
	if err := first(m.running(at), b.fits(m)); err != nil {
		return err
	}
	u, it := m.Unit(b.Unit), m.Item(b.Item)
	if was := m.Interest(b.Item, b.Unit); was != nil || b.Over {
		return refuseIf(was == nil || was.InterestDeclared == b, ErrNoChange)
	}
	for _, r := range m.OpenRounds() {
		voted := r.Vote(b.Unit) != nil || r.Method != RollCallVote && r.Counted()
		err := first(refuseIf(voted && r.served()[b.Unit], ErrHasVoted, u.Name), whyNot(m.findPile(r.ID)))
		if r.Item == b.Item && err != nil {
			return err
		}
	}
	return first(refuseIf(u.Status != Present, ErrUnitAway, u.Name), refuseIf(!m.Ahead(it), ErrItemDone))
}

// fits refuses one before the meeting too, when its member or its item could still be removed.
func (b InterestDeclared) fits(m *Meeting) error {
	return first(
		refuseIf(m.Phase() == Planned, ErrNotHeld),
		whyNot(m.findUnit(b.Unit)),
		whyNot(require(m.Items, b.Item)),
		refuseIf(b.Over && m.Interest(b.Item, b.Unit) == nil, ErrNoChange),
	)
}

func (b InterestDeclared) apply(m *Meeting, e Event) {
	switch was := m.Interest(b.Item, b.Unit); {
	case b.Over:
		was.Until = e.Occurred
		m.follow()
		return
	case was != nil:
		was.InterestDeclared = b
		return
	}
	m.Interests = append(m.Interests, &Interest{InterestDeclared: b, At: e.Occurred})
	for _, r := range m.OpenRounds() {
		if r.Item == b.Item && r.Follows && r.Method.Secret() && r.certain() {
			r.takePaper(m, b.Unit)
		}
	}
	m.follow()
}

// takePaper takes a member out of a ballot whose papers are issued. One paper less is out, unless it had taken none.
func (r *Round) takePaper(m *Meeting, unit ID) {
	votes, had := r.inRoom(), r.served()[unit] && *r.Issued >= r.Voters()
	delete(votes, unit)
	r.Interested = append(r.Interested, unit)
	if r.admit(m, votes); had {
		r.Issued = new(*r.Issued - 1)
	}
}

// Ahead reports whether something can still be voted on under an item: it is before the meeting, or to come.
func (m *Meeting) Ahead(it *Item) bool { return it.ID == m.business() || it.State() == ItemPending }

// Interest is the one that a member has declared in an item and that is not over, or nil.
func (m *Meeting) Interest(item, unit ID) *Interest {
	return which(m.Interests, func(i *Interest) bool { return i.Item == item && i.Unit == unit && i.Until.IsZero() })
}

// Interested are the members who take no part in what is before the meeting now. An interest ends with its item; a vote that is
// opened before the next one begins is minuted under it, though, and so is held without them.
func (m *Meeting) Interested() []ID {
	if len(m.Interests) == 0 || m.RunningItem() == nil && len(m.OpenRounds()) == 0 {
		return nil
	}
	return m.interestedIn(m.business())
}

func (m *Meeting) interestedIn(item ID) (units []ID) {
	for _, i := range m.Interests {
		if i.Item == item && i.Until.IsZero() && m.Unit(i.Unit).Resigned == nil {
			units = append(units, i.Unit)
		}
	}
	return units
}
