package templates

import (
	"cmp"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

// table is a table of a file that is being read. Its methods give what stands under a key, or nothing after they have
// told the file what is wrong.
type table struct {
	file   *file
	place  string
	values map[string]any
}

// line is that of a key or, where it is not given, of the table.
func (t table) line(key string) int {
	return cmp.Or(t.file.lines[under(t.place, key)], t.file.lines[t.place])
}

// blame tells the file what is wrong; the first fault is the one that is said.
// Why goes on with the sentence that the key begins, and says what to do.
func (t table) blame(key string, kind error, why lang.Text, args ...any) {
	t.blameAt(t.line(key), key, kind, why, args...)
}

func (t table) blameAt(line int, key string, kind error, why lang.Text, args ...any) {
	t.found(line, lang.Errorf(kind, lang.Text{"mục “%s” %s.", "“%s” %s."}, name.Normalize(key), why.With(args...)))
}

// found tells the file what is wrong on a line.
func (t table) found(line int, wrong error) {
	if t.file.fault == nil {
		t.file.fault = inFile(t.file.path, line, wrong)
	}
}

func (t table) has(key string) bool { _, given := t.values[key]; return given }

// only refuses every key but these.
func (t table) only(keys ...string) {
	unknown := slices.DeleteFunc(slices.Collect(maps.Keys(t.values)), func(k string) bool {
		return slices.Contains(keys, k)
	})
	if len(unknown) == 0 {
		return
	}
	first := slices.MinFunc(unknown, func(a, b string) int {
		return 2*(t.line(a)-t.line(b)) + strings.Compare(a, b)
	})
	t.blame(first, ErrUnknownKey, lang.Text{"không có ở đây; có: %s", "is not a key here; there are: %s"},
		strings.Join(keys, ", "))
}

// need refuses a table in which one of these is not given, or empty.
func (t table) need(keys ...string) {
	for _, key := range keys {
		if !t.has(key) {
			t.blame(key, ErrMissing, lang.Text{"chưa có: viết thêm dòng %s = …", "is missing: add a line %s = …"}, key)
		}
		if s, ok := t.values[key].(string); ok && name.Normalize(s) == "" {
			t.blame(key, ErrMissing, lang.Text{
				"để trống: điền vào giữa hai dấu ngoặc kép", "is empty: fill it in between the quotes",
			})
		}
	}
}

// get gives what stands under a key if it is of the kind that is wanted.
func get[T any](t table, key string, wanted lang.Text, args ...any) (value T, ok bool) {
	v, given := t.values[key]
	if !given {
		return value, false
	}
	if value, ok = v.(T); !ok {
		t.blame(key, ErrForm, lang.Text{"phải là %s", "must be %s"}, wanted.With(args...))
	}
	return value, ok
}

// quoted is how text is wanted.
var quoted = lang.Text{`chữ trong ngoặc kép, như "…"`, `text in quotes, such as "…"`}

// text reads a line of text.
func (t table) text(key string) string {
	s, _ := get[string](t, key, quoted)
	if s = name.Normalize(s); utf8.RuneCountInString(s) > phrase.Longest {
		t.blame(key, ErrRange, lang.Text{"dài quá %d chữ: viết ngắn lại", "has more than %d letters: make it shorter"},
			phrase.Longest)
		return ""
	}
	return s
}

// filled reads a line of text with placeholders for what the meeting tells.
func (t table) filled(key string, may []string) string {
	s := t.text(key)
	if s == "" {
		return ""
	}
	if err := phrase.CheckText(key, s, may); err != nil {
		t.found(t.line(key), err)
	}
	return s
}

// number reads a whole number from low to high.
func (t table) number(key string, low, high int) int {
	n, ok := get[int64](t, key, lang.Text{"số nguyên, không có ngoặc kép", "a whole number without quotes"})
	if ok && (n < int64(low) || n > int64(high)) {
		t.blame(key, ErrRange, lang.Text{"phải từ %d đến %d", "must be from %d to %d"}, low, high)
		return 0
	}
	return int(n)
}

// flag reads true or false into a rule, if it is given.
func (t table) flag(key string, into *bool) {
	if b, ok := get[bool](t, key, lang.Text{"true (có) hoặc false (không), không có ngoặc kép", "true or false, without quotes"}); ok {
		*into = b
	}
}

// fraction reads a share, if it is given.
func (t table) fraction(key string, into *tally.Fraction) {
	s, ok := get[string](t, key, lang.Text{
		`phân số trong ngoặc kép, như "2/3" hay "80/100"`, `a fraction in quotes, such as "2/3" or "80/100"`,
	})
	if !ok {
		return
	}
	f, err := tally.ParseFraction(s)
	if err != nil {
		t.blame(key, ErrForm, lang.Text{
			`phải là phân số lớn hơn 0 và không quá 1, như "2/3" hay "80/100", chứ không phải “%s”`,
			`must be a fraction above 0 and at most 1, such as "2/3" or "80/100", and not “%s”`,
		}, name.Normalize(s))
		return
	}
	*into = f
}

// choice reads one of some words, if it is given.
func choice[T ~string](t table, key string, all []T, into *T) {
	s, ok := get[string](t, key,
		lang.Text{"một trong các từ sau, trong ngoặc kép: %s", "one of these words, in quotes: %s"}, words(all))
	if ok && t.known(t.line(key), key, s, words(all)) {
		*into = T(s)
	}
}

// choices reads a list of some words.
func choices[T ~string](t table, key string, all []T) (out []T) {
	list, _ := get[[]any](t, key,
		lang.Text{`danh sách các từ, như ["%s"]; có: %s`, `a list of words, such as ["%s"]; there are: %s`}, all[0],
		words(all))
	for i, v := range list {
		line := cmp.Or(t.file.lines[within(under(t.place, key), i)], t.line(key))
		s, ok := v.(string)
		if !ok {
			t.blameAt(line, key, ErrForm,
				lang.Text{"chỉ gồm các từ trong ngoặc kép: %s", "holds only words in quotes: %s"}, words(all))
			return nil
		}
		if !t.known(line, key, s, words(all)) {
			return nil
		}
		out = append(out, T(s))
	}
	return out
}

// known reports whether a word is one of a list.
func (t table) known(line int, key, word, all string) bool {
	if slices.Contains(strings.Split(all, ", "), word) {
		return true
	}
	t.blameAt(line, key, ErrChoice, lang.Text{"không thể là “%s”; có: %s", "cannot be “%s”; there are: %s"},
		name.Normalize(word), all)
	return false
}

func words[T ~string](all []T) string {
	out := make([]string, len(all))
	for i, w := range all {
		out[i] = string(w)
	}
	return strings.Join(out, ", ")
}

// tables gives the tables of a list, of which there is at least one, each under a heading or on a line of its own.
func (t table) tables(key, heading string) (out []table) {
	list, ok := get[[]any](t, key, lang.Text{"các bảng, mỗi bảng dưới một dòng %s", "tables, each under a line %s"},
		heading)
	if len(list) == 0 && (ok || !t.has(key)) {
		t.blame(key, ErrMissing,
			lang.Text{
				"chưa có: viết ít nhất một bảng dưới dòng %s", "is missing: write at least one table under a line %s",
			},
			heading)
	}
	for i, v := range list {
		values, ok := v.(map[string]any)
		if !ok {
			t.blame(key, ErrForm,
				lang.Text{"chỉ gồm các bảng, mỗi bảng dưới một dòng %s", "holds only tables, each under a line %s"},
				heading)
			return nil
		}
		out = append(out, table{t.file, within(under(t.place, key), i), values})
	}
	return out
}

// tablesOf reads a file that consists of tables under one heading, each with a word or name of its own under a key.
func tablesOf[T any](path string, src io.Reader, list, key string, one func(table) T) (all []T, err error) {
	heading := "[[" + list + "]]"
	f, values, err := read(path, src, `name = "…"`, heading)
	if err != nil {
		return nil, err
	}
	root, first := table{file: f, values: values}, map[string]int{}
	root.only(list)
	for _, t := range root.tables(list, heading) {
		all = append(all, one(t))
		t.once(key, t.text(key), first)
	}
	if f.fault != nil {
		return nil, f.fault
	}
	return all, nil
}

// once refuses what a table before is called too; first keeps their lines.
func (t table) once(key, called string, first map[string]int) {
	another := lang.Text{"tên", "name"}
	if key == "key" {
		another = lang.Text{"từ", "word"}
	}
	if line := first[name.Fold(called)]; line > 0 {
		t.blame(key, ErrTwice,
			lang.Text{"“%s” đã có ở dòng %d: đặt %s khác", "“%s” stands on line %d already: choose another %s"}, called,
			line, another)
	}
	first[name.Fold(called)] = t.line(key)
}
