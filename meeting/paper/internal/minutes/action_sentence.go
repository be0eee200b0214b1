package minutes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/internal/prose"
)

// actionSentence returns a sentence that says who must do the action d and by
// when: "Treasurer to send the accounts by 3 April 2026". If ownerAsLabel is
// true, the owner is a label instead: "Treasurer: Send the accounts". Pass true
// if d needs such a label; see needsOwnerLabel.
//
// The sentence has no final full stop. If the text of d has several lines,
// those after the first follow unchanged.
func (w *writer) actionSentence(d *meeting.Directive, ownerAsLabel bool) string {
	task, rest, hasRest := strings.Cut(name.NormalizeText(d.Text), "\n")
	task, doer := prose.AsClause(task), w.actionOwnersPhrase(d)
	switch {
	case !w.mustPrefixTaskWithOwner(d, task):
	case !ownerAsLabel && w.IsVietnamese():
		task = prose.WithCommaAfterOffice(doer) + " " + prose.LowerFirst(task)
	case !ownerAsLabel:
		task = prose.WithCommaAfterOffice(doer) + " to " + strings.TrimPrefix(prose.LowerFirst(task), "to ")
	case w.IsVietnamese() && d.Owner != "" && !d.Pledge && !strings.HasPrefix(name.Fold(task), "giao "):
		task = "Giao " + w.lowerCaseLeadingCommonWord(doer) + ": " + task
	default:
		task = doer + ": " + task
	}
	task += w.deadlineClause(d)
	if hasRest {
		task += "\n" + rest
	}
	return task
}

// mustPrefixTaskWithOwner reports whether task should be prefixed with the
// names of the people who must do it. task is the first line of the assigned
// work d.
//
// The result is false if there is nobody to name. It is also false if task
// already names the person in charge, and that person has no helpers.
func (w *writer) mustPrefixTaskWithOwner(d *meeting.Directive, task string) bool {
	return w.actionOwnersPhrase(d) != "" && (d.With != "" || !w.TaskAlreadyNamesOwner(task, d.Owner))
}

// needsOwnerLabel reports whether the owner of the action d (the person
// responsible) must be printed as a label in front of the action's text.
//
// If the text starts with a known verb, such as "send the report", the owner
// can be the subject of a sentence and needs no label. Any other text may be a
// noun or a whole sentence, so it cannot follow a subject. If one action in a
// list needs a label, the caller labels them all.
func (w *writer) needsOwnerLabel(d *meeting.Directive) bool {
	task, _, _ := strings.Cut(name.NormalizeText(d.Text), "\n")
	task, startsWithVerb := prose.AsClause(task), prose.EnglishTaskPattern
	if w.IsVietnamese() {
		startsWithVerb = prose.VietnameseTaskPattern
	}
	return w.mustPrefixTaskWithOwner(d, task) && !startsWithVerb().MatchString(task)
}

// actionSentences returns a capitalised sentence for each action (assigned
// task). If one sentence needs the responsible person's name as a label in
// front, all the sentences use that style.
func (w *writer) actionSentences(actions []*meeting.Directive) []string {
	labelled := slices.ContainsFunc(actions, w.needsOwnerLabel)
	sentences := make([]string, len(actions))
	for i, d := range actions {
		sentences[i] = w.UpperFirstUnlessName(w.actionSentence(w.DirectiveWithHonorifics(d), labelled),
			d.Owner, d.With)
	}
	return sentences
}

// withDoneRemark adds "(done)" to the first line of text, which describes the
// action d. It returns text unchanged if d is still open.
func (w *writer) withDoneRemark(text string, d *meeting.Directive) string {
	if !d.Done {
		return text
	}
	first, _, _ := strings.Cut(text, "\n")
	return prose.AsClause(first) + " (" + w.Localise(actionStatus(d)) + ")" + text[len(first):]
}

// actionOwnersPhrase returns the names of the people responsible for the
// assigned task d, followed by any helpers, as in "Ann, with Ben". It returns
// "" if d names nobody.
func (w *writer) actionOwnersPhrase(d *meeting.Directive) string {
	owner, with := prose.AsClause(name.Normalize(d.Owner)), prose.AsClause(name.Normalize(d.With))
	switch {
	case with == "":
		return owner
	case owner == "":
		return w.Localise(lang.Text{"%s phối hợp", "%s (assisting)"}, with)
	}
	return w.Localise(lang.Text{"%s chủ trì, phối hợp với %s", "%s, with %s"},
		w.ChooseByLanguage(prose.WithCommaAfterOffice(owner), owner), w.lowerCaseLeadingCommonWord(with))
}

// lowerCaseLeadingCommonWord prepares the name of a person or group for use
// inside a sentence. It puts the first word in lower case if that word is an
// honorific or "Các" (Vietnamese for "all the").
func (w *writer) lowerCaseLeadingCommonWord(personOrGroup string) string {
	if w.IsVietnamese() && strings.HasPrefix(personOrGroup, "Các ") {
		return prose.LowerFirst(personOrGroup)
	}
	return prose.LowerHonorific(personOrGroup)
}

// deadlineClause returns the deadline of the assigned task d as the end of a
// sentence, such as " by 3 April 2026". It returns "" if d has no deadline.
func (w *writer) deadlineClause(d *meeting.Directive) string {
	if due, err := time.ParseInLocation(time.DateOnly, d.Due, w.Zone()); err == nil {
		return w.Localise(lang.Text{", chậm nhất %s", " by %s"}, w.FormatDate(due))
	}
	switch words := prose.AsClause(name.Normalize(d.Due)); {
	case words == "":
		return ""
	case deadlinePrepositionPattern().MatchString(words):
		return w.ChooseByLanguage(", ", " ") + prose.LowerFirst(words)
	case !w.IsVietnamese() && deadlineEventPattern().MatchString(words):
		return " by " + prose.LowerFirst(words)
	default:
		return w.Localise(lang.Text{" (thời hạn: %s)", " (due: %s)"}, words)
	}
}

var (
	// deadlinePrepositionPattern matches a deadline that can end a sentence as it is.
	deadlinePrepositionPattern = lazy.Regexp(
		`^(?i:trước|trong|chậm nhất|hằng|hàng|by|before|within|at|in|on|until|every|each|as soon) `)
	// deadlineEventPattern matches an English deadline that can follow "by".
	deadlineEventPattern = lazy.Regexp(`^(?i:the|next|end of) `)
)

// ownerAndDeadlineSentence returns a sentence that says who must do the task d
// and by when, such as "Ann to carry out these actions by 3 April 2026."
// taskPhrase is the wording for the task, here "these actions". The result is
// "" if d names no person and no deadline.
func (w *writer) ownerAndDeadlineSentence(d *meeting.Directive, taskPhrase lang.Text) string {
	doer, deadline := w.actionOwnersPhrase(d), w.deadlineClause(d)
	switch {
	case doer != "":
		return w.UpperFirstUnlessName(w.Localise(lang.Text{"Giao %s thực hiện %s%s.", "%s to carry out %s%s."},
			prose.WithCommaAfterOffice(w.lowerCaseLeadingCommonWord(doer)), taskPhrase, deadline), d.Owner, d.With)
	case deadline != "":
		return w.Localise(lang.Text{"Thực hiện %s%s.", "The meeting asked for %s to be done%s."}, taskPhrase, deadline)
	}
	return ""
}
