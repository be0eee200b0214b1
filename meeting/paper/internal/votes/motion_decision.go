package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/internal/prose"
)

// This file formats the decision that results from a motion.

// motionDecisionText returns the text of the motion r with its outcome and no
// vote counts, as in "RESOLVED: That the accounts be approved."
func (w *Writer) motionDecisionText(r *meeting.Round) string {
	switch listed := w.multipartDecisionText(r); {
	case listed != "":
		return listed
	case !w.IsVietnamese():
		return w.englishMotionDecision(r)
	case r.Stated != nil:
		return prose.AsSentence(prose.UpperFirst(vietnameseUncountedMotionDecision(r, "")))
	}
	return prose.AsSentence(vietnameseMotionDecision(HasPassed(r), r.Subject))
}

// vietnameseMotionDecision returns a Vietnamese clause stating that the motion
// with the given text was carried or lost. A motion that starts with a verb of
// decision, such as "Bầu" (elect) or "Thông qua" (approve), needs no second
// verb.
func vietnameseMotionDecision(passed bool, subject string) string {
	subject = prose.BulletPattern().ReplaceAllString(name.Normalize(subject), "")
	switch verb := decisionVerbPattern().FindString(subject); {
	case verb == "" && passed:
		return "Thông qua: " + subject
	case verb == "":
		return "Không thông qua: " + subject
	case passed:
		return prose.UpperFirst(subject)
	case approvalVerbPattern().MatchString(verb):
		return "Không " + strings.ToLower(verb) + subject[len(verb):]
	}
	return "Không thông qua việc " + prose.LowerFirst(subject)
}

var (
	// decisionVerbPattern matches a leading verb by which a meeting decides.
	decisionVerbPattern = lazy.Regexp(`^(?i:` + approvalVerbs +
		`|bầu|cử|giao (?:cho|ông|bà|đồng chí)|đề nghị|công nhận|bổ nhiệm|miễn nhiệm|kết nạp)[ :]`)
	// approvalVerbPattern matches a leading verb that only expresses approval.
	approvalVerbPattern = lazy.Regexp(`^(?i:` + approvalVerbs + `)`)
	// agreementVerbPattern matches a leading verb that already says that all agreed.
	agreementVerbPattern = lazy.Regexp(`^(?:nhất trí|thống nhất|đồng ý|tán thành) `)
)

const approvalVerbs = `thông qua|nhất trí|thống nhất|đồng ý|tán thành|chấp thuận|phê duyệt`

// englishMotionOrResolutionLine returns the motion r as English minutes show it: "RESOLVED: That
// the accounts be approved." if it was carried, or else "MOTION: That …".
func (w *Writer) englishMotionOrResolutionLine(r *meeting.Round) string {
	text := w.motionAsSentence(r.Subject)
	if isResolution(r) {
		return w.carriedMotionLine(text)
	}
	return w.questionSentence(r, text)
}

// carriedMotionLine returns "RESOLVED: " and the text of a carried motion. If
// motion is empty, the line ends at the colon, to introduce a list. In a news
// article about the meeting, it uses "The meeting resolved that …" if the
// motion's wording allows.
func (w *Writer) carriedMotionLine(motion string) string {
	proposal, isThatClause := strings.CutPrefix(motion, "That ")
	switch {
	case w.IsNews && isThatClause:
		return "The meeting resolved that " + proposal
	case w.IsNews && motion == "":
		return "The meeting resolved:"
	case motion == "":
		return "RESOLVED:"
	}
	return "RESOLVED: " + motion
}

// motionAsSentence returns the text of a motion on one line, with a capital and
// a full stop.
func (w *Writer) motionAsSentence(text string) string {
	return w.NormaliseProse(prose.AsSentence(prose.UpperFirst(name.Normalize(text))))
}

// isResolution reports whether the motion r was carried and is not void. A
// motion that is worded as a question is never a resolution.
func isResolution(r *meeting.Round) bool {
	return HasPassed(r) && r.State != meeting.Void && !strings.HasSuffix(name.Normalize(r.Subject), "?")
}

// englishMotionDecision returns the text of the motion r and its outcome, without
// any vote counts.
func (w *Writer) englishMotionDecision(r *meeting.Round) string {
	switch {
	case isUncountedAndNotFormallyWorded(r):
		return w.englishUncountedMotionDecision(r)
	case isResolution(r):
		return w.englishMotionOrResolutionLine(r)
	}
	return w.englishMotionOrResolutionLine(r) + " " + w.motionOutcome(r)
}
