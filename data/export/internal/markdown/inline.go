package markdown

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// markdownEscape escapes the characters that Markdown treats as markup anywhere
// in a line.
var markdownEscape = strings.NewReplacer(
	`\`, `\\`, "`", "\\`", `*`, `\*`, `_`, `\_`, `[`, `\[`, `]`, `\]`,
	`<`, `\<`, `>`, `\>`, `&`, `\&`, `|`, `\|`, `~`, `\~`, `#`, `\#`,
)

// escapeMarkdown returns s with inline markup escaped. It leaves '\n' alone,
// and also characters that are special only at the start of a line.
// withHardBreaks handles those.
func escapeMarkdown(s string) string { return markdownEscape.Replace(typeface.CleanText(s)) }

func boldMarkdown(s string) string { return runsToMarkdown([]document.Run{{Text: s, Bold: true}}) }

// withHardBreaks joins the lines of s with Markdown hard breaks, and adds the
// given indent to all but the first. It trims and escapes each line so that it
// cannot start a list, a rule or a code block.
func withHardBreaks(s, indent string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		lines[i] = escapeLineStart(strings.TrimSpace(line))
	}
	return strings.Join(lines, "\\\n"+indent)
}

func escapeLineStart(s string) string {
	if s == "" {
		return ""
	}
	if strings.ContainsRune("+-=:", rune(s[0])) {
		return `\` + s
	}
	// "1. " and "1) " start a numbered list.
	digits := len(s) - len(strings.TrimLeft(s, "0123456789"))
	if digits > 0 && digits < len(s) && (s[digits] == '.' || s[digits] == ')') {
		return s[:digits] + `\` + s[digits:]
	}
	return s
}

// runsToMarkdown returns runs as inline Markdown. It merges adjacent runs of
// the same style, and moves leading and trailing spaces outside the emphasis,
// as Markdown requires.
func runsToMarkdown(runs []document.Run) string {
	merged := mergeRuns(runs)
	var b strings.Builder
	for i, r := range merged {
		core := strings.TrimSpace(r.Text)
		at := strings.Index(r.Text, core)
		before, after := r.Text[:at], r.Text[at+len(core):]

		open, closing := emphasisAsterisks(r)
		first, last := firstRune(core), lastRune(core)
		if r.Link != "" {
			first, last = '[', ')'
		}
		startClashes := i > 0 && before == "" &&
			!canUseAsterisks(merged[i-1], lastRune(merged[i-1].Text), first)
		endClashes := i+1 < len(merged) && after == "" &&
			!canUseAsterisks(merged[i+1], firstRune(merged[i+1].Text), last)
		if startClashes || endClashes {
			open, closing = layout.EmphasisTags(r)
		}

		b.WriteString(escapeMarkdown(before))
		for n, line := range strings.Split(core, "\n") { // close the emphasis at each line break
			if n > 0 {
				b.WriteByte('\n')
			}
			line = strings.TrimSpace(line)
			if line != "" {
				b.WriteString(open + linkMarkdown(line, r.Link) + closing)
			}
		}
		b.WriteString(escapeMarkdown(after))
	}

	// Brackets in text are escaped, so "![" can only be a "!" before a link.
	// Markdown would read that as an image.
	return strings.ReplaceAll(b.String(), "![", `\![`)
}

// addressEscape escapes the characters that would change a link's address.
var addressEscape = strings.NewReplacer("(", `\(`, ")", `\)`, "&", "&amp;")

// linkMarkdown returns a Markdown link with the given text and address, or only
// the text if the address is empty.
func linkMarkdown(text, address string) string {
	switch {
	case address == "":
		return escapeMarkdown(text)
	case text == address && !strings.Contains(address, "&"):
		return "<" + address + ">"
	}
	return "[" + escapeMarkdown(text) + "](" + addressEscape.Replace(address) + ")"
}

// mergeRuns joins adjacent runs of the same style and drops empty runs. It also
// replaces each Link with its safe form; see layout.SafeLinkURL.
func mergeRuns(runs []document.Run) []document.Run {
	var merged []document.Run
	for _, r := range runs {
		r.Text, r.Link = typeface.CleanText(r.Text), layout.SafeLinkURL(r)
		if r.Text == "" {
			continue
		}
		if n := len(merged); n > 0 && hasSameStyle(merged[n-1], r) {
			merged[n-1].Text += r.Text
		} else {
			merged = append(merged, r)
		}
	}
	return merged
}

func hasSameStyle(a, b document.Run) bool {
	return a.Bold == b.Bold && a.Italic == b.Italic && a.Link == b.Link
}

// emphasisAsterisks returns the Markdown delimiters for the style of r.
func emphasisAsterisks(r document.Run) (open, closing string) {
	stars := ""
	if r.Italic {
		stars = "*"
	}
	if r.Bold {
		stars += "**"
	}
	return stars, stars
}

// canUseAsterisks reports whether asterisks would be parsed as emphasis at the
// boundary between a run and its neighbour. The parameter "inner" is the run's
// character at that boundary, and outer is the neighbour's. Asterisks fail next
// to other asterisks, and between a letter outside and punctuation inside
// (CommonMark 0.31, left- and right-flanking delimiter runs).
func canUseAsterisks(neighbour document.Run, outer, inner rune) bool {
	if unicode.IsSpace(outer) {
		return true
	}
	neighbourIsPlain := !neighbour.Bold && !neighbour.Italic
	punctuationInside := unicode.IsPunct(inner) || unicode.IsSymbol(inner)
	return neighbourIsPlain && (unicode.IsPunct(outer) || !punctuationInside)
}

func firstRune(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}
