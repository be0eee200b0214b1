package meeting

import "testing"

func TestGuestCalled_MatchesSpeakerText(t *testing.T) {
	m := &Meeting{Guests: []Guest{
		{ID: "g1", Person: Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp"}},
		{ID: "g2", Person: Person{Office: "Đại diện Ban Thi đua - Khen thưởng Trung ương"}},
		{ID: "g3", Person: Person{Honorific: "Mr", Name: "An", Office: "Mayor"}},
	}}
	for speaker, want := range map[string]ID{
		"đồng chí Phan Chí Hiếu, Thứ trưởng Bộ Tư pháp": "g1",
		"Đồng chí Phan Chí Hiếu, Thứ trưởng":            "g1", // the office was corrected since
		"Thứ trưởng Phan Chí Hiếu":                      "g1",
		"phan chí hiếu":                                 "g1",
		"Phan Chí Hiếu Nghĩa":                           "",
		"đại diện Ban Thi đua – Khen thưởng Trung ương": "g2",
		"Mr An":                 "g3",
		"An Nguyen":             "",
		"Thứ trưởng Bộ Tư pháp": "",
		"Thứ trưởng Bộ Tư pháp, đồng chí Phan Chí Hiếu": "g1",
		"Văn phòng Bộ": "",
		"":             "",
	} {
		got := ID("")
		if g := m.GuestCalled(speaker); g != nil {
			got = g.ID
		}
		if got != want {
			t.Errorf("%q is %q, not %q", speaker, got, want)
		}
	}
}

// recordChairHandovers hands the chair over and back. It also uses
// Info.Attached and Form.AbsentUnnamed.
func recordChairHandovers(r *harness) {
	s := defaultSetup()
	s.Info.Form.AbsentUnnamed = true
	r.do(Created{s}, ItemBegun{"i1"}, ChairTaken{"Lê Văn Bình"}, ItemBegun{"i2"}, ChairTaken{"Trần Văn An"})
	s.Info.Form.AbsentUnnamed, s.Info.Attached = false, "Báo cáo tổng kết"
	r.do(InfoChanged{Info: s.Info}, Closed{})
}

func TestAfter_KeepsAbsentUnnamedAndDropsAttachments(t *testing.T) {
	s, r := defaultSetup(), newHarness(t)
	s.Info.Form.AbsentUnnamed, s.Info.Attached, s.Info.Conclusions = true, "Báo cáo tổng kết", Dated{"7", "2020-12-18"}
	r.do(Created{s}, ItemBegun{"i1"}, Closed{})
	next := setUpNextMeeting(t, r.m).m.Info
	if !next.Form.AbsentUnnamed || next.Attached != "" || next.Conclusions != (Dated{}) {
		t.Errorf("the next meeting has %+v", next)
	}
}
