package meeting

import (
	"slices"
	"strings"
	"testing"
)

func init() {
	goldenRecords["every-page-text"] = func(r *harness) {
		style := HouseStyle{PageHeader: []string{"Hội Trăng Rằm"}, PageFooter: []string{"1 Phố Trăng", "Mã số 10"}}
		r.do(Created{defaultSetup()}, HouseStyleSet{style}, ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body {
		return HouseStyleSet{HouseStyle{PageFooter: []string{"1 Phố Trăng"}}}
	})
	outcomeTable = append(outcomeTable, "house-style-set/3 +   + finishing")
	randomBodies["house-style-set/3"] = func(d generator) Body {
		return HouseStyleSet{HouseStyle{PageHeader: []string{d.text()}}}
	}
}

func TestHouseStyleSet_LimitsPageHeaderAndFooter(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	longest := strings.Repeat("ă", maxPageTextLength)
	for _, lines := range [][]string{{longest, "a"}, slices.Repeat([]string{"a"}, maxPageTextLines+1), {"a\nb"}} {
		r.wantRefusal(HouseStyleSet{HouseStyle{PageHeader: lines}}, errPageText)
		r.wantRefusal(HouseStyleSet{HouseStyle{PageFooter: lines}}, errPageText)
	}
	style := HouseStyle{PageHeader: []string{longest}, PageFooter: slices.Repeat([]string{"a"}, maxPageTextLines)}
	r.do(HouseStyleSet{style}, ItemBegun{"i1"}, Closed{Draft: true}, MinutesSigned{})
	r.wantRefusal(HouseStyleSet{HouseStyle{PageHeader: style.PageHeader}}, ErrAdjourned)
	r.wantRefusal(HouseStyleSet{HouseStyle{PageFooter: style.PageFooter}}, ErrAdjourned)
}
