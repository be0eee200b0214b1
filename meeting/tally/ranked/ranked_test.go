package ranked_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// example has 46 ballot papers for the candidates A to E.
const example = "10 EBA, 9 CD, 7 DCA, 6 AD, 5 EAB, 5 B, 2 CE, 2 C"

// count counts papers such as "10 EBA, 9 CD" for candidates named by the given
// letters. The letter R is "Re-open nominations".
func count(t *testing.T, letters string, seats int, papers string, lots ...ranked.Lot) tally.Verdict {
	t.Helper()
	var pile ranked.Pile
	for group := range strings.SplitSeq(papers, ", ") {
		number, preferences, _ := strings.Cut(group, " ")
		n, err := strconv.Atoi(number)
		var order []int
		for _, letter := range preferences {
			order = append(order, strings.IndexRune(letters, letter))
		}
		if err := errors.Join(err, pile.Add(order, tally.Weight(n))); err != nil {
			t.Fatal(err)
		}
	}
	vote := ranked.Vote{Rule: tally.Rule{Quota: seats}, Names: strings.Split(letters, ""), Reopen: "R"}
	v, err := ranked.CountBallotPapers(vote, &pile, nil, lots)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// wantStages fails the test unless v has the given stages. Each lists whose
// papers moved, the votes, the non-transferable votes and who was elected.
func wantStages(t *testing.T, v tally.Verdict, want ...string) ranked.Result {
	t.Helper()
	result, _ := ranked.ResultOf(v)
	var got []string
	for _, s := range result.Stages {
		got = append(got, fmt.Sprintf("%s %s %v %v %v", s.Action, s.From, s.Votes, s.NonTransferable, s.Elected))
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the stages are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	return result
}

func wantOutcome(t *testing.T, v tally.Verdict, want string) {
	t.Helper()
	if got := fmt.Sprintf("%s %v, tied %v, open %d", v.Status, v.Elected, v.Tied, v.Open); got != want {
		t.Errorf("the outcome is %q, want %q", got, want)
	}
}

func TestCount_ScottishSTVExample(t *testing.T) {
	v := count(t, "ABCDE", 3, example)
	result := wantStages(t, v,
		"first  [6 5 13 7 15] 0 [E C]",
		"surplus E [7 7 13 7 12] 0 []",
		"surplus C [7 7 12 7.69228 12] 0.30772 []",
		"exclusion B [9 0 12 7.69228 12] 5.30772 []",
		"exclusion D [16 0 12 0 12] 6 [A]")
	wantOutcome(t, v, "decided [E C A], tied [], open 0")
	if s := result.Stages[3]; result.Quota != 12*ranked.One || s.DecidedAt != 1 || fmt.Sprint(s.TiedWith) != "[A]" {
		t.Errorf("quota %v, stage 4 %+v", result.Quota, s)
	}
}

func TestCount_InstantRunOffExample(t *testing.T) {
	v := count(t, "ABCDE", 1, example)
	result := wantStages(t, v,
		"first  [6 5 13 7 15] 0 []",
		"exclusion B [6 0 13 7 15] 5 []",
		"exclusion A [0 0 13 13 15] 5 []",
		"exclusion D [0 0 20 0 15] 11 [C]")
	wantOutcome(t, v, "decided [C], tied [], open 0")
	if at := result.Stages[3].DecidedAt; at != 2 {
		t.Errorf("the tie was broken by stage %d, want the most recent unequal one, 2", at)
	}
}

func TestCount_StopsForLotAndContinues(t *testing.T) {
	const papers = "4 A, 3 BC, 3 CB"
	wantOutcome(t, count(t, "ABC", 1, papers), "tied [], tied [B C], open 1")
	tie := ranked.Tie{Action: ranked.Exclusion, Among: []string{"B", "C"}}
	wantOutcome(t, count(t, "ABC", 1, papers, ranked.Lot{Tie: tie, Drawn: "B"}), "decided [C], tied [], open 0")
	wantOutcome(t, count(t, "ABC", 1, papers, ranked.Lot{Tie: tie, Drawn: "C"}), "decided [B], tied [], open 0")

	stale := ranked.Lot{Action: ranked.Exclusion, Among: []string{"A", "B"}, Drawn: "B"}
	wantOutcome(t, count(t, "ABC", 1, papers, stale), "tied [], tied [B C], open 1")
}

func TestCount_EqualSurplusesNeedLot(t *testing.T) {
	v := count(t, "ABCD", 3, "8 AC, 8 BD, 2 C, 1 D")
	wantOutcome(t, v, "tied [A B], tied [A B], open 1")
	if result, _ := ranked.ResultOf(v); result.Pending.Action != ranked.Surplus {
		t.Errorf("the lot is for %+v", result.Pending)
	}
}

func TestCount_NarrowsTieOfThreeStageByStage(t *testing.T) {
	// A, B and C have 6 votes at stage 3. Only A and B have 5 at stage 2.
	v := count(t, "ABCDEF", 1, "5 A, 4 B, 6 C, 1 DB, 1 EA, 1 EB, 9 F")
	result, _ := ranked.ResultOf(v)
	if s := result.Stages[3]; s.From != "B" || s.DecidedAt != 1 || fmt.Sprint(s.TiedWith) != "[A C]" {
		t.Errorf("stage 4 is %+v", s)
	}
}

func TestCount_ReopenNominations(t *testing.T) {
	v := count(t, "ABR", 1, "4 A, 2 BR, 3 R")
	wantOutcome(t, v, "short [], tied [], open 1")
	if n := v.Names[2]; !n.Passes || n.Elected {
		t.Errorf("the option's result is %+v", n)
	}
	// The second option gets the surplus of the first, and B's later preference.
	v = count(t, "ABCR", 3, "10 RA, 6 A, 3 BR, 4 C")
	wantStages(t, v,
		"first  [6 3 4 10 0] 0 [R A]",
		"surplus R [6 3 4 6 4] 0 []",
		"exclusion B [6 0 4 6 7] 0 [R (2)]")
	wantOutcome(t, v, "short [A], tied [], open 2")
	// A free seat does not elect a candidate whom the voters reject.
	wantOutcome(t, count(t, "AR", 3, "1 A, 20 R"), "short [], tied [], open 1")
	wantOutcome(t, count(t, "ABR", 2, "9 A, 2 B, 1 R"), "decided [A B], tied [], open 0")
}

func TestCount_ElectsNobodyWithoutVotes(t *testing.T) {
	wantOutcome(t, count(t, "AB", 2, "0 A"), "short [], tied [], open 2")
}

func TestPile_IsExactAtItsLimit(t *testing.T) {
	var pile ranked.Pile
	if err := errors.Join(pile.Add([]int{0, 1}, ranked.MaxVotes-1), pile.Add([]int{2}, 1)); err != nil {
		t.Fatal(err)
	}
	result := pile.Count(ranked.Election{System: ranked.ScottishSTV, Seats: 2, Names: []string{"A", "B", "C"}})
	if got := result.Stages[1].Votes[1].String(); got != "6666599999999.33334" { // each paper is worth 0.66666
		t.Errorf("B has %s votes", got)
	}
	if err := pile.Add([]int{0}, 1); err == nil {
		t.Error("a vote beyond the limit was accepted")
	}
}

func TestJudge_ReadsUntilRankIsMissingOrRepeated(t *testing.T) {
	for text, want := range map[string]string{
		"[2][3][1].": "[2 0 1] ", "[1].[3][4]": "[0] ", "[2][2][1][3]": "[2] ", "[1][99]..": "[0] ",
		"[1][1][2].": "[] several-first", "[2][3]..": "[] no-first", "1...": "[] no-first", "....": "[] blank",
	} {
		var marks tally.Marks
		if err := marks.UnmarshalText([]byte(text)); err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(ranked.CandidatesByPreference(marks), " ", ranked.InvalidReason(tally.Paper{Marks: marks}))
		if got != want {
			t.Errorf("%s gives %q, want %q", text, got, want)
		}
	}
}

func TestValue_RoundTripsAsJSON(t *testing.T) {
	values := []ranked.Value{0, 1, ranked.One, 769228, 1250000}
	data, err := json.Marshal(values)
	var read []ranked.Value
	if err := errors.Join(err, json.Unmarshal(data, &read)); err != nil {
		t.Fatal(err)
	}
	if string(data) != "[0,0.00001,1,7.69228,12.5]" || !reflect.DeepEqual(read, values) {
		t.Errorf("%s was read as %v", data, read)
	}
	for _, bad := range []string{"-1", "0.000001", "1e3", `"1"`, "99999999999999999"} {
		if json.Unmarshal([]byte(bad), new(ranked.Value)) == nil {
			t.Errorf("%s was accepted", bad)
		}
	}
}

func TestCount_NeedsNoLotIfAllWithoutVotesLose(t *testing.T) {
	v := count(t, "ABCDE", 1, "3 A, 2 BA, 2 CB, 1 BC")
	wantStages(t, v,
		"first  [3 3 2 0 0] 0 []",
		"exclusion D [3 3 2 0 0] 0 []",
		"exclusion E [3 3 2 0 0] 0 []",
		"exclusion C [3 5 0 0 0] 0 [B]")
	// One of B and C gets the second seat, unless "Re-open nominations" opposes both.
	wantOutcome(t, count(t, "ABC", 2, "3 A"), "tied [A], tied [B C], open 1")
	wantOutcome(t, count(t, "ABCR", 3, "9 A, 1 R"), "short [A], tied [], open 2")
}

func TestCount_SeatWonByReopenStaysOpenIfEveryCandidateWins(t *testing.T) {
	wantOutcome(t, count(t, "AR", 2, "5 A, 5 R"), "short [A], tied [], open 1")
	wantOutcome(t, count(t, "AR", 2, "5 A"), "decided [A], tied [], open 0") // nobody asked to re-open
}
