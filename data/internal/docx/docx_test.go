package docx

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
)

const testStyles = `<style type="paragraph" styleId="H"><name val="heading 2"/><rPr><b/></rPr></style>
<style styleId="Mine"><basedOn val="H"/><pPr><numPr><numId val="1"/></numPr></pPr></style>
<style styleId="Sub"><pPr><numPr><numId val="1"/></numPr></pPr></style>
<style styleId="Q"><name val="Intense Quote"/></style><style styleId="T"><name val="toc 1"/></style>
<style styleId="Em"><rPr><i/></rPr></style><style styleId="Loop"><basedOn val="Loop"/></style>
<style styleId="Grid"><tblStylePr type="firstRow"/></style>
<style styleId="Linked"><pPr><numPr><numId val="1"/></numPr></pPr></style>`

const testNumbering = `<abstractNum abstractNumId="a">
<lvl ilvl="0"><start val="1"/><numFmt val="upperRoman"/><lvlText val="%1."/></lvl>
<lvl ilvl="1"><start val="1"/><numFmt val="lowerLetter"/><pStyle val="Sub"/><lvlText val="%2)"/></lvl>
<lvl ilvl="2"><start val="1"/><isLgl/><lvlRestart val="0"/><lvlText val="%1.%2.%3"/></lvl></abstractNum>
<abstractNum abstractNumId="b"><numStyleLink val="Linked"/></abstractNum>
<num numId="1"><abstractNumId val="a"/></num><num numId="4"><abstractNumId val="b"/></num>
<num numId="2"><abstractNumId val="a"/><lvlOverride ilvl="0"><startOverride val="9"/></lvlOverride></num>
<num numId="3"><abstractNumId val="a"/><lvlOverride ilvl="0">
<lvl ilvl="0"><numFmt val="bullet"/><lvlText val="•"/></lvl></lvlOverride></num>`

// expand replaces the shorthand {text} by a run, and #LIST.LEVEL by a numbered
// paragraph.
func expand(body string) string {
	body = regexp.MustCompile(`#(\d)\.(\d)`).ReplaceAllString(body,
		`<p><pPr><numPr><ilvl val="$2"/><numId val="$1"/></numPr></pPr>{x}</p>`)
	return regexp.MustCompile(`\{(.*?)\}`).ReplaceAllString(body, "<r><t>$1</t></r>")
}

func read(file []byte) (Document, error) { return Read(bytes.NewReader(file), int64(len(file))) }

// describe returns blocks in a compact notation.
func describe(blocks []Block) string {
	var parts []string
	for _, block := range blocks {
		text := ""
		switch b := block.(type) {
		case Paragraph:
			text = flag(b.Heading > 0, "H:") + flag(b.Quote, "Q:") + flag(b.Marker != "", b.Marker+" ")
			for _, run := range b.Runs {
				style := flag(run.Bold, "b") + flag(run.Italic, "i") + run.Link
				text += flag(style != "", "<"+style+">") + run.Text + flag(style != "", "</>")
			}
		case Table:
			text = flag(b.Header, "header")
			for _, row := range b.Rows {
				for _, cell := range row {
					text += "[" + describe(cell) + "]"
				}
				text += ";"
			}
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "¶")
}

func flag(on bool, text string) string {
	if on {
		return text
	}
	return ""
}

func fieldXML(instruction, result string) string {
	return `<r><fldChar fldCharType="begin"/></r><r><instrText>` + instruction + `</instrText></r>` +
		`<r><fldChar fldCharType="separate"/></r>` + result + `<r><fldChar fldCharType="end"/></r>`
}

var readTests = []struct {
	name, body, want string
	omitted          Omitted
}{
	{name: "split runs", want: "<b>Chair</>: <i>Ann</>", body: `<p><r><rPr><b/></rPr><t>Cha</t></r><proofErr/>` +
		`<r><rPr><b val="1"/></rPr><t>ir</t></r>{: }<r><rPr><rStyle val="Em"/></rPr><t>Ann</t></r></p><p/>`},
	{
		name: "styles",
		want: "H:<b>a</>b¶Q:c¶d¶H:e",
		body: `<p><pPr><pStyle val="H"/></pPr>{a}<r><rPr><b val="0"/></rPr>` +
			`<t>b</t></r></p><p><pPr><pStyle val="Q"/></pPr>{c}</p><p><pPr><pStyle val="Loop"/></pPr>{d}</p>` +
			`<p><pPr><outlineLvl val="0"/></pPr>{e}</p>`,
	},
	{name: "breaks", want: "a\nb\tc-d", body: `<p><pPr><tabs><tab/></tabs></pPr>` +
		`<r><t>a</t><br/><t>b</t><tab/><t>c</t><noBreakHyphen/><t>d</t></r></p>`},
	{name: "drop capital", want: "Once", body: `<p><pPr><framePr dropCap="drop"/></pPr>{O}</p><p>{nce}</p>`},
	{
		name:    "symbols",
		want:    "10²☑☒",
		omitted: Omitted{Symbols: 1},
		body: `<p>{10}<r><rPr><vertAlign val="superscript"/>` +
			`</rPr><t>2</t></r><r><sym font="Wingdings" char="F0FE"/><sym font="Webdings" char="F021"/>` +
			`<fldChar fldCharType="begin"><ffData><checkBox><checked/></checkBox></ffData></fldChar></r></p>`,
	},
	{
		name: "links", want: "<https://example.org/report#p2>a</>b<https://example.org/x>c</>7",
		body: `<p><hyperlink id="web" anchor="p2">{a}</hyperlink><hyperlink anchor="top">{b}</hyperlink>` +
			fieldXML(` HYPERLINK "https://example.org/x" \o "tip"`, "{c}") + fieldXML("PAGE", "{7}") + `</p>`,
	},
	{name: "numbering", want: "I. x¶a) x¶1.1.1 x¶b) x¶II. x¶a) x¶2.1.2 x", body: "#1.0#1.1#1.2#1.1#1.0#1.1#1.2"},
	{name: "restart", want: "I. x¶IX. x¶X. x¶XI. x¶• x¶x", body: "#1.0#2.0#2.0#4.0#3.0#0.0"},
	{name: "numbering by style", want: "H:I. <b>a</>¶a) b¶c", body: `<p><pPr><pStyle val="Mine"/></pPr>{a}</p>` +
		`<p><pPr><pStyle val="Sub"/></pPr>{b}</p><p><pPr><pStyle val="Sub"/><numPr><numId val="0"/></numPr></pPr>{c}</p>`},
	{
		name: "tracked changes", want: "a b c¶I. x", omitted: Omitted{Deletions: 2},
		body: `<p><pPr><rPr><del/></rPr></pPr>{a}<del><r><delText>x</delText></r></del><del/><ins>{ b}</ins></p>` +
			`<p><moveFrom>{y}</moveFrom><moveTo>{ c}</moveTo><r><rPr><strike/></rPr><t>z</t></r></p>` +
			`<p><pPr><numPr><numId val="1"/></numPr><rPr><del/></rPr></pPr></p>#1.0`,
	},
	{name: "content controls", want: "ab", body: `<sdt><sdtPr><rPr><b/></rPr></sdtPr><sdtContent><p>{a}` +
		`<sdt><sdtContent><smartTag>{b}</smartTag></sdtContent></sdt></p></sdtContent></sdt>`},
	{
		name: "prompts", want: "Date: ¶Call to order", omitted: Omitted{Prompts: 2},
		body: `<p>{Date: }<sdt><sdtPr><showingPlcHdr/></sdtPr><sdtContent>{Click }{here}</sdtContent></sdt></p>` +
			`<sdt><sdtPr><temporary/><showingPlcHdr/></sdtPr><sdtContent><p>{Call to order}` +
			`<r><rPr><rStyle val="PlaceholderText"/></rPr><t>Type here</t></r></p></sdtContent></sdt>`,
	},
	{
		name: "drop-down list", want: "Rejected.",
		body: `<p><r><fldChar fldCharType="begin"><ffData><ddList><result val="1"/><listEntry val="Approved"/>` +
			`<listEntry val="Rejected"/></ddList></ffData></fldChar><instrText>FORMDROPDOWN</instrText>` +
			`<fldChar fldCharType="separate"/></r>{Rejected}<r><fldChar fldCharType="end"/></r>{.}</p>`,
	},
	{
		name: "symbol fonts", want: "5 ≥ μ☑", omitted: Omitted{Symbols: 2},
		body: "<p><r><rPr><rFonts ascii='Symbol'/></rPr><t>5 \uf0b3 m</t></r>" +
			"<r><rPr><rFonts ascii='Wingdings'/></rPr><t>\uf0fe\uf021</t></r>{\uf0b3}</p>",
	},
	{
		name: "text box",
		want: "ab¶box",
		body: `<p>{a}<r><AlternateContent><Choice Requires="wps"><drawing><txbxContent>` +
			`<p>{box}</p></txbxContent></drawing></Choice><Fallback><pict><txbxContent><p>{box}</p></txbxContent></pict>` +
			`</Fallback></AlternateContent></r>{b}</p>`,
	},
	{
		name:    "omissions",
		want:    "a",
		omitted: Omitted{Pictures: 1, Equations: 1, Footnotes: 1, Comments: 1, Contents: 1, Hidden: 1},
		body: `<p><pPr><pStyle val="T"/></pPr>{Part 1}</p><p>{a}<oMath>{x}</oMath><r><drawing><blip/></drawing>` +
			`<footnoteReference/><commentReference/></r><r><rPr><vanish/></rPr><t>secret</t></r></p>`,
	},
	{
		name: "table", want: "header[a][];[I. ][[b];];", omitted: Omitted{Merges: 1},
		body: `<tbl><tr><trPr><tblHeader/></trPr><tc><tcPr><gridSpan val="2"/></tcPr><p>{a}</p></tc></tr>` +
			`<tr><trPr><del/></trPr><tc/></tr><tr><tc><p><pPr><numPr><numId val="1"/></numPr></pPr></p></tc>` +
			`<sdt><sdtContent><tc><tbl><tr><tc><p>{b}</p></tc></tr></tbl></tc></sdtContent></sdt></tr></tbl>`,
	},
	{
		name: "table style",
		want: "header[];¶[];",
		body: `<tbl><tblPr><tblStyle val="Grid"/></tblPr><tr><tc/></tr></tbl>` +
			`<tbl><tblPr><tblStyle val="Grid"/><tblLook firstRow="0"/></tblPr><tr><tc/></tr></tbl>`,
	},
}

func TestRead_Content(t *testing.T) {
	for _, test := range readTests {
		d, err := read(fixture.DOCX(t, expand(test.body), testStyles, testNumbering))
		if got := describe(d.Blocks); err != nil || got != test.want || d.Omitted != test.omitted {
			t.Errorf("%s: %v\n got %q, %+v\nwant %q, %+v", test.name, err, got, d.Omitted, test.want, test.omitted)
		}
	}
}

// TestRead_ReturnsOrPlacesEveryWord puts numbered words in random containers. Each
// must be in the text, or its paragraph must be among the gaps.
func TestRead_ReturnsOrPlacesEveryWord(t *testing.T) {
	containers := []string{
		"{%s}", "<ins>{%s}</ins>", "<smartTag>{%s}</smartTag>", `<hyperlink anchor="a">{%s}</hyperlink>`,
		"<sdt><sdtContent>{%s}</sdtContent></sdt>", fieldXML("REF a", "{%s}"), `<fldSimple instr="DATE">{%s}</fldSimple>`,
		"<sdt><sdtPr><showingPlcHdr/></sdtPr><sdtContent>{%s}</sdtContent></sdt>", "<oMath>{%s}</oMath>",
		"<del><r><delText>%s</delText></r></del>", "<r><rPr><vanish/></rPr><t>%s</t></r>",
		"<r><rPr><strike/></rPr><t>%s</t></r>", `<r><rPr><rFonts ascii="Webdings"/></rPr><t>%s</t></r>`,
	}
	frames := []string{"%s", "<sdt><sdtContent>%s</sdtContent></sdt>", "<tbl><tr><tc>%s</tc><tc/></tr></tbl>"}
	for seed := range uint64(50) {
		random, body := rand.New(rand.NewPCG(seed, 0)), ""
		const paragraphs = 8
		for i := range paragraphs {
			word := fmt.Sprintf(containers[random.IntN(len(containers))], fmt.Sprintf("word%d.", i+1))
			body += fmt.Sprintf(frames[random.IntN(len(frames))], "<p>{Text }"+word+"</p>")
		}
		d, err := read(fixture.DOCX(t, expand(body), "", ""))
		fixture.Must(t, err)
		for n := 1; n <= paragraphs; n++ {
			if strings.Contains(describe(d.Blocks), fmt.Sprintf("word%d.", n)) == slices.Contains(d.Gaps, n) {
				t.Errorf("seed %d: paragraph %d of %s has the gaps %v", seed, n, describe(d.Blocks), d.Gaps)
			}
		}
	}
}

func TestFormatNumber(t *testing.T) {
	got := fmt.Sprintln(formatNumber(28, "upperLetter"), formatNumber(1994, "lowerRoman"),
		formatNumber(7, "decimalZero"),
		formatNumber(0, "lowerLetter"), formatNumber(5000, "upperRoman"), formatNumber(3, "vietnameseCounting"))
	if want := "BB mcmxciv 07 0 5000 3\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRead_RejectsBadFiles(t *testing.T) {
	fixture.OutsideSample(t) // builds files at the size limits
	withBody := func(body string) []byte { return fixture.DOCX(t, body, "", "") }
	whole := withBody(expand("<p>{text}</p>"))
	for name, test := range map[string]struct {
		file []byte
		want error
	}{
		"cut short":     {whole[:len(whole)/2], ErrDamaged},
		"unclosed":      {withBody("<p>"), ErrDamaged},
		"bad styles":    {fixture.DOCX(t, "", "<style", ""), ErrDamaged},
		"other archive": {fixture.Zip(t, map[string]string{"content.xml": "<a/>"}), ErrNotDocument},
		"deep":          {withBody(strings.Repeat("<sdt>", maxDepth)), ErrTooComplex},
		"long tag":      {withBody(strings.Repeat(" ", maxTagBytes*2)), ErrTooLarge},
		"large":         {withBody(strings.Repeat("<p/>"+strings.Repeat(" ", 1<<20), MaxUnpacked>>20)), ErrTooLarge},
		"many cells": {
			withBody("<tbl>" + strings.Repeat(`<tr><trPr><gridBefore val="63"/></trPr></tr>`, maxElements/60) +
				"</tbl>"),
			ErrTooLarge,
		},
	} {
		if _, err := read(test.file); !errors.Is(err, test.want) {
			t.Errorf("%s: got %v, want %v", name, err, test.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, test := range readTests {
		f.Add(expand(test.body), testStyles, testNumbering)
	}
	f.Fuzz(func(t *testing.T, body, styles, numbering string) {
		// The bare XML is a seed too, as an example of a file that is not an
		// archive.
		for _, file := range [][]byte{fixture.DOCX(t, body, styles, numbering), []byte(body)} {
			d, err := read(file)
			known := errors.Is(err, ErrDamaged) || errors.Is(err, ErrTooLarge) || errors.Is(err, ErrNotDocument)
			if err != nil && (!known || d.Blocks != nil) {
				t.Errorf("got %d blocks and the error %v", len(d.Blocks), err)
			}
		}
	})
}
