package ballots_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/ballots"
	"thuky/data/fixture"
	"thuky/meeting/lang"
)

const (
	oneSeat       = `{"base": "valid", "quota": 1}`
	mostVotes     = `{"base": "valid", "quota": 1, "threshold": "0/1"}`
	twoSeats      = `{"base": "valid", "quota": 2, "threshold": "0/1"}`
	ofMarked      = `{"base": "marked", "quota": 1}`
	instantRunOff = `{"system": "irv"}`
	twoByAmounts  = `{"system": "cumulative", "base": "valid", "quota": 2, "threshold": "0/1"}`
)

// countUnder counts a table under a rule in JSON.
func countUnder(t *testing.T, rule, table string) (ballots.Result, error) {
	t.Helper()
	title, r, heads, err := ballots.ReadRule("rule.json", strings.NewReader(rule))
	fixture.Must(t, err)
	return ballots.Count("a.csv", strings.NewReader(table), title, r, heads)
}

func checkElected(t *testing.T, rule, table, want string) ballots.Result {
	t.Helper()
	r, err := countUnder(t, rule, table)
	if got := strings.Join(r.Elected, "; "); err != nil || got != want {
		t.Errorf("%s, %q: elected %q, %v; want %q", rule, table, got, err, want)
	}
	return r
}

func checkRefused(t *testing.T, rule, table, cause string) {
	t.Helper()
	_, err := countUnder(t, rule, table)
	message, _ := lang.Sentence(err)
	if !errors.Is(err, ballots.ErrInput) || !strings.Contains(message[lang.English], cause) {
		t.Errorf("%q: %v, want %q", table, err, cause)
	}
}

// shapesWon lists ballots on which "@" has two votes, and Alma Reed one.
var shapesWon = [][2]string{
	{mostVotes, "Timestamp,Chair\nt,@\nt,@\nt,Alma Reed\n"},
	{mostVotes, "paper,invalid,Alma Reed,@\n1,,,x\n2,,,x\n3,,x,\n"},
	{mostVotes, "paper,invalid,@,Alma Reed,Boris Quill\n1,,x,,\n2,,x,,\n3,,,x,\n"},
	{twoByAmounts, "paper,invalid,Alma Reed,@\n1,,,2\n2,,,2\n3,,2,\n"},
	{instantRunOff, "Alma Reed,Boris Quill,@\n2,3,1\n3,2,1\n1,2,3\n"},
	{instantRunOff, "1st choice,2nd choice\n@,Alma Reed\n@,\nAlma Reed,@\n"},
	{instantRunOff, "Order\n@ > Alma Reed\n@ > Alma Reed\nAlma Reed > @\n"},
}

func TestCount_AbstentionTakesNoSeat(t *testing.T) {
	words := []string{
		"Abstain", "No opinion", "Phiếu trắng", "Phieu trang", "I abstain.", "Blank (no vote)",
		"Abstain - no vote", "Abstain/Phiếu trắng", "C. Abstain", "Không bầu",
	}
	for _, word := range words {
		for _, shape := range shapesWon[:5] {
			checkElected(t, shape[0], strings.ReplaceAll(shape[1], "@", word), "Alma Reed")
		}
		choices := "1st choice,2nd choice\n@,\n@,\n@,\nAlma Reed,Ben\nBen,Alma Reed\nAlma Reed,@\n"
		checkElected(t, instantRunOff, strings.ReplaceAll(choices, "@", word), "Alma Reed")
		if r := checkElected(t, oneSeat, strings.ReplaceAll(shapesWon[1][1], "@", word), ""); r.Open != 1 {
			t.Errorf("%s: %d open seats, want 1", word, r.Open)
		}
		if r := checkElected(t, ofMarked, strings.ReplaceAll(shapesWon[1][1], "@", word), "Alma Reed"); r.Blank != 2 {
			t.Errorf("%s: %d blank ballot papers, want 2", word, r.Blank)
		}
	}
	checkElected(t, mostVotes, strings.ReplaceAll(shapesWon[0][1], "@", "--"), "Alma Reed")
	for _, rule := range []string{oneSeat, ofMarked} {
		r := checkElected(t, rule, "Timestamp,Chair [Ann],Chair [Abstain]\nt,x,x\nt,x,\nt,x,\n", "Chair [Ann]")
		if r.InvalidReasons["over-marked"] != 1 {
			t.Errorf("a vote beside an abstention: %v", r.InvalidReasons)
		}
	}
	checkRefused(t, oneSeat, "paper,invalid,Abstain\n1,,x\n", "no candidates")
}

func TestCount_RejectionLeavesSeatUnfilled(t *testing.T) {
	for _, word := range []string{
		"None of the above", "Re-open nominations", "RON", "NOTA", "Không chọn ai",
		"RON - Re-open nominations", "C. None of the above",
	} {
		for _, shape := range shapesWon {
			checkElected(t, shape[0], strings.ReplaceAll(shape[1], "@", word), "")
		}
	}
	r := checkElected(t, twoSeats, "paper,invalid,Ann,None of these,Ben\n1,,x,x,\n2,,x,x,\n3,,x,,x\n", "Ann")
	if r.Open != 1 || r.Status != "short" || r.Names[1].Agree != 2 || r.Names[2].Passes {
		t.Errorf("%+v", r.Verdict)
	}
}

func TestCount_LosingOptionKeepsItsLine(t *testing.T) {
	for _, word := range []string{"Abstain", "None of the above"} {
		papers := "paper,invalid,Ann," + word + "\n1,,x,\n2,,x,\n3,,,x\n"
		r := checkElected(t, `{"base": "valid", "quota": 2}`, papers, "Ann")
		if len(r.Names) != 2 || r.Names[1].Agree != 1 || r.Blank != 0 || r.Open != 1 {
			t.Errorf("%s: %+v", word, r.Verdict)
		}
		checkRefused(t, oneSeat, "paper,invalid,Ann,"+word+"\n1,,x,twice\n", "not a valid mark")
	}
}

func TestCount_ReadsNamesBesideSerialNumbers(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a.csv")
	fixture.Write(t, path, []byte("Paper,Vote\n1,Ann\n2,Spoilt\n3,ann\n3,Ann\n"))
	r, err := ballots.Layout{Columns: []int{2}}.CountForSeats(path, 1)
	if err != nil || strings.Join(r.Elected, "") != "Ann" || strings.Join(r.Problems, "") != "paper 3 twice" {
		t.Errorf("%+v, %v", r.Verdict, err)
	}
}

func TestCount_NamesLikeOptionsAreCandidates(t *testing.T) {
	for _, person := range []string{
		"Ron", "Trang", "Ann Blank", "Nona Nota", "Khổng Văn Ái", "Khắc", "A. Blank", "Ann - None",
		"Khổng Ái Linh", "Khổng Bầu",
	} {
		checkElected(t, oneSeat, strings.ReplaceAll(shapesWon[0][1], "@", person), person)
	}
}

func TestCount_RefusesWinnerThatIsNoCandidate(t *testing.T) {
	checkRefused(t, oneSeat, strings.ReplaceAll(shapesWon[0][1], "@", "Other"), "is not a candidate")
	path := filepath.Join(t.TempDir(), "a.blt")
	fixture.Must(t, os.WriteFile(path, []byte("2 1\n3 2 0\n1 1 0\n0\n\"Ann\"\n\"Abstain\"\n\"Chair\"\n"), 0o600))
	if r, err := (ballots.Layout{}).CountFiles(path, ""); !errors.Is(err, ballots.ErrInput) {
		t.Errorf("elected %q, %v", r.Elected, err)
	}
}

func TestCount_RefusesCellThatMayHoldSeveralNames(t *testing.T) {
	for _, cell := range []string{
		"Alma Reed and Boris Quill", "Alma Reed / Boris Quill", "Alma Reed & Boris Quill", `"Alma Reed,Boris Quill"`,
		`"Alma Reed, Boris Quill"`, "\"Alma Reed\nBoris Quill\"", "Lê An và Vũ Bo",
	} {
		checkRefused(t, twoSeats, "Timestamp,Committee\nt,"+cell+"\nt,"+cell+"\nt,Cy Marsh\n", "semicolon")
	}
	checkRefused(t, oneSeat, "Timestamp,Chair\nt,Ann & Ben\nt,Ann & Ben\nt,Ann\n", "semicolon")
	checkRefused(t, twoSeats, "Timestamp,Who\nt,Ann;Ben\nt,Ann Ben\n", "semicolon")
	checkRefused(t, instantRunOff, "1st,2nd\nAnn,Ben\nBen,Ann\nAnn and Ben,\n", "names several candidates")
	checkElected(t, oneSeat, "Timestamp,Ticket\nt,Ann & Ben\nt,Ann & Ben\nt,Cy & Di\n", "Ann & Ben")
	checkElected(t, twoSeats, "Timestamp,Firms\nt,Reed & Holt;\nt,Reed & Holt;Marsh\n", "Reed & Holt; Marsh")
}

func TestCount_TickOrTrueIsMark(t *testing.T) {
	for _, marks := range [][2]string{{"✓", ""}, {"✔️", ""}, {"☑", "☐"}, {"TRUE", "FALSE"}, {"√", ""}} {
		table := strings.NewReplacer("y", marks[0], "_", marks[1]).Replace("1,,y,_\n2,,y,_\n3,,_,_\n")
		r := checkElected(t, oneSeat, "paper,invalid,Ann,Ben\n"+table, "Ann")
		if r.Blank != 1 || r.Names[1].Disagree != 0 {
			t.Errorf("%q: %+v", marks, r.Verdict)
		}
	}
}

func TestCount_RefusesUnlistedNegativeThatWouldWin(t *testing.T) {
	for _, word := range []string{
		"Không bình chọn", "Không đề cử ai", "KHÔNG TÍN NHIỆM AI", "không nhất trí", "Không bình chọn / No thanks",
	} {
		for _, shape := range shapesWon {
			checkRefused(t, shape[0], strings.ReplaceAll(shape[1], "@", word), "starts with “Không”")
		}
		checkRefused(t, mostVotes, "paper,invalid,Lê Na,"+word+"\n1,,x,\n2,,,x\n", "starts with “Không”")
		checkElected(t, oneSeat, "paper,invalid,Lê Na,"+word+"\n1,,x,\n2,,x,\n3,,,x\n", "Lê Na")
	}
}
