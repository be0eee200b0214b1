package polling

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
)

// Counts returns the tellers' reports (Biên bản kiểm phiếu), one for each
// motion, election or award that was decided by secret ballot, with all of its finished
// rounds. Votes on a combined ballot paper share a report. A report is a draft
// while a further round is open.
func Counts(m *meeting.Meeting) []document.Document { return countsOf(m, GroupByBallotPaper(m)) }

// CountsWithoutChoices is like [Counts], but omits the reports that only choose between options.
func CountsWithoutChoices(m *meeting.Meeting) []document.Document {
	onlyChooses := func(elections []*meeting.Election) bool {
		return !slices.ContainsFunc(elections, func(e *meeting.Election) bool { return !e.IsChoice() })
	}
	return countsOf(m, slices.DeleteFunc(GroupByBallotPaper(m), onlyChooses))
}

// countsOf returns the tellers' reports on the motions of m and on papers, which holds the elections of
// each ballot paper.
func countsOf(m *meeting.Meeting, papers [][]*meeting.Election) []document.Document {
	var out []document.Document
	used := prose.FileNamer{}
	for _, elections := range papers {
		var rounds []*meeting.Round
		for _, e := range elections {
			rounds = append(rounds, m.RoundsOn(e)...)
		}
		ended := slices.DeleteFunc(slices.Clone(rounds), func(r *meeting.Round) bool { return r.State == meeting.Open })
		if !slices.ContainsFunc(ended, func(r *meeting.Round) bool { return r.Method.Secret() }) {
			continue
		}
		w := newReportWriter(m)
		d := w.buildTellersReport(elections, ended,
			used.UniqueName(w.LocaliseFileName(tellersReportFile), w.fileNameSubject(elections)))
		d.Draft = len(ended) < len(rounds)
		byID := func(a, b *meeting.Election) int { return cmp.Compare(a.ID, b.ID) }
		d.Vote = string(slices.MinFunc(elections, byID).ID) // the order of the elections may change
		out = append(out, d)
	}
	for _, r := range MotionsDecidedBySecretBallot(m) {
		out = append(out, newReportWriter(m).buildMotionTellersReport(r, used))
	}
	return out
}

// tellersReportFile starts the file name of a tellers' report.
var tellersReportFile = lang.Text{"bien-ban-kiem-phieu", "tellers-report"}

// newReportWriter returns a writer for a tellers' report, which is as detailed as the minutes of m.
func newReportWriter(m *meeting.Meeting) *writer {
	w := newWriter(m)
	w.votes.Concise = m.MinutesStyle() == meeting.ConciseMinutes
	return w
}

// writeTellersReportHead writes the time, the place and the tellers of the first vote in a
// tellers' report. Only the Vietnamese form and the full record have blanks for missing details.
func (w *writer) writeTellersReportHead(first *meeting.Round) {
	write := func(key, value string) {
		if value != "" || w.IsVietnamese() || !w.votes.Concise {
			w.WriteField(key, prose.AsSentence(prose.TextOrBlankField(value)))
		}
	}
	write("minutes.begun", w.FormatDateTime(first.Opened))
	write("minutes.place", w.M.Info.Place)
	write("minutes.tellers", w.ListPeople(w.TellerNames()))
}

func (w *writer) buildTellersReport(
	elections []*meeting.Election, rounds []*meeting.Round, file string,
) document.Document {
	counted := slices.DeleteFunc(slices.Clone(rounds), func(r *meeting.Round) bool { return r.Stated != nil })
	w.writeTellersReportHead(counted[0])

	for _, e := range elections {
		electionRounds := slices.DeleteFunc(slices.Clone(rounds), func(r *meeting.Round) bool {
			return r.Election != e.ID
		})
		for _, r := range electionRounds {
			w.votes.WriteCombinedPaperNote(r)
			if len(elections) > 1 && r == electionRounds[0] {
				w.WriteHeading(1, prose.UpperFirst(w.terms.ElectionOrAwardPurpose(e)))
			}
			if len(electionRounds) > 1 {
				w.WriteHeading(1, w.Localise(lang.Text{"Lần %d:", "Round %d"}, r.Number))
			}
			w.votes.WriteInTellersReport(r)
		}
		for _, c := range votes.ChangesToRemovedResults(w.M) {
			if c.Vote().Election == e.ID {
				w.votes.WriteResultChange(c)
			}
		}
	}

	last := counted[0]
	for _, r := range counted {
		if r.Election == last.Election || !w.countEndedAt(r).Before(w.countEndedAt(last)) {
			last = r
		}
	}
	ended := cmp.Or(w.countEndedAt(last), last.Voided)
	end := w.FormatDateTime(ended)
	if last.Settlement != nil { // the settlement appears above with a later time
		end += w.terms.UseAwardTermsUnlessElection(w.M.Election(last.Election),
			w.Localise(lang.Text{", trước khi giải quyết số còn lại", ", before the unfilled seats were settled"}))
	}
	w.WriteParagraph(w.PhraseOrVariantWithoutTime("count.ended", ended, "thời gian", end))

	return w.newTellersDocument(file, "names.count", w.terms.PurposeOfVotes(elections))
}

// countEndedAt returns when the tellers finished with r at the meeting, including any
// correction to the count. It is zero if r has not ended.
func (w *writer) countEndedAt(r *meeting.Round) time.Time {
	at := r.Ended
	if counted, ok := countedBeforeAnnouncement(w.M, r); ok {
		at = counted
	}

	for _, c := range r.CountCorrections {
		if !c.AfterClose && !at.IsZero() && c.At.After(at) {
			at = c.At
		}
	}
	return at
}

// countedBeforeAnnouncement returns the time of the last entry in the count of r. ok is false
// unless another agenda item began between that entry and the declaration of the result.
func countedBeforeAnnouncement(m *meeting.Meeting, r *meeting.Round) (at time.Time, ok bool) {
	hasMovedOn := false
	for _, s := range m.TimedSteps() {
		switch b := s.Body.(type) {
		case meeting.ItemBegun:
			hasMovedOn = true
		case meeting.RoundDeclared:
			if b.Round == r.ID {
				return at, hasMovedOn && !at.IsZero() && at.Before(r.Ended)
			}
		case meeting.RoundSettled, meeting.SeatDeclined: // of another vote on the same ballot paper
		default:
			if id := meeting.FieldID(b, meeting.RoundField); id == r.ID || (id != "" && id == r.Sheet) {
				at, hasMovedOn = s.Event.Occurred, false
			}
		}
	}
	return at, false
}

// newTellersDocument returns a document that the tellers sign. In Vietnamese it
// has a blank for its reference number.
func (w *writer) newTellersDocument(file, headingKey, subject string) document.Document {
	d := w.NewDocument(w.Phrase(headingKey))
	d.File = file
	d.Letterhead.Number, d.Letterhead.PlaceDate = w.ReferenceLine("", w.M.Info.Symbol), w.MinutesPlaceDateLine()
	d.Subject = append([]string{prose.KeepNamesTogether(w.M, prose.UpperFirst(subject))}, w.BriefSubjectLines()...)
	d.Signatures = w.TellersSignatures()
	return d
}

// MotionsDecidedBySecretBallot returns the motions that have a result from a secret
// ballot, even a void result. If several motions shared a ballot paper, only
// the first is included.
func MotionsDecidedBySecretBallot(m *meeting.Meeting) []*meeting.Round {
	return slices.DeleteFunc(slices.Clone(m.Rounds), func(r *meeting.Round) bool {
		return !r.IsMotion() || !r.Method.Secret() || len(r.Verdict.Names) == 0 ||
			r != votes.DecidedMotionsOnSamePaper(m, r)[0]
	})
}

// buildMotionTellersReport returns the report of the tellers (vote counters) on
// a motion.
func (w *writer) buildMotionTellersReport(motion *meeting.Round, usedFileNames prose.FileNamer) document.Document {
	w.writeTellersReportHead(motion)
	purpose, ended := w.terms.MotionLabelForSecretBallot(motion), w.countEndedAt(motion)
	if motion.IsMotionOnCombinedPaper() {
		w.votes.WriteSharedPaperMotionsInTellersReport(motion)
		questions := votes.DecidedMotionsOnSamePaper(w.M, motion)
		byEnd := func(a, b *meeting.Round) int { return w.countEndedAt(a).Compare(w.countEndedAt(b)) }
		ended = w.countEndedAt(slices.MaxFunc(questions, byEnd))
		purpose = w.Localise(lang.Text{"các nội dung biểu quyết số %d đến %d", "motions %d to %d"},
			motion.Number, questions[len(questions)-1].Number)
	} else {
		w.votes.WriteInTellersReport(motion)
	}
	w.WriteParagraph(w.PhraseOrVariantWithoutTime("count.ended", ended, "thời gian", w.FormatDateTime(ended)))
	file := usedFileNames.UniqueName(w.LocaliseFileName(tellersReportFile), purpose)
	d := w.newTellersDocument(file, "names.count", purpose)
	d.Vote = string(motion.ID)
	return d
}
