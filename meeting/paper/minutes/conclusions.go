package minutes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Conclusions returns the notice of decisions and actions for those who did not
// attend (Thông báo kết luận, NĐ 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.4), or nil
// if there are none. The organisation's head or an authorised person signs it,
// and often that is not the chair.
func Conclusions(m *meeting.Meeting) []document.Document {
	w := newWriterInMode(m, mode{citesList: true})
	decisions := slices.DeleteFunc(slices.Clone(m.Decisions), func(d *meeting.Decision) bool {
		return d.Struck != "" || w.M.Procedural(d)
	})
	if w.IsVietnamese() {
		w.writeConclusionsAndActions(decisions)
	} else {
		labels := w.itemLabels(decisions)
		for i, d := range decisions {
			w.writeDecision(strconv.Itoa(i+1)+". "+labels[d.ID], d)
		}
		w.writeActions()
	}
	if len(w.Body) == 0 {
		return nil
	}
	d := w.NewDocument(w.Phrase("names.conclusions"))
	d.Draft = m.Phase() != meeting.Ended
	d.Signatures = []document.Signature{w.HeadSignature()}
	if w.IsVietnamese() {
		w.applyVietnameseNoticeLayout(&d, decisions)
	} else {
		w.Body = nil
		w.writeAttendanceCount()
		d.Body = append(w.Body, d.Body...)
		d.Heading, d.Subject = w.englishHeading(d.Heading)
	}
	return []document.Document{d}
}

// applyVietnameseNoticeLayout turns d into a Vietnamese notice of a meeting's
// conclusions, by adding the letterhead, subject, opening and closing. The
// notice attributes the conclusions to the chair if the meeting is a staff
// meeting with a named chair and voted on none of them, and to the meeting itself otherwise.
func (w *writer) applyVietnameseNoticeLayout(d *document.Document, decisions []*meeting.Decision) {
	info, day := w.M.Info, prose.MeetingDay(w.M)
	var chairs []string
	for _, o := range slices.Concat(w.M.OfficersAttending(meeting.Chair), w.M.SigningChairs()) {
		if chair := w.PersonForDocument(o.Person).String(); !slices.Contains(chairs, chair) {
			chairs = append(chairs, chair)
		}
	}
	meetingName, chairNames := w.MeetingName(info.Title), prose.WithCommaAfterOffice(prose.JoinSemicolons(chairs))

	held := chairNames + " chủ trì " // a verb, which a term for the chair must not replace
	if len(chairs) == 0 {
		held = "đã diễn ra "
	}
	opening := prose.UpperFirst(w.FormatDate(day)) + "," + w.placeClause() + " " + held + meetingName + "."
	directing, others := w.guestsInNotice()
	if len(directing) > 0 {
		opening += w.Localise(lang.Text{" Dự và chỉ đạo Hội nghị có %s.", " The meeting was addressed by %s."},
			prose.JoinSemicolons(directing))
	}
	attendees := prose.JoinSemicolons(w.attendeesForConclusionsNotice(others))
	if attendees != "" && w.M.Came() > 0 { // otherwise the roll was never called
		// Who missed a vote is a matter for the minutes.
		opening += " Tham dự có " + attendees + "." + w.attendance.DescribeOtherVoters(nil)
	}

	subject, signed := "Kết luận của "+meetingName, w.BlankDate()
	if w.MeetingType.IsStaffMeeting {
		if len(chairs) > 0 && w.votesOn(decisions) == nil {
			subject = "Kết luận của " + chairNames + " tại " + meetingName
		}
		subject += " (ngày " + w.Date(day) + ")" // distinguish it from last week's meeting
		signed = w.FormatDay(cmp.Or(w.M.ClosedAt, prose.StartTime(w.M)))
	}

	closing := w.ShortOrganisationName() + " thông báo để biết, thực hiện./."
	d.Body = slices.Concat([]document.Block{document.Text(opening)}, d.Body, []document.Block{document.Text(closing)})
	d.Letterhead.Number = w.ReferenceLine(info.Conclusions.Number, prose.ReferenceSuffix("TB", info))
	d.Letterhead.PlaceDate = w.PlaceDateLine(w.FormatISODate(info.Conclusions.Date, signed))
	d.Subject = []string{prose.KeepNamesTogether(w.M, subject)}

	d.Receivers = newMinutesWriter(w.M, w.M.MinutesStyle()).minutesRecipients()
	hasActions := slices.ContainsFunc(d.Body, func(b document.Block) bool { _, ok := b.(document.Table); return ok })
	// Some of those who have an action may not have attended.
	if i := slices.Index(d.Receivers, prose.AttendeesRecipient); i >= 0 && hasActions {
		d.Receivers = slices.Insert(d.Receivers, i+1, "Các tập thể, cá nhân được giao nhiệm vụ")
	}
}

// conclusionsIntroduction returns the Vietnamese words that lead to the decisions in the notice. At a
// staff meeting, these are the chair's own conclusions.
func (w *writer) conclusionsIntroduction() string {
	if w.MeetingType.IsStaffMeeting {
		reports := ""
		if len(w.heldItemsOfType(meeting.Report)) > 0 {
			reports = "báo cáo"
		}
		return w.appendWhoConcluded(w.afterHearingReportsClause(reports)) + " kết luận như sau:"
	}
	return w.meetingsConclusionsIntroduction()
}

// meetingsConclusionsIntroduction returns the words that lead to the decisions of the meeting itself.
func (w *writer) meetingsConclusionsIntroduction() string {
	return w.StyleForDecisions().Localise(lang.Text{"Hội nghị kết luận như sau:", "The meeting concluded:"})
}

// guestsInNotice returns the names of the guests who gave directions, and of the other guests.
func (w *writer) guestsInNotice() (directing, others []string) {
	for _, g := range w.M.GuestsAttending() {
		guest := w.GuestForDocument(g).String()
		if w.gaveDirections(g) {
			directing = append(directing, guest)
		} else {
			others = append(others, guest)
		}
	}
	return directing, others
}

// votesOn returns the votes that made the decisions.
func (w *writer) votesOn(decisions []*meeting.Decision) (votes []*meeting.Round) {
	for _, d := range decisions {
		if r := w.M.Round(d.Round); r != nil {
			votes = append(votes, r)
		}
	}
	return votes
}

// isMotionNotCarried reports whether d is the result of a motion that the meeting
// did not agree to.
func (w *writer) isMotionNotCarried(d *meeting.Decision) bool {
	r := w.M.Round(d.Round)
	return r != nil && r.IsMotion() && !r.Carried()
}

// attendeesForConclusionsNotice returns the given guests and the members other than the chair, as
// the notice of conclusions lists them. If the members would take more than a
// few lines, it gives their number instead.
func (w *writer) attendeesForConclusionsNotice(guests []string) (attendees []string) {
	const maxNamed = 15
	for _, u := range w.M.Units {
		isChair := slices.ContainsFunc(w.M.With(meeting.Chair), func(o meeting.Officer) bool {
			return name.Equal(o.Person.Name, u.Name)
		})
		if prose.HasAttended(u) && !w.Settings.Persons {
			attendees = append(attendees, u.Name)
		} else if prose.HasAttended(u) && !isChair {
			attendees = append(attendees, w.attendeeForDocument(u).String())
		}
	}
	switch {
	case len(attendees) > maxNamed || w.M.HeadCount().ReplacesRollCall():
		attendees = []string{w.attendance.DescribeTurnout(w.attendance.OverallTurnout())}
	case len(attendees) > 0 && !w.Settings.Persons && w.Settings.Member == "":
		attendees[0] = w.Localise(lang.Same("đại diện các đơn vị: %s"), attendees[0])
	}
	if w.MeetingType.IsStaffMeeting { // guests at a staff meeting are not superiors, so they come last
		return append(attendees, guests...)
	}
	return append(guests, attendees...)
}

// placeClause returns the Vietnamese clause " tại PLACE," (at PLACE), or "" if
// the meeting's place is not set.
func (w *writer) placeClause() string {
	if place := prose.AsClause(name.Normalize(w.M.Info.Place)); place != "" {
		return " tại " + place + ","
	}
	return ""
}

// heldItemsOfType returns the agenda items of the given type that were held and
// are not left out of the minutes.
func (w *writer) heldItemsOfType(itemType meeting.ItemType) []*meeting.Item {
	return slices.DeleteFunc(slices.Clone(w.M.Items), func(it *meeting.Item) bool {
		return !w.M.ItemHas(it, itemType) || w.M.EarliestStartOfItemOrSubItems(it).IsZero() ||
			w.M.IsOmittedFromMinutes(it)
	})
}

// hadDiscussion reports whether an agenda item for discussion is in progress,
// or the minutes report anything under such an item.
func (w *writer) hadDiscussion() bool {
	sections := newWriter(w.M).buildSections()
	hasContent := func(it *meeting.Item) bool {
		return it.State() == meeting.ItemRunning || SectionByID(sections, meeting.ItemSection(it.ID)).needsHeading()
	}
	return slices.ContainsFunc(w.heldItemsOfType(meeting.Discussion), func(it *meeting.Item) bool {
		return slices.ContainsFunc(w.M.ItemWithSubItems(it), hasContent)
	})
}

// afterHearingReportsClause returns the Vietnamese clause "After hearing …, " for the
// given reports and any discussion. It returns "" if there was neither.
func (w *writer) afterHearingReportsClause(reports string) string {
	switch discussed := w.hadDiscussion(); {
	case reports != "" && discussed:
		return "Sau khi nghe " + reports + " và ý kiến thảo luận, "
	case reports != "":
		return "Sau khi nghe " + reports + ", "
	case discussed:
		return "Sau khi nghe ý kiến thảo luận, "
	}
	return ""
}

// appendWhoConcluded appends the subject of the verb "concluded" to the opening
// words of a sentence. The subject is the chair's job title if there is one
// chair and they have a title, or else a generic term. If no chair is named, it is
// the meeting.
func (w *writer) appendWhoConcluded(lead string) string {
	chairs := w.M.SigningChairs()
	if len(chairs) == 0 {
		return prose.UpperFirst(lead + w.WithTerms("cuộc họp"))
	}
	if len(chairs) == 1 && prose.AsClause(chairs[0].Person.Office) != "" {
		return lead + prose.WithCommaAfterOffice(prose.UpperFirst(prose.AsClause(chairs[0].Person.Office)))
	}
	return prose.UpperFirst(lead + w.WithTerms("chủ trì cuộc họp"))
}

// writeConclusionsAndActions writes the body of a Vietnamese notice of conclusions: what was
// concluded, the pledge, which tasks were assigned, and a leader's directions. At a staff meeting,
// the results of votes come first, apart from the chair's own conclusions.
func (w *writer) writeConclusionsAndActions(decisions []*meeting.Decision) {
	numbered, unnumbered, last := w.numberConclusions(decisions)
	actions := w.actionsFromConclusions(numbered)
	var voted, own []conclusion
	for _, c := range slices.Concat(numbered, unnumbered) {
		if c.Round != "" && w.MeetingType.IsStaffMeeting {
			voted = append(voted, c)
		} else {
			own = append(own, c)
		}
	}

	labels := w.itemLabels(decisions)
	if voted != nil {
		w.WriteParagraph(w.meetingsConclusionsIntroduction())
		w.writeConclusions(voted, labels)
	}

	concluded := w.CaptureBlocks(func() {
		w.writeChairsRemarks()
		first, rest := w.splitConclusions(own)
		w.writeConclusions(first, labels)
		actions = append(actions, w.writeInstructions(last)...)
		w.writeConclusions(rest, labels)
	})
	pledge, directions := w.CaptureBlocks(w.writePledgeTotal), w.CaptureBlocks(w.writeDirections)
	assigned := w.CaptureBlocks(func() { w.writeAssignments(actions) })
	remarks := w.CaptureBlocks(w.writeConcludingRemarks)
	onlyAssigns := len(voted)+len(pledge)+len(remarks)+len(directions) == 0 && len(assigned) > 0
	if len(concluded) > 0 || onlyAssigns {
		w.WriteParagraph(w.conclusionsIntroduction())
	}
	w.WriteBlocks(slices.Concat(concluded, pledge, remarks, assigned, directions)...)
}

// splitConclusions divides conclusions, which start with the numbered ones, into those and the rest. A lost
// motion goes before any later decision of its item, so that it cannot seem to overturn that.
func (w *writer) splitConclusions(conclusions []conclusion) (first, rest []conclusion) {
	for _, c := range conclusions {
		later := slices.IndexFunc(first, func(x conclusion) bool { return x.Item == c.Item && x.At.After(c.At) })
		switch {
		case !c.isUnnumbered():
			first = append(first, c)
		case later >= 0 && w.isMotionNotCarried(c.Decision):
			first = slices.Insert(first, later, c)
		default:
			rest = append(rest, c)
		}
	}
	return first, rest
}

// writeConclusions writes each conclusion with its number, and with its item's label from labels.
func (w *writer) writeConclusions(conclusions []conclusion, labels map[meeting.ID]string) {
	for _, c := range conclusions {
		number, text := "", labels[c.ID]+w.decisionWithReasons(c.Decision)
		if !c.isUnnumbered() {
			number = strconv.Itoa(c.number) + ". "
		}
		if w.hasTypedWording(c.Decision) {
			w.writeNumberedDecisionText(number, text, w.isTypedOnSeveralLines(c.Decision))
		} else {
			w.WriteParagraph(number + text)
		}
	}
}

// actionsFromConclusions returns the actions that carry out the numbered conclusions.
func (w *writer) actionsFromConclusions(numbered []conclusion) (actions []meeting.Action) {
	for _, c := range numbered {
		if a := w.M.Task(c.ID); a != nil {
			actions = append(actions, *a)
			actions[len(actions)-1].Text = "Thực hiện kết luận số " + strconv.Itoa(c.number)
		}
	}
	return actions
}

// writeInstructions writes each instruction from the chair that has no owner or deadline as a further
// conclusion, with the numbers after last. It returns the actions that remain to be listed.
func (w *writer) writeInstructions(last int) (actions []meeting.Action) {
	for _, a := range w.M.Actions {
		switch {
		case !a.Own(), w.isGivenInFullByDirections(a):
		case a.Owner+a.With+a.Due+w.assignerRemark(*a) == "":
			last++
			w.writeNumberedDecisionText(strconv.Itoa(last)+". ", w.votes.TypedDecisionText(a.Text),
				prose.IsMultiline(a.Text))
		default:
			actions = append(actions, *a)
			actions[len(actions)-1].By = w.M.AssignerOf(a)
		}
	}
	return actions
}

// A conclusion is a decision with its number in the notice, which is 0 if it has none.
type conclusion struct {
	*meeting.Decision
	number int
}

func (c conclusion) isUnnumbered() bool { return c.number == 0 }

// numberConclusions gives the decisions their numbers in the minutes, and returns the highest number
// in use. Typed lines that the minutes do not number take the next numbers. Anything else that their
// list omits, such as a lost motion or an announcement, has none.
func (w *writer) numberConclusions(decisions []*meeting.Decision) (numbered, unnumbered []conclusion, last int) {
	for _, d := range w.M.Decisions {
		last = max(last, w.decisionNumberInMinutes(d))
	}
	for _, d := range decisions {
		switch number := w.decisionNumberInMinutes(d); {
		case number > 0:
			numbered = append(numbered, conclusion{d, number})
		case w.isPrintedOnlyAsTyped(d):
			last++
			numbered = append(numbered, conclusion{d, last})
		default:
			unnumbered = append(unnumbered, conclusion{Decision: d})
		}
	}
	slices.SortFunc(numbered, func(a, b conclusion) int { return a.number - b.number })
	return numbered, unnumbered, last
}

// writeAssignments writes the table of actions under its heading.
func (w *writer) writeAssignments(actions []meeting.Action) {
	heading := "Nhiệm vụ cụ thể:"
	if assigner := w.commonAssignerRemark(actions); assigner != "" { // name them once instead of in every row
		heading = "Nhiệm vụ do " + prose.LowerHonorific(assigner) + ":"
		for i := range actions {
			actions[i].By = ""
		}
	}
	if t := w.assignmentsTable(actions); len(t.Rows) > 0 {
		printed := prose.WithoutEmptyColumns(withDittoRemarks(t))
		printed.Data = new(prose.WithoutEmptyColumns(t)) // the rows of a spreadsheet may be sorted
		w.WriteBlocks(document.Heading{Level: 1, Text: heading}, printed)
	}
}

// writeChairsRemarks writes the text of each item that [writer.holdsChairsRemarks].
func (w *writer) writeChairsRemarks() {
	for _, it := range w.M.Items {
		if w.holdsChairsRemarks(it) {
			w.writeTextOfItem(it)
		}
	}
}

// holdsChairsRemarks reports whether the item, or one above it, is for the concluding remarks of a staff
// meeting's chair.
func (w *writer) holdsChairsRemarks(it *meeting.Item) bool {
	if it == nil || !w.MeetingType.IsStaffMeeting {
		return false
	}
	isByChair := name.Equal(w.concluderOf(it), w.appendWhoConcluded(""))
	return it.Type == meeting.Directing || isByChair || w.holdsChairsRemarks(w.M.Parent(it))
}

// commonAssignerRemark returns the remark "assigned by …" if it is the same for
// all actions. It returns "" if there are fewer than two actions, if their
// remarks differ, or if the table of actions also has rows from earlier
// meetings.
func (w *writer) commonAssignerRemark(actions []meeting.Action) string {
	differs := func(a meeting.Action) bool { return a.By != actions[0].By }
	if len(actions) < 2 || len(w.M.Carried()) > 0 || slices.ContainsFunc(actions, differs) {
		return ""
	}
	return w.assignerRemark(actions[0])
}

// assignmentsTable returns a table of actions with their owners and deadlines.
// After those, it lists the open actions of earlier meetings: all of them at a
// staff meeting, and otherwise those with a new deadline.
func (w *writer) assignmentsTable(actions []meeting.Action) document.Table {
	t := w.NumberedTable(4,
		document.Column{Title: "Nội dung", Width: 18},
		document.Column{Title: "Chủ trì", Width: 10},
		document.Column{Title: "Phối hợp", Width: 8},
		document.Column{Title: "Thời hạn", Width: 8, Align: document.Center},
		document.Column{Title: "Ghi chú", Width: 9},
	)

	addRow := func(a meeting.Action, remark string) {
		prose.AddNumberedRow(&t, w.actionTextForTable(&a), w.namesInNotice(a.Owner), w.namesInNotice(a.With),
			w.formatDeadline(a.Due), remark)
	}
	for _, a := range actions {
		addRow(a, w.assignerRemark(a))
	}

	if carried := w.M.Carried(); len(carried) > 0 {
		previousDue := map[meeting.ID]string{}
		for _, a := range w.M.Prepared().Carried() {
			previousDue[a.ID] = a.Due
		}
		for _, a := range carried {
			switch due, known := previousDue[a.ID]; {
			case a.Done:
			case known && due != a.Due:
				addRow(*a, "Thời hạn mới; hạn cũ: "+cmp.Or(w.formatDeadline(due), "chưa có"))
			case w.MeetingType.IsStaffMeeting:
				addRow(*a, "Đã giao tại "+w.MeetingName(a.Origin))
			}
		}
	}
	return t
}

// withDittoRemarks returns a copy of t in which "Như trên" (as above) replaces each
// remark that repeats the previous row's. The remarks are in the last column.
func withDittoRemarks(t document.Table) document.Table {
	rows, last := slices.Clone(t.Rows), len(t.Columns)-1
	for i := 1; i < len(rows); i++ {
		if remark := t.Rows[i][last]; remark != "" && remark == t.Rows[i-1][last] {
			rows[i] = append(slices.Clone(rows[i][:last]), "Như trên")
		}
	}
	t.Rows = rows
	return t
}

// assignerRemark returns the Vietnamese remark "assigned by …" for action. It
// returns "" if the chair or nobody assigned it.
func (w *writer) assignerRemark(action meeting.Action) string {
	by := w.namesInNotice(action.By)
	isAssigner := func(o meeting.Officer) bool {
		named := o.Person.Name != "" && name.Equal(by, w.namesInNotice(o.Person.Name))
		return named || name.Equal(by, o.Person.Office) || name.Equal(action.By, w.PersonForDocument(o.Person).String())
	}
	if by == "" || slices.ContainsFunc(w.M.With(meeting.Chair), isAssigner) {
		return ""
	}
	return prose.WithCommaAfterOffice(by) + " giao"
}

// namesInNotice returns a typed list of names for an official notice. It adds the
// office to each name that is the full name of exactly one person at the meeting.
func (w *writer) namesInNotice(typed string) string {
	var text string
	var last meeting.Person
	for s := range strings.SplitSeq(prose.AsClause(name.Normalize(typed)), ", ") {
		switch p, ok := w.M.FindParticipantByName(s); {
		case ok:
			text, last = text+"; "+w.M.PersonAsNamedInDocuments(p).String(), p.Person
		case last.IsZero(): // an organisation's name may contain commas
			text += ", " + s
		case !name.Equal(s, last.Office):
			text, last = text+"; "+s, meeting.Person{}
		}
	}
	text = strings.TrimLeft(text, ";, ")
	return w.UpperFirstUnlessName(text, text)
}
