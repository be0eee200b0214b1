package votes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// This file has the result of a Vietnamese motion that starts with a verb of deciding, such as
// "Thống nhất kế hoạch". The program's own verb would double it.

// agreeingVerbs holds the verbs that double "nhất trí", and decidingVerbs those that double "thông qua".
var (
	agreeingVerbs = []string{"thống nhất", "nhất trí", "đồng ý", "tán thành"}
	decidingVerbs = append([]string{"thông qua", "phê duyệt", "chấp thuận", "ghi nhận"}, agreeingVerbs...)
)

// ownVerb returns the verb of deciding with which the motion r starts, in lower case, or "".
func ownVerb(r *meeting.Round) string {
	verb, _ := prose.CutOpeningWords(motionClause(r), decidingVerbs...)
	return verb
}

// hasOwnVerb reports whether the result of the motion r must avoid doubling its [ownVerb].
func (w *Writer) hasOwnVerb(r *meeting.Round) bool {
	return w.IsVietnamese() && ownVerb(r) != ""
}

// ownVerbGivesResult reports whether the [ownVerb] of r says how r ended. It does not if r was lost,
// or if the secretary gave another result, such as "tiếp nhận".
func ownVerbGivesResult(r *meeting.Round) bool {
	if r.Stated == nil || !HasPassed(r) {
		return HasPassed(r)
	}
	word := r.Stated.Word
	return word == meeting.WordCarried || word == meeting.WordAgreed || word.Name()[lang.Vietnamese] == ownVerb(r)
}

// withOwnVerb returns the predicate for the result of r, and the support that r had. verb is the
// [Writer.vietnameseVerb] of r.
func (w *Writer) withOwnVerb(r *meeting.Round, verb string) (predicate, support string) {
	own, support := ownVerb(r), w.vietnameseSupport(r)
	if !ownVerbGivesResult(r) {
		return verb + " " + w.quotedMotion(r), support
	}

	manner := strings.TrimSuffix(strings.TrimSuffix(verb, outcomeWord(true)[lang.Vietnamese]), own)
	if slices.Contains(agreeingVerbs, own) {
		manner = strings.NewReplacer("nhất trí 100%", "", "nhất trí", "", "thống nhất", "").Replace(manner)
		if r.Stated != nil && r.Stated.Assent == meeting.Unanimous {
			support = cmp.Or(strings.TrimSpace(percentClause(lang.Vietnamese, *r.Stated)), "tất cả") + " tán thành"
		}
	}
	return strings.Join(append(strings.Fields(manner), prose.LowerFirst(motionClause(r))), " "), support
}
