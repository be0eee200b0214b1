package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// actionSentence returns the action with its owner as a label and its other
// details in brackets: "Treasurer: Send the accounts (due: 3 April 2026)". This
// frame fits a task of any wording. If status is not empty, it is the last of
// the details.
//
// The sentence has no final full stop. If the text of action has several lines,
// those after the first follow unchanged.
func (w *writer) actionSentence(action *meeting.Action, status string) string {
	text := name.NormalizeText(action.Text)
	first, _, _ := strings.Cut(text, "\n")
	task := prose.AsClause(first)
	if owner := prose.AsName(name.Normalize(action.Owner)); owner != "" {
		task = owner + ": " + task
	}
	return task + w.actionDetails(action, status) + text[len(first):]
}

// actionSentences returns a capitalised sentence for each action (assigned
// task). An action from an earlier meeting says so if it is done.
func (w *writer) actionSentences(actions []*meeting.Action) []string {
	sentences := make([]string, len(actions))
	for i, a := range withoutMentionedDetails(actions) {
		a.Text = prose.WithoutMarkup(a.Text)
		status := ""
		if a.Origin != "" {
			status = w.doneRemark(a)
		}
		sentences[i] = w.UpperFirstUnlessName(w.actionSentence(w.ActionWithHonorifics(a), status), a.Owner, a.With)
	}
	return sentences
}

// doneRemark returns "done" in the meeting's language, or "" if the action is
// still open.
func (w *writer) doneRemark(action *meeting.Action) string {
	if !action.Done {
		return ""
	}
	return w.Localise(actionStatus(action))
}

// withDoneRemark adds "(done)" to the first line of text, which describes action.
// It returns text unchanged if action is still open.
func (w *writer) withDoneRemark(text string, action *meeting.Action) string {
	if !action.Done {
		return text
	}
	first, _, _ := strings.Cut(text, "\n")
	return prose.AsClause(first) + " (" + w.doneRemark(action) + ")" + text[len(first):]
}

// actionDetails returns the helpers and deadline of the action, and the given
// status, in brackets after a space: " (with Ben; due: 3 April 2026)". It
// returns "" if there are none.
func (w *writer) actionDetails(action *meeting.Action, status string) string {
	with := prose.AsName(name.Normalize(action.With))
	due := w.FormatISODate(action.Due, prose.AsClause(name.Normalize(action.Due)))
	if with != "" {
		with = w.Localise(lang.Text{"phối hợp: %s", "with %s"}, with)
	}
	if due != "" {
		due = w.Localise(lang.Text{"thời hạn: %s", "due: %s"}, due)
	}
	if details := prose.JoinClauses(with, due, status); details != "" {
		return " (" + details + ")"
	}
	return ""
}

// ownerAndDeadlineSentence returns a sentence that says who must do the task action
// and by when, such as "Ann to carry out these actions (due: 3 April 2026)."
// taskPhrase is the wording for the task, here "these actions". If status is
// not empty, it follows the deadline. The result is "" if action names no person and
// no deadline.
func (w *writer) ownerAndDeadlineSentence(action *meeting.Action, taskPhrase lang.Text, status string) string {
	action = w.ActionWithHonorifics(action)
	switch owner := prose.AsName(name.Normalize(action.Owner)); {
	case owner != "":
		format := lang.Text{"Giao thực hiện %[2]s: %[1]s%[3]s.", "%[1]s to carry out %[2]s%[3]s."}
		named := w.ChooseByLanguage(owner, prose.WithCommaAfterOffice(owner))
		sentence := w.Localise(format, named, taskPhrase, w.actionDetails(action, status))
		return w.UpperFirstUnlessName(sentence, action.Owner)
	case w.actionDetails(action, "") != "":
		return w.Localise(lang.Text{"Thực hiện %s%s.", "The meeting asked for %s to be done%s."}, taskPhrase,
			w.actionDetails(action, status))
	}
	return ""
}
