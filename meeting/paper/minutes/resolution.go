package minutes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Resolution returns the resolution of a congress (Nghị quyết đại hội): its
// [minutes.OwnResolution], or else its decisions and the people it elected. It is a
// draft until the congress closes, and stays one if the last vote on it was
// lost. It returns nil for other meetings, and if nothing was decided.
func Resolution(m *meeting.Meeting) []document.Document {
	w := newWriter(m)
	if !w.MeetingType.IsCongress {
		return nil
	}

	heading, subject := resolutionHeading, w.SubjectLines()
	if own := (annexedReport{lines: OwnResolution(m)}); own.lines != nil {
		heading, subject = splitResolutionTitle(own.title(), subject)
		w.WriteBlocks(own.body()...)
	} else if clauses := w.CaptureBlocks(w.writeRecordedClauses); clauses != nil {
		w.writeResolutionPreamble()
		w.WriteBlocks(clauses...)
	}
	if len(w.Body) == 0 {
		return nil
	}
	w.writeEndOfDocumentMark()

	d := w.NewDocument(heading)
	d.Letterhead.Number = w.ReferenceLine("", "NQ-ĐH")
	d.Letterhead.PlaceDate = w.PlaceDateLine(w.FormatDate(prose.MeetingDay(m)))
	d.Letterhead.Agency = cmp.Or(w.congressLetterheadName(), d.Letterhead.Agency)
	d.Subject, d.Receivers = subject, w.RecipientLines()
	d.Signatures = w.ChairSignatures()
	d.Draft = m.Phase() != meeting.Ended || w.wasResolutionLost()
	return []document.Document{d}
}

const resolutionHeading = "NGHỊ QUYẾT"

// OwnResolution returns the lines of the secretary's text for [Resolution], or nil if she gave none.
// The first is its title. See [meeting.ResolutionKey].
func OwnResolution(m *meeting.Meeting) []string {
	for _, key := range m.EditedEntryKeys() {
		if !key.IsResolution() {
			continue
		}
		for _, r := range newWriter(m).annexedReportsIn(m.SectionOf(key)) {
			if r.key == key && len(r.lines) > 1 {
				return r.lines
			}
		}
	}
	return nil
}

// splitResolutionTitle divides the secretary's title into the type of document and its subject.
// If the title has only the type, the subject is usual.
func splitResolutionTitle(title string, usual []string) (heading string, subject []string) {
	end := min(len(title), len(resolutionHeading))
	switch rest := strings.TrimLeft(title[end:], " –"); {
	case !strings.EqualFold(title[:end], resolutionHeading):
		return title, nil
	case rest == "":
		return resolutionHeading, usual
	default:
		return resolutionHeading, []string{rest}
	}
}

// wasResolutionLost reports whether the last vote on the resolution itself was lost. It is also
// true if there were such votes, and all were cancelled, or if there was no quorum to hold one.
func (w *writer) wasResolutionLost() bool {
	m, wasCancelled := w.M, false
	for _, d := range slices.Backward(m.Decisions) {
		switch r := m.Round(d.Round); {
		case m.Matter(d.ID) != meeting.OwnResolution:
		case d.Struck == "":
			return r != nil && !r.Carried()
		case r != nil:
			wasCancelled = true
		}
	}
	return wasCancelled || w.lackedQuorumForResolution()
}

// onlyAdoptsResolution reports whether d adopts the resolution itself, and so is not one of its clauses.
// Further words after "Thông qua biên bản, nghị quyết Đại hội" may decide more, such as a mandate or a fee.
func (w *writer) onlyAdoptsResolution(d *meeting.Decision) bool {
	if w.M.Matter(d.ID) != meeting.OwnResolution {
		return false
	}

	words := d.Text
	if r := w.M.Round(d.Round); r != nil {
		words = r.Subject
	}
	_, adopted, _ := strings.Cut(name.Search(words), "bien ban ")
	return !strings.Contains(adopted, "dai hoi ")
}

// writeRecordedClauses writes the decisions, elections and actions of a congress as numbered clauses.
func (w *writer) writeRecordedClauses() {
	m, n := w.M, 0
	nextNumber := func() string { n++; return strconv.Itoa(n) + ". " }
	for _, d := range m.Decisions {
		r := m.Round(d.Round)
		isClause := r == nil || r.Carried() || r.RatesEveryCandidate() // winners are listed below
		if isClause && d.Struck == "" && !m.Procedural(d) && !w.onlyAdoptsResolution(d) {
			w.writeDecision(nextNumber(), d)
		}
	}

	for _, e := range m.Elections {
		var names []string
		for _, win := range m.Wins(e) {
			names = append(names, w.CandidateWithOffice(win.Candidate).String())
		}
		if len(names) > 0 {
			w.WriteParagraphf("%s%s:", nextNumber(),
				prose.UpperFirst(w.votes.WinnersResultPhrase(m.LastRound(e), names)))
			w.WriteList(names)
			w.WriteParagraph(w.votes.QuorumRemark(m.Wins(e)...))
			if left := e.Rule.Quota - len(names); left > 0 {
				w.WritePhrase("votes.seats-left", "số chỗ", w.terms.FormatSeats(m.LastRound(e), left))
			}
		}
	}

	actions := slices.DeleteFunc(slices.Clone(m.Actions), func(a *meeting.Action) bool {
		return !w.isAssignedByCongress(a)
	})
	for _, a := range withoutMentionedDetails(actions) {
		w.writeActionKeepingAsterisksInNames(a, func(a *meeting.Action) {
			text := w.actionSentence(a, "")
			if prose.IsMultiline(text) {
				text = prose.ReplacePastedBullets(text)
			} else {
				text = prose.PunctuateTypedListItem(w.UpperFirstUnlessName(text, a.Owner, a.With))
			}
			w.writeNumberedDecisionText(nextNumber(), text, prose.IsMultiline(text))
		})
	}
}

// writeResolutionPreamble writes when the congress met, how many attended, and
// which reports it heard.
func (w *writer) writeResolutionPreamble() {
	verb := " họp "
	if strings.Contains(w.Settings.MeetingNoun, "họp") { // not "Kỳ họp thứ ba họp ngày…"
		verb = " diễn ra "
	}

	met := prose.WithCommaAfterOffice(prose.AsClause(w.M.Info.Title)) + verb +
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

	body := w.WithTerms(w.resolvingBody())
	resolves := prose.NormaliseUpper(body) + " QUYẾT NGHỊ:"
	if after := w.afterHearingReportsClause(prose.JoinSemicolons(reports)); after != "" {
		w.WriteParagraphf("%s%s", after, body)
		resolves = "QUYẾT NGHỊ:"
	}
	w.WriteBlocks(prose.Centred(document.Run{Text: resolves, Bold: true}))
}

// resolvingBody returns the name of those who adopt the resolution, for the middle of a sentence.
func (w *writer) resolvingBody() string {
	return cmp.Or(w.ForDecidingBody().Settings.MeetingNoun, "Đại hội")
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

// isAssignedByCongress reports whether the congress itself assigned action.
// It is false for an action from a senior guest, who speaks under a separate
// agenda item.
func (w *writer) isAssignedByCongress(action *meeting.Action) bool {
	it := w.M.Item(action.Item)
	fromSuperior := it != nil && it.Type == meeting.Directing
	if !w.MeetingType.IsCongress || !action.Own() || fromSuperior {
		return false
	}

	ownNames := []string{"Đại hội", "Đoàn Chủ tịch", w.resolvingBody()}
	isAssigner := func(own string) bool { return name.Equal(action.By, own) }
	return w.assignerRemark(*action) == "" || slices.ContainsFunc(ownNames, isAssigner)
}
