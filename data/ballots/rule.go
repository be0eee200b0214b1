package ballots

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// maxRuleBytes is the size limit for a rule file. A typical one has about 200
// bytes.
const maxRuleBytes = 1 << 20

// ReadRule reads a JSON object with the title, rule and head counts of a vote.
// Omitted fields are as in [tally.Default], except that "marks" defaults to the
// quota on an ordinary ballot. The field "system" selects another type of ballot
// paper, which has further fields. A rule with "levels" is graded.
//
// An unknown or repeated field, an invalid value, or data after the object
// yields an error that wraps ErrInput and names path and the field. An error
// from rd is returned unchanged.
func ReadRule(path string, rd io.Reader) (title string, r tally.Rule, h tally.Heads, err error) {
	data, err := io.ReadAll(io.LimitReader(rd, maxRuleBytes+1))
	if err != nil {
		return "", tally.Rule{}, tally.Heads{}, err
	}
	f := ruleFile{rule: tally.Default("")}
	if p := f.read(data); p.hasErrorMessage() {
		return "", tally.Rule{}, tally.Heads{}, ruleError(path, p.field, p.text)
	}
	return f.title, f.rule, f.heads, nil
}

// ruleFile is a rule file that is being read.
type ruleFile struct {
	vote
	system  string            // the value of the field "system"; empty if there is none
	fields  []field           // in the order of the file
	setters map[string]setter // by field name
}

// has reports whether the file has the named field.
func (f *ruleFile) has(name string) bool { return hasField(f.fields, name) }

// read sets f.vote from the JSON object in data, and returns the first problem.
func (f *ruleFile) read(data []byte) fieldProblem {
	fields, p := parseJSONObject(data)
	if p.hasErrorMessage() {
		return p
	}
	f.fields = fields
	s, p := f.selectSystem()
	if p.hasErrorMessage() {
		return p
	}
	f.rule.Paper, f.setters = s.paper, f.commonSetters()
	f.registerWeightedVoteFields()
	finish := s.prepareRule(f)
	if p := applyFieldSetters(f.fields, f.setters); p.hasErrorMessage() {
		return p
	}
	if p := f.checkWeightedVoteSettings(s); p.hasErrorMessage() {
		return p
	}
	if p := finish(); p.hasErrorMessage() {
		return p
	}
	return f.check()
}

// selectSystem sets f.system and returns the system that the file selects.
func (f *ruleFile) selectSystem() (*system, fieldProblem) {
	i := slices.IndexFunc(f.fields, func(fd field) bool { return fd.name == "system" })
	if i < 0 {
		byKey := findCountingSystem(func(s *system) bool { return s.key != "" && f.has(s.key) })
		return cmp.Or(byKey, systems[0]), fieldProblem{}
	}
	f.system, _ = f.fields[i].value.(string)
	if s := findCountingSystem(func(s *system) bool { return slices.Contains(s.names, f.system) }); s != nil {
		return s, fieldProblem{}
	}
	return nil, fieldProblem{"system", lang.Text{
		"phải là một trong các giá trị %s. Hãy bỏ mục này nếu phiếu chỉ có đồng ý và không đồng ý",
		"must be one of %s. Remove it for an ordinary ballot",
	}.With(strings.Join(votingSystemNames(), ", "))}
}

// commonSetters returns the setters for the fields that all systems have.
func (f *ruleFile) commonSetters() map[string]setter {
	r, h := &f.rule, &f.heads
	return map[string]setter{
		"title":     jsonStringSetterFor(&f.title),
		"system":    jsonStringSetterFor(&f.system),
		"base":      jsonStringSetterFor(&r.Base),
		"threshold": fractionSetter(&r.Threshold),
		"strict":    boolSetter(&r.Strict),
		"quota":     intSetter(func(n int) { r.Quota = n }),
		"marks":     intSetter(func(n int) { r.Marks = n }),
		"blank":     jsonStringSetterFor(&r.Blank),
		"both":      jsonStringSetterFor(&r.Both),
		"members":   intSetter(func(n int) { h.Members = &n }),
		"present":   intSetter(func(n int) { h.Present = &n }),
		"voters":    intSetter(func(n int) { h.Voters = &n }),
		"issued":    intSetter(func(n int) { h.Issued = &n }),
	}
}

// check returns the first problem that package tally finds in the rule or the
// head counts.
func (f *ruleFile) check() fieldProblem {
	err, ok := errors.AsType[*tally.RuleError](cmp.Or(f.rule.Check(), f.heads.Check(f.rule)))
	switch {
	case !ok:
		return fieldProblem{}
	case err.Field == "base":
		return fieldProblem{err.Field, lang.Join([]lang.Text{RuleWords(err), exampleRule}, "; ")}
	}
	return fieldProblem{err.Field, RuleWords(err)}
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

// exampleRule is a hint that shows a valid rule.
var exampleRule = lang.Text{
	`ví dụ một thể lệ đúng: {"base": "valid", "quota": 1}`, `a valid rule is {"base": "valid", "quota": 1}`,
}
