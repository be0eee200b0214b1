package meeting

import (
	"slices"
	"testing"
)

func plannedMotion(words string) Placement {
	return Placement{Part: Moving, Offer: words, Item: "consent"}
}

// planConsent makes the items "a" and "b" ticked sub-items of "consent", whose consent motion is the
// second of two. It then begins that item.
func (r *harness) planConsent() {
	setup := defaultSetup()
	setup.Items = []NewItem{
		{ID: "consent", Name: "Việc chung", Part: Other},
		{ID: "a", Name: "Thuê hội trường", Part: Other},
		{ID: "b", Name: "Cắt cỏ", Part: Other},
	}
	r.do(Created{setup}, OutlineSet{Items: []OutlineItem{{"consent", 1, ""}, {"a", 2, ""}, {"b", 2, ""}}})
	r.do(BusinessPlaced{Rows: []Placement{plannedMotion("Mở cửa sổ"), plannedMotion("Duyệt cả")}},
		ConsentPlanned{"consent", "Duyệt cả"},
		ProgrammeSet{Items: []ItemSlot{{"a", Slot{WithParent: true}}, {"b", Slot{WithParent: true}}}})
	r.do(UnitsMarked{Units: idsOf(r.m.Units), Status: Present}, ItemBegun{"consent"})
}

// statedOnRow returns the event payload that carries the motion of "consent" with the given index.
func statedOnRow(id ID, index int, words string) ResultStated {
	motion := Motion{Row: MotionRow{"consent", index}}
	return ResultStated{ID: id, Question: words, Motion: motion, Statement: Statement{Word: WordCarried}}
}

func init() {
	goldenRecords["every-planned-motion"] = func(r *harness) {
		r.planConsent()
		opened := RoundOpened{ID: "m1", Question: "Mở hai cửa sổ", Rule: new(MotionRule())}
		opened.Row = MotionRow{"consent", 0}
		r.do(opened, MotionLeft{"m1", PutOff, ""})

		opened.ID, opened.Debated = "m2", true
		r.do(opened, MotionLeft{"m2", Dropped, ""}, statedOnRow("m3", 1, "Duyệt hai việc"), Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return ConsentPlanned{"i3", "Duyệt cả"} })
	outcomeTable = append(outcomeTable, "consent-planned/1 +")
	randomBodies["consent-planned/1"] = func(d generator) Body { return ConsentPlanned{d.item(), d.text()} }
}

func TestConsentPlanned_NamesOneOfSeveralMotions(t *testing.T) {
	r := newHarness(t)
	r.planConsent()
	r.wantRefusal(ConsentPlanned{"consent", ""}, ErrEmpty)
	r.do(r.m.EventsToReplaceRows([]Placement{plannedMotion("Duyệt cả")},
		[]Placement{plannedMotion("Duyệt hết")}, nil, r.newID)...)

	r.do(statedOnRow("m1", 0, "Duyệt hết"))
	if !r.m.IsWaiting(r.m.Item("a")) {
		t.Error("the other motion took a sub-item, because it borrowed the words")
	}

	r.do(statedOnRow("m2", 1, "Nhất trí hai việc"))
	const want = "gồm các nội dung: Thuê hội trường; Cắt cỏ"
	if got := r.m.Qualifications(r.m.Round("m2")); !slices.Equal(got, []string{want}) || r.m.NextItem() != nil {
		t.Errorf("the vote has %q, and the next item is %v", got, r.m.NextItem())
	}
}

func TestProgrammeSet_TicksAfterVoteCountOnlyIfItCoveredNothing(t *testing.T) {
	r := newHarness(t)
	r.planConsent()
	r.do(r.m.EventsToTickSubItems(map[ID]bool{"a": false, "b": false})...)
	r.do(statedOnRow("m1", 1, "Duyệt cả"))

	r.do(r.m.EventsToTickSubItems(map[ID]bool{"a": true})...)
	r.do(r.m.EventsToTickSubItems(map[ID]bool{"a": false, "b": true})...)
	if got := r.m.Round("m1").covered; !slices.Equal(got, []ID{"a"}) {
		t.Errorf("the vote covers %v", got)
	}
}

func TestCoveredItemsClause_OmitsHeadingsUnderConfidentialSubItem(t *testing.T) {
	r := newHarness(t)
	r.planConsent()
	r.do(OutlineSet{Items: []OutlineItem{{"consent", 1, ""}, {"a", 2, ""}, {"b", 3, ""}}},
		statedOnRow("m1", 1, "Duyệt cả"), ConfidentialitySet{Item: "a", Confidential: true})

	for _, m := range []*Meeting{r.m, r.m.Public()} {
		if got := m.CoveredItemsClause(m.Round("m1")); got != "gồm các nội dung: Thuê hội trường" {
			t.Errorf("the clause is %q", got)
		}
	}
}

func TestMotionCorrected_CorrectsItsPlannedMotion(t *testing.T) {
	r := newHarness(t)
	r.planConsent()
	r.do(statedOnRow("m1", 0, "Mở cửa sổ"), MotionCorrected{"m1", []TextCorrection{{"Mở cửa sổ", "Đóng cửa"}}})

	it := r.m.Item("consent")
	if got := r.m.PlannedMotions(it); got[0] != "Đóng cửa" || r.m.Proposed(it) != "Duyệt cả" {
		t.Errorf("the motions are %q, and the next is %q", got, r.m.Proposed(it))
	}
}
