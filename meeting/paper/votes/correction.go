package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// writeRemarksOnCount writes what a reader must know about the count of r,
// whatever its method: any departure from the instructions to proxies, each
// correction since its result was declared, and the meeting's own changes.
func (w *Writer) writeRemarksOnCount(r *meeting.Round) {
	if len(r.Verdict.Names) == 0 {
		return
	}
	w.WriteParagraph(strings.Join(IgnoredProxyInstructionSentences(w, w.M, r), " "))
	w.writeChangesOfSeats(r)
	w.writeCorrections(r)
}

// WriteCountCorrections writes the paragraphs with which [Writer.WriteVote]
// discloses the corrections to the counts of r and its amendments.
func (w *Writer) WriteCountCorrections(r *meeting.Round) {
	for _, x := range append(w.M.AmendmentsTo(r), r) {
		w.writeCorrections(x)
	}
}

// writeCorrections writes a paragraph for each correction to the count of r. It
// writes nothing while r has no result.
func (w *Writer) writeCorrections(r *meeting.Round) {
	if len(r.Verdict.Names) == 0 {
		return
	}
	for i, c := range r.CountCorrections {
		after := voteAfterCorrection(r, i)
		figures := w.replacedFiguresSentence(meeting.ResultChange{Before: c.Before, After: after})
		w.WriteParagraphf("%s %s %s", w.correctionSentence(r, c, after), figures, w.correctedOutcomeSentences(c))
	}
	w.writeResultChanges(r)
	w.writeSeatsLeftByCorrection(r)
}

// writeSeatsLeftByCorrection writes that seats stay unfilled, if a correction to the
// count of r left them open when the meeting could no longer decide on them.
func (w *Writer) writeSeatsLeftByCorrection(r *meeting.Round) {
	changedAfterClose := func(c meeting.CountCorrection) bool { return c.AfterClose && c.ChangedOutcome }
	leavesSeats := !r.IsMotion() && !r.RatesEveryCandidate() && r.Unsettled()
	isFinal := w.M.Phase() == meeting.Ended && leavesSeats && w.M.LastRound(w.M.Election(r.Election)) == r
	revisedAfterClose := isFinal && slices.ContainsFunc(w.M.NetChangesTo(r), func(c meeting.ResultChange) bool {
		return c.AfterClose && c.Before != nil && !c.Before.Unsettled()
	})
	if revisedAfterClose || (leavesSeats && slices.ContainsFunc(r.CountCorrections, changedAfterClose)) {
		w.WriteParagraph(w.localise(lang.Text{
			"Do Hội nghị đã kết thúc, %s còn để trống, chưa được giải quyết.",
			"As the meeting had closed, this left %s unfilled.",
		}, w.terms.FormatSeats(r, r.Vacant())))
	}
}

// voteAfterCorrection returns r as the correction with index i left it.
func voteAfterCorrection(r *meeting.Round, i int) *meeting.Round {
	after := r
	if i+1 < len(r.CountCorrections) {
		after = r.CountCorrections[i+1].Before
	}
	if after.Demand != nil && r.CountCorrections[i].Before.Demand == nil { // a poll then replaced the hands
		return after.Demand.Hands
	}
	return after
}

// correctionSentence returns a sentence with the time and reason of a correction
// to the count of r. after is the vote as the correction c left it.
func (w *Writer) correctionSentence(r *meeting.Round, c meeting.CountCorrection, after *meeting.Round) string {
	count := lang.Text{"số liệu kiểm phiếu", "the count"}
	switch {
	case r.Demand != nil && after.Demand == nil:
		count = lang.Text{"số liệu biểu quyết giơ tay", "the count of the show of hands"}
	case r.Amends != "":
		count = w.withTypedWords(
			lang.Text{"số liệu biểu quyết về đề nghị sửa đổi “%s”", "the count on the amendment “%s”"},
			prose.AsClause(w.amendmentWords(r)))
	case !r.IsMotion():
		count = w.withTypedWords(lang.Text{"số liệu kiểm phiếu về %s", "the count for %s"}, r.Subject)
	}
	format := lang.Text{"Sau khi công bố kết quả, %s đã được sửa", "After the result was declared, %s was corrected"}
	if c.AfterClose {
		format = lang.Text{"Sau khi Hội nghị kết thúc, %s đã được sửa", "After the meeting closed, %s was corrected"}
	}
	return w.SentenceWithReason(w.localise(format, count), c.Reason)
}

// withTypedWords returns format with the secretary's words, as an argument for another template.
// No term changes her words there, because the text is the same in every language.
func (w *Writer) withTypedWords(format lang.Text, words string) lang.Text {
	return lang.Same(w.localise(format, words))
}

// replacedFiguresSentence returns a sentence with the earlier figures that c changed
// or removed, in the columns that the document prints. It returns "" if there are none.
func (w *Writer) replacedFiguresSentence(c meeting.ResultChange) string {
	before := c.Before
	if before == nil || before.Uncounted() {
		return ""
	}

	was, now := w.plainFigures(before), w.plainFigures(c.Vote())
	printed := make([]bool, len(was.Columns))
	for column := range printed {
		printed[column] = before.IsMotion() || w.printsColumn(before, was, column) ||
			w.printsColumn(c.Vote(), now, column)
	}
	if c.After != nil && before.Rule.Paper == "" && haveSameVotes(c) {
		return ""
	}

	var lines []string
	for i, row := range was.Rows {
		earlier, line := prose.FilterByMask(row.Figures, printed), c.LineAfter(i)
		isComparable := line >= 0 && len(now.Columns) == len(printed)
		if isComparable && slices.Equal(earlier, prose.FilterByMask(now.Rows[line].Figures, printed)) {
			continue
		}

		figures := prose.LowerFirst(w.listFigures(prose.FilterByMask(was.Columns, printed), earlier))
		if len(earlier) == 1 && w.Concise {
			figures = w.localise(lang.Same("%s %s"), earlier[0], terms.NounAfterVoteCount(before.Method))
		}
		if !before.IsMotion() {
			figures = before.Candidates[i].Name + " (" + figures + ")"
		}
		lines = append(lines, figures)
	}

	if lines == nil {
		return ""
	}
	return w.localise(lang.Text{"Số liệu trước khi sửa: %s.", "The earlier figures were: %s."},
		prose.JoinSemicolons(lines))
}

// haveSameVotes reports whether each candidate keeps their votes for, against and abstaining.
func haveSameVotes(c meeting.ResultChange) bool {
	for i, was := range c.Before.Verdict.Names {
		line := c.LineAfter(i)
		if line < 0 {
			return false
		}
		now := c.After.Verdict.Names[line]
		if was.Agree != now.Agree || was.Disagree != now.Disagree || was.None != now.None {
			return false
		}
	}
	return true
}

// plainFigures returns the result table of r without its marks for footnotes.
func (w *Writer) plainFigures(r *meeting.Round) ballot.Result {
	v := r.Verdict
	v.Names = slices.Clone(v.Names)
	for i := range v.Names {
		v.Names[i].Computed = tally.None
	}
	return r.ResultTable(w.terms.NumberFormatsForSentences(), v)
}

// correctedOutcomeSentences returns sentences that state whether the correction c
// changed the outcome. If it did, they include the earlier declaration.
func (w *Writer) correctedOutcomeSentences(c meeting.CountCorrection) string {
	if !c.ChangedOutcome {
		return w.localise(lang.Text{"Kết quả không thay đổi.", "The outcome did not change."})
	}
	sentences := w.localise(lang.Text{"Kết quả đã được công bố lại.", "The result was declared again."})
	if earlier := w.describeReplacedOutcome(c.Before); earlier != "" {
		sentences = w.localise(lang.Text{
			"Kết quả công bố trước đó (%s) được thay bằng kết quả công bố lại.",
			"The outcome declared earlier (%s) was replaced by a new declaration.",
		}, earlier)
	}
	if c.Lapsed {
		sentences += " " + w.localise(lang.Text{
			"Những việc đã quyết định theo kết quả cũ mà không phù hợp với kết quả mới thì không còn hiệu lực.",
			"Any decision on that outcome that did not fit the new result lapsed.",
		})
	}
	return sentences
}

// describeReplacedOutcome returns the outcome of the declared vote r in a few words.
// It returns "" if r rated its candidates without giving any a grade.
func (w *Writer) describeReplacedOutcome(r *meeting.Round) string {
	var parts []string
	switch {
	case r.IsMotion():
		return w.localise(outcomeWord(r.Carried()))
	case r.RatesEveryCandidate():
		for i, grade := range r.GradeNameOfEachCandidate() {
			if grade != "" {
				parts = append(parts, r.Candidates[i].Name+": "+grade)
			}
		}
	case len(r.Verdict.Elected) > 0:
		parts = append(parts, w.localise(w.verbForWinningVote(r))+": "+w.JoinNames(r.Verdict.Elected))
	}
	if tied := r.TiedIn(r.Verdict); len(tied) > 0 {
		parts = append(parts, w.localise(lang.Text{"bằng phiếu: %s", "tied: %s"}, w.JoinNames(tied)))
	}
	if parts == nil && !r.RatesEveryCandidate() {
		return w.localise(lang.Text{"không ai đạt", "nobody had enough votes"})
	}
	return prose.JoinSemicolons(parts)
}
