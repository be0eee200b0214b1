package paper

import (
	"time"

	"thuky/meeting/lang"
)

// A meeting that is written up afterwards has only the times that the secretary
// gave. formatClock therefore prints a blank for any other time, and a sentence
// that mentions a time also has a wording without it.

// isTimeOfDayKnown reports whether documents may print the time of day of t. If a
// meeting is written up afterwards, only the times that the secretary typed are
// known.
func (s style) isTimeOfDayKnown(t time.Time) bool { return s.times.When(t).TimeKnown }

// withTimesAlwaysPrinted returns a copy of s that prints every time of day. In a
// meeting that was written up afterwards, s omits the times that nobody gave. Use
// the copy for times that the secretary typed, such as the start of the next meeting.
func (s style) withTimesAlwaysPrinted() style {
	s.times = nil
	return s
}

// formatDay formats the date of the event that was recorded at t. If the
// meeting was written up afterwards, that is the date on which the event
// happened, not the date of typing.
func (s style) formatDay(t time.Time) string { return s.formatDate(s.times.When(t).Time) }

// sameMinute reports whether the events at a and b are known to have happened
// in the same minute.
func (s style) sameMinute(a, b time.Time) bool {
	return a.Equal(b) || (s.isTimeOfDayKnown(a) && s.isTimeOfDayKnown(b) && s.formatDateTime(a) == s.formatDateTime(b))
}

// A timedText holds two formats for one sentence: "A count was taken at %s."
// and, for an unknown time, "A count was taken." The first takes the time as
// its last argument.
type timedText struct{ timed, untimed lang.Text }

// formatTextWithTimeIfKnown fills in text with args. text has two variants: one
// that mentions the time t, and one that is used if t is unknown.
func (w *writer) formatTextWithTimeIfKnown(text timedText, t time.Time, args ...any) string {
	return w.formatStyledTextWithTimeIfKnown(w.style, text, t, args...)
}

// formatStyledTextWithTimeIfKnown fills in text with args, using the language and
// vocabulary of s. text has two variants: one that mentions the time t, and one
// that is used if t is unknown.
func (w *writer) formatStyledTextWithTimeIfKnown(s style, text timedText, t time.Time, args ...any) string {
	if !w.isTimeOfDayKnown(t) {
		return s.localise(text.untimed, args...)
	}
	return s.localise(text.timed, append(args, w.formatTime(t))...)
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

// phraseWithTimeFilledIn returns the customisable phrase with the given key,
// filled in with the time t and with pairs of placeholder names and values. If
// t is unknown, the standard wording leaves the time out.
func (w *writer) phraseWithTimeFilledIn(key string, t time.Time, pairs ...any) string {
	return w.phraseOrVariantWithoutTime(key, t, append(pairs, "giờ", w.formatTime(t))...)
}

// phraseOrVariantWithoutTime returns the customisable phrase with the given key, filled in
// from pairs of placeholder names and values. If the time t is unknown, it uses
// the standard wording that mentions no time. The organisation's own wording is
// always kept.
func (w *writer) phraseOrVariantWithoutTime(key string, t time.Time, pairs ...any) string {
	if w.isTimeOfDayKnown(t) {
		return w.phrase(key, pairs...)
	}
	return w.phraseForUnknownTime(key, pairs...)
}

// phraseForUnknownTime returns the customisable phrase with the given key, in a
// wording that mentions no time. pairs holds placeholder names and values. If
// the organisation has its own wording, that is used instead.
func (w *writer) phraseForUnknownTime(key string, pairs ...any) string {
	if w.hasCustomPhrase(key) {
		return w.phrase(key, pairs...)
	}
	return upperFirst(w.fillTemplate(w.localisePhrase(key, untimedPhrases[key]), pairs...))
}

// englishDateAndTimePhrase returns the English words for when a meeting is held: "on
// Tuesday 3 March 2026 at 7.30 pm". It omits a time that is unknown.
func (w *writer) englishDateAndTimePhrase(t time.Time) string {
	day := "on " + w.m.When(t).Time.Format("Monday ") + w.formatDay(t)
	if !w.isTimeOfDayKnown(t) {
		return day
	}
	return day + " at " + w.formatClock(t)
}
