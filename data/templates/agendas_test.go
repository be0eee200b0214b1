package templates

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/phrase"
)

// minimalAgenda is the shortest valid file with one meeting type.
const minimalAgenda = `[[meeting]]
key = "x"
name = "Giao ban"
title = "Giao ban năm {năm}"
items = [
  { name = "Báo cáo", part = "report" },
]
`

func TestAgendas_AcceptsTOMLVariants(t *testing.T) {
	for name, src := range map[string]string{
		"short":        minimalAgenda,
		"bom and crlf": "\ufeff" + strings.ReplaceAll(minimalAgenda, "\n", "\r\n"),
		"by headings": `[[meeting]]
key = "x"
title = "Giao ban năm {NAM}"
name = """
  Giao
  ban"""
[[meeting.items]]
part = 'report'
name = 'Báo cáo'`,
	} {
		types, err := Agendas("", strings.NewReader(src))
		if err != nil || len(types) != 1 {
			t.Errorf("%s: %+v, %v", name, types, err)
			continue
		}
		if types[0].Name != "Giao ban" || types[0].TitleIn(2026) != "Giao ban năm 2026" {
			t.Errorf("%s: %+v", name, types)
		}
		items := types[0].Agenda("i", 2026)
		if len(items) != 1 {
			t.Errorf("%s: %d items, want 1", name, len(items))
			continue
		}
		if it := items[0]; it.ID != "i-01" || it.Name != "Báo cáo" || it.Type != "report" || it.Minutes != 0 {
			t.Errorf("%s: %+v", name, items)
		}
	}
}

// An errorCase breaks a valid file by replacing old with new, and describes the
// expected error.
type errorCase struct {
	name, old, new string
	line           int
	kind           error
	vi, en         string
}

// checkErrorCases applies each case to file, and checks the error that read
// returns.
func checkErrorCases(t *testing.T, file string, read func(src string) error, cases []errorCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			src := strings.Replace(file, c.old, c.new, 1)
			if src == file {
				t.Fatal("the case does not change the file")
			}
			err := read(src)
			if !errors.Is(err, ErrInput) || !errors.Is(err, c.kind) {
				t.Fatalf("%v", err)
			}
			if line := errorLine(t, "a.toml", err); line != c.line {
				t.Errorf("line %d, want %d", line, c.line)
			}
			message, _ := lang.Sentence(err)
			for l, want := range []string{c.vi, c.en} {
				got := message[l]
				wellFormed := strings.HasSuffix(got, ".") && !strings.Contains(got, "..")
				if !strings.Contains(got, want) || !wellFormed || strings.ContainsRune(got, '\x1b') {
					t.Errorf("%s, want %s", got, want)
				}
			}
		})
	}
}

// errorLine returns the line number in an error message, or 0 if the error is
// about the whole file.
func errorLine(t *testing.T, path string, err error) (line int) {
	t.Helper()
	where, ok := strings.CutPrefix(err.Error(), path)
	if !ok {
		t.Fatalf("%v does not begin with %s", err, path)
	}
	if !strings.HasPrefix(where, ": ") {
		if _, err := fmt.Sscanf(where, ", line %d: ", &line); err != nil {
			t.Fatalf("%s: %v", where, err)
		}
	}
	return line
}

func TestAgendas_ReportsErrors(t *testing.T) {
	checkErrorCases(t, minimalAgenda,
		func(src string) error { _, err := Agendas("a.toml", strings.NewReader(src)); return err },
		[]errorCase{
			{"nothing", minimalAgenda, "# chưa có gì\n", 0, ErrMissing, "a.toml: mục “meeting” còn thiếu. Hãy thêm ít nhất một bảng dưới dòng [[meeting]].", "a.toml: “meeting” is missing. Add at least one table under a line [[meeting]]."},
			{"another heading", "[[meeting]]", "[[meetings]]", 1, ErrUnknownKey, "dòng 1: mục “meetings” không hợp lệ ở đây. Các mục hợp lệ là meeting.", "line 1: “meetings” is not a valid key here. Use one of: meeting."},
			{"one bracket", "[[meeting]]", "[meeting]", 1, ErrForm, "dòng 1: mục “meeting” phải là các bảng, mỗi bảng dưới một dòng [[meeting]].", "line 1: “meeting” must be tables, each under a line [[meeting]]."},
			{"a list of no tables", minimalAgenda, "meeting = [\n3]", 1, ErrForm, "chỉ được gồm các bảng", "must contain only tables"},
			{"a key there is not", "title =", "titel =", 4, ErrUnknownKey, "dòng 4: mục “titel” không hợp lệ ở đây. Các mục hợp lệ là key, name, name-en, title, language, body,", "line 4: “titel” is not a valid key here. Use one of: key, name, name-en, title, language, body,"},
			{"the first of two", "title =", "b = 1\na = 1\ntitle =", 4, ErrUnknownKey, "mục “b”", "“b”"},
			{"a key of escape sequences", "title =", `"\u001b[31mx" = 1` + "\ntitle =", 4, ErrUnknownKey, "dòng 4: mục “x” không hợp lệ ở đây", "line 4: “x” is not a valid key here"},
			{"twice a key of escape sequences", "title =", `"\u001b[31mx" = 1` + "\n" + `"\u001b[31mx" = 1` +
				"\ntitle =", 5, ErrInput, "dòng 5: sai cú pháp", "line 5: syntax error"},
			{"a key of an item there is not", "part = ", "a = 1, part =", 6, ErrUnknownKey, "dòng 6: mục “a” không hợp lệ ở đây. Các mục hợp lệ là name, part, who, minutes.", "line 6: “a” is not a valid key here. Use one of: name, part, who, minutes."},
			{"no name", `name = "Giao ban"`, "", 1, ErrMissing, "dòng 1: mục “name” còn thiếu. Hãy thêm dòng name = ….", "line 1: “name” is missing. Add the line name = …."},
			{"an empty name", `"Giao ban"`, `" "`, 3, ErrMissing, "dòng 3: mục “name” đang để trống", "line 3: “name” is empty"},
			{"a number for a name", `"Giao ban"`, `12`, 3, ErrForm, `dòng 3: mục “name” phải là chữ trong ngoặc kép, như "…".`, `line 3: “name” must be text in quotes, such as "…".`},
			{"a name for a number", `part =`, "minutes = '10', part =", 6, ErrForm, "dòng 6: mục “minutes” phải là số nguyên, không có ngoặc kép.", "line 6: “minutes” must be a whole number without quotes."},
			{"half a minute", `part =`, "minutes = 0.5, part =", 6, ErrForm, "dòng 6: mục “minutes” phải là số nguyên", "line 6: “minutes” must be a whole number"},
			{"two days", `part =`, "minutes = 2880, part =", 6, ErrRange, "dòng 6: mục “minutes” phải từ 0 đến 1440.", "line 6: “minutes” must be from 0 to 1440."},
			{"less than nothing", `part =`, "minutes = -1, part =", 6, ErrRange, "phải từ 0", "must be from 0"},
			{"a language there is not", "title =", "language = \"en\"\ntitle =", 4, ErrChoice, "dòng 4: mục “language” không thể là “en”. Hãy chọn một trong: vi, en-GB, en-US.", "line 4: “language” cannot be “en”. Use one of: vi, en-GB, en-US."},
			{"a part there is not", `"report"`, `"báo cáo"`, 6, ErrChoice, "dòng 6: mục “part” không thể là “báo cáo”. Hãy chọn một trong: roll-call, opening, minutes, report,", "line 6: “part” cannot be “báo cáo”. Use one of: roll-call, opening, minutes, report,"},
			{"two parts", `"report"`, `"report, opening"`, 6, ErrChoice, "không thể là", "cannot be"},
			{"an item without part", `, part = "report"`, "", 6, ErrMissing, "dòng 6: mục “part” còn thiếu", "line 6: “part” is missing"},
			{"an empty item", `name = "Báo cáo", part = "report"`, "", 6, ErrMissing, "dòng 6: mục “name” còn thiếu", "line 6: “name” is missing"},
			{"no item", `  { name = "Báo cáo", part = "report" },`, "", 5, ErrMissing, "dòng 5: mục “items” còn thiếu. Hãy thêm ít nhất một bảng dưới dòng [[meeting.items]].", "line 5: “items” is missing. Add at least one table under a line [[meeting.items]]."},
			{"a placeholder there is not", "{năm}", "{tháng}", 4, phrase.ErrPlaceholder, "dòng 4: Câu “title” không có chỗ điền {tháng}. Có thể dùng: {năm}, {năm sau}, {trưởng}, {phó}, {đơn vị trưởng}, {thành viên}.", "line 4: The phrase “title” has no placeholder {tháng}. Use any of: {năm}, {năm sau}, {trưởng}, {phó}, {đơn vị trưởng}, {thành viên}."},
			{"half a brace", "Báo cáo", "Báo cáo {năm", 6, phrase.ErrBraces, "dòng 6: Câu “name” có dấu { hoặc } lẻ", "line 6: The phrase “name” has an unmatched brace"},
			{"a long name", "Giao ban\"", strings.Repeat("a", phrase.Longest+1) + `"`, 3, ErrRange, "dòng 3: mục “name” dài quá 2000 ký tự", "line 3: “name” is longer than 2000 characters"},
			{"a key with a space", `"x"`, `"x y"`, 2, ErrForm, "dòng 2: mục “key” chỉ được gồm chữ thường không dấu", "line 2: “key” must have at most 64 characters"},
			{"a period there is not", "title =", "every = \"day\"\ntitle =", 4, ErrChoice, "dòng 4: mục “every” không thể là “day”. Hãy chọn một trong: year, half-year, quarter, month, week.", "line 4: “every” cannot be “day”. Use one of: year, half-year, quarter, month, week."},
			{"members that are no persons nor units", "title =", "persons = \"có\"\ntitle =", 4, ErrForm, "dòng 4: mục “persons” phải là true (có) hoặc false (không)", "line 4: “persons” must be true or false"},
			{"a quorum of more than all", "title =", "quorum = \"3/2\"\ntitle =", 4, ErrForm, "dòng 4: mục “quorum” phải là phân số", "line 4: “quorum” must be a fraction"},
			{"more than all of them", "title =", "quorum = \"> 1/1\"\ntitle =", 4, ErrRange, "dòng 4: mục “quorum” không thể lớn hơn tổng số thành viên", "line 4: “quorum” cannot be more than all members"},
			{"a question there is not", "title =", "asks = [\"tên\"]\ntitle =", 4, ErrChoice, "một trong: members, people, agenda, ballots, papers.", "one of: members, people, agenda, ballots, papers."},
			{"an election to nothing", `"report" },` + "\n]", `"balloting" },` + "\n]\nballots = []", 8, ErrMissing, "dòng 8: mục “ballots” còn thiếu. Hãy thêm ít nhất một bảng dưới dòng [[meeting.ballots]].", "line 8: “ballots” is missing. Add at least one table"},
			{"a ballot on nothing", "title =", "ballots = [{places = 2}]\ntitle =", 4, ErrMissing, "dòng 4: mục “name” còn thiếu", "line 4: “name” is missing"},
			{"two heads", "title =", "ballots = [{name = \"Chủ tịch\", places = 2, office = \"head\"}]\ntitle =", 4, ErrRange, "dòng 4: mục “places” phải là 1", "line 4: “places” must be 1"},
			{"a rule there is not", "title =", "ballots = [{name = \"Cờ\", rule = \"Quá bán\"}]\ntitle =", 4, ErrChoice, "dòng 4: mục “rule” ghi thể lệ “Quá bán” không có trong rules.toml.", "line 4: “rule” refers to the rule “Quá bán”, which is not in rules.toml."},
			{"an office that stands twice", "title =", "ballots = [\n{name = \"Trưởng cụm\"},\n{name = \"{trưởng}\"}]\ntitle =", 6, ErrTwice, "dòng 6: mục “name” có giá trị “Trưởng Cụm” đã dùng ở dòng 5", "line 6: “name” repeats “Trưởng Cụm” from line 5"},
			{"a kind that stands twice", minimalAgenda, minimalAgenda + minimalAgenda, 9, ErrTwice, "dòng 9: mục “key” có giá trị “x” đã dùng ở dòng 2. Hãy đặt mã khác.", "line 9: “key” repeats “x” from line 2. Choose another key."},
			{"a line that stands twice", "title =", "name =", 4, ErrInput, "dòng 4: sai cú pháp", "line 4: syntax error"},
			{"curly quotes", `"Giao ban"`, "“Giao ban”", 3, ErrInput, "dòng 3: sai cú pháp: sau dấu = phải là chữ trong ngoặc kép, số, true hay false. Mỗi mục viết trên một dòng như name = \"…\", dưới dòng [[meeting]], phần chữ đặt trong dấu ngoặc kép thẳng.", "line 3: syntax error: the value after = must be text in quotes, a number, true or false. Write each entry on a line such as name = \"…\", below the line [[meeting]], with text in straight quotes."},
			{"a comma left out", "items = [", "items = [\n{} {},", 6, ErrInput, "dòng 6: sai cú pháp", "line 6: syntax error"},
			{"Windows-1258", "Giao", "Gi\xe0o", 3, errNotUTF8, "dòng 3: tệp không dùng bảng mã UTF-8", "line 3: the file is not UTF-8"},
			{"a long file", minimalAgenda, minimalAgenda + "#" + strings.Repeat("x", maxFileBytes), 0, errTooLong, "a.toml: tệp lớn hơn 128 KiB", "a.toml: the file is larger than 128 KiB"},
		})
}

func TestAgendas_QuorumForms(t *testing.T) {
	for written, want := range map[string]string{
		`5`: "5", `"5"`: "5", `"> 1/2"`: "> 1/2", `"một phần năm, ít nhất 10"`: "1/5, at least 10",
	} {
		src := strings.Replace(minimalAgenda, "title =", "quorum = "+written+"\ntitle =", 1)
		types, err := Agendas("", strings.NewReader(src))
		if err != nil {
			t.Fatalf("%s: %v", written, err)
		}
		if got := types[0].Setup(2026, time.Time{}, nil).Info.QuorumRule().Words()[lang.English]; got != want {
			t.Errorf("%s is %s, want %s", written, got, want)
		}
	}
}

func TestAgendas_AbsentUnnamed(t *testing.T) {
	for line, want := range map[string]bool{"": false, "absent-unnamed = false": false, "absent-unnamed = true": true} {
		types, err := Agendas("", strings.NewReader(strings.Replace(minimalAgenda, "title =", line+"\ntitle =", 1)))
		if err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		if got := types[0].Setup(2026, time.Time{}, nil).Info.Settings.AbsentUnnamed; got != want {
			t.Errorf("%q gives %t", line, got)
		}
	}
}
