package meeting

import "time"

// A Disposal says what the meeting did with an agenda item that it did not finish.
type Disposal string

// The disposals of an item.
const (
	ItemNotTaken  Disposal = "not-taken"
	ItemPostponed Disposal = "postponed"
)

// ItemSetAside skips or postpones an agenda item, with the sub-items that have not ended.
// Unlike [ItemSkipped], it also applies to the running item, and the minutes name the item
// even if it came with the meeting type. Beginning the item takes it up again.
type ItemSetAside struct {
	Item     ID       `json:"item"`
	Disposal Disposal `json:"disposal"`
	Reason   string   `json:"reason"`
}

var _ = registerEvent[ItemSetAside]()

// Kind returns the name and version of the event in the record.
func (ItemSetAside) Kind() string { return "item-set-aside/1" }

func (b ItemSetAside) check(m *Meeting, at time.Time) error {
	if err := checkOneOf(b.Disposal, ItemNotTaken, ItemPostponed); err != nil {
		return err
	}
	if it := m.RunningItem(); it != nil && it.ID == b.Item {
		return ItemFinished{b.Item}.check(m, at)
	}
	return ItemSkipped{Item: b.Item}.check(m, at)
}

func (b ItemSetAside) apply(m *Meeting, e Event) {
	it := m.Item(b.Item)
	if it.State() == ItemRunning {
		ItemFinished{b.Item}.apply(m, e)
	}
	it.Reason, it.Disposal = b.Reason, b.Disposal
	for _, part := range m.ItemWithSubItems(it) {
		part.Skipped = part == it || part.State() != ItemDone
	}
}
