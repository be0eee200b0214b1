package meeting

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting/entrykey"
)

// newWriteUp returns a harness whose meeting is written up a week after its day.
// One member was marked before that.
func newWriteUp(t testingT) *harness {
	r := newHarness(t)
	startWriteUp(r)
	return r
}

func startWriteUp(r *harness) {
	r.now = r.now.AddDate(0, 0, 7)
	r.do(Created{defaultSetup()}, UnitsMarked{[]ID{"u5"}, Excused})
	r.do(EventToMarkEnteredAfterMeeting(r.m.Info))
}

// giveTime gives a time to the latest event.
func (r *harness) giveTime(day int, clock string) {
	r.t.Helper()
	r.do(EventTimeEntered{r.m.Head().Seq, day, clock})
}

func recordWriteUp(r *harness) {
	startWriteUp(r)
	r.do(ItemBegun{"i1"})
	r.giveTime(0, "19:30")
	r.do(UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i2"})
	r.giveTime(0, "19:45")
	r.do(EventTimeEntered{Seq: r.m.Head().Seq - 1}, Closed{Draft: true})
	r.giveTime(1, "00:15")
}

func wantMoment(t *testing.T, got Moment, want time.Time, known bool) {
	t.Helper()
	if !got.Time.Equal(want) || got.TimeKnown != known {
		t.Errorf("the moment is %+v, want %v (known: %t)", got, want, known)
	}
}

func TestWhen_KnowsOnlyGivenTimes(t *testing.T) {
	t.Parallel()
	r := newHarness(t)
	recordWriteUp(r)
	r.do(MinutesSigned{})
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.Began()), clock(19, 30), true)
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.Item("i2").Spans[0].From), clock(0, 0), false)
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.ClosedAt), clock(24, 15), true)
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.Signing), clock(24, 0), false)
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.Info.Start), clock(0, 0), false)
	wantMoment(t, r.m.DayAndTimeToDisplay(r.now), clock(0, 0), false)
	if at := r.m.Head().At; !at.Equal(r.now.Add(-time.Minute)) {
		t.Errorf("the last event says that it was entered at %v", at)
	}
	r.checkConsistent()
}

func TestWhen_FollowsCorrectedDate(t *testing.T) {
	t.Parallel()
	r := newWriteUp(t)
	r.do(ItemBegun{"i1"})
	r.giveTime(0, "19:30")
	info := r.m.Info
	info.Start = info.Start.AddDate(0, -1, 0)
	r.do(InfoChanged{Info: info}, Closed{})
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.Began()), clock(19, 30).AddDate(0, -1, 0), true)
	wantMoment(t, r.m.DayAndTimeToDisplay(r.m.ClosedAt), clock(0, 0).AddDate(0, -1, 0), false)
}

func TestWrittenUp_PutsEarlierEventsFirst(t *testing.T) {
	t.Parallel()
	r := newWriteUp(t)
	r.undo()
	if at := r.m.Unit("u5").Moves[0].At; r.m.IsEnteredAfterMeeting() || !at.Equal(r.events[1].At) {
		t.Fatalf("after undo, the apology is dated %v", at)
	}
	r.redo()
	r.do(ItemBegun{"i1"}, UnitsMarked{[]ID{"u5"}, Present}, ItemBegun{"i2"}, UnitsMarked{[]ID{"u1"}, Present})
	if r.m.Late(r.m.Unit("u5")) || !r.m.Late(r.m.Unit("u1")) {
		t.Error("only the member who was marked after the roll call is late")
	}
	r.checkConsistent()
}

func TestWrittenUp_Refusals(t *testing.T) {
	t.Parallel()
	early := newHarness(t)
	early.now = early.now.AddDate(0, 0, -1)
	early.do(Created{defaultSetup()})
	early.wantRefusal(EventToMarkEnteredAfterMeeting(early.m.Info), ErrNotYetHeld)

	r := newWriteUp(t)
	r.wantRefusal(EventToMarkEnteredAfterMeeting(r.m.Info), ErrWrittenUp)
	r.do(ItemBegun{"i1"}, UnitsMarked{[]ID{"u1"}, Present})
	r.giveTime(0, "19:30")
	r.do(ItemBegun{"i2"})
	r.wantRefusal(EventTimeEntered{Seq: 4, Time: "19:31"}, ErrTimeOrder)
	r.wantRefusal(EventTimeEntered{Seq: 7, Time: "19:29"}, ErrTimeOrder)
	r.wantRefusal(EventTimeEntered{4, -1, "19:00"}, ErrTimeOrder)
	r.wantRefusal(EventTimeEntered{Seq: 7, Time: "7:45 pm"}, ErrRange)
	r.wantRefusal(EventTimeEntered{Seq: 7}, ErrNoChange)
	r.wantRefusal(EventTimeEntered{Seq: 8, Time: "20:00"}, ErrUnknown)
	r.wantRefusal(Retimed{4, clock(0, 0)}, ErrWrittenUp)
	r.wantRefusal(UndoneAlone{3}, ErrFollowed)
	r.wantRefusal(UndoneAlone{5}, ErrFollowed)
}

func TestWhenCorrected_DatesOnlyLaterCorrections(t *testing.T) {
	t.Parallel()
	r := newWriteUp(t)
	correction := FormallyCorrected{FormalCorrection{Text: "Sửa tên", Reason: "Ghi nhầm tên", By: "An"}}
	r.do(ItemBegun{"i1"}, correction, Closed{Draft: true}, correction)
	r.giveTime(0, "21:00")
	r.do(MinutesSigned{}, correction)
	wantMoment(t, r.m.TimeOfCorrection(r.m.FormalCorrections[0]), clock(0, 0), false)
	wantMoment(t, r.m.TimeOfCorrection(r.m.FormalCorrections[1]), clock(21, 0), true)
	wantMoment(t, r.m.TimeOfCorrection(r.m.FormalCorrections[2]), r.m.Head().At, true)
	day := r.m.Head().At.In(r.m.Info.Locale.Zone()).Format("ngày 02 tháng 01 năm 2006 (sau khi")
	if minutes := DumpPapers(r.m)["minutes"]; !strings.Contains(strings.ReplaceAll(minutes, "\u00a0", " "), day) {
		t.Errorf("the minutes lack %q: %s", day, minutes)
	}
	r.checkConsistent()
}

func init() {
	goldenRecords["every-page-detail"] = func(r *harness) {
		r.openPage()
		r.do(MinutesEdited{
			Entries:  []EntryEdit{{entrykey.Signatures, EntryWording{Omit: true}}},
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
	info.Settings.Persons, r.now = true, plannedStart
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
	began, closed := r.m.DayAndTimeToDisplay(r.m.Began()), r.m.DayAndTimeToDisplay(r.m.ClosedAt)
	if !began.Time.Equal(opened.Add(-48*time.Hour)) || closed.TimeKnown || closed.Time.Day() != began.Time.Day() {
		t.Errorf("the meeting ran from %v to %v", began, closed)
	}
	r.do(MinutesSigned{})
	r.wantRefusal(r.startMovedBy(-24*time.Hour), ErrMeetingClosed)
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
