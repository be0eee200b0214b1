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
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// A tomlTable is a decoded table of a file that is being validated. Its read
// methods return a key's value. If the value is invalid, they record an error
// in the file instead of returning one.
type tomlTable struct {
	file   *tomlFile
	path   string
	values map[string]any
}

// lineOf returns the line number of key, or that of the table if key is absent.
func (t tomlTable) lineOf(key string) int {
	return cmp.Or(t.file.lines[keyPath(t.path, key)], t.file.lines[t.path])
}

// reportKeyError records an error about a TOML key, unless the file already has
// an error. The message starts with the key's name. The detail argument is the
// rest of that sentence, and should give the remedy.
func (t tomlTable) reportKeyError(key string, kind error, detail lang.Text, args ...any) {
	t.reportKeyErrorAt(t.lineOf(key), key, kind, detail, args...)
}

// reportKeyErrorAt records an error about key on the given line, unless the
// file already has an error.
func (t tomlTable) reportKeyErrorAt(line int, key string, kind error, detail lang.Text, args ...any) {
	err := lang.Errorf(kind, lang.Text{"mục “%s” %s.", "“%s” %s."}, name.Normalize(key), detail.With(args...))
	t.reportError(line, err)
}

// reportError records an error on a line, unless the file already has an error.
func (t tomlTable) reportError(line int, err error) {
	if t.file.err == nil {
		t.file.err = inputError(t.file.path, line, err)
	}
}

func (t tomlTable) hasKey(key string) bool { _, given := t.values[key]; return given }

// rejectUnknownKeys records an error for the first key in t that is not among
// the given ones.
func (t tomlTable) rejectUnknownKeys(keys ...string) {
	unknown := slices.DeleteFunc(slices.Collect(maps.Keys(t.values)), func(k string) bool {
		return slices.Contains(keys, k)
	})
	if len(unknown) == 0 {
		return
	}
	first := slices.MinFunc(unknown, func(a, b string) int {
		return 2*(t.lineOf(a)-t.lineOf(b)) + strings.Compare(a, b)
	})
	t.reportKeyError(first, ErrUnknownKey, lang.Text{
		"không hợp lệ ở đây. Các mục hợp lệ là %s", "is not a valid key here. Use one of: %s",
	},
		strings.Join(keys, ", "))
}

// requireKeys records an error if any of the given keys is missing or is an
// empty string.
func (t tomlTable) requireKeys(keys ...string) {
	for _, key := range keys {
		if !t.hasKey(key) {
			t.reportKeyError(key, ErrMissing,
				lang.Text{"còn thiếu. Hãy thêm dòng %s = …", "is missing. Add the line %s = …"}, key)
		}
		if s, ok := t.values[key].(string); ok && name.Normalize(s) == "" {
			t.reportKeyError(key, ErrMissing, lang.Text{
				"đang để trống. Hãy điền vào giữa hai dấu ngoặc kép", "is empty. Enter a value between the quotes",
			})
		}
	}
}

// typedValue returns the value of key, and whether it is present and has type
// T. If it has another type, typedValue reports an error that describes the
// wanted type.
func typedValue[T any](t tomlTable, key string, wanted lang.Text, args ...any) (value T, ok bool) {
	v, given := t.values[key]
	if !given {
		return value, false
	}
	if value, ok = v.(T); !ok {
		t.reportKeyError(key, ErrForm, lang.Text{"phải là %s", "must be %s"}, wanted.With(args...))
	}
	return value, ok
}

// wantText describes a TOML string in an error message.
var wantText = lang.Text{`chữ trong ngoặc kép, như "…"`, `text in quotes, such as "…"`}

// readText returns the normalised string at key, or "" if it is absent or
// invalid.
func (t tomlTable) readText(key string) string {
	s, _ := typedValue[string](t, key, wantText)
	s = name.Normalize(s)
	if utf8.RuneCountInString(s) > phrase.Longest {
		t.reportKeyError(key, ErrRange,
			lang.Text{
				"dài quá %d ký tự. Hãy viết ngắn lại", "is longer than %d characters. Shorten it",
			}, phrase.Longest)
		return ""
	}
	return s
}

// readTextWithPlaceholders returns the normalised string at key. It records an
// error if the string has a placeholder other than the allowed ones.
func (t tomlTable) readTextWithPlaceholders(key string, allowed []string) string {
	s := t.readText(key)
	if s == "" {
		return ""
	}
	if err := phrase.CheckText(key, s, allowed); err != nil {
		t.reportError(t.lineOf(key), err)
	}
	return s
}

// readInt returns the integer at key, which must be from low to high. It
// returns 0 if the value is absent or invalid.
func (t tomlTable) readInt(key string, low, high int) int {
	n, ok := typedValue[int64](t, key, lang.Text{"số nguyên, không có ngoặc kép", "a whole number without quotes"})
	if ok && (n < int64(low) || n > int64(high)) {
		t.reportKeyError(key, ErrRange, lang.Text{"phải từ %d đến %d", "must be from %d to %d"}, low, high)
		return 0
	}
	return int(n)
}

// readBool stores the boolean at key in dst, if it is present and valid.
func (t tomlTable) readBool(key string, dst *bool) {
	wanted := lang.Text{"true (có) hoặc false (không), không có ngoặc kép", "true or false, without quotes"}
	if b, ok := typedValue[bool](t, key, wanted); ok {
		*dst = b
	}
}

// readFraction stores the fraction at key in dst, if it is present and valid.
func (t tomlTable) readFraction(key string, dst *tally.Fraction) {
	s, ok := typedValue[string](t, key, lang.Text{
		`phân số trong ngoặc kép, như "2/3" hay "80/100"`, `a fraction in quotes, such as "2/3" or "80/100"`,
	})
	if !ok {
		return
	}
	f, err := tally.ParseFraction(s)
	if err != nil {
		t.reportKeyError(key, ErrForm, lang.Text{
			`phải là phân số lớn hơn 0 và không quá 1, như "2/3" hay "80/100", chứ không phải “%s”`,
			`must be a fraction above 0 and at most 1, such as "2/3" or "80/100", not “%s”`,
		}, name.Normalize(s))
		return
	}
	*dst = f
}

// readChoice stores the string at key in dst, if it is present and is one of
// the allowed values.
func readChoice[T ~string](t tomlTable, key string, allowed []T, dst *T) {
	wanted := lang.Text{"một trong các từ sau, trong ngoặc kép: %s", "one of these words, in quotes: %s"}
	s, ok := typedValue[string](t, key, wanted, joinWithCommas(allowed))
	if ok && t.checkChoice(t.lineOf(key), key, s, joinWithCommas(allowed)) {
		*dst = T(s)
	}
}

// readChoices returns the array of strings at key. Each must be one of the
// allowed values.
func readChoices[T ~string](t tomlTable, key string, allowed []T) (out []T) {
	wanted := lang.Text{`danh sách như ["%s"], gồm các từ trong số: %s`, `a list such as ["%s"], with words from: %s`}
	list, _ := typedValue[[]any](t, key, wanted, allowed[0], joinWithCommas(allowed))
	for i, v := range list {
		line := cmp.Or(t.file.lines[indexPath(keyPath(t.path, key), i)], t.lineOf(key))
		s, ok := v.(string)
		if !ok {
			t.reportKeyErrorAt(line, key, ErrForm,
				lang.Text{
					"chỉ được gồm các từ sau, trong ngoặc kép: %s", "must contain only these words, in quotes: %s",
				},
				joinWithCommas(allowed))
			return nil
		}
		if !t.checkChoice(line, key, s, joinWithCommas(allowed)) {
			return nil
		}
		out = append(out, T(s))
	}
	return out
}

// checkChoice reports whether word is one of the allowed values, which are
// given as a comma-separated list. If not, it records an error.
func (t tomlTable) checkChoice(line int, key, word, allowed string) bool {
	if slices.Contains(strings.Split(allowed, ", "), word) {
		return true
	}
	t.reportKeyErrorAt(line, key, ErrChoice, lang.Text{
		"không thể là “%s”. Hãy chọn một trong: %s", "cannot be “%s”. Use one of: %s",
	},
		name.Normalize(word), allowed)
	return false
}

func joinWithCommas[T ~string](words []T) string {
	out := slice.Map(words, func(w T) string { return string(w) })
	return strings.Join(out, ", ")
}

// readTables returns the array of TOML tables at key, which must not be empty.
// The tables may be inline or under headings. The heading argument is quoted in
// error messages.
func (t tomlTable) readTables(key, heading string) (out []tomlTable) {
	wanted := lang.Text{"các bảng, mỗi bảng dưới một dòng %s", "tables, each under a line %s"}
	list, ok := typedValue[[]any](t, key, wanted, heading)
	if len(list) == 0 && (ok || !t.hasKey(key)) {
		t.reportKeyError(key, ErrMissing, lang.Text{
			"còn thiếu. Hãy thêm ít nhất một bảng dưới dòng %s", "is missing. Add at least one table under a line %s",
		}, heading)
	}
	for i, v := range list {
		values, ok := v.(map[string]any)
		if !ok {
			t.reportKeyError(key, ErrForm, lang.Text{
				"chỉ được gồm các bảng, mỗi bảng dưới một dòng %s", "must contain only tables, each under a line %s",
			}, heading)
			return nil
		}
		out = append(out, tomlTable{t.file, indexPath(keyPath(t.path, key), i), values})
	}
	return out
}

// parseTableArray parses a TOML file that consists of one array of tables, and
// converts each table to a T. The list argument is the name of the array. The
// key argument names a field whose value must differ in every table.
func parseTableArray[T any](
	path string, src io.Reader, list, key string, convert func(tomlTable) T,
) (results []T, err error) {
	heading := "[[" + list + "]]"
	f, values, err := parseTOML(path, src, `name = "…"`, heading)
	if err != nil {
		return nil, err
	}
	root, seenLines := tomlTable{file: f, values: values}, map[string]int{}
	root.rejectUnknownKeys(list)
	for _, t := range root.readTables(list, heading) {
		results = append(results, convert(t))
		t.requireUnique(key, t.readText(key), seenLines)
	}
	if f.err != nil {
		return nil, f.err
	}
	return results, nil
}

// requireUnique reports an error if an earlier table has the same value for
// key. seenLines maps the values seen so far to their lines.
func (t tomlTable) requireUnique(key, value string, seenLines map[string]int) {
	noun := lang.Text{"tên", "name"}
	if key == "key" {
		noun = lang.Text{"mã", "key"}
	}
	if line := seenLines[name.Fold(value)]; line > 0 {
		t.reportKeyError(key, ErrTwice, lang.Text{
			"có giá trị “%s” đã dùng ở dòng %d. Hãy đặt %s khác", "repeats “%s” from line %d. Choose another %s",
		}, value, line, noun)
	}
	seenLines[name.Fold(value)] = t.lineOf(key)
}
