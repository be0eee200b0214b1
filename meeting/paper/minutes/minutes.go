package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Minutes returns the minutes for the current state of m (Biên bản hội nghị, NĐ
// 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.9). They are a draft until the meeting
// closes. Form fields with no value get a blank to fill in by hand, and
// sections other than agenda items are omitted if they have no content. See
// [Sections] for the secretary's own text and wording, and
// [meeting.Meeting.MinutesStyle] for how much detail they have. They lack the
// content of confidential items; see paper.ConfidentialDocuments.
func Minutes(m *meeting.Meeting) document.Document {
	return InStyle(m, m.MinutesStyle())
}

// InStyle is like [Minutes], but with the given amount of detail.
func InStyle(m *meeting.Meeting, style meeting.MinutesStyle) document.Document {
	return newMinutesWriter(m.Public(), style).buildMinutes()
}

func (w *writer) buildMinutes() document.Document {
	m, sections := w.M, w.buildSections()
	title, annexes := cutTitle(&sections[0]), sections[len(sections)-1]
	w.Body = PrintedBlocks(sections[:len(sections)-1]...)
	d := w.NewDocument(w.Phrase("names.minutes"))
	d.File = prose.Slug(w.LocaliseFileName(lang.Text{"biên bản Hội nghị", "minutes"}))
	setTitleFromBlocks(&d, title)
	d.Draft = m.Phase() != meeting.Ended
	w.setStationery(&d)
	w.applyStationeryEdits(&d)
	w.setAnnexes(&d, annexes, "Biên bản")
	return d
}

// generateSections returns all sections of the minutes in printed order, with
// the entries that are generated from the meeting record. An entry may have no
// text.
//
// The agenda items always keep their order. Short minutes gather the decisions
// and actions after them, but before any items that close the meeting.
func (w *writer) generateSections() []Section {
	w.numbered() // the attendance is written by a fork of w, which would number the items again

	head := Section{ID: meeting.HeadSection, Entries: w.minutesEntriesBeforeAgenda()}
	items := w.agendaItemSections(func(*meeting.Item) bool { return true })
	for i := range items {
		w.addAttendanceIfEmpty(&items[i])
	}
	if len(items) > 0 && w.takesCallToOrder(items[0].Item) {
		moveCallToOrder(&head, &items[0])
	}

	closing := len(items)
	for w.listsDecisionsAtEnd() && closing > 0 && items[closing-1].Item.Type == meeting.Closing {
		closing--
	}
	title := w.Localise(lang.Text{"Kết luận, giao nhiệm vụ:", "Conclusions"})
	conclusions := headingEntry(meeting.ConclusionsSection, document.Heading{Level: 1, Text: title})
	sections := slices.Concat([]Section{head}, items[:closing],
		[]Section{w.otherBusinessSection(), {ID: meeting.ConclusionsSection, Entries: []Entry{conclusions}}},
		[]Section{w.decisionsSection()}, items[closing:],
		[]Section{{ID: meeting.EndSection, Entries: append(w.minutesEntriesAfterAgenda(), w.insertedListings()...)}})

	w.markOutdatedEdits(sections)
	for i := range sections {
		sections[i].Entries = w.withHiddenCountCorrections(sections[i].Entries)
	}
	w.addReportAnnexes(sections)
	return append(sections, Section{ID: meeting.AnnexSection, Entries: w.annexes})
}

// minutesEntriesBeforeAgenda returns the entries at the top of the minutes: the
// title, and details such as the attendance and officers.
func (w *writer) minutesEntriesBeforeAgenda() []Entry {
	heading, subject := w.Phrase("names.minutes"), w.SubjectLines()
	entries := w.vietnameseOpeningEntries
	var below []Entry
	switch {
	case !w.IsVietnamese() && w.M.PrintsAsTyped():
		heading, _ = w.englishHeading(heading)
		subject, below, entries = subject[1:], w.englishDateAndPlaceEntries(), w.englishOpeningEntries
	case !w.IsVietnamese():
		heading, subject = w.englishHeading(heading)
		entries = w.englishOpeningEntries
	case w.usesShortMinutes():
		subject = w.BriefSubjectLines()
	}
	title := []document.Block{document.Heading{Level: 1, Text: heading}}
	for _, line := range subject {
		title = append(title, prose.Centred(document.Run{Text: line}))
	}
	company := w.newEntryWithFixedPosition(entrykey.Company, w.writeCompany)
	return slices.Concat([]Entry{headingEntry(meeting.HeadSection, title...)}, below, []Entry{company}, entries())
}

// decisionsSection returns the list of decisions in Vietnamese minutes. In short
// minutes, the actions follow.
func (w *writer) decisionsSection() Section {
	heading := w.CaptureBlocks(func() {
		w.writeSectionHeading("minutes.decisions")
		if w.listsOnlyMajorDecisions() && w.IsVietnamese() && slices.ContainsFunc(w.M.Decisions, w.isMajorDecision) {
			w.WriteParagraph(w.StyleForDecisions().
				Localise(lang.Text{"Hội nghị đã quyết định:", "The meeting decided:"}))
		}
	})
	entries := []Entry{headingEntry(meeting.DecisionsSection, heading...)}
	gathered := w.listsDecisionsAtEnd()
	if w.hasDecisionList() {
		entries = append(entries, w.minutesEntriesForDecisionList()...)
	}
	for _, a := range w.M.Actions {
		if gathered && a.Own() {
			entries = append(entries, w.minutesEntryForAction(a))
		}
	}
	return Section{ID: meeting.DecisionsSection, Entries: entries}
}

// minutesEntriesAfterAgenda returns the entries at the end of the minutes: the
// closing time, the list of attachments and the formal corrections.
func (w *writer) minutesEntriesAfterAgenda() []Entry {
	closing := w.newEntryWithFixedPosition(entrykey.ClosingTime, w.writeClosingTime)
	nextDate := w.newEntryWithFixedPosition(entrykey.NextDate, w.writeNextMeetingDate)
	attachments := w.newEntryWithFixedPosition(entrykey.Attachments, w.writeAttachments)
	if w.IsVietnamese() {
		var approvals []Entry
		for _, r := range w.M.Rounds {
			if w.isPrintedAtEndOfMinutes(r) {
				approvals = append(approvals, w.minutesEntryForVote(r, placeFixed))
			}
		}
		return slices.Concat(approvals, w.minutesEntriesForCorrections(), []Entry{nextDate, attachments, closing})
	}
	return append([]Entry{nextDate, closing, attachments}, w.minutesEntriesForCorrections()...)
}

// Draft returns a copy of the minutes for review, marked as a draft and with
// its own file name. It returns nil before the meeting begins and after the
// minutes are signed.
func Draft(m *meeting.Meeting) []document.Document {
	if m.Began().IsZero() || !m.Signing.IsZero() {
		return nil
	}
	d := Minutes(m)
	d.File += prose.NewFormatter(m).LocaliseFileName(lang.Text{"-du-thao", "-draft"})
	d.Draft = true
	return []document.Document{d}
}

// vietnameseOpeningEntries returns the entries at the top of Vietnamese
// minutes: the time, place, attendance and officers.
func (w *writer) vietnameseOpeningEntries() []Entry {
	officers := func(key string, role meeting.Role) func() {
		return func() {
			w.writeNumberedField(key, prose.AsSentence(prose.TextOrBlankField(w.ListPeople(w.OfficerNames(role)))))
		}
	}

	quorum := w.newEntryWithFixedPosition(entrykey.Quorum, w.writeQuorum)
	attendance := []Entry{
		w.newEntryWithFixedPosition(entrykey.Opening, func() {
			if w.dividesMinutesIntoNumberedParts() {
				w.WriteHeading(1, "I. THỜI GIAN, ĐỊA ĐIỂM, THÀNH PHẦN")
			}
		}),
		w.newEntryWithFixedPosition(entrykey.StartTime, w.writeOpeningTime),
		w.newEntryWithFixedPosition(entrykey.Place, func() {
			w.writeNumberedField("minutes.place", w.placeSentence())
		}),
		w.newEntryWithFixedPosition(entrykey.Participants, func() {
			if w.dividesMinutesIntoNumberedParts() {
				w.writeNumberedField("minutes.attendance", "")
			} else {
				w.writeSectionHeading("minutes.attendance")
			}
		}),
		w.newEntryWithFixedPosition(entrykey.Guests, w.writeGuests),
		w.newEntryWithFixedPosition(entrykey.Attendance, w.writeVietnameseAttendance),
		w.newEntryWithFixedPosition(entrykey.Remarks, w.writeRemarksOnTypedAttendance),
		w.newEntryWithFixedPosition(entrykey.Groups, w.writeOtherAttendeeGroups),
		w.newEntryWithFixedPosition(entrykey.Proxies, w.attendance.WriteProxyList),
	}

	panels := []Entry{
		w.newEntryWithFixedPosition(entrykey.Chairs, officers("minutes.chairs", meeting.Chair)),
		w.newEntryWithFixedPosition(entrykey.Handovers, w.writeChairsInTurn),
		w.newEntryWithFixedPosition(entrykey.Secretaries, officers("minutes.secretaries", meeting.Secretary)),
		w.newEntryWithFixedPosition(entrykey.Credentials, func() {
			w.writePanelMembers(w.WithTerms("Ban thẩm tra tư cách đại biểu"), w.OfficerNames(meeting.Credentials))
		}),
		w.newEntryWithFixedPosition(entrykey.Tellers, func() {
			if !w.putsTellersUnderAgendaItem() {
				w.writePanelMembers(w.Phrase("minutes.tellers"), w.TellerNames())
			}
		}),
		w.newEntryWithFixedPosition(entrykey.Proceedings, func() { w.writeSectionHeading("minutes.course") }),
	}

	if w.concise { // the quorum opens the business
		return slices.Concat(attendance, panels, []Entry{quorum}, w.minutesEntriesForAgendaAdoption())
	}
	return slices.Concat(attendance, []Entry{quorum}, panels)
}

// minutesEntriesForAgendaAdoption returns a slice with the entry for the vote
// that adopted the agenda, if it is printed above the first agenda item.
func (w *writer) minutesEntriesForAgendaAdoption() []Entry {
	at := slices.IndexFunc(w.M.Rounds, w.isPrintedBeforeFirstAgendaItem)
	if at < 0 || w.isListedInConclusions(w.M.Rounds[at]) {
		return nil
	}
	return []Entry{w.minutesEntryForVote(w.M.Rounds[at], placeFixed)}
}

func (w *writer) writeOpeningTime() {
	if w.M.PrintsAsTyped() {
		w.writeVietnameseStartOfPage()
		return
	}
	begun := w.BlankTime() + ", " + w.FormatDate(w.M.Info.Start)
	if !w.M.Began().IsZero() {
		begun = w.FormatDateTime(prose.StartTime(w.M))
	}
	w.writeNumberedField("minutes.begun", prose.AsSentence(begun))
}

// writePanelMembers writes the names of a panel, such as the tellers, after a
// bold label. It writes nothing if there are no names.
func (w *writer) writePanelMembers(label string, names []string) {
	if len(names) > 0 {
		w.WriteLabelled(label, prose.AsSentence(w.ListPeople(names)))
	}
}

// writeClosingTime writes the sentence that says when the meeting closed, once it has begun.
func (w *writer) writeClosingTime() {
	if w.M.Phase() == meeting.Planned && !w.isTypedOver(entrykey.ClosingTime) {
		return
	}
	ended := w.ChooseByLanguage(w.BlankDateTime(), w.BlankTime())
	if t := w.M.ClosedAt; !t.IsZero() {
		ended = w.ChooseByLanguage(w.FormatDateTime(t), w.FormatTime(t))
		if w.concise && w.IsVietnamese() && w.IsTimeOfDayKnown(t) && w.FormatTime(t) == w.FormatClock(t) {
			ended = w.FormatClock(t) + " cùng ngày"
		}
	}
	w.WriteParagraph(w.PhraseOrVariantWithoutTime("minutes.ended", w.M.ClosedAt, "thời gian", ended))
}

// newPartOfMinutes returns a document with the given title, and otherwise the heading of the minutes.
func (w *writer) newPartOfMinutes(title string) document.Document {
	d := w.NewDocument(title)
	d.Subject, d.Letterhead.PlaceDate = w.SubjectLines(), w.MinutesPlaceDateLine()
	if !w.IsVietnamese() {
		d.Heading, d.Subject = w.englishHeading(title)
	}
	return d
}

// englishHeading returns the heading and subject of an English document about a
// past meeting: "Minutes of the Annual General Meeting", "held on Tuesday 3 March
// 2026 at 7.30 pm" and "Place: Village Hall". The American subject omits the
// time, which is in the first sentence of the minutes.
func (w *writer) englishHeading(documentName string) (heading string, subject []string) {
	lines := w.SubjectLines()
	start := prose.StartTime(w.M)
	when := w.EnglishDateAndTimePhrase(start)
	if w.American() {
		when = "on " + w.FormatDay(start)
	}
	subject = append(lines[1:], "held "+when)
	if place := name.Normalize(w.M.Info.Place); place != "" {
		subject = append(subject, w.PlaceLine(place))
	}
	return documentName + " of " + w.TitleWithArticle(lines[0]), subject
}

// englishOpeningEntries returns the entries at the top of English minutes: the
// officers, attendance, apologies and quorum. Unlike in Vietnamese minutes,
// they are short sentences and not fields of a form.
func (w *writer) englishOpeningEntries() []Entry {
	return []Entry{
		w.newEntryWithFixedPosition(entrykey.StartTime, w.writeCallToOrder),
		w.newEntryWithFixedPosition(entrykey.Chairs, func() { w.writeOfficersInRole("minutes.chairs", meeting.Chair) }),
		w.newEntryWithFixedPosition(entrykey.Handovers, w.writeChairsInTurn),
		w.newEntryWithFixedPosition(entrykey.Secretaries, func() {
			w.writeOfficersInRole("minutes.secretaries", meeting.Secretary)
		}),
		w.newEntryWithFixedPosition(entrykey.Attendance, w.writeMembers),
		w.newEntryWithFixedPosition(entrykey.Guests, w.writeGuests),
		w.newEntryWithFixedPosition(entrykey.Remarks, w.writeRemarksOnTypedAttendance),
		w.newEntryWithFixedPosition(entrykey.Groups, w.writeOtherAttendeeGroups),
		w.newEntryWithFixedPosition(entrykey.Proxies, w.attendance.WriteProxyList),
		w.newEntryWithFixedPosition(entrykey.Tellers, w.writeEnglishTellers),
		w.newEntryWithFixedPosition(entrykey.Quorum, w.writeQuorum),
	}
}

// hasCallToOrder reports whether the minutes begin with the American call to order. On a
// page, they do only if that sentence has a time to report.
func (w *writer) hasCallToOrder() bool {
	_, clock := w.unstatedStart(entrykey.StartTime)
	isWanted := !w.printsAsTyped() || clock != "" || w.isTypedOver(entrykey.StartTime)
	return w.American() && !w.M.Began().IsZero() && isWanted && !w.givesWay(entrykey.StartTime, meeting.OpenedDetail)
}

// takesCallToOrder reports whether the American call to order belongs under first, the meeting's first
// item. It stays in the head if that item does not print, or if the secretary has arranged the head.
func (w *writer) takesCallToOrder(first *meeting.Item) bool {
	if !w.American() || w.M.PrintsAsTyped() || first.Type != meeting.Opening {
		return false
	}

	_, isConfidential := w.M.ClosedSession(first.ID)
	isPrinted := len(first.Spans) > 0 && !isConfidential && !w.M.IsOmittedFromMinutes(first)
	isInHead := w.M.SectionOf(entrykey.StartTime) == meeting.HeadSection
	return isPrinted && !isInHead
}

// moveCallToOrder moves the call to order from the head of the minutes to just below the heading of item.
func moveCallToOrder(head, item *Section) {
	at := slices.IndexFunc(head.Entries, func(e Entry) bool { return e.Key == entrykey.StartTime })
	item.Entries = slices.Insert(item.Entries, 1, head.Entries[at])
	head.Entries = slices.Delete(head.Entries, at, at+1)
}

// writeCallToOrder writes the first sentence of American minutes, once the
// meeting has begun.
func (w *writer) writeCallToOrder() {
	if !w.hasCallToOrder() {
		return
	}
	presiding := ""
	if chairs := w.openingChairs(); len(chairs) > 0 {
		chair := w.PersonForDocument(chairs[0].Person).Called()
		if chairs[0].Person.Name == "" {
			chair = prose.WithDefiniteArticle(chair)
		}
		presiding = ", " + chair + " presiding"
	}
	w.WriteParagraph(w.FormatTextWithTimeIfKnown(prose.TimedText{
		Timed:   lang.Same("The meeting was called to order at %[2]s%[1]s."),
		Untimed: lang.Same("The meeting was called to order%s."),
	}, prose.StartTime(w.M), presiding))
}

// writeNameList writes names after a bold label. A short list is one paragraph.
// A longer one has a line per name, unless that would fill the page.
func (w *writer) writeNameList(label string, names []string) {
	const maxVietnameseInline = 3 // each Vietnamese name comes with an office
	join := w.ListPeople
	isFirst := func(u *meeting.Unit) bool { return len(names) > 0 && strings.HasPrefix(names[0], u.Name) }
	if !w.Settings.Persons && slices.ContainsFunc(w.M.Units, isFirst) { // "Bà Rịa" is a place
		join = w.JoinNames
	}
	joined := prose.AsSentence(prose.TextOrBlankField(join(names)))
	inlineAllowed := len(names) <= maxVietnameseInline || !w.IsVietnamese() || w.usesShortMinutes()
	fitsInline := inlineAllowed && len(joined) <= prose.MaxInlineListBytes
	if fitsInline || len(names) > prose.MaxNameLines || w.concise {
		w.WriteLabelled(label, joined)
		return
	}
	w.WriteLabelled(label, "")
	w.WriteList(names)
}

// joinLines joins the lines of s with semicolons.
func joinLines(s string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(name.Normalize(line), ";, ")
	}
	return prose.JoinSemicolons(lines)
}

// placeSentence returns the place of the meeting as a Vietnamese sentence.
func (w *writer) placeSentence() string {
	place := prose.TextOrBlankField(w.M.Info.Place)
	return prose.AsSentence(markup.CapitaliseFirstWord(place))
}
