package roster

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// This file recognises scores by their cells, whatever their heading.

var (
	outOfPattern = lazy.Regexp(`(?i)^(.*?\d.*?) *(?:/|out of|trên) *(\d[\d.,]*) *(?:` + pointsWords + `)?\.?$`)
	// annotatedScorePattern matches a number with a remark, such as "95 (good)", "95 - A" or "95*".
	annotatedScorePattern = lazy.Regexp(`^\d{1,3}(?:[.,]\d+)?(?:/\d+)?(?: *\(.*\)| +[-–] +\pL.*|\*)$`)

	// These patterns match headings converted by name.Search.
	assessmentHeadingPattern = lazy.Regexp(
		`\b(?:diem|xep loai|danh gia|ket qua|noi dung|nhan xet|trach nhiem|(?:score|mark|point|result|rating|grade)s?)\b`)
	notesHeadingPattern         = lazy.Regexp(`^(?:ghi chu|notes?|remarks)$`)
	notAssessmentHeadingPattern = lazy.Regexp(`\b(?:toi da|thang diem|diem danh|(?:dia|thoi) diem|max|maximum)\b`)
)

// ParseScore parses a score as people write it: "97,5", "97.5 points" or "95/100". outOf is
// the maximum that text states, or 0. The errors are those of [meeting.ParsePoints].
func ParseScore(text string) (points, outOf meeting.Points, err error) {
	text, outOf = cutMaximum(text)
	points, err = meeting.ParsePoints(cmp.Or(trimPointsSuffix(text), text))
	return points, outOf, err
}

// cutMaximum splits a mark such as "95/100". It returns any other text unchanged, with 0.
func cutMaximum(text string) (score string, outOf meeting.Points) {
	if !strings.ContainsAny(text, "/ ") { // spares the pattern
		return text, 0
	}
	if match := outOfPattern().FindStringSubmatch(text); match != nil {
		// A greater number is the year of a date.
		outOf, err := meeting.ParsePoints(withoutGroupSign(match[2]))
		if err == nil && outOf > 0 && outOf <= maxPlausibleScore {
			return match[1], outOf
		}
	}
	return text, 0
}

// usualMaximum returns the maximum that the marks in a column state most often, and how
// many of them state it. Both are 0 if none does.
func usualMaximum(lines []Line, at int) (usual meeting.Points, n int) {
	counts := map[meeting.Points]int{}
	for _, l := range lines {
		if _, outOf := cutMaximum(l.cell(at)); outOf > 0 {
			counts[outOf]++
			if counts[outOf] > n {
				usual, n = outOf, counts[outOf]
			}
		}
	}
	return usual, n
}

// hasEvidentMarks reports whether c holds marks, even if its heading usually means something
// else. Either most cells are out of one round maximum, or the heading speaks of an
// assessment and the cells have figures that are too high for ranks or grades.
func (c Column) hasEvidentMarks(lines []Line) bool {
	const round = 10_00 // a mark out of 10 could be a day in October
	if outOf, n := usualMaximum(lines, c.At); 2*n > len(lines) && outOf > round && outOf%round == 0 {
		return true
	}
	const maxGrade = 5
	heading := name.Search(c.Title)
	if !assessmentHeadingPattern().MatchString(heading) || notAssessmentHeadingPattern().MatchString(heading) {
		return false
	}
	marks := slices.DeleteFunc(slices.Clone(lines), func(l Line) bool {
		figure, _, _ := strings.Cut(l.cell(c.At), " ")
		p, _, err := parsePoints(strings.TrimSuffix(figure, "%"), true)
		return err != nil || (p%1_00 == 0 && int(p/1_00) <= max(len(lines), maxGrade))
	})
	filled, _ := countScoreLikeCells(lines, c.At)
	return len(marks) > 0 && 2*len(marks) >= filled
}
