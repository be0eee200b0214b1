package prose

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lazy"
)

// A termReplacer replaces words in one pass. The first of its terms that matches at a place wins.
type termReplacer []meeting.Term

// newTermReplacer returns a replacer for every form of the given terms, longest first.
func newTermReplacer(terms ...meeting.Term) (r termReplacer) {
	for _, t := range terms {
		r = append(r, formsOf(t)...)

		// If "đơn vị" and "thành viên" both become "ủy viên", so does "đơn vị thành viên".
		for _, other := range terms {
			if other.New == t.New && other.Old != t.Old {
				r = append(r, meeting.Term{Old: t.Old + " " + other.Old, New: t.New})
			}
		}
	}
	slices.SortStableFunc(r, func(a, b meeting.Term) int { return cmp.Compare(len(b.Old), len(a.Old)) })
	return r
}

// formsOf returns t, and the further terms that keep its new words from being doubled.
func formsOf(t meeting.Term) []meeting.Term {
	forms := []meeting.Term{t}

	// With "đơn vị" → "cơ quan, đơn vị", a place that has the new words stays as it is.
	if len(t.New) > len(t.Old) && strings.Contains(strings.ToLower(t.New), strings.ToLower(t.Old)) {
		forms = append(forms, meeting.Term{Old: t.New, New: t.New})
	}

	// With "đơn vị" → "thành viên", "đơn vị thành viên" needs the new words only once.
	for _, pair := range [][2]string{{t.Old, t.New}, {t.New, t.Old}} {
		for _, both := range []string{" " + pair[1], ", " + pair[1], " (" + pair[1] + ")"} {
			forms = append(forms, meeting.Term{Old: pair[0] + both, New: t.New})
		}
	}
	return forms
}

// formsAfterNumbers returns a term such as "member(s)" → "club(s)" for each of terms that
// replaces a plural. A new plural without a singular, such as "staff", serves for every number.
//
// Formatting can only add an s, so plurals then turns a word such as "societys" into "societies".
func formsAfterNumbers(terms []meeting.Term) (forms []meeting.Term, plurals termReplacer) {
	for _, t := range terms {
		old, isPlural := strings.CutSuffix(t.Old, "s")
		if !isPlural {
			continue
		}

		form := meeting.Term{Old: old + "(s)", New: t.New}
		if singular := singularOf(t.New, terms); singular != t.New {
			form.New = singular + "(s)"
			if singular+"s" != t.New {
				plurals = append(plurals, meeting.Term{Old: singular + "s", New: t.New})
			}
		}
		forms = append(forms, form)
	}
	return forms, plurals
}

// pluralEndings pairs the endings of English plurals with those of their singulars. The first match counts.
var pluralEndings = []struct{ plural, singular string }{
	{"ies", "y"}, {"ches", "ch"}, {"shes", "sh"}, {"sses", "ss"}, {"xes", "x"}, {"ss", "ss"}, {plural: "s"},
}

// singularOf returns the singular of an English plural, or plural itself if it has no usual ending.
// It prefers a singular that one of terms has, such as "Brownie".
func singularOf(plural string, terms []meeting.Term) string {
	if i := slices.IndexFunc(terms, func(t meeting.Term) bool { return t.New+"s" == plural }); i >= 0 {
		return terms[i].New
	}

	for _, ending := range pluralEndings {
		if stem, found := strings.CutSuffix(plural, ending.plural); found {
			return stem + ending.singular
		}
	}
	return plural
}

// literalPattern matches the parts of a template that no term changes: placeholders, and
// quotations, which may hold the secretary's words.
var literalPattern = lazy.Regexp(`\{[^}]*\}|“[^”]*”`)

// apply replaces the old words of each term wherever template has them as whole words, in any case.
func (r termReplacer) apply(template string) string {
	if len(r) == 0 {
		return template
	}

	var out strings.Builder
	literals, copied := literalPattern().FindAllStringIndex(template, -1), 0
	for at := range template {
		isInLiteral := func(l []int) bool { return l[0] <= at && at < l[1] }
		if at < copied || slices.ContainsFunc(literals, isInLiteral) {
			continue
		}

		i := slices.IndexFunc(r, func(t meeting.Term) bool { return hasWordsAt(template, at, t.Old) })
		if i >= 0 {
			end := at + len(r[i].Old)
			out.WriteString(template[copied:at] + inCaseOf(template[at:end], r[i]))
			copied = end
		}
	}
	return out.String() + template[copied:]
}

// hasWordsAt reports whether template has words, whole and in any case, at the given byte.
func hasWordsAt(template string, at int, words string) bool {
	end := at + len(words)
	if end > len(template) || !strings.EqualFold(template[at:end], words) {
		return false
	}

	before, _ := utf8.DecodeLastRuneInString(template[:at])
	after, _ := utf8.DecodeRuneInString(template[end:])
	return !unicode.IsLetter(before) && !unicode.IsLetter(after) && before != '%'
}

// inCaseOf returns t.New with the capitals of matched, which is t.Old in any case.
func inCaseOf(matched string, t meeting.Term) string {
	isUpper := func(s string) bool { return s == strings.ToUpper(s) }
	words := t.New
	if isUpper(t.Old) && isUpper(words) { // the secretary copied a heading
		words = strings.ToLower(words)
	}
	switch {
	case t.Old == t.New:
		return matched
	case matched == t.Old:
		return t.New
	case isUpper(matched):
		return strings.ToUpper(words)
	case matched == UpperFirst(matched):
		return UpperFirst(words)
	case t.Old == UpperFirst(t.Old):
		return LowerFirst(words)
	}
	return words
}
