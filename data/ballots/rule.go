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

// maxRule is how many bytes a rule may have; an honest one has some two hundred.
const maxRule = 1 << 20

// byteOrderMark is what some editors put before UTF-8.
const byteOrderMark = "\ufeff"

// ReadRule reads one JSON object: the title, the rule and the heads counted before. What it leaves out is as in
// tally.Default, except that marks is the quota. An unknown or repeated field, a value of another kind or out of
// bounds, and anything after the object are an ErrInput that names the file at path and the field; an error of rd is
// returned as it is.
func ReadRule(path string, rd io.Reader) (title string, r tally.Rule, h tally.Heads, err error) {
	data, err := io.ReadAll(io.LimitReader(rd, maxRule+1))
	if err != nil {
		return "", tally.Rule{}, tally.Heads{}, err
	}
	marks := -1 // not given
	r = tally.Default("")
	field, why := readObject(data, map[string]setter{
		"title":     text(func(s string) lang.Text { title = s; return fine }),
		"base":      text(func(s string) lang.Text { r.Base = tally.Base(s); return fine }),
		"threshold": fraction(&r.Threshold),
		"strict":    flag(&r.Strict),
		"quota":     number(func(n int) { r.Quota = n }),
		"marks":     number(func(n int) { marks = n }),
		"blank":     text(func(s string) lang.Text { r.Blank = tally.Blank(s); return fine }),
		"both":      text(func(s string) lang.Text { r.Both = tally.Both(s); return fine }),
		"members":   number(func(n int) { h.Members = &n }),
		"present":   number(func(n int) { h.Present = &n }),
		"voters":    number(func(n int) { h.Voters = &n }),
		"issued":    number(func(n int) { h.Issued = &n }),
	})
	if r.Marks = marks; marks < 0 {
		r.Marks = r.Quota
	}
	if wrong, ok := errors.AsType[*tally.RuleError](cmp.Or(r.Check(), h.Check(r))); ok && why == fine {
		if field, why = wrong.Field, RuleWords(wrong); field == "base" {
			why = lang.Join([]lang.Text{why, example}, "; ")
		}
	}
	if why != fine {
		return "", tally.Rule{}, tally.Heads{}, inRule(path, field, why)
	}
	return title, r, h, nil
}

// fine is said of what nothing is wrong with.
var fine lang.Text

// RuleWords say what the calculator finds wrong with a field of a rule.
func RuleWords(wrong *tally.RuleError) lang.Text { return lang.Text{ruleWords[wrong.Why], wrong.Why} }

// ruleWords are the calculator's words on a rule in Vietnamese.
var ruleWords = map[string]string{
	"must be given": "phải có",
	"must be members, present, voters, issued, returned, valid, marked or cast": "phải là members, present, voters, issued, returned, valid, marked hoặc cast",
	`must be "digits/digits", above 0 and at most 1, or "0/1"`:                  `phải là phân số như "1/2", lớn hơn 0 và không quá 1, hoặc "0/1"`,
	"cannot be met: nobody has more than all; set strict to false":              "không ai đạt được, vì không có gì nhiều hơn tất cả: đặt strict là false",
	"must not be negative":                "không được âm",
	"must be valid or invalid":            "phải là valid hoặc invalid",
	"must be paper or name":               "phải là paper hoặc name",
	"must be given, since it is the base": "phải có, vì là số để tính tỷ lệ",
}

// setter takes the value of a field, or says why it cannot be.
type setter func(value any) (why lang.Text)

// example is a rule that can be read.
var example = lang.Text{`viết như {"base": "valid", "quota": 1}`, `write it like {"base": "valid", "quota": 1}`}

// readObject hands every field of a JSON object to the function of its name, and says what is wrong with which of them,
// or with the file. encoding/json by itself would let repeated fields pass, and fields in another case.
func readObject(data []byte, fields map[string]setter) (field string, why lang.Text) {
	switch {
	case len(data) > maxRule:
		return "", lang.Text{"dài hơn 1 MiB", "is longer than 1 MiB"}
	case !utf8.Valid(data):
		return "", lang.Text{"không phải là UTF-8: lưu lại tệp theo UTF-8", "is not UTF-8: save the file as UTF-8"}
	}
	data = bytes.TrimPrefix(data, []byte(byteOrderMark))
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	notJSON := func() lang.Text {
		rest := bytes.TrimLeft(data[dec.InputOffset():], " \t\r\n")
		return lang.Text{
			"không đọc được ở dòng %d: kiểm tra dấu phẩy, dấu hai chấm và ngoặc kép ở đó; %s",
			"cannot be read on line %d: look at the commas, colons and quotes there; %s",
		}.With(
			1+bytes.Count(data[:len(data)-len(rest)], []byte("\n")), example)
	}
	if t, err := dec.Token(); err != nil || t != json.Delim('{') {
		return "", lang.Text{"phải bắt đầu bằng dấu {: %s", "must begin with {: %s"}.With(example)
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
			return field,
				lang.Text{"không có trong thể lệ: các mục là %s", "is not a field of a rule: they are %s"}.With(strings.Join(slices.Sorted(maps.Keys(fields)),
					", "))
		case given[field]:
			return field, lang.Text{"ghi hai lần: bỏ bớt một", "is given twice: leave one out"}
		}
		given[field] = true
		value, err := dec.Token()
		if err != nil {
			return field, notJSON()
		}
		if why := set(value); why != fine {
			return field, why
		}
	}
	if _, err := dec.Token(); err != nil {
		return "", notJSON()
	}
	if rest := bytes.TrimLeft(data[dec.InputOffset():], " \t\r\n"); len(rest) > 0 {
		return "",
			lang.Text{
				"còn chữ ở dòng %d sau dấu } đóng: xóa phần ấy", "goes on on line %d behind the closing }: delete that",
			}.With(1 + bytes.Count(data[:len(data)-len(rest)], []byte("\n")))
	}
	return "", fine
}

func text(set func(string) lang.Text) setter {
	return func(v any) lang.Text {
		s, ok := v.(string)
		if !ok {
			return lang.Text{"phải là chữ trong ngoặc kép", "must be text in quotes"}
		}
		return set(s)
	}
}

func flag(to *bool) setter {
	return func(v any) lang.Text {
		b, ok := v.(bool)
		if !ok {
			return lang.Text{"phải là true hoặc false", "must be true or false"}
		}
		*to = b
		return fine
	}
}

func number(set func(int)) setter {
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
				"must be a whole number, written without point or exponent",
			}
		}
		set(n)
		return fine
	}
}

// fraction reads a threshold.
func fraction(to *tally.Fraction) setter {
	return text(func(s string) lang.Text {
		f, err := tally.ParseFraction(s)
		if err != nil {
			return lang.Text{
				`phải là phân số như "1/2", lớn hơn 0 và không quá 1, hoặc "0/1", chứ không phải %q`,
				`must be a fraction like "1/2", above 0 and at most 1, or "0/1", and not %q`,
			}.With(s)
		}
		*to = f
		return fine
	})
}
