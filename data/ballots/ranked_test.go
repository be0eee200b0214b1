package ballots_test

import (
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/ballots"
	"thuky/meeting/lang"
)

const rankedExample = "testdata/ranked/example"

// writeTemp writes a file with the given name in a new folder, and returns its path.
func writeTemp(tb testing.TB, name string, data []byte) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		tb.Fatal(err)
	}
	return path
}

func TestTable_Ranked(t *testing.T) {
	var got strings.Builder
	for _, files := range [][2]string{
		{rankedExample + ".blt"}, {rankedExample + ".csv", rankedExample + ".rule.json"},
	} {
		r, err := ballots.Layout{}.CountFiles(files[0], files[1])
		err = errors.Join(err, ballots.Table(&got, r, lang.Vietnamese), ballots.Table(&got, r, lang.English))
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&got, "%s\n", mustJSON(t, r.JSON()))
	}
	if want := string(mustReadFile(t, "testdata/ranked/tables.golden")); got.String() != want {
		t.Errorf("got\n%s\nwant\n%s", got.String(), want)
	}
}

func TestCountFiles_BLTAgreesWithTableOfRanks(t *testing.T) {
	fromTable, err := countUnderRule(`{"title": "Committee", "system": "stv", "quota": 3}`,
		string(mustReadFile(t, rankedExample+".csv")))
	if err != nil || fmt.Sprint(fromTable.Elected) != "[E C A]" {
		t.Fatal(fromTable.Elected, err)
	}
	for _, name := range []string{"ward.BLT", "ward.csv"} { // councils also publish BLT files as CSV
		path := writeTemp(t, name, mustReadFile(t, rankedExample+".blt"))
		fromBLT, err := ballots.Layout{}.CountFiles(path, "")
		if err != nil || ballots.NeedsRule(path) || !reflect.DeepEqual(fromBLT.Verdict, fromTable.Verdict) {
			t.Errorf("%s: %v\ngot  %+v\nwant %+v", name, err, fromBLT.Verdict, fromTable.Verdict)
		}
	}
	if r, err := (ballots.Layout{}).CountFiles(rankedExample+".blt",
		rankedExample+".rule.json"); fmt.Sprint(r.Elected) != "[C]" {
		t.Errorf("under a rule for one seat, %v are elected (%v)", r.Elected, err)
	}
}

func TestCount_RankedCells(t *testing.T) {
	for _, c := range []struct{ rule, papers, want string }{
		{
			`{"system": "irv"}`, "A,B,C\n1,,1st,2.0,-\n2,,1,1,\n3,,2,,3\n4,,,0,\n5,torn,,1,\n",
			"[A] decided map[blank:1 no-first:1 several-first:1 torn:1]",
		},
		{`{"system": "irv"}`, "A,B\n1,,1,\n2,,,1\n", "[] tied map[]"},
		{`{"system": "irv"}`, "A,Re-open nominations\n1,,,1\n", "[] short map[]"},
		{`{"system": "irv"}`, "A,Ron\n1,,,1\n", "[Ron] decided map[]"},
		{`{"system": "irv", "weighted": true}`, "votes,A,B\n1,,1,1,\n2,,1,1,\n3,,5,,1\n", "[B] decided map[]"},
		{`{"system": "irv"}`, "A,B\n1,,1,x\n", `line 2, column 4: "x" is not a rank`},
		{`{"system": "irv"}`, "A,B\n1,,1.5,\n", `line 2, column 3: "1.5" is not a rank`},
		{`{"system": "irv"}`, "A,B\n1,,1000,\n", `line 2, column 3: "1000" is not a rank`},
		{`{"system": "irv", "quota": 2}`, "", "An instant run-off fills one seat"},
		{`{"system": "stv"}`, "", `"quota" must give the number of seats`},
		{`{"system": "stv", "quota": 2, "base": "members"}`, "", "always based on the valid ballot papers"},
		{`{"system": "stv", "quota": 2, "threshold": "2/3"}`, "", `"threshold" is not a known field`},
	} {
		r, err := countUnderRule(c.rule, "paper,invalid,"+c.papers)
		got := fmt.Sprint(r.Elected, " ", r.Status, " ", r.InvalidReasons)
		if errors.Is(err, ballots.ErrInput) {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s %q gives %s (%v), want %s", c.rule, c.papers, got, err, c.want)
		}
	}
}

// BenchmarkCountRanked reads and counts a million ranked ballot papers with twenty
// names. It reports the time relative to just reading the same file with
// encoding/csv, which must stay below 3.
func BenchmarkCountRanked(b *testing.B) {
	table, blt := generateRankedPapers()
	tablePath, bltPath := writeTemp(b, "a.csv", table), writeTemp(b, "a.blt", blt)
	for _, c := range []struct {
		name, path, rule string
		comma            rune
	}{
		{"csv/irv", tablePath, `{"system": "irv"}`, ','},
		{"csv/stv", tablePath, `{"system": "stv", "quota": 5}`, ','},
		{"blt/irv", bltPath, `{"system": "irv"}`, ' '},
		{"blt/stv", bltPath, `{"system": "stv", "quota": 5}`, ' '},
	} {
		b.Run(c.name, func(b *testing.B) {
			rulePath := writeTemp(b, "rule.json", []byte(c.rule))
			var baseline, counted time.Duration
			for b.Loop() {
				runtime.GC()
				start := time.Now()
				readFileWithEncodingCSV(b, c.path, c.comma)
				read := time.Now()
				r, err := ballots.Layout{}.CountFiles(c.path, rulePath)
				if err != nil || r.Valid != benchPapers || len(r.Elected) != r.Seats {
					b.Fatal(r.Valid, r.Status, err)
				}
				baseline, counted = baseline+read.Sub(start), counted+time.Since(read)
			}
			b.ReportMetric(float64(counted)/float64(b.N), "ns/op")
			b.ReportMetric(float64(counted)/float64(baseline), "×csv")
		})
	}
}

// generateRankedPapers returns the same benchPapers papers as a table of ranks and
// as a BLT file. Each ranks from 1 to 20 names in random order, so that hardly any
// are alike and the count takes nearly all possible stages.
func generateRankedPapers() (table, blt []byte) {
	const names = 20
	rng := rand.New(rand.NewPCG(1, 2))
	table, blt = []byte("paper,invalid"), fmt.Appendf(nil, "%d 5\n", names)
	for i := range names {
		table = fmt.Appendf(table, ",Name %d", i+1)
	}
	for i := range benchPapers {
		var ranks [names]string
		blt = append(blt, '1')
		for rank, line := range rng.Perm(names)[:1+rng.IntN(names)] {
			ranks[line], blt = strconv.Itoa(rank+1), fmt.Appendf(blt, " %d", line+1)
		}
		table, blt = fmt.Appendf(table, "\n%d,,%s", i+1, strings.Join(ranks[:], ",")), append(blt, " 0\n"...)
	}
	blt = append(blt, "0\n"...)
	for i := range names + 1 { // the last is the title
		blt = fmt.Appendf(blt, "Name%d\n", i+1)
	}
	return table, blt
}

func readFileWithEncodingCSV(b *testing.B, path string, comma rune) {
	f, err := os.Open(path)
	if err != nil {
		b.Fatal(err)
	}
	rd := csv.NewReader(f)
	rd.Comma, rd.ReuseRecord, rd.FieldsPerRecord = comma, true, -1
	for err == nil {
		_, err = rd.Read()
	}
	if closeErr := f.Close(); !errors.Is(err, io.EOF) || closeErr != nil {
		b.Fatal(err, closeErr)
	}
}

// FuzzRankedTable checks that any table is either counted and printed, or rejected
// as the user's input.
func FuzzRankedTable(f *testing.F) {
	f.Add("paper,invalid,A,B,RON\n1,,1,2,3\n2,,2nd,1,\n3,,,,1\n4,x,252,,\n", uint8(1))
	f.Add("No,1st,2nd,Why\n1,A,B,\n2,B,A,x\n", uint8(1))
	f.Add("Timestamp,Order\nt,A;B\nt,B;A=C\n", uint8(2))
	f.Fuzz(func(t *testing.T, papers string, seats uint8) {
		r, err := countUnderRule(fmt.Sprintf(`{"system": "stv", "quota": %d}`, seats), papers)
		if err == nil {
			err = ballots.Table(io.Discard, r, lang.English)
		}
		if err != nil && !errors.Is(err, ballots.ErrInput) {
			t.Fatal(err)
		}
	})
}

// BenchmarkThousandCandidates counts a BLT file with the most candidates that are
// allowed. It reports the time with text output relative to that with JSON, which
// must stay below 2.
func BenchmarkThousandCandidates(b *testing.B) {
	const n = 1000
	blt := fmt.Appendf(nil, "%d 3\n", n)
	for i := range n {
		blt = fmt.Appendf(blt, "%d %d %d %d 0\n", 7*(i+1), i+1, (i+137)%n+1, (i+274)%n+1)
	}
	blt = append(blt, "0\n"...)
	for i := range n + 1 { // the last is the title
		blt = fmt.Appendf(blt, "Name%d\n", i+1)
	}
	path := writeTemp(b, "a.blt", blt)
	timeWith := func(write func(ballots.Result) error) time.Duration {
		start := time.Now()
		r, err := ballots.Layout{}.CountFiles(path, "")
		if err = errors.Join(err, write(r)); err != nil {
			b.Fatal(err)
		}
		return time.Since(start)
	}
	var asJSON, asText time.Duration
	for b.Loop() {
		asJSON += timeWith(func(r ballots.Result) error { return json.NewEncoder(io.Discard).Encode(r.JSON()) })
		asText += timeWith(func(r ballots.Result) error { return ballots.Table(io.Discard, r, lang.English) })
	}
	b.ReportMetric(float64(asText)/float64(asJSON), "×json")
}
