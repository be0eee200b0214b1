package newmeeting

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// startQuestion returns the question about the start of the meeting with the proposed details i. If
// the secretary has her own agenda, the answer has only the parts that were read there, and needs
// both. If her lines have no date at all, today is proposed instead, and isProposed is true.
func (p Plan) startQuestion(
	f widget.Frame, i meeting.Info, now time.Time,
) (q ui.Question[meeting.Info], isProposed bool) {
	q = setup.StartQuestion(f, i)
	if !p.hasOwnAgenda() {
		return q, false
	}
	read, hasDate, hasTime := p.agenda.ReadStart(i.Locale, now), false, false
	for _, line := range p.agenda.Parts {
		found := ui.FindStart(i.Locale, line, now)
		hasDate, hasTime = hasDate || found.Date != "", hasTime || found.Time != ""
	}
	isProposed = !hasDate && read.Date == ""
	if isProposed {
		proposed := i.Start.In(i.Locale.Zone())
		read.Date = proposed.Format(time.DateOnly)
		if read.Time == "" && !hasTime && !p.agenda.MayBeEvening {
			read.Time = proposed.Format("15:04")
		}
	}
	parse := q.Parse
	q.Value = ui.FormatStart(i.Locale, read)
	q.Parse = func(typed string, into *meeting.Info) error {
		if lack := lackOfStart(i, typed); lack != (lang.Text{}) {
			return lang.Errorf(nil, lack)
		}
		return parse(typed, into)
	}
	interpret := q.Interpret
	q.Interpret = func(typed string) string {
		if lackOfStart(i, typed) == text.StartLacksDate {
			return ""
		}
		return interpret(typed)
	}
	return q, isProposed
}

// lackOfStart returns the sentence that says which part the typed start lacks. It is empty if the
// start has both, or cannot be read at all.
func lackOfStart(i meeting.Info, typed string) lang.Text {
	if _, err := dates.ParseTime(i.Locale, typed, i.Start); err == nil || typed == "" {
		return text.StartLacksDate
	}
	// A missing time is taken from the reference time, so it changes with that.
	first, err := dates.ParseDateTimeNear(i.Locale, typed, i.Start)
	second, _ := dates.ParseDateTimeNear(i.Locale, typed, i.Start.Add(time.Minute))
	if err == nil && first.Minute() != second.Minute() {
		return text.StartLacksTime
	}
	return lang.Text{}
}

// startWarning returns the warning about the answer to the question about the start, or "".
func (q detailQuestions) startWarning(f widget.Frame, values []string) string {
	if q.isStartProposed && q.start.Text(values) == q.start.Value {
		return f.T(text.StartIsProposed)
	}
	return ""
}
