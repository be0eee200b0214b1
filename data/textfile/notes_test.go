package textfile

import (
	"bytes"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting/lang"
)

// readNotesContent writes content to a file with the given name, and reads it as notes.
func readNotesContent(t *testing.T, file string, content []byte) (string, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), file)
	fixture.Write(t, path, content)
	text, err := ReadNotes(path)
	return strings.Join(text.Lines, "\n"), err
}

func TestReadNotes_TextAndMarkdown(t *testing.T) {
	for _, c := range []struct{ file, content, want string }{
		{"a.txt", wrapped, strings.NewReplacer("was\n", "was ", "we\n ", "we").Replace(wrapped)},
		{"a.txt", "\xef\xbb\xbf# Water\r\n// *a* note", "# Water\n// *a* note"},
		{"a.md", "leak\n// note\n---\nActions:\n\n- one\n\n- two", "leak\n// note\nActions:\n- one\n- two"},
		{"a.md", "## A\n<!--\nAgreed: no\n-->\n#### B \\#2\n<!-- unclosed", "# A\n### B #2"},
		{"a.md", "Chair: A\nPresent:\tA\tB", "Chair: A\nPresent:\tA\tB"},
		{"a.md", "Action: ask the\nCouncil\nIt rained.", "Action: ask the Council\nIt rained."},
		{"a.md", "- a\n  - b\n  // *c*\n  - d", "- a\n+ b\n// *c*\n+ d"},
		{"a.md", "# A\n{: .wide}\nb", "# A\nb"},
		{"a.md", "// a | b", "// a | b"},
		{"a.md", "Total\n    ------\nSigned", "Total\n------\nSigned"},
		{"a.md", "> a\n>     ---\n> b", "> a ---\n> b"},
		{"a.md", "Roof\n\t- one\n\t- \n\t- two", "Roof\n\\- one\n-\n\\- two"},
	} {
		if got, err := readNotesContent(t, c.file, []byte(c.content)); err != nil || got != c.want {
			t.Errorf("%q gave %q, %v", c.content, got, err)
		}
	}
	if _, err := readNotesContent(t, "a.txt", []byte(" \n")); !errors.Is(err, fault.ErrReportEmpty) {
		t.Errorf("an empty file gave %v", err)
	}
}

func TestReadNotes_DescribesWhereContentWasLost(t *testing.T) {
	path := filepath.Join(t.TempDir(), "notes.docx")
	fixture.Write(t, path, fixture.DOCX(t, expand("<p>{A}</p><p>{B}<r><footnoteReference/></r></p>"), "", ""))
	text, err := ReadNotes(path)
	const want = "Left out: 1 footnote. See paragraph 2 of the file."
	if got := text.DescribeLostContent()[lang.English]; err != nil || got != want {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestReadNotes_Word(t *testing.T) {
	const styles = `<w:style w:type="paragraph" w:styleId="T"><w:name w:val="Title"/></w:style>`
	run := func(text string) string { return `<w:r><w:t>` + text + `</w:t></w:r>` }
	paragraph := func(properties, runs string) string {
		return `<w:p><w:pPr>` + properties + `</w:pPr>` + runs + `</w:p>`
	}
	heading := func(level, text string) string { return paragraph(`<w:outlineLvl w:val="`+level+`"/>`, run(text)) }
	plain := func(text string) string { return paragraph("", run(text)) }
	title := paragraph(`<w:pStyle w:val="T"/>`, run("Minutes"))
	for body, want := range map[string]string{
		title + heading("1", "Water") + heading("2", "Taps"):                 "**Minutes**\n# Water\n## Taps",
		heading("0", "A") + heading("2", "B"):                                "# A\n### B",
		paragraph("", run("Present: C")+`<w:r><w:tab/></w:r>`+run("D")):      "Present: C\tD",
		plain("# Water") + plain("## Taps"):                                  "# Water\n## Taps",
		paragraph("", `<w:r><w:rPr><w:i/></w:rPr><w:t>// aside</w:t></w:r>`): "// aside",
		plain("// *an* aside") + heading("0", "// another"):                  "// *an* aside\n// another",
		paragraph("", run("leak")+`<w:r><w:br/></w:r>`+run("// aside")):      "leak\n// aside",
		`<w:tbl><w:tr><w:tc>` + plain("a") + `</w:tc><w:tc>` + plain("b") + plain("// aside") +
			`</w:tc></w:tr></w:tbl>`: "| a | b |\n// aside",
	} {
		if got, err := readNotesContent(t, "a.docx", fixture.DOCX(t, body, styles, "")); err != nil || got != want {
			t.Errorf("got %q, %v, want %q", got, err, want)
		}
	}
}

func TestConvertNotes_WrappedPrivateLineStaysPrivate(t *testing.T) {
	const start, rest = "// Ask the treasurer in private whether the roofer is", "her cousin."
	for _, head := range []string{"", "# Roof\n\n"} {
		got, err := ConvertNotes(head + start + "\n" + rest + "\nIt leaks.")
		if err != nil || !strings.Contains(strings.Join(got.Lines, "\n"), start+" "+rest+"\n") {
			t.Errorf("below %q, got %q, %v", head, got.Lines, err)
		}
	}
}

func TestPrivateLine_IsNeverText(t *testing.T) {
	const note = "// Ask the treasurer in private about the roofer and Mr\nZebra, her cousin."
	word := fixture.DOCX(t, expand("<p>{Roof}</p><p>{// Zebra}</p><p>{It leaks.}</p>"), "", "")
	text := []byte("Roof\n\n" + note + "\nIt leaks.\n- // Zebra")
	for extension, raw := range map[string][]byte{".txt": text, ".md": text, ".docx": word} {
		report, err := convertFileContent(bytes.Replace(raw, []byte(" and Mr\n"), []byte("\nand Mr "), 1), extension)
		if err != nil || strings.Join(report.Lines, " ") != "Roof It leaks." || report.Dropped.Notes == 0 {
			t.Errorf("the %s report is %+v, %v", extension, report, err)
		}
		notes, err := convertNotes(raw, extension)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range notes.Lines {
			if strings.Contains(line, "Zebra") != isPrivate(line) {
				t.Errorf("the %s notes have the line %q", extension, line)
			}
		}
	}
}

func TestNoteAfterWords_IsPrivateInNotesAndReports(t *testing.T) {
	const (
		long    = "The hall is booked for the spring fair. //Zebra forgot again, and\n"
		wrapped = "The treasurer read the accounts for the year, and answered the two\n" +
			"questions that members had sent her about the cost of the new roof\nand of the gate.\n\n"
		joined = "The treasurer read the accounts for the year, and answered the two " +
			"questions that members had sent her about the cost of the new roof and of the gate.\n"
		sign = "See https://example.org/a//b"
	)
	word := func(body string) string { return string(fixture.DOCX(t, expand(body), "", "")) }
	for _, c := range []struct{ extensions, content, want string }{
		{".txt .md", "Booked. //Zebra forgot\n\nTen kites.", "Booked.\nTen kites."},
		{".txt .md", "- Đã đặt phòng// Zebra quên\n- Có mười con diều", "- Đã đặt phòng\n- Có mười con diều"},
		{".txt .md", wrapped + long + "so did Zebra's cousin.", joined + "The hall is booked for the spring fair."},
		{".txt", long + "members thanked her", "The hall is booked for the spring fair.\nmembers thanked her"},
		{".txt", long + "Ten kites.", "The hall is booked for the spring fair.\nTen kites."},
		{
			".txt .md", "| Item | Cost |\n|---|---|\n| Hall //Zebra | 20 |\n| Tea | 3 |",
			"| Item | Cost |\n|---|---|\n| Hall | 20 |\n| Tea | 3 |",
		},
		{".txt .md", sign + " //Zebra", sign},
		{".md", "Hall //Zebra\n====\n\n![](data:image/png;base64,AA//BB)Kites.", "# Hall\nKites."},
		{".docx", word("<p>{b:Booked}{ now. /}{b:/Zebra}</p><p>{Kites.}</p>"), "**Booked** now.\nKites."},
		{".docx", word("<tbl><tr><tc><p>{Hall //Zebra}</p></tc><tc><p>{20}</p></tc></tr></tbl>"), "| Hall | 20 |"},
	} {
		for extension := range strings.FieldsSeq(c.extensions) {
			report, err := convertFileContent([]byte(c.content), extension)
			if err != nil || strings.Join(report.Lines, "\n") != c.want || report.Dropped.Notes != 1 {
				t.Errorf("for %q, the %s report is %+v, %v", c.want, extension, report, err)
			}

			notes, err := convertNotes([]byte(c.content), extension)
			isUnprinted := func(line string) bool { return line == "" || isPrivate(line) }
			public := slices.DeleteFunc(slices.Clone(notes.Lines), isUnprinted)
			if err != nil || strings.Join(public, "\n") != c.want || !slices.ContainsFunc(notes.Lines, isPrivate) {
				t.Errorf("for %q, the %s notes are %q, %v", c.want, extension, notes.Lines, err)
			}
		}
	}
}

func TestPrivateLine_TakesNoSentenceOutOfReport(t *testing.T) {
	const sentence = "The club holds 4,200 pounds in the bank."
	report, err := convertFileContent([]byte("// check these figures with Bob before the meeting\n"+sentence), ".txt")
	if err != nil || !slices.Equal(report.Lines, []string{sentence}) {
		t.Errorf("the report is %+v, %v", report, err)
	}
}

func TestConvertNotes_HasOneWordLimitForTextAndMarkdown(t *testing.T) {
	most := strings.Repeat(strings.Repeat("a ", 100)+"\n\n", MaxWords/100)
	for _, extension := range []string{".txt", ".md"} {
		_, atLimit := convertNotes([]byte(most), extension)
		_, beyond := convertNotes([]byte(most+"a"), extension)
		if atLimit != nil || beyond == nil {
			t.Errorf("%s: %v at the limit, and %v beyond it", extension, atLimit, beyond)
		}
	}
}

func TestNoteInComment_EndsWithComment(t *testing.T) {
	report, err := convertFileContent([]byte("Last. <!-- Zebra // x --> Still public."), ".md")
	got := strings.Join(report.Lines, "\n")
	if err != nil || !strings.HasSuffix(got, "Still public.") || strings.Contains(got, "Zebra") {
		t.Errorf("the report is %q, %v", got, err)
	}
}
