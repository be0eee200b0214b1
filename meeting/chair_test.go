package meeting

import "testing"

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
