package meeting

import (
	"testing"
	"time"
)

func init() {
	goldenRecords["every-page-detail"] = func(r *harness) {
		r.openPage()
		r.do(MinutesEdited{
			Entries:  []EntryEdit{{SignaturesKey, EntryWording{Omit: true}}},
			Headings: []HeadingEdit{{Item: "i1", Name: "Quỹ", Label: "24/117", Relabels: true}},
			Details: []DetailLine{
				{Key: PlaceDetail.Key("a"), Value: "Phòng 2"},
				{Key: DateDetail.Key("b"), Value: "2020-12-17"},
				{Key: PresentDetail.Key("c"), Count: TypedCount{Present: 4, Members: 5}},
			},
		}, Closed{Draft: true})
		r.do(r.startMovedBy(-25 * time.Hour))
	}
}

// openPage is like openEmpty for a page that prints as typed.
func (r *harness) openPage() *harness {
	info := defaultSetup().Info
	info.Form.Persons, r.now = true, plannedStart
	r.do(NewMeetingEvents(Setup{Info: info}, ConciseMinutes, AgendaLeftOpen{Item: "i1", AsTyped: true})...)
	r.do(ItemBegun{"i1"})
	return r
}

func (r *harness) startMovedBy(d time.Duration) InfoChanged {
	info := r.m.Info
	info.Start = info.Start.Add(d)
	return r.m.ChangeInfo(info)
}

func TestInfoChanged_RedatesStoredPageUntilSigning(t *testing.T) {
	r := newHarness(t).openEmpty()
	opened := plannedStart.Add(-time.Hour)
	r.do(Retimed{r.m.Head().Seq, opened}, Closed{Draft: true})
	r.do(r.startMovedBy(-48 * time.Hour))
	began, closed := r.m.DayAndTimeToDisplay(r.m.Began()), r.m.DayAndTimeToDisplay(r.m.Adjourned)
	if !began.Time.Equal(opened.Add(-48*time.Hour)) || closed.TimeKnown || closed.Time.Day() != began.Time.Day() {
		t.Errorf("the meeting ran from %v to %v", began, closed)
	}
	r.do(MinutesSigned{})
	r.wantRefusal(r.startMovedBy(-24*time.Hour), ErrAdjourned)
}

func TestPage_NeedsCountOnlyForRuleWithTotal(t *testing.T) {
	r, rule := newHarness(t).openPage(), MotionRule()
	motion := RoundOpened{ID: "r1", Question: "Mua máy in", Rule: &rule}
	r.wantRefusal(motion, ErrBaseUnknown)
	r.do(MinutesEdited{Details: []DetailLine{{Key: PresentDetail.Key("a"), Count: TypedCount{Present: 4}}}}, motion)
	if q := r.m.Quorum(); !q.Undecided || r.m.Rounds[0].Present != 4 {
		t.Errorf("%d may vote, and the quorum is %+v", r.m.Rounds[0].Present, q)
	}
}
