package meeting

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/name"
)

// TestSameYear_MatchesYearAndOrganisation checks that case, spacing and the
// meeting's title do not matter.
func TestSameYear_MatchesYearAndOrganisation(t *testing.T) {
	list := []Summary{
		{ID: "a", Year: 2020, Organisation: "Cụm 1"},
		{ID: "b", Year: 2021, Organisation: "Cụm 2"},
		{ID: "c", Year: 2021, Organisation: "CỤM  1", Title: "x"},
	}
	if twin := SameYear(Info{Year: 2021, Organisation: "Cụm 1", Title: "y"}, list); twin == nil || twin.ID != "c" {
		t.Errorf("%+v", twin)
	}
	if twin := SameYear(Info{Year: 2022, Organisation: "Cụm 1"}, list); twin != nil {
		t.Errorf("%+v", twin)
	}
}

// endingsLine formats the outcomes of the nominations for the award "flag" as
// one line.
func endingsLine(m *Meeting) string {
	var out []string
	for _, e := range m.Endings(m.Election("flag")) {
		s := fmt.Sprintf("%s %s", e.Nominee.ID, e.Outcome)
		if e.Round != nil {
			s += fmt.Sprintf(" %d", e.Result.Agree)
		}
		out = append(out, s)
	}
	return strings.Join(out, ", ")
}

func TestEndings_InEachState(t *testing.T) {
	for state, want := range map[string]string{
		"item":    "n1 undecided, n2 undecided, n3 undecided, n4 undecided",
		"entered": "n1 undecided, n2 undecided, n3 undecided, n4 undecided", // counted, not declared
		"decided": "n1 proposed 4, n2 proposed 3, n3 not-proposed 0, n4 not-proposed 1",
		"short":   "n1 proposed 4, n2 not-proposed 0, n3 not-proposed 1, n4 not-proposed 0",
		"tied":    "n1 proposed 4, n2 undecided 2, n3 undecided 2, n4 not-proposed 0",
		"settled": "n1 proposed 4, n2 not-proposed 2, n3 proposed 2, n4 not-proposed 0",
		"voided":  "n1 undecided, n2 undecided, n3 undecided, n4 undecided",
	} {
		if got := endingsLine(newHarnessAt(t, state).m); got != want {
			t.Errorf("%s: %s\nwant %s", state, got, want)
		}
	}
	r := newHarnessAt(t, "tied")
	r.do(RoundSettled{ID: "d2", Round: "r1", Way: Council, Reason: "Chuyển Hội đồng"})
	const wantReferred = "n1 proposed 4, n2 to-council 2, n3 to-council 2, n4 not-proposed 0"
	if got, want := endingsLine(r.m), wantReferred; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	r = newHarnessAt(t, "tied")
	r.do(RoundOpened{ID: "r2", Election: "flag"}) // a run-off between the tied candidates
	if got, want := endingsLine(r.m), "n1 proposed 4, n2 undecided 2, n3 undecided 2, n4 not-proposed 0"; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	r = newHarnessAt(t, "item")
	r.do(NomineeRuled{"flag", "n2", Withdrawn, ""}, NomineeRuled{"flag", "n3", Ineligible, "Bị kỷ luật"})
	if got, want := endingsLine(r.m), "n1 undecided, n2 withdrawn, n3 ineligible, n4 undecided"; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
}

// newSearchableMeeting returns a meeting with a finding of every type.
func newSearchableMeeting(t testingT) *Meeting {
	t.Helper()
	r := newHarnessAt(t, "settled")
	r.do(
		SubstituteNamed{"u2", Person{"ông", "Trần Văn B", "Phó Vụ trưởng"}, ""},
		OfficerAdded{Officer{"o9", Secretary, Person{Name: "Lê Thị C"}}},
		HeadsAnnounced{
			Heads{
				ID:       "h9",
				Year:     2021,
				Head:     Person{Office: "Vụ trưởng Vụ Hợp tác quốc tế"},
				Deputies: []Person{{Name: "Lê Thị D"}},
			},
		},
		ActionGiven{
			ID: "v9", By: "Lãnh đạo Bộ", Text: "Đổi mới hình thức", Owner: "Thanh tra Bộ chủ trì",
		},
		ActionDone{"v9", true},
		RegistrationRuled{"q3", true, "Chưa đủ năm"},
		SpeechQueued{NewSpeech{ID: "s9", Speaker: "Đại diện Thanh tra Bộ", Topic: "Khen thưởng đột xuất"}},
	)
	return r.m
}

func TestFind_ReturnsExpectedFindings(t *testing.T) {
	m := newSearchableMeeting(t)
	for query, want := range map[string]string{
		"van phong 2020": `
			unit Văn phòng Bộ · 2020 present
			proposal Văn phòng Bộ · Cờ thi đua Ngành 2020 proposed
			proposal Văn phòng Bộ · Cờ thi đua Chính phủ 2020 undecided
			decision Cờ thi đua Ngành · Văn phòng Bộ; Vụ Hợp tác quốc tế 2020 in-force
			registration Văn phòng Bộ · Cờ thi đua Ngành 2020 registered
			speech Đại diện Văn phòng Bộ · 2020 spoke`,
		"VĂN PHÒNG chinh phu":  `proposal Văn phòng Bộ · Cờ thi đua Chính phủ 2020 undecided`,
		"hop tac quoc te 2021": `head Vụ trưởng Vụ Hợp tác quốc tế · Trưởng Cụm 2021`,
		"le thi": `
			head Lê Thị D · Phó Trưởng Cụm 2021
			person Lê Thị C · 2020 secretary`,
		"tran van b":        `person ông Trần Văn B, Phó Vụ trưởng · Vụ Tổ chức cán bộ 2020 represents`,
		"doi moi hinh thuc": `directive Đổi mới hình thức · Thanh tra Bộ chủ trì 2020 done`,
		"kien toan":         `directive Kiện toàn Hội đồng · 2020 to-do`,
		"dot xuat":          `speech Đại diện Thanh tra Bộ · Khen thưởng đột xuất 2020 did-not-speak`,
		"thong qua chuong":  `decision Thông qua chương trình · 2020 in-force`,
		"phong to chuc":     `registration Phòng Tổ chức, Thanh tra Bộ · Cờ thi đua Ngành 2020 registered`,
		"lanh dao bo": `
			person Lãnh đạo Bộ · 2020 guest
			directive Đổi mới hình thức · Thanh tra Bộ chủ trì 2020 done`,
		"2019": ``,
		"xyz":  ``,
	} {
		var got []string
		for _, f := range Find(m, query) {
			line := fmt.Sprintf("%s %s · %s %d %s", f.Kind, f.Name, f.About, f.Year, f.Outcome)
			got = append(got, strings.Join(strings.Fields(line), " "))
		}
		var lines []string
		for line := range strings.Lines(want) {
			line = strings.TrimSpace(line)
			if line != "" {
				lines = append(lines, line)
			}
		}
		if !slices.Equal(got, lines) {
			t.Errorf("%q finds\n%s\nwant\n%s", query, strings.Join(got, "\n"), strings.Join(lines, "\n"))
		}
	}
}

// TestFind_FindsEveryFindingByItsWords searches for each finding's words and
// year, without diacritics and in reverse order.
func TestFind_FindsEveryFindingByItsWords(t *testing.T) {
	kinds := randomKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{
			"planned", "item", "closed", "opened", "entered", "decided", "tied", "settled", "voided", "hands",
		})
		for range 8 {
			_, _ = d.tryRandomEvent(kinds)
		}
		m := d.r.m
		for _, f := range Find(m, "") {
			words := strings.Fields(name.Search(f.Name + " " + f.About))
			slices.Reverse(words)
			query := strings.Join(append(words, fmt.Sprint(m.Info.Year)), " ")
			if !slices.Contains(Find(m, query), f) {
				t.Fatalf("%q does not give %+v", query, f)
			}
		}
		for _, u := range m.Units {
			if y := m.UnitYear(u.Name); y == nil || name.Fold(y.Unit.Name) != name.Fold(u.Name) {
				t.Fatalf("%q has no year", u.Name)
			}
		}
	})
}

// yearLine formats a UnitYear as one line.
func yearLine(y *UnitYear) string {
	out := []string{string(y.Unit.Status), y.Unit.Attendee().String()}
	if y.Rank != nil {
		out = append(out, fmt.Sprintf("%s points, %d of %d", y.Rank.Total, y.Rank.Rank, y.Scored))
	}
	for _, r := range y.Registered {
		out = append(out, "registered "+string(r.ID))
	}
	for _, c := range y.Candidacies {
		out = append(out, fmt.Sprintf("%s %s %d", c.Election.ID, c.Outcome, c.Result.Agree))
	}
	for _, h := range y.Headships {
		out = append(out, fmt.Sprintf("%s %d", h.Post, h.Year))
	}
	for _, a := range y.Actions {
		out = append(out, string(a.ID))
	}
	if y.Unit.Signed {
		out = append(out, "signed")
	}
	return strings.Join(out, "; ")
}

func TestUnitYear(t *testing.T) {
	m := newSearchableMeeting(t)
	for unit, want := range map[string]string{
		"Văn phòng Bộ":            "present; Đại diện Văn phòng Bộ; 79,5 points, 1 of 2; registered q1; flag proposed 4; state undecided 0; signed",
		"VỤ TỔ CHỨC  CÁN BỘ":      "present; ông Trần Văn B, Phó Vụ trưởng; 2 points, 2 of 2; flag not-proposed 2",
		"Vụ Hợp tác quốc tế":      "present; Đại diện Vụ Hợp tác quốc tế; flag proposed 2; state undecided 0; Trưởng Cụm 2021",
		"Thanh tra Bộ":            "present; Đại diện Thanh tra Bộ; registered q2; flag not-proposed 0; v9",
		"Cục Công nghệ thông tin": "absent; Đại diện Cục Công nghệ thông tin",
	} {
		y := m.UnitYear(unit)
		if y == nil {
			t.Errorf("%s is not there", unit)
			continue
		}
		if got := yearLine(y); got != want {
			t.Errorf("%s: %s\nwant %s", unit, got, want)
		}
	}
	if y := m.UnitYear("Vụ Pháp luật quốc tế"); y != nil {
		t.Errorf("found a member that is not in the meeting: %s", yearLine(y))
	}
}

func TestFind_MatchesFormerName(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, UnitRemoved{"u5"}, RosterImported{
		Units: []RosterUnit{{ID: "u9", Name: "Trung tâm Dữ liệu", Formerly: "CỤC CHUYỂN ĐỔI SỐ"}},
	})
	for unit, want := range map[string]bool{
		"Cục Công nghệ thông tin": false, "cục chuyển đổi số": true, "Trung tâm Dữ liệu": true,
	} {
		if got := Find(r.m, unit); (len(got) > 0) != want {
			t.Errorf("%s: %+v", unit, got)
		}
	}
}

// TestMemberOf checks that a representative's name is tried first, and then the
// longest member name in the person's name and office.
func TestMemberOf(t *testing.T) {
	r := newHarness(t)
	s := defaultSetup()
	s.Units[3].Representative = Person{Name: "Nguyễn Văn A"}
	s.Units = append(s.Units, NewUnit{ID: "u6", Name: "Văn phòng"}, NewUnit{ID: "u7", Name: "Thanh tra"})
	r.do(Created{s})
	for _, c := range []struct {
		person Person
		unit   ID
	}{
		{Person{}, ""},
		{Person{Name: "Lê Thị D"}, ""},
		{Person{Name: "Nguyễn Văn A", Office: "Chánh Văn phòng"}, "u4"},
		{Person{Name: "Văn phòng Bộ"}, "u1"},
		{Person{Office: "Chánh Văn phòng Bộ"}, "u1"},
		{Person{Office: "Chánh văn phòng Đảng - Đoàn thể"}, "u6"},
		{Person{Office: "Chánh Thanh tra Bộ"}, "u4"},
		{Person{Name: "Trần B", Office: "Vụ trưởng Vụ Hợp tác quốc tế"}, "u3"},
		{Person{Office: "Vụ trưởng Vụ Hợp tác"}, ""},
	} {
		got := ID("")
		if u := r.m.MemberOf(c.person); u != nil {
			got = u.ID
		}
		if got != c.unit {
			t.Errorf("%s is of %q, want %q", c.person, got, c.unit)
		}
	}
}
