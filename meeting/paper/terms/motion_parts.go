package terms

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// MotionParts is the text of a motion, split into its opening words and the
// clauses that are printed on separate lines.
type MotionParts struct {
	Lead    string   // opening words, printed in the paragraph that introduces the motion
	Parts   []string // its clauses or further lines
	AsTyped bool     // it was typed on several lines, in the grammar of package markup
}

// SplitMotion splits the text of a motion into lines, or into clauses if it is
// a single line. If the first of several lines introduces a list or a table, it
// becomes the motion's opening words.
func SplitMotion(text string) MotionParts {
	if !prose.IsMultiline(text) {
		lead, clauses := meeting.Clauses(text)
		return MotionParts{Lead: lead, Parts: clauses}
	}
	lines := prose.SplitLines(prose.ReplacePastedBullets(text))
	if blocks := prose.BlocksFromMarkup(lines); prose.StartsWithParagraph(blocks) &&
		!prose.StartsWithParagraph(blocks[1:]) {
		return MotionParts{lines[0], lines[1:], true}
	}
	return MotionParts{"", lines, true}
}

// Movers returns the mover and seconder of r as a sentence names them. Either may be empty.
func (w *Writer) Movers(r *meeting.Round) (mover, seconder string) {
	return w.moverName(r.Mover), w.moverName(r.Seconder)
}

// moverName returns the typed name of a mover or seconder for a sentence.
func (w *Writer) moverName(typed string) string { return w.ShortNameForSentence(w.AsListedName(typed)) }

// MoverSentence names the mover and seconder of the motion r. It returns "" if
// neither is known. It also returns "" if r is a clause of a divided motion,
// and they were already named for the whole motion.
func (w *Writer) MoverSentence(r *meeting.Round) string {
	mover, seconder := w.Movers(r)
	last := strings.TrimSuffix(cmp.Or(seconder, mover), ".") // the sentence supplies its full stop
	switch {
	case w.IsClauseOfDividedMotion(r):
		return ""
	case r.Seconded && mover == "" && seconder == "":
		return w.localise(lang.Text{"Nội dung này có người đề xuất và người tán thành.", "Proposed and seconded."})
	case r.Seconded && seconder == "":
		return w.localise(lang.Text{"Người đề xuất: %s; có người tán thành.", "Proposed by %s and seconded."}, mover)
	case mover == "" && seconder == "":
		return ""
	case seconder == "":
		return w.localise(lang.Text{"Người đề xuất: %s.", "Proposed by %s."}, last)
	case mover == "":
		return w.localise(lang.Text{"Người tán thành: %s.", "Seconded by %s."}, last)
	}
	return w.localise(lang.Text{"Người đề xuất: %s; người tán thành: %s.", "Proposed by %s, seconded by %s."},
		mover, last)
}

// IsClauseOfDividedMotion reports whether r is one clause of a motion that was
// divided for separate votes.
func (w *Writer) IsClauseOfDividedMotion(r *meeting.Round) bool {
	return slices.ContainsFunc(w.M.Rounds, func(whole *meeting.Round) bool {
		return whole.Item == r.Item && whole.Mover == r.Mover && whole.Seconder == r.Seconder &&
			slices.ContainsFunc(whole.Division.Clauses, func(s meeting.Submission) bool {
				return s.Question == r.AsMoved
			})
	})
}
