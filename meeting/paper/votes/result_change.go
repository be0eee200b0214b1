package votes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// ChangesToRemovedResults returns the changes to votes that ended without a result or are
// gone. It leaves out a vote that is open again, because it may yet get the same result.
func ChangesToRemovedResults(m *meeting.Meeting) []meeting.ResultChange {
	return slices.DeleteFunc(m.NetResultChanges(), func(c meeting.ResultChange) bool {
		r := m.Round(c.Vote().ID)
		return r != nil && (r.State == meeting.Open || len(r.Verdict.Names) > 0)
	})
}

// writeResultChanges writes a paragraph for each noted change to the declared result of r, and
// says if r no longer follows from what preceded it.
func (w *Writer) writeResultChanges(r *meeting.Round) {
	for _, c := range w.M.NetChangesTo(r) {
		if w.NotesChange(c) {
			w.WriteResultChange(c)
		}
	}
	w.writeRewordings(r)
	isKept := func(id meeting.ID) bool { return id == r.ID || id == r.Sheet }
	if slices.ContainsFunc(w.keptAsHeld(), isKept) {
		w.WriteParagraph(w.localise(lang.Text{
			"Lần biểu quyết này được ghi đúng như đã diễn ra, theo những dữ kiện mà sau đó đã được đính chính.",
			"This vote is recorded as it was held. It relied on earlier entries that have since been corrected.",
		}))
	}
}

// NotedRewordings returns the changes to the words of the result of r that documents disclose.
func NotedRewordings(m *meeting.Meeting, r *meeting.Round) []meeting.Rewording {
	return slices.DeleteFunc(m.Rewordings(r), func(c meeting.Rewording) bool { return c.IsSpelling })
}

// changedWordsSentence returns a sentence that quotes the part of a motion that c changed, as it
// now reads, or says that words were only removed.
func (w *Writer) changedWordsSentence(c meeting.Rewording) string {
	words := func(s string) []string {
		return strings.Fields(prose.AsClause(strings.Join(markup.PlainLines(strings.Split(s, "\n")), " ")))
	}
	was, now := words(c.Was), words(c.Now)
	for min(len(was), len(now)) > 0 && strings.EqualFold(was[0], now[0]) {
		was, now = was[1:], now[1:]
	}
	for min(len(was), len(now)) > 0 && strings.EqualFold(was[len(was)-1], now[len(now)-1]) {
		was, now = was[:len(was)-1], now[:len(now)-1]
	}
	if len(now) == 0 {
		return w.localise(lang.Text{"Một phần câu chữ đã được bỏ.", "Part of it was removed."})
	}
	return w.localise(lang.Text{"Phần đã sửa là “%s”.", "The corrected part is “%s”."}, strings.Join(now, " "))
}

// WriteResultChange writes a paragraph that says how and why a declared result changed, and
// what it had been.
func (w *Writer) WriteResultChange(c meeting.ResultChange) {
	switch {
	case c.After == nil && w.MayOmitChange(c):
		w.WriteParagraph(w.SentenceWithReason(w.changeStatement(c), c.Reason))
	case !c.IsDecisionOnSeats():
		w.WriteParagraph(prose.JoinSentences(w.SentenceWithReason(w.changeStatement(c), c.Reason),
			w.replacedRuleSentence(c), w.replacedPapersSentence(c), w.replacedFiguresSentence(c),
			w.replacedBaseSentence(c), w.replacedOutcomeSentence(c)))
	case c.ChangesOutcome(): // writeChangesOfSeats reports the decision itself
		w.WriteParagraph(w.replacedOutcomeSentence(c))
	}
}

// changeStatement returns the start of the note on c, without a full stop.
func (w *Writer) changeStatement(c meeting.ResultChange) string {
	r := c.Vote()
	result := w.localise(lang.Text{"kết quả về %s", "the result for %s"}, r.Subject)
	if r.IsMotion() {
		result = w.localise(lang.Text{"kết quả biểu quyết “%s”", "the result on “%s”"}, prose.AsClause(r.Subject))
	} else if r.Number > 1 {
		result += " (" + w.terms.RoundLabel(r.Number) + ")"
	}

	format := lang.Text{"Sau khi công bố, %s đã được đính chính", "After it was declared, %s was corrected"}
	switch {
	case c.Before == nil:
		format = lang.Text{
			"Sau khi Hội nghị kết thúc, %s mới được ghi bổ sung",
			"After the meeting closed, %s was added to the record",
		}
	case c.After == nil && w.MayOmitChange(c):
		format = lang.Text{"Phần ghi %s đã được gạch bỏ", "An entry of %s was struck from the record"}
	case c.After == nil:
		format = lang.Text{
			"Sau khi công bố, %s đã được gạch bỏ", "After it was declared, %s was struck from the record",
		}
	case c.Redeclared:
		format = lang.Text{
			"Sau khi công bố, %s đã được sửa và công bố lại",
			"After it was declared, %s was corrected and declared again",
		}
	case c.AfterClose:
		format = lang.Text{
			"Sau khi Hội nghị kết thúc, %s đã được đính chính", "After the meeting closed, %s was corrected",
		}
	}

	if c.KeepsResult() && !c.Redeclared {
		return w.localise(terms.ForChoice(w.M.Election(r.Election), lang.Text{
			"Sau khi công bố, một tên trong danh sách đã được sửa", "After the vote, a candidate's name was corrected",
		}))
	}
	return w.localise(format, result)
}

// replacedRuleSentence returns a sentence with the earlier rule, or "" unless c changed it.
func (w *Writer) replacedRuleSentence(c meeting.ResultChange) string {
	if !c.ChangesRule() {
		return ""
	}
	r := c.Before
	var parts []string
	if r.Stated == nil {
		parts = append(parts, w.terms.RoundRuleWords(r, w.FormatCount))
	} else if r.Rule.Quota > 0 {
		parts = append(parts, w.terms.FormatSeats(r, r.Rule.Quota))
	}
	validity := terms.MarkWords(w, r.Rule, w.FormatCount)
	if r.Method.Secret() && validity != terms.MarkWords(w, c.After.Rule, w.FormatCount) {
		parts = append(parts, validity)
	}
	if parts == nil {
		return ""
	}
	return w.localise(lang.Text{"Thể lệ trước khi sửa: %s.", "The earlier rule was: %s."}, strings.Join(parts, "; "))
}

// replacedPapersSentence returns a sentence with those numbers of ballot papers that c changed.
// It returns "" if there are none.
func (w *Writer) replacedPapersSentence(c meeting.ResultChange) string {
	if c.Before == nil || c.After == nil || !c.Before.Method.Secret() {
		return ""
	}
	was, now := c.Before.Verdict, c.After.Verdict
	var parts []string
	add := func(label lang.Text, before, after int) {
		if before != after {
			parts = append(parts, w.localise(label, w.FormatCount(before)))
		}
	}
	if was.Issued != nil && now.Issued != nil && !w.isOnlyProposed(meeting.DefaultPapersIssued, c.After) {
		add(lang.Text{"phát ra %s", "%s issued"}, *was.Issued, *now.Issued)
	}
	add(lang.Text{"hợp lệ %s", "%s valid"}, was.Valid, now.Valid)
	add(lang.Text{"không hợp lệ %s", "%s invalid"}, was.Invalid, now.Invalid)
	add(lang.Text{"phiếu trắng %s", "%s blank"}, was.Blank, now.Blank)
	if parts == nil {
		return ""
	}
	return w.localise(lang.Text{"Số phiếu trước khi sửa: %s.", "The earlier numbers of ballot papers were: %s."},
		strings.Join(parts, ", "))
}

// replacedBaseSentence returns a sentence with the number from which the majority had been
// calculated. It returns "" unless c changed that number, and it is not a sum of the votes.
func (w *Writer) replacedBaseSentence(c meeting.ResultChange) string {
	if c.Before == nil || c.After == nil {
		return ""
	}
	r, was := c.Before, c.Before.Verdict.Names[0].Base
	countsVoters := !r.Uncounted() && (r.Rule.Base == tally.Present || r.Rule.Base == tally.Members)
	if !countsVoters || !haveSameThreshold(r.Verdict.Names) || was == c.After.Verdict.Names[0].Base {
		return ""
	}
	return w.localise(
		lang.Text{"Trước khi sửa, tỷ lệ được tính trên %s %s.", "The majority had been calculated on %s %s."},
		w.terms.VoteCountFormatter(r)(was), terms.BaseNoun(r))
}

// replacedOutcomeSentence returns a sentence with the earlier outcome, or one that says that
// it did not change. It returns "" for a result that was added, or whose winners were only renamed.
func (w *Writer) replacedOutcomeSentence(c meeting.ResultChange) string {
	if c.Before == nil || c.OnlyRenames() {
		return ""
	}
	if !c.ChangesOutcome() {
		return w.localise(lang.Text{"Kết quả chung không thay đổi.", "The outcome did not change."})
	}
	settled := *c.Before
	settled.Verdict.Elected = c.Before.Winners()
	if settled.Settlement != nil && len(settled.Settlement.Names) > 0 {
		settled.Verdict.Tied, settled.Verdict.Status = nil, tally.Decided
	}
	outcome := w.describeReplacedOutcome(&settled)
	if c.Before.State == meeting.Void {
		outcome = w.localise(lang.Text{"đã hủy", "void"})
	}
	if outcome == "" {
		return ""
	}
	return w.localise(lang.Text{
		"Kết quả công bố trước đó (%s) không còn giá trị.", "The outcome declared earlier (%s) no longer applies.",
	}, outcome)
}

// declarationTime returns when the present result of r, with its figures, was declared.
// It reports false if that result was never declared at the meeting as it now reads:
// only the figures were corrected, the meeting had closed, or grades were given later.
func (w *Writer) declarationTime(r *meeting.Round) (at time.Time, declared bool) {
	if len(r.LevelDecisions) > 0 {
		return time.Time{}, false
	}
	if changes := w.M.NetChangesTo(r); len(changes) > 0 {
		return r.Ended, changes[len(changes)-1].Redeclared
	}
	for _, c := range slices.Backward(r.CountCorrections) {
		if (c.Before.Demand == nil) == (r.Demand == nil) { // not a show of hands that a poll then replaced
			return c.At, c.ChangedOutcome && !c.AfterClose
		}
	}
	return r.Ended, true
}
