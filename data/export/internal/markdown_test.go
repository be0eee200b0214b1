package internal_test

import (
	"bytes"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestMarkdown_EscapesMarkup(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		block document.Block
		want  string
	}{
		{
			document.Text("Cụm *thi_đua* [1] <b> `a` a|b & ~ \\ #"),
			"Cụm \\*thi\\_đua\\* \\[1\\] \\<b\\> \\`a\\` a\\|b \\& \\~ \\\\ \\#",
		},
		{document.Text("- không phải danh sách"), `\- không phải danh sách`},
		{document.Text("1. Mở đầu"), `1. Mở đầu`},
		{document.Text("2020 là năm"), "2020 là năm"},
		{document.Text("    thụt vào"), "thụt vào"},
		{document.Text("---"), `\---`},
		{document.Text("một\n+ hai\n\nba"), "một\\\n\\+ hai\\\n\\\nba"},
		{document.Dash("một\n1) hai"), "- một\\\n  1\\) hai"},
		{document.Heading{Level: 1, Text: "I. PHẦN\n#"}, `## I. PHẦN \#`},
		{document.Heading{Level: 99, Text: "sâu"}, "###### sâu"},
		{
			document.Table{
				Columns: []document.Column{{Title: "a|b", Align: document.Right}}, Rows: [][]string{{"1\n2"}},
			},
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
	bold := func(s string) document.Run { return document.Run{Text: s, Bold: true} }
	italic := func(s string) document.Run { return document.Run{Text: s, Italic: true} }
	text := func(s string) document.Run { return document.Run{Text: s} }
	for _, c := range []struct {
		runs []document.Run
		want string
	}{
		{[]document.Run{bold("Chủ trì: "), text("ông An")}, "**Chủ trì:** ông An"},
		{[]document.Run{bold("Chủ trì:"), text("ông An")}, "<strong>Chủ trì:</strong>ông An"},
		{[]document.Run{text("ông"), bold("An"), text(".")}, "ông**An**."},
		{[]document.Run{bold("một"), bold(" hai")}, "**một hai**"},
		{[]document.Run{bold("một"), italic("hai")}, "<strong>một</strong><em>hai</em>"},
		{[]document.Run{bold("một"), text(" "), italic("hai")}, "**một** *hai*"},
		{[]document.Run{{Text: "cả hai", Bold: true, Italic: true}, text("")}, "***cả hai***"},
		{[]document.Run{bold(" \n ")}, ""},
		{[]document.Run{bold("một\n\nhai")}, "**một**\\\n\\\n**hai**"},
	} {
		got := renderMarkdown(t, document.Paragraph{Runs: c.runs})
		if got != c.want && strings.Trim(got, "\\\n ") != c.want {
			t.Errorf("%+v is %q, want %q", c.runs, got, c.want)
		}
	}
}

// Markdown renumbers a list from its first item, so numbers out of sequence
// must be escaped.
func TestMarkdown_PreservesListNumbers(t *testing.T) {
	t.Parallel()
	got := renderMarkdown(t, document.Text("3. ba"), document.Text("4. bốn"), document.Text("4. lại bốn"),
		document.Text("5. năm"),
		document.Dash("gạch"), document.Text("6) sáu"))
	if want := "3. ba\n\n4. bốn\n\n4\\. lại bốn\n\n5. năm\n\n- gạch\n\n6) sáu"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func renderMarkdown(t *testing.T, b ...document.Block) string {
	t.Helper()
	var w bytes.Buffer
	if err := export.Markdown(&w, paper.Document{Body: b}); err != nil {
		t.Fatal(err)
	}
	return strings.TrimRight(w.String(), "\n")
}

func TestMarkdown_SeparatesTypedBulletsFromActions(t *testing.T) {
	t.Parallel()
	typed := document.Dash("A remark")
	typed.Marker = "-"
	got := renderMarkdown(t, document.Dash("An action"), typed, typed)
	if want := "- An action\n\n<!-- -->\n\n- A remark\n- A remark"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestMarkdown_KeepsNumbersBeforeGeneratedBullet(t *testing.T) {
	t.Parallel()
	first, second := document.Dash("One"), document.Dash("Two")
	first.Marker, second.Marker = "1.", "2."
	got := renderMarkdown(t, first, second, document.Dash("An action"))
	if want := "1. One\n2. Two\n\n- An action"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// cmark returns the HTML that GitHub's parser makes of markdown, on one line and
// without paragraph tags or comments.
func cmark(t *testing.T, markdown string) string {
	t.Helper()
	if _, err := exec.LookPath("cmark-gfm"); err != nil {
		t.Skip("not tried: cmark-gfm is not on the PATH")
	}
	cmd := exec.CommandContext(t.Context(), "cmark-gfm", "-e", "table")
	cmd.Stdin = strings.NewReader(markdown)
	return regexp.MustCompile(`\n|</?(p|thead|tbody|tr)>|<!--.*?-->`).
		ReplaceAllString(string(exporttest.Must(cmd.Output())),
			"")
}

func TestMarkdown_KeepsMarkersAndNesting(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"1. A\n2. B":        "<ol><li>A</li><li>B</li></ol>",
		"1. A\n3. B\n7. C":  `<ol><li>A</li></ol><ol start="3"><li>B</li></ol><ol start="7"><li>C</li></ol>`,
		"- A\n\n1. B\n2. C": "<ul><li>A</li></ul><ol><li>B</li><li>C</li></ol>",
		"- A\n\na) B":       "<ul><li>A</li></ul><ul><li>a) B</li></ul>",
		"1. A\n\n1. B":      "<ol><li>A</li></ol><ol><li>B</li></ol>",
		"1) A\n2) B":        "<ol><li>A</li><li>B</li></ol>",
		"0. A\n1. B":        `<ol start="0"><li>A</li><li>B</li></ol>`,
		"01. A":             "<ul><li>01. A</li></ul>",
		"- A\n9. B\n10. C":  `<ul><li>A<ol start="9"><li>B</li><li>C</li></ol></li></ul>`,
		"10. A\n- B":        `<ol start="10"><li>A<ul><li>B</li></ul></li></ol>`,
		"\\1. A\n5. B":      `<ol><li>A</li></ol><ol start="5"><li>B</li></ol>`,
		"1. A\n\\5. B":      "<ol><li>A</li></ol>5. B",
		"> A\n> - B\nC":     "<blockquote>A- B</blockquote>C",
		"- A\n> B\n+ C":     "<ul><li>A<blockquote>B</blockquote><ul><li>C</li></ul></li></ul>",
		"1. A\n| x |\n3. B": `<ol><li>A</li></ol><table><th></th><td>x</td></table><ol start="3"><li>B</li></ol>`,
		"1. A\na) B\n- C\n+ D\n2. E": "<ol><li>A<ul><li>a) B<ul><li>C<ul><li>D</li></ul></li></ul></li></ul></li>" +
			"<li>E</li></ol>",
		"1. A\n- B\n| x |\n- C\n2. D": "<ol><li>A<ul><li>B<table><th></th><td>x</td></table></li><li>C</li></ul></li>" +
			"<li>D</li></ol>",
		"Look!www.example.org/a_(b)?c&copy;d": `Look!<a href="https://www.example.org/a_(b)?c&amp;copy;d">` +
			"www.example.org/a_(b)?c&amp;copy;d</a>",
		"**https://example.org/a_b**.": `<strong><a href="https://example.org/a_b">https://example.org/a_b</a></strong>.`,
	} {
		markdown := renderMarkdown(t, exporttest.TypedBlocks(2, text)...)
		if got := cmark(t, markdown); got != want {
			t.Errorf("%q is written as\n%s\n got %s\nwant %s", text, markdown, got, want)
		}
	}
}
