package ballots_test

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/meeting/lang"
)

// gradedCases lists the files in testdata/graded, without their extensions.
var gradedCases = []string{"testdata/graded/grading", "testdata/graded/confidence", "testdata/graded/score"}

// countUnderRule counts a table of ballot papers under the rule in a JSON text.
func countUnderRule(rule, papers string) (ballots.Result, error) {
	title, r, heads, err := ballots.ReadRule("rule.json", strings.NewReader(rule))
	if err != nil {
		return ballots.Result{}, err
	}
	return ballots.Count("a.csv", strings.NewReader(papers), title, r, heads)
}

// The expected results were computed by an independent program.
func TestCountFiles_GradedMatchesReferenceResults(t *testing.T) {
	for _, stem := range gradedCases {
		r, err := ballots.Layout{}.CountFiles(stem+".csv", stem+".rule.json")
		if err != nil {
			t.Fatal(err)
		}
		got, want := decodeUntypedJSON(t, mustJSON(t, r.JSON())), decodeUntypedJSON(t,
			mustReadFile(t, stem+".want.json"))
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s:\ngot  %v\nwant %v", stem, got, want)
		}
	}
}

func TestTable_Graded(t *testing.T) {
	var got strings.Builder
	for _, stem := range gradedCases {
		r, err := ballots.Layout{}.CountFiles(stem+".csv", stem+".rule.json")
		err = errors.Join(err, ballots.Table(&got, r, lang.Vietnamese), ballots.Table(&got, r, lang.English))
		if err != nil {
			t.Fatal(err)
		}
	}
	if want := string(mustReadFile(t, "testdata/graded/tables.golden")); got.String() != want {
		t.Errorf("got\n%s\nwant\n%s", got.String(), want)
	}
}

func TestCount_GradedCellsAndStatus(t *testing.T) {
	const rule = `{"levels":["Tốt","Khá"],"base":"returned","both":"name"}`
	for papers, want := range map[string]string{
		"paper,invalid,A\n1,,1\n2,,TỐT\n3,,khá\n":           `"counts":[2,1]`,
		"paper;invalid;A;Ghi chú\n1;;*;mờ\n2;;;\n":          `"none":2`,
		"paper,invalid,A\n1,,1\n2,,\n":                      `"status":"undecided"`,
		"paper,invalid,A\n1,,1\n1,,1\n":                     `"problems":["paper 1 twice"]`,
		"paper,invalid,A\n":                                 `"percents":[null,null]`,
		"Timestamp,A\n1/2/2031 9:00,Khá\n1/2/2031 9:01,2\n": `"level":"Khá"`,
	} {
		r, err := countUnderRule(rule, papers)
		if got := string(mustJSON(t, r.JSON())); err != nil || !strings.Contains(got, want) {
			t.Errorf("%q: got %s, %v; want %s", papers, got, err, want)
		}
	}
}

func TestCount_GradedErrorsNameTheCause(t *testing.T) {
	const levels = `{"base":"valid","levels":["Good","Poor"]`
	for rule, want := range map[string]string{
		levels + `}`: `a.csv, line 2, column 4: "3" is not a level. ` +
			`Use one of 1 (Good), 2 (Poor);`,
		levels + `,"cap":"1/5","quota":1}`: `"cap" is not valid. ` +
			`The top level can be limited to a number or to a share`,
		levels + `,"decide":"best"}`:         `"decide" is not valid. Use cumulative, most, sum or none.`,
		levels + `,"alerts":{}}`:             `"alerts" must be a list`,
		levels + `,"alerts":["x"]}`:          `item 1: must be an object`,
		levels + `,"alerts":[{"txt":"x"}]}`:  `item 1: "txt" is not a known field`,
		levels + `,"alerts":[{"text":"x"}]}`: `Alert 1 has no threshold`,
		levels + `,"system":"lottery"}`:      `"system" must be one of graded`,
		`{"base":"valid","levels":[2,1]}`:    `"levels" has an error in item 1: must be text in quotes.`,
		`{"base":"valid","levels":null}`:     `"levels" must be a list`,
		`{"base":"valid","system":"graded"}`: `"levels" is not valid. Give 2 to 9 levels`,
		`{"base":"valid","cap":"1/5"}`:       `"cap" is not a known field`,
		`{"levels":["Good","Poor"]}`:         `"base" must be given`,
	} {
		_, err := countUnderRule(rule, "paper,invalid,A,B\n1,,1,3\n")
		if !errors.Is(err, ballots.ErrInput) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %s", rule, err, want)
		}
	}
}
