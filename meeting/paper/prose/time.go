package prose

import (
	"time"

	"thuky/meeting/lang"
)

// A meeting that is written up afterwards has only the times that the secretary
// gave. FormatClock therefore prints a blank for any other time, and a sentence
// that mentions a time also has a wording without it.

// IsTimeOfDayKnown reports whether documents may print the time of day of t. If a
// meeting is written up afterwards, only the times that the secretary typed are
// known. So it is on a page, except in its full record.
func (s Formatter) IsTimeOfDayKnown(t time.Time) bool {
	if s.OmitsClockTimes && s.times != nil {
		return s.times.IsTimeGiven(t)
	}
	return s.times.DayAndTimeToDisplay(t).TimeKnown
}

// WithTimesAlwaysPrinted returns a copy of s that prints every time of day.
// Normally, s leaves out times that are unknown, which happens if the meeting
// was typed up afterwards. Use the copy for a time that the secretary typed,
// such as the start of the next meeting.
func (s Formatter) WithTimesAlwaysPrinted() Formatter {
	s.times = nil
	return s
}

// FormatDay formats the date of an event, given its timestamp t in the meeting
// record. If the meeting was typed in afterwards, it uses the day on which the
// event happened, not the day of typing.
func (s Formatter) FormatDay(t time.Time) string {
	return s.FormatDate(s.times.DayAndTimeToDisplay(t).Time)
}

// FormatISODate formats a YYYY-MM-DD date like FormatDate. It returns otherwise if date does not parse.
func (s Formatter) FormatISODate(date, otherwise string) string {
	day, err := time.ParseInLocation(time.DateOnly, date, s.Zone())
	if err != nil {
		return otherwise
	}
	return s.FormatDate(day)
}

// SameMinute reports whether the events at a and b are known to have happened
// in the same minute.
func (s Formatter) SameMinute(a, b time.Time) bool {
	return a.Equal(b) || (s.IsTimeOfDayKnown(a) && s.IsTimeOfDayKnown(b) && s.FormatDateTime(a) == s.FormatDateTime(b))
}

// A TimedText holds two formats for one sentence: "A count was taken at %s."
// and, for an unknown time, "A count was taken." The first takes the time as
// its last argument.
type TimedText struct{ Timed, Untimed lang.Text }

// FormatTextWithTimeIfKnown formats the timed version of text if the time of day of t is
// known, and otherwise the untimed one.
func (w *Writer) FormatTextWithTimeIfKnown(text TimedText, t time.Time, args ...any) string {
	if !w.IsTimeOfDayKnown(t) {
		return w.Localise(text.Untimed, args...)
	}
	return w.Localise(text.Timed, append(args, w.FormatTime(t))...)
}

// DepartureRemark returns a remark such as "left at 9.30 am" on someone who left
// the meeting at t.
func (w *Writer) DepartureRemark(t time.Time) string {
	return w.FormatTextWithTimeIfKnown(TimedText{
		Timed:   lang.Text{"ra về lúc %s", "left at %s"},
		Untimed: lang.Text{"ra về giữa buổi", "left before the end"},
	}, t)
}

// untimedPhrases replaces the standard phrases that mention a time, if that time
// is unknown. An empty text omits the phrase.
var untimedPhrases = map[string]lang.Text{
	"minutes.came-later": {"Sau đó có mặt {số} đơn vị.", "Present later: {number}."},
	"minutes.ended":      {"Hội nghị kết thúc vào {thời gian}./.", "The meeting then closed."},
	"minutes.amended": {
		"{người} đính chính: {nội dung}. Lý do: {lý do}.",
		"Corrected at the request of {person}: {text}. Reason: {reason}.",
	},
	"count.ended":        {"Việc kiểm phiếu kết thúc vào {thời gian}./.", "The count closed on {moment}."},
	"votes.motion":       {"Hội nghị {cách biểu quyết}: “{nội dung}”.", "MOTION: {text}"},
	"votes.asked":        {"Chủ trì hỏi ý kiến Hội nghị: “{nội dung}”.", "MOTION: {text}"},
	"votes.opened":       {},
	"votes.settling":     {"Giải quyết số còn lại", "Decision on unfilled seats"},
	"votes.settling-tie": {"Giải quyết trường hợp {bằng phiếu}", "Decision on the tie"},
}

// PhraseWithTimeFilledIn returns the customisable phrase identified by
// phraseKey, with the time t filled in. namesAndValues fills in the other
// placeholders: each name is followed by its value. If t is unknown, the
// standard wording leaves the time out.
func (w *Writer) PhraseWithTimeFilledIn(phraseKey string, t time.Time, namesAndValues ...any) string {
	return w.PhraseOrVariantWithoutTime(phraseKey, t, append(namesAndValues, "giờ", w.FormatTime(t))...)
}

// PhraseOrVariantWithoutTime returns the customisable phrase with the given
// key, with its placeholders filled in. Give namesAndValues as name, value,
// name, value, and so on.
//
// If the time t is unknown, it uses a version of the phrase that mentions no
// time. However, if the organisation has reworded the phrase, that wording is
// still used.
func (w *Writer) PhraseOrVariantWithoutTime(key string, t time.Time, namesAndValues ...any) string {
	if w.IsTimeOfDayKnown(t) {
		return w.Phrase(key, namesAndValues...)
	}
	return w.PhraseForUnknownTime(key, namesAndValues...)
}

// PhraseForUnknownTime returns the phrase with the given key, worded so that it
// mentions no time. If the organisation has written its own wording for the
// phrase, it uses that instead. The remaining arguments are pairs: a
// placeholder's name, then the value to fill in.
func (w *Writer) PhraseForUnknownTime(key string, placeholdersAndValues ...any) string {
	if w.HasCustomPhrase(key) {
		return w.Phrase(key, placeholdersAndValues...)
	}
	return UpperFirst(w.FillTemplate(w.styleOfPhrase(key).Localise(untimedPhrases[key]), placeholdersAndValues...))
}

// EnglishDateAndTimePhrase returns the English words for when a meeting is held: "on
// Tuesday 3 March 2026 at 7.30 pm". It omits a time that is unknown.
func (w *Writer) EnglishDateAndTimePhrase(t time.Time) string {
	day := "on " + w.M.DayAndTimeToDisplay(t).Time.Format("Monday ") + w.FormatDay(t)
	if !w.IsTimeOfDayKnown(t) {
		return day
	}
	return day + " at " + w.FormatClock(t)
}

// FormatTime formats the time of day of t. It adds the date if t is not on the
// day when the meeting began.
func (w *Writer) FormatTime(t time.Time) string {
	if w.IsTimeOfDayKnown(t) && w.FormatDay(t) != w.FormatDay(w.M.Began()) {
		return w.FormatDateTime(t)
	}
	return w.FormatClock(t)
}
