package meeting

import (
	"slices"
	"testing"
)

func init() {
	goldenRecords["every-nominee-position"] = func(r *harness) { r.nominateTeacher(); r.do(Closed{}) }
	sampleBodies = append(sampleBodies, func(r *harness) Body {
		b := NomineePositionSet{Position: "Giáo viên"}
		if e := findFunc(r.m.Elections, func(e *Election) bool { return len(e.Nominees) > 0 }); e != nil {
			b.Election, b.Nominee = e.ID, e.Nominees[0].ID
		}
		return b
	})
	outcomeTable = append(outcomeTable, "nominee-position-set/1 +")
	randomBodies["nominee-position-set/1"] = func(d generator) Body {
		b := NomineePositionSet{Election: d.election(), Position: d.text()}
		if e := d.r.m.Election(b.Election); e != nil && len(e.Nominees) > 0 {
			b.Nominee = e.Nominees[0].ID
		}
		return b
	}
}

func (r *harness) nominateTeacher() {
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Nominated{"flag", NewNominee{ID: "n1", Name: "Lê Thị Mẫu"}},
		NomineePositionSet{"flag", "n1", "Giáo viên", true})
}

func TestNomineePositionSet_IsUndoneWithNomination(t *testing.T) {
	r := newHarness(t)
	r.nominateTeacher()
	r.wantRefusal(NomineePositionSet{"flag", "n1", "Giáo viên", false}, ErrNoChange)
	r.undo()
	if nominees := r.m.Election("flag").Nominees; len(nominees) > 0 {
		t.Errorf("the nominees are %+v", nominees)
	}
}

func init() {
	goldenRecords["every-nominee-seconder"] = func(r *harness) { r.nominateWithSeconder(); r.do(Closed{}) }
	sampleBodies = append(sampleBodies, func(r *harness) Body {
		b := NomineeSeconderSet{Seconder: "Tạ Thị Mít"}
		if e := findFunc(r.m.Elections, func(e *Election) bool { return len(e.Nominees) > 0 }); e != nil {
			b.Election, b.Nominee = e.ID, e.Nominees[0].ID
		}
		return b
	})
	outcomeTable = append(outcomeTable, "nominee-seconder-set/1 +")
	randomBodies["nominee-seconder-set/1"] = func(d generator) Body {
		b := NomineeSeconderSet{Election: d.election(), Seconder: d.text()}
		if e := d.r.m.Election(b.Election); e != nil && len(e.Nominees) > 0 {
			b.Nominee = e.Nominees[0].ID
		}
		return b
	}
}

func (r *harness) nominateWithSeconder() {
	r.do(Created{defaultSetup()}, ItemBegun{"i1"},
		Nominated{"flag", NewNominee{ID: "n1", Name: "Lê Thị Mẫu", By: "Vũ Văn Na"}},
		NomineeSeconderSet{"flag", "n1", "Tạ Thị Mít", true})
}

func TestNomineeSeconderSet_IsUndoneWithNomination(t *testing.T) {
	r := newHarness(t)
	r.nominateWithSeconder()
	r.wantRefusal(NomineeSeconderSet{"flag", "n1", "Tạ Thị Mít", false}, ErrNoChange)

	r.undo()
	if nominees := r.m.Election("flag").Nominees; len(nominees) > 0 {
		t.Errorf("the nominees are %+v", nominees)
	}
}

func init() {
	sampleBodies = append(sampleBodies, func(r *harness) Body { return reversedNominees(r.m, "flag") })
	outcomeTable = append(outcomeTable,
		"nominees-ordered/1 +   RoundOpen opened issued entered unbalanced recounting differing")
	randomBodies["nominees-ordered/1"] = func(d generator) Body { return reversedNominees(d.r.m, d.election()) }
}

func reversedNominees(m *Meeting, election ID) NomineesOrdered {
	b := NomineesOrdered{Election: election}
	if e := m.Election(election); e != nil {
		for _, n := range slices.Backward(e.Nominees) {
			b.Nominees = append(b.Nominees, n.ID)
		}
	}
	return b
}
