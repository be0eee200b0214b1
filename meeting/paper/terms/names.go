package terms

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// VoteName returns a phrase that names the vote r by its method, purpose and
// round, such as "bỏ phiếu kín bầu Trưởng Cụm, lần 2" (secret ballot to elect
// the head, round 2).
func (w *Writer) VoteName(r *meeting.Round) string {
	if r.IsMotion() {
		return w.localise(w.MethodNameOf(r)) + ": " + prose.AsClause(r.Subject)
	}
	method := w.MethodName(r)
	if w.M.Footing(meeting.DefaultSecrecy, r.ID) == meeting.OnlyProposed { // nobody said that it was secret
		method = NounForVotingMethod(r.Method)
	}
	s := w.localise(lang.Text{"%[1]s %[2]s", "%[2]s, %[1]s"}, method, w.VotePurpose(r))
	if r.Number > 1 {
		s += ", " + w.RoundLabel(r.Number)
	}
	return s
}

// RoundLabel returns a label such as "round 2".
func (w *Writer) RoundLabel(round int) string {
	return w.localise(lang.Text{"lần %d", "round %d"}, round)
}

// OfficeOrAwardName returns the name of the office or award that r decides, as
// it was when r opened, for use in a sentence. For a motion, it returns its text.
func (w *Writer) OfficeOrAwardName(r *meeting.Round) string {
	subject := r.Subject
	if e := w.M.Election(r.Election); e != nil && e.Name == r.Subject {
		subject = e.OnPaper()
	}
	return prose.TrimElectionVerb(w.IsElection(r), subject)
}

// ElectionOrAwardPurpose returns the purpose of a vote on e as a phrase, such
// as "bầu Trưởng Cụm" (to elect the head). Unlike VotePurpose, it works before
// any vote is held.
func (w *Writer) ElectionOrAwardPurpose(e *meeting.Election) string {
	if purpose := w.PurposeOfGradedOrRewordedAward(e); purpose != "" {
		return purpose
	}
	isElection := e.Office != meeting.Award
	return w.formatVotePurpose(isElection, prose.TrimElectionVerb(isElection, e.OnPaper()))
}

// IsElection reports whether r elects someone to an office, as opposed to
// deciding an award or a motion.
func (w *Writer) IsElection(r *meeting.Round) bool {
	e := w.M.Election(r.Election)
	return e != nil && e.Office != meeting.Award
}

// VotePurpose returns a phrase for the purpose of the election or award vote
// r. An example in Vietnamese is "bầu Trưởng Cụm năm 2021" (to elect the head
// for 2021).
func (w *Writer) VotePurpose(r *meeting.Round) string {
	if purpose := w.PurposeOfGradedOrRewordedAward(w.M.Election(r.Election)); purpose != "" {
		return purpose
	}
	return w.formatVotePurpose(w.IsElection(r), w.OfficeOrAwardName(r))
}

// formatVotePurpose returns the purpose of a vote on the named office or award.
func (w *Writer) formatVotePurpose(isElection bool, title string) string {
	if isElection && !w.IsVietnamese() && meeting.IsCoOption(title) {
		return title
	}
	if isElection {
		return w.Phrase("votes.purpose-office", "chức vụ", title)
	}
	return w.Phrase("votes.purpose", "danh hiệu", w.AwardAsObject("votes.purpose", title))
}

// VotePurposePrefix returns the purpose of the vote r and a colon, such as
// "Election of Chair: ", to start an English decision. It returns "" in
// Vietnamese, where the decision itself states the purpose.
func (w *Writer) VotePurposePrefix(r *meeting.Round) string {
	if w.IsVietnamese() {
		return ""
	}
	return prose.UpperFirst(w.VotePurpose(r)) + ": "
}

// PurposeOfVotes returns the purpose of a ballot paper for the given elections
// or awards, as a phrase. If there are several, the phrase is a general one,
// because their names are printed below it.
func (w *Writer) PurposeOfVotes(elections []*meeting.Election) string {
	switch {
	case len(elections) == 1:
		return w.ElectionOrAwardPurpose(elections[0])
	case slices.ContainsFunc(elections, (*meeting.Election).IsChoice):
		return w.localise(lang.Text{"các nội dung", "several questions"})
	case !slices.ContainsFunc(elections, func(e *meeting.Election) bool { return e.Office != meeting.Award }):
		return w.localise(lang.Text{"thi đua, khen thưởng", "awards"})
	case !slices.ContainsFunc(elections, func(e *meeting.Election) bool { return e.Office == meeting.Award }):
		return w.localise(lang.Text{"bầu cử", "elections"})
	}
	return w.localise(lang.Text{"bầu cử và khen thưởng", "elections and awards"})
}

// MotionLabelForSecretBallot returns a label such as "motion 2" for the motion
// r. Documents use the label to say which motion a secret ballot is about.
func (w *Writer) MotionLabelForSecretBallot(r *meeting.Round) string {
	return w.localise(lang.Text{"nội dung biểu quyết số %d", "motion %d"}, r.Number)
}
