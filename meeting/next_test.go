package meeting

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/name"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

func TestAdvanceYears(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"", ""},
		{"Hội nghị tổng kết", "Hội nghị tổng kết"},
		{"Báo cáo tổng kết năm 2020, phương hướng năm 2021", "Báo cáo tổng kết năm 2021, phương hướng năm 2022"},
		{"Việc năm 2019 để lại; năm 2018 và 2022 thì không", "Việc năm 2020 để lại; năm 2018 và 2022 thì không"},
		{"NĂM 2020.", "NĂM 2021."},
		{"năm học 2020 - 2021", "năm học 2021 - 2022"},
		{"năm học 2019–2020", "năm học 2020–2021"},
		{"Season 2020/2021, accounts for 2019-20 and 2020/21", "Season 2021/2022, accounts for 2020-21 and 2021/22"},
		{
			"plan 2020-25; minutes of 3 March 2020, 3/12/2020, 2020-12-03",
			"plan 2020-25; minutes of 3 March 2021, 3/12/2021, 2021-12-03",
		},
		{"giai đoạn 2020 - 2025", "giai đoạn 2020 - 2025"},
		{"giai đoạn 2016-2020", "giai đoạn 2016-2020"},
		{"Nghị định 91/2020/NĐ-CP", "Nghị định 91/2020/NĐ-CP"},
		{"Quyết định số 05/2020", "Quyết định số 05/2020"},
		{"trước ngày 15/11/2021", "trước ngày 15/11/2022"},
		{"từ 18-12-2020", "từ 18-12-2021"},
		{"tháng 12/2020, Quý I/2021", "tháng 12/2021, Quý I/2022"},
		{"2020", "2021"},
		{"điểm 12020, 20201, 02020, A2020, 2020B", "điểm 12020, 20201, 02020, A2020, 2020B"},
		{"2020 2020", "2021 2021"},
	} {
		if got := advanceYears(c.text, 2020); got != c.want {
			t.Errorf("%q becomes %q, want %q", c.text, got, c.want)
		}
	}
	if got := advanceYears("Season 2007/08", 2007); got != "Season 2008/09" {
		t.Errorf("the next season is %q", got)
	}
	distinct := []string{"Cờ 2021", "Cờ 2022"}
	if got := advanceYearsInNames(slices.Clone(distinct), 2020); !slices.Equal(got, distinct) {
		t.Errorf("two names become one: %q", got)
	}
}

// sequentialIDs returns a function that generates the IDs w1, w2 and so on.
func sequentialIDs() func() ID {
	n := 0
	return func() ID { n++; return ID(fmt.Sprintf("w%d", n)) }
}

// setUpNextMeeting records the set-up of the meeting that follows last.
func setUpNextMeeting(t testingT, last *Meeting) *harness {
	t.Helper()
	bodies, err := nextMeeting(last, sequentialIDs())
	if err != nil {
		t.Fatalf("%v", err)
	}
	r := newHarness(t)
	r.do(bodies...)
	r.checkConsistent()
	return r
}

// newMeetingWithCarryOvers returns a running meeting that has some of
// everything that After carries over.
func newMeetingWithCarryOvers(t testingT) *harness {
	t.Helper()
	s := defaultSetup()
	s.Info.Title = "Hội nghị tổng kết năm 2020 và ký giao ước năm 2021"
	s.Info.Pledge, s.Info.Symbol = "Giao ước năm 2021.", "BB-CTĐ1"
	s.Items[1].Name = "Báo cáo năm 2020, phương hướng năm 2021"
	s.Elections[0].Name, s.Elections[0].Rule.Source = "Cờ thi đua Ngành năm 2020", "Quy chế năm 2020"
	s.Elections[1].Ceiling = Ceiling{tally.Fraction{Num: 1, Den: 5}, "Luật"}
	s.Officers = append(s.Officers, Officer{"o3", Secretary, Person{Name: "Thư ký A"}},
		Officer{"o4", Chair, Person{Name: "Phan Anh Tuấn"}},
		Officer{"o5", Chair, Person{Office: "Trưởng Cụm thi đua số 1 năm 2020"}},
		Officer{"o6", Chair, Person{Name: "Hồ E", Office: "Phó Trưởng Cụm"}})
	r := newHarness(t)
	r.do(Created{s}, CriteriaSet{Criteria: sampleCriteria()},
		ScoresEntered{Scores: []Score{{"u1", "c1", SelfScored, pointsPtr(1)}}})
	r.do(RosterImported{Units: []RosterUnit{{"u2", "Vụ Tổ chức cán bộ", Person{Name: "Lê D"}, "0912", "", ""}}},
		SubstituteNamed{"u2", Person{Name: "Hồ E"}, ""})
	r.do(PhrasesSet{phrase.Set{"votes.passed": "Hội nghị năm 2020 tán thành."}})
	r.do(Registered{Registrations: []NewRegistration{{"q1", "flag", "u1", ""}}},
		ClusterHeadsNamed{ClusterHeads{Head: Person{Name: "Bạch Quốc An"}}})
	r.do(FollowUpsCarried{[]CarriedFollowUp{
		{NewAction{ID: "f1", Text: "Cũ, còn"}, "Hội nghị năm 2019", false, true, "", Mentions{}},
		{NewAction{ID: "f2", Text: "Cũ, xong"}, "Hội nghị năm 2019", true, false, "", Mentions{}},
	}})
	r.do(ItemBegun{"i1"}, ItemNoted{"i1", "Ghi"},
		ItemInserted{NewItem{ID: "i9", Name: "Giải lao", Type: Other, Minutes: 15}, "i3", false})
	r.do(ItemChanged{NewItem{ID: "i3", Name: "Thảo luận", Type: Discussion, Minutes: 5}}, ItemSkipped{"i4", ""})
	r.do(ActionGiven{
		ID: "v1", By: "Thứ trưởng", Text: "Mới, xong", Owner: "Các đơn vị", Due: "2021-03-31",
	},
		ActionDone{"v1", true})
	r.do(ActionGiven{ID: "v2", Text: "Mới, còn"},
		PledgeGiven{NewAction{ID: "v3", Text: "Giao ước"}})
	r.do(HeadsAnnounced{
		Heads{
			ID:       "h1",
			Year:     2021,
			Head:     Person{"ông", "Phan Anh Tuấn", "Cục trưởng"},
			Deputies: []Person{{Name: "Lê D"}},
		},
	})
	return r
}

func TestNextMeeting_CarriesEverythingOver(t *testing.T) {
	last := newMeetingWithCarryOvers(t)
	last.do(Closed{})
	m := setUpNextMeeting(t, last.m).m
	textsOK := m.Info.Title == "Hội nghị tổng kết năm 2021 và ký giao ước năm 2022" &&
		m.Info.Pledge == "Giao ước năm 2022."
	datesOK := m.Info.Year == 2021 && m.Info.Start.Equal(plannedStart.AddDate(1, 0, -1))
	letterheadOK := m.Info.Symbol == "BB-CTĐ1" && slices.Equal(m.Info.Receiver, defaultSetup().Info.Receiver)
	if !textsOK || !datesOK || !letterheadOK {
		t.Errorf("%+v", m.Info)
	}
	u := m.Units[1]
	detailsKept := u.Name == "Vụ Tổ chức cán bộ" && u.Representative.Name == "Lê D" && u.Phone == "0912"
	attendanceCleared := u.Substitute.IsZero() && u.Status == Unmarked
	if len(m.Units) != 5 || !detailsKept || !attendanceCleared {
		t.Errorf("%+v", u)
	}
	var officers, items []string
	for _, o := range m.Officers {
		officers = append(officers, string(o.Role)+" "+o.Person.String())
	}
	const wantOfficers = "chair ông Phan Anh Tuấn, Cục trưởng; chair Hồ E, Phó Trưởng Cụm; secretary Thư ký A"
	if got, want := strings.Join(officers, "; "), wantOfficers; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	for _, it := range m.Items {
		items = append(items, fmt.Sprintf("%s (%s, %d)", it.Name, it.Type, it.Minutes))
	}
	const wantItems = "Điểm danh (roll-call, 10); Báo cáo năm 2021, phương hướng năm 2022 (report, 20); " +
		"Giải lao (chuyển từ lần họp trước) (other, 15); Thảo luận (discussion, 30); Bế mạc (closing, 5)"
	if got, want := strings.Join(items, "; "), wantItems; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	flag, state := m.Elections[0], m.Elections[1]
	flagOK := flag.Name == "Cờ thi đua Ngành năm 2021" && flag.Rule.Source == "Quy chế năm 2020" && flag.Rule.Quota == 2
	if !flagOK || state.From != flag.ID || state.Ceiling.Source != "Luật" {
		t.Errorf("%+v, %+v", flag, state)
	}
	if h := m.ClusterHeads; h == nil || h.Head.Name != "Phan Anh Tuấn" || len(h.Deputies) != 1 || m.Heads != nil {
		t.Errorf("%+v", h)
	}
	if m.Phrases["votes.passed"] != "Hội nghị năm 2020 tán thành." {
		t.Errorf("%v", m.Phrases)
	}
	if len(m.Criteria) != 3 || len(m.Ranking()) != 0 || len(m.Register) != 0 || m.Criteria[1].Max != 5_00 {
		t.Errorf("%v", m.Criteria)
	}
	var left []string
	for _, a := range m.FollowUps() {
		left = append(left, fmt.Sprintf("%s, %s, pledge %t, done %t", a.Text, a.Origin, a.Pledge, a.Done))
	}
	title := last.m.Info.Title
	want := []string{
		"Cũ, còn, Hội nghị năm 2019, pledge true, done false", "Mới, còn, " + title + ", pledge false, done false",
		"Giao ước, " + title + ", pledge true, done false", "Mới, xong, " + title + ", pledge false, done true",
	}
	if !slices.Equal(left, want) {
		t.Errorf("%q\nwant %q", left, want)
	}
}

func TestNextMeeting_MinimalMeetingAndErrors(t *testing.T) {
	r := newHarness(t)
	s := defaultSetup()
	s.Items = append(s.Items, NewItem{ID: "i9", Name: "Việc năm trước", Type: FollowUp})
	r.do(Created{s})
	r.do(ItemBegun{"i1"})
	bodies, err := nextMeeting(r.m, sequentialIDs())
	if err != nil || len(bodies) != 2 { // the set-up and the style of minutes
		t.Fatalf("%d bodies, %v", len(bodies), err)
	}
	m := setUpNextMeeting(t, r.m).m
	if len(m.Items) != 4 || m.ClusterHeads != nil || m.With(Chair)[0].Person.Name != "Bạch Quốc An" {
		t.Errorf("%+v", m)
	}
	r.do(ActionGiven{ID: "v1", Text: "Làm"})
	m = setUpNextMeeting(t, r.m).m
	it := m.Items[4]
	if it.Type != FollowUp || it.Name != "Việc năm trước" || m.FollowUps()[0].Origin != "Hội nghị tổng kết năm 2020" {
		t.Errorf("%+v, %+v", it, m.FollowUps()[0])
	}
	s.Info.Year = 9999
	r = newHarness(t)
	r.do(Created{s}, ItemBegun{"i1"})
	if _, err := nextMeeting(r.m, sequentialIDs()); !errors.Is(err, ErrRange) {
		t.Errorf("after the year 9999: %v", err)
	}
	if _, err := nextMeeting(newMeetingWithCarryOvers(t).m, func() ID { return "same" }); !errors.Is(err, ErrTaken) {
		t.Errorf("with a repeated ID: %v", err)
	}
}

func TestNextMeeting_RepresentativeOfElectedMemberChairs(t *testing.T) {
	s := defaultSetup()
	s.Elections = []NewElection{{ID: "head", Name: "Trưởng Cụm", Rule: newRule(Consensus, 1), Office: HeadOffice}}
	r := newHarness(t)
	r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i1"},
		Nominated{"head", NewNominee{ID: "n1", Unit: "u2"}})
	r.do(NominationsClosed{"head"}, RoundOpened{ID: "r1", Election: "head"}, ConsensusAsked{"r1", true})
	r.declare("r1")
	m := setUpNextMeeting(t, r.m).m
	chair := m.With(Chair)[0].Person
	if m.ClusterHeads.Head.Name != "Vụ Tổ chức cán bộ" || chair.Office != "Đại diện Vụ Tổ chức cán bộ" {
		t.Errorf("%+v, %+v", m.ClusterHeads, m.With(Chair))
	}
}

// TestNextMeeting_WorksForAnyMeeting checks that the next meeting can always be set
// up, with the same members and open actions, and no votes.
func TestNextMeeting_WorksForAnyMeeting(t *testing.T) {
	kinds := randomKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 30 {
			_, _ = d.tryRandomEvent(kinds)
		}
		last := d.r.m
		if last.Phase() == Planned {
			return
		}
		before := d.r.snapshot()
		next := setUpNextMeeting(t, last).m
		wantSameState(t, last, before)
		yearsLater := next.Info.Start.In(Zone).Year() - last.Info.Start.In(Zone).Year()
		leftOver := len(next.Rounds) + len(next.Decisions) + len(next.Speeches) + len(next.Register)
		if next.Phase() != Planned || next.Info.Year-last.Info.Year != yearsLater || leftOver > 0 {
			t.Fatalf("%s", dumpJSON(next))
		}
		for i, u := range filter(last.Units, func(u *Unit) bool { return u.Resigned == nil }) {
			if !name.Equal(next.Units[i].Name, u.Name) || next.Units[i].Phone != u.Phone {
				t.Fatalf("%+v follows %+v", next.Units[i], u)
			}
		}
		open := 0
		for _, f := range last.Public().FollowUps() {
			if !last.isDoneByNow(f) {
				open++
			}
		}
		for _, f := range next.FollowUps() {
			if !f.Done {
				open--
			}
		}
		if open != 0 {
			t.Fatalf("%d follow-ups are lost; %s", open, dumpJSON(next))
		}
	})
}

func TestNextMeeting_AddsEnglishTextToEnglishMeeting(t *testing.T) {
	s := EnglishTemplates()[0].Setup(2026, plannedStart, sequentialIDs())
	s.Info.Title, s.Info.Deputy = "Annual General Meeting", "Vice-President"
	s.Info.Head = "President"
	s.Items = slices.DeleteFunc(s.Items, func(n NewItem) bool { return n.Type == FollowUp })
	s.Officers = []Officer{
		{"o1", Chair, Person{Name: "Ann Lee", Office: "President"}},
		{"o2", Chair, Person{Name: "Bob Ray", Office: "Vice President"}},
	}
	r := newHarness(t)
	r.do(Created{s}, ItemBegun{s.Items[0].ID},
		ActionGiven{ID: "v1", Text: "Thank the hosts"})
	r.do(HeadsAnnounced{Heads{ID: "h1", Year: 2027, Head: Person{Name: "Tim Day"}}})
	m := setUpNextMeeting(t, r.m).m
	if m.Info.Locale != s.Info.Locale || m.FollowUps()[0].Origin != "Annual General Meeting 2026" {
		t.Errorf("%+v from %q", m.Info.Locale, m.FollowUps()[0].Origin)
	}
	next, err := Inheritance{Last: r.m}.Copy(CopyOptions{Actions: r.m.ActionsToCarry(r.newID), NewID: r.newID})
	if err != nil || next.ReviewItem != "Actions from the previous meeting" {
		t.Errorf("the item for reviewing actions is %q: %v", next.ReviewItem, err)
	}
	chairs := m.With(Chair)
	if len(chairs) != 2 || chairs[0].Person.Name != "Tim Day" || chairs[1].Person.Name != "Bob Ray" {
		t.Errorf("chaired by %+v", chairs)
	}
}

// TestNextMeeting_SchedulesByPeriod checks that the weekday and time are kept, and
// that the year advances only with the date.
func TestNextMeeting_SchedulesByPeriod(t *testing.T) {
	at := func(day string) time.Time {
		when, err := time.ParseInLocation("2006-01-02 15:04", day+" 07:30", Zone) // still the previous day in UTC
		if err != nil {
			t.Fatal(err)
		}
		return when
	}
	for _, c := range []struct {
		every     Period
		day, next string
		title     string
	}{
		{Weekly, "2026-12-15", "2026-12-22", "Họp giao ban năm 2026"},
		{Weekly, "2026-12-29", "2027-01-05", "Họp giao ban năm 2027"},
		{Monthly, "2026-01-31", "2026-02-28", "Họp giao ban năm 2026"},
		{Monthly, "2026-12-08", "2027-01-12", "Họp giao ban năm 2027"}, // the second Tuesday
		{Quarterly, "2026-11-30", "2027-02-22", "Họp giao ban năm 2027"},
		{HalfYearly, "2026-03-31", "2026-09-29", "Họp giao ban năm 2026"},
		{Yearly, "2028-02-29", "2029-02-27", "Họp giao ban năm 2029"},
	} {
		s := defaultSetup()
		s.Info.Start, s.Info.Year, s.Info.Settings = at(c.day).UTC(), at(c.day).Year(), Settings{Every: c.every}
		s.Info.Title = fmt.Sprintf("Họp giao ban năm %d", s.Info.Year)
		r := newHarness(t)
		r.do(Created{s}, ItemBegun{"i1"})
		m := setUpNextMeeting(t, r.m).m
		if !m.Info.Start.Equal(at(c.next)) || m.Info.Title != c.title || m.Info.Year != at(c.next).Year() {
			t.Errorf("%s after %s: %v, %s, %d", c.every, c.day, m.Info.Start.In(Zone), m.Info.Title, m.Info.Year)
		}
	}
}

// TestNextMeeting_CarriesOnlyOpenActionsOfFrequentMeeting also checks that each
// action names the date of its meeting.
func TestNextMeeting_CarriesOnlyOpenActionsOfFrequentMeeting(t *testing.T) {
	k := TemplateOf("giao-ban", Templates())
	s := k.Setup(2026, plannedStart, sequentialIDs())
	s.Units = []NewUnit{
		{ID: "u1", Name: "Nguyễn Văn An", Representative: Person{Office: "Giám đốc"}}, {ID: "u2", Name: "Lê Thị Bình"},
	}
	r := newHarness(t)
	r.do(Created{s}, ClusterHeadsNamed{ClusterHeads{Head: Person{Name: "Nguyễn Văn An"}}}, ItemBegun{s.Items[0].ID})
	r.do(ActionGiven{ID: "v1", Text: "Làm xong ngay"}, ActionDone{"v1", true},
		ActionGiven{ID: "v2", Text: "Làm tiếp"})
	second := setUpNextMeeting(t, r.m)
	m := second.m
	all, origin := m.FollowUps(), "Họp giao ban ngày "+plannedStart.In(Zone).Format("02/01/2006")
	if len(all) != 1 || all[0].Text != "Làm tiếp" || all[0].Origin != origin {
		t.Errorf("%+v", all)
	}
	it, head := m.Items[1], Person{Name: "Nguyễn Văn An", Office: "Giám đốc"}
	if it.Type != FollowUp || m.ClusterHeads == nil || m.With(Chair)[0].Person != head {
		t.Errorf("%+v, %+v, %+v", it, m.ClusterHeads, m.With(Chair))
	}
	second.do(ItemBegun{m.Items[0].ID}, ActionDone{m.FollowUps()[0].ID, true})
	if third := setUpNextMeeting(t, m).m; len(third.FollowUps()) != 0 || third.Info.Settings != k.Settings {
		t.Errorf("%+v", third.FollowUps())
	}
}

// TestNextMeeting_CarriesPostponedMotion checks that the motion keeps its exact
// wording, including years, until it is put to the vote.
func TestNextMeeting_CarriesPostponedMotion(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i1"})
	rule := MotionRule()
	putOff := func(r *harness, id ID, words string) {
		r.do(RoundOpened{ID: id, Question: words, Rule: &rule, Mover: "Vụ Tổ chức cán bộ"},
			MotionLeft{id, PutOff, ""})
	}
	putOff(r, "m1", "Thông qua quyết toán năm 2020")
	putOff(r, "m2", "Đổi tên Cụm")
	r.do(RoundOpened{ID: "m3", Question: "Đổi tên Cụm", Rule: &rule}, TotalsEntered{"m3", handTotals(4, 0)})
	r.declare("m3")

	waiting := func(m *Meeting) []string {
		var out []string
		for _, it := range m.Items {
			if it.Motion() != "" {
				out = append(out, it.Motion()+" ("+it.Who+")")
			}
		}
		return out
	}
	want := []string{"Thông qua quyết toán năm 2020 (Vụ Tổ chức cán bộ)"}
	second := setUpNextMeeting(t, r.m)
	got := waiting(second.m)
	if !slices.Equal(got, want) || second.m.Items[1].Motion() != "" || second.m.Items[2].Motion() == "" {
		t.Errorf("%q of %s", got, dumpJSON(second.m))
	}
	second.do(ItemBegun{second.m.Items[0].ID}) // the meeting never reaches the motion
	third := setUpNextMeeting(t, second.m)
	if got := waiting(third.m); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	third.do(UnitsMarked{
		[]ID{third.m.Units[0].ID, third.m.Units[1].ID, third.m.Units[2].ID, third.m.Units[3].ID}, Present,
	},
		ItemBegun{third.m.Items[2].ID})
	putOff(third, "m4", third.m.Items[2].Motion())
	fourth := setUpNextMeeting(t, third.m)
	if got := waiting(fourth.m); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	third.do(RoundOpened{ID: "m5", Question: "Thông qua quyết toán năm 2020", Rule: &rule},
		TotalsEntered{"m5", handTotals(1, 3)})
	third.declare("m5")
	if got := waiting(setUpNextMeeting(t, third.m).m); len(got) > 0 {
		t.Errorf("%q", got)
	}
}

// boardAfterElections holds a monthly board meeting of four persons and returns
// the next one. Each element of votes gives the candidates' votes in one
// election, as in "3-1".
func boardAfterElections(t testingT, votes ...string) *Meeting {
	t.Helper()
	s := EnglishTemplates()[1].Setup(2026, plannedStart, sequentialIDs())
	s.Units = []NewUnit{
		{ID: "u1", Name: "Ann", Representative: Person{Office: "President"}},
		{ID: "u2", Name: "Ben", Representative: Person{Office: "Treasurer"}},
		{ID: "u3", Name: "Cara"},
		{ID: "u4", Name: "Dan", Representative: Person{Office: "Secretary"}},
	}
	s.Info.Head = "President"
	s.Officers = []Officer{
		{"o1", Chair, Person{Name: "Ann", Office: "President"}},
		{"o2", Secretary, Person{Name: "Dan", Office: "Secretary"}},
	}
	s.Items = append(s.Items, NewItem{ID: "i8", Name: "Nominations", Type: Nomination},
		NewItem{ID: "i9", Name: "Elections", Type: Balloting})
	for i, called := range []string{"President", "Secretary", "Auditors"} {
		rule := Majorities()[0].Rule
		rule.Method, rule.Quota, rule.Marks = SecretTotals, 1+i/2, 1+i/2
		s.Elections = append(s.Elections, NewElection{
			ID: ID(strings.ToLower(called)), Name: called, Rule: rule, Office: s.Info.OfficeOf(called, rule.Quota),
		})
	}
	r := newHarness(t)
	r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{s.Items[0].ID})
	for i, v := range votes {
		election, round := s.Elections[i].ID, ID(fmt.Sprint("r", i))
		totals := tally.Totals{Returned: 4, Valid: 4}
		for j, n := range strings.Split(v, "-") {
			agree := int(n[0] - '0')
			r.do(Nominated{election, NewNominee{ID: ID(fmt.Sprintf("n%d%d", i, j)), Unit: ID(fmt.Sprintf("u%d", 2+j))}})
			totals.Names = append(totals.Names, tally.Votes{Agree: agree, None: 4 - agree})
		}
		// A meeting of persons needs no tellers.
		r.do(NominationsClosed{election}, RoundOpened{ID: round, Election: election},
			PapersIssued{Round: round, Issued: 4},
			TotalsEntered{round, totals})
		r.declare(round)
	}
	return setUpNextMeeting(t, r.m).m
}

// TestNextMeeting_TransfersElectedOffices checks that the previous holder loses both
// the office and the matching role in the meeting.
func TestNextMeeting_TransfersElectedOffices(t *testing.T) {
	m := boardAfterElections(t, "3-1", "1-3", "4-3")
	var list []string
	for _, u := range m.Units {
		list = append(list, u.Label())
	}
	if got := strings.Join(list, "; "); got != "Ann; Ben, President; Cara, Secretary; Dan" {
		t.Error(got)
	}
	chairs, secretaries := m.With(Chair), m.With(Secretary)
	chairOK := len(chairs) == 1 && chairs[0].Person.String() == "Ben, President"
	secretaryOK := len(secretaries) == 1 && secretaries[0].Person.String() == "Cara, Secretary"
	if !chairOK || !secretaryOK {
		t.Errorf("%+v, %+v", chairs, secretaries)
	}
}

func TestNextMeeting_MonthlyMeetingElectsOnlyVacantSeats(t *testing.T) {
	for _, c := range []struct {
		votes []string
		left  string
	}{
		{nil, "President 1, Secretary 1, Auditors 2, with elections"},
		{[]string{"3-1", "1-3"}, "Auditors 2, with elections"},
		{[]string{"3-1", "1-3", "4"}, "Auditors 1, with elections"},
		{[]string{"3-1", "1-3", "4-3"}, ""},
	} {
		m := boardAfterElections(t, c.votes...)
		var left []string
		for _, election := range m.Elections {
			left = append(left, fmt.Sprint(election.Name, " ", election.Rule.Marks))
		}
		if slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Type == Balloting || it.Type == Nomination }) {
			left = append(left, "with elections")
		}
		if got := strings.Join(left, ", "); got != c.left {
			t.Errorf("after %v: %s, want %s", c.votes, got, c.left)
		}
	}
}

// TestNextMeeting_PositionOfPostponedMotion checks that the motion comes before the
// reports, except at a yearly conference of organisations.
func TestNextMeeting_PositionOfPostponedMotion(t *testing.T) {
	for key, want := range map[string]string{
		"hoi-dong": "roll-call opening other report discussion",
		"giao-ban": "roll-call follow-ups other report discussion",
		"year-end": "roll-call opening opening report other",
	} {
		s := TemplateOf(key, Templates()).Setup(2026, plannedStart, sequentialIDs())
		s.Units = []NewUnit{{ID: "u1", Name: "Nguyễn Văn An"}}
		rule := MotionRule()
		r := newHarness(t)
		r.do(Created{s}, UnitsMarked{[]ID{"u1"}, Present}, ItemBegun{s.Items[0].ID},
			ActionGiven{ID: "v1", Text: "Làm tiếp"})
		r.do(RoundOpened{ID: "m1", Question: "Đổi tên", Rule: &rule}, MotionLeft{"m1", PutOff, ""})
		var parts []string
		for _, it := range setUpNextMeeting(t, r.m).m.Items[:5] {
			parts = append(parts, string(it.Type))
		}
		if got := strings.Join(parts, " "); got != want {
			t.Errorf("%s: %s, want %s", key, got, want)
		}
	}
}

func TestNextMeeting_HeadReplacesStandInChair(t *testing.T) {
	next := boardAfterElections(t)
	bodies, err := nextMeeting(beginWithStandInChair(t, next), sequentialIDs())
	if err != nil {
		t.Fatal(err)
	}
	if chair := bodies[0].(Created).Officers[0]; chair.Role != Chair || chair.Person.String() != "Ann, President" {
		t.Errorf("the chair is %+v", chair)
	}
}

// TestNextMeeting_UsesCorrectedName checks that a member's corrected name also
// appears among the next meeting's officers.
func TestNextMeeting_UsesCorrectedName(t *testing.T) {
	m := beginWithStandInChair(t, boardAfterElections(t))
	e, err := m.Decide(UnitChanged{
		NewUnit{ID: m.Units[3].ID, Name: "Daniel", Representative: m.Units[3].Representative},
	},
		m.Head().At, m.Head().At, SecretarySeat)
	if err = cmp.Or(err, m.Apply(e)); err != nil {
		t.Fatal(err)
	}
	bodies, err := nextMeeting(m, sequentialIDs())
	if err != nil {
		t.Fatal(err)
	}
	if by := bodies[0].(Created).Officers[1]; by.Person.String() != "Daniel, Secretary" {
		t.Errorf("the secretary is %+v", by)
	}
}

// beginWithStandInChair begins m with Cara in the chair, and returns it.
func beginWithStandInChair(t testingT, m *Meeting) *Meeting {
	t.Helper()
	bodies := []Body{
		ItemBegun{m.Items[0].ID}, OfficerChanged{Officer{m.With(Chair)[0].ID, Chair, Person{Name: "Cara"}}},
	}
	steps, _, err := m.ValidateAll(bodies, m.Head().At, SecretarySeat)
	if err != nil {
		t.Fatalf("%v", err)
	}
	for _, s := range steps {
		if err := m.ApplyValidated(s); err != nil {
			t.Fatalf("%v", err)
		}
	}
	return m
}

func TestAdvanceMonth(t *testing.T) {
	last := time.Date(2026, 12, 22, 9, 0, 0, 0, Zone)
	for was, want := range map[string]string{
		"Họp giao ban tháng 12 năm 2026":     "Họp giao ban tháng 01 năm 2026",
		"Giao ban Tháng 12":                  "Giao ban Tháng 01",
		"Họp giao ban":                       "Họp giao ban",
		"Kết luận ngày 05 tháng 12 năm 2026": "Kết luận ngày 05 tháng 12 năm 2026",
		"Sơ kết 12 tháng":                    "Sơ kết 12 tháng",
		"Kế hoạch tháng 11":                  "Kế hoạch tháng 11",
		"Board meeting, December":            "Board meeting, January",
	} {
		if got := advanceMonth(was, last, last.AddDate(0, 1, 0)); got != want {
			t.Errorf("%q became %q", was, got)
		}
	}
	if got := advanceMonth("Họp tháng 12", last, last.AddDate(0, 0, 7)); got != "Họp tháng 12" {
		t.Errorf("a week later it is %q", got)
	}
}

func TestCopy_WorksForAnyMeeting(t *testing.T) {
	kinds := randomKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 30 {
			_, _ = d.tryRandomEvent(kinds)
		}
		last, id, before := d.r.m, sequentialIDs(), d.r.snapshot()

		o := CopyOptions{Review: Review(d.upTo(int(HeadingsOnly))), Actions: last.ActionsToCarry(id), NewID: id}
		if d.upTo(1) == 1 {
			own := defaultSetup()
			own.Units = own.Units[:d.upTo(len(own.Units))]
			o.Own, o.InSeries = NewMeetingEvents(own, ConciseMinutes), d.upTo(3) > 0
		}
		next, err := Inheritance{Last: last}.Copy(o)
		if err != nil {
			t.Fatalf("%v: %+v", err, next.Bodies[1:])
		}
		newHarness(t).do(next.Bodies...)
		wantSameState(t, last, before)
	})
}

func TestCopy_SecretaryReturnsAfterStandIn(t *testing.T) {
	s := EnglishTemplates()[1].Setup(2026, plannedStart, sequentialIDs())
	s.Units = []NewUnit{{ID: "u1", Name: "Dan", Representative: Person{Office: "Secretary"}}}
	s.Officers = []Officer{{"o1", Secretary, Person{Name: "Cara"}}}
	r := newHarness(t)
	r.do(Created{s}, ItemBegun{s.Items[0].ID})

	next, err := Inheritance{Last: r.m}.Copy(CopyOptions{Review: HeadingsOnly, NewID: r.newID})
	if got := next.Bodies[0].(Created).Officers; err != nil || len(got) != 1 || got[0].Person.Name != "Dan" {
		t.Errorf("the officers are %v: %v", got, err)
	}
}

// nextMeeting returns the event payloads that set up the meeting after last, as thuky new --after does.
func nextMeeting(last *Meeting, newID func() ID) ([]Body, error) {
	next, err := Inheritance{Last: last}.Copy(CopyOptions{
		Review: Unreviewed, Actions: last.ActionsToCarry(newID), NewID: newID,
	})
	return next.Bodies, err
}
