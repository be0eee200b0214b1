package paper

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// style is how a meeting's papers write: in its language and its own words, with the dates, hours and numbers of its country.
type style struct {
	meeting.Locale
	words meeting.Form
}

func styleOf(m *meeting.Meeting) style { return style{m.Info.Locale, m.Info.Form} }

// in says a text of ours in the language and the words of the meeting.
func (s style) in(t lang.Text, args ...any) string {
	t, args = s.Spell(t, args)
	for i, arg := range args {
		if text, ok := arg.(lang.Text); ok {
			args[i] = s.ofVotes(text)
		}
	}
	return s.words.Say(s.Lang(), s.ofVotes(t), args...)
}

// ofVotes has ballot papers called in a text of ours as they are in the country.
func (s style) ofVotes(t lang.Text) lang.Text {
	switch {
	case s.vietnamese() || t == lang.Same(t[lang.English]):
	case s.American():
		t[lang.English] = ballots.Replace(t[lang.English])
	case s.words.Persons:
		t[lang.English] = spoilt.Replace(t[lang.English])
	}
	return t
}

// ballots are what ballot papers are called in the United States.
var ballots = strings.NewReplacer("{papers}", "{papers}", "wording of the papers", "wording of the papers",
	"ballot-paper", "ballot-paper", "ballot paper", "ballot", "Ballot paper", "Ballot",
	"paper", "ballot", "Paper", "Ballot")

// spoilt is what a British club calls papers that are invalid elsewhere, and at conferences of units. Where a sentence is filled in
// keeps its name.
var spoilt = strings.NewReplacer("{invalid}", "{invalid}", "invalid", "spoilt", "Invalid", "Spoilt")

// either is what somebody typed, as it stands on a Vietnamese paper or on an English one.
func (s style) either(vietnamese, english string) string {
	if s.vietnamese() {
		return vietnamese
	}
	return english
}

// T and Speaks make the papers a lang.Speaker.
func (s style) T(t lang.Text, args ...any) string { return s.in(t, args...) }

// Speaks gives the language of the papers.
func (s style) Speaks() lang.Lang { return s.Lang() }

func (s style) vietnamese() bool { return s.Lang() == lang.Vietnamese }

// clock writes an hour: "14 giờ 05", "2.05 pm", "2:05 p.m."
func (s style) clock(t time.Time) string {
	t = t.In(s.Zone())
	switch {
	case s.vietnamese():
		return fmt.Sprintf("%02d giờ %02d", t.Hour(), t.Minute())
	case t.Hour() == 12 && t.Minute() == 0:
		return "12 noon"
	case s.American():
		return strings.NewReplacer("AM", "a.m.", "PM", "p.m.").Replace(t.Format("3:04 PM"))
	}
	return t.Format("3.04 pm")
}

// Day writes a date as the papers of a meeting do.
func Day(l meeting.Locale, t time.Time) string { return style{Locale: l}.day(t) }

// day writes a date: "ngày 03 tháng 3 năm 2026", "3 March 2026", "March 3, 2026". In Vietnamese days below 10 and the
// months 1 and 2 have a zero (NĐ 30/2020/NĐ-CP, Phụ lục I).
func (s style) day(t time.Time) string {
	if !s.vietnamese() {
		return s.Date(t)
	}
	t = t.In(s.Zone())
	month := strconv.Itoa(int(t.Month()))
	if t.Month() <= time.February {
		month = "0" + month
	}
	return fmt.Sprintf("ngày %02d tháng %s năm %d", t.Day(), month, t.Year())
}

// moment writes an hour and its date.
func (s style) moment(t time.Time) string {
	if s.vietnamese() {
		return s.clock(t) + ", " + s.day(t)
	}
	return s.clock(t) + " on " + s.day(t)
}

// number writes a count: in Vietnamese from 1 to 9 with a zero, "04 đơn vị", but "0".
func (s style) number(n int) string {
	if n == 0 || !s.vietnamese() {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%02d", n)
}

// length writes a length of time, from a minute up: "12 phút", "01 phút 30 giây".
func (s style) length(d time.Duration) string {
	d = d.Round(time.Second)
	m, sec := int(d/time.Minute), int(d%time.Minute/time.Second)
	if sec == 0 {
		return s.number(m) + " phút"
	}
	return s.number(m) + " phút " + s.number(sec) + " giây"
}

// decimal writes a number that has a decimal comma as the language does.
func decimal(l lang.Lang, n string) string {
	if l == lang.Vietnamese {
		return n
	}
	return strings.Replace(n, ",", ".", 1)
}

// handClock and handDay are an hour and a date to be written in by hand.
func (s style) handClock() string { return s.in(lang.Text{gap + " giờ " + gap, gap}) }

func (s style) handMoment() string {
	return s.handClock() + s.in(lang.Text{", ", " on "}) + s.handDay()
}

func (s style) handDay() string {
	return s.in(lang.Text{"ngày " + gap + " tháng " + gap + " năm " + gap, strings.Repeat(gap, 3)})
}

// gap is room for what is written in by hand.
const gap = "……"

// lineGap is about a line to be written on by hand.
var lineGap = strings.Repeat(gap, 14)

// list joins parts of a sentence, and in Vietnamese names, with semicolons: the names of units bear commas of their own.
func list(names []string) string { return strings.Join(names, "; ") }

// names joins names as the language does: "A; B; C", "A, B and C".
func (s style) names(all []string) string {
	last := len(all) - 1
	if s.vietnamese() || last < 1 {
		return list(all)
	}
	sep, and := ", ", " and "
	for _, n := range all {
		n = bracketed().ReplaceAllString(n, "")
		if strings.Contains(n, ",") || last > 1 && strings.Contains(n, and) {
			sep, and = "; ", "; and "
			break
		}
	}
	return strings.Join(all[:last], sep) + and + all[last]
}

var bracketed = lazy.Regexp(`\([^)]*\)`)

// sentence ends a text with a full stop unless it ends with a mark of its own, or with an address, which a full stop would
// change. The comma behind a line of a list gives way.
func sentence(s string) string {
	s = strings.TrimRight(strings.TrimSpace(s), ", ")
	if s == "" || strings.ContainsAny(s[len(s)-1:], ".!?:;") || strings.HasSuffix(s, "…") || address().MatchString(s) {
		return s
	}
	return s + "."
}

// address is a text that ends with the address of a page, a site, or a mailbox.
var address = lazy.Regexp(`(?:^|\s)(?:\S*(?:://|@)\S+|(?:[\w-]+\.)+[a-z]{2,}(?:/\S*)?)$`)

// finished is a text whose last sentence has ended, perhaps within a bracket or a quotation, or that goes on in the next line.
var finished = lazy.Regexp(`[.!?…][)”"]?$|[;,] (?:and|or|và|hoặc)$`)

// own is somebody's own words as a sentence. Finished text is not corrected.
func own(s string) string {
	if finished().MatchString(s) {
		return s
	}
	return sentence(upperFirst(s))
}

// ownItem is a line of somebody's own list, which begins as it was typed.
func ownItem(s string) string {
	if finished().MatchString(s) {
		return s
	}
	return sentence(s)
}

// clause takes the mark off the end of a text, so that it can stand inside a sentence.
func clause(s string) string { return strings.TrimRight(strings.TrimSpace(s), ".;,: ") }

// reason is a clause that says why. What ends with a colon leads to words that never came: it says nothing.
func reason(s string) string {
	if strings.HasSuffix(strings.TrimRight(s, " .;,"), ":") {
		return ""
	}
	return clause(s)
}

// lettered is a line that bears its place in a list: "a) …", "đ. …", "ii) …".
var lettered = lazy.Regexp(`^(?:\pL|[ivx]+)[.)/] `)

// ordinary is a text that begins with a word in small letters: not "iPhone", "e-Office" or an address.
var ordinary = lazy.Regexp(`^[\p{Ll}\p{M}]+[.,:;!?…]*(?:\s|$)`)

// upperFirst begins a text with a capital, but for a word that is written in a way of its own, and its place in a list.
func upperFirst(s string) string {
	if !ordinary().MatchString(s) || lettered().MatchString(s) {
		return s
	}
	r, n := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(r)) + s[n:]
}

// lowerFirst begins a text with a small letter, so that it can stand inside a sentence.
func lowerFirst(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToLower(r)) + s[n:]
}

// within is what somebody typed as it stands inside a sentence: its first letter is small, but for that of a name. A name is one word,
// has a capital in its second word too, or begins as bodies, laws and awards are called.
func (s style) within(text string) string {
	if phrased[s.Lang()].MatchString(text) && !titled().MatchString(text) {
		return lowerFirst(text)
	}
	return text
}

var (
	phrased = map[lang.Lang]*regexp.Regexp{
		lang.Vietnamese: regexp.MustCompile(`^\p{Lu}\p{Ll}* \p{Ll}`),
		lang.English:    regexp.MustCompile(`^(?:A|An|The|Our|How|Why|What|Whether) `), // any other may be a name
	}
	titled = lazy.Regexp(`^(?:Ban (?:Chấp hành|Chỉ đạo|Giám đốc|Thi đua|Tổ chức)|Bằng khen|Bệnh viện|Bộ|Chi cục|Chi nhánh|Chiến sĩ thi đua|Chỉ thị|Chính phủ|Cờ|Công an|Công đoàn|Công ty|Cục|Cụm|Đảng|Điều \d+|Đoàn|` +
		`Giấy khen|Hội đồng|Huân chương|Khối (?:thi đua|các)|Luật|Mặt trận|Nghị định|Nghị quyết|Quốc hội|Quyết định|Sở|Tập đoàn|Tết|Thanh tra|Thông tư|Tòa án|Tổng cục|` +
		`Trung tâm|Trường|Ủy ban|Văn phòng|Viện|Vụ) `)
)

// addressed names a person within a sentence, where "Ông" is small.
func addressed(person string) string {
	if honorific().MatchString(person) {
		return lowerFirst(person)
	}
	return person
}

var honorific = lazy.Regexp(`^(?:Ông|Bà|Đồng chí) `)

// orGap is one line of text, or room for it.
func orGap(s string) string {
	if s = name.Normalize(s); s == "" {
		return gap
	}
	return s
}
