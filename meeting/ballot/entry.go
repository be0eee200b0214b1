package ballot

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Choice describes one mark that a line of a ballot paper can have.
type Choice struct {
	Mark         tally.Mark
	Name         lang.Text // in sentences: "both boxes"
	Abbreviation lang.Text // in the ballot log; see [Type.Legend]
	Symbol       string    // in the line's box on screen; empty for tally.None
	Tone         Tone
}

// Tone classifies a choice by whether it favours the candidate. Screens use it
// to choose a colour.
type Tone int

// The tones of a choice.
const (
	Neutral Tone = iota
	Favourable
	Unfavourable
	Doubtful
)

// FindChoice returns the name and symbol that choices gives to the ballot mark
// m. If m is not listed, both are "?".
func FindChoice(choices []Choice, m tally.Mark) Choice {
	if i := slices.IndexFunc(choices, func(c Choice) bool { return c.Mark == m }); i >= 0 {
		return choices[i]
	}
	return Choice{Mark: m, Name: lang.Same("?"), Abbreviation: lang.Same("?"), Symbol: "?", Tone: Doubtful}
}

// Entry describes how the user enters a ballot paper at the keyboard. There are
// two ways: pressing a key to mark the selected candidate, or typing a
// candidate's number. An Entry may allow one way or both.
type Entry struct {
	Keys []Key // they mark the selected line
	// InOrder means that one key is typed for each line in turn. Backspace then
	// goes back, "!" rejects the paper, a key beyond the last line is refused, and
	// a paper that stops short must be confirmed.
	InOrder bool
	// ByNumber marks the line whose number was typed. It is nil if digits are
	// among the Keys.
	ByNumber Edit
	// NoRepeats means that typing a marked line's number again is a slip. It is
	// refused instead of ignored, because the order of the numbers matters.
	NoRepeats bool
	// Spaced means that the numbers are typed with spaces between them. Space then
	// only ends a number, and "10" is always the tenth line.
	Spaced bool
	// Rest is the mark that one key gives to all unmarked lines, and RestName
	// labels that key. There is no such key if Rest is tally.None.
	Rest     tally.Mark
	RestName lang.Text
	// Untyped is the mark that all lines get with the first key on a paper without
	// marks, so that only the other lines need be typed. It is usually tally.None.
	Untyped tally.Mark

	// Amounts means that a number of votes is typed for each line, instead of a
	// mark; see [tally.Paper.Amounts].
	Amounts bool

	Label  lang.Text // names what is typed: "strike out"
	Hint   lang.Text // says briefly what to type
	Remind bool      // Hint appears on every paper, not only on the first

	// These sentences take the number of the paper.
	Prompt      lang.Text // says what to type
	PromptMany  lang.Text // optional; replaces Prompt if a line's number can have two digits
	AskUnmarked lang.Text // asks whether to enter a paper without marks
}

// Texts about a ballot paper without marks.
var (
	askRecordAsBlank = lang.Text{
		"Phiếu số %d không đánh dấu tên nào. Ghi là phiếu trắng?", "Ballot paper %d has no marks. Record it as blank?",
	}
	noNameMarked = lang.Text{"không đánh dấu tên nào", "no name marked"}
)

// Key is a keyboard shortcut that marks the selected line while a ballot paper
// is being typed in.
type Key struct {
	Keys    []string // such as "space" or "1"
	Name    lang.Text
	Short   lang.Text // replaces Name where space is short; may be empty
	Edit    Edit
	Advance bool // the next line is selected afterwards
	Rare    bool // it is listed after the commands that all types have
}

// An Edit handles a key press on one line of a ballot paper, by changing marks
// in place. If the key could mean several marks, the Edit guesses one and
// returns all the possibilities. A user who is correcting a recorded paper is
// asked to choose among them.
type Edit func(marks tally.Marks, line int) (alternatives []Alternative)

// An Alternative is one possible mark for a line of a ballot paper. If a key
// press could mean several marks, the user can choose among the alternatives.
type Alternative struct {
	Mark tally.Mark
	Name lang.Text
}

// toggleMarkHandler returns a key handler that gives the selected line of a ballot
// paper the mark m. If the line has that mark already, the handler clears it.
func toggleMarkHandler(m tally.Mark) Edit {
	return func(marks tally.Marks, line int) []Alternative {
		if marks[line] == m {
			marks[line] = tally.None
		} else {
			marks[line] = m
		}
		return nil
	}
}

// HandlerThatSetsMark returns a key handler that gives the selected line of a
// ballot paper the mark m.
func HandlerThatSetsMark(m tally.Mark) Edit {
	return func(marks tally.Marks, line int) []Alternative {
		marks[line] = m
		return nil
	}
}

// listBallotLinesWithMark lists the numbers of the lines that have the mark m,
// after the given prefix. It returns "" if there are none.
func listBallotLinesWithMark(prefix string, marks tally.Marks, m tally.Mark) string {
	var numbers []string
	for i, mark := range marks {
		if mark == m {
			numbers = append(numbers, strconv.Itoa(i+1))
		}
	}
	if numbers == nil {
		return ""
	}
	return prefix + strings.Join(numbers, " ")
}

// countMarks returns the number of lines that have the mark m.
func countMarks(marks tally.Marks, m tally.Mark) (n int) {
	for _, mark := range marks {
		if mark == m {
			n++
		}
	}
	return n
}
