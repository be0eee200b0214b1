package boxes_test

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A headingRow is a row of testdata/guesses/headings.tsv, whose answers are model-labelled.
type headingRow struct {
	lang         lang.Lang
	key, heading string
	right        []string
}

// headingRows returns the rows about one fact, which is "share" or "quota".
func headingRows(t *testing.T, fact string) (rows []headingRow) {
	t.Helper()
	for _, row := range guessRows(t, "headings.tsv") {
		if row["fact"] == fact {
			list := guessList(t, row["list"]+".csv")
			rows = append(rows, headingRow{list.lang, list.key, row["typed"], strings.Split(row["right"], " | ")})
		}
	}
	return rows
}

func (r headingRow) paste(t *testing.T) *storytest.Sitting {
	t.Helper()
	return storytest.PasteAgenda(t, r.lang, r.key, "1. "+r.heading, "2. Kites")
}

func TestHeadings_NoShareDecidesUnasked(t *testing.T) {
	for _, row := range seeded.Sample(headingRows(t, "share")) {
		t.Run(row.heading, func(t *testing.T) {
			s := row.paste(t).Begin(1).Open()
			s.Press("f5").Answer(text.Question, "Strings").Answer(text.StatedWord, "7 5")
			r := s.Press("f4", "enter").M().Rounds[0]
			if r.State != meeting.Declared {
				s.Want(text.WhichMajority[lang.English])
				chosen := s.Press("ctrl+t", "enter").M().Rounds[0].Rule.Threshold
				isRight := slices.Contains(row.right, big.NewRat(chosen.Num, chosen.Den).String())
				s.Assert(isRight || row.right[0] == "nothing", "the question offered %v, want %q", chosen, row.right)
				return
			}

			isOrdinary := r.Rule.Threshold == tally.Fraction{Num: 1, Den: 2} && r.Rule.Strict
			s.Assert(isOrdinary && slices.Contains(row.right, "nothing"), "%+v decided, want %q", r.Rule, row.right)
		})
	}
}

func TestHeadings_NoLimitIsLost(t *testing.T) {
	asked := 0
	for _, row := range seeded.Sample(headingRows(t, "quota")) {
		m := row.paste(t).M // it answers a question for the quota with 1
		isUnderHeading := func(e *meeting.Election) bool { return m.ItemForElection(e.ID) == m.Items[0].ID }
		at := slices.IndexFunc(m.Elections, isUnderHeading)
		if at < 0 {
			t.Fatalf("%s: there is no award", row.heading)
		}

		switch quota := m.Elections[at].Rule.Quota; {
		case quota == 0 && !slices.Contains(row.right, "no limit"):
			t.Errorf("%s: the award has no limit", row.heading)
		case quota > 1 && !slices.Contains(row.right, strconv.Itoa(quota)):
			t.Errorf("%s: the quota is %d, want %q", row.heading, quota, row.right)
		case quota == 1 && slices.Equal(row.right, []string{"no limit"}):
			asked++
		}
	}
	if asked > 1 { // "6 tháng đầu năm" has a number
		t.Errorf("%d awards without a limit asked for one", asked)
	}
}
