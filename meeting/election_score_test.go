package meeting

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// sampleCriteria returns one criterion of each type.
func sampleCriteria() []Criterion {
	return []Criterion{
		{ID: "c1", Name: "Thực hiện nhiệm vụ", Max: 100_00},
		{ID: "c2", Name: "Thưởng", Kind: Bonus, Max: 5_00},
		{ID: "c3", Name: "Trừ", Kind: Penalty},
	}
}

func pointsPtr(p Points) *Points { return &p }

func TestPoints_ParseAndFormat(t *testing.T) {
	for text, want := range map[string]Points{
		"97,5":         9750,
		"97.5":         9750,
		"97,25":        9725,
		"0":            0,
		"100":          10000,
		"100,00":       10000,
		" 7 ":          700,
		"07,5":         750,
		"0,05":         5,
		"1.234,5":      123450,
		"1,234.5":      123450,
		"1.000.000":    1_000_000_00,
		"1.000.000,00": 1_000_000_00,
		"1,000,000":    1_000_000_00,
		"1234":         123400,
	} {
		if got, err := ParsePoints(text); err != nil || got != want {
			t.Errorf("%q is read as %d, %v; want %d", text, got, err, want)
		}
	}
	for _, text := range []string{
		"", " ", "mười", "-1", "+1", "1.234", "1,234", "97,125", "97,", ",5", ".", "1.23,4", "1.2345,6", "1234.567,8",
		"12.34.56", "1.234,567,8", "1,2,3", "1e3",
		"1 234", "9²", "٣", "1.000.000,01", "1000001", "99999999999999999999", "97,5 điểm",
	} {
		if got, err := ParsePoints(text); !errors.Is(err, ErrPoints) {
			t.Errorf("%q is read as %d, %v", text, got, err)
		}
	}
	for p, want := range map[Points]string{
		0: "0", 5: "0,05", 50: "0,5", 9750: "97,5", 9725: "97,25", 10000: "100", 123450: "1234,5",
		-225: "-2,25", -50: "-0,5",
	} {
		if got := p.String(); got != want {
			t.Errorf("%d is written %q, want %q", p, got, want)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		p := Points(rapid.Int64Range(0, int64(MostPoints)).Draw(t, "points"))
		if got, err := ParsePoints(p.String()); err != nil || got != p {
			t.Fatalf("%d is written %s and read as %d, %v", p, p, got, err)
		}
	})
}

// rankingLine formats the ranking as one line: "1 u3 97,75; 2= u1 96".
func rankingLine(m *Meeting) string {
	var out []string
	for _, r := range m.Ranking() {
		rank := fmt.Sprint(r.Rank)
		if r.Tied {
			rank += "="
		}
		out = append(out, fmt.Sprintf("%s %s %s", rank, r.Unit.ID, r.Total))
	}
	return strings.Join(out, "; ")
}

func TestRanking_TotalsAndTies(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, CriteriaSet{Criteria: sampleCriteria()})
	if got := rankingLine(r.m); got != "" {
		t.Errorf("nothing is scored, but %s", got)
	}
	r.do(ScoresEntered{Scores: []Score{
		// u1 has 94.
		{"u1", "c1", SelfScored, pointsPtr(9000)},
		{"u1", "c2", SelfScored, pointsPtr(500)},
		{"u1", "c3", CrossChecked, pointsPtr(100)},
		// u2 has 95, because the cross-checked score takes precedence.
		{"u2", "c1", SelfScored, pointsPtr(9900)},
		{"u2", "c1", CrossChecked, pointsPtr(9500)},
		{"u3", "c1", CrossChecked, pointsPtr(9500)}, // 95
		{"u4", "c3", SelfScored, pointsPtr(50)},     // -0.5
	}})
	if got, want := rankingLine(r.m), "1= u2 95; 1= u3 95; 3 u1 94; 4 u4 -0,5"; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	if own, ok := r.m.SelfTotal("u1"); !ok || own != 9500 {
		t.Errorf("u1 gave itself %s, %t", own, ok)
	}
	if p, ok := r.m.SelfTotal("u3"); ok {
		t.Errorf("u3 gave itself %s", p)
	}
	if p, ok := r.m.Total("u5"); ok {
		t.Errorf("u5 has %s", p)
	}
	if p, ok := r.m.Score("u2", "c1", SelfScored); !ok || p != 9900 {
		t.Errorf("%s, %t", p, ok)
	}
	if p, ok := r.m.Subtotal("u1", Penalty, CrossChecked); !ok || p != 100 {
		t.Errorf("%s, %t", p, ok)
	}
	for _, unit := range []ID{"", "u9"} {
		_, a := r.m.Score(unit, "c1", SelfScored)
		_, b := r.m.Total(unit)
		_, c := r.m.SelfTotal(unit)
		if _, d := r.m.Subtotal(unit, Basic, SelfScored); a || b || c || d {
			t.Errorf("%q has a score", unit)
		}
	}
	r.undo()
	if got := rankingLine(r.m); got != "" {
		t.Errorf("one undo should clear all scores, but left %s", got)
	}
}

// TestScores_RemovedWithMember also checks that a criterion can be removed once
// it has no scores.
func TestScores_RemovedWithMember(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(ScoresEntered{Scores: []Score{{"u5", "c1", SelfScored, pointsPtr(1)}}}, UnitRemoved{"u5"},
		UnitAdded{NewUnit{ID: "u5", Name: "Cục Công nghệ thông tin"}})
	if p, ok := r.m.Total("u5"); ok {
		t.Errorf("the scores of a unit that was removed: %s", p)
	}
	r.do(ScoresEntered{Scores: []Score{{"u1", "c1", SelfScored, nil}, {"u2", "c2", CrossChecked, nil}}}, CriteriaSet{})
	if len(r.m.Criteria) != 0 {
		t.Errorf("%v", r.m.Criteria)
	}
}

// TestRanking_IsConsistent checks that ranks follow the totals and that ties
// share a rank, for any scores.
func TestRanking_IsConsistent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"planned", "item"})
		for range 10 {
			_, _ = d.tryRandomEvent([]string{
				"criteria-set/1", "scores-entered/1", "scores-entered/1", "unit-removed/1", "undone/1",
			})
		}
		all := d.r.m.Ranking()
		for i, r := range all {
			total, ok := d.r.m.Total(r.Unit.ID)
			above := 0
			ties := 0
			for _, other := range all {
				if other.Total > r.Total {
					above++
				}
				if other.Total == r.Total {
					ties++
				}
			}
			rankOK := r.Rank == above+1 && r.Tied == (ties > 1)
			sorted := i == 0 || all[i-1].Total >= r.Total
			if !ok || total != r.Total || !rankOK || !sorted {
				t.Fatalf("%s", rankingLine(d.r.m))
			}
		}
		d.r.checkConsistent()
	})
}

func init() {
	headed := ScoresEntered{
		Scores:   []Score{{"u5", "c1", CrossChecked, pointsPtr(8025)}, {"u5", "c1", SelfScored, pointsPtr(8100)}},
		Headings: ScoreHeadings{Own: "Tự chấm", Given: "Cụm chấm", Total: "Tổng cộng"},
	}
	goldenRecords["every-score-heading"] = func(r *harness) {
		r.do(Created{defaultSetup()}, CriteriaSet{Criteria: sampleCriteria()}, headed)
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return headed })
	outcomeTable = append(outcomeTable, "scores-entered/2 +")
	randomBodies[headed.Kind()] = func(d generator) Body {
		b := randomBodies["scores-entered/1"](d).(ScoresEntered)
		b.Headings = headed.Headings
		return b
	}
}
