// Package signedtext converts signed documents to and from the text that
// [meeting.SignedTextStored] events store.
//
// The text is a JSON array of documents, whose form the types in form.go define. They repeat
// those of package document on purpose: that package may change, but stored text must read the
// same for ever. Never change their keys or values. A new form needs a new version of the event.
//
// Its tests are in meeting/paper/signed_test.go.
package signedtext

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// A Document is a document as it was signed. It has only what is printed: the draft mark, the
// logo and the date of the file are not stored.
type Document struct {
	document.Document
	Type     string    // the name of its type of document, such as "minutes"
	Passages []Passage // divides the Body of the public minutes; otherwise nil
}

// A Passage says which entry of the minutes printed the next blocks of a body.
type Passage struct {
	Section meeting.SectionID
	Key     meeting.EntryKey
	Blocks  int
}

// errForm is returned for a text that Encode cannot have written.
var errForm = errors.New("signed text is malformed")

// Encode returns the text of the documents, in pieces that an event can store. It returns nil if
// there are no documents. They must not contain a Sheet or a Plate.
func Encode(documents []Document) (pieces []string) {
	if len(documents) == 0 {
		return nil
	}
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(mapOrNil(documents, storeDocument)) // these types always encode
	const maxBytes = meeting.MaxText / len(`\u0000`)       // even if every byte is escaped
	for rest := strings.TrimSpace(text.String()); rest != ""; {
		end := min(len(rest), maxBytes)
		for end < len(rest) && !utf8.RuneStart(rest[end]) {
			end--
		}
		pieces, rest = append(pieces, recordable(rest[:end])), rest[end:]
	}
	return pieces
}

// recordable returns a piece of compact JSON with escapes for the characters that the record
// would normalise, such as a no-break space or a space at either end.
func recordable(piece string) string {
	escaped := escape(piece, func(at int, r rune) bool {
		isBetweenWords := r == ' ' && at > 0 && at < len(piece)-1 && piece[at-1] != ' '
		return unicode.IsSpace(r) && !isBetweenWords
	})
	if escaped == name.NormalizeText(escaped) {
		return escaped
	}
	return escape(escaped, func(_ int, r rune) bool { return r > '~' })
}

// escape replaces each character of s for which isNeeded is true with a JSON escape.
func escape(s string, isNeeded func(at int, r rune) bool) string {
	out := make([]byte, 0, len(s))
	for at, r := range s {
		if !isNeeded(at, r) {
			out = utf8.AppendRune(out, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			out = fmt.Appendf(out, `\u%04x`, unit)
		}
	}
	return string(out)
}

// Decode is the reverse of [Encode]. It returns an error if the text is malformed, or has anything
// that would be unsafe to show, because a record may come from another computer.
func Decode(pieces []string) ([]Document, error) {
	if len(pieces) == 0 {
		return nil, nil
	}
	text := strings.Join(pieces, "")
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	var stored []storedDocument
	if err := errors.Join(checkCharacters(text), decoder.Decode(&stored)); err != nil {
		return nil, err
	}
	if strings.TrimSpace(text[decoder.InputOffset():]) != "" {
		return nil, errForm
	}
	for _, d := range stored {
		if !d.isValid() {
			return nil, errForm
		}
	}
	return mapOrNil(stored, storedDocument.load), nil
}

// checkCharacters returns an error if the JSON text has a control character other than a line break,
// either as itself or as an escape.
func checkCharacters(text string) error {
	isUnsafe := func(r rune) bool { return r != '\n' && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)) }
	if strings.ContainsFunc(text, isUnsafe) {
		return errForm
	}

	for _, escape := range escapePattern().FindAllString(text, -1) {
		var s string
		if json.Unmarshal([]byte(`"`+escape+`"`), &s) != nil || strings.ContainsFunc(s, isUnsafe) {
			return errForm
		}
	}
	return nil
}

// escapePattern matches one escape in a JSON string.
var escapePattern = lazy.Regexp(`\\(?:u....|.)`)

// mapOrNil is like [slice.Map], but returns nil for an empty list, as the builders of documents do. A loaded
// document then equals the one that was stored.
func mapOrNil[From, To any](list []From, convert func(From) To) []To {
	if len(list) == 0 {
		return nil
	}
	return slice.Map(list, convert)
}
