package meeting

import "testing"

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
		t.Errorf("the actions are %+v", r.m.Directives)
	}
}

func TestPublic_HidesActionAssignedInClosedSession(t *testing.T) {
	r := voidAssignedResolution(t)
	r.do(outcomeOf("r2", "Mua máy", WordCarried), ConfidentialitySet{Item: "i2", Confidential: true})
	if public := r.m.Public(); public.Decision("r2") == nil || public.Task("r2") != nil || r.m.Task("r2") == nil {
		t.Errorf("the public actions are %+v", public.Directives)
	}
}
