package minutes

import (
	"slices"
	"time"

	"thuky/meeting"
)

// Business is printed in the order in which it happened.

// nominationTime returns when an agenda item took up the nominations for e. It returns
// the zero time if they belong at the start of the item.
func (w *writer) nominationTime(e *meeting.Election, item meeting.ID) time.Time {
	first := slices.IndexFunc(e.ListChanges, func(c meeting.ListChange) bool { return c.Item == item })
	if first < 0 {
		return time.Time{}
	}
	return e.ListChanges[first].At
}

// electionTime returns the time by which the election or award r is sorted: when it opened,
// or just after the last motion that was put and decided while it was open.
func (w *writer) electionTime(r *meeting.Round) time.Time {
	at := r.Opened
	for _, x := range w.M.Rounds {
		isDuring := x.Opened.After(r.Opened) && (r.State == meeting.Open || x.Ended.Before(r.Ended))
		if x.IsMotion() && isDuring && x.Ended.After(at) {
			at = x.Ended.Add(time.Nanosecond)
		}
	}
	return at
}

// itemAt returns the agenda item that was last begun or resumed by the given time, or nil
// if there is none.
func (w *writer) itemAt(at time.Time) (item *meeting.Item) {
	var latest time.Time
	for _, it := range w.M.Items {
		for _, s := range it.Spans {
			if !s.From.After(at) && !s.From.Before(latest) {
				item, latest = it, s.From
			}
		}
	}
	return item
}
