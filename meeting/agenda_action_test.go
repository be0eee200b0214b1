package meeting

import (
	"strings"
	"testing"
)

// TestFollowUps_ListsOpenActionsFirst also checks that actions can be marked
// done before and during the meeting.
func TestFollowUps_ListsOpenActionsFirst(t *testing.T) {
	list := func(r *harness) string {
		var out []string
		for _, a := range r.m.FollowUps() {
			word := string(a.ID)
			if a.Done {
				word += " done"
			}
			if a.Own() {
				word += " own"
			}
			out = append(out, word)
		}
		return strings.Join(out, ", ")
	}
	r := newHarness(t)
	r.do(Created{defaultSetup()}, FollowUpsCarried{[]CarriedFollowUp{
		{NewAction{ID: "f1", Text: "Một"}, "Hội nghị năm 2019", true, false, "", Mentions{}},
		{NewAction{ID: "f2", Text: "Hai"}, "Hội nghị năm 2019", false, true, "", Mentions{}},
		{NewAction{ID: "f3", Text: "Ba"}, "Hội nghị năm 2018", false, false, "", Mentions{}},
	}})
	r.do(PledgeGiven{NewAction{ID: "f4", Text: "Bốn"}}, ActionDone{"f2", true})
	if got, want := list(r), "f3, f4, f1 done, f2 done"; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	r.do(ItemBegun{"i1"}, ActionGiven{ID: "v1", Text: "Năm"}, ActionDone{"f1", false},
		ActionDone{"f4", true})
	if got, want := list(r), "f1, f3, v1 own, f2 done, f4 done"; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	for _, a := range r.m.Actions {
		if (a.Item == "i1") != a.Own() {
			t.Errorf("%s was given at %q", a.ID, a.Item)
		}
	}
}

func init() {
	mentions := mentionsCarried{Owner: []ID{"typed"}, Due: []ID{"typed"}}
	goldenRecords["every-next-page"] = func(r *harness) {
		action := NewAction{ID: "typed", Text: "Lan đặt phòng trước 15/1", Owner: "Lan", Due: "2021-01-15"}
		r.do(Created{defaultSetup()}, AgendaLeftOpen{}, DefaultsMarked{Proposed: []Default{DefaultAgenda}})
		r.do(FollowUpsCarried{[]CarriedFollowUp{{NewAction: action, Origin: "Cuộc họp trước"}}}, mentions)
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return mentionsCarried{Owner: []ID{"f1"}} })
	outcomeTable = append(outcomeTable, "mentions-carried/1 +")
	randomBodies["mentions-carried/1"] = func(generator) Body { return mentions }
}

// voidAssignedResolution assigns a resolution, and declares its vote void under the next item.
func voidAssignedResolution(t *testing.T) *harness {
	r := newHarnessAt(t, "item")
	r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{"t1", "r1", "Văn phòng", "Kế toán", "Quý I"},
		ItemBegun{"i3"}, RoundVoided{"r1", "Đếm sót"})
	return r
}

func TestRoundVoided_ActionReturnsIfCarriedAgain(t *testing.T) {
	for again, keepsAction := range map[*ResultStated]bool{
		new(outcomeOf("r2", "Mua máy", WordCarried)): true,
		new(outcomeOf("r2", "Mua máy", WordLost)):    false,
		new(outcomeOf("r2", "Bán xe", WordCarried)):  false,
	} {
		r := voidAssignedResolution(t)
		r.do(*again)
		task := r.m.findAction("t1")
		if (task != nil) != keepsAction || task != r.m.Task("r2") {
			t.Errorf("after %q is %s, the action is %+v", again.Question, again.Word, task)
		}
		r.checkConsistent()
	}
}

// An earlier release dropped the action, and the secretary then assigned it again.
func TestTaskGiven_ReplacesActionOfVoidVote(t *testing.T) {
	r := voidAssignedResolution(t)
	r.do(outcomeOf("r2", "Mua máy", WordCarried), TaskGiven{ID: "t2", Decision: "r2", Owner: "Văn phòng"})
	if r.m.findAction("t1") != nil || r.m.Task("r2").ID != "t2" {
		t.Errorf("the actions are %+v", r.m.Actions)
	}
}

func TestPublic_HidesActionAssignedInClosedSession(t *testing.T) {
	r := voidAssignedResolution(t)
	r.do(outcomeOf("r2", "Mua máy", WordCarried), ConfidentialitySet{Item: "i2", Confidential: true})
	if public := r.m.Public(); public.Decision("r2") == nil || public.Task("r2") != nil || r.m.Task("r2") == nil {
		t.Errorf("the public actions are %+v", public.Actions)
	}
}
