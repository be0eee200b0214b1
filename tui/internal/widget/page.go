package widget

import "thuky/tui/internal/theme"

// Page is what a screen has to say, as data: its answer, its list, and what is to be known of the row under the cursor. Only Draw knows
// where each of them stands.
type Page struct {
	Tabs []string // the screen's parts, where it has several; one without a name is left out
	Tab  int      // the one shown

	Answer Answer
	Head   []Passage // what the list is about

	List    Table
	Pinned  Table                // stands under it however long that is, and has its cursor beyond its end
	Board   func(Frame) []string // in the place of both: what is no list, such as a sheet of paper
	Tall    int                  // lines that it would have
	Remarks []Words              // what it comes to, or what is wrong with it: they give way to nothing, and take up to half the page
	Least   int                  // cells that these need, whatever stands beside them

	Name   string    // of the row under the cursor, in full: under the list only where the row has cut it
	Detail []Passage // under the list, or in a wide window beside it
	Below  int       // lines that it keeps under a long list, so that rows do not jump

	Room Room
	Leaf int // of a text that has no room at once
}

// Answer is what a screen is looked at for, in one line.
type Answer struct {
	Verdict Words // in a field
	Says    string
	More    string
	Bar     Bar
	Outcome Words // at the right end: whether that is enough
}

// Passage is a part of a page's text.
type Passage struct {
	Title  string
	Aloud  string   // is read out: whole, a sentence a line, never faint
	Figure []string // drawn large, beside the lines
	Lines  []Words
	Aside  bool // it stands only beside the list
}

// Room is what the hall sees, for a corner of the page; without Draw there is none.
type Room struct {
	Title string
	Draw  func(Frame) []string
}

// Words are said in one tone.
type Words struct {
	Text string
	Tone Tone
}

// Tone is what words are to their reader. Good, Lacks and Bad come with a sign or a word, so that no colour is needed to tell them.
type Tone int

// The tones.
const (
	Plain  Tone = iota
	Strong      // the answer
	Faint       // what is over, units, hints
	Good        // an outcome
	Lacks       // what is missing
	Bad
)

// Say is a text in a tone.
func (t Tone) Say(text string) Words { return Words{text, t} }

// Told is a passage of plain lines.
func Told(lines ...Words) Passage { return Passage{Lines: lines} }

// Style is how a tone looks.
func (f Frame) Style(t Tone) theme.Style {
	return [...]theme.Style{f.Theme.Text, f.Theme.Strong, f.Theme.Dim, f.Theme.Good, f.Theme.Warn, f.Theme.Bad}[t]
}

// Cell is words for a cell of a table.
func (f Frame) Cell(t Tone, text string) string {
	if text == "" {
		return ""
	}
	return f.Style(t).Render(text)
}
