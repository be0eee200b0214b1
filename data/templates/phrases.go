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

// PhrasesFile is the name of the file of phrases, which lies beside the database.
const PhrasesFile = "phrases.toml"

// Phrases reads the office's own words: tables of texts, without what is as standard. path is where src is from, for
// the errors, which are an ErrInput and say the line.
func Phrases(path string, src io.Reader) (phrase.Set, error) {
	f, values, err := read(path, src, `ended = "…"`, "[minutes]")
	if err != nil {
		return nil, err
	}
	root, set := table{file: f, values: values}, phrase.Set{}
	for _, group := range slices.Sorted(maps.Keys(values)) {
		texts, _ := get[map[string]any](root, group, lang.Text{
			"nhóm các câu, dưới dòng như [minutes]", "a group of texts, under a line such as [minutes]",
		})
		t := table{f, group, texts}
		for _, key := range slices.Sorted(maps.Keys(texts)) {
			text, _ := get[string](t, key, quoted)
			set[group+"."+key] = name.Normalize(text)
		}
	}
	if f.fault != nil {
		return nil, f.fault
	}
	if err := set.Check(); err != nil {
		wrong, _ := errors.AsType[*phrase.Error](err)
		line := f.lines[wrong.Key]
		wrong.Key = name.Normalize(wrong.Key) // as it is quoted
		return nil, inFile(path, line, err)
	}
	return set.Own(), nil
}

// StandardPhrases is the file with the standard texts in a language, to be edited.
func StandardPhrases(l lang.Lang) []byte {
	var b bytes.Buffer
	table := ""
	for _, p := range phrase.Standard() {
		head, key, _ := strings.Cut(p.Key, ".")
		if head != table {
			table = head
			fmt.Fprintf(&b, "\n[%s]\n", table)
		}
		free := slices.DeleteFunc(placeholder().FindAllString(p.Text[l], -1), func(place string) bool {
			return phrase.CheckText(p.Key, place, p.Free) != nil
		})
		if len(free) > 0 {
			b.WriteString(lang.Text{"# Bỏ được: %s\n", "# May be left out: %s\n"}.In(l, strings.Join(free, ", ")))
		}
		fmt.Fprintf(&b, "%s = %q\n", key, p.Text[l])
	}
	return explained(PhrasesFile, l, bytes.TrimLeft(b.Bytes(), "\n"))
}

// placeholder finds what the program fills in.
var placeholder = lazy.Regexp(`{[^{}]+}`)
