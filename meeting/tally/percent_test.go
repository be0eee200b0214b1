package tally_test

import (
	"encoding/json"
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestPercent(t *testing.T) {
	for _, c := range []struct {
		part, base int
		want       string
	}{
		{9, 13, "69,23"},
		{5, 8, "62,50"},
		{13, 13, "100"},
		{0, 13, "0"},
		{1, 2, "50"},
		{1, 3, "33,33"},
		{2, 3, "66,67"},
		{1, 800, "0,13"}, // 0,125: half up
		{1, 1_000_000, "0,01"},
		{999_999, 1_000_000, "99,99"},
		{1_000_001, 1_000_000, "100,01"},
		{14, 13, "107,69"},
		{500_001, 1_000_000, "50"},
		{math.MaxInt, math.MaxInt, "100"},
		{math.MaxInt, 1, "922337203685477580700"},
		{math.MaxInt - 1, math.MaxInt, "99,99"},
	} {
		if got, ok := tally.Percent(c.part, c.base); got != c.want || !ok {
			t.Errorf("Percent(%d, %d) = %q, %v, want %q", c.part, c.base, got, ok, c.want)
		}
	}
	for _, c := range [][2]int{{0, 0}, {1, 0}, {1, -1}, {-1, 1}} {
		if got, ok := tally.Percent(c[0], c[1]); got != "" || ok {
			t.Errorf("Percent(%d, %d) = %q, %v, want none", c[0], c[1], got, ok)
		}
	}
}

func TestShare_EmptyIsJSONNull(t *testing.T) {
	data, err := json.Marshal([]tally.Share{"69,23", ""})
	if err != nil || string(data) != `["69,23",null]` {
		t.Errorf("got %s, %v", data, err)
	}
	var back []tally.Share
	if err := json.Unmarshal(data, &back); err != nil || back[0] != "69,23" || back[1] != "" {
		t.Errorf("came back as %q, %v", back, err)
	}
}

func TestShareOf_StaysOnItsSideOfThreshold(t *testing.T) {
	rule := func(num, den int64, strict bool) tally.Rule {
		return tally.Rule{Threshold: tally.Fraction{Num: num, Den: den}, Strict: strict}
	}
	for _, c := range []struct {
		part, base tally.Weight
		rule       tally.Rule
		want       string
	}{
		{7199, 9599, rule(3, 4, false), "74.99%"},
		{7199, 9599, rule(1, 2, true), "75%"},
		{75, 100, rule(3, 4, false), "75%"},
		{500_001, 1_000_000, rule(1, 2, true), "50.01%"},
		{1, 2, rule(1, 2, true), "50%"},
		{666_660, 1_000_000, rule(2, 3, false), "66.66%"},
		{333_340, 1_000_000, rule(1, 3, true), "33.34%"},
		{2, 3, rule(2, 3, false), "66.67%"},
		{2, 3, rule(2, 3, true), "66.66%"},
		{1, 0, rule(1, 2, true), ""},
	} {
		if got := tally.ShareOf(c.part, c.base, c.rule).Format(lang.English); got != c.want {
			t.Errorf("%d of %d under %v is %q, want %q", c.part, c.base, c.rule.Threshold, got, c.want)
		}
	}
}

func TestShareOf_AgreesWithVerdict(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		den := 2 + random.Int64N(99)
		rule := tally.Rule{Threshold: tally.Fraction{Num: 1 + random.Int64N(den-1), Den: den}}
		rule.Strict = random.IntN(2) == 0
		base := 100 + random.IntN(100_000)
		needed := rule.Needed(base)
		for _, part := range []int{needed - 1, needed} {
			share := tally.ShareOf(tally.Weight(part), tally.Weight(base), rule)
			percent, err := strconv.ParseFloat(strings.Replace(string(share), ",", ".", 1), 64)
			passes := int(math.Round(100*percent)) >= rule.Needed(10_000)
			isNear := math.Abs(percent-100*float64(part)/float64(base)) < 0.0101
			if err != nil || passes != (part == needed) || !isNear {
				t.Fatalf("%d of %d is shown as %q under %+v", part, base, share, rule)
			}
		}
	}
}

func TestShare_FormatHasNoTrailingZero(t *testing.T) {
	for share, want := range map[tally.Share]string{"87,50": "87,5%", "70": "70%", "0,01": "0,01%", "": ""} {
		if got := share.Format(lang.Vietnamese); got != want {
			t.Errorf("%q is formatted as %q, want %q", share, got, want)
		}
	}
}
