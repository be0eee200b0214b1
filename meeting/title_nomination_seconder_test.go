package meeting

import "testing"

func init() {
	goldenRecords["every-nominee-seconder"] = func(r *harness) { r.nominateWithSeconder(); r.do(Closed{}) }
	sampleBodies = append(sampleBodies, func(r *harness) Body {
		b := NomineeSeconderSet{Seconder: "Tạ Thị Mít"}
		if t := findFunc(r.m.Titles, func(t *Title) bool { return len(t.Nominees) > 0 }); t != nil {
			b.Title, b.Nominee = t.ID, t.Nominees[0].ID
		}
		return b
	})
	outcomeTable = append(outcomeTable, "nominee-seconder-set/1 +")
	randomBodies["nominee-seconder-set/1"] = func(d generator) Body {
		b := NomineeSeconderSet{Title: d.title(), Seconder: d.text()}
		if t := d.r.m.Title(b.Title); t != nil && len(t.Nominees) > 0 {
			b.Nominee = t.Nominees[0].ID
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
	if nominees := r.m.Title("flag").Nominees; len(nominees) > 0 {
		t.Errorf("the nominees are %+v", nominees)
	}
}
