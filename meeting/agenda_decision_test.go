package meeting

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

// TestHeadsAnnounced_ReplacesEarlierAnnouncement also checks that announcements
// get no decision number.
func TestHeadsAnnounced_ReplacesEarlierAnnouncement(t *testing.T) {
	r := newHarnessAt(t, "item")
	heads := Heads{
		ID: "h1", Year: 2021, Head: Person{Name: "Bạch Quốc An"}, Deputies: []Person{{Name: "Phan Anh Tuấn"}},
	}
	r.do(HeadsAnnounced{heads})
	heads.ID, heads.Number = "h2", "05/QĐ-BTP"
	r.do(HeadsAnnounced{heads})
	if r.m.Heads.Number != "05/QĐ-BTP" || r.m.Decision("h1").Struck == "" || r.m.Decision("h2").Number != 0 {
		t.Errorf("%+v", r.m.Heads)
	}
	r.do(DecisionStruck{"h2", "Chưa có Quyết định"})
	if r.m.Heads != nil {
		t.Error("the heads remain after their announcement was cancelled")
	}
	r.undo()
	if r.m.Heads == nil || r.m.Decision("h2").Struck != "" {
		t.Error("undo did not restore the announcement")
	}
}

func TestActionChanged_UpdatesAction(t *testing.T) {
	r := newHarnessAt(t, "item")
	d := NewAction{ID: "v2", By: "Thứ trưởng", Text: "Kiện toàn Hội đồng", Owner: "Các đơn vị"}
	r.do(ActionGiven{NewAction: d})
	d.Due = "2021-06-30"
	r.do(ActionChanged{d, "Thanh tra Bộ"}, ActionDone{"v2", true})
	got := *r.m.findAction("v2")
	if got.NewAction != d || got.With != "Thanh tra Bộ" || !got.Done || got.Item != "i2" {
		t.Errorf("%+v", got)
	}
}

func preparedCeremony() CeremonyPrepared {
	return CeremonyPrepared{Ceremony{
		Heads: &Heads{
			Year: 2021, Head: Person{Name: "Lê Văn Sẵn"}, Deputies: []Person{{Name: "Hà Thị Trước"}},
			Number: "25/QĐ-BTP",
		},
		Directions: []string{"Đổi mới nội dung thi đua", "Nhân rộng điển hình"},
	}}
}

func init() {
	goldenRecords["every-ceremony"] = func(r *harness) {
		r.do(Created{defaultSetup()}, preparedCeremony(), ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return preparedCeremony() })
	outcomeTable = append(outcomeTable, "ceremony-prepared/1 +")
	randomBodies["ceremony-prepared/1"] = func(d generator) Body {
		b := preparedCeremony()
		b.Directions = append([]string(nil), b.Directions[:d.upTo(len(b.Directions))]...)
		return b
	}
}

func TestCeremonyPrepared_RejectsEmptyOrUnchangedContent(t *testing.T) {
	r := newHarnessWithShares(t)
	r.wantRefusal(CeremonyPrepared{}, ErrNoChange)
	r.wantRefusal(CeremonyPrepared{Ceremony{Directions: []string{""}}}, ErrEmpty)
	r.wantRefusal(CeremonyPrepared{Ceremony{Heads: &Heads{Year: 2021}}}, ErrEmpty)
	r.do(preparedCeremony())
	r.wantRefusal(preparedCeremony(), ErrNoChange)
}

func TestCeremonyPrepared_ReachesNoDocument(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(preparedCeremony())
	documents := DumpPapers(r.m)
	for _, file := range slices.Sorted(maps.Keys(documents)) {
		for _, words := range []string{"Lê Văn Sẵn", "25/QĐ-BTP", "Nhân rộng điển hình"} {
			if strings.Contains(documents[file], words) {
				t.Errorf("%s has %q", file, words)
			}
		}
	}
}

func plannedMotion(words string) PlanRow {
	return PlanRow{Type: Moving, Offer: words, Item: "consent"}
}

// planConsent makes the items "a" and "b" ticked sub-items of "consent", whose consent motion is the
// second of two. It then begins that item.
func (r *harness) planConsent() {
	setup := defaultSetup()
	setup.Items = []NewItem{
		{ID: "consent", Name: "Việc chung", Type: Other},
		{ID: "a", Name: "Thuê hội trường", Type: Other},
		{ID: "b", Name: "Cắt cỏ", Type: Other},
	}
	r.do(Created{setup}, OutlineSet{Items: []OutlineItem{{"consent", 1, ""}, {"a", 2, ""}, {"b", 2, ""}}})
	r.do(BusinessPlaced{Rows: []PlanRow{plannedMotion("Mở cửa sổ"), plannedMotion("Duyệt cả")}},
		ConsentPlanned{"consent", "Duyệt cả"},
		ProgrammeSet{Items: []ItemSlot{{"a", Slot{WithParent: true}}, {"b", Slot{WithParent: true}}}})
	r.do(UnitsMarked{Units: idsOf(r.m.Units), Status: Present}, ItemBegun{"consent"})
}

// statedOnRow returns the event payload that carries the motion of "consent" with the given index.
func statedOnRow(id ID, index int, words string) ResultStated {
	motion := Motion{Row: MotionRow{"consent", index}}
	return ResultStated{ID: id, Question: words, Motion: motion, Word: WordCarried}
}

func init() {
	goldenRecords["every-planned-motion"] = func(r *harness) {
		r.planConsent()
		opened := RoundOpened{
			ID: "m1", Question: "Mở hai cửa sổ", Rule: new(MotionRule()),
			Row: MotionRow{"consent", 0},
		}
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
	r.do(r.m.EventsToReplaceRows([]PlanRow{plannedMotion("Duyệt cả")},
		[]PlanRow{plannedMotion("Duyệt hết")}, nil, r.newID)...)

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
