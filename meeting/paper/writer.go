package paper

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// writing is a Document's body as it grows. Whatever is said is cleaned: one line, NFC, no control characters.
type writing struct {
	style
	body []Block
}

// clean makes one line of a text. In English what ends a sentence may have its full stop already.
func (w *writing) clean(s string) string {
	if s = w.verbatim(s); w.vietnamese() {
		return s
	}
	if s = stopped.Replace(s); w.American() {
		return enclosed.Replace(s)
	}
	return s
}

// verbatim returns s as one line, with its punctuation unchanged. In Vietnamese
// it repairs look-alike letters, which old records and office phrases may have.
func (w *writing) verbatim(s string) string {
	if w.vietnamese() {
		return name.Clean(s)
	}
	return name.Normalize(s)
}

// stopped takes the second full stop away after "6:45 p.m.", a quotation, and a gap to be filled in.
var stopped = strings.NewReplacer("a.m..", "a.m.", "p.m..", "p.m.", ".”.", ".”", "?”.", "?”", `.".`, `."`, `?".`, `?"`,
	gap+".", gap)

// enclosed puts full stops and commas within quotation marks, where they stand in the United States.
var enclosed = strings.NewReplacer("?”.", "?”", "!”.", "!”", "?”,", "?”", "!”,", "!”", "”.", ".”", "”,", ",”")

func (w *writing) add(b ...Block) { w.body = append(w.body, b...) }

func (w *writing) heading(level int, text string) {
	w.add(Heading{Level: level, Text: w.clean(text)})
}

// say writes a paragraph; nothing where there are no words.
func (w *writing) say(format string, args ...any) {
	if s := w.clean(fmt.Sprintf(format, args...)); s != "" {
		w.add(Text(s))
	}
}

// aside writes a paragraph in italics.
func (w *writing) aside(s string) {
	w.add(Paragraph{Runs: []Run{{Text: w.clean(s), Italic: true}}})
}

// blank writes a line to be written on. It is a paragraph of its own: so long a word would stretch the line before it.
func (w *writing) blank() { w.add(Text(lineGap)) }

// middle writes a line in the middle of the page.
func (w *writing) middle(s string) {
	w.add(Paragraph{Runs: []Run{{Text: w.clean(s)}}, Center: true})
}

// middleAside writes one in italics.
func (w *writing) middleAside(s string) {
	w.add(Paragraph{Runs: []Run{{Text: w.clean(s), Italic: true}}, Center: true})
}

// label writes a line of the form: its name in bold, and what stands there.
func (w *writing) label(label, s string) {
	runs := []Run{{Text: label + ":", Bold: true}}
	if s = w.clean(s); s != "" {
		runs = []Run{{Text: label + ": ", Bold: true}, {Text: s}}
	}
	w.add(Paragraph{Runs: runs})
}

// dashes writes a list, its lines ended by semicolons and the last one by a full stop. One that goes on in further lines
// leads to a list of its own.
func (w *writing) dashes(lines []string) {
	for i, s := range lines {
		s, more, _ := strings.Cut(s, "\n")
		s = clause(upperFirst(w.clean(s)))
		switch {
		case more != "":
			s += ":"
		case i < len(lines)-1 && !address().MatchString(s):
			s += ";"
		}
		w.add(Dash(sentence(s)))
		w.list(more, w.subordinate)
	}
}

// subordinate is a line of a list within a list: led by a plus, as Vietnamese papers have it.
func (w *writing) subordinate(s string) Block {
	if w.vietnamese() {
		return Text("+ " + s)
	}
	return Dash(s)
}

// bullet matches the marker at the start of a list line. A dash or a plus is a
// marker only if a space follows, so that -£120 keeps its sign. Word's bullets
// are code points of its symbol fonts, U+F020 to U+F0FF, and "o" on the second
// level.
var bullet = lazy.Regexp(`^(?:[•·▪◦\x{f020}-\x{f0ff}]+ ?|[-–—+]+(?: |$)|o )`)

// note writes what the secretary noted: a paragraph a line, or a line of a list where it begins with a bullet.
func (w *writing) note(s string) { w.list(s, func(item string) Block { return Dash(item) }) }

func (w *writing) list(s string, bulleted func(string) Block) {
	for line := range strings.Lines(s) {
		line = w.verbatim(line)
		item := line[len(bullet().FindString(line)):]
		switch {
		case clause(item) == "":
		case item == line:
			w.add(Text(own(item)))
		default:
			w.add(bulleted(ownItem(item)))
		}
	}
}

// writer writes one paper of a meeting, of whatever kind.
type writer struct {
	writing
	m      *meeting.Meeting
	sheets []meeting.ID // ballot papers with several titles that have been told of

	minuted bool // it is the minutes, which leave the tellers' slips to their own papers
	aloud   bool // at the length in which they are read out
}

func writerOf(m *meeting.Meeting) *writer {
	return &writer{writing: writing{style: styleOf(m)}, m: m}
}

// phrase gives a standard sentence, or the office's own in its place, with what the record tells in its placeholders.
func (w *writer) phrase(key string, pairs ...any) string {
	text := w.m.Phrases[key]
	if text == "" {
		standard := phrase.Text(key)
		if in, ok := american[key]; ok && w.American() {
			standard[lang.English] = in
		}
		text = w.in(standard)
		if w.council() && (strings.HasPrefix(key, "votes.") || key == "minutes.list-closed" || key == "minutes.decisions") {
			text = strings.Replace(w.acting().in(standard), "Hội đồng {kết quả}", "Hội đồng thống nhất {kết quả}", 1)
		}
	}
	said := phrase.Fill(w.Lang(), text, w.words.Worded(w.Lang(), pairs)...)
	return strings.ReplaceAll(said, "anh hiệu danh hiệu ", "anh hiệu ") // an office's own sentence may have the word already
}

// tell writes one as a paragraph.
func (w *writer) tell(key string, pairs ...any) { w.say("%s", w.phrase(key, pairs...)) }

// part writes one as the heading of a part; English minutes have no parts, but items alone.
func (w *writer) part(key string) {
	if w.vietnamese() {
		w.heading(1, w.phrase(key)+":")
	} else {
		w.heading(2, w.phrase(key))
	}
}

// field writes a line of the form, its name a phrase.
func (w *writer) field(key, s string) { w.label(w.phrase(key), s) }

// under puts a heading over what is told, where anything is.
func (w *writer) under(heading string, tell func()) {
	start := len(w.body)
	if tell(); len(w.body) > start {
		w.body = slices.Insert(w.body, start, Block(Heading{Level: 1, Text: heading}))
	}
}

// clock writes an hour, with its date where the meeting goes on for more than a day.
func (w *writer) clock(t time.Time) string {
	if w.day(t) != w.day(w.m.Began()) {
		return w.moment(t)
	}
	return w.style.clock(t)
}

// What columns are called that several papers have.
var (
	numberColumn  = lang.Text{"STT", "No."}
	unitColumn    = lang.Text{"Đơn vị", "Member"}
	nameColumn    = lang.Text{"Họ và tên", "Name"}
	officeColumn  = lang.Text{"Chức vụ", "Office"}
	listColumn    = lang.Text{"Danh sách", "Candidate"}
	agreeColumn   = lang.Text{"Đồng ý", "For"}
	againstColumn = lang.Text{"Không đồng ý", "Against"}
	blankColumn   = lang.Text{"Không đánh dấu", "No mark"}
	sumColumn     = lang.Text{"Cộng", "Total"}
	shareColumn   = lang.Text{"Tỷ lệ", "Share"}
	recusedColumn = lang.Text{"Không biểu quyết", "Did not vote"}
	resultColumn  = lang.Text{"Kết quả", "Result"}
	remarkColumn  = lang.Text{"Ghi chú", "Remarks"}
	timeColumn    = lang.Text{"Thời gian", "Time"}
	itemColumn    = lang.Text{"Nội dung", "Item"}
	signColumn    = lang.Text{"Ký tên", "Signature"}
	whoColumn     = lang.Text{"Thực hiện", "Who"}
)

// namesColumn heads the column of those who are called so.
func (s style) namesColumn(kind lang.Text) string {
	return upperFirst(s.in(lang.Text{kind[lang.Vietnamese], "Name"}))
}

// files gives names to documents of one kind, each a name of its own.
type files map[string]bool

// name makes a name of a kind of paper and what it is about: "bien-ban-kiem-phieu-co-thi-dua".
func (f files) name(kind, about string) string {
	base := strings.TrimSuffix(kind+"-"+slug(about), "-")
	name := base
	for n := 2; f[name]; n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}
	f[name] = true
	return name
}

// slug is a text as part of a file's name: letters a to z and digits, words parted by '-', cut between words.
func slug(s string) string {
	const most = 50
	out := ""
	for word := range strings.FieldsSeq(name.Search(s)) {
		word = strings.Map(func(r rune) rune {
			if (r < 'a' || r > 'z') && (r < '0' || r > '9') {
				return -1
			}
			return r
		}, word)
		if word == "" {
			continue
		}
		if len(out)+len(word) >= most {
			break
		}
		out += "-" + word
	}
	return strings.TrimPrefix(out, "-")
}
