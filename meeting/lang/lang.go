// Package lang provides translated messages. A [Text] contains one message in
// every supported language, a [Lang] selects the translation, and an [Error] is
// an error whose message is a Text. This is the only package that lists the
// supported languages.
//
// Within this module it imports only meeting/lazy, so any package may use it.
package lang

import (
	"fmt"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/slice"
)

// Lang identifies a supported language.
type Lang int

// The supported languages.
const (
	Vietnamese Lang = iota
	English
)

// codes maps each language to its code on the command line and in files.
var codes = [...]string{Vietnamese: "vi", English: "en"}

// Codes returns the codes of the supported languages: "vi" and "en".
func Codes() []string { return codes[:] }

// Parse returns the language with the given code. If the code is unknown, it
// returns Vietnamese and false.
func Parse(code string) (l Lang, ok bool) {
	for l, c := range codes {
		if c == code {
			return Lang(l), true
		}
	}
	return Vietnamese, false
}

// String returns the language code, "vi" or "en".
func (l Lang) String() string { return codes[l] }

// NumberMarks returns the mark between groups of digits and the decimal mark in l.
func (l Lang) NumberMarks() (group, point string) {
	if l == Vietnamese {
		return ".", ","
	}
	return ",", "."
}

// Speaker formats texts in one language. [Lang] implements it; other
// implementations may also substitute their own terminology.
type Speaker interface {
	T(t Text, args ...any) string
	Speaks() Lang
}

// T formats t with args in the language l. See [Text.In].
func (l Lang) T(t Text, args ...any) string { return t.In(l, args...) }

// Speaks returns the language itself, so that a Lang can be used as a
// [Speaker].
func (l Lang) Speaks() Lang { return l }

// Text is a message in every language, indexed by [Lang], as in Text{"biên
// bản", "minutes"}. It may contain fmt verbs.
type Text [len(codes)]string

// Same returns a Text that has the same string in every language.
func Same(s string) Text {
	var t Text
	for l := range t {
		t[l] = s
	}
	return t
}

// In returns the translation of t in l, formatted with args. An argument of
// type Text is translated too. The suffix "(s)" agrees with the preceding
// number, so "%d paper(s)" becomes "1 paper" or "2 papers".
// Without args, In returns the translation unchanged.
func (t Text) In(l Lang, args ...any) string {
	if len(args) == 0 {
		return t[l]
	}
	localized := make([]any, len(args))
	for i, arg := range args {
		if text, ok := arg.(Text); ok {
			arg = text[l]
			// Vietnamese has no plural suffix, so an "(s)" there is user input
			// and must be preserved.
			if !strings.Contains(text[Vietnamese], "(s)") {
				arg = markPlurals(text[l])
			}
		}
		localized[i] = arg
	}
	return resolvePlurals(fmt.Sprintf(markPlurals(t[l]), localized...))
}

// With returns t with every translation formatted with args, as by [Text.In].
func (t Text) With(args ...any) Text {
	var out Text
	for l := range t {
		out[l] = t.In(Lang(l), args...)
	}
	return out
}

// Decimal returns a number that is written with a decimal comma, such as "69,23",
// with the decimal mark of each language.
func Decimal(number string) Text { return Text{number, strings.Replace(number, ",", ".", 1)} }

// Join concatenates texts in each language, with sep between them.
func Join(texts []Text, sep string) (joined Text) {
	for l := range joined {
		parts := slice.Map(texts, func(t Text) string { return t[l] })
		joined[l] = strings.Join(parts, sep)
	}
	return joined
}

// pluralMarker replaces the "(s)" of a Text during formatting. This
// distinguishes it from an "(s)" in user input, such as a file name, which must
// stay unchanged.
const pluralMarker = "\x00"

// markPlurals replaces every "(s)" in text with pluralMarker.
func markPlurals(text string) string { return strings.ReplaceAll(text, "(s)", pluralMarker) }

// countedNounPattern matches a number followed by a noun phrase that ends in
// pluralMarker, such as "2 open place(s)" after markPlurals.
var countedNounPattern = lazy.Regexp(`\b\d[\d,.]* [A-Za-z -]*` + pluralMarker)

// resolvePlurals removes each pluralMarker in s whose noun follows the number
// 1, and replaces the others with "s".
func resolvePlurals(s string) string {
	if !strings.Contains(s, pluralMarker) {
		return s
	}
	s = countedNounPattern().ReplaceAllStringFunc(s, func(part string) string {
		if strings.HasPrefix(part, "1 ") {
			return strings.TrimSuffix(part, pluralMarker)
		}
		return part
	})
	return strings.ReplaceAll(s, pluralMarker, "s")
}
