package textfile

import (
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/fault"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// ReadNotes is like [Read] for the secretary's own notes. It returns the lines as
// she would have typed them, and no outline.
//
// The top-level headings get "#", the next level "##", and so on. A private note, which
// starts with "//", gets a line of its own. A line with a label, such as "Present:", keeps its
// tabs and is not joined to the line above. In a text file, only notes and wrapped lines change.
func ReadNotes(path string) (Text, error) { return readAndConvert(path, convertNotes) }

// ConvertNotes is like [ReadNotes] for pasted text, which may be Markdown.
func ConvertNotes(pasted string) (Text, error) {
	if strings.Count(pasted, "\r") == 2*strings.Count(pasted, "\r\r") && strings.Contains(pasted, "\t") {
		pasted = strings.ReplaceAll(pasted, "\r\r", "\r") // tmux's form of "\r\n"
	}
	pasted = lineBreaks.Replace(pasted)
	if len(pasted) > maxTextSize || !looksLikeMarkdown(pasted) {
		return plainNotes(pasted), nil
	}
	text, err := convertNotes([]byte(pasted), ".md")
	if err != nil {
		return Text{}, &fault.Error{Kind: toUserFacingError(err), Path: "Markdown", Cause: err} // a paste has no name
	}
	return text, nil
}

// looksLikeMarkdown reports whether text has markup that the minutes lack, or sets a
// heading apart as Markdown does.
func looksLikeMarkdown(text string) bool {
	has := func(mark string) bool { return strings.Contains(text, mark) }
	first, rest, _ := strings.Cut(text, "\n")
	hasMarkup := slices.ContainsFunc([]string{"](", "<!--", "\n#### ", "\n```", "\n===", `\#`}, has)
	setsHeadingApart := markup.IsHeading(first) && strings.HasPrefix(rest, "\n") && !has("\t")
	return hasMarkup || setsHeadingApart || frontMatter(text) != ""
}

// convertNotes converts the content of notes with the given extension.
func convertNotes(raw []byte, extension string) (Text, error) {
	b := builder{notes: &notes{}}
	document, text, err := decode(raw, extension)
	switch {
	case err != nil:
		return Text{}, err
	case document != nil:
		(&documentConverter{builder: &b}).addDocument(*document)
	case strings.TrimSpace(text) == "":
		return Text{}, fault.ErrReportEmpty
	case isMarkdown(extension):
		b.addMarkdown(text)
	case countWords(text) > MaxWords:
		return Text{}, fault.ErrReportLong
	default:
		return plainNotes(text), nil
	}
	b.placePrivateLines(math.MaxInt)
	return b.finish()
}

// plainNotes converts plain text, whose markup is already that of the minutes.
func plainNotes(text string) Text {
	return Text{Lines: markup.WithNotesOnOwnLines(strings.Split(joinWrappedLines(text), "\n"))}
}

// notes holds the lines that bypass the formatting of a report. Escaping or joining a
// private line would make it public.
type notes struct {
	private  []placedLine // not placed yet; at is an offset in the Markdown source, or 0
	verbatim []placedLine // at is the index of the following block
}

// A placedLine is a line with its position.
type placedLine struct {
	at   int
	text string
}

func isPrivate(line string) bool {
	_, found := markup.CutPrivateMark(line)
	return found
}

// setAside keeps a private line of notes for later, and leaves one of a report out.
func (b *builder) setAside(line placedLine) {
	if b.notes == nil {
		b.dropped.Notes++
		return
	}
	b.notes.private = append(b.notes.private, line)
}

// takePrivateSpans sets the private notes of a paragraph aside, and returns the rest.
func (b *builder) takePrivateSpans(spans []markup.Span) (rest []markup.Span) {
	if !strings.Contains(markup.Text(spans), "//") {
		return spans
	}

	lines := splitLines(spans)
	for i := 0; i < len(lines); i++ {
		line, text := lines[i], markup.Text(lines[i])
		isKept := b.notes != nil
		if isPrivate(text) {
			for ; i+1 < len(lines) && continuesNote(plainText(lines[i]), plainText(lines[i+1]), 0, isKept); i++ {
				text += " " + plainText(lines[i+1])
			}
		}

		public, notes := markup.CutNotes(text)
		for _, note := range notes {
			b.setAside(placedLine{text: name.Normalize(note)})
		}
		if isPrivate(text) {
			continue
		}

		if len(rest) > 0 {
			rest = append(rest, markup.Span{Text: "\n"})
		}
		rest = append(rest, withText(line, public)...)
	}
	return rest
}

// withText returns text as spans. Its start, as far as it matches line, has the emphasis of line.
func withText(line []markup.Span, text string) (spans []markup.Span) {
	for _, span := range line {
		rest, matches := strings.CutPrefix(text, span.Text)
		if !matches {
			span.Text = text
			return append(spans, span)
		}
		spans, text = append(spans, span), rest
	}
	return spans
}

// takePrivateLines sets the private notes of Markdown or plain text aside, and returns the rest.
func (b *builder) takePrivateLines(markdown string) string {
	var rest strings.Builder
	inTable := false
	for _, line := range joinWrappedPrivateLines(markdown, b.notes != nil) {
		line, hasBreak := strings.CutSuffix(line, "\n")
		public, notes := markup.CutNotes(line)
		rest.WriteString(public)

		for _, note := range notes {
			b.setAside(placedLine{rest.Len(), strings.TrimSpace(note)})
			endsComment := strings.Contains(note, "-->")
			if endsComment && strings.Count(rest.String(), "<!--") > strings.Count(rest.String(), "-->") {
				rest.WriteString("-->" + afterComment(line, note))
			}
		}

		if !isPrivate(line) {
			inTable = markup.IsTableRow(line)
		} else if inTable {
			continue
		}
		if hasBreak {
			rest.WriteString("\n")
		}
	}
	return rest.String()
}

// afterComment returns the public words that follow the end of a comment in note, the private note of line.
// It returns "" if the whole line is private.
func afterComment(line, note string) string {
	if isPrivate(line) {
		return ""
	}
	_, rest, _ := strings.Cut(note, "-->")
	public, _ := markup.CutNote(rest)
	return public
}

// joinWrappedPrivateLines returns the lines of text, with their line breaks. A long line that ends
// in a private note takes in the lines that continue it, which would otherwise be printed.
func joinWrappedPrivateLines(text string, isKept bool) (lines []string) {
	above, width := "", wrappingWidth(strings.Split(text, "\n"))
	inNote := false
	for line := range strings.Lines(text) {
		last, words := len(lines)-1, strings.TrimSpace(line)
		isWholeLine := inNote && isPrivate(lines[last])
		mayContinue := isWholeLine || (inNote && continuesSentence(above, words))
		if mayContinue && continuesNote(above, words, width, isKept && isWholeLine) {
			lines[last] = strings.TrimRight(lines[last], " \t\n") + " " + strings.TrimLeft(line, " ")
		} else {
			lines, inNote = append(lines, line), mayWrapNote(words, width)
		}
		above = words
	}
	return lines
}

// mayWrapNote reports whether line ends in a private note that the next line could continue. A note that
// follows other words ends with its line, as in a paste, unless the text is wrapped at the given width.
func mayWrapNote(line string, width int) bool {
	return isPrivate(line) || (width > 0 && markup.HasNote(line) && isProse(line))
}

// continuesNote reports whether next may continue a line of a private note, in a text that is
// wrapped at the given width, or at 0 if that is unknown. If isKept, a doubtful line does.
// That suits a whole line of notes, which the secretary can still print. A report drops its private
// notes, and must lose no text.
func continuesNote(line, next string, width int, isKept bool) bool {
	marker, _ := markup.CutPastedMarker(next)
	isMarked := marker != "" || markup.Scan(next).Kind != markup.Paragraph
	startsBlock := isMarked || isPrivate(next) || startsWithLabel(next)
	if startsBlock || !isProse(next) || lineWidth(line) < narrowestWrap {
		return false
	}
	isFull := width > 0 && lineWidth(line)+1+lineWidth(strings.Fields(next)[0]) > width
	isUnfinished := isKept && strings.TrimRight(line, ".!?") == line
	return continuesSentence(line, next) || (lineWidth(line) <= widestWrap && (isFull || isUnfinished))
}

// placePrivateLines appends the private lines up to the given offset of the source. It
// does nothing in a report.
func (b *builder) placePrivateLines(offset int) {
	for n := b.notes; n != nil && len(n.private) > 0 && n.private[0].at <= offset; n.private = n.private[1:] {
		b.addVerbatim(n.private[0].text)
	}
}

func (b *builder) addVerbatim(line string) {
	b.notes.verbatim = append(b.notes.verbatim, placedLine{len(b.blocks), line})
}

// linesOfNotes returns the formatted lines with the depths of their headings, and with the
// verbatim lines among them.
func (b *builder) linesOfNotes(formatted []string) (lines []string) {
	top := deepestHeading
	for _, block := range b.blocks {
		if block.Kind == markup.Heading {
			top = min(top, block.Level)
		}
	}
	verbatim, starts := b.notes.verbatim, append(b.firstLines(formatted), len(formatted))
	for i, start := range starts {
		for ; len(verbatim) > 0 && verbatim[0].at == i; verbatim = verbatim[1:] {
			lines = append(lines, verbatim[0].text)
		}
		if i == len(b.blocks) {
			break
		}
		if block := b.blocks[i]; block.Kind == markup.Heading {
			formatted[start] = strings.Repeat("#", min(block.Level, deepestHeading)-top) + formatted[start]
		}
		lines = append(lines, formatted[start:starts[i+1]]...)
	}
	return lines
}

// startsWithLabel reports whether line starts with a tick box, or with a few words and a colon.
func startsWithLabel(line string) bool {
	const mostWords = 4
	line = strings.TrimLeft(line, " \t>*_")
	label, rest, found := strings.Cut(line, ":")
	words := len(strings.Fields(label))
	isName := words == 1 || (words <= mostWords && startsWithCapital(label))
	isTimeOrAddress := strings.TrimLeft(rest, "/0123456789") != rest || strings.ContainsAny(label, ".[")
	isLabel := found && isName && !isTimeOrAddress
	_, _, hasBox := markup.CutBox(line)
	return isLabel || hasBox
}

func startsWithCapital(s string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(s, " \t>*_"))
	return unicode.IsUpper(first)
}

// isDeliberateBreak reports whether the author of notes meant the break between two lines
// of one Markdown paragraph. People often leave out the empty line that Markdown needs.
func isDeliberateBreak(line, next string) bool {
	line = strings.TrimSpace(line)
	lastWord := line[strings.LastIndexByte(line, ' ')+1:]
	isUnfinished := strings.HasSuffix(line, ",") ||
		slices.Contains(strings.Fields("a and at by for from in of on the to with và của cho với"), lastWord)
	width := lineWidth(line)
	switch {
	case startsWithLabel(next):
		return true
	case isUnfinished, continuesSentence(line, next):
		return false
	default:
		isLabelledSentence := startsWithLabel(line) && startsWithCapital(next)
		return isLabelledSentence || width < narrowestWrap || width > widestWrap || strings.HasSuffix(line, "**")
	}
}
