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

// countFromTempFiles writes papers and rule to temporary files and returns the
// error from CountFiles.
func countFromTempFiles(t *testing.T, papers, rule string) error {
	t.Helper()
	dir := t.TempDir()
	for name, content := range map[string]string{"phiếu.csv": papers, "thể-lệ.json": rule} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	_, err := ballots.Layout{}.CountFiles("phiếu.csv", "thể-lệ.json")
	return err
}

// Every input error is one sentence in each language, and names the file and
// the location.
func TestCountFiles_ErrorMessages(t *testing.T) {
	if err := countFromTempFiles(t, goodBallots, goodRule); err != nil {
		t.Fatal(err)
	}
	vietnamese := regexp.MustCompile(`[à-ỹđĐ]`)
	seen := map[string]bool{}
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
		detail := strings.TrimPrefix(vi, "Thể lệ ")
		detail = strings.NewReplacer("phiếu.csv, dòng", "", "thể-lệ.json", "", "mục", "").Replace(detail)
		if !vietnamese.MatchString(regexp.MustCompile(`"[^"]*"`).ReplaceAllString(detail, "")) {
			t.Errorf("not in Vietnamese: %q", vi)
		}
		if vietnamese.MatchString(strings.NewReplacer("phiếu.csv", "", "thể-lệ.json", "", "Ủy", "").Replace(en)) {
			t.Errorf("not in English: %q", en)
		}
		seen[en] = true
	}
	const head = "paper,invalid,A,B\n"
	for _, papers := range []string{
		"", "số,invalid,A\n", "paper,invalid\n", "paper,invalid,A,,B\n", "paper,invalid,Ủy,Ủy\n",
		head + "1,,1\n", head + " ,,1,1\n", head + "1,,1,y\n", head + "1,,1,\n,,,\n3,,1,\n", head + "Tổng,,,\n2,,1,\n",
		head + "1,\"rach\"!,1,\n", head + "1,\"rach,1,\n", strings.Repeat("x", 17<<20),
		"paper,invalid,\"" + strings.Repeat("x\n", 9<<20),
	} {
		check(countFromTempFiles(t, papers, goodRule), "phiếu.csv", "dòng ")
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
		check(countFromTempFiles(t, goodBallots, rule), "thể-lệ.json", field)
	}
	if len(seen) < 28 {
		t.Errorf("only %d distinct messages: the cases no longer cover every error", len(seen))
	}
}

// The files have 0 in the invalid column, a totals row, quoted cells with
// semicolons, hidden data and uncomputed formulas.
func TestCountFiles_SpreadsheetExports(t *testing.T) {
	const rule = "testdata/lists/rule.json"
	for file, want := range map[string]struct{ papers, first, second int }{
		"06-khong-hop-le-0.csv": {3, 2, 1}, "07-dong-tong.csv": {4, 2, 2}, "11a-cham-phay-ngoac-kep.csv": {2, 1, 1},
		"excel-uk-ballots.csv": {2, 2, 1},
	} {
		r, err := ballots.Layout{}.CountFiles("testdata/lists/"+file, rule)
		if err != nil {
			t.Errorf("%s: %v", file, err)
			continue
		}
		papersOK := r.Returned == want.papers && r.Valid == want.papers
		votesOK := r.Names[0].Agree == want.first && r.Names[1].Agree == want.second
		if !papersOK || !votesOK || (r.Total != lang.Text{}) != (file[:2] == "07") {
			t.Errorf("%s: %+v, %v", file, r, err)
		}
	}
	book := excelize.NewFile()
	defer func() { _ = book.Close() }()
	save := func(wantErr string, change ...error) {
		t.Helper()
		path := filepath.Join(t.TempDir(), "phieu.xlsx")
		if err := errors.Join(append(change, book.SaveAs(path))...); err != nil {
			t.Fatal(err)
		}
		r, err := ballots.Layout{}.CountFiles(path, rule)
		message, _ := lang.Sentence(err)
		ok := strings.Contains(message[lang.Vietnamese], wantErr)
		if wantErr == "" {
			ok = err == nil && r.Returned == 2 && r.Names[0].Agree == 1 && r.Names[1].Agree == 0
		}
		if !ok {
			t.Errorf("%+v, %v, want %q", r, err, wantErr)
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

	// This file is from a program that caches an empty number for each formula.
	_, err := ballots.Layout{}.CountFiles("testdata/lists/cong-thuc.xlsx", rule)
	const want = "cong-thuc.xlsx, trang “Sheet1”, ô C2: công thức chưa có kết quả. " +
		"Hãy mở bằng Excel rồi lưu lại, hoặc thay công thức bằng giá trị."
	if message, _ := lang.Sentence(err); !strings.HasSuffix(message[lang.Vietnamese], want) {
		t.Errorf("%v", err)
	}
}

func TestCountFiles_MissingFileOrFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("rule.json", []byte(goodRule), 0o600), os.Mkdir("folder", 0o700)); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ papers, rule, vi, en string }{
		{"none.csv", "rule.json", "Không có tệp none.csv. ", "The file none.csv does not exist. "},
		{"none.csv", "none.json", "Không có tệp none.json. ", "The file none.json does not exist. "},
		{"folder", "rule.json", "folder là một thư mục. ", "folder is a folder. "},
	} {
		_, err := ballots.Layout{}.CountFiles(c.papers, c.rule)
		message, _ := lang.Sentence(err)
		if !errors.Is(err, ballots.ErrInput) || !strings.HasPrefix(message[lang.Vietnamese], c.vi) ||
			!strings.HasPrefix(message[lang.English], c.en) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestCountFiles_SystemErrorIsNotErrInput(t *testing.T) {
	dir := t.TempDir()
	rule, papers := filepath.Join(dir, "rule.json"), filepath.Join(dir, "a.csv")
	err := errors.Join(os.WriteFile(rule, []byte(goodRule), 0o600), os.WriteFile(papers, []byte(goodBallots), 0o000))
	if err != nil {
		t.Fatal(err)
	}
	standardInput := os.Stdin
	defer func() { os.Stdin = standardInput }()
	if os.Stdin, err = os.Open(dir); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = os.Stdin.Close() }()
	for path, want := range map[string]lang.Text{
		ballots.StandardInput: {"Không đọc được đầu vào chuẩn (", "Cannot read standard input ("},
		papers:                {"Không có quyền đọc " + papers + ". Hãy kiểm tra quyền truy cập của tệp.", "You do not have permission to read " + papers + ". Check the file's permissions."},
	} {
		if path == papers && (runtime.GOOS == "windows" || os.Geteuid() == 0) { // the file is readable anyway
			continue
		}
		_, err := ballots.Layout{}.CountFiles(path, rule)
		message, _ := lang.Sentence(err)
		if errors.Is(err, ballots.ErrInput) || !strings.HasPrefix(message[lang.Vietnamese], want[lang.Vietnamese]) ||
			!strings.HasPrefix(message[lang.English], want[lang.English]) {
			t.Errorf("%s: %q", path, message)
		}
	}
}

// A form export is counted unedited: each row is a ballot paper, and errors use
// the file's own column numbers.
func TestCountFiles_OnlineFormResponses(t *testing.T) {
	for head, row := range map[string]string{
		"Timestamp":                                "2026/11/02 9:14:03",
		"Dấu thời gian,Email Address":              "02/11/2026 9:14:03,ben@example.org",
		"ID,Start time,Completion time,Email,Name": "1,11/2/26 9:14,11/2/26 9:15,anonymous,",
	} {
		path := filepath.Join(t.TempDir(), "form.csv")
		count := func(last string) (ballots.Result, error) {
			content := fmt.Appendf(nil, "%s,Ann,Ben\n%s,Yes,No\n%[2]s,Yes,%s\n", head, row, last)
			if err := os.WriteFile(path, content, 0o600); err != nil {
				t.Fatal(err)
			}
			return ballots.Layout{CountsRepeats: true}.CountFiles(path, "testdata/lists/rule.json")
		}
		r, err := count("")
		countsOK := len(r.Names) == 2 && r.Names[0].Agree == 2 && r.Names[1].Disagree == 1
		if err != nil || r.Valid != 2 || !countsOK {
			t.Errorf("%s: %+v, %v", head, r, err)
		}
		_, err = count("Maybe")
		cell := fmt.Sprintf("line 3, column %d:", strings.Count(head, ",")+3)
		if message, _ := lang.Sentence(err); !strings.Contains(message[lang.English], cell) {
			t.Errorf("%s: %v", head, err)
		}
	}
}
