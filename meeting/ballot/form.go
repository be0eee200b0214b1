package ballot

import (
	"strings"

	"thuky/meeting/lang"
)

// Wording formats text in the language and terms of a screen or document.
type Wording struct {
	lang.Speaker
	Number func(n int) string // formats a count; documents may add a leading zero

	// Noun is the word for the candidates, or is empty. If it is set, a graded result stands
	// beside its table: it counts the candidates of each grade, instead of naming them again.
	Noun string
}

// joinNames joins names as in "Ann, Ben and Cara".
func (w Wording) joinNames(names []string) string {
	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return w.T(lang.Text{"%s và %s", "%s and %s"}, strings.Join(names[:last], ", "), names[last])
}

// PrintedPaperWording holds the inputs for writing the text of a printed ballot
// paper, such as the standard sentences and the number of lines to vote on.
type PrintedPaperWording struct {
	Wording
	// Phrase returns the standard sentence with the given key, which an
	// organisation may have reworded. The pairs are placeholders and their values.
	Phrase func(key string, pairs ...any) string
	Noun   string // the word for one line, such as "name"
	Lines  int
}

// Form is the content of a printed ballot paper, and of the sheet on which
// tellers count such papers by hand.
type Form struct {
	Boxes       []lang.Text // the titles of the boxes beside each line; may be empty
	Instruction string      // tells the voter how to mark the paper
	Invalid     []string    // clauses that complete "The paper is invalid if"

	// Tallied has the title of each column in which tellers make strokes.
	Tallied []lang.Text
	// TallyInstruction explains the tally sheet. It takes the words for making
	// one stroke.
	TallyInstruction lang.Text
}
