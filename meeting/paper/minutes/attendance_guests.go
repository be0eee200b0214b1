package minutes

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// channelRemarks holds the remark after the name of someone who is not in the
// room.
var channelRemarks = map[meeting.Channel]lang.Text{
	meeting.ByTelephone: {"dự qua điện thoại", "by telephone"},
	meeting.ByVideo:     {"dự trực tuyến", "by video"},
}

// sharedChannelSentences holds, for each way of attending, such as by video,
// the sentence that says everyone attended so. It replaces a remark after each
// name.
var sharedChannelSentences = map[meeting.Channel]lang.Text{
	meeting.ByTelephone: {"Tất cả dự họp qua điện thoại.", "All took part by telephone."},
	meeting.ByVideo:     {"Tất cả dự họp trực tuyến.", "All took part by video."},
}

// remoteAttendanceRemark returns a remark such as "by video" for the attendee
// with the given ID, as a slice of one string. It returns nil if they were in
// the room, or if everyone attended in the same way.
func (w *writer) remoteAttendanceRemark(attendeeID meeting.ID) []string {
	channel := w.M.Participation(attendeeID).Channel
	remark, ok := channelRemarks[channel]
	if !ok || channel == w.sharedChannel {
		return nil
	}
	return []string{w.Localise(remark)}
}

// groupAndRemoteAttendanceRemarks returns the remarks to print after the name
// of the member u in the attendance list. The first is the name of u's group,
// if u belongs to one and has a vote. Next comes a remark such as "by video" if
// u attended remotely, or the reason for the absence if u was excused.
func (w *writer) groupAndRemoteAttendanceRemarks(u *meeting.Unit) (remarks []string) {
	if p := w.M.Participation(u.ID); p.Group != "" && !p.NoVote {
		remarks = append(remarks, p.Group)
	}
	if prose.HasAttended(u) {
		remarks = append(remarks, w.remoteAttendanceRemark(u.ID)...)
	}
	if excuse := w.M.ReasonForAbsence(u); excuse != "" && !w.hidesNamesOfMembersWithStatus(u.Status) {
		remarks = append(remarks, prose.AsClause(excuse))
	}
	return remarks
}

// absenceLabel returns the heading for the list of absent members who have the
// status s, which is Excused, Absent or Unmarked.
func (w *writer) absenceLabel(s meeting.Status) string {
	switch {
	case s == meeting.Unmarked:
		return w.Localise(lang.Text{"Chưa điểm danh", "Not marked"})
	case s == meeting.Absent:
		return w.Localise(lang.Text{"Vắng không lý do", "Absent"})
	case w.American():
		return "Excused"
	}
	return w.Localise(lang.Text{"Vắng có lý do", "Apologies"})
}

// A nameList is a list of names with its label.
type nameList struct {
	label, foldedLabel string
	names              []string
}

// withNames appends names, if any, to the list with the given label. A new list comes last.
func withNames(lists []nameList, label string, names ...string) []nameList {
	folded := name.Recorded(label)
	at := slices.IndexFunc(lists, func(l nameList) bool { return l.foldedLabel == folded })
	if at < 0 {
		return append(lists, nameList{label, folded, names})
	}
	lists[at].names = append(lists[at].names, names...)
	return lists
}

// writeMembersWithoutVote lists the members who have no vote, by group. If
// everyone attended remotely in the same way, it then writes a sentence such as
// "All took part by video."
func (w *writer) writeMembersWithoutVote() {
	var lists []nameList
	for _, u := range w.M.Units {
		if w.M.HasVote(u) || u.Status == meeting.Unmarked || w.hidesNamesOfMembersWithStatus(u.Status) {
			continue
		}
		line := w.attendanceListLine(u)
		switch {
		case w.isMerelyAbsent(u):
			line += " (" + prose.LowerFirst(w.Localise(merelyAbsentLabel)) + ")"
		case !prose.HasAttended(u):
			line += " (" + prose.LowerFirst(w.absenceLabel(u.Status)) + ")"
		}
		lists = withNames(lists, w.labelOfNonVoter(u), line)
	}
	for _, l := range lists {
		w.writeNameList(l.label, l.names)
	}
	if sentence, ok := sharedChannelSentences[w.sharedChannel]; ok {
		w.WriteParagraph(w.Localise(sentence))
	}
}

// labelOfNonVoter returns the label of the list that names u, who has no vote. English minutes do not
// call u a member, because a council's clerk is none.
func (w *writer) labelOfNonVoter(u *meeting.Unit) string {
	switch group := w.M.Participation(u.ID).Group; {
	case group != "":
		return w.Localise(lang.Text{"%s (không biểu quyết)", "%s (without a vote)"}, prose.UpperFirst(group))
	case prose.HasAttended(u):
		return w.Localise(lang.Text{"Cùng có mặt, không biểu quyết", "Also present, without a vote"})
	}
	return w.Localise(lang.Text{"Đơn vị không biểu quyết", "Not present, without a vote"})
}

// guestLists returns the names of the guests who attended, in one list for each
// group of attendees, such as staff. Every group that the secretary defined has a
// list, even if it is empty.
func (w *writer) guestLists() (lists []nameList) {
	for _, g := range w.M.Groups {
		lists = withNames(lists, g.Name)
	}
	for _, g := range w.M.GuestsAttending() {
		line := w.guestListLine(g)
		for _, remark := range w.remoteAttendanceRemark(g.ID) {
			line += " (" + remark + ")"
		}
		label := w.headingForUngroupedGuests()
		if w.isListedAsGuestGivingDirections(g) {
			label = directingGuestsLabel
		}
		lists = withNames(lists, cmp.Or(w.M.Participation(g.ID).Group, label), line)
	}
	return lists
}

func (w *writer) guestListLine(g meeting.Guest) string {
	line := w.GuestForDocument(g).String()
	return w.ChooseByLanguage(prose.UpperFirst(line), line)
}

// guestLabels returns the labels of the guests who gave directions, and of the ordinary guests.
func (w *writer) guestLabels() []string {
	return slices.CompactFunc([]string{directingGuestsLabel, w.headingForUngroupedGuests()}, name.Equal)
}

// writeGuests writes the lists that have the guestLabels.
func (w *writer) writeGuests() {
	lists := w.guestLists()
	for _, label := range w.guestLabels() {
		for _, l := range lists {
			if name.Equal(l.label, label) {
				w.writeAttendeeGroup(l.label, l.names)
			}
		}
	}
}

// writeOtherAttendeeGroups lists the attendees who belong to a named group,
// such as the staff or the public. It then lists the guests who sent apologies
// for absence.
func (w *writer) writeOtherAttendeeGroups() {
	for _, l := range w.guestLists() {
		if !slices.ContainsFunc(w.guestLabels(), func(label string) bool { return name.Equal(l.label, label) }) {
			w.writeAttendeeGroup(l.label, l.names)
		}
	}
	var apologies []string
	for _, g := range w.M.Guests {
		if w.M.Participation(g.ID).Channel == meeting.ByApology {
			apologies = append(apologies, w.guestListLine(g))
		}
	}
	if len(apologies) > 0 {
		w.writeNameList(w.Localise(lang.Text{"Khách mời báo vắng", "Apologies from others"}), apologies)
	}
}

// headingForUngroupedGuests returns the heading under which the minutes list
// guests who are in no group of attendees. That is the name of the secretary's
// group for them, if she has one.
func (w *writer) headingForUngroupedGuests() string {
	for _, g := range w.M.Groups {
		if g.RoleOrProposal() == meeting.GuestsGroup {
			return g.Name
		}
	}
	return w.Phrase("minutes.guests")
}

// writeAttendeeGroup writes one group of attendees, such as the staff, under the
// given label. The names are followed by any unnamed attendees, as in "3 others".
func (w *writer) writeAttendeeGroup(label string, names []string) {
	unnamed, role := 0, meeting.OwnGroup
	for _, g := range w.M.Groups {
		if g.Name == label {
			unnamed, role = g.Unnamed, g.RoleOrProposal()
			if g.Words != "" {
				names = append(names, g.Words)
			}
		}
	}
	switch {
	case unnamed > 0 && len(names) > 0:
		names = append(names, w.Localise(lang.Text{"%s người khác", "%s other(s)"}, w.FormatCount(unnamed)))
	case unnamed > 0:
		names = []string{w.Localise(lang.Text{"%s người", "%s"}, w.FormatCount(unnamed))}
	case len(names) > 0:
	case w.hasAbsenteesFor(role), w.M.Phase() == meeting.Planned:
		return
	default:
		names = []string{w.Localise(lang.Text{"không có", "none"})}
	}
	w.writeNameList(prose.UpperFirst(label), names)
}

// hasAbsenteesFor reports whether a group with the given role is a heading for
// absent people, and at least one person belongs under it.
func (w *writer) hasAbsenteesFor(role meeting.GroupRole) bool {
	hasExcused := w.M.Counted(meeting.Excused)+len(w.M.Guests) > len(w.M.GuestsAttending())
	hasAbsent := w.M.Counted(meeting.Absent) > 0
	switch role {
	case meeting.ExcusedGroup:
		return hasExcused
	case meeting.AbsentGroup:
		return hasAbsent
	}
	return role == meeting.AwayGroup && (hasExcused || hasAbsent)
}

// directingGuestsLabel introduces the guests who gave directions.
const directingGuestsLabel = "Dự và chỉ đạo"

// isListedAsGuestGivingDirections reports whether the minutes list g among the
// senior guests who came to instruct the meeting.
//
// Only concise Vietnamese minutes have this list. It is not used if the
// secretary has chosen her own heading for guests.
func (w *writer) isListedAsGuestGivingDirections(g meeting.Guest) bool {
	hasOwnLabel := w.HasCustomPhrase("minutes.guests") || w.headingForUngroupedGuests() != w.Phrase("minutes.guests")
	return w.concise && w.IsVietnamese() && !hasOwnLabel && w.gaveDirections(g)
}

// gaveDirections reports whether the guest g assigned an action, or spoke under the agenda
// item for directions.
func (w *writer) gaveDirections(g meeting.Guest) bool {
	isGuest := func(typed string) bool {
		p, ok := w.M.FindParticipantByName(typed)
		return ok && p.Person == g.Person
	}
	assigned := func(a *meeting.Action) bool { return a.Own() && isGuest(a.By) }
	spoke := func(s *meeting.Speech) bool {
		isAddress := w.IsForGuestsDirections(w.M.Item(s.Item)) || w.M.GivesDirections(s)
		return isAddress && s.WasMade() && isGuest(s.Speaker)
	}
	return slices.ContainsFunc(w.M.Actions, assigned) || slices.ContainsFunc(w.M.Speeches, spoke)
}

// commonAttendanceChannel returns how people attended the meeting, such as by
// video, provided that they all attended in the same way. Otherwise it returns
// InRoom. It also returns InRoom if some attendees are not recorded by name.
func commonAttendanceChannel(m *meeting.Meeting) meeting.Channel {
	isInRoom := func(u *meeting.Unit) bool {
		return prose.HasAttended(u) && m.Participation(u.ID).Channel == meeting.InRoom
	}
	if slices.ContainsFunc(m.Units, isInRoom) { // the usual case, which must be quick
		return meeting.InRoom
	}
	var channels []meeting.Channel
	for _, u := range m.Units {
		if prose.HasAttended(u) {
			channels = append(channels, m.Participation(u.ID).Channel)
		}
	}
	for _, g := range m.GuestsAttending() {
		channels = append(channels, m.Participation(g.ID).Channel)
	}
	hasUnnamed := slices.ContainsFunc(m.Groups, func(g meeting.Group) bool { return g.Unnamed > 0 })
	channels = slices.Compact(channels)
	if len(channels) != 1 || hasUnnamed || m.HasFreeTextAttendance() || m.HeadCount().ReplacesRollCall() {
		return meeting.InRoom
	}
	return channels[0]
}
