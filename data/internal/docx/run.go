package docx

import (
	"cmp"
	"strings"

	"thuky/meeting/returned"
)

// readTextRuns reads the runs (stretches of text in one format) in the current
// XML element. It includes runs nested in wrappers, such as tracked insertions
// and content controls. link is the URL of the enclosing hyperlink, or "" if
// there is none.
func (p *paragraphReader) readTextRuns(link string) {
	p.walk(func(e *element) bool {
		p.original.WriteString(p.noteRevision(e))
		p.ranges.track(e)
		switch e.name {
		case "pPr":
			p.setProperties(p.noteRevisionsIn(p.readDescendants(e)))
		case "r":
			p.readFormattedTextRun(link)
		case "hyperlink":
			address := appendURLFragment(p.links[e.attr("id")].target, e.attr("anchor"))
			p.countTowardsElementLimit(len(address))
			p.readTextRuns(address)
		case "fldSimple":
			p.readTextRuns(cmp.Or(parseHyperlinkInstruction(e.attr("instr")), link))
		case "ins", "moveTo":
			p.inInsertion = true
			p.readTextRuns(link)
			p.inInsertion = false
		case "del":
			p.countOmittedContent(&p.omitted.Deletions)
		case "moveFrom": // the text is in the corresponding moveTo
		case "oMath":
			p.omitted.Equations++
			p.noteMark(returned.Object, "")
		default:
			return true
		}
		return false
	})
}

// countOmittedContent increments omissionCount, a counter of content
// that is left out, such as deleted text. Consecutive omissions of the same
// type count only once.
func (p *paragraphReader) countOmittedContent(omissionCount *int) {
	if p.gap != omissionCount {
		*omissionCount++
	}
	p.gap = omissionCount
}

// specialText maps the XML elements that represent a single character, such as
// a tab, to that character.
var specialText = map[string]string{"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}

// readFormattedTextRun reads the current run element (w:r), a stretch of text
// in one format.
func (p *paragraphReader) readFormattedTextRun(linkURL string) {
	p.isRunReformatted = false
	inherited := p.style.run.withDefaultsFrom(p.styles.defaults)
	format, isPrompt := inherited, p.control.isEmpty && !p.control.isTemporary

	p.walk(func(e *element) bool {
		switch e.name {
		case "rPr":
			format = runFormatOf(p.noteRevisionsIn(p.readDescendants(e))).
				withDefaultsFrom(p.styles.styleWithInheritance(e.childValue("rStyle")).run).
				withDefaultsFrom(inherited)
			p.isRunReformatted = e.child("rPrChange") != nil
			isPrompt = isPrompt || (p.control.isEmpty && e.childValue("rStyle") == "PlaceholderText")
		case "t":
			if isPrompt {
				p.countOmittedContent(&p.omitted.Prompts)
			} else {
				p.addText(p.decodeSymbols(p.readText(), format.font), format, linkURL)
			}
		case "sym":
			p.addText(p.symbolText(e), format, linkURL)
		case "fldChar":
			p.addText(p.trackField(p.readDescendants(e)), format, linkURL)
		case "instrText":
			p.appendFieldInstruction(p.readText())
		case "footnoteReference", "endnoteReference":
			p.omitted.Footnotes++
			p.noteMark(returned.Footnote, "")
		case "commentReference":
			p.omitted.Comments++
			p.noteComment(e)
		case "drawing", "pict", "object", "contentPart":
			p.readDrawing()
		case "rubyBase":
			p.readTextRuns(linkURL)
		default:
			p.addText(specialText[e.name], format, linkURL)
		}
		return e.name == "AlternateContent" || e.name == "ruby"
	})
}

// addText appends text to the paragraph, unless it does not print or is struck out.
func (p *paragraphReader) addText(text string, format runFormat, link string) {
	fieldLink, inInstruction := p.enclosingFieldState()
	switch {
	case text == "" || inInstruction:
		return
	case format.hidden == on:
		p.countOmittedContent(&p.omitted.Hidden)
		p.noteMark(returned.Hidden, text)
		return
	case format.strike == on || format.doubleStrike == on:
		p.countOmittedContent(&p.omitted.Deletions)
		return
	}
	p.gap = nil
	run := Run{Bold: format.bold == on, Italic: format.italic == on, Font: format.font, Link: cmp.Or(link, fieldLink)}
	p.noteText(text, format, run.Link != "")
	if n := len(p.runs); n == 0 || p.runs[n-1] != run {
		p.flushTextRun()
		p.runs = append(p.runs, run)
	}
	if digits := scriptDigits[format.position]; digits != nil {
		text = digits.Replace(text)
	}
	p.pending.WriteString(text)
}

// flushTextRun stores the buffered text in the paragraph's last Run (a piece of
// text with one style), and empties the buffer.
func (p *paragraphReader) flushTextRun() {
	if n := len(p.runs); n > 0 {
		p.runs[n-1].Text = p.pending.String()
	}
	p.pending.Reset()
}

// scriptDigits converts digits that are formatted as superscript or subscript
// to the matching Unicode characters, so that 10² does not become 102.
var scriptDigits = map[string]*strings.Replacer{
	"superscript": strings.NewReplacer(strings.Split("0⁰1¹2²3³4⁴5⁵6⁶7⁷8⁸9⁹", "")...),
	"subscript":   strings.NewReplacer(strings.Split("0₀1₁2₂3₃4₄5₅6₆7₇8₈9₉", "")...),
}

// readDrawing reads the text boxes in the current drawing element. If the
// drawing has a picture, it counts that as omitted. Plain shapes, such as the
// lines in a letterhead, are not counted.
func (p *paragraphReader) readDrawing() {
	hasPicture, hasText, name := false, false, ""
	p.walk(func(e *element) bool {
		switch e.name {
		case "txbxContent":
			hasText = true
			p.readTextBox()
		case "docPr":
			name = e.attr("name")
		case "blip", "imagedata", "chart", "relIds", "OLEObject":
			hasPicture = true
		}
		return true
	})
	if name != "Logo" && (hasPicture || !hasText) {
		p.noteMark(returned.Object, "")
	}
	if hasPicture {
		p.omitted.Pictures++
		p.hasLogo = p.hasLogo || name == "Logo"
	}
}
