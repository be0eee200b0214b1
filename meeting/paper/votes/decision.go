package votes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// DecisionText returns the decision d as one or more sentences, for the minutes
// and the screen. The result of a vote only proposes an award ("đề nghị tặng"),
// because another organisation grants it.
func DecisionText(m *meeting.Meeting, d *meeting.Decision) string {
	w := newWriter(m)
	if d.Round == "" { // the screen shows the secretary's own words
		return w.DecisionText(d)
	}
	return w.ListedDecisionText(d)
}

// ListedDecisionText is like [Writer.DecisionText] for a list of decisions, whose reader may not have
// the minutes. It adds a remark if there was no quorum.
func (w *Writer) ListedDecisionText(d *meeting.Decision) string {
	r := w.M.Round(d.Round)
	lacked := false
	switch {
	case d.Heads: // an announcement needs no quorum
	case r == nil:
		lacked = w.attendance.LackedQuorumForTyped(d)
	case d.Whole && d.Struck == "" && !r.IsMotion():
		lacked = slices.ContainsFunc(w.M.DeclaredOn(w.M.Election(r.Election)), w.attendance.LackedQuorumFor)
	default:
		lacked = w.attendance.LackedQuorumFor(r)
	}
	return withRemark(w.DecisionText(d), w.quorumRemark(lacked))
}

// QuorumRemark returns the remark that a list needs if any of the wins lacked a quorum, or else "".
func (w *Writer) QuorumRemark(wins ...meeting.Win) string {
	return w.quorumRemark(slices.ContainsFunc(wins, func(x meeting.Win) bool {
		return w.attendance.LackedQuorumFor(x.Round)
	}))
}

// quorumRemark returns the remark on a decision that lacked a quorum, or else "". A staff meeting
// reports no quorum.
func (w *Writer) quorumRemark(lacked bool) string {
	if !lacked || w.MeetingType.IsStaffMeeting {
		return ""
	}
	return w.localise(lang.Text{
		"(Khi quyết định, không đủ điều kiện tiến hành.)", "(There was no quorum for this decision.)",
	})
}

// withRemark returns a decision followed by a remark, which may be empty. After several lines, the
// remark gets a line of its own.
func withRemark(decision, remark string) string {
	switch {
	case remark == "":
		return decision
	case strings.Contains(decision, "\n"):
		return decision + "\n" + remark
	}
	return decision + " " + remark
}

// DecisionText is like [DecisionText], but adapts the wording to the document
// that is being built.
func (w *Writer) DecisionText(d *meeting.Decision) string {
	m := w.M
	switch {
	case d.Heads:
		return w.appointmentText(d)
	case d.Round == "":
		return w.TypedDecisionText(d.Text)
	}
	r := m.Round(d.Round)
	if r == nil {
		return ""
	}
	if r.IsMotion() {
		return w.listedMotionDecision(r)
	}
	switch e := m.Election(r.Election); {
	case r.RatesEveryCandidate():
		return w.describeVotePurposeAndOutcome(r)
	case d.Whole && d.Struck == "" && len(m.DeclaredOn(e)) > 0:
		return w.terms.VotePurposePrefix(r) + w.overallResultText(e)
	case d.Settles:
		return w.terms.VotePurposePrefix(r) + w.DescribeDecisionOnUnfilledSeats(r, *cmp.Or(r.Settlement, d.Settlement))
	}
	return w.describeVotePurposeAndOutcome(r)
}

// overallResultText summarises all rounds of voting on the election or award e.
// It names every winner, whether of the first round, a later one or a
// tie-break, and says how many seats remain open.
func (w *Writer) overallResultText(e *meeting.Election) string {
	declared := w.M.DeclaredOn(e)
	last := declared[len(declared)-1]
	text := ""
	if names := meeting.Names(w.M.Winners(e)); len(names) > 0 {
		text = w.listedWinnersSentence(last, names)
	}
	for _, r := range declared {
		text = prose.JoinSentences(text, w.declinedSeatsText(r))
	}
	if text != "" && len(w.M.Winners(e)) == 0 && w.IsVietnamese() {
		text = "Về việc " + w.terms.VotePurpose(last) + ": " + text // only a winners' sentence names it
	}
	text = cmp.Or(text, prose.UpperFirst(w.noWinnerSentence(last)))
	switch s := last.Settlement; {
	case s == nil:
		return text + w.unfilledSeatsSentence(last)
	case len(s.Names) == 0:
		return text + " " + w.DescribeDecisionOnUnfilledSeats(last, *s)
	}
	return text
}

// TypedDecisionText returns a decision that the secretary typed. One line becomes
// a sentence, and several lines stay as typed.
func (w *Writer) TypedDecisionText(text string) string {
	text = name.NormalizeText(text)
	if prose.IsMultiline(text) {
		return prose.ReplacePastedBullets(text)
	}
	return prose.PunctuateTypedSentence(text)
}

// handsInBrackets returns a space and the hands for next year's heads in brackets, or "" if h is nil.
func (w *Writer) handsInBrackets(h *meeting.HeadsHands) string {
	if h == nil {
		return ""
	}

	text := w.localise(lang.Text{"%s tán thành", "%s for"}, w.FormatCount(h.For))
	if h.Voters > 0 && w.IsVietnamese() {
		text = w.localise(lang.Same("%s/%s đơn vị tán thành"), w.FormatCount(h.For), w.FormatCount(h.Voters))
	}
	if h.Against > 0 {
		text += w.localise(lang.Text{", %s không tán thành", ", %s against"}, w.FormatCount(h.Against))
	}
	if h.Abstaining > 0 {
		text += w.localise(lang.Text{", %s không có ý kiến", ", %s abstaining"}, w.FormatCount(h.Abstaining))
	}
	return " (" + text + ")"
}

// appointmentText returns the sentence that announces the organisation's next
// head and deputies, and cites the decision that appoints them. In Vietnamese,
// missing details of that decision become blanks, and it is not cited if all
// are missing. In English, missing details are omitted. Heads on whom the meeting
// agreed have no such decision.
func (w *Writer) appointmentText(d *meeting.Decision) string {
	h := w.M.Heads
	if h == nil || h.ID != d.ID { // d is superseded; the meeting keeps only the last announcement
		return w.localise(lang.Text{
			"Hội nghị nghe công bố Quyết định cử %s, %s.", "The appointment of %s and %s was announced.",
		}, w.HeadTitle(), w.DeputyTitle())
	}

	date := prose.WithoutRepeat("ngày", h.Date)
	heads := []string{w.AppointeeClause(w.PersonForDocument(h.Head), w.HeadTitle())}
	for _, p := range h.Deputies {
		heads = append(heads, w.AppointeeClause(w.PersonForDocument(p), w.DeputyTitle()))
	}

	if h.Agreed {
		agreed := lang.Text{"Hội nghị thống nhất %s năm %s%s.", "The meeting agreed on %s for %s%s."}
		return w.StyleForDecisions().Localise(agreed, prose.JoinSemicolons(heads), w.M.Info.YearName(h.Year),
			w.handsInBrackets(h.Hands))
	}
	if w.IsVietnamese() && prose.AsClause(h.Number+date+h.Signer) == "" {
		format := lang.Text{"Hội nghị nghe công bố việc cử %s năm %s.", "The appointment of %s for %s was announced."}
		return w.localise(format, prose.JoinSemicolons(heads), w.M.Info.YearName(h.Year))
	}

	text := w.Phrase("minutes.heads",
		"số", prose.TextOrBlankField(h.Number), "ngày", prose.TextOrBlankField(date), "cơ quan", prose.TextOrBlankField(h.Signer),
		"danh sách", prose.JoinSemicolons(heads), "năm", w.M.Info.YearName(h.Year))
	text = strings.Replace(text, " của "+prose.BlankField, "", 1)
	if w.IsVietnamese() {
		return text
	}

	var known []string
	for _, s := range [][2]string{{"", h.Signer}, {"decision ", h.Number}, {"", date}} {
		if detail := name.Normalize(s[1]); detail != "" {
			known = append(known, s[0]+detail)
		}
	}
	if len(known) > 0 {
		text = prose.AsClause(text) + " (" + strings.Join(known, ", ") + ")."
	}
	return text
}
