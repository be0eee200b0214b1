package ballots_test

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"thuky/data/ballots"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestCount_AcceptsCSVVariants(t *testing.T) {
	for desc, in := range map[string]string{
		"plainly":           "paper,invalid,A,B\n1,,1,0\n2,rách,,\n3,,*,\n",
		"no last line end":  "paper,invalid,A,B\n1,,1,0\n2,rách,,\n3,,*,",
		"CRLF":              "paper,invalid,A,B\r\n1,,1,0\r\n2,rách,,\r\n3,,*,\r\n",
		"byte-order mark":   "\ufeffpaper,invalid,A,B\n1,,1,0\n2,rách,,\n3,,*,\n",
		"semicolons":        "\ufeffpaper;invalid;A;B\r\n1;;1;0\r\n2;rách;;\r\n3;;*;\r\n",
		"empty lines":       "\n\r\npaper;invalid;A;B\n\n1;;1;0\n2;rách;;\n\r\n3;;*;\n\n",
		"spaces and tabs":   " paper , invalid ,A ,\tB\n 1,, x ,\t-\t\n2 , rách ,  ,\n3\t,\t,* ,\n",
		"quotes":            "\"paper\",\"invalid\",\"A\",\"B\"\n\"1\",\"\",\"X\",\"-\"\n2,\"rách\",\"\",\n3,,\" * \",\n",
		"answers of a form": "paper,invalid,A,B\n1,,Yes,No\n2,rách,Có,không\n3,,*,\n",
		"every way to mark": "paper,invalid,A,B\n1,,+,-\n2,rách,X,0\n3,,*,\n",
	} {
		r := tally.Default(tally.Returned)
		v, err := ballots.Count("a.csv", strings.NewReader(in), "", r, tally.Heads{})
		if err != nil {
			t.Errorf("%s: %v", desc, err)
			continue
		}
		reasonsOK := v.InvalidReasons["rách"] == 1 && v.InvalidReasons["both"] == 1
		if v.Returned != 3 || v.Valid != 1 || !reasonsOK || !v.Balanced {
			t.Errorf("%s: %+v", desc, v)
		}
		if a, b := v.Names[0], v.Names[1]; a.Name != "A" || a.Agree != 1 || b.Name != "B" || b.Disagree != 1 {
			t.Errorf("%s: %+v", desc, v.Names)
		}
	}
}

func TestCount_QuotedNamesAndReasons(t *testing.T) {
	in := "paper,invalid,\"Vụ \"\"A\"\", B\",\"Hai\r\ndòng\"\n1,\"rách, \"\"nát\"\"\",1,\n"
	v, err := ballots.Count("a.csv", strings.NewReader(in), "", tally.Default(tally.Returned), tally.Heads{})
	if err != nil {
		t.Fatal(err)
	}
	if v.Names[0].Name != `Vụ "A", B` || v.Names[1].Name != "Hai dòng" || v.InvalidReasons[`rách, "nát"`] != 1 {
		t.Errorf("got %+v", v)
	}
}

func TestCount_ErrorsNameTheCell(t *testing.T) {
	const head = "paper,invalid,A,B\n"
	for _, c := range []struct {
		desc, in     string
		line, column int
	}{
		{"nothing", "", 1, 1},
		{"empty lines only", "\n\n", 1, 1},
		{"another header", "số,invalid,A\n", 1, 1},
		{"another second cell", "paper,reason,A\n", 1, 2},
		{"header too short", "paper\n", 1, 2},
		{"nobody named", "paper,invalid\n", 1, 3},
		{"a column without name", "paper,invalid,A,,B\n", 1, 4},
		{"a name nobody can see", "paper,invalid,A,\u200b,B\n", 1, 4},
		{"one name twice", "paper,invalid,Uỷ ban,B,ủy  Ban\n", 1, 5},
		{"a row too short", head + "1,,1\n", 2, 4},
		{"a row too long", head + "1,,1,1\n2,,1,1,1\n", 3, 5},
		{"nothing between papers", head + "1,,1,\n,,,\n3,,1,\n", 3, 1},
		{"a total between papers", head + "1,,1,\nTổng: 1,,,\n2,,1,\n", 3, 1},
		{"one in the second column", head + "1,,1,\n,Tổng: 1,1,\n2,,1,\n", 3, 1},
		{"no serial", head + "1,,1,1\n\n ,,1,1\n", 4, 1},
		{"no mark", head + "1,,1,y\n", 2, 4},
		{"two marks", head + "1,,11,\n", 2, 3},
		{"not UTF-8 in a mark", head + "1,,\xff,\n", 2, 3},
		{"below a line break", head + "1,\"a\nb\",1,0\n2,,,z\n", 4, 4},
	} {
		_, err := ballots.Count("a.csv", strings.NewReader(c.in), "", tally.Default(tally.Valid), tally.Heads{})
		prefix := cellPosition{c.line, c.column}.Error()
		if !errors.Is(err, ballots.ErrInput) || !strings.HasPrefix(err.Error(), prefix) {
			t.Errorf("%s: %v, want %s", c.desc, err, prefix)
		}
		if err != nil && (strings.Contains(err.Error(), "\n") || !utf8.ValidString(err.Error())) {
			t.Errorf("%s: the error is not one line of valid UTF-8: %q", c.desc, err)
		}
	}
}

// A skipped totals row is reported, but blank rows are not.
func TestCount_SkipsTotalsBlankRowsAndNotes(t *testing.T) {
	const papers = "paper,invalid,A,B,,\n1,0,x,,,\n2,Không,x,,,\n3,no,,x,,\n4,,,x,,\n"
	for last, total := range map[string]string{
		"":                                 "",
		",,,,,\n,,,,,\n":                   "",
		"Tổng cộng: 4 phiếu,,,,,\n,,,,,\n": "Tổng cộng: 4 phiếu",
		"TỔNG,0,2,2,,\n":                   "TỔNG",
		"Total,,,,,":                       "Total",
		",Tổng cộng,2,2,,\n":               "Tổng cộng",
	} {
		r, err := ballots.Count("a.csv", strings.NewReader(papers+last), "", tally.Default(tally.Returned),
			tally.Heads{})
		want := lang.Text{}
		if total != "" {
			want = lang.Text{
				"a.csv, dòng 6: “%s” là dòng tổng, không phải phiếu nên không được đếm.",
				"a.csv, line 6: “%s” is a total, not a ballot paper, so it was not counted.",
			}.With(total)
		}
		if err != nil {
			t.Errorf("%q: %v", last, err)
			continue
		}
		votesOK := r.Names[0].Agree == 2 && r.Names[1].Agree == 2
		if r.Returned != 4 || r.Valid != 4 || !votesOK || r.Total != want {
			t.Errorf("%q: %+v, %v", last, r, err)
		}
	}
	for _, notes := range []string{"Ghi chú", "Notes"} {
		r, err := ballots.Count("a.csv", strings.NewReader("paper,invalid,A,"+notes+"\n1,,x,\n2,,,nhàu\n3,,x\n"), "",
			tally.Default(tally.Returned), tally.Heads{})
		if err != nil || r.Returned != 3 || len(r.Names) != 1 || r.Names[0].Agree != 2 {
			t.Errorf("%s: %+v, %v", notes, r, err)
		}
	}
	r, err := ballots.Count("a.csv", strings.NewReader("paper,invalid,A\nTổ 1,,x\nTổ 2,,x\n"), "",
		tally.Default(tally.Returned), tally.Heads{})
	if err != nil || r.Returned != 2 || r.Total != (lang.Text{}) {
		t.Errorf("a serial number starting with Tổ (group) was not counted: %+v, %v", r, err)
	}
}

// Any common spelling of "no" in the invalid column leaves the paper valid.
func TestCount_InvalidColumnValues(t *testing.T) {
	for _, value := range []string{
		"", "0", "0.0", `"0,0"`, "-", "–", "no", "No", "FALSE", "không", "KHÔNG", "khong", "Hợp lệ", "hop le", "valid",
	} {
		r, err := ballots.Count("a.csv", strings.NewReader("paper,invalid,A\n1,"+value+",x\n"), "",
			tally.Default(tally.Returned), tally.Heads{})
		if err != nil || r.Valid != 1 || r.Names[0].Agree != 1 {
			t.Errorf("%q: %+v, %v", value, r, err)
		}
	}
	for _, value := range []string{"1", "x", "không hợp lệ", "invalid", "TRUE", "không dấu"} {
		r, err := ballots.Count("a.csv", strings.NewReader("paper,invalid,A\n1,"+value+",x\n"), "",
			tally.Default(tally.Returned), tally.Heads{})
		if err != nil || r.Invalid != 1 || r.InvalidReasons[value] != 1 {
			t.Errorf("%q: %+v, %v", value, r, err)
		}
	}
}

// cellPosition formats the prefix of an error about a cell of a.csv.
type cellPosition struct{ line, column int }

func (p cellPosition) Error() string {
	return fmt.Sprintf("a.csv, line %d, column %d: ", p.line, p.column)
}

func TestCount_ReturnsRuleError(t *testing.T) {
	_, err := ballots.Count("a.csv", strings.NewReader("paper,invalid,A\n"), "", tally.Default(tally.Members),
		tally.Heads{})
	if wrong, ok := errors.AsType[*tally.RuleError](err); !ok || wrong.Field != "members" {
		t.Errorf("got %v", err)
	}
}

// Very long cells are accepted, but an endless line must fail instead of
// exhausting memory.
func TestCount_LongLines(t *testing.T) {
	long := strings.Repeat("dài ", 200_000)
	for _, in := range []string{
		"paper,invalid,A\n1," + long + ",1\n2,,1\n",
		"paper,invalid,A\n1,\"" + long + "\",1\n2,,1\n",
	} {
		v, err := ballots.Count("a.csv", strings.NewReader(in), "", tally.Default(tally.Valid), tally.Heads{})
		if err != nil || v.InvalidReasons[strings.TrimSpace(long)] != 1 || v.Names[0].Agree != 1 {
			t.Errorf("%v, %d papers", err, v.Returned)
		}
	}
	for _, in := range []io.Reader{
		endlessReader("x"), io.MultiReader(strings.NewReader("paper,invalid,\""), endlessReader("x\n")),
	} {
		_, err := ballots.Count("a.csv", in, "", tally.Default(tally.Valid), tally.Heads{})
		if !errors.Is(err, ballots.ErrInput) {
			t.Errorf("endless input: %v", err)
		}
	}
}

// endlessReader repeats its text for ever.
type endlessReader string

func (e endlessReader) Read(p []byte) (int, error) {
	return copy(p, strings.Repeat(string(e), 1+len(p)/len(e))), nil
}

func TestTable_Golden(t *testing.T) {
	rule := tally.Default(tally.Valid)
	rule.Quota, rule.Marks = 2, 3
	v, err := ballots.Count("a.csv",
		strings.NewReader(`paper,invalid,Vụ Pháp luật quốc tế,Thanh tra Bộ,`+"\"Cục\n\x1b[31m国際\""+`,Văn phòng Bộ
1,,1,1,1,0
2,,1,1,1,0
3,,1,0,0,0
4,,1,1,1,1
5,rách,1,,,
5,,1,1,1,
6,,1,,,
`), "Cờ thi đua\nNgành", rule, tally.Heads{Members: new(6), Issued: new(5)})
	if err != nil {
		t.Fatal(err)
	}
	for l, file := range []string{lang.Vietnamese: "testdata/table.golden", lang.English: "testdata/table-en.golden"} {
		var got strings.Builder
		if err := ballots.Table(&got, v, lang.Lang(l)); err != nil {
			t.Fatal(err)
		}
		if want := string(mustReadFile(t, file)); got.String() != want {
			t.Errorf("got\n%s\nwant\n%s", got.String(), want)
		}
		if slices.ContainsFunc([]rune(got.String()), func(r rune) bool { return r < ' ' && r != '\n' }) {
			t.Error("the output contains a control character")
		}
	}
}

func TestTable_DecimalSeparator(t *testing.T) {
	papers := "paper,invalid,A\n" + strings.Repeat("1,,1\n", 9) + strings.Repeat("2,,0\n", 4)
	v, err := ballots.Count("a.csv", strings.NewReader(papers), "", tally.Default(tally.Valid), tally.Heads{})
	if err != nil {
		t.Fatal(err)
	}
	for l, want := range (lang.Text{" 69,23 ", " 69.23 "}) {
		var got strings.Builder
		if err := ballots.Table(&got, v, lang.Lang(l)); err != nil || !strings.Contains(got.String(), want) {
			t.Errorf("%s, %v", got.String(), err)
		}
	}
}
