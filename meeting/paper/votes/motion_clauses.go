package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// This file writes a motion that has several clauses, and several motions in one vote.

// clausesOf returns the text that the vote r decides, split into clauses for
// printing. An election, an amendment and a motion of one sentence are not
// split.
func clausesOf(r *meeting.Round) terms.MotionParts {
	if r.IsMotion() && r.Amends == "" && len(r.Together) == 0 {
		return terms.SplitMotion(r.Subject)
	}
	lead, parts := r.Lines()
	return terms.MotionParts{Lead: lead, Parts: parts, AsTyped: prose.IsMultiline(r.Subject)}
}

// writeTextOfMotion writes the words of r if they need paragraphs of their own. They do in a
// tellers' report, and if there are several clauses.
func (w *Writer) writeTextOfMotion(r *meeting.Round) {
	text, ref := clausesOf(r), w.referenceTo(r)
	for i, s := range r.Together {
		if by := w.moverClause(&meeting.Round{Motion: s.Motion}); by != "" {
			text.Parts[i] = prose.AsClause(text.Parts[i]) + " (" + by + ")"
		}
	}
	switch {
	case w.Minutes == nil:
		w.WriteMarkup(w.localise(lang.Text{"Nội dung biểu quyết:", "Motion:"}), prose.ReplacePastedBullets(r.Subject))
	case len(text.Parts) == 0, ref >= named:
	case r.Division.Out != "": // the remaining motions appear with their own vote
	case ref == withFinalWords && (w.IsVietnamese() || w.writesMotionsAsFullSentences()):
		w.writeClauses(w.localise(lang.Text{"Nội dung đưa ra biểu quyết:", "The motion then read:"}), text)
	default:
		w.writeClauses(w.clausesIntroduction(r, isResolution(r) && !hasOwnLabel(r)), text)
	}
}

// moverClause names the mover and seconder of the motion r in a clause, not a
// sentence. The clause goes in brackets after the motion when several motions
// are voted on together.
func (w *Writer) moverClause(r *meeting.Round) string {
	if w.terms.IsClauseOfDividedMotion(r) {
		return ""
	}
	moved := lang.Text{"người đề xuất: %s", "proposed by %s"}
	seconded := lang.Text{"người tán thành: %s", "seconded by %s"}
	if w.writesMotionsAsFullSentences() {
		moved[lang.English] = "moved by %s"
	}
	var clauses []string
	mover, seconder := w.terms.Movers(r)
	if mover != "" {
		clauses = append(clauses, w.localise(moved, mover))
	}
	if seconder != "" {
		clauses = append(clauses, w.localise(seconded, seconder))
	}
	return strings.Join(clauses, w.ChooseByLanguage("; ", ", "))
}

// moversBelowClauses returns the sentence that names the movers of r below its clauses, or "" if the
// introduction names them.
func (w *Writer) moversBelowClauses(r *meeting.Round) string {
	if w.writesMotionsAsFullSentences() {
		return ""
	}
	return w.terms.MoverSentence(r)
}

// clausesIntroduction returns the words that introduce the parts of the
// motion r.
func (w *Writer) clausesIntroduction(r *meeting.Round, resolved bool) string {
	together, word := len(r.Together) > 0, "MOTION"
	if resolved {
		word = resolvedLabel
	}
	switch {
	case w.writesMotionsAsFullSentences() && together && w.terms.MoverSentence(r) != "":
		return w.americanMoverSentence(r, "the following as a consent agenda:")
	case w.writesMotionsAsFullSentences() && together:
		return "The following were taken up as a consent agenda:"
	case w.writesMotionsAsFullSentences() && w.terms.MoverSentence(r) != "":
		return w.americanMoverSentence(r, "the following:")
	case w.writesMotionsAsFullSentences():
		return "The following motion was considered:"
	case together:
		return w.localise(lang.Text{
			"Các nội dung đưa ra Hội nghị để biểu quyết chung một lần:", word + ", in one vote:",
		})
	}
	return w.localise(lang.Text{"Nội dung đưa ra Hội nghị:", word + ":"})
}

// writeClauses writes a motion that has several clauses. The first
// paragraph has the given introduction, followed by the motion's own opening
// words. Each clause then gets its own line.
func (w *Writer) writeClauses(opening string, text terms.MotionParts) {
	if text.AsTyped {
		w.WriteMarkup(opening, text.Lead)
	} else {
		w.WriteParagraphf("%s %s", opening, prose.UpperFirst(text.Lead))
	}
	w.WriteTypedText(strings.Join(text.Parts, "\n"), text.AsTyped)
}

// dividedMotionSentence returns a sentence stating that the motion r was
// divided for separate votes, and at whose request.
func (w *Writer) dividedMotionSentence(r *meeting.Round) string {
	text := w.StyleForDecisions().Localise(lang.Text{
		"Hội nghị biểu quyết riêng từng khoản", "The clauses were voted on separately",
	})
	if at := slices.IndexFunc(r.Together, func(s *meeting.Submission) bool { return s.ID == r.Division.Out }); at >= 0 {
		format := lang.Text{"Nội dung “%s” được tách ra để biểu quyết riêng", "“%s” was taken out for a separate vote"}
		if w.writesMotionsAsFullSentences() {
			format[lang.English] = "“%s” was removed from the consent agenda"
		}
		text = w.localise(format, prose.AsClause(r.Together[at].Question))
	}
	if by := prose.AsName(r.Division.By); by != "" {
		text += w.localise(lang.Text{" theo đề nghị của %s", " at the request of %s"}, by)
	}
	return text + "."
}
