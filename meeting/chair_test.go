package meeting

// everyChair hands the chair over and back, in a body that attaches a paper to its minutes and does not name the absent.
func everyChair(r *room) {
	s := setup()
	s.Info.Form.AbsentUnnamed = true
	r.do(Created{s}, ItemBegun{"i1"}, ChairTaken{"Lê Văn Bình"}, ItemBegun{"i2"}, ChairTaken{"Trần Văn An"})
	s.Info.Form.AbsentUnnamed, s.Info.Attached = false, "Báo cáo tổng kết"
	r.do(InfoChanged{Info: s.Info}, Closed{})
}
