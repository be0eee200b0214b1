package meeting

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func init() {
	timed := ProgrammeSet{Items: []ItemSlot{{"i2", Slot{At: "14:10", Lines: []string{"- Quý một"}}}}}
	goldenRecords["every-programme"] = func(r *harness) {
		r.do(Created{defaultSetup()}, timed)
		r.do(ProgrammeSet{[]ItemSlot{{"i1", Slot{At: "13:30", ProgrammeOnly: true}}}, true})
		r.do(ItemBegun{"i2"}, Closed{})
	}
	goldenRecords["every-open-ended-item"] = func(r *harness) {
		setup := defaultSetup()
		setup.Items[1].Minutes = 0
		r.do(Created{setup}, ProgrammeSet{Items: []ItemSlot{{"i2", Slot{OpenEnded: true}}}})
		r.do(ItemBegun{"i1"}, Closed{})
	}
	goldenRecords["every-day"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ProgrammeSet{Items: []ItemSlot{{"i3", Slot{At: "07:30", Day: 1}}}})
		r.do(ItemBegun{"i1"}, Closed{})
	}
	goldenRecords["every-consent-item"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ProgrammeSet{Items: []ItemSlot{{"i3", Slot{WithParent: true}}}})
		r.do(ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return timed })
	outcomeTable = append(outcomeTable, "programme-set/1 + + finishing")
	randomBodies["programme-set/1"] = func(d generator) Body {
		slot := Slot{At: ClockTimeAt(d.upTo(23), d.upTo(59)), Lines: []string{d.text()}, ProgrammeOnly: d.upTo(3) == 0}
		return ProgrammeSet{Items: []ItemSlot{{d.item(), slot}}}
	}
}

// newHarnessWithProgramme returns a meeting that starts at 14:00. Each row is an item's name,
// clock time and minutes, such as "A 14:00 10". A name in brackets is in the programme only.
// A name with a question mark is open-ended.
func newHarnessWithProgramme(t *testing.T, rows ...string) *harness {
	setup, slots := defaultSetup(), ProgrammeSet{}
	setup.Info.Start, setup.Items = ClockTime("14:00").On(setup.Info), nil
	for _, row := range rows {
		n, slot := NewItem{Type: Other}, Slot{ProgrammeOnly: strings.HasPrefix(row, "(")}
		if _, err := fmt.Sscan(row, &n.Name, &slot.At, &n.Minutes); err != nil {
			t.Fatal(err)
		}
		slot.OpenEnded = strings.HasSuffix(n.Name, "?")
		n.ID, slot.At = ID(strings.Trim(n.Name, "()?")), ClockTime(strings.Trim(string(slot.At), "-"))
		setup.Items, slots.Items = append(setup.Items, n), append(slots.Items, ItemSlot{n.ID, slot})
	}
	r := newHarness(t)
	r.do(Created{setup})
	r.tryNow(slots)
	return r
}

func TestTimetable_HasOnlyTimesThatFollowFromHers(t *testing.T) {
	for want, rows := range map[string][]string{
		"13:30 14:00 - 15:10 15:30": {"(tea) 13:30 30", "a 14:00 10", "b - 10", "c 15:10 20"},
		"14:00 15:00 -":             {"a 14:00 60", "b 15:00 0"},
		"- - -":                     {"a - 0", "b - 0"},
		"14:00 14:10 - -":           {"a - 10", "b? - 0", "c - 5"},
		"14:00 14:10 14:10 14:15":   {"a - 10", "b - 0", "c - 5"},
		"14:00 - - -":               {"a - 0", "b - 10", "c - 0"},
		"- 14:00 14:10 14:15":       {"(tea) - 30", "a - 10", "b - 5"},
	} {
		m := newHarnessWithProgramme(t, rows...).m
		planned, end := m.Timetable()
		var got []string
		for _, s := range append(planned, Span{From: end}) {
			clock := "-"
			if !s.From.IsZero() {
				clock = s.From.In(m.Info.Locale.Zone()).Format(clockTimeLayout)
			}
			got = append(got, clock)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q gives %q, want %s", rows, got, want)
		}
	}
}

func TestTimetable_EndsAtStoredOpenEndedItem(t *testing.T) {
	var events []Event
	for _, line := range goldenLines(t, "every-open-ended-item") {
		e, err := DecodeEvent(line)
		if err != nil {
			t.Fatal(err)
		}
		events = append(events, e)
	}
	m, err := Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	if planned, _ := m.Timetable(); planned[1].From.IsZero() || !planned[2].From.IsZero() {
		t.Errorf("the times are %v", planned)
	}
}

func TestTimetable_IgnoresDurationsOfStandardTypes(t *testing.T) {
	isTimed := func(kind Template) bool {
		last, r := 0, newHarness(t)
		setup := kind.Setup(2020, plannedStart, func() ID { last++; return ID(fmt.Sprint("t", last)) })
		r.do(Created{setup}, kind.Defaults())
		planned, _ := r.m.Timetable()
		return !planned[0].From.IsZero()
	}
	for _, l := range []Language{Vietnam, Britain, America} {
		for _, kind := range TemplatesOf(l, nil) {
			for _, organisation := range []string{"", "Khối thi đua Mây", "Trường Mây", "Kite Council"} {
				if len(kind.Items) > 0 && isTimed(kind.For(organisation)) {
					t.Errorf("%s %s for %q has times", l, kind.Key, organisation)
				}
			}
		}
	}
	longer, renamed := Templates()[0], Templates()[0]
	longer.Items[1].Minutes++
	renamed.Items[1].Name = "Văn nghệ"
	if !isTimed(longer) || !isTimed(renamed) {
		t.Error("an organisation's own type has no times")
	}
}

func TestProgrammeOnly_NeverOpensOrHoldsUpMeeting(t *testing.T) {
	r := newHarnessWithProgramme(t, "(tea) 13:30 30", "a 14:00 10", "(break) 14:10 5", "b 14:15 5", "(lunch) - 0")
	r.wantRefusal(ItemBegun{"tea"}, ErrProgrammeOnly)
	if length := r.m.PlannedEnd().Sub(r.m.Info.Start); length != 20*time.Minute {
		t.Errorf("the meeting is planned to last %v", length)
	}
	var taken []ID
	for it := r.m.NextItem(); it != nil; it = r.m.NextItem() {
		taken = append(taken, it.ID)
		r.do(ItemBegun{it.ID})
	}
	if !slices.Equal(taken, []ID{"a", "break", "b"}) {
		t.Errorf("the items came as %v", taken)
	}
}

func TestMinutesNumbers_LeaveNoGapUnlessBreakHasContent(t *testing.T) {
	r := newHarnessWithProgramme(t, "(tea) - 0", "a - 0", "(break) - 0", "b - 0", "c - 0")
	r.do(r.m.IndentItem(r.m.Item("c")))
	wantNumber := func(want string) {
		t.Helper()
		var omitted []ID
		for _, it := range filter(r.m.Items, r.m.IsOnlyInProgramme) {
			omitted = append(omitted, it.ID)
		}
		if got := r.m.WithoutNumbersOf(omitted).Item("c").ShownNumber(); got != want {
			t.Errorf("the number is %s, want %s", got, want)
		}
	}
	wantNumber("2.1")
	r.do(ItemNoted{"break", "Chụp ảnh chung."})
	wantNumber("3.1")
}

func TestClockTimes_AreComparedWithStartAndEarlierItems(t *testing.T) {
	for want, rows := range map[ID][]string{
		"":  {"(tea) 13:30 0", "a 14:00 0", "b - 0", "c 14:00 0"},
		"a": {"a 13:00 0"},
		"b": {"a 15:00 0", "b 14:30 0"},
	} {
		got := newHarnessWithProgramme(t, rows...).m.FirstItemOutOfTime()
		if (got == nil) != (want == "") || (got != nil && got.ID != want) {
			t.Errorf("%q gives %v, want %q", rows, got, want)
		}
	}
}

func TestProgrammeSet_RefusesMalformedTimes(t *testing.T) {
	r := newHarnessWithProgramme(t, "a - 0")
	for _, at := range []ClockTime{"24:00", "9:00", "14h00"} {
		r.wantRefusal(ProgrammeSet{Items: []ItemSlot{{"a", Slot{At: at}}}}, ErrRange)
	}
}

func TestProgrammeSet_ReachesNextMeetingWithoutConfidentialLines(t *testing.T) {
	r := newHarnessWithProgramme(t, "(tea) 13:30 30", "a 14:00 10")
	r.do(ProgrammeSet{Items: []ItemSlot{{"a", Slot{At: "14:00", Lines: []string{"Kỷ luật"}}}}},
		ConfidentialitySet{Item: "a", Confidential: true}, ItemBegun{"a"}, Closed{})
	last := 0
	bodies, err := nextMeeting(r.m, func() ID { last++; return ID(fmt.Sprint("next", last)) })
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	got := []Slot{next.m.Items[0].Slot, next.m.Items[1].Slot}
	if !slices.EqualFunc(got, []Slot{{At: "13:30", ProgrammeOnly: true}, {At: "14:00"}}, Slot.Equal) {
		t.Errorf("the next meeting has %+v", got)
	}
}

func TestGuestsFor_TellsOfficesApartByAccents(t *testing.T) {
	r := newHarnessWithProgramme(t, "a - 0")
	r.do(GuestAdded{ID: "deputy", Person: Person{Name: "Lê Văn Na", Office: "Thứ trưởng"}})
	for who, want := range map[string]bool{"Thứ trưởng": true, "thu truong": true, "Thủ trưởng các đơn vị": false} {
		if got := r.m.GuestsFor(&Item{Who: who}) != nil; got != want {
			t.Errorf("%q names the guest: %v", who, got)
		}
	}
}

func TestExpectedPresenter_IsOnlyThePersonNamed(t *testing.T) {
	r := newHarnessWithProgramme(t, "a - 0")
	r.do(GuestAdded{ID: "na", Person: Person{Name: "Văn Na", Office: "Thứ trưởng"}},
		GuestAdded{ID: "mit", Person: Person{Name: "Tạ Mít"}})
	for who, want := range map[string]bool{
		"Đ/c Văn Na, Trưởng đoàn": true, "Thứ trưởng Văn Na": true, "Đ/c Thứ trưởng Văn Na": true,
		"Đ/c Lê Văn Na": false, "Đ/c Lê Ổi và đ/c Văn Na": false, "Văn Na, Tạ Mít": false,
	} {
		if p, known := r.m.ExpectedPresenter(&Item{Who: who}); known != want {
			t.Errorf("%q gives %v, known: %v", who, p, known)
		}
	}
}
