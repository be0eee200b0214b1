package export

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// This file finds out whether an exported file has text that has become confidential. It does not
// read the file, but builds its document again from the record as it was at the export.

// A hindsight judges the files that were exported from one state of a meeting by what is
// confidential in a later state.
type hindsight struct {
	shown   edition // as it was exported
	allowed edition // without what has become confidential

	// hidden has the phrases that were public, and now occur only in confidential text. They find
	// text that was cut and pasted, which the record does not link to its earlier place.
	hidden []string
}

// newHindsight returns the hindsight of m on its state after the event numbered seq.
func newHindsight(m *meeting.Meeting, seq uint64) *hindsight {
	shown, allowed := m.PublicInHindsight(seq)
	h := &hindsight{shown: newEdition(shown), allowed: newEdition(allowed)}

	wasPublic, isPublic := phrasesIn(shown.Texts()...), phrasesIn(m.Public().Texts()...)
	for _, line := range m.ConfidentialTexts() {
		words := wordsOf(line)
		length := min(len(words), phraseLength)
		for i := 0; length > 0 && i+length <= len(words); i++ {
			if phrase := strings.Join(words[i:i+length], " "); wasPublic[phrase] && !isPublic[phrase] {
				h.hidden = append(h.hidden, phrase)
			}
		}
	}
	return h
}

// find returns the exported file with the given name, and reports whether there was one.
func (h *hindsight) find(file string) (fileText, bool) {
	files := h.shown.files(filepath.Ext(file))
	i := slices.IndexFunc(files, func(f fileText) bool { return f.name == file })
	if i < 0 {
		return fileText{}, false
	}
	return files[i], true
}

// hasSecret reports whether f has text that has become confidential.
func (h *hindsight) hasSecret(f fileText) bool {
	// The names of the remaining documents of a type may change if one of them is withheld.
	keepsEveryWord := func(other fileText) bool { return other.kind == f.kind && hasEveryWord(other.text, f.text) }
	return !slices.ContainsFunc(h.allowed.files(filepath.Ext(f.name)), keepsEveryWord) || h.hiddenIn(f) != nil
}

// hiddenIn returns the phrases of f that now occur only in confidential text.
func (h *hindsight) hiddenIn(f fileText) (found []string) {
	phrases := phrasesIn(f.text)
	for _, phrase := range h.hidden {
		if phrases[phrase] {
			found = append(found, phrase)
		}
	}
	return found
}

// An edition holds every public document of one state of a meeting.
type edition struct {
	m           *meeting.Meeting
	documents   map[string][]paper.Document // by type
	byExtension map[string][]fileText       // the results of files
}

// A fileText is the text of a file that an export can write.
type fileText struct{ kind, name, text string }

func newEdition(m *meeting.Meeting) edition {
	m = minutes.WithNoticeAnswered(m, true) // the export command can add paragraphs without recording that
	e := edition{withoutTerms(m), map[string][]paper.Document{}, map[string][]fileText{}}
	for _, k := range documentKinds {
		if k.Name != paper.ConfidentialKind {
			e.documents[k.Name] = k.Build(e.m)
		}
	}
	return e
}

// files returns the files of e that have the given extension, such as ".pdf".
func (e edition) files(extension string) []fileText {
	files, isKnown := e.byExtension[extension]
	if isKnown {
		return files
	}

	switch l := e.m.Info.Locale.Lang(); extension {
	case filepath.Ext(jsonFileName[l]):
		files = []fileText{{name: jsonFileName[l], text: unescaped(func(w io.Writer) error { return JSON(w, e.m) })}}
	case filepath.Ext(calendarFileName[l]):
		render := func(w io.Writer) error { return Calendar(w, e.m) }
		files = []fileText{{name: calendarFileName[l], text: unescaped(render)}}
	default:
		for kind, documents := range e.documents {
			for _, d := range documents {
				files = append(files, documentTexts(kind, d, extension)...)
			}
		}
	}
	e.byExtension[extension] = files
	return files
}

// documentTexts returns the files of d, a document of the named type, that have the given extension.
func documentTexts(kind string, d paper.Document, extension string) (files []fileText) {
	if extension != ".csv" && extension != ".xlsx" {
		return []fileText{{kind, d.File + extension, Text(d)}}
	}

	var workbook strings.Builder
	for _, table := range csvFiles(d, Office{}) {
		text := unescaped(table.render)
		files = append(files, fileText{kind, table.name, text})
		workbook.WriteString(text)
	}
	if extension == ".xlsx" {
		return []fileText{{kind, d.File + extension, workbook.String()}}
	}
	return files
}

// unescaped returns the text that render writes, without the escaped line breaks of JSON or the
// folded lines of a calendar.
func unescaped(render func(io.Writer) error) string {
	var b strings.Builder
	_ = render(&b) // a file that cannot be rendered was never exported
	return strings.ReplaceAll(strings.ReplaceAll(b.String(), "\r\n ", ""), `\n`, " ")
}

// wordsOf returns the words of text without case, accents or punctuation.
func wordsOf(text string) []string { return strings.Fields(name.Search(text)) }

// hasEveryWord reports whether text has each word of other at least as often as other has.
func hasEveryWord(text, other string) bool {
	counts := map[string]int{}
	for _, word := range wordsOf(text) {
		counts[word]++
	}
	return !slices.ContainsFunc(wordsOf(other), func(word string) bool {
		counts[word]--
		return counts[word] < 0
	})
}

// phraseLength is the number of words in a row by which a part of a line is recognised elsewhere.
const phraseLength = 4

// phrasesIn returns every run of up to phraseLength words in one of the texts.
func phrasesIn(texts ...string) map[string]bool {
	phrases := map[string]bool{}
	for _, text := range texts {
		words := wordsOf(text)
		for i := range words {
			for end := i + 1; end <= min(i+phraseLength, len(words)); end++ {
				phrases[strings.Join(words[i:end], " ")] = true
			}
		}
	}
	return phrases
}
