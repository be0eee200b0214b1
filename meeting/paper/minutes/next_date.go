package minutes

import (
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// writeNextMeetingDate writes when the next meeting will be held, either as a
// date or as the free text that the secretary typed. It adds a time of day only
// if one was set. It writes nothing if there is neither a date nor a text.
func (w *writer) writeNextMeetingDate() {
	next := w.M.NextDate
	if next.Words != "" {
		w.WriteParagraph(prose.AsSentence(w.Localise(lang.Text{"Lần họp tiếp theo: %s", "Next meeting: %s"},
			next.Words)))
		return
	}
	start, ok := next.Start(time.Time{}.In(w.Zone()))
	if !ok {
		return
	}
	when := w.FormatDate(start)
	switch {
	case w.American():
		when = start.Format("Monday, ") + when
	case !w.IsVietnamese():
		when = start.Format("Monday ") + when
	}
	switch {
	case next.Time == "":
	case w.IsVietnamese():
		when = w.WithTimesAlwaysPrinted().FormatDateTime(start)
	case w.American():
		when += ", at " + w.WithTimesAlwaysPrinted().FormatClock(start)
	default:
		when += " at " + w.WithTimesAlwaysPrinted().FormatClock(start)
	}
	w.WritePhrase("minutes.next-meeting", "thời gian", when)
}
