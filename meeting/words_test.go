package meeting

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// TestNoVersionTakesANewWord holds each version of an event to the words that its fields take: a status, a part of the agenda, a way.
// They are listed in testdata/words.txt. An older program cannot read a new word, so that is for the next version of the event.
//
// With -update what is not listed yet is added; what is listed never changes.
func TestNoVersionTakesANewWord(t *testing.T) {
	file := filepath.Join("testdata", "words.txt")
	listed, versions := map[string]string{}, map[string]bool{}
	raw, _ := os.ReadFile(file)
	for line := range strings.Lines(string(raw)) {
		field, words, _ := strings.Cut(strings.TrimSpace(line), ": ")
		listed[field], versions[version(field)] = words, true
	}
	for field, words := range wordsTaken(t) {
		if *update && !versions[version(field)] {
			listed[field] = words
		} else if listed[field] != words {
			t.Errorf("%s takes %s\nlisted are %s\nGive a new word the next version, a new part `added: true`; never take one away.",
				field, words, listed[field])
		}
	}
	if *update {
		var out strings.Builder
		for _, field := range slices.Sorted(maps.Keys(listed)) {
			fmt.Fprintf(&out, "%s: %s\n", field, listed[field])
		}
		if err := os.WriteFile(file, []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// version is the kind of event that a field belongs to: "units-marked/1 Status" is one of units-marked/1.
func version(field string) string { return strings.Fields(field)[0] }

// wordsTaken goes through the records that are kept for ever. In each event it puts every word of the program into each field that
// holds one, and says which of them the event may have there.
func wordsTaken(t *testing.T) map[string]string {
	t.Helper()
	words, taken := wordsOfSource(t, "*.go", "tally/*.go"), map[string][]string{}
	for name := range goldenRecords {
		m := &Meeting{}
		for _, line := range goldenLines(t, name) {
			e, err := DecodeEvent(line)
			if err != nil {
				t.Fatal(err)
			}
			b, err := DecodeBody(e)
			if err != nil {
				t.Fatal(err)
			}
			body := reflect.New(reflect.TypeOf(b)).Elem()
			body.Set(reflect.ValueOf(b))
			eachWord(body, e.Kind, func(field string, word reflect.Value) {
				known, was := words[word.Type().String()], word.String()
				if len(known) == 0 {
					return // a number that is written as text
				}
				defer word.SetString(was)
				isTaken := func(w string) bool {
					word.SetString(w)
					b, _ := body.Interface().(Body)
					return b.Kind() == e.Kind && !errors.Is(newer(e, m.fits(b, e.Occurred)), ErrUnknownKind)
				}
				if isTaken("no-such-word") {
					t.Errorf("%s takes any word", field)
				}
				for _, w := range known {
					if isTaken(w) && !slices.Contains(taken[field], strconv.Quote(w)) {
						taken[field] = append(taken[field], strconv.Quote(w))
					}
				}
			})
			if err := m.Apply(e); err != nil {
				t.Fatal(err)
			}
		}
	}
	out := map[string]string{}
	for field, list := range taken {
		out[field] = strings.Join(slices.Sorted(slices.Values(list)), " ")
	}
	return out
}

// eachWord tells of every field of a body, by its path, whose type stands for a few words. Of a list it looks at the first.
func eachWord(v reflect.Value, path string, tell func(field string, word reflect.Value)) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				eachWord(v.Field(i), path+" "+f.Name, tell)
			}
		}
	case reflect.Pointer:
		if !v.IsNil() {
			eachWord(v.Elem(), path, tell)
		}
	case reflect.Slice:
		if v.Len() > 0 {
			eachWord(v.Index(0), path, tell)
		}
	case reflect.String:
		if v.Type() != reflect.TypeFor[ID]() && v.Type() != reflect.TypeFor[string]() {
			tell(path, v)
		}
	}
}

// wordsOfSource are the constants of each type of text, as the source has them: none can be forgotten here.
func wordsOfSource(t *testing.T, patterns ...string) map[string][]string {
	t.Helper()
	words := map[string][]string{}
	for _, pattern := range patterns {
		files, _ := filepath.Glob(pattern)
		for _, file := range files {
			source, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(source, func(n ast.Node) bool {
				constant, ok := n.(*ast.ValueSpec)
				if !ok || len(constant.Values) != 1 {
					return true
				}
				of, typed := constant.Type.(*ast.Ident)
				if value, ok := constant.Values[0].(*ast.BasicLit); ok && typed && value.Kind == token.STRING {
					word, _ := strconv.Unquote(value.Value) // the parser has read it
					name := source.Name.Name + "." + of.Name
					words[name] = append(words[name], word)
				}
				return true
			})
		}
	}
	return words
}

// TestWhatIsUnknownIsOfANewerProgram, and not damage: a field, a word or a kind in an event whose hash holds.
func TestWhatIsUnknownIsOfANewerProgram(t *testing.T) {
	for kind, body := range map[string]string{
		"item-begun/1":    `{"item":"i3","room":"A2"}`,
		"item-begun/2":    `{"item":"i3"}`,
		"item-inserted/1": `{"id":"i9","name":"Ăn trưa","part":"lunch","who":"","minutes":60,"before":"","planned":false}`,
		"nominee-ruled/1": `{"title":"flag","nominee":"n1","standing":"tall","reason":""}`,
		"round-opened/3": `{"id":"r9","question":"?","rule":{"method":"by-post","base":"present","threshold":"1/2","strict":true,"quota":0,` +
			`"marks":0,"blank":"valid","both":"paper","sealed":false,"recuse":false,"ties":null,"source":""},"written":0,"reason":""}`,
	} {
		r := stage(t, "idle")
		e := Event{At: r.now, Occurred: r.now, Seat: SecretarySeat, Kind: kind, Body: []byte(body)}.Seal(r.m.Head())
		if err := r.m.Apply(e); !errors.Is(err, ErrUnknownKind) {
			t.Errorf("%s: %v", kind, err)
		}
		e.Body = []byte(strings.Replace(body, "}", " }", 1))
		if err := r.m.Apply(e); !errors.Is(err, ErrChain) {
			t.Errorf("%s, changed since: %v", kind, err)
		}
	}
}
