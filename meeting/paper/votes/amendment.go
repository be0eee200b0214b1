package votes

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// textEdit is one change that an amendment makes to a motion. It holds the
// words removed, the words inserted, and the unchanged phrase before them. Any
// of them may be empty.
type textEdit struct{ anchor, removed, inserted string }

// Difference describes how an amendment changes the text of a motion, in words
// such as: to replace “two” with “three” and “2” with “3”. If little of the
// text survives, it quotes the whole new text. It returns "" if nothing
// changes.
func Difference(l lang.Lang, before, after string) string {
	oldPhrases, newPhrases := splitQuotablePhrases(l, before), splitQuotablePhrases(l, after)
	if slices.Equal(oldPhrases, newPhrases) {
		return ""
	}

	const maxEdits, maxPhrases = 3, 1000
	var edits []textEdit
	kept := 0
	if max(len(oldPhrases), len(newPhrases)) <= maxPhrases {
		edits, kept = diffPhrases(oldPhrases, newPhrases)
	}
	if len(edits) > maxEdits || 2*kept < len(oldPhrases) {
		return lang.Text{"thay toàn bộ bằng “%s”", "to replace the text with “%s”"}.In(l, strings.Join(newPhrases, " "))
	}

	var clauses []string
	for i, c := range edits {
		replaces := lang.Text{"thay “%s” bằng “%s”", "replace “%s” with “%s”"}
		if i > 0 && edits[i-1].removed != "" && edits[i-1].inserted != "" { // do not repeat the verb
			replaces = lang.Text{"“%s” bằng “%s”", "“%s” with “%s”"}
		}
		switch {
		case c.inserted == "":
			clauses = append(clauses, lang.Text{"bỏ “%s”", "delete “%s”"}.In(l, c.removed))
		case c.removed != "":
			clauses = append(clauses, replaces.In(l, c.removed, c.inserted))
		case c.anchor == "":
			clauses = append(clauses, lang.Text{"thêm “%s” vào đầu", "begin with “%s”"}.In(l, c.inserted))
		default:
			clauses = append(clauses,
				lang.Text{"thêm “%s” sau “%s”", "insert “%s” after “%s”"}.In(l, c.inserted, c.anchor))
		}
	}
	return lang.Text{"%s", "to %s"}.In(l, prose.JoinWithAnd(l, clauses))
}

// splitQuotablePhrases splits text into the smallest pieces that an amendment
// may quote. It never splits a name or date, such as “May 14”, “Ann Lee” or
// “Chi cục Kiểm lâm”. A Vietnamese word has several syllables, so Vietnamese is
// split only at linking words, after punctuation and before numbers.
func splitQuotablePhrases(l lang.Lang, text string) []string {
	var phrases []string
	previous := ""
	for i, word := range strings.Fields(prose.AsClause(name.Normalize(text))) {
		continuesName := i > 1 && nameOrDatePattern().MatchString(previous+" "+word)
		besideLink := linkingWordPattern().MatchString(previous) || linkingWordPattern().MatchString(word)
		atBoundary := besideLink || leadingDigitPattern().MatchString(word)
		continuesWord := i > 0 && l == lang.Vietnamese && !atBoundary
		if (continuesName || continuesWord) && !trailingPunctuationPattern().MatchString(previous) {
			phrases[len(phrases)-1] += " " + word
		} else {
			phrases = append(phrases, word)
		}
		previous = word
	}
	return phrases
}

// Patterns that find the boundaries of quotable phrases.
var (
	nameOrDatePattern          = lazy.Regexp(`^(?:\p{Lu}\S* [\p{Lu}\d]|\d\S* \p{Lu})`)
	leadingDigitPattern        = lazy.Regexp(`^\d`)
	trailingPunctuationPattern = lazy.Regexp(`[.,;:!?)”]$`)
	linkingWordPattern         = lazy.Regexp(
		`^(?i:cho|của|và|hoặc|với|tại|ở|vào|trong|trước|sau|đến|về|để|do|theo|gồm|là|thành|tặng|không|được)$`)
)

// diffPhrases compares two sequences of phrases by their longest common
// subsequence. It returns the edits that turn the first into the second, and
// the number of unchanged phrases.
func diffPhrases(before, after []string) (edits []textEdit, kept int) {
	// longest[i][j] is the length of that subsequence for before[i:] and
	// after[j:].
	longest := make([][]int, len(before)+1)
	longest[len(before)] = make([]int, len(after)+1)
	for i := range slices.Backward(before) {
		longest[i] = make([]int, len(after)+1)
		for j := range slices.Backward(after) {
			longest[i][j] = max(longest[i+1][j], longest[i][j+1])
			if before[i] == after[j] {
				longest[i][j] = longest[i+1][j+1] + 1
			}
		}
	}

	anchor := ""
	for i, j := 0, 0; i < len(before) || j < len(after); i, j = i+1, j+1 {
		from, to := i, j
		for i < len(before) || j < len(after) {
			bothRemain := i < len(before) && j < len(after)
			if bothRemain && before[i] == after[j] {
				break
			}
			removalIsBest := bothRemain && longest[i+1][j] >= longest[i][j+1]
			if j == len(after) || removalIsBest {
				i++
			} else {
				j++
			}
		}

		if from < i || to < j {
			edits = append(edits,
				textEdit{
					anchor, prose.AsClause(strings.Join(before[from:i], " ")),
					prose.AsClause(strings.Join(after[to:j], " ")),
				})
		}
		if i < len(before) {
			anchor = prose.AsClause(before[i])
		}
	}
	return edits, longest[0][0]
}
