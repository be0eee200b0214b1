package meeting

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

const (
	mergedRows       = "| Flag | North |\n|^^ Flag | South |\n| Total |<< |"
	mergedSignedText = `[{"type":"minutes","file":"minutes","language":"en","body":[{"type":"table","table":{` +
		`"columns":[{"title":"Award"},{"title":"Unit"}],"rows":[["Flag","North"],["","South"]],` +
		`"merges":[{"row":1,"column":0,"rows":2,"columns":1}]}}]}]`
)

func init() {
	goldenRecords["merged-cells"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, writeMergedRows(), Closed{Draft: true})
		r.do(r.m.SignWithText([]string{mergedSignedText}, nil)...)
	}
}

func writeMergedRows() MinutesEdited {
	return writeText("t1", ItemSection("i1"), strings.Split(mergedRows, "\n")...)
}

func TestNextStep_MarksAnyEventWithMergedCells(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	for want, b := range map[string]Body{
		"minutes-edited/1/merged": writeMergedRows(),
		"decision-made/1/merged":  DecisionMade{"d1", "Awards:\n| Total |<< |"},
		"minutes-edited/1":        writeText("t2", ItemSection("i1"), "| ^^ | << 5 |"),
	} {
		r.do(b)
		if got := r.m.Head().Kind; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}

	r.revise(insertingBefore[DecisionMade](DecisionMade{"d2", mergedRows}))
	if got := r.m.Head().Kind; got != "revised/1/merged" {
		t.Errorf("a correction is stored as %s", got)
	}
}

func TestApply_AcceptsEarlierTextThatResemblesMergedCells(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	e := r.forge(writeMergedRows(), r.now)
	if err := r.m.Apply(e); err != nil || e.Kind != "minutes-edited/1" {
		t.Errorf("%s: %v", e.Kind, err)
	}
}

func TestWording_KeepsEarlierCellsThatResembleMarks(t *testing.T) {
	const prose = "Press |<< to rewind."
	want := []string{`| Lead | << 5 | ^^ | a \|<< b |`, prose}

	// The second edit adds the spaces by hand, which changed the text when it was stored.
	r := newHarness(t).beginWithFourPresent()
	for _, row := range []string{`| Lead |<< 5 |^^ | a \|<< b |`, want[0]} {
		if err := r.m.Apply(r.forge(writeText("t1", ItemSection("i1"), row, prose), r.now)); err != nil {
			t.Fatalf("%s: %v", row, err)
		}
		if got := r.m.Wording(TypedTextKey("t1")).Lines; !slices.Equal(got, want) {
			t.Errorf("%s is read as %q", row, got)
		}
	}

	if got := r.m.WordingHistory(TypedTextKey("t1"))[0].Lines; !slices.Equal(got, want) {
		t.Errorf("restoring the first version gives %q", got)
	}
}

func TestDecodeBody_RejectsMergedSuffixWithoutMarks(t *testing.T) {
	r := newHarness(t)
	e := r.forge(DecisionMade{"d1", "Tea"}, r.now)
	e.Kind += "/merged"
	if _, err := DecodeBody(e); !errors.Is(err, ErrBody) {
		t.Errorf("got %v", err)
	}
}

func TestSignWithText_MarksEveryPartIfAnyHasMerges(t *testing.T) {
	at := strings.Index(mergedSignedText, "rges")
	for want, confidential := range map[string][]string{
		"signed-text-stored/1/merged": {mergedSignedText[:at], mergedSignedText[at:]},
		"signed-text-stored/1":        {`[{"heading":"\"merges\": |^^ a"}]`},
	} {
		r := newHarness(t).closeWithClosedSession()
		r.do(r.m.SignWithText([]string{publicSignedText}, confidential)...)
		for _, e := range r.events[len(r.events)-2:] {
			if e.Kind != want {
				t.Errorf("got %s, want %s", e.Kind, want)
			}
		}
	}
}

func TestFind_MatchesRowByItsMergedCell(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(writeMergedRows(), DecisionMade{"d1", mergedRows})

	var got []string
	for _, f := range r.m.Find("flag south") {
		got = append(got, f.Name)
	}
	slices.Sort(got)
	if !slices.Equal(got, []string{"Flag | South", "| Flag | North |\n| Flag | South |\n| Total | |"}) {
		t.Errorf("found %q", got)
	}
}
