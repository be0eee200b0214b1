package ballots_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
)

// countWithLayout counts a table, and returns the winners and the reading as text,
// or the message with which the table was refused.
func countWithLayout(t *testing.T, rule, table string, l ballots.Layout) string {
	t.Helper()
	r, err := l.CountFiles(writeTemp(t, "a.csv", []byte(table)), writeTemp(t, "rule.json", []byte(rule)))
	if message, ok := errors.AsType[*lang.Error](err); ok && errors.Is(err, ballots.ErrInput) {
		return "refused: " + message.Text[lang.English]
	} else if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%v %d valid. %s", r.Elected, r.Valid, lang.Join(r.Reading, " ")[lang.English])
}

const (
	runOff = `{"system": "irv"}`

	twoElections = "Timestamp,Chair [Ann],Chair [Ben],Treasurer [Cara],Treasurer [Dev]\nt,2,1,1,2\nt,2,1,1,2\nt,1,2,,\n"
	numberedOnes = "Timestamp,1st choice,2nd choice,3rd choice\nt,3,1,2\nt,3,1,2\nt,1,2,3\n"
)

func TestCount_ReadsRankedShapes(t *testing.T) {
	for _, c := range [][2]string{
		{"Ann,Ben,Cara\n1,2,3\n2,1,3\n1,3,2\n", "[Ann] 3 valid. Candidates (column 1-3): Ann; Ben; Cara."},
		{"Ann,Ben,Cara\n1,2,3\n2,1,3\n3,1,2\n", "[Ben] 3 valid. Candidates (column 1-3)"},
		{
			"Voter,Ann,Ben\nK7,1,2\nK8,2,1\nK9,1,\n",
			"[Ann] 3 valid. Candidates (column 2-3): Ann; Ben. Ignored columns: 1 “Voter”.",
		},
		{"No,Ann,Ben,Cara\n1,1,2,3\n2,2,1,3\n3,1,3,2\n", "[Ann] 3 valid. Candidates (column 2-4)"},
		{"Member ID,Ann,Ben\n1042,1,2\n77,1,2\n3,2,1\n", "[Ann] 3 valid. Candidates (column 2-3)"},
		{"Election of the chair,,\nAnn,Ben,Cara\n1,2,\n1,,\n", "[Ann] 2 valid. Candidates (column 1-3)"},
		{"paper,Ann,Ben\n1,1,2\n2,1,\nTotal,2,2\n", "[Ann] 2 valid. Candidates (column 2-3): Ann; Ben."},
		{"Timestamp,Ann,Why?,Ben\nt,First,She is keen,Second\nt,First choice,,N/A\n", "(column 2,4): Ann; Ben."},
		{"Timestamp,Ann,Ben\nt,Rank #2,Rank #1\nt,,1 - best\n", "[Ben] 2 valid."},
		{"Dấu thời gian,An,Bình\nt,Ưu tiên 2,Ưu tiên 1\nt,Thứ hai,Lựa chọn thứ nhất\n", "[Bình] 2 valid."},
		{"Timestamp,Q [Ann],Q [RON],Anything else?\nt,2,1,\n", "[] 1 valid. Candidates (column 2-3)"},
		{
			"Timestamp,Chair [First],Chair [Second],Chair [Third]\nt,Ann,Ben,Cara\nt,Ben,ann,\nt,Ann,Cara,Ben\n",
			"[Ann] 3 valid. Candidates (column 2-4, one choice in each, in order): Ann; Ben; Cara.",
		},
		{"No,Choice 1,Choice 2\n1,Ann,Ben\n2,Ben,Ann\n3,Ann\n", "[Ann] 3 valid. Candidates (column 2-3, one choice"},
		{
			"ID,Start time,Name,Rank them\n1,t,Di,Ann;Ben;Cara;\n2,t,Ed,Ben;Ann;Cara;\n3,t,Flo,Ann;Cara;Ben;\n",
			"[Ann] 3 valid. Candidates (column 4, the whole order in one cell): Ann; Ben; Cara.",
		},
		{"Voter,Order\na,Ann > Ben\nb,Ben > Ann\nc,Ann\nd,Ann = Ben\n", "[Ann] 3 valid."},
		{"Voter,Order\na,\"Ann, Ben\"\nb,\"Ben, Ann\"\nc,Ben\n", "[Ben] 3 valid."},
		{"Timestamp,Ann [Lab],Ben [Con],Cara\nt,1,2,3\nt,1,,\n", "[Ann [Lab]] 2 valid. Candidates (column 2-4)"},
		{"Timestamp,1. Ann,2. Ben\nt,1,2\nt,1,\n", "[1. Ann] 2 valid."},
		{"Timestamp,ID card [Ann],ID card [Ben]\nt,1,2\nt,1,\n", "[ID card [Ann]] 2 valid."},
		{"Ann,Ben,Cara,No\n1,2,3,1\n2,1,3,2\n1,3,2,3\n", "[Ann] 3 valid. Candidates (column 1-3)"},
		{"No,Ann,Ben\n1.0,1.0,2.0\n2.0,2.0,1.0\n3.0,1,2\n", "[Ann] 3 valid. Candidates (column 2-3)"},
		{"Voter,Ann,Ben\n1,1,2\n,2,1\n3,1,2\n4,1,2\n", "[Ann] 4 valid. Candidates (column 2-3)"},
		{"Voter,1st,2nd\n,Ann,Ben\n2.0,Ben,Ann\n3.0,Ann,\n", "[Ann] 3 valid."},
		{"Choice 2,No,Choice 1\nBen,1,Ann\nAnn,2,Ben\nBen,3,Ann\n", "[Ann] 3 valid."},
		{"Rock,Paper,Scissors\n2,1,3\n3,1,2\n", "[Paper] 2 valid."},
		{"Board,,\nAnn,Ben,Cara\n1,2,\n1,,\n", "Ignored line 1, above the headings: “Board”."},
		{
			"Respondent ID,Date,Chair,,\n,,Ann,Ben,Cara\n1180,t,1,2,3\n1187,t,1,3,2\n",
			"[Chair [Ann]] 2 valid. Candidates (column 3-5)",
		},
	} {
		if got := countWithLayout(t, runOff, c[0], ballots.Layout{}); !strings.Contains(got, c[1]) {
			t.Errorf("%q gives %s\nwant %s", c[0], got, c[1])
		}
	}
}

func TestCount_RefusesUnclearColumns(t *testing.T) {
	for _, c := range [][2]string{
		{twoElections, "--columns 2-3 (Chair [Ann]); --columns 4-5 (Treasurer [Cara])"},
		{"Timestamp,Ann,Ben,Cara,Dev\nt,2,1,1,2\nt,1,2,2,1\n", "may be several questions"},
		{"Timestamp,Chair 1,Chair 2,Clerk 1,Clerk 2\nt,A,B,C,D\nt,B,A,D,C\n", "has 2 questions"},
		{numberedOnes, "“--shape choices”"},
		{"1,2,3\n2,1,3\n1,3,2\n", "“--shape candidates”"},
		{
			"Papers,Ann,Ben\n12,1,2\n30,2,1\n7,1,\n",
			`whether "Papers" is part of the election. Choose the columns with --columns, as in --columns 2-3`,
		},
		{"Papers,1st,2nd\n1200,Ann,Ben\n3000,Ben,Ann\n", `whether "Papers" is part`},
		{"Timestamp,Q [Ann],Q [Ben],Your year\nt,1,2,1\nt,2,1,3\n", `whether "Your year" is part`},
		{"Timestamp,1st,2nd,Last\nt,Ann,Ben,Cara\nt,Cara,Ann,Ben\nt,Ben,Cara,Ann\n", `whether "Last" is part`},
		{"Timestamp,Days\nt,Mon;Tue\nt,Mon;Tue;Wed\nt,Tue;Wed\n", "never change their order"},
		{"Timestamp,Chair\nt,Ann\nt,Ben\n", "not clear which columns"},
		{"Timestamp,Ann,Ben\nt,1,2\nt,maybe,1\nt,maybe,1\n", `"maybe" is not a rank`},
		{"Ann > Ben\nBen > Ann\nAnn > Ben\nAnn > Ben\n", "Insert a row of headings"},
		{"Ann,Ben\n1,2\n,\n2,1\n", "enter - in a cell"},
		{"Candidate,Tom,Sue,Bob\nAnn,1,1,2\nBen,2,3,1\nCara,3,2,3\n", "each column may be a ballot paper"},
		{"Candidate,Tom,Sue\nAnn,2,1\nBen,1,2\n", "each column may be a ballot paper"},
		{"Rank,Voter 1,Voter 2,Voter 3\n1,Ann,Ben,Ann\n2,Ben,Ann,Ben\n", "each column may be a ballot paper"},
		{"Timestamp,Q [Ann],Q [Ben],Q [Cara]\nt,First,Second,Last\nt,Second,First,Last\n", `"Last" is not a rank`},
		{"Timestamp,Ann,Ben,Why?\nt,1,2,\nt,2,1,First time voting\n", `whether "Why?" is part`},
		{"Order,Count\nAnn>Ben,2\nAnn>Ben,3\nBen>Ann,4\n", `whether "Count" is part`},
		{"votes,1st,2nd\n1,Ann,Ben\n2,Ann,Ben\n3,Ben,Ann\n", `whether "votes" is part`},
		{"Age,Seconds,Ann,Ben\n34,100,1,2\n51,100,1,2\n", "as in --columns 3-4"},
		{"1st,2nd,3rd\nAnn,None,None\nBen,None,None\nAnn,Ben,Di\nBen,Ann,Di\n", `"None" is often repeated`},
		{"1st,2nd\n\"Ann, Ben\",Di\nAnn,Ben\nBen,Ann\nAnn,Di\n", `"Ann, Ben" names several candidates`},
		{"1st,2nd\nAnn,Ben\nBen,Ann\nAnn,undervote\n", "left empty, not a candidate. Clear those cells"},
		{"Voter,Order\na,Ann>Ben\nb,Ben>Ann\nc,Over-vote>Ann\n", "as in Ann=Ben"},
		{"1st,2nd\nAnn,Ben\nBen,Ann\nAnn.,Ben\n", `"Ann" and "Ann." may be one candidate`},
		{"Voter,Ann,Ben\n3,1,2\n1,2,1\n2,1,2\n", `whether "Voter" is part`},
		{"Ann,Ben,Cara\n1.0E+00,2,3\n2.0E+00,1,3\n1.0E+00,2,3\n", `whether "Ann" is part`},
		{"Minutes of the board\n", "not clear which columns"},
	} {
		got := countWithLayout(t, runOff, c[0], ballots.Layout{})
		if !strings.HasPrefix(got, "refused") || !strings.Contains(got, c[1]) {
			t.Errorf("%q gives %s\nwant %s", c[0], got, c[1])
		}
	}
}

func TestLayout_SettlesUnclearColumns(t *testing.T) {
	const ordinary = `{"base": "valid", "quota": 1}`
	columns := func(numbers ...int) ballots.Layout { return ballots.Layout{Columns: numbers} }
	for _, c := range []struct {
		rule, table string
		layout      ballots.Layout
		want        string
	}{
		{runOff, twoElections, columns(2, 3), "[Chair [Ben]] 3 valid."},
		{runOff, twoElections, columns(4, 5), "[Treasurer [Cara]] 2 valid."},
		{runOff, numberedOnes, ballots.Layout{Shape: ballots.ColumnPerChoice}, "[3] 3 valid."},
		{runOff, numberedOnes, ballots.Layout{Shape: ballots.ColumnPerCandidate}, "[2nd choice] 3 valid."},
		{runOff, numberedOnes, columns(2, 3, 4), "“--shape choices”"},
		{runOff, "1st,2nd\novervote,Ben\n", columns(1, 2), `line 2, column 1: "overvote" is a rank with several`},
		{runOff, "Second,First\nAnn,Ben\n", columns(1, 2), "[Ben] 1 valid."},
		{runOff, "Order\nAnn > Ben\nAnn > Ben\n", ballots.Layout{Shape: ballots.OrderInOneCell}, "[Ann] 2 valid."},
		{runOff, "Order\n1. Ann > 2. Ben\n1. Ben > 2. Ann\n", columns(1), "may be one candidate"},
		{runOff, "Order\nAnn;Ben\nBen;Ann\n", columns(1), "Insert a row of headings"},
		{runOff, twoElections, columns(2, 6), "give numbers from 1 to 5"},
		{runOff, twoElections, ballots.Layout{Shape: "grid"}, "does not apply"},
		{ordinary, "Voter,Ann,Ben\nDi,x,\nEd,x,\n", ballots.Layout{}, "with --columns"},
		{ordinary, "Voter,Ann,Ben\nDi,x,\nEd,x,\n", columns(2, 3), "[Ann] 2 valid."},
		{ordinary, "Timestamp,Chair,Clerk\nt,Ann,Ben\n", columns(3), "[Ben] 1 valid. Candidates (column 3): Ben."},
	} {
		if got := countWithLayout(t, c.rule, c.table, c.layout); !strings.Contains(got, c.want) {
			t.Errorf("%q with %v gives %s\nwant %s", c.table, c.layout, got, c.want)
		}
	}
}

func TestCount_RefusesLookAlikeNames(t *testing.T) {
	for _, c := range [][2]string{
		{`{"base": "valid"}`, "paper,invalid,Ðồng Tháp,Đồng Tháp\n1,,x,\n"},
		{`{"base": "valid"}`, "paper,invalid,Anna,\u0410nna\n1,,x,\n"},
		{`{"base": "valid"}`, "Timestamp,Who?\nt,Anna\nt,\u0410nna\n"},
		{runOff, "1st,2nd\nAnna,Ben\nBen,Anna\n\u0410nna,Ben\n"},
	} {
		got := countWithLayout(t, c[0], c[1], ballots.Layout{})
		if !strings.Contains(got, "Make the names distinct") && !strings.Contains(got, "Use one spelling") {
			t.Errorf("%q gives %s", c[1], got)
		}
	}
	_, err := ballots.Layout{}.CountFiles(writeTemp(t, "a.blt", []byte("2 1\n1 1 0\n0\n\"Ðồng\"\n\"Đồng\"\n\"T\"\n")),
		"")
	if !errors.Is(err, ballots.ErrInput) {
		t.Errorf("a BLT file gives %v", err)
	}
}

func TestCount_ChecksRowsOfRankGrid(t *testing.T) {
	const grid, total = "Ann,Ben,Cara\n1,2,3\n2,1,3\n1,3,2\n", "the last row is the sum"
	for _, c := range [][3]string{
		{runOff, grid + "4,6,8\n", "line 5, column 1: " + total},
		{runOff, "paper,invalid,Ann,Ben\n1,,1,2\n2,,1,2\nPoints,,2,4\n", total},
		{runOff, "paper,invalid,Ann,Ben\n1,,1,2\n2,,1,2\n3,,2,4\n", "[Ann]"},
		{runOff, grid + "4,6,8\n1,2,3\n", "[Ann]"},
		{runOff, grid + "1\n2,1\n", "[Ann] 5 valid"},
		{runOff, grid + "3\n", "line 5, column 2: this row ends early and skips a rank"},
		{`{"base": "valid"}`, "paper,invalid,Ann,Ben\n1,,x\n", "this row has 3 cells"},
	} {
		if got := countWithLayout(t, c[0], c[1], ballots.Layout{}); !strings.Contains(got, c[2]) {
			t.Errorf("%q:\n got %s\nwant %s", c[1], got, c[2])
		}
	}
}

// TestCount_ShapesAgreeOrAreRefused writes the same random ballot papers in each shape,
// with other columns around them. No table may give other votes than the standard one.
func TestCount_ShapesAgreeOrAreRefused(t *testing.T) {
	seeds := seeded.SampleSize(200)
	names, counted := []string{"Ann", "Ben", "Cara", "Dev"}, 0
	firstChoices := func(table string) (string, error) {
		r, err := countUnderRule(runOff, table)
		var votes []string
		for _, n := range r.Names {
			if n.Agree > 0 {
				votes = append(votes, fmt.Sprint(n.Name, n.Agree))
			}
		}
		return fmt.Sprint(slices.Sorted(slices.Values(votes)), r.Valid, r.Elected), err
	}
	for seed := range uint64(seeds) {
		random := rand.New(rand.NewPCG(seed, 1))
		tables := []string{
			"paper,invalid,Ann,Ben,Cara,Dev", "No,Ann,Ben,Cara,Dev,Why?", "No,1st,2nd,3rd,4th,Why?", "No,Order,Why?",
		}
		for i := range 2 + random.IntN(40) {
			ranks, choices := make([]string, len(names)), make([]string, len(names))
			order := random.Perm(len(names))[:1+random.IntN(len(names))]
			for rank, candidate := range order {
				ranks[candidate], choices[rank] = fmt.Sprint(rank+1), names[candidate]
			}
			why := []string{"", "", "Ann is my first choice", "See rule 3"}[random.IntN(4)]
			tables[0] += fmt.Sprintf("\n%d,,%s", i+1, strings.Join(ranks, ","))
			for j, cells := range []string{
				strings.Join(ranks, ","), strings.Join(choices, ","), strings.Join(choices[:len(order)], " > "),
			} {
				tables[j+1] += fmt.Sprintf("\n%d,%s,%s", i+1, cells, why)
			}
		}
		want, _ := firstChoices(tables[0])
		for _, table := range tables[1:] {
			got, err := firstChoices(table)
			if err == nil {
				counted++
			}
			if !errors.Is(err, ballots.ErrInput) && got != want {
				t.Errorf("seed %d: %q gives %s, %v; want %s", seed, table, got, err, want)
			}
		}
	}
	if counted < 3*seeds*9/10 {
		t.Errorf("only %d of %d tables were counted", counted, 3*seeds)
	}
}

func TestCount_SkipsMarkdownSeparatorBelowHeadings(t *testing.T) {
	const rule, skipped = `{"base": "returned"}`, "Ignored line 2, a separator"
	for _, c := range []struct {
		rule, table, want string
		isSkipped         bool
	}{
		{rule, "paper,invalid,Ann,Ben\n---,---,:--:,--:\n1,,x,-\n", "[Ann] 1 valid.", true},
		{rule, "paper,invalid,Ann,Ben\n|---|---|---|---|\n1,,x,-\n", "[Ann] 1 valid.", true},
		{rule, "paper,invalid,Ann,Ben\n-,-,-,-\n1,,x,-\n", "[Ann] 1 valid.", true},
		{runOff, "Ann,Ben\n:--,--:\n1,2\n", "[Ann] 1 valid.", true},
		{rule, "paper,invalid,Ann,Ben\n1,,-,-\n2,,x,-\n", "[] 2 valid.", false},
	} {
		got := countWithLayout(t, c.rule, c.table, ballots.Layout{})
		if !strings.HasPrefix(got, c.want) || strings.Contains(got, skipped) != c.isSkipped {
			t.Errorf("%q gives %s", c.table, got)
		}
	}
}
