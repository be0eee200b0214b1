package prose

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Formatter formats text for one meeting: in its language, with its
// own terms, and with the dates, times and numbers of its country.
type Formatter struct {
	meeting.Locale
	Settings    meeting.Settings
	MeetingType MeetingType
	isPlain     bool             // Vietnamese documents have no masthead
	IsParty     bool             // documents have the Party's masthead
	times       *meeting.Meeting // says which times are known; if nil, all are

	terms        ownTerms // the organisation's own words
	head, deputy string   // the titles of the organisation's leaders
	clerk        string   // see Writer.clerkTitle
	isInResult   bool     // see ForResults
	soleOfficers soleOfficers

	OmitsClockTimes bool // a time is known only if the secretary gave it
}

// NewFormatter returns the Formatter for the documents of m.
func NewFormatter(m *meeting.Meeting) Formatter {
	s := Formatter{
		Locale: m.Info.Locale, Settings: m.Info.Settings, MeetingType: meetingTypeOf(m.Info), times: m,
		head: m.Info.Head, deputy: m.Info.Deputy, soleOfficers: soleOfficersOf(m),
	}
	s.terms = s.prepareTerms(m.HouseStyle.Terms)
	s.IsParty = s.IsVietnamese() && m.HouseStyle.Masthead == meeting.PartyMasthead
	s.isPlain = s.IsVietnamese() && m.HouseStyle.Masthead == meeting.PlainMasthead
	isScheduled := m.Phase() == meeting.Planned && len(m.Items) > 0 && !m.Items[0].Untitled
	s.OmitsClockTimes = m.PrintsAsTyped() && !isScheduled
	return s
}

// Localise formats t with args in the meeting's language, spelling and terms.
func (s Formatter) Localise(t lang.Text, args ...any) string {
	t, args = s.Spell(t, args)
	for i, arg := range args {
		if text, ok := arg.(lang.Text); ok {
			args[i] = s.withLocalBallotTerms(text)
		}
	}
	if s.terms.anywhere == nil && s.clerk == "" && s.soleOfficers == (soleOfficers{}) {
		return s.Settings.Substitute(s.Lang(), s.withLocalBallotTerms(t), args...)
	}
	t[s.Lang()] = s.WithTerms(s.soleOfficers.rename(s.Settings.Substitute(s.Lang(), s.withLocalBallotTerms(t))))
	t[s.Lang()] = s.withClerk(t[s.Lang()])
	return s.terms.plurals.apply(t.In(s.Lang(), s.wordArguments(args)...))
}

// LocaliseFileName is like Localise for part of a file name, which the secretary's terms never change.
func (s Formatter) LocaliseFileName(t lang.Text) string {
	s.terms, s.clerk, s.Settings.MeetingNoun = ownTerms{}, "", ""
	return s.Localise(t)
}

// withLocalBallotTerms returns the template t with the words for ballot papers
// that are usual in the meeting's country.
func (s Formatter) withLocalBallotTerms(t lang.Text) lang.Text {
	switch {
	case s.IsVietnamese() || t == lang.Same(t[lang.English]):
	case s.American():
		t[lang.English] = americanBallotTerms.Replace(t[lang.English])
	case s.Settings.Persons:
		t[lang.English] = britishClubBallotTerms.Replace(t[lang.English])
	}
	return t
}

// americanBallotTerms replaces "paper" with "ballot". The pairs that map a
// string to itself protect placeholders, file names and other senses of the
// word.
var americanBallotTerms = strings.NewReplacer("{papers}", "{papers}", "wording of the papers", "wording of the papers",
	"ballot-paper", "ballot-paper", "ballot paper", "ballot", "Ballot paper", "Ballot", "paper", "ballot",
	"Paper", "Ballot")

// britishClubBallotTerms replaces "invalid" with "spoilt", as a British club
// would say. Conferences of organisations keep "invalid", and so does the
// placeholder.
var britishClubBallotTerms = strings.NewReplacer("{invalid}", "{invalid}", "invalid", "spoilt", "Invalid", "Spoilt")

// ChooseByLanguage returns the Vietnamese or the English text, whichever
// matches the meeting's language. It leaves that text unchanged. Unlike
// Localise, it is safe for text that the user typed.
func (s Formatter) ChooseByLanguage(vietnamese, english string) string {
	if s.IsVietnamese() {
		return vietnamese
	}
	return english
}

// T implements lang.Speaker by calling Localise.
func (s Formatter) T(t lang.Text, args ...any) string { return s.Localise(t, args...) }

// Speaks implements lang.Speaker. It returns the language of the documents.
func (s Formatter) Speaks() lang.Lang { return s.Lang() }

// IsVietnamese reports whether the documents are in Vietnamese.
func (s Formatter) IsVietnamese() bool { return s.Lang() == lang.Vietnamese }

// FormatClock formats the time of day of t: "14 giờ 05", "2.05 pm" or "2:05
// p.m." It returns a blank to fill in by hand if that time is unknown.
func (s Formatter) FormatClock(t time.Time) string {
	moment := s.times.DayAndTimeToDisplay(t)
	t = moment.Time.In(s.Zone())
	switch {
	case !moment.TimeKnown:
		return s.BlankTime()
	case s.IsVietnamese():
		return fmt.Sprintf("%02d giờ %02d", t.Hour(), t.Minute())
	case t.Hour() == 12 && t.Minute() == 0:
		return "12 noon"
	case s.American() && t.Hour() < 12:
		return t.Format("3:04") + " a.m."
	case s.American():
		return t.Format("3:04") + " p.m."
	}
	return t.Format("3.04 pm")
}

// Day formats the date of t as the documents of a meeting with locale l do.
func Day(l meeting.Locale, t time.Time) string { return Formatter{Locale: l}.FormatDate(t) }

// FormatDate formats the date of t: "ngày 03 tháng 3 năm 2026", "3 March 2026"
// or "March 3, 2026". In Vietnamese, days below 10 and months 1 and 2 have a
// leading zero (NĐ 30/2020/NĐ-CP, Phụ lục I).
func (s Formatter) FormatDate(t time.Time) string {
	if !s.IsVietnamese() {
		return s.Date(t)
	}
	t = t.In(s.Zone())
	month := strconv.Itoa(int(t.Month()))
	if t.Month() <= time.February {
		month = "0" + month
	}
	return fmt.Sprintf("ngày %02d tháng %s năm %d", t.Day(), month, t.Year())
}

// FormatDateTime formats the time of day of t, followed by its date. It
// formats only the date if the time is unknown.
func (s Formatter) FormatDateTime(t time.Time) string {
	switch {
	case !s.IsTimeOfDayKnown(t):
		return s.FormatDay(t)
	case s.IsVietnamese():
		return s.FormatClock(t) + ", " + s.FormatDay(t)
	}
	return s.FormatClock(t) + " on " + s.FormatDay(t)
}

// FormatCount formats n. In Vietnamese, 1 to 9 have a leading zero, as in "04
// đơn vị".
func (s Formatter) FormatCount(n int) string {
	if n == 0 || !s.IsVietnamese() {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%02d", n)
}

// FormatMemberCount returns a phrase such as "3 members", in the meeting's own
// term for a member.
func (s Formatter) FormatMemberCount(n int) string {
	return s.Localise(lang.Text{"%s đơn vị", "%s member(s)"}, s.FormatCount(n))
}

// FormatDuration formats a duration of at least a minute in Vietnamese: "12
// phút" or "01 phút 30 giây".
func (s Formatter) FormatDuration(d time.Duration) string {
	d = d.Round(time.Second)
	m, sec := int(d/time.Minute), int(d%time.Minute/time.Second)
	if sec == 0 {
		return s.FormatCount(m) + " phút"
	}
	return s.FormatCount(m) + " phút " + s.FormatCount(sec) + " giây"
}

// BlankTime returns a time of day to fill in by hand.
func (s Formatter) BlankTime() string {
	return s.Localise(lang.Text{BlankField + " giờ " + BlankField, BlankField})
}

// BlankDateTime returns a time and date to fill in by hand.
func (s Formatter) BlankDateTime() string {
	return s.BlankTime() + s.Localise(lang.Text{", ", " on "}) + s.BlankDate()
}

// BlankDate returns a date to fill in by hand.
func (s Formatter) BlankDate() string {
	return s.Localise(lang.Text{
		"ngày " + BlankField + " tháng " + BlankField + " năm " + BlankField, strings.Repeat(BlankField, 3),
	})
}

// JoinNames joins names as the language requires: "A; B; C" or "A, B and C".
// English uses semicolons too if the list would otherwise be ambiguous.
func (s Formatter) JoinNames(names []string) string {
	last := len(names) - 1
	if s.IsVietnamese() || last < 1 {
		return joinPeople(names)
	}
	sep, and := ", ", " and "
	for _, n := range names {
		n = parenthesesPattern().ReplaceAllString(n, "")
		hasAnd := last > 1 && strings.Contains(n, and)
		if hasAnd || strings.Contains(n, ",") {
			sep, and = "; ", "; and "
			break
		}
	}
	return strings.Join(names[:last], sep) + and + names[last]
}

var parenthesesPattern = lazy.Regexp(`\([^)]*\)`)

// FormatVotes formats a number of votes for a meeting whose members have
// different numbers of votes, such as one for each share.
func (w *Writer) FormatVotes(v meeting.Votes) string { return w.M.Weighting.FormatVotes(w.Lang(), v) }
