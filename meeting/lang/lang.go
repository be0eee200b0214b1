// Package lang says things to people in their language: a Text holds one thing in every language there is, and an Error
// says itself so. It is the one place that knows which languages there are.
//
// It knows nothing else of the program, so that every package may use it.
package lang

import (
	"fmt"
	"strings"

	"thuky/meeting/lazy"
)

// Lang is a language.
type Lang int

// The languages.
const (
	Vietnamese Lang = iota
	English
)

// codes are the languages as they are written on a command line and in files.
var codes = [...]string{Vietnamese: "vi", English: "en"}

// Codes lists the languages as they are written: "vi", "en".
func Codes() []string { return codes[:] }

// Parse reads a language as it is written; any other word is Vietnamese, and not ok.
func Parse(code string) (l Lang, ok bool) {
	for l, c := range codes {
		if c == code {
			return Lang(l), true
		}
	}
	return Vietnamese, false
}

// String gives "vi" or "en".
func (l Lang) String() string { return codes[l] }

// Speaker says texts: a language does, and so does who speaks it in words of its own.
type Speaker interface {
	T(t Text, args ...any) string
	Speaks() Lang
}

// T says a text in the language: see Text.In.
func (l Lang) T(t Text, args ...any) string { return t.In(l, args...) }

// Speaks gives the language itself.
func (l Lang) Speaks() Lang { return l }

// Text is one thing said in each language, in the order of the languages: Text{"biên bản", "minutes"}. It may hold the
// verbs of package fmt.
type Text [len(codes)]string

// Same is a text that is one in every language.
func Same(s string) Text {
	var t Text
	for l := range t {
		t[l] = s
	}
	return t
}

// In gives the text in a language, with its arguments filled in; an argument that is a Text is given in that language too.
// In English "%d paper(s)" is 1 paper, 2 papers.
func (t Text) In(l Lang, args ...any) string {
	if len(args) == 0 {
		return t[l]
	}
	said := make([]any, len(args))
	for i, arg := range args {
		if text, ok := arg.(Text); ok {
			arg = text[l]
			if !strings.Contains(text[Vietnamese], "(s)") { // where no plural has it: see ours
				arg = ours(text[l])
			}
		}
		said[i] = arg
	}
	return counted(fmt.Sprintf(ours(t[l]), said...))
}

// With fills the same arguments into every language.
func (t Text) With(args ...any) Text {
	var out Text
	for l := range t {
		out[l] = t.In(Lang(l), args...)
	}
	return out
}

// Join puts texts side by side, with a sign between them.
func Join(texts []Text, sign string) (all Text) {
	for l := range all {
		said := make([]string, len(texts))
		for i, t := range texts {
			said[i] = t[l]
		}
		all[l] = strings.Join(said, sign)
	}
	return all
}

// plural stands for an "(s)" of a Text while it is filled in: one in somebody's own words, such as the name of a file, stays as
// it was written.
const plural = "\x00"

func ours(text string) string { return strings.ReplaceAll(text, "(s)", plural) }

// amount is a number with what it counts: "2 open place(s)".
var amount = lazy.Regexp(`\b\d[\d,.]* [A-Za-z -]*` + plural)

// counted makes "1 paper(s)" one paper, and any other number of them papers.
func counted(s string) string {
	if !strings.Contains(s, plural) {
		return s
	}
	s = amount().ReplaceAllStringFunc(s, func(part string) string {
		if strings.HasPrefix(part, "1 ") {
			return strings.TrimSuffix(part, plural)
		}
		return part
	})
	return strings.ReplaceAll(s, plural, "s")
}
