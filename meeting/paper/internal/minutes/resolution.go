package minutes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// Resolution implements [thuky/meeting/paper.Resolution].
func Resolution(m *meeting.Meeting) []document.Document {
	w := newWriter(m)
	if !w.MeetingType.IsCongress {
		return nil
	}
	w.writeResolutionPreamble()
	var adoption *meeting.Round // the vote on the resolution itself
	n, lost := 0, false
	// Anything recorded after the adoption was not part of the adopted text.
	afterAdoption := func(at time.Time) bool { return adoption != nil && !lost && at.After(adoption.Ended) }
	nextNumber := func() string { n++; return strconv.Itoa(n) + ". " }
	for _, d := range m.Decisions {
		r := m.Round(d.Round)
		failed := r != nil && !r.Carried() && !r.RatesEveryCandidate()
		onCandidates := r != nil && r.Title != "" && !r.RatesEveryCandidate() // the winners are listed below
		switch {
		case d.Struck != "" || onCandidates:
		case m.Matter(d.ID) == meeting.OwnResolution:
			lost, adoption = failed, r
		case !failed && !afterAdoption(d.At) && !m.Procedural(d):
			w.writeDecision(nextNumber(), d)
		}
	}
	for _, t := range m.Titles {
		var names []string
		for _, win := range m.Wins(t) {
			line := w.CandidateWithOffice(win.Candidate).String()
			if afterAdoption(timeOfWin(win)) {
				line += " (có kết quả sau khi thông qua Nghị quyết)"
			}
			names = append(names, line)
		}
		if len(names) > 0 {
			w.WriteParagraphf("%s%s:", nextNumber(),
				prose.UpperFirst(w.votes.WinnersResultPhrase(m.LastRound(t), names)))
			w.WriteList(names)
			if left := t.Rule.Quota - len(names); left > 0 {
				w.WritePhrase("votes.seats-left", "số chỗ", w.terms.FormatSeats(m.LastRound(t), left))
			}
		}
	}
	actions := slices.DeleteFunc(slices.Clone(m.Directives), func(d *meeting.Directive) bool {
		return !w.isAssignedByCongress(d) || afterAdoption(d.At)
	})
	for _, d := range withoutMentionedDetails(actions) {
		w.writeActionKeepingAsterisksInNames(d, func(d *meeting.Directive) {
			text := w.actionSentence(d, "")
			if prose.IsMultiline(text) {
				text = prose.ReplacePastedBullets(text)
			} else {
				text = prose.PunctuateTypedListItem(w.UpperFirstUnlessName(text, d.Owner, d.With))
			}
			w.writeNumberedDecisionText(nextNumber(), text, prose.IsMultiline(text))
		})
	}
	if n == 0 {
		return nil
	}
	if adoption != nil && !lost {
		adopted := w.FormatTextWithTimeIfKnown(prose.TimedText{
			Timed:   lang.Same("Nghị quyết này đã được Đại hội biểu quyết thông qua lúc %s"),
			Untimed: lang.Same("Nghị quyết này đã được Đại hội biểu quyết thông qua"),
		}, adoption.Opened)
		w.WriteTypedText(strings.TrimSpace(adopted+" "+w.votes.QualifyingRemark(adoption))+"./.", false)
	} else {
		w.writeEndOfDocumentMark()
	}
	d := w.NewDocument("NGHỊ QUYẾT")
	d.Letterhead.Number = w.ReferenceLine("", "NQ-ĐH")
	d.Letterhead.PlaceDate = w.PlaceDateLine(w.FormatDate(prose.MeetingDay(m)))
	d.Letterhead.Agency = cmp.Or(w.congressLetterheadName(), d.Letterhead.Agency)
	d.Subject, d.Receivers = w.SubjectLines(), w.RecipientLines()
	d.Signatures = w.ChairSignatures()
	d.Draft = m.Phase() != meeting.Ended || lost
	return []document.Document{d}
}

// timeOfWin returns when win was declared or, after a tie, settled. A win that came
// from a corrected count dates from the new declaration.
func timeOfWin(win meeting.Win) time.Time {
	if win.Settled {
		return win.Round.Settlement.At
	}
	for _, c := range slices.Backward(win.Round.CountCorrections) {
		if c.ChangedOutcome && !slices.Contains(c.Before.Winners(), win.Name) {
			return c.At
		}
	}
	return win.Round.Ended
}

// writeResolutionPreamble writes when the congress met, how many attended, and
// which reports it heard.
func (w *writer) writeResolutionPreamble() {
	met := prose.WithCommaAfterOffice(prose.AsClause(w.M.Info.Title)) + " họp " +
		w.FormatDate(prose.MeetingDay(w.M)) + "," + w.placeClause()
	if turnout := w.turnoutSentence(w.attendance.OverallTurnout()); turnout == "" {
		w.WriteParagraph(strings.TrimSuffix(met, ",") + ".")
	} else {
		attendance := prose.LowerFirst(prose.AsClause(turnout))
		w.WriteParagraphf("%s %s.%s", met, attendance, w.attendance.DescribeOtherVoters(w.M.Rounds))
	}
	var reports []string
	for _, it := range w.heldItemsOfType(meeting.Report) {
		reports = append(reports, "“"+prose.AsClause(it.Name)+"”")
	}
	resolves := "ĐẠI HỘI QUYẾT NGHỊ:"
	if after := w.afterHearingReportsClause(prose.JoinSemicolons(reports)); after != "" {
		w.WriteParagraphf("%sĐại hội", after)
		resolves = "QUYẾT NGHỊ:"
	}
	w.WriteBlocks(prose.Centred(document.Run{Text: resolves, Bold: true}))
}

// congressLetterheadName returns the name of a congress for the letterhead of
// its resolution, which is the meeting's title. It returns "" unless that title
// names the organisation. Shareholders use their company's letterhead.
func (w *writer) congressLetterheadName() string {
	if w.M.IsWeighted() || !w.TitleNamesOrganisation() {
		return ""
	}
	return w.CongressLetterheadName()
}

// isAssignedByCongress reports whether the congress itself assigned the action
// d. It is false for an action from a senior guest, who speaks under a separate
// agenda item.
func (w *writer) isAssignedByCongress(d *meeting.Directive) bool {
	it := w.M.Item(d.Item)
	fromSuperior := it != nil && it.Part == meeting.Directing
	if !w.MeetingType.IsCongress || !d.Own() || fromSuperior {
		return false
	}
	return w.assignerRemark(*d) == "" || name.Equal(d.By, "Đại hội") || name.Equal(d.By, "Đoàn Chủ tịch")
}
