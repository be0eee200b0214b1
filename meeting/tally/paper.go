package tally

import "fmt"

// Mark is a voter's choice for one candidate or motion on a ballot paper.
type Mark uint8

// The possible marks.
const (
	None      Mark = iota // no box marked
	Agree                 // for (đồng ý)
	Disagree              // against (không đồng ý)
	BothBoxes             // both boxes marked
)

// markText contains the character for each Mark, indexed by value. These
// characters are stored in meeting records and must never change.
const markText = ".10*"

// String returns the mark as one character: "." for None, "1" for Agree, "0"
// for Disagree and "*" for BothBoxes.
func (m Mark) String() string {
	if int(m) >= len(markText) {
		return fmt.Sprintf("Mark(%d)", uint8(m))
	}
	return markText[m : m+1]
}

// MarshalText encodes m as by String. An error wraps ErrMark.
func (m Mark) MarshalText() ([]byte, error) { return Marks{m}.MarshalText() }

// UnmarshalText decodes a single mark character. An error wraps ErrMark.
func (m *Mark) UnmarshalText(text []byte) error {
	var ms Marks
	if err := ms.UnmarshalText(text); err != nil {
		return err
	}
	if len(ms) != 1 {
		return fmt.Errorf("%w: %q", ErrMark, text)
	}
	*m = ms[0]
	return nil
}

// Marks lists the marks on one ballot paper, in ballot order. Its text and JSON
// form has one character per name, such as "11.0*".
type Marks []Mark

// MarshalText encodes ms as one character per name. An error wraps ErrMark.
func (ms Marks) MarshalText() ([]byte, error) {
	text := make([]byte, len(ms))
	for i, m := range ms {
		if int(m) >= len(markText) {
			return nil, fmt.Errorf("%w: %v", ErrMark, m)
		}
		text[i] = markText[m]
	}
	return text, nil
}

// UnmarshalText decodes one mark per character. An error wraps ErrMark.
func (ms *Marks) UnmarshalText(text []byte) error {
	read := make(Marks, len(text))
	for i, c := range text {
		switch c {
		case '.':
			read[i] = None
		case '1':
			read[i] = Agree
		case '0':
			read[i] = Disagree
		case '*':
			read[i] = BothBoxes
		default:
			return fmt.Errorf("%w: %q", ErrMark, text)
		}
	}
	*ms = read
	return nil
}

// Paper is one returned ballot paper.
type Paper struct {
	Serial  string `json:"serial"`            // serial number, compared as text; must not be empty
	Invalid string `json:"invalid,omitempty"` // the tellers' reason for rejecting the paper, if any
	Marks   Marks  `json:"marks"`             // one mark per name, in ballot order
}

// Reasons for which a Rule makes a ballot paper invalid. They apply only if the
// tellers gave no reason in Paper.Invalid.
const (
	ReasonBoth       = "both"        // both boxes are marked for a name, under BothPaper
	ReasonOverMarked = "over-marked" // more names are marked Agree than Rule.Marks allows
	ReasonBlank      = "blank"       // nothing is marked, under BlankInvalid
	ReasonOverLeft   = "over-left"   // more names are left unstruck than Rule.Marks allows
	ReasonAllStruck  = "all-struck"  // there are several names and all are struck out
)

// Judge returns the first reason why the ballot paper p is invalid under the
// rule, or "" if it is valid. It also reports whether the paper is blank. A
// paper with both "for" and "against" marked for a candidate is not blank, even
// if the rule ignores those marks. Judge does not check that p has the right
// number of marks.
func (r Rule) Judge(p Paper) (reason string, blank bool) {
	var marked [BothBoxes + 1]int
	for _, m := range p.Marks {
		marked[m&BothBoxes]++ // the mask keeps an invalid Mark in range
	}
	blank = marked[None] == len(p.Marks)
	switch {
	case p.Invalid != "":
		return p.Invalid, blank
	case r.Both == BothPaper && marked[BothBoxes] > 0:
		return ReasonBoth, blank
	case r.Marks > 0 && marked[Agree] > r.Marks && r.Strike:
		return ReasonOverLeft, blank
	case r.Marks > 0 && marked[Agree] > r.Marks:
		return ReasonOverMarked, blank
	case r.Blank == BlankInvalid && blank:
		return ReasonBlank, blank
	case r.Strike && len(p.Marks) > 1 && marked[Disagree] == len(p.Marks):
		return ReasonAllStruck, blank
	}
	return "", blank
}
