package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// Minutes returns the minutes for the current state of m (Biên bản hội nghị, NĐ
// 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.9). They are a draft until the meeting
// closes. Form fields with no value get a blank to fill in by hand, and
// sections other than agenda items are omitted if they have no content. See
// [MinutesSections] for the secretary's own text and wording, and
// [meeting.Meeting.MinutesStyle] for how much detail they have. They lack the
// content of confidential items; see [ConfidentialDocuments].
func Minutes(m *meeting.Meeting) Document {
	return newMinutesWriter(m.Public(), m.MinutesStyle()).buildMinutes()
}

func (w *writer) buildMinutes() Document {
	m, sections := w.m, w.buildSections()
	title, annexes := sections[0].Entries[0], sections[len(sections)-1]
	sections[0].Entries = sections[0].entriesAfterHeading()
	w.body = printedBlocks(sections[:len(sections)-1]...)
	d := w.newDocument(slug(w.localise(lang.Text{"biên bản Hội nghị", "minutes"})), w.phrase("names.minutes"))
	d.setTitleFromBlocks(title.Printed)
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.referenceLine(m.Info.Number, m.Info.Symbol)
	d.Letterhead.PlaceDate = w.minutesPlaceDateLine()
	d.Signatures = w.signatureBlocksForDocument("minutes", w.minutesSignatures()...)
	// Minutes need not be sent to anybody. Before the meeting, they are a form with blanks.
	if len(m.Info.Receiver) > 0 || m.Phase() == meeting.Planned {
		d.Receivers = w.minutesRecipients()
	}
	d.Annexes = groupEntriesIntoAnnexes(annexes)
	return d
}

// generateSections returns all sections of the minutes in printed order, with
// the entries that are generated from the meeting record. An entry may have no
// text.
//
// The agenda items always keep their order. Short minutes gather the decisions
// and actions after them, but before any items that close the meeting.
func (w *writer) generateSections() []Section {
	head := Section{ID: meeting.HeadSection, Entries: w.minutesEntriesBeforeAgenda()}
	items := w.agendaItemSections()
	closing := len(items)
	for w.listsDecisionsAtEnd() && closing > 0 && items[closing-1].Item.Part == meeting.Closing {
		closing--
	}
	title := w.localise(lang.Text{"Kết luận, giao nhiệm vụ:", "Conclusions"})
	conclusions := headingEntry(meeting.ConclusionsSection, Heading{Level: 1, Text: title})
	sections := slices.Concat([]Section{head}, items[:closing],
		[]Section{w.otherBusinessSection(), {ID: meeting.ConclusionsSection, Entries: []Entry{conclusions}}},
		[]Section{w.decisionsSection()}, items[closing:],
		[]Section{
			{ID: meeting.EndSection, Entries: append(w.minutesEntriesAfterAgenda(), w.insertedActionRecaps()...)},
		})
	return append(sections, Section{ID: meeting.AnnexSection, Entries: w.annexes})
}

// Keys of entries that other entries refer to.
const (
	attendanceKey = "head/attendance"
	tellersKey    = "tellers/names"
)

// proceedingsHeadingKey identifies the heading above the agenda items of
// Vietnamese minutes.
const proceedingsHeadingKey = "head/course"

// minutesEntriesBeforeAgenda returns the entries at the top of the minutes: the
// title, and details such as the attendance and officers.
func (w *writer) minutesEntriesBeforeAgenda() []Entry {
	heading, subject := w.phrase("names.minutes"), w.subjectLines()
	entries := w.vietnameseOpeningEntries
	switch {
	case !w.isVietnamese():
		heading, subject = w.englishHeading(heading)
		entries = w.englishOpeningEntries
	case w.usesShortMinutes():
		subject = w.briefSubjectLines()
	}
	title := []Block{Heading{Level: 1, Text: heading}}
	for _, line := range subject {
		title = append(title, Paragraph{Runs: []Run{{Text: line}}, Center: true})
	}
	return append([]Entry{headingEntry(meeting.HeadSection, title...)}, entries()...)
}

// decisionsSection returns the list of decisions in Vietnamese minutes. In short
// minutes, the actions follow.
func (w *writer) decisionsSection() Section {
	heading := w.captureBlocks(func() {
		w.writeSectionHeading("minutes.decisions")
		if w.listsOnlyMajorDecisions() && w.isVietnamese() && slices.ContainsFunc(w.m.Decisions, w.isMajorDecision) {
			w.writeParagraph(w.styleForDecisions().
				localise(lang.Text{"Hội nghị đã quyết định:", "The meeting decided:"}))
		}
	})
	entries := []Entry{headingEntry(meeting.DecisionsSection, heading...)}
	gathered := w.listsDecisionsAtEnd()
	repeated := w.isVietnamese() && !w.usesShortMinutes() && !w.forReading // listeners have heard each under its item
	if gathered || (repeated && !w.conclusionsAddNothing()) {
		entries = append(entries, w.minutesEntriesForDecisionList()...)
	}
	for _, d := range w.m.Directives {
		if gathered && d.Own() {
			entries = append(entries, w.minutesEntryForAction(d, d.At))
		}
	}
	return Section{ID: meeting.DecisionsSection, Entries: entries}
}

// conclusionsAddNothing reports whether the list of decisions in concise minutes
// would only repeat the sentences under the agenda items. It would if every decision
// of substance is a result without figures, and assigns no action.
func (w *writer) conclusionsAddNothing() bool {
	listed := slices.DeleteFunc(slices.Clone(w.m.Decisions), func(d *meeting.Decision) bool {
		return !w.isMajorDecision(d)
	})
	needsSummary := func(d *meeting.Decision) bool {
		r := w.m.Round(d.Round)
		return r == nil || r.Stated == nil || w.m.Task(d.ID) != nil
	}
	return w.listsOnlyMajorDecisions() && len(listed) > 0 && !slices.ContainsFunc(listed, needsSummary)
}

// minutesEntriesAfterAgenda returns the entries at the end of the minutes: the
// closing time, the list of attachments and the formal corrections.
func (w *writer) minutesEntriesAfterAgenda() []Entry {
	closing := w.newEntryWithFixedPosition("end/time", w.writeClosingTime)
	nextDate := w.newEntryWithFixedPosition("end/next-date", w.writeNextMeetingDate)
	attachments := w.newEntryWithFixedPosition("end/attachments", w.writeAttachments)
	if w.isVietnamese() {
		var approvals []Entry
		for _, r := range w.m.Rounds {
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
func Draft(m *meeting.Meeting) []Document {
	if m.Began().IsZero() || !m.Signing.IsZero() {
		return nil
	}
	d := Minutes(m)
	d.File += newMeetingTextFormatter(m).localise(lang.Text{"-du-thao", "-draft"})
	d.Draft = true
	return []Document{d}
}

// vietnameseOpeningEntries returns the entries at the top of Vietnamese
// minutes: the time, place, attendance and officers.
func (w *writer) vietnameseOpeningEntries() []Entry {
	officers := func(key string, role meeting.Role) func() {
		return func() { w.writeField(key, asSentence(textOrBlankField(joinPeople(w.officerNames(role))))) }
	}
	quorum := w.newEntryWithFixedPosition("head/quorum", func() {
		switch {
		case w.showsAttendanceAsTotals():
			w.writeHeadCountQuorum()
		case w.concise:
			w.writeConciseQuorum()
		case !w.usesShortMinutes():
			w.writeQuorum()
		}
	})
	attendance := []Entry{
		w.newEntryWithFixedPosition("head/opening", func() {
			if w.dividesMinutesIntoNumberedParts() {
				w.writeHeading(1, "I. THỜI GIAN, ĐỊA ĐIỂM, THÀNH PHẦN")
			}
		}),
		w.newEntryWithFixedPosition("head/time", w.writeOpeningTime),
		w.newEntryWithFixedPosition("head/place", func() {
			w.writeField("minutes.place", asSentence(markup.CapitaliseFirstWord(textOrBlankField(w.m.Info.Place))))
		}),
		w.newEntryWithFixedPosition("head/participants", func() {
			if w.dividesMinutesIntoNumberedParts() {
				w.writeField("minutes.attendance", "")
			} else {
				w.writeSectionHeading("minutes.attendance")
			}
		}),
		w.newEntryWithFixedPosition("head/guests", w.writeGuests),
		w.newEntryWithFixedPosition(attendanceKey, w.writeVietnameseAttendance),
		w.newEntryWithFixedPosition("head/groups", w.writeOtherAttendeeGroups),
		w.newEntryWithFixedPosition("head/proxies", w.writeProxyList),
	}
	panels := []Entry{
		w.newEntryWithFixedPosition("head/chairs", officers("minutes.chairs", meeting.Chair)),
		w.newEntryWithFixedPosition("head/handovers", w.writeChairsByItem),
		w.newEntryWithFixedPosition("head/secretaries", officers("minutes.secretaries", meeting.Secretary)),
		w.newEntryWithFixedPosition("head/credentials", func() {
			w.writePanelMembers("Ban thẩm tra tư cách đại biểu", w.officerNames(meeting.Credentials))
		}),
		w.newEntryWithFixedPosition("head/tellers", func() {
			if !w.putsTellersUnderAgendaItem() {
				w.writePanelMembers(w.phrase("minutes.tellers"), w.tellerNames())
			}
		}),
		w.newEntryWithFixedPosition(proceedingsHeadingKey, func() { w.writeSectionHeading("minutes.course") }),
	}
	if w.concise { // the quorum opens the business
		return slices.Concat(attendance, panels, []Entry{quorum}, w.minutesEntriesForAgendaAdoption())
	}
	return slices.Concat(attendance, []Entry{quorum}, panels)
}

// minutesEntriesForAgendaAdoption returns a slice with the entry for the vote
// that adopted the agenda, if it is printed above the first agenda item.
func (w *writer) minutesEntriesForAgendaAdoption() []Entry {
	at := slices.IndexFunc(w.m.Rounds, w.isPrintedBeforeFirstAgendaItem)
	if at < 0 || w.isListedInConclusions(w.m.Rounds[at]) {
		return nil
	}
	return []Entry{w.minutesEntryForVote(w.m.Rounds[at], placeFixed)}
}

// isListedInConclusions reports whether the vote r appears among the
// conclusions of short minutes instead of under its agenda item.
func (w *writer) isListedInConclusions(r *meeting.Round) bool {
	return w.listsDecisionsAtEnd() && slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool {
		return d.Round == r.ID && d.Number > 0 && d.Struck == "" && !w.onlyApprovesMinutes(d)
	})
}

func (w *writer) writeOpeningTime() {
	begun := w.blankTime() + ", " + w.formatDate(w.m.Info.Start)
	if t := w.m.Began(); !t.IsZero() {
		begun = w.formatDateTime(t)
	}
	w.writeField("minutes.begun", asSentence(begun))
}

// writePanelMembers writes the names of a panel, such as the tellers, after a
// bold label. It writes nothing if there are no names.
func (w *writer) writePanelMembers(label string, names []string) {
	if len(names) > 0 {
		w.writeLabelled(label, asSentence(joinPeople(names)))
	}
}

// officerNames returns the names and job titles of the meeting's officers in
// the given role, such as chair or secretary.
func (w *writer) officerNames(role meeting.Role) []string {
	lacksHonorific := func(o meeting.Officer) bool {
		return o.Person.Name != "" && w.personForDocument(o.Person).Honorific == ""
	}
	omitHonorifics := w.settings.Persons && w.isVietnamese() &&
		slices.ContainsFunc(w.m.With(meeting.Chair, meeting.Secretary), lacksHonorific)
	var names []string
	for _, o := range w.m.With(role) {
		p := w.personForDocument(o.Person)
		// The list of those present gives the office.
		if !w.isVietnamese() && w.m.LookUpParticipant(o.Person).Unit == "" {
			p.Office = o.Person.Office
		}
		if role == meeting.Chair {
			p = w.withLeadershipPostInJobTitle(p)
		}
		if omitHonorifics { // either all officers have an honorific or none does
			p.Honorific = ""
		}
		names = append(names, upperFirst(p.String()))
	}
	return names
}

// writeClosingTime writes the sentence that says when the meeting closed.
func (w *writer) writeClosingTime() {
	ended := w.chooseByLanguage(w.blankDateTime(), w.blankTime())
	if t := w.m.Adjourned; !t.IsZero() {
		ended = w.chooseByLanguage(w.formatDateTime(t), w.formatTime(t))
		if w.concise && w.isVietnamese() && w.isTimeOfDayKnown(t) && w.formatTime(t) == w.formatClock(t) {
			ended = w.formatClock(t) + " cùng ngày"
		}
	}
	w.writeParagraph(w.phraseOrVariantWithoutTime("minutes.ended", w.m.Adjourned, "thời gian", ended))
}

// englishHeading returns the heading and subject of an English document about a
// past meeting: "Minutes of the Annual General Meeting" and "held at the
// Village Hall on Tuesday 3 March 2026 at 7.30 pm". The American subject omits
// the time, which is in the first sentence of the minutes.
func (w *writer) englishHeading(documentName string) (heading string, subject []string) {
	lines := w.subjectLines()
	place := name.Normalize(w.m.Info.Place)
	if place != "" && !placePrepositionPattern().MatchString(place) {
		place = "at " + place
	}
	if strings.Contains(place, ", ") {
		place += ","
	}
	start := startTime(w.m)
	when := w.englishDateAndTimePhrase(start)
	if w.American() {
		when = "on " + w.formatDay(start)
	}
	return documentName + " of " + withDefiniteArticle(lines[0]),
		append(lines[1:], name.Normalize("held "+place+" "+when))
}

// withDefiniteArticle returns name with exactly one leading "the".
func withDefiniteArticle(name string) string {
	return "the " + leadingArticlePattern().ReplaceAllString(name, "")
}

var leadingArticlePattern = lazy.Regexp(`^(?i:the) `)

// placePrepositionPattern matches a place that needs no "at" before it, such as
// "in the Village Hall" or "online".
var placePrepositionPattern = lazy.Regexp(`^((?i:at|in|on|by|via) |online\b|Online$)`)

// englishOpeningEntries returns the entries at the top of English minutes: the
// officers, attendance, apologies and quorum. Unlike in Vietnamese minutes,
// they are short sentences and not fields of a form.
func (w *writer) englishOpeningEntries() []Entry {
	writeQuorum := w.writeQuorum
	switch {
	case w.showsAttendanceAsTotals():
		writeQuorum = w.writeHeadCountQuorum
	case w.settings.Persons || w.concise:
		writeQuorum = w.writeBriefQuorum
	}
	return []Entry{
		w.newEntryWithFixedPosition("head/time", w.writeCallToOrder),
		w.newEntryWithFixedPosition("head/chairs", func() { w.writeOfficersInRole("minutes.chairs", meeting.Chair) }),
		w.newEntryWithFixedPosition("head/handovers", w.writeChairsByItem),
		w.newEntryWithFixedPosition("head/secretaries", func() {
			w.writeOfficersInRole("minutes.secretaries", meeting.Secretary)
		}),
		w.newEntryWithFixedPosition(attendanceKey, w.writeMembers),
		w.newEntryWithFixedPosition("head/guests", w.writeGuests),
		w.newEntryWithFixedPosition("head/groups", w.writeOtherAttendeeGroups),
		w.newEntryWithFixedPosition("head/proxies", w.writeProxyList),
		w.newEntryWithFixedPosition("head/tellers", w.writeEnglishTellers),
		w.newEntryWithFixedPosition("head/quorum", writeQuorum),
	}
}

// writeEnglishTellers names the tellers, unless they had nothing to count or an
// agenda item names them.
func (w *writer) writeEnglishTellers() {
	closedWithoutVotes := w.m.Phase() == meeting.Ended && len(w.m.Rounds) == 0
	hasOwnItem := w.m.ItemAbout(meeting.Tellers) != ""
	if tellers := w.tellerNames(); len(tellers) > 0 && !closedWithoutVotes && !hasOwnItem {
		w.writeNameList(w.phrase("minutes.tellers"), tellers)
	}
}

// writeCallToOrder writes the first sentence of American minutes, once the
// meeting has begun.
func (w *writer) writeCallToOrder() {
	if !w.American() || w.m.Began().IsZero() {
		return
	}
	presiding := ""
	if chairs := w.m.With(meeting.Chair); len(chairs) > 0 {
		chair := w.personForDocument(chairs[0].Person).Called()
		if chairs[0].Person.Name == "" || officeAsNamePattern().MatchString(chair) {
			chair = withDefiniteArticle(chair)
		}
		presiding = ", " + chair + " presiding"
	}
	w.writeParagraph(w.formatTextWithTimeIfKnown(timedText{
		lang.Same("The meeting was called to order at %[2]s%[1]s."), lang.Same("The meeting was called to order%s."),
	}, w.m.Began(), presiding))
}

// officeAsNamePattern matches an office that the user typed in place of a
// person's name.
var officeAsNamePattern = lazy.Regexp(
	`^(?i:(?:vice[- ]?)?(?:president|chair(?:man|woman|person)?)|secretary|treasurer|convenor|moderator)$`)

// writeNameList writes names after a bold label. A short list is one paragraph.
// A longer one has a line per name, unless that would fill the page.
func (w *writer) writeNameList(label string, names []string) {
	const maxVietnameseInline = 3 // each Vietnamese name comes with an office
	joined := asSentence(textOrBlankField(w.joinNames(names)))
	inlineAllowed := len(names) <= maxVietnameseInline || !w.isVietnamese() || w.usesShortMinutes()
	fitsInline := inlineAllowed && len(joined) <= maxInlineListBytes
	if fitsInline || len(names) > maxNameLines || w.concise {
		w.writeLabelled(label, joined)
		return
	}
	w.writeLabelled(label, "")
	w.writeList(names)
}

// maxInlineListBytes is the length of the longest list that is written as one
// paragraph.
const maxInlineListBytes = 240

// maxNameLines is the largest number of names that get a line each.
const maxNameLines = 10

// joinLines joins the lines of s with semicolons.
func joinLines(s string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(name.Normalize(line), ";, ")
	}
	return joinSemicolons(lines)
}

// writeAttachments lists the documents attached to the minutes: the list of
// delegates or of registered shareholders, the tellers' reports, and any that the
// secretary named.
func (w *writer) writeAttachments() {
	var attachments []string
	switch {
	case w.m.Weighting.Measure == meeting.Shares && w.m.Came() > 0:
		attachments = append(attachments, w.localise(lang.Text{"Danh sách đăng ký dự họp", "Registration list"}))
	case w.hasDelegateList():
		attachments = append(attachments, "Danh sách đại biểu")
	}
	isEndedBallot := func(r *meeting.Round) bool { return r.Method.Secret() && r.State != meeting.Open }
	var reports []string
	for _, titles := range groupByBallotPaper(w.m) {
		if slices.ContainsFunc(w.m.RoundsOn(titles[0]), isEndedBallot) {
			reports = append(reports,
				w.localise(lang.Text{"Biên bản kiểm phiếu %s", "Tellers' report (%s)"}, w.purposeOfVotes(titles)))
		}
	}
	for _, r := range motionsDecidedBySecretBallot(w.m) {
		reports = append(reports,
			w.localise(lang.Text{"Biên bản kiểm phiếu %s", "Tellers' report (%s)"}, w.motionLabelForSecretBallot(r)))
	}
	if w.concise {
		reports = w.attachmentNamesForConciseMinutes(len(reports))
	}
	attachments = append(attachments, reports...)
	if typed := joinLines(w.m.Info.Attached); asClause(typed) != "" {
		attachments = append(attachments, typed)
	}
	if len(attachments) > 0 && !w.forReading {
		w.writeLabelled(w.localise(lang.Text{"Tài liệu kèm theo", "Attached"}),
			asSentence(upperFirst(joinSemicolons(attachments))))
	}
}
