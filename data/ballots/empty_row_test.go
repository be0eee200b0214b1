package ballots_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestCount_SkipsEmptyRowOnlyBetweenConsecutiveNumbers(t *testing.T) {
	count := func(rows string) (ballots.Result, error) {
		in := strings.NewReader("paper,invalid,A,B\n" + rows)
		return ballots.Count("a.csv", in, "", tally.Default(tally.Returned), tally.Heads{})
	}

	r, err := count("01,,x,\n,,,\n,,,\n02,,,x\n03,,x,\n")
	isNotice := func(line lang.Text) bool { return strings.Contains(line[lang.English], "line 3: this empty row") }
	if err != nil || r.Returned != 3 || !slices.ContainsFunc(r.Reading, isNotice) {
		t.Errorf("got %+v, %v", r, err)
	}

	for _, rows := range []string{
		"1,,x,\n,,,\n3,,,x\n", "2,,x,\n,,,\n1,,,x\n", "a,,x,\n,,,\nb,,,x\n", "1,,x,\nTotal,,1,\n2,,,x\n",
	} {
		if _, err := count(rows); !errors.Is(err, ballots.ErrInput) {
			t.Errorf("%q gives %v", rows, err)
		}
	}
}
