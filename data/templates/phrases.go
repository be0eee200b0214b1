package templates

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// PhrasesFile is the name of the file of document phrases, in the database's
// folder.
const PhrasesFile = "phrases.toml"

// Phrases parses a file of document phrases, and returns those that differ from
// the standard ones. An error in the content wraps [ErrInput], and gives path
// and the line number.
func Phrases(path string, src io.Reader) (phrase.Set, error) {
	f, values, err := parseTOML(path, src, `ended = "…"`, "[minutes]")
	if err != nil {
		return nil, err
	}
	root, set := tomlTable{file: f, values: values}, phrase.Set{}
	for _, group := range slices.Sorted(maps.Keys(values)) {
		texts, _ := typedValue[map[string]any](root, group, lang.Text{
			"nhóm các câu, dưới dòng như [minutes]", "a group of texts, under a line such as [minutes]",
		})
		t := tomlTable{f, group, texts}
		for _, key := range slices.Sorted(maps.Keys(texts)) {
			text, _ := typedValue[string](t, key, wantText)
			set[group+"."+key] = name.Normalize(text)
		}
	}
	if f.err != nil {
		return nil, f.err
	}
	if err := set.Check(); err != nil {
		phraseErr, _ := errors.AsType[*phrase.Error](err)
		line := f.lines[phraseErr.Key]
		phraseErr.Key = name.Normalize(phraseErr.Key) // the message quotes the key
		return nil, inputError(path, line, err)
	}
	return set.Own(), nil
}

// standardPhrases returns a phrases file with the standard texts in language l,
// for the user to edit.
func standardPhrases(l lang.Lang) []byte {
	var b bytes.Buffer
	table := ""
	for _, p := range phrase.Standard() {
		head, key, _ := strings.Cut(p.Key, ".")
		if head != table {
			table = head
			fmt.Fprintf(&b, "\n[%s]\n", table)
		}
		optional := slices.DeleteFunc(placeholderPattern().FindAllString(p.Text[l], -1), func(placeholder string) bool {
			return phrase.CheckText(p.Key, placeholder, p.Free) != nil
		})
		if len(optional) > 0 {
			b.WriteString(lang.Text{"# Không bắt buộc: %s\n", "# Optional: %s\n"}.In(l, strings.Join(optional, ", ")))
		}
		fmt.Fprintf(&b, "%s = %q\n", key, p.Text[l])
	}
	return withHeaderComments(PhrasesFile, l, bytes.TrimLeft(b.Bytes(), "\n"))
}

// placeholderPattern matches a placeholder in a phrase, such as {body}.
var placeholderPattern = lazy.Regexp(`{[^{}]+}`)
