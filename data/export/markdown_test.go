package export

import (
	"bytes"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

func TestMarkdown_EscapesMarkup(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		block paper.Block
		want  string
	}{
		{
			paper.Text("Cụm *thi_đua* [1] <b> `a` a|b & ~ \\ #"),
			"Cụm \\*thi\\_đua\\* \\[1\\] \\<b\\> \\`a\\` a\\|b \\& \\~ \\\\ \\#",
		},
		{paper.Text("- không phải danh sách"), `\- không phải danh sách`},
		{paper.Text("1. Mở đầu"), `1. Mở đầu`},
		{paper.Text("2020 là năm"), "2020 là năm"},
		{paper.Text("    thụt vào"), "thụt vào"},
		{paper.Text("---"), `\---`},
		{paper.Text("một\n+ hai\n\nba"), "một\\\n\\+ hai\\\n\\\nba"},
		{paper.Dash("một\n1) hai"), "- một\\\n  1\\) hai"},
		{paper.Heading{Level: 1, Text: "I. PHẦN\n#"}, `## I. PHẦN \#`},
		{paper.Heading{Level: 99, Text: "sâu"}, "###### sâu"},
		{
			paper.Table{Columns: []paper.Column{{Title: "a|b", Align: paper.Right}}, Rows: [][]string{{"1\n2"}}},
			"| a\\|b |\n| ---: |\n| 1<br>2 |",
		},
	} {
		if got := renderMarkdown(t, c.block); got != c.want {
			t.Errorf("%+v is\n%s\nwant\n%s", c.block, got, c.want)
		}
	}
}

func TestMarkdown_DelimitsEmphasis(t *testing.T) {
	t.Parallel()
	bold := func(s string) paper.Run { return paper.Run{Text: s, Bold: true} }
	italic := func(s string) paper.Run { return paper.Run{Text: s, Italic: true} }
	text := func(s string) paper.Run { return paper.Run{Text: s} }
	for _, c := range []struct {
		runs []paper.Run
		want string
	}{
		{[]paper.Run{bold("Chủ trì: "), text("ông An")}, "**Chủ trì:** ông An"},
		{[]paper.Run{bold("Chủ trì:"), text("ông An")}, "<strong>Chủ trì:</strong>ông An"},
		{[]paper.Run{text("ông"), bold("An"), text(".")}, "ông**An**."},
		{[]paper.Run{bold("một"), bold(" hai")}, "**một hai**"},
		{[]paper.Run{bold("một"), italic("hai")}, "<strong>một</strong><em>hai</em>"},
		{[]paper.Run{bold("một"), text(" "), italic("hai")}, "**một** *hai*"},
		{[]paper.Run{{Text: "cả hai", Bold: true, Italic: true}, text("")}, "***cả hai***"},
		{[]paper.Run{bold(" \n ")}, ""},
		{[]paper.Run{bold("một\n\nhai")}, "**một**\\\n\\\n**hai**"},
	} {
		got := renderMarkdown(t, paper.Paragraph{Runs: c.runs})
		if got != c.want && strings.Trim(got, "\\\n ") != c.want {
			t.Errorf("%+v is %q, want %q", c.runs, got, c.want)
		}
	}
}

// Markdown renumbers a list from its first item, so numbers out of sequence
// must be escaped.
func TestMarkdown_PreservesListNumbers(t *testing.T) {
	t.Parallel()
	got := renderMarkdown(t, paper.Text("3. ba"), paper.Text("4. bốn"), paper.Text("4. lại bốn"), paper.Text("5. năm"),
		paper.Dash("gạch"), paper.Text("6) sáu"))
	if want := "3. ba\n\n4. bốn\n\n4\\. lại bốn\n\n5. năm\n\n- gạch\n\n6) sáu"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func renderMarkdown(t *testing.T, b ...paper.Block) string {
	t.Helper()
	var w bytes.Buffer
	if err := Markdown(&w, paper.Document{Body: b}); err != nil {
		t.Fatal(err)
	}
	return strings.TrimRight(w.String(), "\n")
}
