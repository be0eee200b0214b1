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

// The reasons why a custom text is rejected. They are the values of Error.Kind.
var (
	ErrUnknown     = errors.New("no such phrase")
	ErrPlaceholder = errors.New("no such placeholder") // Error.What names it
	ErrMissing     = errors.New("a fact would be left out of the paper")
	ErrBraces      = errors.New("a brace without its other half")
	ErrBlank       = errors.New("no text")
	ErrTooLong     = errors.New("a text of more than 2,000 letters")
)

// Longest is the maximum length of a custom text, in runes.
const Longest = 2000

// Error reports which custom text is invalid, and why.
type Error struct {
	Kind error    // one of the Err values of this package
	Key  string   // key of the phrase
	What string   // the placeholder at fault, if any
	Has  []string // the valid placeholders or, for ErrUnknown, suggested keys
}

func (e *Error) Error() string {
	s := fmt.Sprintf("phrase %s: %v", e.Key, e.Kind)
	if e.What != "" {
		s += fmt.Sprintf(": {%s}", e.What)
	}
	return s
}

// Unwrap returns e.Kind.
func (e *Error) Unwrap() error { return e.Kind }

// check validates an organisation's own wording for the standard sentence with
// the given key. The text may use only that sentence's placeholders, and must
// use all the required ones. Any error is an *Error.
func check(key, text string) error {
	p, known := phrasesByKey()[key]
	if !known {
		return &Error{Kind: ErrUnknown, Key: key, Has: suggestKeys(key)}
	}
	allowed := placeholderNames(p.Text[0])
	if err := CheckText(key, text, allowed); err != nil {
		return err
	}
	if fact := p.missingPlaceholder(text); fact != "" {
		return &Error{Kind: ErrMissing, Key: key, What: fact, Has: allowed}
	}
	return nil
}

// CheckText validates a text that may use only the allowed placeholders. The
// text need not replace a standard sentence; the key only identifies it in the
// error. Any error is an *Error.
func CheckText(key, text string, allowed []string) error {
	newError := func(kind error, placeholder string) error {
		return &Error{Kind: kind, Key: key, What: placeholder, Has: allowed}
	}
	if name.Normalize(text) == "" {
		return newError(ErrBlank, "")
	}
	if len([]rune(text)) > Longest {
		return newError(ErrTooLong, "")
	}
	for _, part := range parseTemplate(text) {
		if strings.ContainsAny(part.text+part.name, "{}") || (part.name == "" && part.text == "") {
			return newError(ErrBraces, "")
		}
	}
	for _, n := range placeholderNames(text) {
		if !containsPlaceholder(allowed, n) {
			return newError(ErrPlaceholder, n)
		}
	}
	return nil
}

// containsPlaceholder reports whether a list of placeholder names includes the
// given placeholder, under its English or its Vietnamese name.
func containsPlaceholder(names []string, placeholder string) bool {
	return slices.ContainsFunc(names, func(s string) bool { return samePlaceholder(s, placeholder) })
}

// suggestKeys returns suggestions for an unknown key: the keys with the same
// prefix or, if there are none, all prefixes.
func suggestKeys(key string) []string {
	wanted, _, _ := strings.Cut(key, ".")
	var keys, prefixes []string
	for _, p := range standardPhrases {
		prefix, _, _ := strings.Cut(p.Key, ".")
		if prefix == wanted {
			keys = append(keys, p.Key)
		}
		if !slices.Contains(prefixes, prefix) {
			prefixes = append(prefixes, prefix)
		}
	}
	if len(keys) > 0 {
		return keys
	}
	return prefixes
}

// Check validates every text in s, in the order of the keys, and returns the
// first error.
func (s Set) Check() error {
	for _, key := range slices.Sorted(maps.Keys(s)) {
		if err := check(key, s[key]); err != nil {
			return err
		}
	}
	return nil
}

// Own returns the texts in s that differ from the standard ones, each
// normalised to one line. It returns nil if there are none.
func (s Set) Own() Set {
	var out Set
	for key, text := range s {
		standard := phrasesByKey()[key].Text
		text = name.Normalize(text)
		if !slices.Contains(standard[:], text) {
			if out == nil {
				out = Set{}
			}
			out[key] = text
		}
	}
	return out
}

// errorMessages holds the message for each Error.Kind. The arguments are the
// key and the placeholder.
var errorMessages = map[error]lang.Text{
	ErrUnknown:     {"Không có câu nào tên “%[1]s”", "There is no phrase “%[1]s”"},
	ErrPlaceholder: {"Câu “%[1]s” không có chỗ điền {%[2]s}", "The phrase “%[1]s” has no placeholder {%[2]s}"},
	ErrMissing: {
		"Câu “%[1]s” thiếu {%[2]s}, là số liệu mà văn bản phải có", "The phrase “%[1]s” must include {%[2]s}",
	},
	ErrBraces:  {"Câu “%[1]s” có dấu { hoặc } lẻ", "The phrase “%[1]s” has an unmatched brace"},
	ErrBlank:   {"Câu “%[1]s” để trống", "The phrase “%[1]s” is empty"},
	ErrTooLong: {"Câu “%[1]s” dài quá 2.000 chữ", "The phrase “%[1]s” is longer than 2,000 characters"},
}

// Sentence returns the error as a message for the user, with the valid choices
// if there are any.
func (e *Error) Sentence() lang.Text {
	message := errorMessages[e.Kind].With(e.Key, e.What)
	if len(e.Has) == 0 {
		return lang.Text{"%s.", "%s."}.With(message)
	}
	choices := strings.Join(e.Has, ", ")
	if !errors.Is(e.Kind, ErrUnknown) {
		choices = "{" + strings.Join(e.Has, "}, {") + "}"
	}
	return lang.Text{"%s. Có thể dùng: %s.", "%s. Use any of: %s."}.With(message, choices)
}
