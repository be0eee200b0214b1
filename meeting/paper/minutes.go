package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// Minutes returns the minutes for the current state of m (Biên bản hội nghị, NĐ
// 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.9). They are a draft until the meeting
// closes. Form fields with no value get a blank to fill in by hand, and
// sections with no content are omitted.
func Minutes(m *meeting.Meeting) Document { return newWriter(m).buildMinutes() }

func (w *writer) buildMinutes() Document {
	m := w.m
	w.isMinutes = true
	if w.isVietnamese() {
		w.writeVietnameseOpening()
		if w.usesShortMinutes() {
			w.writeSection(w.phrase("minutes.course")+":", w.writeAgendaItems)
			w.writeSection(w.localise(lang.Same("Kết luận, giao nhiệm vụ:")), w.writeConclusions)
		} else {
			w.writeSectionHeading("minutes.course")
			w.writeAgendaItems()
			if !w.forReading { // listeners have heard each decision under its item
				w.writeDecisionList()
			}
		}
		w.writeCorrections()
		w.writeAttachments()
		w.writeClosingTime()
	} else {
		w.writeEnglishOpening()
		w.writeAgendaItems()
		w.writeClosingTime()
		w.writeAttachments()
		w.writeCorrections()
	}
	d := w.newDocument(slug(w.localise(lang.Text{"biên bản Hội nghị", "minutes"})), w.phrase("names.minutes"))
	d.Draft = m.Phase() != meeting.Ended
	d.Letterhead.Number = w.referenceLine(m.Info.Number, m.Info.Symbol)
	d.Subject = w.subjectLines()
	if w.usesShortMinutes() {
		d.Subject = w.briefSubjectLines()
	}
	if !w.isVietnamese() {
		d.Heading, d.Subject = w.englishHeading(d.Heading)
	}
	d.Signatures = w.minutesSignatures()
	d.Receivers = w.recipientLines()
	return d
}

// Draft returns a copy of the minutes for review, marked as a draft and with
// its own file name. It returns nil before the meeting begins and after the
// minutes are signed.
func Draft(m *meeting.Meeting) []Document {
	if m.Began().IsZero() || !m.Signing.IsZero() {
		return nil
	}
	d := Minutes(m)
	d.File += newStyle(m).localise(lang.Text{"-du-thao", "-draft"})
	d.Draft = true
	return []Document{d}
}

// writeVietnameseOpening writes the top of Vietnamese minutes: the time, place,
// attendance and officers.
func (w *writer) writeVietnameseOpening() {
	w.writeTimeAndPlace()
	w.writeAttendance()
	w.writeOfficers()
}

// writeConclusions writes the main section of short minutes: the decisions,
// with or without a vote, and the actions, whenever they were recorded. The
// chair's concluding remarks come before them, and the notes of the closing
// item after.
func (w *writer) writeConclusions() {
	w.writeItemsOfType(meeting.Directing)
	for _, d := range slices.DeleteFunc(slices.Clone(w.m.Decisions), w.onlyApprovesMinutes) {
		number := w.decisionNumberPrefix(d)
		if r := w.m.Round(d.Round); r != nil && d.Struck == "" {
			start := len(w.body)
			w.writeVote(r)
			if p, ok := w.body[start].(Paragraph); ok {
				p.Runs[0].Text = number + p.Runs[0].Text
			}
			w.writeParagraph(strings.TrimSpace(w.decisionActionSentence(d)))
		} else if d.Number > 0 {
			w.writeDecision(number, d)
		}
	}
	w.writeActions(func(*meeting.Directive) bool { return true })
	w.writeItemsOfType(meeting.Closing)
}

// writeItemsOfType writes the content of each agenda item of type part that has
// begun, without its heading.
func (w *writer) writeItemsOfType(part meeting.Part) {
	for _, it := range sortedByStart(w.m.Items) {
		if it.Part == part && len(it.Spans) > 0 {
			w.writeItemContent(it.ID)
		}
	}
}

// isListedInConclusions reports whether the vote r appears among the
// conclusions of short minutes instead of under its agenda item.
func (w *writer) isListedInConclusions(r *meeting.Round) bool {
	return w.usesShortMinutes() && slices.ContainsFunc(w.m.Decisions, func(d *meeting.Decision) bool {
		return d.Round == r.ID && d.Number > 0 && d.Struck == "" && !w.onlyApprovesMinutes(d)
	})
}

func (w *writer) writeTimeAndPlace() {
	begun := w.blankTime() + ", " + w.formatDate(w.m.Info.Start)
	if t := w.m.Began(); !t.IsZero() {
		begun = w.formatDateTime(t)
	}
	w.writeField("minutes.begun", asSentence(begun))
	w.writeField("minutes.place", asSentence(orBlank(w.m.Info.Place)))
}

// writeOfficers writes the chairs and secretaries and, if there are any, the
// credentials committee and the tellers.
func (w *writer) writeOfficers() {
	w.writeField("minutes.chairs", asSentence(orBlank(joinSemicolons(w.officerNames(meeting.Chair)))))
	w.writeChairsByItem()
	w.writeField("minutes.secretaries", asSentence(orBlank(joinSemicolons(w.officerNames(meeting.Secretary)))))
	if panel := w.officerNames(meeting.Credentials); len(panel) > 0 {
		w.writeLabelled("Ban thẩm tra tư cách đại biểu", asSentence(joinSemicolons(panel)))
	}
	if tellers := w.tellerNames(); len(tellers) > 0 {
		w.writeField("minutes.tellers", asSentence(joinSemicolons(tellers)))
	}
}

// officerNames returns the names and offices of the officers who have role.
func (w *writer) officerNames(role meeting.Role) []string {
	lacksHonorific := func(o meeting.Officer) bool { return o.Person.Honorific == "" && o.Person.Name != "" }
	omitHonorifics := w.settings.Persons && w.isVietnamese() &&
		slices.ContainsFunc(w.m.With(meeting.Chair, meeting.Secretary), lacksHonorific)
	var names []string
	for _, o := range w.m.With(role) {
		if omitHonorifics { // either all officers have an honorific or none does
			o.Person.Honorific = ""
		}
		names = append(names, upperFirst(o.Person.String()))
	}
	return names
}

// writeClosingTime writes the sentence that says when the meeting closed.
func (w *writer) writeClosingTime() {
	ended := w.byLanguage(w.blankDateTime(), w.blankTime())
	if t := w.m.Adjourned; !t.IsZero() {
		ended = w.byLanguage(w.formatDateTime(t), w.formatTime(t))
	}
	w.writePhrase("minutes.ended", "thời gian", ended)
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
	start := startTime(w.m)
	when := "on " + start.In(w.Zone()).Format("Monday ") + w.formatDate(start) + " at " + w.formatClock(start)
	if w.American() {
		when = "on " + w.formatDate(start)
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

// writeEnglishOpening writes the top of English minutes: the officers,
// attendance, apologies and quorum. Unlike Vietnamese minutes, they are short
// sentences and not a form.
func (w *writer) writeEnglishOpening() {
	if w.American() && !w.m.Began().IsZero() {
		w.writeCallToOrder()
	}
	w.writeOfficersInRole("minutes.chairs", meeting.Chair)
	w.writeChairsByItem()
	w.writeOfficersInRole("minutes.secretaries", meeting.Secretary)
	w.writeMembers()
	w.writeGuests()
	closedWithoutVotes := w.m.Phase() == meeting.Ended && len(w.m.Rounds) == 0
	hasOwnItem := w.m.ItemAbout(meeting.Tellers) != "" // that item names the tellers
	if tellers := w.tellerNames(); len(tellers) > 0 && !closedWithoutVotes && !hasOwnItem {
		w.writeNameList(w.phrase("minutes.tellers"), tellers)
	}
	if w.settings.Persons {
		w.writeBriefQuorum()
	} else {
		w.writeQuorum()
	}
}

// writeCallToOrder writes the first sentence of American minutes.
func (w *writer) writeCallToOrder() {
	presiding := ""
	if chairs := w.m.With(meeting.Chair); len(chairs) > 0 {
		chair := chairs[0].Person.Called()
		if chairs[0].Person.Name == "" || officeAsNamePattern().MatchString(chair) {
			chair = withDefiniteArticle(chair)
		}
		presiding = ", " + chair + " presiding"
	}
	w.writeParagraphf("The meeting was called to order at %s%s.", w.formatTime(w.m.Began()), presiding)
}

// officeAsNamePattern matches an office that the user typed in place of a
// person's name.
var officeAsNamePattern = lazy.Regexp(
	`^(?i:(?:vice[- ]?)?(?:president|chair(?:man|woman|person)?)|secretary|treasurer|convenor|moderator)$`)

// writeNameList writes names after a bold label. A short list is one paragraph.
// A longer one has a line per name, unless that would fill the page.
func (w *writer) writeNameList(label string, names []string) {
	const maxVietnameseInline = 3 // each Vietnamese name comes with an office
	joined := asSentence(orBlank(w.joinNames(names)))
	inlineAllowed := len(names) <= maxVietnameseInline || !w.isVietnamese() || w.usesShortMinutes()
	fitsInline := inlineAllowed && len(joined) <= maxInlineListBytes
	if fitsInline || len(names) > maxNameLines {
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

// writeAttachments lists the documents attached to the minutes: a congress's
// delegate list, the tellers' reports, and any that the secretary named.
func (w *writer) writeAttachments() {
	var attachments []string
	if w.meetingType.isCongress && w.m.Came() > 0 {
		attachments = append(attachments, "Danh sách đại biểu")
	}
	isEndedBallot := func(r *meeting.Round) bool { return r.Method.Secret() && r.State != meeting.Open }
	for _, titles := range groupByBallotPaper(w.m) {
		if slices.ContainsFunc(w.m.RoundsOn(titles[0]), isEndedBallot) {
			attachments = append(attachments,
				w.localise(lang.Text{"Biên bản kiểm phiếu %s", "Tellers' report (%s)"}, w.combinedPurpose(titles)))
		}
	}
	if typed := joinLines(w.m.Info.Attached); asClause(typed) != "" {
		attachments = append(attachments, typed)
	}
	if len(attachments) > 0 && !w.forReading {
		w.writeLabelled(w.localise(lang.Text{"Tài liệu kèm theo", "Attached"}), asSentence(joinSemicolons(attachments)))
	}
}
