package meeting

import "testing"

func TestPublic_HidesThatClosedSessionRestoredResolution(t *testing.T) {
	for _, c := range []struct {
		words string
		word  ResultWord
		how   Reversal
	}{
		{"Thôi bãi bỏ", WordCarried, Rescinded},
		{"Bãi bỏ", WordLost, Reconsidered},
	} {
		r := newHarnessAt(t, "item")
		r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{ID: "t1", Decision: "r1", Owner: "Văn phòng"},
			outcomeOf("r2", "Bãi bỏ", WordCarried), ReversalMoved{"r2", "r1", Rescinded},
			ItemBegun{"i3"}, ConfidentialitySet{Item: "i3", Confidential: true},
			outcomeOf("r3", c.words, c.word), ReversalMoved{"r3", "r2", c.how})
		public := r.m.Public()
		for _, id := range []ID{"r1", "r2"} {
			if public.Round(id).Reversed != "" || public.Decision(id) != nil || public.Task(id) != nil {
				t.Errorf("%s: the public can tell what became of %s", c.how, id)
			}
		}
		if r.m.Decision("r1").Struck != "" || r.m.Task("r1") == nil || r.m.Round("r2").Reversed != c.how {
			t.Errorf("%s: the public view has changed the meeting", c.how)
		}
	}
}

func TestPublic_KeepsPublicReversals(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(outcomeOf("r1", "Mua máy", WordCarried),
		outcomeOf("r2", "Bãi bỏ", WordCarried), ReversalMoved{"r2", "r1", Rescinded},
		outcomeOf("r3", "Thôi bãi bỏ", WordCarried), ReversalMoved{"r3", "r2", Rescinded},
		ConfidentialitySet{Item: "i3", Confidential: true})
	for id, want := range map[ID]Reversal{"r1": "", "r2": Rescinded, "r3": ""} {
		if public := r.m.Public(); public.Round(id).Reversed != want || public.Decision(id).Struck != string(want) {
			t.Errorf("%s is not %q in public", id, want)
		}
	}
}
