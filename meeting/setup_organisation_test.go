package meeting

import (
	"testing"

	"thuky/meeting/tally"
)

func init() {
	goldenRecords["every-company"] = func(r *harness) {
		r.do(Created{defaultSetup()}, HouseStyleSet{HouseStyle{Company: Company{"1 Phố Trăng", "0000000010"}}},
			ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body {
		return HouseStyleSet{HouseStyle{Company: Company{Code: "0000000010"}}}
	})
	outcomeTable = append(outcomeTable, "house-style-set/2 +   + finishing")
	randomBodies["house-style-set/2"] = func(d generator) Body {
		return HouseStyleSet{HouseStyle{Company: Company{d.text(), "0000000010"}}}
	}
}

func TestNamedRuleOn_CumulativeRuleHasNoLimitOnNames(t *testing.T) {
	cumulative, _ := FindRule("Bầu dồn phiếu", nil)
	board := Ballot{Seats: 5, Rule: cumulative}.newElection("board", "Hội đồng quản trị", Vietnam)
	if r := board.Rule; r.Paper != tally.Cumulative || r.Quota != 5 || r.Marks != 0 {
		t.Errorf("the rule is %+v", r)
	}
	if r := ElectionRule(Vietnam).On(board).Rule; r.Marks != 5 {
		t.Errorf("an ordinary ballot paper for 5 seats has the limit %d", r.Marks)
	}
	board.Rule.Marks = 3
	if r := cumulative.On(board).Rule; r.Marks != 3 {
		t.Errorf("the chosen limit of 3 became %d", r.Marks)
	}
}
