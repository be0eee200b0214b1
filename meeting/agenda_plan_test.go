package meeting

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// plannedHarness returns a meeting with the elections "a" and "b", and the given plan. change may be nil.
func plannedHarness(t *testing.T, change func(a, b *NewElection), plan ...PlanRow) *harness {
	r, setup := newHarness(t), defaultSetup()
	a := NewElection{ID: "a", Name: "Thư ký", Office: OtherOffice, Rule: newRule(SecretPapers, 1)}
	b := NewElection{ID: "b", Name: "Thủ quỹ", Office: OtherOffice, Rule: newRule(SecretPapers, 1)}
	if change != nil {
		change(&a, &b)
	}
	setup.Elections = []NewElection{a, b}
	r.do(Created{setup}, BusinessPlaced{Rows: plan, Replace: true})
	return r
}

func votedAt(election, item ID) PlanRow { return voteOn(election).Under(item) }

var everyonePresent = UnitsMarked{[]ID{"u1", "u2", "u3", "u4", "u5"}, Present}

// followElections takes the suggested steps of the elections, and returns each with its item.
func (r *harness) followElections() string {
	var steps []string
	for range 40 {
		d := findFunc(DueSteps(r.m), func(d DueStep) bool { return (d.Election != nil && !d.Another) || d.Leaves })
		if it := d.Resumes; it != nil {
			r.do(ItemBegun{it.ID})
		}
		switch d.Duty {
		case "item":
			r.do(ItemBegun{d.Item.ID})
		case "nominee":
			steps = append(steps, fmt.Sprint(r.m.currentItemID(), ":list-", d.Election.ID))
			r.do(Nominated{d.Election.ID, NewNominee{ID: r.newID(), Unit: "u1"}})
		case "list":
			r.do(NominationsClosed{d.Election.ID})
		case "vote", "unopposed":
			steps = append(steps, fmt.Sprint(r.m.currentItemID(), ":vote-", d.Election.ID))
			r.do(ResultStated{ID: r.newID(), Election: d.Election.ID, Winners: []ID{d.Election.Nominees[0].ID}})
		}
	}
	return strings.Join(steps, " ")
}

// formatPlan lists each row after the number of its item.
func formatPlan(m *Meeting) string {
	var rows []string
	for _, p := range m.Plan() {
		election := cmp.Or(m.Election(p.Election), &Election{}).Name
		if p.Offer != "" {
			election = p.Offer + "?"
		}
		if p.Type == Moving {
			election = p.Offer
		}
		rows = append(rows, strings.TrimSpace(fmt.Sprint(indexByID(m.Items, p.Item)+1, " ", p.Type, " ", election)))
	}
	return strings.Join(rows, "; ")
}

func wantPlan(t *testing.T, m *Meeting, want string) {
	t.Helper()
	if got := formatPlan(m); got != want {
		t.Errorf("plan = %s\n  want %s", got, want)
	}
}

func TestDues_FollowPlan(t *testing.T) {
	share := func(a, b *NewElection) { a.Shared, b.Shared = true, true }
	for want, r := range map[string]*harness{
		"i2:list-b i2:vote-b i2:list-a i2:vote-a": plannedHarness(t, nil, votedAt("b", "i2"), votedAt("a", "i2")),
		"i2:list-a i2:list-b i2:vote-a i2:vote-b": plannedHarness(t, share, votedAt("a", "i2"), votedAt("b", "i2")),
		"i2:list-a i2:vote-a i3:list-b i3:vote-b": plannedHarness(t, share, votedAt("a", "i2"), votedAt("b", "i3")),
		"i2:list-b i3:vote-b": plannedHarness(t, nil, nominationsFor("b").Under("i2"),
			votedAt("b", "i3")),
	} {
		r.do(ItemBegun{"i1"}, everyonePresent)
		if got := r.followElections(); got != want {
			t.Errorf("steps = %s, want %s", got, want)
		}
	}
}

func TestDues_ResumeItemOfUnfinishedElectionBeforeClosing(t *testing.T) {
	r := plannedHarness(t, nil, votedAt("a", "i2"))
	r.do(ItemBegun{"i1"}, everyonePresent, ItemBegun{"i2"}, Nominated{"a", NewNominee{ID: "n", Unit: "u1"}})
	r.do(ItemBegun{"i3"})
	if got := r.followElections(); got != "i2:vote-a" || r.m.RunningItem().ID != "i4" {
		t.Errorf("steps = %s, ending under %s", got, r.m.RunningItem().ID)
	}
}

func TestPublic_HidesElectionOfConfidentialItem(t *testing.T) {
	stored := plannedHarness(t, nil, votedAt("a", "i2"), votedAt("b", "i3"))
	implied, setup := newHarness(t), stored.m.initialSetup()
	setup.Items = slices.Clone(setup.Items)
	setup.Items[1] = NewItem{ID: "i2", Name: "Bầu Thư ký", Type: Balloting}
	setup.Items[2] = NewItem{ID: "i3", Name: "Bầu Thủ quỹ", Type: Balloting}
	implied.do(Created{setup})
	for _, r := range []*harness{stored, implied} {
		r.do(ConfidentialitySet{Item: "i3", Confidential: true})
		if r.m.Public().Election("b") != nil {
			t.Error("the election is public before its vote")
		}
		r.do(ItemBegun{"i3"})
		r.do(r.m.EventToPlace(PlanRow{Type: Balloting, Offer: "Bí thư", Item: "i3"}, votedAt("a", "i2")))
		wantPlan(t, r.m.Public(), "2 balloting Thư ký")
	}
}

func TestBusinessPlaced_RefusesVoteBeforeItsSource(t *testing.T) {
	r := plannedHarness(t, func(_, b *NewElection) { b.From = "a" }, votedAt("a", "i3"), votedAt("b", "i3"))
	if err := r.m.Check(r.m.EventToPlace(votedAt("b", "i2")), plannedStart); !errors.Is(err, errVoteBeforeSource) {
		t.Errorf("Check = %v", err)
	}
}

func TestBusinessPlaced_OutlivesStruckItem(t *testing.T) {
	r := plannedHarness(t, nil)
	r.do(ItemBegun{"i1"}, ItemInserted{ID: "new", Name: "Bầu cử", Type: Other, Before: "i4"})
	inserted := r.m.Head().Seq
	r.do(r.m.EventToPlace(votedAt("a", "new")))
	r.do(Revised{Head: r.m.Head().Seq, Splices: []Splice{{Seq: inserted, Remove: true}}})
	if len(r.m.Unplaced()) != 2 {
		t.Errorf("unplaced = %v, want both elections", r.m.Unplaced())
	}
}

func TestEventToPlaceElection_KeepsPlaceOfOffer(t *testing.T) {
	r := plannedHarness(t, nil, PlanRow{Nomination, "", "Bí thư", "i2", false},
		PlanRow{Balloting, "", "Bí thư", "i3", false},
		votedAt("a", "i3"))
	r.do(ElectionAdded{NewElection{ID: "c", Name: "Chi ủy", Rule: newRule(SecretPapers, 1)}},
		r.m.EventToPlaceElection("c", "i3", "Bí thư"))
	wantPlan(t, r.m, "2 nomination Chi ủy; 3 balloting Chi ủy; 3 balloting Thư ký")
	r.do(r.m.EventToPlace(votedAt("c", "i1")))
	wantPlan(t, r.m, "1 balloting Chi ủy; 3 balloting Thư ký")
}

func TestNextMeeting_KeepsPlanAndPlacesPostponedElection(t *testing.T) {
	r := plannedHarness(t, nil, votedAt("a", "i3"))
	r.do(ItemBegun{"i1"}, ElectionsPostponed{ID: "p", Elections: []ID{"b"}})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	wantPlan(t, next.m, "3 balloting Thủ quỹ; 4 balloting Thư ký")
}

func TestCloseGapsInLabels_RenumbersEachStyle(t *testing.T) {
	for labels, want := range map[string]string{
		"1. 3. >3.1 >3.3 new 4.": "1. 2. 2.1 2.2 3. 4.",
		"a) c) new":              "a) b) c)",
		"I. >1. III. >2. >3.":    "I. 1. II. 2. 3.",
		"a) b) c) d) đ) new":     "a) b) c) d) đ) e)",
		"24/117 24/119":          "24/117 24/119",
	} {
		var outline []OutlineItem
		for label := range strings.FieldsSeq(labels) {
			level := 1 + strings.Count(label, ">")
			outline = append(outline, OutlineItem{ID(label), level, strings.Trim(label, ">new")})
		}
		CloseGapsInLabels(outline, "", func(id ID) bool { return id == "new" })
		var got []string
		for _, o := range outline {
			got = append(got, o.Label)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %v, want %s", labels, got, want)
		}
	}
}

func TestGuessPlan_ReadsEverydayWords(t *testing.T) {
	for agenda, want := range map[string]string{
		"Chấm điểm, bình xét thi đua|Bế mạc":              "1 scores; 1 balloting Thư ký; 1 balloting Thủ quỹ",
		"Ứng cử, đề cử|Bầu cử Thủ quỹ khóa mới":           "1 nomination Thủ quỹ; 2 balloting Thủ quỹ",
		"Bình xét Bằng khen và Giấy khen năm 2031":        "1 balloting Bằng khen?; 1 balloting Giấy khen?",
		"Bầu Tổ kiểm phiếu|Bầu Thư ký|Kiểm phiếu":         "1 tellers; 1 motion Bầu Tổ kiểm phiếu; 2 balloting Thư ký",
		"Bầu Cụm trưởng; ký kết giao ước":                 "1 heads; 1 pledging",
		"Nominations|To elect a captain":                  "1 nomination Captain?; 2 balloting Captain?",
		"1. Elections|a) Bosun|b) Purser (2)":             "2 balloting Bosun?; 3 balloting Purser?",
		"1. Bầu Thư ký|a) Đề cử|b) Bỏ phiếu":              "2 nomination Thư ký; 3 balloting Thư ký",
		"Election of Warden|Election of Warden for Ely":   "1 balloting Warden?; 2 balloting Warden for Ely?",
		"Chọn một xã đề nghị tỉnh tặng Giấy khen":         "1 balloting Giấy khen?",
		"Xét tặng Bằng khen của Sở Mây và Gió":            "1 balloting Bằng khen của Sở Mây và Gió?",
		"Bình xét Giấy khen bằng phiếu kín":               "1 balloting Giấy khen?",
		"Bầu Đoàn Chủ tịch|Thảo luận":                     "1 motion Bầu Đoàn Chủ tịch",
		"To adopt a logo|That fees rise|To note the mail": "1 motion To adopt a logo; 2 motion That fees rise",
		"Bầu Thư ký|Văn nghệ|Công bố kết quả":             "1 balloting Thư ký; 3 result",
		"Bầu Thư ký, công bố kết quả":                     "1 balloting Thư ký",
		"Tiến hành bầu cử và công bố kết quả":             "1 balloting Thư ký; 1 balloting Thủ quỹ",
		"Tiến hành bầu cử, công bố kết quả":               "1 balloting Thư ký; 1 balloting Thủ quỹ",
		"Bầu cử Ban Chấp hành, Ban Kiểm tra":              "1 balloting Ban Chấp hành?; 1 balloting Ban Kiểm tra?",
	} {
		r, lines := plannedHarness(t, nil), ParseAgenda(strings.Split(agenda, "|"))
		var items []NewItem
		for _, line := range lines {
			items = append(items, NewItem{ID: r.newID(), Name: line.Name, Type: ItemTypeOf(line.Name)})
		}
		guess := BusinessPlaced{Rows: r.m.GuessPlan(items, lines), Replace: true, With: true}
		r.do(append(r.m.AgendaReplacementPayloads(items, lines), guess)...)
		wantPlan(t, r.m, want)
	}
}

func TestWaitingMotions_UsesOneRowForEachDecision(t *testing.T) {
	r := plannedHarness(t, nil, PlanRow{Moving, "", "Mua loa", "i2", false},
		PlanRow{Moving, "", "Sơn cổng", "i2", false},
		PlanRow{Moving, "", "Sửa mái", "i2", false}, PlanRow{Moving, "", "Sửa mái", "i3", false})
	r.do(ItemBegun{"i1"}, everyonePresent, ItemBegun{"i2"})
	for _, step := range [][2]string{{"Sửa mái", "Mua loa"}, {"Thuê loa", "Sơn cổng"}, {"Thay cổng", ""}} {
		r.do(ResultStated{ID: r.newID(), Question: step[0], Word: WordCarried})
		if got := r.m.Proposed(r.m.Item("i2")); got != step[1] {
			t.Errorf("after %q the next motion is %q, want %q", step[0], got, step[1])
		}
	}
	if got := r.m.Proposed(r.m.Item("i3")); got != "Sửa mái" {
		t.Errorf("the next item proposes %q", got)
	}
}

func TestNextMeeting_CopiesRowsOfMotionsAndResults(t *testing.T) {
	r := plannedHarness(t, nil, votedAt("a", "i2"), PlanRow{Moving, "", "Mua loa", "i2", false},
		PlanRow{Announcing, "a", "", "i3", false})
	r.do(ItemBegun{"i1"})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	wantPlan(t, next.m, "2 motion Mua loa; 2 balloting Thư ký; 3 result")
}

func TestEventsToSetPlan_RemovesOnlyElectionsOfStandardType(t *testing.T) {
	standard := TemplateOf("annual", TemplatesOf(Britain, nil))
	own := standard
	own.Ballots = []Ballot{{Name: "Bosun", Seats: 2, Office: DeputyOffice}}
	for want, kind := range []Template{standard, own} {
		r := newHarness(t)
		r.do(NewMeetingEvents(kind.Setup(2020, plannedStart, r.newID), ConciseMinutes, kind.Defaults())...)
		r.do(r.m.EventsToSetPlan(nil, nil, r.newID)...)
		if len(r.m.Elections) != want || len(r.m.Unplaced()) != want {
			t.Errorf("%d elections remain and %d lack an item, want %d", len(r.m.Elections), len(r.m.Unplaced()), want)
		}
	}
}

func init() {
	pledge := BusinessPlaced{Rows: []PlanRow{{Type: Pledging, Item: "i3"}}}
	goldenRecords["every-placement"] = func(r *harness) {
		r.do(Created{defaultSetup()}, pledge)
		r.do(BusinessPlaced{[]PlanRow{votedAt("flag", "i2"), {Balloting, "", "Thủ quỹ", "i3", false}}, true, true})
		r.do(ItemBegun{"i1"}, ItemSetAside{"i3", ItemNotTaken, ""}, ItemBegun{"i2"})
		r.do(ItemSetAside{"i2", ItemPostponed, "Hết giờ"}, Closed{})
	}
	goldenRecords["doubt-rows"] = func(r *harness) {
		unnamed := PlanRow{Type: Balloting, Offer: UnnamedElection, Item: "i2"}
		r.do(Created{defaultSetup()}, eventToSetPlan([]PlanRow{unnamed, doubtUnder("i3"), doubtUnder("i4")}))
	}
	goldenRecords["motion-rows"] = func(r *harness) {
		r.do(Created{defaultSetup()}, eventToSetPlan(nil))
		r.do(BusinessPlaced{Rows: []PlanRow{
			{Moving, "", "Mua loa mới", "i2", false},
			{Moving, "", anyMotions, "i3", false},
			{Announcing, "flag", "", "i4", false},
		}})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return pledge },
		func(*harness) Body { return ItemSetAside{"i4", ItemPostponed, "Hết giờ"} })
	outcomeTable = append(outcomeTable, "business-placed/1 +", "item-set-aside/1 +")
	randomBodies["item-set-aside/1"] = func(d generator) Body {
		return ItemSetAside{d.item(), []Disposal{ItemNotTaken, ItemPostponed}[d.upTo(1)], d.text()}
	}
	randomBodies["business-placed/1"] = func(d generator) Body {
		p := PlanRow{Type: rowItemTypes[d.upTo(len(rowItemTypes)-1)], Item: d.idOrEmpty(d.item())}
		if p.Type == Nomination || p.Type == Balloting {
			p.Election = d.election()
		}
		return BusinessPlaced{Rows: []PlanRow{p}}
	}
}
