package meeting

import "testing"

func init() {
	goldenRecords["every-quorum-total"] = func(r *harness) {
		r.beginWithOffices()
		r.do(QuorumTotalSet{WithoutInterested}, QuorumTotalSet{AllMembers})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return QuorumTotalSet{AllMembers} })
	outcomeTable = append(outcomeTable, "quorum-total-set/1 +   NotRunning planned")
	randomBodies["quorum-total-set/1"] = func(d generator) Body {
		return QuorumTotalSet{[]QuorumTotal{AllMembers, WithoutInterested}[d.upTo(1)]}
	}
}

func TestQuorumTotal_DecidesOnlyIfInterestsLowerTheQuorum(t *testing.T) {
	inVotes := &Weighting{Measure: Shares, QuorumInVotes: true}
	for name, weighting := range map[string]*Weighting{"members": nil, "votes": inVotes} {
		t.Run(name, func(t *testing.T) {
			r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4", "u5")
			if weighting != nil {
				r.do(weighBy(*weighting, "10", "10", "10", "10", "10"))
			}
			want := func(isDoubtful, isMet bool) {
				t.Helper()
				_, forVote := r.m.DoubtfulQuorumForVote()
				_, inMinutes := r.m.DoubtfulQuorumInMinutes()
				if q := r.m.Voting(); forVote != isDoubtful || inMinutes != isDoubtful || q.Met != isMet {
					t.Errorf("the doubts are %t and %t, and the quorum is %+v", forVote, inMinutes, q)
				}
			}

			r.do(InterestDeclared{Unit: "u1", Item: "i1"})
			want(false, true)
			r.do(InterestDeclared{Unit: "u2", Item: "i1"})
			want(true, true)
			r.do(QuorumTotalSet{WithoutInterested})
			want(false, true)
			r.do(QuorumTotalSet{AllMembers})
			want(false, false)
			r.do(ItemBegun{"i2"})
			want(false, true)
		})
	}
}
