package markup

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lazy"
)

// These patterns match the end of the text in front of two slashes.
var (
	schemePattern = lazy.Regexp(
		`(?i)\b(https?|s?ftps?|file|smb|ssh|git|svn|nfs|afp|gs|s3|wss?|zalo|webcal|zoommtg|msteams):/?$`)
	// A word is an address or a path if it has a scheme or a domain, or starts with www, a drive or a root.
	// The address of a picture in Markdown may be the encoded picture itself.
	addressPattern = lazy.Regexp(
		`(?i)(://|;base64,|\w\.[a-z]{2,}/|(^|[\s("“])(www\.|[a-z]:|[~.]{0,2}/[^\s/]|\\\\))\S*$`)
)

// slashedWordPattern matches a word that has two slashes, and any space after it.
var slashedWordPattern = lazy.Regexp(`\S*//\S* ?`)

func isPrivate(line string) bool {
	_, found := CutPrivateMark(line)
	return found
}

// StartsNoteAfter reports whether typing "//" after the given part of a line starts a private
// note. It does not in a web address or a file path.
func StartsNoteAfter(before string) bool {
	return !schemePattern().MatchString(before) && !addressPattern().MatchString(before)
}

// SpaceStartsNoteAfter reports whether before ends with a "//" that a space turns into the start of
// a private note. No address goes on with a space, so "the staff file:// " has none.
func SpaceStartsNoteAfter(before string) bool {
	return strings.HasSuffix(before, "//") && !isPrivate(before)
}

// CutNote divides line where typing it would have started a private note. The note keeps its slashes.
// If there is none, public is line and note is "".
func CutNote(line string) (public, note string) {
	if !strings.Contains(line, "//") {
		return line, ""
	}
	if isPrivate(line) {
		return "", line
	}

	for _, span := range slashedWordPattern().FindAllStringIndex(line, -1) {
		word := line[span[0]:span[1]]
		at := strings.Index(word, "//")
		if !StartsNoteAfter(word[:at]) { // the whole word is an address
			at = strings.Index(word, "// ")
		}
		if at >= 0 {
			return strings.TrimRight(line[:span[0]+at], " "), line[span[0]+at:]
		}
	}
	return line, ""
}

// CutNotes is like [CutNote] for a line that may be the row of a table, where a note ends with its cell.
func CutNotes(line string) (public string, notes []string) {
	if isPrivate(line) {
		return "", []string{line}
	}

	separator, padding := "\t", ""
	if IsTableRow(line) {
		separator, padding = "|", " "
	}

	cells := strings.Split(line, separator)
	for i, cell := range cells {
		if words, note := CutNote(cell); note != "" && !hasOnlySigns(note) {
			cells[i], notes = words+padding, append(notes, strings.TrimSpace(note))
		}
	}
	return strings.Join(cells, separator), notes
}

// hasOnlySigns reports whether note has something after its slashes, but no letter or digit. It is then no
// note, but part of a sign such as "-//-".
func hasOnlySigns(note string) bool {
	isWritten := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	rest := strings.TrimPrefix(note, "//")
	return rest != "" && !strings.HasPrefix(rest, " ") && !strings.ContainsFunc(rest, isWritten)
}

// WithNotesOnOwnLines returns text with each private note on a line of its own, where an editor keeps
// it private. The notes of a table follow its last row. Any line that is among printed stays whole.
func WithNotesOnOwnLines(text []string, printed ...string) (lines []string) {
	var notes []string
	for _, line := range text {
		isRow := strings.Contains(line, "\t") || IsTableRow(line)
		if !isRow {
			lines, notes = append(lines, notes...), nil
		}

		words, inLine := CutNotes(line)
		if inLine == nil || isPrivate(line) || slices.Contains(printed, line) {
			words, inLine = line, nil
		}

		lines, notes = append(lines, words), append(notes, inLine...)
		if !isRow {
			lines, notes = append(lines, notes...), nil
		}
	}
	return append(lines, notes...)
}

// HasNote reports whether [CutNote] finds a private note in line.
func HasNote(line string) bool {
	_, note := CutNote(line)
	return note != ""
}

// ContinuesAddress reports whether pasted, which starts with "//", is the rest of a web address that
// before has begun.
func ContinuesAddress(before, pasted string) bool {
	return schemePattern().MatchString(before) && !strings.ContainsAny(pasted, " \t")
}

// PrintsSlashes reports whether line has a "//" that could be taken for the start of a private
// note, but is printed. The slashes after the scheme of a web address do not count.
func PrintsSlashes(line string) bool {
	parts := strings.Split(line, "//")
	for i, after := range parts[1:] {
		if !schemePattern().MatchString(parts[i]) || strings.HasPrefix(after, " ") {
			return !isPrivate(line)
		}
	}
	return false
}
