package ballots_test

import (
	"errors"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestCountFiles_CumulativeBoardElection(t *testing.T) {
	r, err := ballots.Layout{}.CountFiles("testdata/weighted/board.csv", "testdata/weighted/board.rule.json")
	var got strings.Builder
	err = errors.Join(err, ballots.Table(&got, r, lang.Vietnamese), ballots.Table(&got, r, lang.English))
	if err != nil {
		t.Fatal(err)
	}
	if want := string(mustReadFile(t, "testdata/weighted/board.golden")); got.String() != want {
		t.Errorf("got\n%s\nwant\n%s", got.String(), want)
	}
	for _, want := range []string{
		`"returned":13,"valid":12,"invalid":1,"invalid_reasons":{"over-given":1}`, `"name":"D","agree":647500,`,
		`"elected":["C","A","B","D"],"tied":["E","F"],"open":1,"status":"tied"`,
		`"votes":{"issued":null,"returned":972500,"valid":892500,"invalid":80000,`, `"unused":25000`,
	} {
		if data := string(mustJSON(t, r.JSON())); !strings.Contains(data, want) {
			t.Errorf("%s lacks %s", data, want)
		}
	}
}

func TestCount_WeightedResults(t *testing.T) {
	const motion = "paper,invalid,Votes,A\n1,,7000000000,1\n2,,2,0\n3,,1,0\n4,torn,,\n"
	for _, c := range [][3]string{
		{`"weighted":true,"base":"valid"`, motion, `"agree":7000000000,"disagree":3,`},
		{`"weighted":true,"base":"present","present":4,"present_votes":14000000000`, motion, `"passes":false`},
		{`"weighted":true,"base":"valid","issued_votes":5`, motion, `"problems":["returned_votes\u003eissued_votes"]`},
		{`"weighted":true,"base":"valid"`, "Timestamp,votes,A\n1/1/2031,5,For\n", `"agree":5,`},
		{`"system":"cumulative","base":"valid","quota":2`, "paper,invalid,A,B\n1,,2,\n2,,2,1\n", `"over-given":1`},
		{
			`"system":"cumulative","weighted":true,"base":"valid","quota":1`,
			"paper,invalid,votes,A,B\n1,,9,5,4\n", `"invalid":0`,
		},
		{
			`"system":"cumulative","weighted":true,"base":"valid","quota":1,"marks":1`,
			"paper,invalid,votes,A,B\n1,,9,5,4\n", `"over-marked":1`,
		},
	} {
		r, err := countUnderRule("{"+c[0]+"}", c[1])
		if err != nil {
			t.Errorf("%s: %v", c[0], err)
		} else if got := string(mustJSON(t, r.JSON())); !strings.Contains(got, c[2]) {
			t.Errorf("%s: %s lacks %s", c[0], got, c[2])
		}
	}
}

func TestCount_ExplainsBadWeightedInput(t *testing.T) {
	const weighted, header = `"weighted":true,"base":"valid"`, "paper,invalid,votes,A\n"
	for _, c := range [][3]string{
		{weighted, "paper,invalid,A\n1,,1\n", `line 1, column 3: the rule is weighted`},
		{weighted, header + "1,,1.028,1\n", `line 2, column 3: "1.028" is not a number of votes`},
		{weighted, header + "1,,45.6,1\n", `"45.6" is not a number of votes`},
		{weighted, header + "1,,50%,1\n", `"50%" is not a number of votes`},
		{weighted, header + "1,,-4,1\n", `"-4" is not a number of votes`},
		{weighted, header + "1,,,1\n", `line 2, column 3: this ballot paper carries no votes`},
		{weighted, header + "1,,999999999999999,1\n2,,1,1\n", `line 3, column 3: there are too many votes`},
		{weighted + `,"system":"cumulative","quota":1`, header + "1,,4,x\n", `line 2, column 4: "x" is not a number`},
		{weighted + `,"system":"cumulative"`, header, `"quota" must be from 1 to 1000`},
		{weighted + `,"levels":["Good","Fair"]`, header, `"weighted" cannot be used with this type of ballot paper`},
		{`"weighted":true,"base":"present","present":9`, header, `"present_votes" must be given`},
		{`"base":"valid","issued_votes":9`, header, `"weighted" must be true`},
	} {
		_, err := countUnderRule("{"+c[0]+"}", c[1])
		sentence, _ := lang.Sentence(err)
		if !errors.Is(err, ballots.ErrInput) || !strings.Contains(sentence[lang.English], c[2]) {
			t.Errorf("%s: got %v, want %s", c[0], err, c[2])
		}
	}
}

func TestCount_ReadsNumbersAsSpreadsheetsWriteThem(t *testing.T) {
	const cumulative = `{"system":"cumulative","weighted":true,"base":"valid","quota":2}`
	for _, c := range []struct{ rule, plain, written string }{
		{cumulative, "votes;A;B\n1;;1200000;310000;", "votes;A;B\n1;;1.200.000;310 000;-"},
		{cumulative, "votes;A;B\n1;;1200;5;7", "votes;A;B\n1;;1,200.00;5.0;7 cổ phần"},
		{cumulative, "votes;A;B\n1;;9;5;7", "votes;A;B\n1;;9;5;7\nTong cong;;9;5;7"},
		{cumulative, "votes;A;B\n1;;9;5;7", "votes;A;B\n1;;9;5;7\nSubtotal;;9;5;7"},
		{cumulative, "votes;A;B\n1;;9;5;7\n2;;4;;8", "votes;A;B\nCong ty An;;9;5;7\nTổng công ty Bình;;4;;8"},
		{`{"levels":["Good","Fair"],"base":"valid"}`, "A;B\n1;;1;2", "A;B\n1;;1.0;2,00"},
		{`{"system":"irv"}`, "A;B\n1;;1;", "A;B\n1;;1.00;0.0"},
	} {
		want, wantErr := countUnderRule(c.rule, "paper;invalid;"+c.plain)
		got, err := countUnderRule(c.rule, "paper;invalid;"+c.written)
		if err = errors.Join(err, wantErr); err != nil {
			t.Errorf("%q: %v", c.written, err)
		} else if got, want := mustJSON(t, got.JSON()), mustJSON(t, want.JSON()); string(got) != string(want) {
			t.Errorf("%q\ngot  %s\nwant %s", c.written, got, want)
		}
	}
}

func TestCount_RefusesFiguresAsCandidates(t *testing.T) {
	const cumulative = `"system":"cumulative","base":"valid","quota":2`
	for _, c := range [][3]string{
		{cumulative, "A,B,Total", `column 5: "Total" is not a candidate`},
		{cumulative + `,"weighted":true`, "votes,Tổng số phiếu bầu,A", `column 4: "Tổng số phiếu bầu" is not a`},
		{cumulative, "A,Còn lại", `"Còn lại" is not a candidate`},
		{cumulative, "votes,A", `add "weighted": true`},
		{`"system":"irv"`, "Votes,A,B", `add "weighted": true`},
		{`"levels":["Good","Fair"],"base":"valid"`, "A,Tổng cộng", `"Tổng cộng" is not a candidate`},
		{cumulative, "Công,Tòng,Tổng công ty An Phát,Total Gardens", ""},
	} {
		_, err := countUnderRule("{"+c[0]+"}", "paper,invalid,"+c[1]+"\n")
		sentence, _ := lang.Sentence(err)
		if (err == nil) != (c[2] == "") || !strings.Contains(sentence[lang.English], c[2]) {
			t.Errorf("%s: got %v, want %s", c[1], err, c[2])
		}
	}
}

func TestCount_TellsNamesFromTotals(t *testing.T) {
	for label, isTotal := range map[string]bool{
		"Tong Cong Minh": false, "Tong So Hoa": false, "Tong cong ty An": false, "Tổng công ty An": false,
		"Tổng cục Mẫu": false, "Cộng đồng Mẫu": false, "Tống Công Minh": false,
		"Tong cong": true, "TONG SO PHIEU:": true, "Tong cong (2)": true, "Tổng cộng tỷ lệ": true, "Total": true,
	} {
		file := "paper,invalid,Total,Tổng cục Mẫu,Cộng đồng\n1,,1,0,1\n" + label + ",,1,0,1"
		got, err := countUnderRule(`{"base":"valid"}`, file)
		counted, reported := got.Returned == 2, got.Total != lang.Text{}
		if err != nil || len(got.Names) != 3 || counted == isTotal || reported != isTotal {
			t.Errorf("%s: counted %t, reported %t, %v", label, counted, reported, err)
		}
	}
}

func TestTable_DoesNotRoundShareToThreshold(t *testing.T) {
	rule := tally.Default(tally.Valid)
	rule.Weighted, rule.Threshold, rule.Strict = true, tally.Fraction{Num: 3, Den: 4}, false
	papers := strings.NewReader("paper,invalid,votes,A\n1,,7199,1\n2,,2400,0\n")
	r, err := ballots.Count("motion.csv", papers, "", rule, tally.Heads{})
	var table strings.Builder
	if err = errors.Join(err, ballots.Table(&table, r, lang.English)); err != nil {
		t.Fatal(err)
	}
	data := string(mustJSON(t, r.JSON()))
	if !strings.Contains(table.String(), " 74.99 ") || !strings.Contains(data, `"percent":"75"`) {
		t.Errorf("the table is\n%s\nand the JSON is %s", &table, data)
	}
}
