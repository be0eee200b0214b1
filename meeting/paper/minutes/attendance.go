package minutes

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// writeVietnameseAttendance writes the members' attendance in Vietnamese
// minutes, as a table or as running text.
func (w *writer) writeVietnameseAttendance() {
	if !w.concise { // the label of those present says so
		w.writeTotalsWithNonVoters()
	}
	suitsTable := len(w.M.Units) <= maxAttendanceRows && !w.attendance.HasUnlistedMembers() &&
		!w.attendance.LacksTotal()
	if w.Settings.Persons || w.concise || !suitsTable {
		w.writeMembers()
		return
	}
	w.writeNumberedField("minutes.members", w.fork(w.attendance.MeetingAtRollCall()).attendanceTotals())
	if !w.forReading {
		w.WriteBlocks(w.attendanceTable())
	}
	w.writeMembersWithoutVote()
}

// writeTotalsWithNonVoters writes how many members were summoned, present and
// absent, including those without a vote, whom the other figures leave out. It
// writes nothing if every member has a vote, if anyone joined or resigned, or if
// the roll call is incomplete.
func (w *writer) writeTotalsWithNonVoters() {
	all, voters := w.M, w.M.WithVotersOnly()
	without := len(all.Units) - len(voters.Units)
	changed := slices.ContainsFunc(all.Units, func(u *meeting.Unit) bool {
		return u.Joined != nil || u.Resigned != nil
	})
	incomplete := all.Counted(meeting.Unmarked) > 0 || w.attendance.HasUnlistedMembers() || w.attendance.LacksTotal()
	if without == 0 || changed || incomplete {
		return
	}
	format := lang.Text{
		"Triệu tập %s đơn vị (%s có quyền biểu quyết, %s không biểu quyết); " +
			"có mặt %s (%s có quyền biểu quyết, %s không biểu quyết); vắng %s.",
		"Summoned: %s member(s) (%s with a vote, %s without); present: %s (%s with a vote, %s without); absent: %s.",
	}
	w.WriteParagraph(w.Localise(format,
		w.FormatCount(len(all.Units)), w.FormatCount(len(voters.Units)), w.FormatCount(without),
		w.FormatCount(all.Came()), w.FormatCount(voters.Came()), w.FormatCount(all.Came()-voters.Came()),
		w.FormatCount(len(all.Units)-all.Came())))
}

// maxAttendanceRows is the largest number of members that are shown in a table.
// More are listed as running text.
const maxAttendanceRows = 20

// hidesNamesOfMembersWithStatus reports whether members with status s are counted but not named.
// An organisation can choose this for its absentees.
func (w *writer) hidesNamesOfMembersWithStatus(s meeting.Status) bool {
	return w.Settings.AbsentUnnamed && (s == meeting.Excused || s == meeting.Absent)
}

// attendanceTotals returns the phrase with the numbers of members invited,
// present and absent.
func (w *writer) attendanceTotals() string {
	total, came := w.FormatCount(len(w.M.Units)), w.FormatCount(w.M.Came())
	if w.M.Counted(meeting.Unmarked) == len(w.M.Units) {
		return w.Phrase("minutes.sums-planned", "tổng số", total)
	}

	withReason := len(w.attendance.ProxyGiversWithStatus(meeting.Absent)) // giving a proxy excuses an absence
	excused, absent := w.M.Counted(meeting.Excused)+withReason, w.M.Counted(meeting.Absent)-withReason
	byProxy := len(w.attendance.ProxyGiversWithStatus(meeting.Unmarked))
	unmarked := w.M.Counted(meeting.Unmarked) - byProxy
	figures := []any{
		"tổng số", total, "có mặt", came, "có lý do", w.FormatCount(excused), "không lý do", w.FormatCount(absent),
		"chưa điểm danh", w.FormatCount(unmarked),
	}

	var totals string
	switch {
	case w.IsVietnamese() && w.attendance.IsOnlyProposed(meeting.DefaultUnexcused):
		// The absent are not divided by whether they had a reason, since that may be unknown.
		format := lang.Text{"triệu tập %s đơn vị; có mặt %s; vắng mặt %s.", "%s member(s), %s present, %s absent"}
		totals = w.Localise(format, total, came, w.FormatCount(excused+absent))
		if unmarked > 0 {
			totals = prose.AsClause(totals) + "; chưa điểm danh " + w.FormatCount(unmarked) + "."
		}
	case w.concise: // other lines report proxies and unmarked members
		return w.Phrase("minutes.sums", figures...)
	case unmarked > 0:
		totals = w.Phrase("minutes.sums-unmarked", figures...)
	default:
		totals = w.Phrase("minutes.sums", figures...)
	}

	if byProxy == 0 {
		return totals
	}
	return w.Localise(lang.Text{"%s; ủy quyền %s.", "%s, %s more by proxy"}, prose.AsClause(totals),
		w.FormatCount(byProxy))
}

// attendanceTable returns the Vietnamese table of members, with their attendees
// and status.
func (w *writer) attendanceTable() document.Table {
	t := w.NumberedTable(3,
		w.Column(prose.MemberColumn, 10),
		document.Column{Title: "Người dự họp", Width: 11},
		document.Column{Title: "Điểm danh", Width: 6},
		document.Column{Title: "Ghi chú", Width: 7},
	)

	byHand := w.M.Counted(meeting.Unmarked) == len(w.M.Units)
	byProxy, represented := w.attendance.ProxyGiversWithStatus(meeting.Unmarked),
		w.attendance.ProxyGiversWithStatus(meeting.Absent)
	for _, u := range w.M.Units {
		status := w.absenceLabel(u.Status)
		switch {
		case prose.HasAttended(u):
			status = "Có mặt"
		case byProxy[u.ID]:
			status = "Ủy quyền"
		case represented[u.ID]:
			status = w.Localise(attendance.RepresentedLabel)
		case w.isMerelyAbsent(u):
			status = w.Localise(merelyAbsentLabel)
		case byHand:
			status = ""
		}
		if !w.hidesNamesOfMembersWithStatus(u.Status) && w.M.HasVote(u) {
			prose.AddNumberedRow(&t, u.Name, w.attendeeName(u), status,
				prose.UpperFirst(strings.Join(w.attendanceRemarks(u), "; ")))
		}
	}

	if byHand {
		return t
	}
	return prose.WithoutEmptyColumns(t)
}

var merelyAbsentLabel = lang.Text{"Vắng mặt", "Absent"}

// isMerelyAbsent reports whether u is absent, and nobody said that this was
// without a reason. Only Vietnamese minutes make that claim.
func (w *writer) isMerelyAbsent(u *meeting.Unit) bool {
	return w.IsVietnamese() && u.Status == meeting.Absent &&
		w.M.Footing(meeting.DefaultUnexcused, u.ID) == meeting.OnlyProposed
}

// attendeeName returns the person who attends for the member u, or "" if u is
// absent.
func (w *writer) attendeeName(u *meeting.Unit) string {
	if u.Status == meeting.Excused || u.Status == meeting.Absent {
		return ""
	}
	return prose.UpperFirst(w.PersonWithoutOrganisation(u.Attendee()).String())
}

// attendanceRemarks returns notes on anything unusual about u's attendance:
// joining or resigning, a substitute, and late arrivals, departures and
// returns.
func (w *writer) attendanceRemarks(u *meeting.Unit) []string {
	remarks := append(w.groupAndRemoteAttendanceRemarks(u), w.attendance.MembershipRemark(u.Joined)...)
	if len(u.Stay()) > 0 && !u.Substitute.IsZero() {
		s := w.Localise(lang.Text{"được ủy quyền", "substitute"})
		sent := prose.LowerHonorific(w.PersonWithoutOrganisation(u.Sent()).Called())
		switch {
		case w.Settings.Persons:
			s = w.ChooseByLanguage("dự thay "+sent, s)
		case u.Representative.Name != "":
			s = w.Localise(lang.Text{"dự thay %s, được ủy quyền", "for %s"}, sent)
		}
		if u.Authority != "" {
			s += w.Localise(lang.Text{", văn bản: %s", ", authority: %s"}, prose.AsClause(u.Authority))
		}
		remarks = append(remarks, s)
	}
	stay := w.attendance.StayRemarksWith(u, w.withItem)
	return slices.Concat(remarks, stay, w.attendance.MembershipRemark(u.Resigned))
}

// withItem returns remark, which reports an arrival or a departure at the given time, with the item that
// was then being taken. It adds none to minutes that were written up afterwards, whose items have no real times.
func (w *writer) withItem(remark string, at time.Time) string {
	if w.M.IsEnteredAfterMeeting() || w.M.PrintsAsTyped() {
		return remark
	}
	item, latest := w.publicItemAt(at)
	if at.Equal(at.Truncate(time.Minute)) { // a typed time may mean any second of its minute
		if later, _ := w.publicItemAt(at.Add(time.Minute - 1)); later != item {
			return remark
		}
	}
	if item == nil || item.Untitled || w.wroteElsewhere(item, latest.From, at) {
		return remark
	}

	format := lang.Text{", trong mục %s", " during item %s"}
	if !latest.To.IsZero() && !latest.To.After(at) {
		format = lang.Text{", sau mục %s", " after item %s"}
	}
	return remark + w.Localise(format, w.itemNumber(item))
}

// publicItemAt returns the public item that began last before the given time, and its span. The item is
// nil if none had begun.
func (w *writer) publicItemAt(at time.Time) (item *meeting.Item, latest meeting.Span) {
	for _, it := range w.publicItems() {
		for _, s := range it.Spans {
			if !s.From.After(at) && !s.From.Before(latest.From) && !w.M.IsOnlyInProgramme(it) {
				item, latest = it, s
			}
		}
	}
	return item, latest
}

// wroteElsewhere reports whether, between two times, the secretary typed under a later item than it, or last
// typed under an earlier one. She may move down the page without starting the next item.
func (w *writer) wroteElsewhere(it *meeting.Item, from, to time.Time) bool {
	position := func(id meeting.ID) int { return slices.Index(w.M.Items, w.M.Item(id)) }
	last := it.ID
	for _, s := range w.editsBetween(from, to) {
		edit, _ := s.Body.(meeting.MinutesEdited)
		for _, e := range edit.Entries {
			last = cmp.Or(w.M.SectionOf(e.Key).AgendaItemID(), it.ID)
			if last != it.ID && position(last) > position(it.ID) {
				return true
			}
		}
	}
	return last != it.ID
}

// editsBetween returns the edits of the minutes that were made after the time from and no later than to, in
// the order of the record.
func (w *writer) editsBetween(from, to time.Time) []*meeting.Step {
	if w.editsByTime == nil {
		w.editsByTime = []*meeting.Step{}
		for i, trail := 0, w.M.Trail(); i < len(trail); i++ {
			if isEdit(trail[i]) {
				w.editsByTime = append(w.editsByTime, &trail[i])
			}
		}
		byTime := func(a, b *meeting.Step) int { return a.Event.Occurred.Compare(b.Event.Occurred) }
		slices.SortFunc(w.editsByTime, byTime)
	}

	firstAfter := func(t time.Time) int {
		return sort.Search(len(w.editsByTime), func(i int) bool { return w.editsByTime[i].Event.Occurred.After(t) })
	}
	start := firstAfter(from)
	edits := slices.Clone(w.editsByTime[start:max(start, firstAfter(to))])
	slices.SortFunc(edits, func(a, b *meeting.Step) int { return cmp.Compare(a.Event.Seq, b.Event.Seq) })
	return edits
}

// writeMembersByStatus lists the members who were present, excused, absent or not marked. It
// leaves the absent and the unmarked who gave a proxy to the list of proxies.
func (w *writer) writeMembersByStatus() {
	namesByStatus, merelyAbsent := w.attendanceLines()

	counted := w.attendance.HasUnlistedMembers() || len(w.M.Units) == 0
	hasOnlyAbsentees := w.attendance.IsNumberPresentUnstated() && w.M.Counted(meeting.Unmarked) < len(w.M.Units)
	present := namesByStatus[meeting.Present]
	switch {
	case counted, hasOnlyAbsentees:
		w.writeNumberPresentAndNames(present)
	case w.forReading:
		w.WriteParagraph(w.presentCountSentence())
	case len(present) == 0 && w.M.Counted(meeting.Unmarked) == 0: // every member is marked as away
		w.writeMembersPresent([]string{w.Localise(lang.Text{"không có ai", "none"})})
	default:
		w.writeMembersPresent(present)
	}

	lacksRemarks := counted || !w.hasRoomForAttendees() || w.attendance.RollCallTime().Equal(attendance.DistantFuture)
	if w.concise && w.IsVietnamese() && lacksRemarks {
		w.WriteParagraph(w.attendance.MissedAnyVoteSentence(w.M.Rounds))
	}

	w.writeAbsentees(w.Localise(merelyAbsentLabel), meeting.Absent, merelyAbsent)
	for _, status := range []meeting.Status{meeting.Excused, meeting.Absent} {
		w.writeAbsentees(w.absenceLabel(status), status, namesByStatus[status])
	}
	if !counted && w.listsUnmarkedMembers(present) {
		w.writeAbsentees(w.absenceLabel(meeting.Unmarked), meeting.Unmarked, namesByStatus[meeting.Unmarked])
	}
}

// listsUnmarkedMembers reports whether the minutes name the members whom the roll call left unmarked.
// Concise minutes need not if they give those present and the total, as in "Present (3 of 4)".
func (w *writer) listsUnmarkedMembers(present []string) bool {
	if w.M.Counted(meeting.Unmarked) >= len(w.M.Units) { // there was no roll call
		return false
	}

	givesFigures := len(present) > 0 && !w.attendance.LacksTotal()
	return !w.concise || !givesFigures
}

// attendanceLines returns the members' lines of the attendance list. A member who left early counts
// as present.
func (w *writer) attendanceLines() (namesByStatus map[meeting.Status][]string, merelyAbsent []string) {
	namesByStatus = map[meeting.Status][]string{}
	byProxy := w.attendance.ProxyGiversWithStatus(meeting.Unmarked)
	isRepresented := w.attendance.ProxyGiversWithStatus(meeting.Absent)

	for _, u := range w.membersChairsFirst() {
		if isRepresented[u.ID] || byProxy[u.ID] {
			continue
		}
		if w.isMerelyAbsent(u) {
			merelyAbsent = append(merelyAbsent, w.attendanceListLine(u))
			continue
		}
		status := u.Status
		if status == meeting.Left {
			status = meeting.Present
		}
		namesByStatus[status] = append(namesByStatus[status], w.attendanceListLine(u))
	}
	return namesByStatus, merelyAbsent
}

// writeAbsentees lists the named members under a label, or gives only their number if that is
// the rule for their status or they are too many. Concise minutes leave the number of those who
// are simply absent to the total.
func (w *writer) writeAbsentees(label string, status meeting.Status, names []string) {
	isLong := len(names) > prose.MaxNameLines && (w.forReading || (w.concise && status != meeting.Excused))
	isLong = isLong || w.isTooLongForHead(len(names)) || (status == meeting.Unmarked && len(names) > MaxListedAttendees)
	switch {
	case len(names) == 0, isLong && w.concise && status == meeting.Absent && !w.attendance.LacksTotal():
	case isLong, w.hidesNamesOfMembersWithStatus(status):
		w.WriteLabelled(label, w.FormatMemberCount(len(names))+".")
	default:
		w.writeNameList(label, names)
	}
}

// MaxListedAttendees is the largest number of people that the minutes name. For
// a larger meeting, they refer to the signed attendance sheet.
const MaxListedAttendees = 50

// membersPresentLabel returns the label of the list of members present, which includes
// their number and the total, if it is known.
func (w *writer) membersPresentLabel() string {
	isUnmarked, lacksTotal := w.M.Counted(meeting.Unmarked) == len(w.M.Units), w.attendance.LacksTotal()
	switch {
	case isUnmarked && lacksTotal: // there is no number
		return w.ChooseByLanguage("Có mặt", w.Phrase("minutes.members"))
	case !w.IsVietnamese():
		return w.Phrase("minutes.members") + " (" + w.englishAttendanceFigures() + ")"
	}
	came, voters := w.FormatCount(w.M.Came()+w.nonVoters.Present), ""
	if w.nonVoters.Members > 0 && !isUnmarked {
		voters = ", trong đó " + w.FormatCount(w.M.Came()) + " có quyền biểu quyết"
	}
	if isUnmarked {
		came = prose.BlankField
	}
	total := w.FormatCount(len(w.M.Units) + w.nonVoters.Members)
	switch {
	case lacksTotal:
	case w.concise:
		came += "/" + total
	default:
		came += " trên " + total
	}
	return w.Localise(lang.Text{"Có mặt %s đơn vị", "Present: %s member(s)"}, came) + voters
}

// presentCountSentence returns a sentence stating how many members are present,
// for minutes that do not list them.
func (w *writer) presentCountSentence() string {
	if w.IsVietnamese() {
		return w.membersPresentLabel() + "."
	}
	return w.Phrase("minutes.members") + ": " + w.englishAttendanceFigures() + "."
}

// englishAttendanceFigures returns the attendance totals, and the quorum if it belongs beside them.
func (w *writer) englishAttendanceFigures() string {
	figures := w.FormatCount(w.M.Came())
	if !w.attendance.LacksTotal() {
		figures = w.attendanceTotals()
	}
	if needed := w.quorumInAttendance(); needed > 0 {
		figures += "; quorum " + w.FormatCount(needed)
	}
	return figures
}

// membersChairsFirst returns the members in their usual order. If they are
// people, the chairs come first.
func (w *writer) membersChairsFirst() []*meeting.Unit {
	if !w.Settings.Persons {
		return w.M.Units
	}

	isChair := map[string]bool{}
	for _, o := range w.M.With(meeting.Chair) {
		if o.Person.Name != "" {
			isChair[name.Fold(o.Person.Name)] = true
		}
	}

	var first, others []*meeting.Unit
	for _, u := range w.M.Units {
		if isChair[name.Fold(u.Attendee().Name)] {
			first = append(first, u)
		} else {
			others = append(others, u)
		}
	}
	return append(first, others...)
}

// attendanceListLine returns the line for u in an attendance list: the member's
// name, with its attendee or office and any remarks.
func (w *writer) attendanceListLine(u *meeting.Unit) string {
	away := !prose.HasAttended(u)
	if w.IsVietnamese() && w.Settings.Persons {
		person := w.attendeeForDocument(u)
		if away {
			person = w.PersonWithoutOrganisation(u.Sent())
		}
		return w.NameWithRemarks(u, prose.UpperFirst(person.String()), w.attendanceRemarks(u))
	}

	own := append(w.postsOf(u), w.attendanceRemarks(u)...)
	if !away && w.concise && w.hasDelegateList() { // that list has the details
		own = slices.Concat(w.postsOf(u), w.groupAndRemoteAttendanceRemarks(u),
			w.attendance.StayRemarksWith(u, w.withItem))
		if !u.Substitute.IsZero() {
			own = append(own, prose.LowerHonorific(w.PersonWithoutOrganisation(u.Substitute).Called())+" dự thay")
		}
		return w.NameWithRemarks(u, u.Name, own)
	}
	if away {
		return w.NameWithRemarks(u, w.memberName(u), own)
	}

	var remarks []string
	attendee := w.PersonWithoutOrganisation(u.Attendee())
	attendee.Office = prose.OfficeWithoutMemberName(attendee, u.Name)
	if name.Tells(u.Name, attendee.Office) {
		attendee.Office = ""
	}
	if name.Equal(attendee.Name, u.Name) {
		attendee.Name = ""
	}
	if !attendee.IsZero() {
		remarks = append(remarks, attendee.String())
	}
	return w.NameWithRemarks(u, w.memberName(u), append(remarks, own...))
}

// postsOf returns this year's leading posts that the member organisation u holds.
func (w *writer) postsOf(u *meeting.Unit) (posts []string) {
	if w.Settings.Persons || w.M.ClusterHeads == nil {
		return nil
	}
	for _, h := range w.M.Headships() {
		if h.Year == w.M.Info.Year && name.Equal(h.Person.Called(), u.Name) && !statesPost(u.Name, h.Post) {
			posts = append(posts, w.titleOf(h))
		}
	}
	return posts
}

// titleOf returns the post of the head or deputy h, with the organisation's terms applied.
func (w *writer) titleOf(h meeting.Headship) string {
	if h.Post == w.M.Info.Head {
		return w.HeadTitle()
	}
	return w.DeputyTitle()
}

// statesPost reports whether the closing brackets of a member's name give the post in any order
// of words, as "Khối phó" does "Phó Trưởng khối".
func statesPost(memberName, post string) bool {
	stated := strings.Fields(name.Search(memberName[len(name.Bare(memberName)):]))
	words := strings.Fields(name.Search(post))
	isOther := func(word string) bool { return !slices.Contains(words, word) }
	return len(stated) > 1 && !slices.ContainsFunc(stated, isOther) &&
		slices.Contains(stated, "pho") == slices.Contains(words, "pho")
}

// writeOfficersInRole writes a line with the meeting's officers in the given
// role, such as the chairs. key identifies the phrase that labels the line.
//
// If the members are people, it omits a line that would repeat the attendance
// list, or the first sentence of American minutes, which names the chair.
func (w *writer) writeOfficersInRole(key string, role meeting.Role) {
	label, office, officers := w.Phrase(key), w.PhraseWithoutTerms(key), w.M.With(role)
	unlisted := slices.DeleteFunc(slices.Clone(officers), func(o meeting.Officer) bool {
		return slices.ContainsFunc(w.M.Units, func(u *meeting.Unit) bool {
			attendee := u.Attendee()
			showsRole := name.Equal(attendee.Office, office) || name.Equal(attendee.Name, office) ||
				w.isListedAsClerk(u, role)
			return showsRole && prose.HasAttended(u) && name.Equal(attendee.Name, o.Person.Name)
		})
	})
	inCallToOrder := role == meeting.Chair && w.hasCallToOrder() && !w.M.Wording(entrykey.StartTime).Omit
	inAttendanceList := len(officers) > 0 && len(unlisted) == 0 && w.namesAttendeesInHead()
	alreadyNamed := inCallToOrder || inAttendanceList
	if w.concise && len(officers) == 0 {
		return
	}
	if w.Settings.Persons && alreadyNamed {
		return
	}
	names := w.OfficerNames(role)
	if role == meeting.Secretary {
		label = w.MinuteTakerLabel()
	}
	if role == meeting.Secretary && len(names) == 1 && !w.HasCustomPhrase(key) {
		if found := secretaryOfficePattern().FindStringSubmatch(names[0]); found != nil {
			label, names[0] = prose.UpperFirst(found[2]), found[1]
		}
	}
	w.writeNameList(label, names)
}

// secretaryOfficePattern matches a name and an office, such as "Town Clerk", that already says
// who takes the minutes.
var secretaryOfficePattern = lazy.Regexp(`^([^,]+), ([^,]*\b(?i:clerk|secretary))$`)

// ReportsAttendance reports whether the passage with the given key says who attended, or whether
// they made a quorum.
func ReportsAttendance(key meeting.EntryKey) bool {
	prefixes := []string{
		entrykey.Attendance, entrykey.Proxies, entrykey.Quorum, entrykey.QuorumChange + "/", entrykey.RollCall + "/",
	}
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(string(key), prefix) })
}

// isListedAsClerk reports whether the list of those without a vote already shows that u is the clerk who
// has the given role.
func (w *writer) isListedAsClerk(u *meeting.Unit, role meeting.Role) bool {
	isClerk := func(x *meeting.Unit) bool { return !w.M.HasVote(x) && strings.Contains(x.Attendee().Office, "Clerk") }
	if role != meeting.Secretary || !w.concise || !isClerk(u) {
		return false
	}

	hasAnother := slices.ContainsFunc(w.M.Units, func(x *meeting.Unit) bool { return x != u && isClerk(x) })
	return !hasAnother && !w.isTypedOver(entrykey.Secretaries)
}
