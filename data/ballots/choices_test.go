package ballots_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// countForTwoSeats returns each name with its votes for and against.
func countForTwoSeats(file string) (string, error) {
	rule := tally.Default(tally.Returned)
	rule.Quota = 2
	r, err := ballots.Count("a.csv", strings.NewReader(file), "", rule, tally.Heads{})
	var names []string
	for _, n := range r.Names {
		names = append(names, fmt.Sprintf("%s %d:%d", n.Name, n.Agree, n.Disagree))
	}
	return strings.Join(names, "; "), err
}

func TestCount_FormQuestions(t *testing.T) {
	const question = "Timestamp,Who?\n"
	for _, c := range [][2]string{
		{question + "t,Ann Lee\nt,Ben Roy\nt,Ann Lee\nt,Abstain\nt,\n", "Ann Lee 2:0; Ben Roy 1:0"},
		{question + "t,Ann Lee;Ben Roy\nt,Ben Roy\nt,Ann Lee;Cara Fox;\n", "Ann Lee 2:0; Ben Roy 2:0; Cara Fox 1:0"},
		{question + "t,\"Ann, Ben\"\nt,Ben\n", "Ann 1:0; Ben 2:0"},
		{question + "t,\"Lee, Ann\"\nt,\"Roy, Ben\"\n", "Lee, Ann 1:0; Roy, Ben 1:0"},
		{question + "t,For\nt,Against\nt,Abstain\nt,Tán thành\n", "Who? 2:1"},
		{"Timestamp,C [Ann],C [Ben]\nt,For,Against\nt,Abstain,For\n", "C [Ann] 1:0; C [Ben] 1:1"},
		{"Election 2027\n\nFirst round,,\npaper,invalid,Ann\n1,,x\n", "Ann 1:0"},
	} {
		if got, err := countForTwoSeats(c[0]); got != c[1] || err != nil {
			t.Errorf("%q: %s, %v; want %s", c[0], got, err, c[1])
		}
	}
}

func TestCount_CommaInSingleChoice(t *testing.T) {
	rule := tally.Default(tally.Returned)
	rule.Quota = 1
	count := func(answers string) (ballots.Result, error) {
		return ballots.Count("a.csv", strings.NewReader("Timestamp,Q\n"+answers), "", rule, tally.Heads{})
	}
	if _, err := count("t,Approve\nt,\"Approve, with changes\"\n"); !errors.Is(err, ballots.ErrInput) {
		t.Errorf("a doubtful comma: %v", err)
	}
	if r, err := count("t,Ann\nt,Ben\nt,\"Ann, Ben\"\n"); err != nil || len(r.Names) != 2 {
		t.Errorf("two choices for one seat: %v, %v", r.Names, err)
	}
}

func TestCount_FormErrorsNameTheCause(t *testing.T) {
	freeText := "Timestamp,Why?\n"
	for i := range 300 {
		freeText += fmt.Sprintf("t,reason %d\n", i)
	}
	for _, c := range [][2]string{
		{"Timestamp,Chair,Treasurer\nt,Ann,Ben\n", "with --columns"},
		{"Timestamp,Agreed?\nt,Yes\nt,Maybe\n", `line 3, column 2: "Maybe"`},
		{"Timestamp,Who?\nt,\"Ann, Ben\"\nt,\"Ann, Cara\"\n", "Put a semicolon"},
		{"Election\npaper,reason,Ann\n1,,x\n", "line 2, column 2"},
		{"Timestamp,Who?\nt,Ann\nt,No\n", `"No" on line 3 is a vote`},
		{"Timestamp,Agreed?,Comments\nt,Yes,Thanks\n", "has comments"},
		{"Election,,,Notes\npaper,invalid,Ann\n1,,,x\n", "this row has 4 cells"},
		{"1,,x\npaper,invalid,Ann\n2,,x\n", "line 1, column 1"},
		{"2026/12/20 19:00,Ann\nTimestamp,Who?\n", "line 1, column 1"},
		{freeText, "more than 200 different answers"},
	} {
		_, err := countForTwoSeats(c[0])
		var message *lang.Error
		if !errors.Is(err, ballots.ErrInput) || !errors.As(err, &message) ||
			!strings.Contains(message.Text[lang.English], c[1]) {
			t.Errorf("%.40q: %v, want %q", c[0], err, c[1])
		}
	}
}

func TestCount_FindsChoicesWithoutColumnsFlag(t *testing.T) {
	for _, table := range []string{
		"Chair\nAnn\nBen\nAnn\n",
		"Election of the Chair\n\nYour vote\nAnn\nBlank\nAnn\n\n",
		"Kite Club\nWho should chair?\nAnn\nBen\nAnn\nTotal: 3\n",
		"Chair,Timestamp\nAnn,t\nBen,t\nAnn,t\n",
		"Email,Chair,Dấu thời gian,Name\na@x,Ann,t,Cy\nb@x,Ben,t,Di\nc@x,Ann,t,Ed\n",
		"Ann,Timestamp,Ben\nx,t,\n,t,x\nx,t,\n",
		"paper,invalid,Ann,Ben,Timestamp\n1,,x,,t\n2,,,x,t\n3,,x,,t\n4,torn,,x,t\n",
	} {
		if r := checkElected(t, oneSeat, table, "Ann"); r.Valid != 3 {
			t.Errorf("%q: %d valid ballot papers, want 3", table, r.Valid)
		}
	}
	checkElected(t, instantRunOff, "Ann,Ben,Timestamp\n1,2,t\n2,1,t\n1,2,t\n", "Ann")
	checkRefused(t, oneSeat, "Ann\nBen\nAnn\n", "looks like a ballot paper")
	checkRefused(t, oneSeat, "Chair\nAnn\n\nBen\nAnn\n", "line 3, column 1: this row is empty")
	checkRefused(t, oneSeat, "# Exported: May\n# From: Kite Club\nChair\nAnn\nAnn\n", "may be a heading")
	checkRefused(t, oneSeat, "```csv\nChair\nAnn\nAnn\n```\n", "may be a heading")
	checkRefused(t, oneSeat, "Chair,Timestamp\nAnn,t\nBen,\n", "line 3, column 2")
}
