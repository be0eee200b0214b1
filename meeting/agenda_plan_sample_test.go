package meeting

import "testing"

func init() {
	doubt := DefaultsMarked{Proposed: []Default{DefaultSeats}, Of: "none"}
	goldenRecords["every-doubted-seats"] = func(r *harness) {
		r.do(Created{defaultSetup()})
		e := r.m.Elections[0]
		r.do(e.EventToDoubtSeats(), e.EventToKeepSeats())
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return doubt })
	outcomeTable = append(outcomeTable, "defaults-marked/5 Unknown   Unknown finishing")
	randomBodies[doubt.Kind()] = func(d generator) Body {
		if len(d.r.m.Elections) == 0 {
			return doubt
		}
		return d.r.m.Elections[0].EventToKeepSeats()
	}
}

func TestSeatsInDoubt_StopVoteUntilKeptOrChanged(t *testing.T) {
	for _, seats := range []int{1, 2} {
		r := newHarness(t).openHandsOnRivals(1)
		r.undo()
		open := RoundOpened{ID: "e2", Election: "office"}
		r.do(r.m.Election("office").EventToDoubtSeats())

		renamed := ElectionChanged{r.m.Election("office").NewElection}
		renamed.Name += " năm tới"
		r.do(renamed)
		r.wantRefusal(open, errSeatsInDoubt)

		r.do(r.m.EventsToConfirmSeats(r.m.Election("office"), seats)...)
		r.do(open)
	}
}
