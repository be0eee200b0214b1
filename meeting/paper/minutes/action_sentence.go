package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// actionSentence returns the action d with its owner as a label and its other
// details in brackets: "Treasurer: Send the accounts (due: 3 April 2026)". This
// frame fits a task of any wording. If status is not empty, it is the last of
// the details.
//
// The sentence has no final full stop. If the text of d has several lines,
// those after the first follow unchanged.
func (w *writer) actionSentence(d *meeting.Action, status string) string {
	text := name.NormalizeText(d.Text)
	first, _, _ := strings.Cut(text, "\n")
	task := prose.AsClause(first)
	if owner := prose.AsName(name.Normalize(d.Owner)); owner != "" {
		task = owner + ": " + task
	}
	return task + w.actionDetails(d, status) + text[len(first):]
}

// actionSentences returns a capitalised sentence for each action (assigned
// task). An action from an earlier meeting says so if it is done.
func (w *writer) actionSentences(actions []*meeting.Action) []string {
	sentences := make([]string, len(actions))
	for i, d := range withoutMentionedDetails(actions) {
		d.Text = prose.WithoutMarkup(d.Text)
		status := ""
		if d.Origin != "" {
			status = w.doneRemark(d)
		}
		sentences[i] = w.UpperFirstUnlessName(w.actionSentence(w.ActionWithHonorifics(d), status), d.Owner, d.With)
	}
	return sentences
}

// doneRemark returns "done" in the meeting's language, or "" if the action d is
// still open.
func (w *writer) doneRemark(d *meeting.Action) string {
	if !d.Done {
		return ""
	}
	return w.Localise(actionStatus(d))
}

// withDoneRemark adds "(done)" to the first line of text, which describes the
// action d. It returns text unchanged if d is still open.
func (w *writer) withDoneRemark(text string, d *meeting.Action) string {
	if !d.Done {
		return text
	}
	first, _, _ := strings.Cut(text, "\n")
	return prose.AsClause(first) + " (" + w.doneRemark(d) + ")" + text[len(first):]
}

// actionDetails returns the helpers and deadline of the action d, and the given
// status, in brackets after a space: " (with Ben; due: 3 April 2026)". It
// returns "" if there are none.
func (w *writer) actionDetails(d *meeting.Action, status string) string {
	with, due := prose.AsName(name.Normalize(d.With)), w.FormatISODate(d.Due, prose.AsClause(name.Normalize(d.Due)))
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

// ownerAndDeadlineSentence returns a sentence that says who must do the task d
// and by when, such as "Ann to carry out these actions (due: 3 April 2026)."
// taskPhrase is the wording for the task, here "these actions". If status is
// not empty, it follows the deadline. The result is "" if d names no person and
// no deadline.
func (w *writer) ownerAndDeadlineSentence(d *meeting.Action, taskPhrase lang.Text, status string) string {
	d = w.ActionWithHonorifics(d)
	switch owner := prose.AsName(name.Normalize(d.Owner)); {
	case owner != "":
		format := lang.Text{"Giao thực hiện %[2]s: %[1]s%[3]s.", "%[1]s to carry out %[2]s%[3]s."}
		named := w.ChooseByLanguage(owner, prose.WithCommaAfterOffice(owner))
		return w.UpperFirstUnlessName(w.Localise(format, named, taskPhrase, w.actionDetails(d, status)), d.Owner)
	case w.actionDetails(d, "") != "":
		return w.Localise(lang.Text{"Thực hiện %s%s.", "The meeting asked for %s to be done%s."}, taskPhrase,
			w.actionDetails(d, status))
	}
	return ""
}
