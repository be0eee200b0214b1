package meeting

// everyMember has one join, one resign and one declare an interest, and the quorum become a number.
func everyMember(r *room) {
	s, by := setup(), MotionRule()
	s.Info.Form.Least = 2
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i2"})
	r.do(MembershipChanged{Unit: "u9", How: Admitted, Name: "Báo Pháp luật", Phone: "0912345678", Status: Present})
	r.do(RoundOpened{ID: "r1", Question: "Gia hạn hợp đồng", Rule: &by}, InterestDeclared{"u2", "i2", true, "Là một bên của hợp đồng"})
	r.do(TotalsEntered{"r1", hands(3, 1)})
	r.declare("r1")
	s.Info.Form.Least = 4
	r.do(MembershipChanged{Unit: "u3", How: Resigned, Reason: "Sáp nhập"}, InfoChanged{Info: s.Info, Reason: "Theo Điều 5 Quy chế"}, Closed{})
}
