package paper

import (
	"regexp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// edit is what an amendment does to a text at one place: some words go, others come, behind one that stays.
type edit struct{ behind, was, is string }

// Difference words an amendment by the texts before and after it: “to replace “two” with “three” and “2” with “3””. Where it
// leaves little of a text, it gives the new one. It is empty where nothing changes.
func Difference(l lang.Lang, was, is string) string {
	old, now := phrases(l, was), phrases(l, is)
	if slices.Equal(old, now) {
		return ""
	}
	const most, long = 3, 1000 // places, phrases
	var all []edit
	kept := 0
	if max(len(old), len(now)) <= long {
		all, kept = edits(old, now)
	}
	if len(all) > most || 2*kept < len(old) {
		return lang.Text{"thay toàn bộ bằng “%s”", "to replace the text with “%s”"}.In(l, strings.Join(now, " "))
	}
	var said []string
	for i, c := range all {
		replaces := lang.Text{"thay “%s” bằng “%s”", "replace “%s” with “%s”"}
		if i > 0 && all[i-1].was != "" && all[i-1].is != "" { // the verb has been said
			replaces = lang.Text{"“%s” bằng “%s”", "“%s” with “%s”"}
		}
		switch {
		case c.is == "":
			said = append(said, lang.Text{"bỏ “%s”", "delete “%s”"}.In(l, c.was))
		case c.was != "":
			said = append(said, replaces.In(l, c.was, c.is))
		case c.behind == "":
			said = append(said, lang.Text{"thêm “%s” vào đầu", "begin with “%s”"}.In(l, c.is))
		default:
			said = append(said, lang.Text{"thêm “%s” sau “%s”", "insert “%s” after “%s”"}.In(l, c.is, c.behind))
		}
	}
	last := len(said) - 1
	words := strings.Join(said[:last], ", ")
	if last > 0 {
		words += lang.Text{" và ", " and "}.In(l)
	}
	return lang.Text{"%s", "to %s"}.In(l, words+said[last])
}

// phrases cuts a text where an amendment may be quoted from: never within “May 14”, “Ann Lee” or “Chi cục Kiểm lâm”. In Vietnamese, where a
// word is several syllables, that is at a small word between two phrases, at a mark, and before a number.
func phrases(l lang.Lang, text string) []string {
	var all []string
	before := ""
	for i, word := range strings.Fields(clause(name.Clean(text))) {
		named := i > 1 && proper.MatchString(before+" "+word)
		worded := i > 0 && l == lang.Vietnamese && !between.MatchString(before) && !between.MatchString(word) && !figure.MatchString(word)
		if (named || worded) && !punctuated.MatchString(before) {
			all[len(all)-1] += " " + word
		} else {
			all = append(all, word)
		}
		before = word
	}
	return all
}

// What tells where a phrase ends.
var (
	proper     = regexp.MustCompile(`^(?:\p{Lu}\S* [\p{Lu}\d]|\d\S* \p{Lu})`)
	figure     = regexp.MustCompile(`^\d`)
	punctuated = regexp.MustCompile(`[.,;:!?)”]$`)
	between    = regexp.MustCompile(`^(?i:cho|của|và|hoặc|với|tại|ở|vào|trong|trước|sau|đến|về|để|do|theo|gồm|là|thành|tặng|không|được)$`)
)

// edits compares two texts phrase by phrase, by the longest sequence of those that stay, and says how many they are.
func edits(old, now []string) (all []edit, kept int) {
	longest := make([][]int, len(old)+1) // sequence in what is left of both texts
	longest[len(old)] = make([]int, len(now)+1)
	for i := range slices.Backward(old) {
		longest[i] = make([]int, len(now)+1)
		for j := range slices.Backward(now) {
			longest[i][j] = max(longest[i+1][j], longest[i][j+1])
			if old[i] == now[j] {
				longest[i][j] = longest[i+1][j+1] + 1
			}
		}
	}
	behind := ""
	for i, j := 0, 0; i < len(old) || j < len(now); i, j = i+1, j+1 {
		from, to := i, j
		for (i < len(old) || j < len(now)) && (i == len(old) || j == len(now) || old[i] != now[j]) {
			if j == len(now) || i < len(old) && longest[i+1][j] >= longest[i][j+1] {
				i++
			} else {
				j++
			}
		}
		if from < i || to < j {
			all = append(all, edit{behind, clause(strings.Join(old[from:i], " ")), clause(strings.Join(now[to:j], " "))})
		}
		if i < len(old) {
			behind = clause(old[i])
		}
	}
	return all, longest[0][0]
}
