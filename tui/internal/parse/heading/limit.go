package heading

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/name"
)

// limitPhrases suggest that only some nominees can win. They keep their accents, because "mới" is not "mỗi".
var limitPhrases = []string{
	"nhất", "nhì", "đầu bảng", "dẫn đầu", "đứng đầu", "tối đa", "không quá", "không vượt", "chỉ tiêu", "số lượng",
	"suất", "mỗi", "một nửa", "năm cá nhân", "năm tập thể", "năm đơn vị", "năm người", // "năm" alone is the year
	"best", "top", "most", "highest", "first", "winner", "of the year", "up to", "maximum", "each",
}

// harmlessPhrases contain one of the limitPhrases or a number, but set no limit.
var harmlessPhrases = strings.NewReplacer("ít nhất", "≥", "nhất trí", "", "thống nhất", "", "hạng nhất", "",
	"hạng nhì", "", "hạng ba", "", "đột xuất", "", "năng suất", "", "at least", "≥")

// numberWords keep their accents, because "Hải Phòng" and "bà" have no number.
var numberWords = strings.Fields("một hai ba bốn sáu bảy tám chín mười " +
	"one two three four five six seven eight nine ten")

// negations holds the words that turn a following "more than" into a ceiling.
const negations wordSet = "no never nhieu cao"

// SuggestsLimit reports whether an award may have a limit on its winners, because of anything in
// its heading or in the texts around that heading. A number counts only in the heading itself.
func SuggestsLimit(heading string, around ...string) bool {
	return hasSmallNumber(heading) || slices.ContainsFunc(append([]string{heading}, around...), func(s string) bool {
		return hasCeiling(s) || hasLimitPhrase(s)
	})
}

func withoutHarmlessPhrases(s string) string { return harmlessPhrases.Replace(name.Fold(s)) }

func hasLimitPhrase(s string) bool {
	return name.HasPhrase(name.Letters, withoutHarmlessPhrases(s), limitPhrases...)
}

// hasSmallNumber reports whether s has a number that may be a quota, as in "(chọn 2 trong 5)".
func hasSmallNumber(s string) bool {
	return slices.ContainsFunc(strings.Fields(withoutHarmlessPhrases(s)), func(word string) bool {
		first, _, _ := strings.Cut(strings.Trim(word, "()[],.:;"), "-") // "3-5 người"
		n, err := strconv.Atoi(first)
		return (err == nil && n < 100) || slices.Contains(numberWords, word) || slices.Contains(numberWords, first)
	})
}

// hasCeiling reports whether s has a percentage or fraction that may be the most that can win, as in
// "(20%)" and "(tỷ lệ 1/3)". A share of the votes, a date, and a minimum such as "trên 90%" are none.
func hasCeiling(s string) bool {
	for _, clause := range clausesOf(s) {
		for _, st := range statementsIn(clause) {
			isNegated := st.has("not khong") || negations.has(st.before) // "not more than", "không nhiều hơn"
			isMinimum := (st.has(floorWords) || st.has(needWords)) && !isNegated
			isOfVotes := st.has(assentWords) || (st.highestShare().Threshold.Num > 0 && st.evidence() == OfVotes)
			if slices.ContainsFunc(st.words, isPartOfWhole) && !isMinimum && !isOfVotes && !st.isDate() {
				return true
			}
		}
	}
	return false
}

// isPartOfWhole reports whether word is a percentage, or a fraction such as "1/3" or "03/12".
func isPartOfWhole(word string) bool {
	above, below, _ := strings.Cut(word, "/")
	part, partErr := strconv.Atoi(above)
	whole, wholeErr := strconv.Atoi(below)
	isFraction := partErr == nil && wholeErr == nil && part < whole
	return strings.Contains(word, "%") || (isFraction && len(below) <= 3) // "01/2024" numbers a document
}
