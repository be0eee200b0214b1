package ballots

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// maxRuleBytes is the size limit for a rule file. A typical one has about 200
// bytes.
const maxRuleBytes = 1 << 20

// byteOrderMark is written at the start of UTF-8 files by some editors.
const byteOrderMark = "\ufeff"

// ReadRule reads a JSON object with the title, rule and head counts of a vote.
// Omitted fields are as in [tally.Default], except that "marks" defaults to the
// quota.
//
// An unknown or repeated field, an invalid value, or data after the object
// yields an error that wraps ErrInput and names path and the field. An error
// from rd is returned unchanged.
func ReadRule(path string, rd io.Reader) (title string, r tally.Rule, h tally.Heads, err error) {
	data, err := io.ReadAll(io.LimitReader(rd, maxRuleBytes+1))
	if err != nil {
		return "", tally.Rule{}, tally.Heads{}, err
	}
	marks := -1 // not given
	r = tally.Default("")
	field, problem := decodeFields(data, map[string]setter{
		"title":     stringSetter(func(s string) lang.Text { title = s; return noProblem }),
		"base":      stringSetter(func(s string) lang.Text { r.Base = tally.Base(s); return noProblem }),
		"threshold": fractionSetter(&r.Threshold),
		"strict":    boolSetter(&r.Strict),
		"quota":     intSetter(func(n int) { r.Quota = n }),
		"marks":     intSetter(func(n int) { marks = n }),
		"blank":     stringSetter(func(s string) lang.Text { r.Blank = tally.Blank(s); return noProblem }),
		"both":      stringSetter(func(s string) lang.Text { r.Both = tally.Both(s); return noProblem }),
		"members":   intSetter(func(n int) { h.Members = &n }),
		"present":   intSetter(func(n int) { h.Present = &n }),
		"voters":    intSetter(func(n int) { h.Voters = &n }),
		"issued":    intSetter(func(n int) { h.Issued = &n }),
	})
	r.Marks = marks
	if marks < 0 {
		r.Marks = r.Quota
	}
	if ruleErr, ok := errors.AsType[*tally.RuleError](cmp.Or(r.Check(), h.Check(r))); ok && problem == noProblem {
		field, problem = ruleErr.Field, RuleWords(ruleErr)
		if field == "base" {
			problem = lang.Join([]lang.Text{problem, exampleRule}, "; ")
		}
	}
	if problem != noProblem {
		return "", tally.Rule{}, tally.Heads{}, ruleError(path, field, problem)
	}
	return title, r, h, nil
}

// noProblem is the empty message, which indicates success.
var noProblem lang.Text

// RuleWords returns the explanation of an invalid voting rule, err.Why, in
// Vietnamese and English.
func RuleWords(err *tally.RuleError) lang.Text {
	return lang.Text{vietnameseRuleErrors[err.Why], err.Why}
}

// vietnameseRuleErrors translates the values of tally.RuleError.Why.
var vietnameseRuleErrors = map[string]string{
	"must be given": "phải có",
	"must be members, present, voters, issued, returned, valid, marked or cast": "phải là members, present, voters, issued, returned, valid, marked hoặc cast",
	`must be "digits/digits", above 0 and at most 1, or "0/1"`:                  `phải là phân số như "1/2", lớn hơn 0 và không quá 1, hoặc "0/1"`,
	"cannot be met: nobody has more than all; set strict to false":              "không ai đạt được, vì không có gì nhiều hơn tất cả: đặt strict là false",
	"must be from 1 to 1000 for cumulative voting":                              "phải từ 1 đến 1000 khi bầu dồn phiếu",
	"must not be negative":                "không được âm",
	"must be valid or invalid":            "phải là valid hoặc invalid",
	"must be paper or name":               "phải là paper hoặc name",
	"must be given, since it is the base": "phải có, vì là số để tính tỷ lệ",
}

// A setter validates and stores the value of one JSON field of a voting rule.
// It returns noProblem, or a message that says why the value is invalid.
type setter func(value any) (problem lang.Text)

// exampleRule is a hint that shows a valid rule.
var exampleRule = lang.Text{
	`ví dụ một thể lệ đúng: {"base": "valid", "quota": 1}`, `a valid rule is {"base": "valid", "quota": 1}`,
}

// decodeFields passes each field of the JSON object in data to its setter. It
// returns the first problem and its field, which is "" if the problem concerns
// the whole file. Unlike json.Unmarshal, it rejects repeated fields and field
// names in the wrong case.
func decodeFields(data []byte, fields map[string]setter) (field string, problem lang.Text) {
	switch {
	case len(data) > maxRuleBytes:
		return "", lang.Text{
			"lớn hơn 1 MiB. Hãy kiểm tra xem có đúng tệp không",
			"is larger than 1 MiB. Check that it is the right file",
		}
	case !utf8.Valid(data):
		return "", lang.Text{
			"không dùng bảng mã UTF-8. Hãy lưu lại tệp theo UTF-8", "is not UTF-8. Save the file as UTF-8",
		}
	}
	data = bytes.TrimPrefix(data, []byte(byteOrderMark))
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	notJSON := func() lang.Text {
		rest := bytes.TrimLeft(data[dec.InputOffset():], " \t\r\n")
		return lang.Text{
			"sai cú pháp ở dòng %d. Hãy kiểm tra dấu phẩy, dấu hai chấm và dấu ngoặc kép; %s",
			"has a syntax error on line %d. Check the commas, colons and quotes; %s",
		}.With(1+bytes.Count(data[:len(data)-len(rest)], []byte("\n")), exampleRule)
	}
	if t, err := dec.Token(); err != nil || t != json.Delim('{') {
		return "", lang.Text{"phải bắt đầu bằng dấu {; %s", "must begin with {; %s"}.With(exampleRule)
	}
	given := map[string]bool{}
	for dec.More() {
		t, err := dec.Token()
		field, ok := t.(string)
		if err != nil || !ok {
			return "", notJSON()
		}
		set := fields[field]
		switch {
		case set == nil:
			return field, lang.Text{
				"không hợp lệ. Các mục hợp lệ là %s", "is not a known field. The fields are %s",
			}.With(strings.Join(slices.Sorted(maps.Keys(fields)), ", "))
		case given[field]:
			return field, lang.Text{"được ghi hai lần. Hãy xóa bớt một", "appears twice. Remove one"}
		}
		given[field] = true
		value, err := dec.Token()
		if err != nil {
			return field, notJSON()
		}
		if problem := set(value); problem != noProblem {
			return field, problem
		}
	}
	if _, err := dec.Token(); err != nil {
		return "", notJSON()
	}
	if rest := bytes.TrimLeft(data[dec.InputOffset():], " \t\r\n"); len(rest) > 0 {
		return "", lang.Text{
			"có nội dung thừa ở dòng %d, sau dấu } cuối cùng. Hãy xóa phần đó",
			"has extra text on line %d, after the closing }. Delete that text",
		}.With(1 + bytes.Count(data[:len(data)-len(rest)], []byte("\n")))
	}
	return "", noProblem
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

// intSetter returns a setter that accepts a non-negative integer.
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

// fractionSetter returns a setter that parses a string such as "1/2" into *to.
func fractionSetter(to *tally.Fraction) setter {
	return stringSetter(func(s string) lang.Text {
		f, err := tally.ParseFraction(s)
		if err != nil {
			return lang.Text{
				`phải là phân số như "1/2", lớn hơn 0 và không quá 1, hoặc "0/1", chứ không phải %q`,
				`must be "0/1" or a fraction above 0 and at most 1, such as "1/2", not %q`,
			}.With(s)
		}
		*to = f
		return noProblem
	})
}
