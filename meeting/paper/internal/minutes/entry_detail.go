package minutes

import "thuky/meeting"

// isLeftToSecretary reports whether the generated entry with the given key is not
// written, because the secretary's own lines state the same. A meeting without an agenda
// has no blanks to fill in either, and her header runs straight into the items.
func (w *writer) isLeftToSecretary(key meeting.EntryKey) bool {
	switch key {
	case attendanceKey:
		return !w.reports(meeting.PresentDetail)
	case "head/participants":
		return !w.reports(meeting.PresentDetail) && len(w.M.Guests) == 0
	case "head/chairs":
		return !w.reports(meeting.ChairDetail)
	case "head/secretaries":
		return !w.reports(meeting.SecretaryDetail)
	case "end/next-date":
		return !w.reports(meeting.NextDateDetail)
	case "head/place":
		return w.M.HasOpenAgenda() && w.M.Info.Place == ""
	case proceedingsHeadingKey:
		return w.M.HasOpenAgenda() && !w.dividesMinutesIntoNumberedParts()
	}
	return false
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
	return d != meeting.NextDateDetail && len(w.M.With(meeting.Role(d))) == 0
}

// withDetail returns the typed text e with the detail that it states, if any. The line
// is not printed if generated text says all that it does, and more or otherwise.
func (w *writer) withDetail(e Entry) Entry {
	if e.Key.Detail() == "" {
		return e
	}
	e.States = w.M.DetailLine(e.Key)
	e.hidden = !e.States.IsEmpty() && !e.States.More && w.M.IsReportedInstead(e.States)
	return e
}

// warnIfRepeats returns a warning if e is a typed line about attendance that is printed
// as well as the generated entry attendance, which may be nil.
func (e *Entry) warnIfRepeats(attendance *Entry) Warning {
	namesPeople := e.Key.Detail().IsAttendance() && !e.States.IsEmpty()
	if namesPeople && len(e.Printed) > 0 && attendance != nil && len(attendance.Printed) > 0 {
		return AttendanceRepeated
	}
	return NoWarning
}
