package meeting

import (
	"slices"
	"strconv"
	"strings"
	"time"
)

// ItemBegun begins an item, or begins it again; whichever runs is over. The first one opens the meeting.
type ItemBegun struct {
	Item ID `json:"item"`
}

// ItemFinished ends the running item.
type ItemFinished struct {
	Item ID `json:"item"`
}

// ItemSkipped passes over an item that has not begun.
type ItemSkipped struct {
	Item   ID     `json:"item"`
	Reason string `json:"reason"`
}

// ItemMoved puts an item before another, or last.
type ItemMoved struct {
	Item   ID `json:"item"`
	Before ID `json:"before"`
}

// ItemRemoved takes an item off the agenda before the meeting; in it an item is skipped.
type ItemRemoved struct {
	Item ID `json:"item"`
}

// ItemInserted adds an item before another, or last.
type ItemInserted struct {
	NewItem
	Before  ID   `json:"before"`
	Planned bool `json:"planned"` // before the meeting: part of the plan
}

// ItemChanged gives an item another name, person in charge, length or part.
type ItemChanged struct {
	NewItem
}

// ItemNoted replaces what the minutes say of an item.
type ItemNoted struct {
	Item ID     `json:"item"`
	Note string `json:"note"`
}

var _, _, _, _, _, _, _, _ = register[ItemBegun](), register[ItemFinished](), register[ItemSkipped](), register[ItemMoved](),
	register[ItemRemoved](), register[ItemInserted](), register[ItemChanged](), register[ItemNoted]()

// Kind is the body's name in the record.
func (ItemBegun) Kind() string { return "item-begun/1" }

func (b ItemBegun) check(m *Meeting, at time.Time) error {
	it, err := require(m.Items, b.Item)
	if err != nil {
		return err
	}
	if it.State() == ItemRunning {
		return refuse(ErrItemRunning, it.Name)
	}
	return notBefore(at, m.agendaUntil())
}

func (b ItemBegun) apply(m *Meeting, e Event) {
	if now := m.RunningItem(); now != nil {
		now.Spans[len(now.Spans)-1].To = e.Occurred
	}
	it := m.Item(b.Item)
	it.Skipped, it.Reason = false, ""
	it.Spans = append(it.Spans, Span{From: e.Occurred})
}

// Kind is the body's name in the record.
func (ItemFinished) Kind() string { return "item-finished/1" }

func (b ItemFinished) check(m *Meeting, at time.Time) error {
	it, err := require(m.Items, b.Item)
	if err != nil {
		return err
	}
	if it.State() != ItemRunning {
		return refuse(ErrItemIdle, it.Name)
	}
	return notBefore(at, latest(it.Spans))
}

func (b ItemFinished) apply(m *Meeting, e Event) {
	it := m.Item(b.Item)
	it.Spans[len(it.Spans)-1].To = e.Occurred
}

// Kind is the body's name in the record.
func (ItemSkipped) Kind() string { return "item-skipped/1" }

func (b ItemSkipped) check(m *Meeting, _ time.Time) error {
	it, err := require(m.Items, b.Item)
	if err != nil {
		return err
	}
	switch it.State() {
	case ItemRunning:
		return refuse(ErrItemRunning, it.Name)
	case ItemDone:
		return refuse(ErrItemDone, it.Name)
	case ItemSkippedOver:
		return refuse(ErrStatusTwice, it.Name)
	}
	return nil
}

func (b ItemSkipped) apply(m *Meeting, _ Event) {
	it := m.Item(b.Item)
	it.Skipped, it.Reason = true, b.Reason
}

// Kind is the body's name in the record.
func (ItemMoved) Kind() string { return "item-moved/1" }

func (b ItemMoved) check(m *Meeting, _ time.Time) error {
	return checkMove(m.Items, b.Item, b.Before)
}

func (b ItemMoved) apply(m *Meeting, _ Event) {
	m.Items = move(m.Items, b.Item, b.Before)
	m.numberItems()
}

// numberItems numbers the agenda until the meeting begins. From then on every item keeps its number, and one that is inserted has that of
// the item before it, with a letter.
func (m *Meeting) numberItems() {
	if m.Phase() == Planned {
		for i, it := range m.Items {
			it.Number = strconv.Itoa(i + 1)
		}
		return
	}
	after := "0"
	for _, it := range m.Items {
		if it.Number == "" {
			it.Number = m.lettered(after)
		}
		after = strings.TrimRight(it.Number, letters)
	}
}

const letters = "abcdefghijklmnopqrstuvwxyz"

// lettered is the first number with a letter that no item has: "4a", "4b", and behind "4z" "4za".
func (m *Meeting) lettered(number string) string {
	for _, letter := range letters {
		n := number + string(letter)
		if !slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Number == n }) {
			return n
		}
	}
	return m.lettered(number + "z")
}

// Kind is the body's name in the record.
func (ItemRemoved) Kind() string { return "item-removed/1" }

func (b ItemRemoved) check(m *Meeting, _ time.Time) error {
	return first(whyNot(require(m.Items, b.Item)), refuseIf(m.Phase() != Planned, ErrPlanFixed))
}

func (b ItemRemoved) apply(m *Meeting, _ Event) {
	m.Items = remove(m.Items, b.Item)
	m.numberItems()
}

// Kind is the body's name in the record.
func (b ItemInserted) Kind() string { return withParts("item-inserted/1", b.NewItem) }

func (b ItemInserted) check(m *Meeting, _ time.Time) error {
	return first(whyNot(position(m.Items, b.Before)), m.fresh(b.ID), b.NewItem.check(), refuseIf(b.Planned && m.Phase() != Planned, ErrPlanFixed))
}

func (b ItemInserted) apply(m *Meeting, _ Event) {
	it := &Item{NewItem: b.NewItem, Inserted: !b.Planned}
	if b.Planned {
		it.plan = b.Minutes
	}
	m.Items = insert(m.Items, it, b.Before)
	m.numberItems()
}

func (n NewItem) check() error {
	return first(
		notBlank(n.Name),
		refuseIf(n.Minutes < 0 || n.Minutes > MaxMinutes, ErrRange, n.Minutes),
		oneOf(n.Part, Parts()...),
	)
}

// Kind is the body's name in the record.
func (b ItemChanged) Kind() string { return withParts("item-changed/1", b.NewItem) }

func (b ItemChanged) check(m *Meeting, _ time.Time) error {
	it, err := require(m.Items, b.ID)
	if err != nil {
		return err
	}
	return first(b.NewItem.check(), refuseIf(it.NewItem == b.NewItem, ErrNoChange))
}

func (b ItemChanged) apply(m *Meeting, _ Event) {
	it := m.Item(b.ID)
	it.NewItem = b.NewItem
	if !it.Inserted && m.Phase() == Planned {
		it.plan = b.Minutes
	}
}

// Kind is the body's name in the record.
func (ItemNoted) Kind() string { return "item-noted/1" }

func (b ItemNoted) check(m *Meeting, _ time.Time) error {
	it, err := require(m.Items, b.Item)
	if err != nil {
		return err
	}
	return refuseIf(it.Note == b.Note, ErrNoChange)
}

func (b ItemNoted) apply(m *Meeting, e Event) {
	it := m.Item(b.Item)
	if it.Note == "" {
		it.Noted = e.Occurred
	}
	it.Note = b.Note
}
