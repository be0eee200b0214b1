package phrase

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Why a text cannot stand for a phrase.
var (
	ErrUnknown     = errors.New("no such phrase")
	ErrPlaceholder = errors.New("no such placeholder") // Error.What names it
	ErrMissing     = errors.New("a fact would be left out of the paper")
	ErrBraces      = errors.New("a brace without its other half")
	ErrBlank       = errors.New("no text")
	ErrTooLong     = errors.New("a text of more than 2,000 letters")
)

// Longest is how long a text may be, in letters.
const Longest = 2000

// Error says which phrase is wrong, and why.
type Error struct {
	Kind error
	Key  string
	What string   // the placeholder
	Has  []string // the placeholders, or the keys, that there are
}

func (e *Error) Error() string {
	s := fmt.Sprintf("phrase %s: %v", e.Key, e.Kind)
	if e.What != "" {
		s += fmt.Sprintf(": {%s}", e.What)
	}
	return s
}

// Unwrap gives the kind of the error.
func (e *Error) Unwrap() error { return e.Kind }

// Check holds one text to its phrase: it names no placeholder that the phrase has not, and leaves out none that tells
// a fact. The error is an *Error.
func Check(key, text string) error {
	p, known := byKey()[key]
	if !known {
		return &Error{Kind: ErrUnknown, Key: key, Has: near(key)}
	}
	has := placeholders(p.Text[0])
	if err := CheckText(key, text, has); err != nil {
		return err
	}
	if fact := p.missing(text); fact != "" {
		return &Error{Kind: ErrMissing, Key: key, What: fact, Has: has}
	}
	return nil
}

// CheckText holds a text that stands under key to the placeholders it may have, whether or not it is a phrase. The
// error is an *Error.
func CheckText(key, text string, may []string) error {
	refused := func(kind error, what string) error { return &Error{Kind: kind, Key: key, What: what, Has: may} }
	if name.Normalize(text) == "" {
		return refused(ErrBlank, "")
	}
	if len([]rune(text)) > Longest {
		return refused(ErrTooLong, "")
	}
	for _, part := range parts(text) {
		if strings.ContainsAny(part.text+part.name, "{}") || (part.name == "" && part.text == "") {
			return refused(ErrBraces, "")
		}
	}
	for _, n := range placeholders(text) {
		if !holds(may, n) {
			return refused(ErrPlaceholder, n)
		}
	}
	return nil
}

// holds reports whether a placeholder is among others, by either of its names.
func holds(all []string, one string) bool {
	return slices.ContainsFunc(all, func(s string) bool { return same(s, one) })
}

// near are the keys of the same paper as a key that there is not, or all papers.
func near(key string) []string {
	paper, _, _ := strings.Cut(key, ".")
	var same, papers []string
	for _, p := range standard {
		head, _, _ := strings.Cut(p.Key, ".")
		if head == paper {
			same = append(same, p.Key)
		}
		if !slices.Contains(papers, head) {
			papers = append(papers, head)
		}
	}
	if len(same) > 0 {
		return same
	}
	return papers
}

// Check holds every text of the set to its phrase, in the order of the keys.
func (s Set) Check() error {
	for _, key := range slices.Sorted(maps.Keys(s)) {
		if err := Check(key, s[key]); err != nil {
			return err
		}
	}
	return nil
}

// Own is the set without what is standard anyway, each text on one line. It is nil where nothing is left.
func (s Set) Own() Set {
	var out Set
	for key, text := range s {
		standard := byKey()[key].Text
		if text = name.Normalize(text); !slices.Contains(standard[:], text) {
			if out == nil {
				out = Set{}
			}
			out[key] = text
		}
	}
	return out
}

// sentences say what is wrong with a text, of the phrase that it stands for and of a placeholder.
var sentences = map[error]lang.Text{
	ErrUnknown:     {"Không có câu nào tên “%[1]s”", "There is no phrase “%[1]s”"},
	ErrPlaceholder: {"Câu “%[1]s” không có chỗ điền {%[2]s}", "The phrase “%[1]s” has no placeholder {%[2]s}"},
	ErrMissing:     {"Câu “%[1]s” thiếu {%[2]s}, là số liệu mà văn bản phải có", "The phrase “%[1]s” leaves out {%[2]s}, a fact that the paper must tell"},
	ErrBraces:      {"Câu “%[1]s” có dấu { hoặc } lẻ", "The phrase “%[1]s” has a brace without its other half"},
	ErrBlank:       {"Câu “%[1]s” để trống", "The phrase “%[1]s” is empty"},
	ErrTooLong:     {"Câu “%[1]s” dài quá 2.000 chữ", "The phrase “%[1]s” has more than 2,000 letters"},
}

// Sentence says what is wrong with a text and what to do.
func (e *Error) Sentence() lang.Text {
	said := sentences[e.Kind].With(e.Key, e.What)
	if len(e.Has) == 0 {
		return lang.Text{"%s.", "%s."}.With(said)
	}
	there := strings.Join(e.Has, ", ")
	if !errors.Is(e.Kind, ErrUnknown) {
		there = "{" + strings.Join(e.Has, "}, {") + "}"
	}
	return lang.Text{"%s; có: %s.", "%s; there are: %s."}.With(said, there)
}
