package meeting

import (
	"slices"
	"testing"
)

func init() {
	goldenRecords["every-open-agenda"] = func(r *harness) {
		r.openEmpty()
		r.do(ItemChanged{NewItem{ID: "i1", Name: "Quỹ của tổ", Type: Other}})
		r.do(ItemInserted{ID: "i2", Name: "Điểm danh", Type: Other, Before: "i1"})
		r.do(EventToMarkEnteredAfterMeeting(r.m.Info), Closed{Draft: true})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return AgendaLeftOpen{Item: "open"} })
	outcomeTable = append(outcomeTable, "agenda-left-open/1 PlanFixed")
	randomBodies["agenda-left-open/1"] = func(generator) Body { return AgendaLeftOpen{Item: "open"} }

	asTyped := AgendaLeftOpen{Item: "open", AsTyped: true}
	goldenRecords["every-page-as-typed"] = func(r *harness) {
		r.now = plannedStart
		r.do(Created{Setup{Info: defaultSetup().Info}}, asTyped, ItemBegun{"open"}, Closed{Draft: true})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return asTyped })
	outcomeTable = append(outcomeTable, "agenda-left-open/2 PlanFixed")
	randomBodies["agenda-left-open/2"] = func(generator) Body { return asTyped }
}

// openEmpty creates and opens a meeting of persons with no members and no agenda.
// Its untitled item is i1.
func (r *harness) openEmpty() *harness {
	info := defaultSetup().Info
	info.Settings.Persons, r.now = true, plannedStart
	r.do(NewMeetingEvents(Setup{Info: info}, ConciseMinutes, AgendaLeftOpen{Item: "i1"})...)
	r.do(ItemBegun{"i1"})
	return r
}

func (r *harness) wantHeadings(want ...string) {
	r.t.Helper()
	var got []string
	for _, it := range r.m.Items {
		got = append(got, it.Heading())
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("the agenda is %q, want %q", got, want)
	}
}

func TestAgendaLeftOpen_NumbersItemsAsTheyStand(t *testing.T) {
	r := newHarness(t).openEmpty()
	r.wantRefusal(Undone{r.m.Head().Seq}, ErrNothingToUndo)
	r.do(ItemInserted{ID: "b", Name: "B", Type: Other})
	r.wantHeadings("Nội dung họp", "1. B")
	r.do(ItemChanged{NewItem{ID: "i1", Name: "A", Type: Other}}, ItemBegun{"b"})
	r.do(ItemInserted{ID: "c", Name: "C", Type: Other, Before: "b"}, ItemMoved{"b", "i1"})
	r.wantHeadings("1. B", "2. A", "3. C")
	if it := r.m.Item("c"); it.Inserted || !r.m.ItemFirstStartTime(r.m.Item("b")).IsZero() {
		t.Errorf("an item counts as added, or as taken in another order: %+v", it)
	}
}

func TestNextMeeting_OffersHeadingsOfOpenAgenda(t *testing.T) {
	r := newHarness(t).openEmpty()
	r.do(ItemInserted{ID: "b", Name: "Quỹ", Type: Other}, ItemBegun{"b"}, Closed{Draft: true})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	if items := bodies[0].(Created).Items; len(items) != 2 || items[0].Type != LastTime || items[1].Name != "Quỹ" {
		t.Errorf("the next agenda is %+v", items)
	}
}
