package ballots

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// byteOrderMark is written at the start of UTF-8 files by some editors.
const byteOrderMark = "\ufeff"

// field is one field of a JSON object.
type field struct {
	name  string
	value any // see decodeJSONValue
}

func hasField(fields []field, name string) bool {
	return slices.ContainsFunc(fields, func(f field) bool { return f.name == name })
}

// fieldProblem describes an error in a rule file. The zero value means that there
// is no error.
type fieldProblem struct {
	field string    // empty if the problem concerns the whole file
	text  lang.Text // completes a sentence whose subject is the field or the file
}

// invalidFieldProblem returns an error message saying that the named field of a
// rule file is invalid. The remedy tells the user how to fix it, in whole
// sentences.
func invalidFieldProblem(name string, remedy lang.Text) fieldProblem {
	text := lang.Text{"không hợp lệ. %s", "is not valid. %s"}.With(remedy)
	for l := range text {
		text[l] = strings.TrimSuffix(text[l], ".")
	}
	return fieldProblem{name, text}
}

// hasErrorMessage reports whether p describes an error in a field of a rule
// file. It is false for the zero fieldProblem, which means that the field is
// valid.
func (p fieldProblem) hasErrorMessage() bool { return p.text != noProblem }

// parseJSONObject returns the fields of the JSON object in data, including any that
// are repeated.
func parseJSONObject(data []byte) (fields []field, p fieldProblem) {
	if problem := checkRuleFileSizeAndEncoding(data); problem != noProblem {
		return nil, fieldProblem{text: problem}
	}

	data = bytes.TrimPrefix(data, []byte(byteOrderMark))
	dec := json.NewDecoder(bytes.NewReader(data))
	unread := func() []byte { return bytes.TrimLeft(data[dec.InputOffset():], " \t\r\n") }
	line := func() int {
		rest := bytes.TrimLeft(unread(), ",: \t\r\n") // the decoder stops before the separator
		return 1 + bytes.Count(data[:len(data)-len(rest)], []byte("\n"))
	}

	if t, err := dec.Token(); err != nil || t != json.Delim('{') {
		return nil, fieldProblem{
			text: lang.Text{"phải bắt đầu bằng dấu {; %s", "must begin with {; %s"}.With(exampleRule),
		}
	}

	for dec.More() {
		t, err := dec.Token()
		name, ok := t.(string)
		var raw json.RawMessage
		if err != nil || !ok || dec.Decode(&raw) != nil {
			return nil, fieldProblem{name, syntaxErrorText.With(line(), exampleRule)}
		}
		fields = append(fields, field{name, decodeJSONValue(raw)})
	}

	if _, err := dec.Token(); err != nil {
		return nil, fieldProblem{text: syntaxErrorText.With(line(), exampleRule)}
	}
	if len(unread()) > 0 {
		return nil, fieldProblem{text: lang.Text{
			"có nội dung thừa ở dòng %d, sau dấu } cuối cùng. Hãy xóa phần đó",
			"has extra text on line %d, after the closing }. Delete that text",
		}.With(line())}
	}
	return fields, fieldProblem{}
}

var syntaxErrorText = lang.Text{
	"sai cú pháp ở dòng %d. Hãy kiểm tra dấu phẩy, dấu hai chấm và dấu ngoặc kép; %s",
	"has a syntax error on line %d. Check the commas, colons and quotes; %s",
}

// checkRuleFileSizeAndEncoding returns a problem if data is too large for a rule file, or is not
// UTF-8.
func checkRuleFileSizeAndEncoding(data []byte) (problem lang.Text) {
	switch {
	case len(data) > maxRuleBytes:
		return lang.Text{
			"lớn hơn 1 MiB. Hãy kiểm tra xem có đúng tệp không",
			"is larger than 1 MiB. Check that it is the right file",
		}
	case !utf8.Valid(data):
		return lang.Text{"không dùng bảng mã UTF-8. Hãy lưu lại tệp theo UTF-8", "is not UTF-8. Save the file as UTF-8"}
	}
	return noProblem
}

// decodeJSONValue returns the valid JSON value raw as a string, json.Number, bool or
// nil. It returns a list or an object undecoded, as a json.RawMessage.
func decodeJSONValue(raw json.RawMessage) any {
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.UseNumber()
	t, err := dec.Token()
	if _, nested := t.(json.Delim); nested || err != nil {
		return raw
	}
	return t
}

// applyFieldSetters passes each field to its setter, and returns the first problem.
// Unlike json.Unmarshal, it rejects repeated fields and names in the wrong case.
func applyFieldSetters(fields []field, setters map[string]setter) fieldProblem {
	for i, f := range fields {
		set := setters[f.name]
		switch {
		case set == nil:
			return fieldProblem{f.name, lang.Text{
				"không hợp lệ. Các mục hợp lệ là %s", "is not a known field. The fields are %s",
			}.With(strings.Join(slices.Sorted(maps.Keys(setters)), ", "))}
		case hasField(fields[:i], f.name):
			return fieldProblem{f.name, lang.Text{"được ghi hai lần. Hãy xóa bớt một", "appears twice. Remove one"}}
		}
		if problem := set(f.value); problem != noProblem {
			return fieldProblem{f.name, problem}
		}
	}
	return fieldProblem{}
}

// A setter validates and stores the value of one JSON field of a voting rule.
// It returns noProblem, or a message that says why the value is invalid.
type setter func(value any) (problem lang.Text)

// newJSONListReader returns a function that reads a JSON list from a voting
// rule file. The function passes each list item to setItem, and stops at the
// first invalid item.
func newJSONListReader(setItem setter) setter {
	return func(v any) lang.Text {
		raw, _ := v.(json.RawMessage)
		var items []json.RawMessage
		if json.Unmarshal(raw, &items) != nil {
			return lang.Text{"phải là danh sách trong dấu [ ]", "must be a list in square brackets"}
		}
		for i, item := range items {
			if problem := setItem(decodeJSONValue(item)); problem != noProblem {
				return lang.Text{"sai ở phần tử thứ %d: %s", "has an error in item %d: %s"}.With(i+1, problem)
			}
		}
		return noProblem
	}
}

// nestedObjectParser returns a function that reads a nested JSON object in a rule
// file. It passes each field to the setter with the same name, and stops at the
// first problem.
func nestedObjectParser(setters map[string]setter) setter {
	return func(v any) lang.Text {
		raw, _ := v.(json.RawMessage)
		fields, p := parseJSONObject(raw)
		if p.hasErrorMessage() {
			return lang.Text{"phải nằm trong dấu { }", "must be an object in curly brackets"}
		}
		if p := applyFieldSetters(fields, setters); p.hasErrorMessage() {
			return lang.Same("%q %s").With(p.field, p.text)
		}
		return noProblem
	}
}

// jsonStringSetterFor returns a function that stores a string value from a JSON
// rule file in *target. That function rejects any value that is not a string.
func jsonStringSetterFor[T ~string](target *T) setter {
	return stringSetter(func(s string) lang.Text {
		*target = T(s)
		return noProblem
	})
}

func stringSetter(set func(string) lang.Text) setter {
	return func(v any) lang.Text {
		s, ok := v.(string)
		if !ok {
			return lang.Text{"phải là chữ trong ngoặc kép", "must be text in quotes"}
		}
		return set(s)
	}
}

func boolSetter(to *bool) setter {
	return func(v any) lang.Text {
		b, ok := v.(bool)
		if !ok {
			return lang.Text{"phải là true hoặc false", "must be true or false"}
		}
		*to = b
		return noProblem
	}
}

// intSetter returns a function that passes a non-negative JSON integer from a
// rule file to set. It rejects other values.
func intSetter(set func(int)) setter {
	return func(v any) lang.Text {
		s, ok := v.(json.Number)
		if !ok {
			return lang.Text{"phải là số nguyên", "must be a whole number"}
		}
		n, err := strconv.Atoi(s.String())
		switch {
		case strings.HasPrefix(s.String(), "-"):
			return lang.Text{"không được âm", "must not be negative"}
		case errors.Is(err, strconv.ErrRange):
			return lang.Text{"quá lớn", "is too large"}
		case err != nil:
			return lang.Text{
				"phải là số nguyên, không có dấu chấm hay số mũ",
				"must be a whole number, without a decimal point or an exponent",
			}
		}
		set(n)
		return noProblem
	}
}

// fractionSetter returns a function that parses a JSON string from a rule file,
// such as "1/2", and stores the fraction in *dest.
func fractionSetter(dest *tally.Fraction) setter {
	return stringSetter(func(s string) lang.Text {
		f, err := tally.ParseFraction(s)
		if err != nil {
			return lang.Text{
				`phải là phân số như "1/2", lớn hơn 0 và không quá 1, hoặc "0/1", chứ không phải %q`,
				`must be "0/1" or a fraction above 0 and at most 1, such as "1/2", not %q`,
			}.With(s)
		}
		*dest = f
		return noProblem
	})
}
