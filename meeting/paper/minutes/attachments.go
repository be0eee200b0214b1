package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/polling"
	"thuky/meeting/paper/prose"
)

// writeAttachments lists the documents attached to the minutes: those that the
// program prints, and any that the secretary named.
func (w *writer) writeAttachments() {
	var attachments []string
	if w.attachesOwnDocuments() {
		attachments = w.ownAttachmentNames()
	}
	if typed := joinLines(w.M.Info.Attached); prose.AsClause(typed) != "" {
		attachments = append(attachments, typed)
	}
	if len(attachments) > 0 && !w.forReading {
		w.WriteLabelled(w.Localise(lang.Text{"Tài liệu kèm theo", "Attached"}),
			prose.AsSentence(prose.UpperFirst(prose.JoinSemicolons(attachments))))
	}
}

// ownAttachmentNames returns the names of the documents that the program prints to
// go with the minutes, such as the list of delegates and the tellers' reports.
func (w *writer) ownAttachmentNames() (attachments []string) {
	switch {
	case w.M.Weighting.Measure == meeting.Shares && w.M.Came() > 0:
		attachments = append(attachments, w.Localise(lang.Text{"Danh sách đăng ký dự họp", "Registration list"}))
	case w.hasDelegateList():
		attachments = append(attachments, w.delegateListTitle())
	}
	isEndedBallot := func(r *meeting.Round) bool { return r.Method.Secret() && r.State != meeting.Open }
	var reports []string
	report := lang.Text{"Biên bản kiểm phiếu %s", "Tellers' report (%s)"}
	for _, elections := range polling.GroupByBallotPaper(w.M) {
		if slices.ContainsFunc(w.M.RoundsOn(elections[0]), isEndedBallot) {
			reports = append(reports, w.Localise(report, w.terms.PurposeOfVotes(elections)))
		}
	}
	for _, r := range polling.MotionsDecidedBySecretBallot(w.M) {
		reports = append(reports, w.Localise(report, w.terms.MotionLabelForSecretBallot(r)))
	}
	if w.concise {
		reports = w.attachmentNamesForConciseMinutes(len(reports))
	}
	return append(attachments, reports...)
}

// attachmentNamesForConciseMinutes returns the names of the documents attached
// to concise minutes, such as the table of scores. The attachments hold details
// that the minutes omit. tellersReportCount is the number of vote-counting
// reports.
func (w *writer) attachmentNamesForConciseMinutes(tellersReportCount int) (names []string) {
	scores := w.Localise(lang.Text{"bảng điểm", "the table of scores"})
	isSameWords := func(line string) bool { return name.Equal(prose.AsClause(line), scores) }
	if hasScoresToReport(w.M) && !slices.ContainsFunc(prose.SplitLines(w.M.Info.Attached), isSameWords) {
		names = append(names, scores)
	}
	switch {
	case tellersReportCount == 1:
		names = append(names, w.Localise(lang.Text{"biên bản kiểm phiếu", "the tellers' report"}))
	case tellersReportCount > 1:
		names = append(names, w.Localise(lang.Text{"các biên bản kiểm phiếu", "the tellers' reports"}))
	}
	if awards.IsPledgeSigned(w.M) {
		year := w.M.Info.YearName(w.M.Info.Year + 1)
		names = append(names, w.Localise(lang.Text{"bản giao ước thi đua năm %s", "the pledge for %s"}, year))
	}
	return names
}

// hasScoresToReport reports whether the members of m have been given scores,
// and an agenda item about those scores has been started.
func hasScoresToReport(m *meeting.Meeting) bool {
	return m.ItemAbout(meeting.Scores) != "" && len(m.Ranking()) > 0
}

// NeedScoreTableAttached reports whether the minutes of m refer to the
// table of scores as an attachment, so that it must be printed with them.
func NeedScoreTableAttached(m *meeting.Meeting) bool {
	return m.MinutesStyle() == meeting.ConciseMinutes && hasScoresToReport(m.Public())
}

// IsDelegateListAttachedToMinutes reports whether the minutes of m refer to the
// list of delegates as an attachment, so that it must be printed with them.
func IsDelegateListAttachedToMinutes(m *meeting.Meeting) bool {
	return newMinutesWriter(m, m.MinutesStyle()).hasDelegateList()
}

// hasDelegateList reports whether the attendees are listed in a separate
// document that is attached to the minutes. See [Delegates].
func (w *writer) hasDelegateList() bool { return w.suitsDelegateList() && w.attachesOwnDocuments() }

// attachesOwnDocuments reports whether the minutes may say that the reports and
// lists which the program prints are attached to them.
func (w *writer) attachesOwnDocuments() bool {
	return !w.attendance.IsOnlyProposed(meeting.DefaultAttachments)
}

// suitsDelegateList reports whether a meeting of this type has a list of delegates.
func (w *writer) suitsDelegateList() bool {
	conciseConference := w.concise && w.IsVietnamese() && !w.Settings.Persons
	return (w.MeetingType.IsCongress || conciseConference) && w.M.Came() > 0 && !w.attendance.HasUnlistedMembers()
}
