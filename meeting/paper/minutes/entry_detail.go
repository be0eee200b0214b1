package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/prose"
)

// isLeftToSecretary reports whether the generated entry with the given key is not
// written, because the secretary's own lines state the same. A meeting without an agenda
// has no blanks to fill in either, and her header runs straight into the items.
func (w *writer) isLeftToSecretary(key meeting.EntryKey) bool {
	switch key {
	case entrykey.Attendance:
		return !w.reports(meeting.PresentDetail)
	case entrykey.Participants:
		return !w.reports(meeting.PresentDetail) && len(w.M.Guests) == 0
	case entrykey.Chairs:
		return !w.reports(meeting.ChairDetail)
	case entrykey.Secretaries:
		return !w.reports(meeting.SecretaryDetail)
	case entrykey.NextDate:
		return w.hasLineForNextDate() || w.givesWay(key, meeting.NextMeetingDetail)
	case entrykey.ClosingTime:
		hasNoTime := w.printsAsTyped() && !w.IsTimeOfDayKnown(w.M.ClosedAt) && !w.isTypedOver(key)
		return hasNoTime || w.givesWay(key, meeting.ClosedDetail)
	case entrykey.Place:
		return w.M.HasOpenAgenda() && (w.M.Info.Place == "" || w.isStatedOutside(key, meeting.PlaceDetail))
	case entrykey.Proceedings:
		return w.M.HasOpenAgenda() && !w.dividesMinutesIntoNumberedParts()
	}
	return false
}

// givesWay reports whether a public sentence of the secretary's about d replaces the generated
// entry with the given key. It does not in the record for disputes, or if she reworded that entry.
func (w *writer) givesWay(key meeting.EntryKey, d meeting.Detail) bool {
	isHers := func(own meeting.EntryKey) bool {
		return own.Detail() == d && w.isTypedOver(own) && !w.Secrets().IsEntryConfidential(own)
	}
	return !w.forDisputes && !w.isTypedOver(key) && slices.ContainsFunc(w.M.EditedEntryKeys(), isHers)
}

// reports reports whether the minutes need generated text about the detail d.
func (w *writer) reports(d meeting.Detail) bool {
	isUnsaid := w.M.HasOpenAgenda() && w.knowsNothingAbout(d)
	return !w.M.IsStatedByLines(d) && !isUnsaid
}

// knowsNothingAbout reports whether the record has no attendance or officer for d.
func (w *writer) knowsNothingAbout(d meeting.Detail) bool {
	if d.IsAttendance() {
		return len(w.M.Units) == 0 && w.M.HeadCount() == meeting.HeadCount{} && !w.M.HasFreeTextAttendance()
	}
	return len(w.M.With(meeting.Role(d))) == 0
}

// hasLineForNextDate reports whether a typed line gives the recorded date of the next meeting.
func (w *writer) hasLineForNextDate() bool {
	return w.M.NextDate.Date != "" && slices.ContainsFunc(w.M.EditedEntryKeys(), func(key meeting.EntryKey) bool {
		_, exists := w.M.Text(key)
		return exists && w.M.DetailLine(key).Next == w.M.NextDate
	})
}

// withDetail returns the typed text e with the detail that it states, if any, and with whether the
// record agrees. A line that can give way is not printed if generated text replaces all of it.
func (w *writer) withDetail(e Entry) Entry {
	if e.Key.Detail() == "" {
		return e
	}

	e.States, e.agreement = w.M.DetailLine(e.Key), w.agreementOf(e.Key)
	givesDate := e.States.Next.Date != ""
	switch {
	case e.States.IsEmpty(), givesDate && w.hasLineForNextDate():
	case w.canGiveWay(e.Key):
		e.hidden = !e.States.More && w.M.IsReportedInstead(e.States)
	case givesDate:
		e.agreement = disagrees
	case w.hasAttendanceOf(e.States):
		e.agreement = agrees
	}
	return e
}

// canGiveWay reports whether generated text can replace the typed line with the given key. A line
// under an item of a prepared agenda always prints.
func (w *writer) canGiveWay(key meeting.EntryKey) bool {
	return w.M.HasOpenAgenda() || w.M.SectionOf(key).AgendaItemID() == ""
}

// hasAttendanceOf reports whether l gives only names, and the record agrees about which of them came.
func (w *writer) hasAttendanceOf(l meeting.DetailLine) bool {
	came := l.Key.Detail() == meeting.PresentDetail
	return l.Count == meeting.TypedCount{} && !slices.ContainsFunc(l.People, func(p meeting.NamedPerson) bool {
		u := w.M.Unit(p.ID)
		return u == nil || u.Name != p.Person.Name || prose.HasAttended(u) != came
	})
}

// warnIfRepeats returns a warning if e is a typed line about attendance that is printed
// as well as the generated entry attendance, and may differ from it. attendance may be nil.
func (e *Entry) warnIfRepeats(attendance *Entry) Warning {
	mayDiffer := e.Key.Detail().IsAttendance() && !e.States.IsEmpty() && e.agreement != agrees
	if mayDiffer && len(e.Printed) > 0 && attendance != nil && len(attendance.Printed) > 0 {
		return AttendanceRepeated
	}
	return NoWarning
}

// writeRemarksOnTypedAttendance writes what the typed attendance of a page leaves out,
// such as that someone left early. Joining and resigning are reported under their item.
func (w *writer) writeRemarksOnTypedAttendance() {
	if !w.M.PrintsAsTyped() || !w.M.IsStatedByLines(meeting.PresentDetail) {
		return
	}
	for _, u := range w.M.Units {
		if !prose.HasAttended(u) || u.Joined != nil || u.Resigned != nil {
			continue
		}
		if remarks := w.attendanceRemarks(u); len(remarks) > 0 {
			w.WriteParagraph(prose.AsSentence(w.memberName(u) + ": " + strings.Join(remarks, "; ")))
		}
	}
}

// moveRemarksBelowTypedAttendance puts the remarks after the first run of typed lines about
// attendance, unless the secretary has placed them.
func (w *writer) moveRemarksBelowTypedAttendance(sections []Section) {
	head, e := FindEntry(sections[:1], entrykey.Remarks)
	if e == nil || e.Generated == nil || w.M.SectionOf(entrykey.Remarks) != "" {
		return
	}
	remarks, isAttendance := *e, func(e Entry) bool { return e.Key.Detail().IsAttendance() }
	in := slices.IndexFunc(sections, func(s Section) bool { return slices.ContainsFunc(s.Entries, isAttendance) })
	if in < 0 {
		return
	}
	head.Entries = slices.DeleteFunc(head.Entries, func(e Entry) bool { return e.Key == entrykey.Remarks })
	entries := sections[in].Entries
	at := slices.IndexFunc(entries, isAttendance)
	for at < len(entries) && isAttendance(entries[at]) {
		at++
	}
	sections[in].Entries = slices.Insert(entries, at, remarks)
}
