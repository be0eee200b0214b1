package command

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/agendatext"
)

// The styles and lists of the Word agendas. List 1 is numbered "1.", list 2 has
// bullets, list 3 is numbered "1" and "1.1", and list 4 has minute numbers.
const (
	agendaStyles = `<style type="paragraph" styleId="H1"><name val="heading 1"/>` +
		`<pPr><outlineLvl val="0"/></pPr></style>` +
		`<style type="paragraph" styleId="H2"><name val="heading 2"/><pPr><outlineLvl val="1"/></pPr></style>`
	agendaLists = `<abstractNum abstractNumId="1">` +
		`<lvl ilvl="0"><start val="1"/><numFmt val="decimal"/><lvlText val="%1."/></lvl></abstractNum>` +
		`<abstractNum abstractNumId="2"><lvl ilvl="0"><numFmt val="bullet"/><lvlText val="•"/></lvl></abstractNum>` +
		`<abstractNum abstractNumId="3">` +
		`<lvl ilvl="0"><start val="1"/><numFmt val="decimal"/><lvlText val="%1"/></lvl>` +
		`<lvl ilvl="1"><start val="1"/><numFmt val="decimal"/><lvlText val="%1.%2"/></lvl></abstractNum>` +
		`<abstractNum abstractNumId="4">` +
		`<lvl ilvl="0"><start val="101"/><numFmt val="decimal"/><lvlText val="24/%1"/></lvl></abstractNum>` +
		`<num numId="1"><abstractNumId val="1"/></num><num numId="2"><abstractNumId val="2"/></num>` +
		`<num numId="3"><abstractNumId val="3"/></num><num numId="4"><abstractNumId val="4"/></num>`
)

// wordParagraph returns a paragraph with the given properties. Tabs and line
// breaks in text become Word's own.
func wordParagraph(properties, text string) string {
	text = strings.NewReplacer("\t", "</t><tab/><t>", "\n", "</t><br/><t>").Replace(text)
	return "<p><pPr>" + properties + "</pPr><r><t>" + text + "</t></r></p>"
}

func wordText(text string) string { return wordParagraph("", text) }

func wordHeading(depth int, text string) string {
	return wordParagraph(fmt.Sprintf(`<pStyle val="H%d"/>`, depth), text)
}

func wordItem(list, level int, text string) string {
	return wordParagraph(fmt.Sprintf(`<numPr><ilvl val="%d"/><numId val="%d"/></numPr>`, level, list), text)
}

// wordTable returns a table whose cells are given as XML.
func wordTable(rows ...[]string) string {
	var table strings.Builder
	for _, row := range rows {
		table.WriteString("<tr><tc>" + strings.Join(row, "</tc><tc>") + "</tc></tr>")
	}
	return "<tbl>" + table.String() + "</tbl>"
}

// readAgendaContent writes a file with the given name and content, and reads its agenda.
func readAgendaContent(t *testing.T, name string, content []byte) *agendaFile {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	fixture.Write(t, path, content)
	file, err := readAgendaFile(path, lang.English, "")
	fixture.Must(t, err)
	return file
}

// outlineOf returns the items of file, each with a ">" for every level above it.
func outlineOf(file *agendaFile) string {
	var items []string
	for _, it := range file.agenda.Items {
		fields := slices.Concat([]string{strings.TrimSpace(it.Label + " " + it.Name), it.Lead}, it.Text, it.Slot.Lines)
		fields = slices.DeleteFunc(fields, func(s string) bool { return s == "" })
		items = append(items, strings.Repeat(">", it.Level-1)+strings.Join(fields, "|"))
	}
	return strings.Join(items, "; ")
}

func TestReadAgendaFile_Word(t *testing.T) {
	t.Parallel()
	p, h, li := wordText, wordHeading, wordItem
	for name, c := range map[string]struct {
		body []string
		want string
	}{
		"letter": {[]string{
			p("4 March 2027"), p("To: All members of the committee,"),
			p("The committee will meet on Friday, 12 March 2027, at 7 pm in the library."),
			li(1, 0, "Apologies"), li(1, 0, "Roof repairs"), li(1, 0, "Any other business"),
			p("Boris Quill"), p("Senior Warden"),
		}, "1. Apologies; 2. Roof repairs; 3. Any other business"},
		"numbers without a full stop": {[]string{
			li(3, 0, "Matters to note"), li(3, 1, "Roof"), li(3, 1, "Drains"),
			li(3, 0, "Matters to decide"), li(3, 1, "Fees"), li(3, 0, "Close"),
		}, "1. Matters to note; >1.1 Roof; >1.2 Drains; 2. Matters to decide; >2.1 Fees; 3. Close"},
		"mixed styles": {[]string{
			h(1, "Attendees"), p("Alma Reed"), p("Cleo Marsh"), p("Agenda"),
			h(2, "● Topic 1: Roof"), p("Hear the surveyor and choose a builder."),
			p("● Topic 2: Drains"), p("Agree who writes to the water company."),
			p("● Topic 3: Parking"), p("Look at the plan for the bays."), h(1, "Notes"),
		}, "Topic 1: Roof|Hear the surveyor and choose a builder.; " +
			"Topic 2: Drains|Agree who writes to the water company.; Topic 3: Parking|Look at the plan for the bays."},
		"automatic and typed numbers": {[]string{
			li(4, 0, "Apologies\nSend them to the clerk."), li(4, 0, "Roof\tAlma"), li(2, 0, "Slates"),
			p("24/103\tClose"),
		}, "24/101 Apologies|Send them to the clerk.; 24/102 Roof|Alma; >Slates; 24/103 Close"},
		"table": {[]string{
			wordTable([]string{p("Oak Club") + p("Oakley"), p("3 May")}),
			wordTable([]string{p("No."), p("Item"), p("Lead")},
				[]string{li(1, 0, ""), p("Roof | gutters") + p("a) Slates") + p("See the plan."), p("Alma")},
				[]string{li(1, 0, ""), p("Close"), p("")}),
		}, "1. Roof | gutters|Alma; >a) Slates|See the plan.; 2. Close"},
		"page in a table": {[]string{
			wordTable([]string{p("Agenda") + li(1, 0, "Roof *and* gutters") + li(1, 0, "Close")}),
		}, "1. Roof *and* gutters; 2. Close"},
	} {
		content := fixture.DOCX(t, strings.Join(c.body, ""), agendaStyles, agendaLists)
		if got := outlineOf(readAgendaContent(t, "agenda.docx", content)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestReadAgendaFile_KeepsTheLineNumbersOfTheFile(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ content, want string }{
		"agenda.txt": {"Oak Club\r\n\r\n1. Roof\r\n\r\n2. Close\r\n", "1. Roof; 2. Close"},
		"agenda.csv": {"Oak Club;;\nNo.;Item;Lead\n1;Roof;Alma\n;;\n2;Close;\n", "1. Roof|Alma; 2. Close"},
		"agenda.md": {
			"Oak Club\n===\n1. [Roof](https://example.org) &amp; _lead_ <!-- ask\nAlma -->\n1. Close",
			"1. Roof (https://example.org) & lead; 2. Close",
		},
	} {
		file := readAgendaContent(t, name, []byte(c.content))
		var numbers []int
		for _, it := range file.agenda.Items {
			numbers = append(numbers, file.lines[it.Line].Number)
		}
		if got := outlineOf(file); got != c.want || !slices.Equal(numbers, []int{3, 5}) {
			t.Errorf("%s: got %s on lines %v, want %s", name, got, numbers, c.want)
		}
	}
}

func TestReadAgendaFile_EveryWordInWordIsImportedOrLeftOut(t *testing.T) {
	t.Parallel()
	p, li := wordText, wordItem
	nested := wordTable([]string{p("W"), p("W")}, []string{p("W"), li(2, 0, "W")})
	shapes := []string{
		p("W"), p("W W W W W."), p("W\nW"), p("1. W\tW"), p("# W"), p("*W* | W"), p("Agenda"), wordHeading(1, "W"),
		wordHeading(2, "W\nW"), li(1, 0, "W"), li(2, 0, "W"), li(3, 1, "W"), li(4, 0, "W\nW"), nested,
		wordTable([]string{p("W") + p("W")}), wordTable([]string{nested, p("W")}),
		wordTable([]string{p("Item"), p("Lead")}, []string{li(1, 0, "W") + nested, p("W") + p("W")}),
	}
	rapid.Check(t, func(r *rapid.T) {
		body := strings.Join(rapid.SliceOfN(rapid.SampledFrom(shapes), 2, 15).Draw(r, "blocks"), "") + p("Close")
		var words []string
		for strings.Contains(body, "W") {
			words = append(words, fmt.Sprintf("Z%c%cz", 'a'+len(words)/26, 'a'+len(words)%26))
			body = strings.Replace(body, "W", words[len(words)-1], 1)
		}
		file := readAgendaContent(t, "agenda.docx", fixture.DOCX(t, body, agendaStyles, agendaLists))
		kept := outlineOf(file)
		for _, line := range file.lines {
			if line.Role == agendatext.LeftOut || line.Role == agendatext.AsColumns {
				kept += "\n" + line.Source
			}
		}
		for _, word := range words {
			if n := strings.Count(kept, word); n != 1 {
				r.Fatalf("%s appears %d times in\n%s", word, n, kept)
			}
		}
	})
}

func TestAgendaFile_DoubtGivesStatus3(t *testing.T) {
	t.Parallel()
	for content, want := range map[string]int{
		"Agenda\n1. Roof\n2. Close":       exitOK,
		"Agenda\n1. Roof\n3. Close":       exitCheckFailed,
		"Agenda\n1. Roof\n2. Fees\nClose": exitCheckFailed,
	} {
		if got := exitStatus(readAgendaContent(t, "agenda.txt", []byte(content)).check()); got != want {
			t.Errorf("%q: status %d, want %d", content, got, want)
		}
	}
}
