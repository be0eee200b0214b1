package ballots_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/ballots"
	"thuky/meeting/lang"
)

const goodBallots, goodRule = "paper,invalid,A,B\n1,,1,0\n", `{"base":"valid"}`

// countOf counts files that say this.
func countOf(t *testing.T, papers, rule string) error {
	t.Helper()
	dir := t.TempDir()
	for name, said := range map[string]string{"phiếu.csv": papers, "thể-lệ.json": rule} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(said), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	_, err := ballots.CountFiles("phiếu.csv", "thể-lệ.json")
	return err
}

// Whatever is wrong with a file is one sentence in either language that names the file and the place in it.
func TestWhatIsWrongWithAFileIsASentence(t *testing.T) {
	if err := countOf(t, goodBallots, goodRule); err != nil {
		t.Fatal(err)
	}
	vietnamese := regexp.MustCompile(`[à-ỹđĐ]`)
	said := map[string]bool{}
	check := func(err error, file, where string) {
		t.Helper()
		sentence, ok := lang.Sentence(err)
		if !ok || !errors.Is(err, ballots.ErrInput) {
			t.Fatalf("%v", err)
		}
		vi, en := sentence[lang.Vietnamese], sentence[lang.English]
		for _, s := range sentence {
			if !strings.Contains(s, file) || !strings.HasSuffix(s, ".") || strings.Contains(s, "\n") {
				t.Errorf("%q", s)
			}
		}
		if !strings.Contains(vi, where) {
			t.Errorf("%q does not say %q", vi, where)
		}
		why := strings.TrimPrefix(vi, "Thể lệ ")
		why = strings.NewReplacer("phiếu.csv, dòng", "", "thể-lệ.json", "", "mục", "").Replace(why)
		if !vietnamese.MatchString(regexp.MustCompile(`"[^"]*"`).ReplaceAllString(why, "")) {
			t.Errorf("not in Vietnamese: %q", vi)
		}
		if vietnamese.MatchString(strings.NewReplacer("phiếu.csv", "", "thể-lệ.json", "", "Ủy", "").Replace(en)) {
			t.Errorf("not in English: %q", en)
		}
		said[en] = true
	}
	const head = "paper,invalid,A,B\n"
	for _, papers := range []string{
		"", "số,invalid,A\n", "paper,invalid\n", "paper,invalid,A,,B\n", "paper,invalid,Ủy,Ủy\n",
		head + "1,,1\n", head + " ,,1,1\n", head + "1,,1,y\n", head + "1,,1,\n,,,\n2,,1,\n", head + "Tổng,,,\n2,,1,\n",
		head + "1,\"rach\"!,1,\n", head + "1,\"rach,1,\n", strings.Repeat("x", 17<<20),
		"paper,invalid,\"" + strings.Repeat("x\n", 9<<20),
	} {
		check(countOf(t, papers, goodRule), "phiếu.csv", "dòng ")
	}
	for rule, field := range map[string]string{
		`[]`:                                            "",
		`{"base":"valid"`:                               "",
		`{"base":"valid"}x`:                             "",
		"{\"title\":\"\xff\"}":                          "",
		strings.Repeat(" ", 2<<20):                      "",
		`{}`:                                            "base",
		`{"base":"everybody"}`:                          "base",
		`{"base":"members"}`:                            "members",
		`{"base":"valid","qouta":1}`:                    "qouta",
		`{"base":"valid","base":"valid"}`:               "base",
		`{"base":"valid","title":1}`:                    "title",
		`{"base":"valid","quota":-1}`:                   "quota",
		`{"base":"valid","quota":"1"}`:                  "quota",
		`{"base":"valid","quota":1.0}`:                  "quota",
		`{"base":"valid","quota":99999999999999999999}`: "quota",
		`{"base":"valid","quota":}`:                     "quota",
		`{"base":"valid","strict":1}`:                   "strict",
		`{"base":"valid","threshold":"half"}`:           "threshold",
		`{"base":"valid","threshold":"1/1"}`:            "threshold",
		`{"base":"valid","blank":"none"}`:               "blank",
		`{"base":"valid","both":""}`:                    "both",
	} {
		check(countOf(t, goodBallots, rule), "thể-lệ.json", field)
	}
	if len(said) < 28 {
		t.Errorf("only %d sentences: the cases are not what they were", len(said))
	}
}

// Ballots as offices send them: 0 under invalid, a total below, semicolons between quotes; and what cannot be seen.
func TestBallotsAsOfficesMakeThem(t *testing.T) {
	const rule = "testdata/lists/rule.json"
	for file, want := range map[string]struct{ papers, first, second int }{
		"06-khong-hop-le-0.csv": {3, 2, 1}, "07-dong-tong.csv": {4, 2, 2}, "11a-cham-phay-ngoac-kep.csv": {2, 1, 1},
		"excel-uk-ballots.csv": {2, 2, 1},
	} {
		r, err := ballots.CountFiles("testdata/lists/"+file, rule)
		if err != nil || r.Returned != want.papers || r.Valid != want.papers || r.Names[0].Agree != want.first || r.Names[1].Agree != want.second || (r.Total != lang.Text{}) != (file[:2] == "07") {
			t.Errorf("%s: %+v, %v", file, r, err)
		}
	}
	book := excelize.NewFile()
	defer func() { _ = book.Close() }()
	save := func(says string, change ...error) {
		t.Helper()
		path := filepath.Join(t.TempDir(), "phieu.xlsx")
		if err := errors.Join(append(change, book.SaveAs(path))...); err != nil {
			t.Fatal(err)
		}
		r, err := ballots.CountFiles(path, rule)
		if said, _ := lang.Sentence(err); says == "" && (err != nil || r.Returned != 2 || r.Names[0].Agree != 1 || r.Names[1].Agree != 0) || says != "" && !strings.Contains(said[lang.Vietnamese], says) {
			t.Errorf("%+v, %v, want %q", r, err, says)
		}
	}
	sheet := "Sheet1"
	for i, row := range [][]any{
		{"paper", "invalid", "Vụ A", "Vụ B"}, {1, nil, "x"}, {2, nil, nil, 0}, {}, {"Tổng: 2 phiếu"},
	} {
		if err := book.SetSheetRow(sheet, fmt.Sprintf("A%d", i+1), &row); err != nil {
			t.Fatal(err)
		}
	}
	save("")
	save("dòng 3: dòng này bị ẩn", book.SetRowVisible(sheet, 3, false))
	save("ô C1: cột này bị ẩn", book.SetRowVisible(sheet, 3, true), book.SetColVisible(sheet, "C", false))
	save("ô D2: công thức chưa có kết quả", book.SetColVisible(sheet, "C", true),
		book.SetCellFormula(sheet, "D2", "1+0"))

	_, err := ballots.CountFiles("testdata/lists/cong-thuc.xlsx", rule) // of a program that leaves an empty number
	if said, _ := lang.Sentence(err); !strings.HasSuffix(said[lang.Vietnamese], "cong-thuc.xlsx, trang “Sheet1”, ô C2: công thức chưa có kết quả: mở bằng Excel, lưu lại, hoặc thay bằng giá trị.") {
		t.Errorf("%v", err)
	}
}

func TestFilesThatAreNotThere(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("rule.json", []byte(goodRule), 0o600), os.Mkdir("folder", 0o700)); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ papers, rule, vi, en string }{
		{"none.csv", "rule.json", "Không có tệp none.csv: ", "There is no file none.csv: "},
		{"none.csv", "none.json", "Không có tệp none.json: ", "There is no file none.json: "},
		{"folder", "rule.json", "folder là một thư mục: ", "folder is a folder: "},
	} {
		_, err := ballots.CountFiles(c.papers, c.rule)
		said, _ := lang.Sentence(err)
		if !errors.Is(err, ballots.ErrInput) || !strings.HasPrefix(said[lang.Vietnamese], c.vi) || !strings.HasPrefix(said[lang.English], c.en) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// What the system cannot read is no bad input.
func TestWhatCannotBeRead(t *testing.T) {
	dir := t.TempDir()
	rule, papers := filepath.Join(dir, "rule.json"), filepath.Join(dir, "a.csv")
	if err := errors.Join(os.WriteFile(rule, []byte(goodRule), 0o600), os.WriteFile(papers, []byte(goodBallots), 0o000)); err != nil {
		t.Fatal(err)
	}
	standardInput := os.Stdin
	defer func() { os.Stdin = standardInput }()
	var err error
	if os.Stdin, err = os.Open(dir); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = os.Stdin.Close() }()
	for path, want := range map[string]lang.Text{
		ballots.StandardInput: {"Không đọc được đầu vào chuẩn (", "Standard input cannot be read ("},
		papers:                {"Không có quyền đọc " + papers + ": kiểm tra quyền truy cập của tệp.", "No permission to read " + papers + ": check the permissions of the file."},
	} {
		if path == papers && (runtime.GOOS == "windows" || os.Geteuid() == 0) { // who may read anything
			continue
		}
		_, err := ballots.CountFiles(path, rule)
		said, _ := lang.Sentence(err)
		if errors.Is(err, ballots.ErrInput) || !strings.HasPrefix(said[lang.Vietnamese], want[lang.Vietnamese]) || !strings.HasPrefix(said[lang.English], want[lang.English]) {
			t.Errorf("%s: %q", path, said)
		}
	}
}

// The answers of a form are counted as they were downloaded: a row is a paper, and a fault is told in the file's own column.
func TestTheAnswersOfAFormAreBallots(t *testing.T) {
	for head, row := range map[string]string{
		"Timestamp":                                "2026/11/02 9:14:03",
		"Dấu thời gian,Email Address":              "02/11/2026 9:14:03,ben@example.org",
		"ID,Start time,Completion time,Email,Name": "1,11/2/26 9:14,11/2/26 9:15,anonymous,",
	} {
		path := filepath.Join(t.TempDir(), "form.csv")
		count := func(last string) (ballots.Result, error) {
			if err := os.WriteFile(path, fmt.Appendf(nil, "%s,Ann,Ben\n%s,Yes,No\n%[2]s,Yes,%s\n", head, row, last), 0o600); err != nil {
				t.Fatal(err)
			}
			return ballots.CountFiles(path, "testdata/lists/rule.json")
		}
		if r, err := count(""); err != nil || r.Valid != 2 || len(r.Names) != 2 || r.Names[0].Agree != 2 || r.Names[1].Disagree != 1 {
			t.Errorf("%s: %+v, %v", head, r, err)
		}
		_, err := count("Maybe")
		cell := fmt.Sprintf("line 3, column %d:", strings.Count(head, ",")+3)
		if said, _ := lang.Sentence(err); !strings.Contains(said[lang.English], cell) {
			t.Errorf("%s: %v", head, err)
		}
	}
}
