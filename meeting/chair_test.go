package meeting

import "testing"

// everyChair hands the chair over and back, in a body that attaches a paper to its minutes and does not name the absent.
func everyChair(r *room) {
	s := setup()
	s.Info.Form.AbsentUnnamed = true
	r.do(Created{s}, ItemBegun{"i1"}, ChairTaken{"Lê Văn Bình"}, ItemBegun{"i2"}, ChairTaken{"Trần Văn An"})
	s.Info.Form.AbsentUnnamed, s.Info.Attached = false, "Báo cáo tổng kết"
	r.do(InfoChanged{Info: s.Info}, Closed{})
}

func TestTheNextMeetingKeepsHowTheAbsentAreToldButNotWhatWasAttached(t *testing.T) {
	s, r := setup(), newRoom(t)
	s.Info.Form.AbsentUnnamed, s.Info.Attached, s.Info.Conclusions = true, "Báo cáo tổng kết", Dated{"7", "2020-12-18"}
	r.do(Created{s}, ItemBegun{"i1"}, Closed{})
	if next := begun(t, r.m).m.Info; !next.Form.AbsentUnnamed || next.Attached != "" || next.Conclusions != (Dated{}) {
		t.Errorf("the next one has %+v", next)
	}
}
