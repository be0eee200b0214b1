package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// writeDecisionWithoutVote writes a decision that was made without a vote, under
// its agenda item. Concise minutes omit a void decision. So do others, if their list of
// decisions shows it.
func (w *writer) writeDecisionWithoutVote(d *meeting.Decision) {
	listsVoid := w.IsVietnamese() && !w.listsOnlyMajorDecisions()
	if d.Struck == "" || (!listsVoid && !w.concise) {
		w.writeDecisionAs("", w.votes.DecisionText(d), d)
	}
}

// decisionWithReasons returns the text of the decision d for a list, with any levels that the
// meeting changed and why. The room is not shown those reasons.
func (w *writer) decisionWithReasons(d *meeting.Decision) string {
	if r := w.M.Round(d.Round); r != nil && !w.forReading {
		return w.votes.ListedDecisionText(d) + w.votes.DescribeGradeDecisions(r)
	}
	return w.votes.ListedDecisionText(d)
}

// writeDecision writes the decision d after its number in a list.
func (w *writer) writeDecision(number string, d *meeting.Decision) {
	w.writeDecisionAs(number, w.decisionWithReasons(d), d)
}

// writeDecisionAs writes text, the wording of d, after its number. It adds the reason if
// the decision is void, and any task that the decision assigns.
func (w *writer) writeDecisionAs(number, text string, d *meeting.Decision) {
	void, action := w.voidDecisionNote(d), w.decisionActionSentence(d)
	switch {
	case w.isTypedOnSeveralLines(d):
		w.writeNumberedDecisionText(number, text, true)
		w.WriteParagraph(void)
		w.writeActionOfDecision(d)
	case !w.hasTypedWording(d):
		w.WriteParagraph(number + text + void + action)
	case prose.IsMultiline(text):
		w.writeNumberedDecisionText(number, text+void, false)
		w.writeActionOfDecision(d)
	default:
		w.writeThenUnescapeAsterisks(func() {
			w.writeNumberedDecisionText(number, text+void+hideAsterisksFromMarkup(action), false)
		})
	}
}

// hasTypedWording reports whether the secretary worded d, as a motion or as free
// text. Other decisions consist of names, in which an asterisk is not markup.
func (w *writer) hasTypedWording(d *meeting.Decision) bool {
	r := w.M.Round(d.Round)
	return !d.Heads && (r == nil || r.IsMotion())
}

// isTypedOnSeveralLines reports whether the secretary typed the text of d on
// several lines. It is false for a single line that is split into clauses for
// printing.
func (w *writer) isTypedOnSeveralLines(d *meeting.Decision) bool {
	r := w.M.Round(d.Round)
	return prose.IsMultiline(d.Text) || (r != nil && prose.IsMultiline(r.Subject) &&
		prose.IsMultiline(w.votes.DecisionText(d)))
}

// writeNumberedDecisionText writes a decision's number and text. If asTyped is
// set, the text is parsed by package markup.
//
// In Vietnamese, numbered clauses are prefixed with the decision's number, as
// in "7.1.", so that they are not mistaken for the next decisions. In English,
// "RESOLVED" already marks each decision.
func (w *writer) writeNumberedDecisionText(number, text string, asTyped bool) {
	if strings.HasSuffix(number, ". ") {
		text = w.UpperFirstUnlessName(text)
	}
	if w.IsVietnamese() && prose.IsMultiline(text) {
		text = numberedClausePattern().ReplaceAllString(text, strings.TrimSpace(number)+"$1")
	}
	if asTyped {
		w.WriteMarkup(number, text)
		return
	}
	first, list, _ := strings.Cut(text, "\n")
	w.WriteAndFormatEmphasis(first+list, func() {
		w.WriteParagraphf("%s%s", number, first)
		w.WriteNote(list)
	})
}

var numberedClausePattern = lazy.Regexp(`(?m)^(\d+\. )`)

// decisionActionSentence returns a sentence stating who carries out the
// decision d. The result starts with a space, or is empty if nobody was
// assigned.
func (w *writer) decisionActionSentence(d *meeting.Decision) string {
	a := w.M.Task(d.ID)
	if a == nil {
		return ""
	}
	assignment := w.ownerAndDeadlineSentence(a, lang.Text{"nội dung này", "this decision"}, w.doneRemark(a))
	if assignment == "" {
		return ""
	}
	return w.ChooseByLanguage(" ", " Action: ") + assignment
}

// writeActionOfDecision writes who carries out the decision d, if anybody does.
func (w *writer) writeActionOfDecision(d *meeting.Decision) {
	w.WriteInRole(document.ActionRole, func() { w.WriteParagraph(w.decisionActionSentence(d)) })
}

// WriteNotesOnDecision writes who carries out each decision that the vote r made, and whether it
// was later struck out. It leaves that to the list of decisions, if the decision is listed there.
func (w *writer) WriteNotesOnDecision(r *meeting.Round) {
	for _, d := range w.M.Decisions {
		if d.Round != r.ID || (w.hasDecisionList() && (!w.listsOnlyMajorDecisions() || w.isMajorDecision(d))) {
			continue
		}
		w.writeActionOfDecision(d)
		if r.State != meeting.Void && r.Reversed == "" && !strings.HasPrefix(d.Struck, meeting.Superseded) {
			w.WriteParagraph(w.voidDecisionNote(d))
		}
	}
}

// voidDecisionNote returns a note in brackets on why d is void. The result
// starts with a space, or is empty if d is in force.
func (w *writer) voidDecisionNote(d *meeting.Decision) string {
	number, replaced := strings.CutPrefix(d.Struck, meeting.Superseded+" ")
	switch r := w.M.Round(d.Round); {
	case d.Struck == "":
		return ""
	case r != nil && r.Reversed != "" && r.State != meeting.Void:
		return w.Localise(lang.Text{" (Đã được %s, không còn hiệu lực.)", " (Later %s, and no longer in force.)"},
			r.Reversed.Name())
	case d.Struck == meeting.Superseded:
		return w.Localise(lang.Text{
			" (Không còn hiệu lực, đã được công bố lại.)", " (Superseded by a later announcement.)",
		})
	case replaced:
		return w.Localise(lang.Text{
			" (Không còn hiệu lực, được thay bằng mục %s.)", " (Void: replaced by decision %s.)",
		}, number)
	case prose.ReasonClause(d.Struck) == "":
		return w.Localise(lang.Text{" (Không còn hiệu lực.)", " (Void.)"})
	}
	return w.Localise(lang.Text{" (Không còn hiệu lực. Lý do: %s.)", " (Void: %s.)"}, prose.ReasonClause(d.Struck))
}
