package meeting

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// Locale is how a meeting speaks and tells the time, on its papers and to its hall. The zero Locale is that of the
// records that have none: Vietnamese, in Vietnam's time.
type Locale struct {
	Language Language `json:"language"` // one of Languages
	Offset   int      `json:"offset"`   // of its clock, in minutes east of UTC
}

// Language is a language with the habits of a country: how its papers write a date, and on which paper.
type Language string

// The languages of a meeting.
const (
	Vietnam Language = "vi"
	Britain Language = "en-GB" // 3 March 2026, on A4: Ireland, Australia and most others too
	America Language = "en-US" // March 3, 2026, on Letter
)

// Languages lists the languages a meeting may have.
func Languages() []Language { return []Language{Vietnam, Britain, America} }

// Lang is the language without its country; where none is given it is Vietnamese.
func (l Language) Lang() lang.Lang {
	if l == "" || l == Vietnam {
		return lang.Vietnamese
	}
	return lang.English
}

// LocaleAt is a meeting's own way to speak that language, on the clock that a time is told by. That of Vietnam is the
// zero Locale, as it always was.
func LocaleAt(language Language, t time.Time) Locale {
	_, seconds := t.Zone()
	l := Locale{Language: language, Offset: seconds / 60}
	if l == (Locale{Vietnam, vietnamOffset}) {
		return Locale{}
	}
	return l
}

// LocaleOn is how the meeting speaks where it is held at t instead of when it was planned: where its clock is that of t's
// zone, and that zone's clocks have changed in between, its own has changed too.
func (i Info) LocaleOn(t time.Time) Locale {
	language := cmp.Or(i.Locale.Language, Vietnam)
	if i.Locale != LocaleAt(language, i.Start.In(t.Location())) {
		return i.Locale
	}
	return LocaleAt(language, t)
}

// InferZone returns the time zone that t was probably meant in. A record stores
// only a UTC offset. If local has the same offset at t, the result is local,
// which also knows about summer time. Otherwise it is the location of t.
func InferZone(t time.Time, local *time.Location) *time.Location {
	_, offset := t.Zone()
	if _, localOffset := t.In(local).Zone(); localOffset == offset {
		return local
	}
	return t.Location()
}

// StartIn returns the start, in UTC, and the locale of a meeting that begins in
// zone at the date, hour and minute that wall shows.
func StartIn(wall time.Time, language Language, zone *time.Location) (time.Time, Locale) {
	t := time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), 0, 0, zone)
	return t.UTC(), LocaleAt(cmp.Or(language, Vietnam), t)
}

const vietnamOffset = 7 * 60 // minutes, all the year

// Zone is Vietnam's time, +07:00 all the year: that of every meeting which has no other.
var Zone = time.FixedZone("+07", vietnamOffset*60)

// Lang is the meeting's language without its country.
func (l Locale) Lang() lang.Lang { return l.Language.Lang() }

// Zone is the time that the meeting is held in.
func (l Locale) Zone() *time.Location {
	if l == (Locale{}) || l.Offset == vietnamOffset {
		return Zone
	}
	return time.FixedZone("", l.Offset*60)
}

// Date writes a day in short: "18/12/2020", "18 December 2020", "December 18, 2020".
func (l Locale) Date(t time.Time) string {
	layout := "02/01/2006"
	switch {
	case l.American():
		layout = "January 2, 2006"
	case l.Lang() == lang.English:
		layout = "2 January 2006"
	}
	return t.In(l.Zone()).Format(layout)
}

// American reports whether dates and paper are those of the United States.
func (l Locale) American() bool { return l.Language == America }

// american are words of ours, which are spelt as in Britain, as the United States spell them; nobody is co-opted there.
var american = strings.NewReplacer("avour", "avor", "onour", "onor", "olour", "olor", "centre", "center", "Centre",
	"Center",
	"rganisation", "rganization", "co-opted", "appointed")

// Spell has a text of ours, and those that are filled in, spelt as in the country. What somebody typed is a string, or the same in
// every language, and stays.
func (l Locale) Spell(t lang.Text, args []any) (lang.Text, []any) {
	if !l.American() {
		return t, args
	}
	spelt := func(t lang.Text) lang.Text {
		if t != lang.Same(t[lang.English]) {
			t[lang.English] = american.Replace(t[lang.English])
		}
		return t
	}
	args = slices.Clone(args)
	for i, arg := range args {
		if filled, ok := arg.(lang.Text); ok {
			args[i] = spelt(filled)
		}
	}
	return spelt(t), args
}

func (l Locale) check() error {
	const most = 14 * 60 // minutes: no clock on earth is further from UTC
	if l == (Locale{}) {
		return nil
	}
	return first(
		oneOf(l.Language, Languages()...),
		refuseIf(l.Offset < -most || l.Offset > most, ErrRange, l.Offset),
		refuseIf(l == Locale{Vietnam, vietnamOffset}, ErrBody, "the locale of Vietnam is written as none"),
	)
}

// Say says a text of ours as the meeting's own people would: our texts speak of a conference (Hội nghị) of units, and in English
// of the members' meeting. Arguments that are texts of ours too are said so; what somebody typed is a string, or the same in every
// language, and stays.
func (f Form) Say(l lang.Lang, t lang.Text, args ...any) string {
	return f.worded(l, t).In(l, f.Worded(l, args)...)
}

// Worded gives the texts of ours among some values in the words of the form.
func (f Form) Worded(l lang.Lang, values []any) []any {
	if f.usual() {
		return values
	}
	values = slices.Clone(values)
	for i, v := range values {
		if t, ok := v.(lang.Text); ok {
			values[i] = f.worded(l, t)
		}
	}
	return values
}

// usual reports whether our texts fit the meeting as they are.
func (f Form) usual() bool { return !f.Persons && f.Member == "" && f.Called == "" }

func (f Form) worded(l lang.Lang, t lang.Text) lang.Text {
	if f.usual() || t == lang.Same(t[l]) {
		return t
	}
	said := unquoted(t[l], f.replacer(l).Replace)
	if first, _ := utf8.DecodeRuneInString(t[l]); unicode.IsUpper(first) {
		said = capital(said)
	}
	t[l] = said
	return t
}

// unquoted changes a text but for what is quoted in it, which somebody typed, or is to type.
func unquoted(text string, change func(string) string) string {
	before, rest, opened := strings.Cut(text, "“")
	quoted, after, closed := strings.Cut(rest, "”")
	if !opened || !closed {
		return change(text)
	}
	return change(before) + "“" + quoted + "”" + unquoted(after, change)
}

// replacers are kept for the forms that are spoken: a screen says hundreds of texts.
var replacers sync.Map

func (f Form) replacer(l lang.Lang) *strings.Replacer {
	key := struct {
		Form
		lang.Lang
	}{f, l}
	made, known := replacers.Load(key)
	if !known {
		made, _ = replacers.LoadOrStore(key, strings.NewReplacer(f.words(l)...))
	}
	return made.(*strings.Replacer)
}

// words are the pairs of a word of ours and what stands for it, the longest of several first.
func (f Form) words(l lang.Lang) []string {
	pairs := slices.Clone(placeholders[l])
	if f.Concludes() && l == lang.Vietnamese {
		pairs = append(pairs, concluding...)
	}
	if f.Union() && l == lang.Vietnamese {
		pairs, f.Called = append(pairs, ofUnion...), congress
	}
	if f.Called == congress && l == lang.Vietnamese {
		pairs = append(pairs, ofCongress...)
	}
	if f.Persons {
		pairs = append(pairs, ofPersons[l]...)
	}
	if l == lang.English {
		member, called := cmp.Or(f.Member, "member"), cmp.Or(f.Called, "meeting")
		return append(pairs, "member", member, "Member", capital(member), "meeting", called, "Meeting", capital(called))
	}
	if member := f.Member; f.Persons || member != "" {
		member = cmp.Or(member, "thành viên")
		pairs = append(pairs, "CÁC ĐƠN VỊ", "CÁC "+strings.ToUpper(member), "làm thành viên", "làm "+member,
			"đơn vị thành viên", member, "Đơn vị thành viên", capital(member), "đơn vị", member, "Đơn vị",
			capital(member))
	}
	if called := f.Called; called != "" {
		pairs = append(pairs, ". Hội nghị", ". "+capital(called), "Hội nghị", called, "hội nghị", called)
	}
	return pairs
}

// working is what a meeting is called that only has work to do: it begins and ends, where others are opened and closed.
const working = "cuộc họp"

// Concludes reports whether the members meet to work, as a staff does (họp giao ban): who chairs concludes and gives tasks, where
// other meetings decide.
func (f Form) Concludes() bool { return f.Persons && f.Called == working }

// concluding is what has to be said otherwise of such a meeting.
var concluding = []string{
	"khai mạc, bắt đầu", "bắt đầu cuộc họp,",
	"khai mạc", "bắt đầu", "Khai mạc", "Bắt đầu",
	"bế mạc", "kết thúc", "Bế mạc", "Kết thúc",
	"QUYẾT ĐỊNH", "KẾT LUẬN", "Quyết định", "Kết luận", "quyết định", "kết luận",
}

// congress is what the highest meeting of an association is called.
const congress = "đại hội"

// Congress reports whether the meeting is one, of an association or of a trade union.
func (f Form) Congress() bool { return f.Called == congress || f.Union() }

// ofCongress is what has to be said otherwise of one.
var ofCongress = []string{
	"Tổ trưởng kiểm phiếu", "Trưởng Ban kiểm phiếu", "Tổ kiểm phiếu", "Ban kiểm phiếu", "TỔ KIỂM PHIẾU",
	"BAN KIỂM PHIẾU",
	"Tổ trưởng", "Trưởng ban", "TỔ TRƯỞNG", "TRƯỞNG BAN", "THÀNH VIÊN", "ỦY VIÊN",
	"Chủ trì (chủ tọa)", "Đoàn Chủ tịch", "Chủ trì", "Đoàn Chủ tịch", "Chủ tọa", "Đoàn Chủ tịch", "chủ tọa",
	"Đoàn Chủ tịch",
	"TM. ĐOÀN CHỦ TỌA", "TM. ĐOÀN CHỦ TỊCH", "CHỦ TỌA", "TM. ĐOÀN CHỦ TỊCH",
	"Thư ký (người ghi biên bản)", "Đoàn Thư ký", "THƯ KÝ", "TM. ĐOÀN THƯ KÝ",
	"{số} {loại} giữ nhiệm vụ", "{số} đồng chí làm", "bầu giữ nhiệm vụ", "bầu làm", "Số lượng được chọn",
	"Số lượng cần bầu",
	"chủ trì hỏi", "Đoàn Chủ tịch hỏi", "Hội nghị thống nhất như sau", "Đại hội quyết nghị", "Hội nghị", "Đại hội",
}

// placeholders are where a paper's sentence is filled in: they keep their names.
var placeholders = [...][]string{
	lang.Vietnamese: {"{đơn vị}", "{đơn vị}", "{hội nghị}", "{hội nghị}", "{danh hiệu}", "{danh hiệu}", "{số danh hiệu}", "{số danh hiệu}"},
	lang.English:    {"{members}", "{members}", "{membership}", "{membership}", "{meeting}", "{meeting}"},
}

// ofPersons is what has to be said otherwise where a member is a person: nobody represents her, and who stands for election is
// no unit.
var ofPersons = [...][]string{
	lang.Vietnamese: {
		"chính đơn vị mình", "chính mình",
		"bình xét, suy tôn tại", "bình xét tại",
		"Tên đơn vị", "Họ tên",
		"tên đơn vị", "họ tên",
		"người đại diện", "người dự",
		"đại diện", "dự thay",
		"Chức vụ, đơn vị", "Chức vụ, nơi công tác",
		"sửa đơn vị, người dự", "sửa họ tên, chức vụ",
		"Trưởng, Phó", "người đứng đầu, cấp phó",
		"Đại biểu, khách mời", "Khách mời",
		"Đại biểu", "Khách mời",
		"ý kiến chỉ đạo, nội dung giao ước", "nhiệm vụ",
		"ý kiến chỉ đạo, cam kết", "nhiệm vụ",
		"Ý KIẾN CHỈ ĐẠO, GIAO ƯỚC", "NHIỆM VỤ",
		"Ý kiến chỉ đạo của {người}", "Nhiệm vụ do {người} giao",
		"Ý kiến chỉ đạo", "Nhiệm vụ",
		"ý kiến chỉ đạo", "nhiệm vụ",
		"Người chỉ đạo", "Người giao",
		"Danh hiệu, chức danh", "Nội dung bỏ phiếu",
		"Danh hiệu, hình thức", "Danh hiệu, hình thức",
		"danh hiệu bỏ phiếu", "nội dung bỏ phiếu",
		"Danh hiệu", "Nội dung bỏ phiếu",
		"danh hiệu", "nội dung bỏ phiếu",
		"Đại diện {số}", "Có {số}",
		"ĐẠI DIỆN ", "",
		"Người đại diện tự dự, không ủy quyền", "Không có người dự thay",
		"Người được ủy quyền dự thay", "Người dự thay",
		"ủy quyền dự thay", "người dự thay",
		"về sớm, ủy quyền", "về sớm, người dự thay",
		"(ủy quyền)", "(dự thay)",
		"đơn vị, cá nhân", "tập thể, cá nhân",
		"Đơn vị, cá nhân", "Tập thể, cá nhân",
		"%d đơn vị được đề cử", "%d người được đề cử",
		"Không đơn vị nào đạt", "Không ai đạt",
		"chưa có đơn vị đạt", "chưa có ai đạt",
		"đơn vị bằng phiếu", "người bằng phiếu",
		"đơn vị bằng nhau", "người bằng nhau",
		"đơn vị có điểm", "người có điểm",
		"những đơn vị đạt", "những người đạt",
	},
	lang.English: {
		"edit member, representative", "edit name, office",
		"The representative attends in person", "No substitute",
		"on itself", "on themselves",
		"an office or award", "a ballot",
		"office or award", "ballot",
		"Office or award", "Ballot",
		"offices or awards", "ballots",
		"Offices or awards", "Ballots",
	},
}

// capital begins a text with a capital.
func capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToUpper(r)) + s[n:]
}

// Words are what a kind of body calls those who belong to it, and its papers.
type Words struct {
	Kind    string // by which the name of such a body tells it: "Cụm", "Khối"
	Head    string // "Trưởng Cụm"
	Deputy  string // "Phó Trưởng Cụm"
	Host    string // who opens its meetings: "Đơn vị Trưởng Cụm"
	Members string // "Các đơn vị"
	Symbol  string // of its minutes: "BB-CTĐ"
}

// bodies are the kinds of body that are known, the usual one first; of those that one name tells, the first is meant.
var bodies = []Words{
	{"Cụm", "Trưởng Cụm", "Phó Trưởng Cụm", "Đơn vị Trưởng Cụm", "Các đơn vị", "BB-CTĐ"},
	{"Khối", "Trưởng Khối", "Phó Trưởng Khối", "Đơn vị Trưởng Khối", "Các đơn vị", "BB-KTĐ"},
	{"Hội đồng Thi đua", "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng", "Chủ tịch Hội đồng", "Các ủy viên", "BB-HĐTĐKT"},
	{"Hội đồng", "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng", "Chủ tịch Hội đồng", "Các ủy viên", "BB-HĐ"},
	{"Ban Chỉ đạo", "Trưởng ban", "Phó Trưởng ban", "Trưởng ban", "Các thành viên", "BB-BCĐ"},
}

// anyBody has the words for a body of which the kind is not known, chair those of one that speaks English.
var (
	anyBody = Words{
		Head: "Thủ trưởng", Deputy: "Phó Thủ trưởng", Host: "Ban tổ chức", Members: "Các đơn vị", Symbol: "BB",
	}
	chair = Words{Head: "Chair", Deputy: "Vice-Chair", Host: "Chair", Members: "Members"}
)

// WordsOf gives the words of a body by its name, of which the kind that is named first tells: "Cụm thi đua số 1, khối các
// đơn vị thuộc Bộ Tư pháp" is a Cụm.
func WordsOf(body string, l lang.Lang) Words {
	if l != lang.Vietnamese {
		return chair
	}
	text := " " + name.Search(body) + " "
	found, first := anyBody, len(text)
	for _, w := range bodies {
		if at := strings.Index(text, " "+name.Search(w.Kind)+" "); at >= 0 && at < first {
			found, first = w, at
		}
	}
	return found
}

// fill gives a text of an agenda with the words in it.
func (w Words) fill(l lang.Lang, text string, year int) string {
	return phrase.Fill(l, text, ThisYear, year, NextYear, year+1, TheHead, w.Head, TheDeputy, w.Deputy, TheHost, w.Host,
		TheMembers, w.Members)
}

// headed are the words of a body that calls who heads it otherwise; what it says nothing of stays.
func (w Words) headed(head, deputy string) Words {
	w.Host = strings.ReplaceAll(w.Host, w.Head, cmp.Or(head, w.Head))
	w.Head, w.Deputy = cmp.Or(head, w.Head), cmp.Or(deputy, w.Deputy)
	return w
}

// words are those that the meeting goes by: the body's, with its own terms for who heads it.
func (i Info) words() Words {
	w := WordsOf(i.Cluster, i.Locale.Lang()).headed(i.Head, i.Deputy)
	w.Members = cmp.Or(i.Form.members(i.Locale.Lang()), w.Members)
	return w
}

// ChangeInfo is the event that gives the meeting another info. Where the body is called otherwise in it, the terms and the
// symbol that nobody has set go by its new name, and so does the agenda.
func (m *Meeting) ChangeInfo(i Info) InfoChanged {
	b := InfoChanged{Info: i.following(m.Info)}
	reworded := m.Info.reworded(b.Info)
	for _, it := range m.Items {
		n := it.NewItem
		if n.Name, n.Who = reworded(n.Name), reworded(n.Who); n != it.NewItem {
			b.Items = append(b.Items, n)
		}
	}
	return b
}

// Reword gives what stands on the agenda and is voted on the words of the meeting's info, where it has those of another.
func (s *Setup) Reword(was Info) {
	reworded := was.reworded(s.Info)
	for i := range s.Items {
		s.Items[i].Name, s.Items[i].Who = reworded(s.Items[i].Name), reworded(s.Items[i].Who)
	}
	for i := range s.Titles {
		s.Titles[i].Name = reworded(s.Titles[i].Name)
	}
}

// following is the info of a body that was called otherwise, with the terms, the symbol and the place that go by its name.
func (i Info) following(was Info) Info {
	old, now := WordsOf(was.Cluster, was.Locale.Lang()), WordsOf(i.Cluster, i.Locale.Lang())
	for _, w := range []struct {
		said     *string
		old, now string
	}{
		{&i.Head, old.Head, now.Head},
		{&i.Deputy, old.Deputy, now.Deputy},
		{&i.Symbol, old.Symbol, now.Symbol},
		{&i.City, was.Town(), i.Town()},
	} {
		if *w.said == w.old {
			*w.said = w.now
		}
	}
	return i
}

// own is the info with the words of its body where it has those of a Cụm, with which every meeting was made once.
func (i Info) own() Info {
	if WordsOf(i.Cluster, i.Locale.Lang()).Kind == "" {
		return i
	}
	return i.following(Info{Cluster: bodies[0].Kind})
}

// sayings are what standard agendas say of a body's own. An item that says one of them, and no more, goes on saying it when
// the words change.
var sayings = map[lang.Lang][]string{
	lang.Vietnamese: {"{trưởng}", "{phó}", "{đơn vị trưởng}", "{thành viên}", "Công bố {trưởng}, {phó} năm {năm sau}"},
	lang.English:    {"{head}", "{deputy}", "Reports of the {head}, the Secretary and the Treasurer"},
}

// reworded gives the agenda's texts in the words of the info that follows this one.
func (i Info) reworded(next Info) func(text string) string {
	l, said := i.Locale.Lang(), map[string]string{}
	for _, s := range slices.Backward(sayings[l]) { // of two that say the same, the first is meant
		said[i.words().fill(l, s, i.Year)] = next.words().fill(l, s, i.Year)
	}
	return func(text string) string {
		if now, ok := said[text]; ok {
			return now
		}
		return text
	}
}
