package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// News returns a short report of the meeting, to paste into a website or a
// letter. It names no losing candidates. It returns nil before the meeting
// begins.
func News(m *meeting.Meeting) []document.Document {
	if m.Began().IsZero() {
		return nil
	}

	w := newWriterInMode(m, mode{isNews: true})
	day, title, organisation := w.FormatDate(prose.MeetingDay(m)), name.Normalize(m.Info.Title),
		prose.OrganisationName(m.Info)
	if w.IsVietnamese() {
		w.WriteParagraphf("%s,%s %s tổ chức %s.", prose.UpperFirst(day), w.placeClause(), organisation,
			w.MeetingName(title))
	} else {
		w.WriteParagraphf("%s held %s on %s.", organisation, prose.WithDefiniteArticle(title), day)
	}

	directions := w.CaptureBlocks(w.writeDirections)
	w.WriteBlocks(directions...)
	w.writeAttendanceInNews()

	var guests []string
	for _, g := range m.GuestsAttending() {
		if len(directions) == 0 || !w.gaveDirections(g) { // otherwise they are already named
			guests = append(guests, prose.LowerHonorific(w.GuestForDocument(g).String()))
		}
	}
	if len(guests) > 0 {
		w.WriteParagraph(
			w.Localise(lang.Text{"Tới dự Hội nghị có %s", "Also present: %s"}, prose.AsSentence(w.JoinNames(guests))))
	}

	w.writeReportsInNews()
	for _, e := range m.Elections {
		names := meeting.Names(m.Winners(e))
		if len(names) > 0 {
			winners := w.votes.WinnersSentenceInNews(m.LastRound(e), names)
			w.WriteParagraph(prose.JoinSentences(winners, w.votes.QuorumRemark(m.Wins(e)...)))
		}
	}
	w.writeDecisionsInNews()
	w.writePledgeTotal()

	d := w.NewDocument(name.Normalize(m.Info.Title))
	d.Letterhead = document.Letterhead{}
	d.Name = w.Localise(lang.Text{"Tin ngắn", "News item"})
	return []document.Document{d}
}

// writeAttendanceInNews writes how many attended, and says so if the meeting never had a quorum.
func (w *writer) writeAttendanceInNews() {
	lackedQuorum := len(w.M.Rounds) == 0 && w.lackedQuorumSince(w.firstQuorumCheckTime())
	if !lackedQuorum || !w.M.IsWeighted() { // the sentences on a weighted quorum have the count
		w.writeAttendanceCount()
	}
	if lackedQuorum {
		w.WriteParagraph(w.quorumSentences(w.attendance.QuorumAt(w.M.ClosedAt, "")))
	}
}

// writeReportsInNews names the reports that a conference of organisations heard. It
// quotes the names of their agenda items, which need not be nouns.
func (w *writer) writeReportsInNews() {
	var reports []string
	for _, it := range w.heldItemsOfType(meeting.Report) {
		isPart := w.M.Parent(it) != nil && w.M.Parent(it).Type == meeting.Report
		if _, confidential := w.M.ClosedSession(it.ID); !confidential && !w.isPassedProposal(it) && !isPart {
			reports = append(reports, "“"+prose.AsClause(it.Name)+"”")
		}
	}
	if len(reports) == 0 || w.Settings.Persons {
		return
	}
	format := lang.Text{"Hội nghị đã nghe %s.", "The meeting heard %s."}
	if w.hadDiscussion() {
		format = lang.Text{
			"Hội nghị đã nghe %s và các ý kiến thảo luận.", "The meeting heard %s, and held a discussion.",
		}
	}
	w.WriteParagraph(w.Localise(format, w.JoinNames(reports)))
}

// writePledgeTotal writes how many members signed the pledge, if any did.
func (w *writer) writePledgeTotal() {
	if signed := w.M.Signed(); signed > 0 {
		w.WriteParagraph(w.Localise(lang.Text{
			"%s/%s đơn vị đã ký giao ước thi đua năm %s.", "%s of %s member(s) signed the pledge for %s.",
		}, w.FormatCount(signed), w.FormatCount(len(w.M.Signatories())), w.M.Info.YearName(w.M.Info.Year+1)))
	}
}

// writeDecisionsInNews writes the decisions of substance that are in force, except
// lost motions, grades and the winners of elections.
func (w *writer) writeDecisionsInNews() {
	decisions := slices.DeleteFunc(slices.Clone(w.M.Decisions), func(d *meeting.Decision) bool {
		r := w.M.Round(d.Round)
		isNews := r == nil || r.Carried() || (r.RatesEveryCandidate() && r.GradeNames() == nil) // a vote of confidence
		return d.Struck != "" || w.M.Procedural(d) || !isNews
	})
	labels := w.itemLabels(decisions)
	for _, d := range decisions {
		text := labels[d.ID] + w.votes.ListedDecisionText(d)
		if w.hasTypedWording(d) {
			w.WriteTypedText(text, w.isTypedOnSeveralLines(d))
		} else {
			w.WriteParagraph(text)
		}
	}
}
