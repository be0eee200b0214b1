package paper

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/tally"
)

// slip is what the papers of a title's vote by secret ballot are printed with: those in the hall's hands while a round
// is open, else those of the round to come, else those of the last one. Once the meeting is over they are those of every
// round that was held.
type slip struct {
	m      *meeting.Meeting
	title  *meeting.Title
	names  []meeting.Candidate // in ballot order; none while nobody has been nominated
	rule   tally.Rule
	number int            // of the round
	final  bool           // the list no longer changes
	round  *meeting.Round // nil while it is still to come
	parts  []slip         // of a paper on which several titles stand
	shared bool           // it is one of these
	before int            // lines that stand above its own there
}

// slips are those of every title that is voted on by secret ballot.
func slips(m *meeting.Meeting) []slip {
	var out []slip
	for _, t := range m.Titles {
		if m.Phase() == meeting.Ended {
			out = append(out, heldOn(m, t)...)
		} else if s, secret := slipOf(m, t); secret {
			out = append(out, s)
		}
	}
	return together(out)
}

// heldOn are those of the rounds of a title that were held and stand.
func heldOn(m *meeting.Meeting, t *meeting.Title) []slip {
	var out []slip
	for _, r := range m.RoundsOn(t) {
		if r.State != meeting.Void && r.Method.Secret() {
			out = append(out, slipIn(m, r))
		}
	}
	return out
}

func slipOf(m *meeting.Meeting, t *meeting.Title) (s slip, secret bool) {
	last := m.LastRound(t)
	next, err := m.NextRound(t)
	coming := err == nil && (!next.RunOff || last.Offers(meeting.RunOff))
	s = slip{m: m, title: t, names: m.Ballot(t, m.Candidates(t)), rule: t.Rule.Rule, number: len(m.RoundsOn(t)) + 1}
	switch {
	case coming:
		s.names, s.rule, s.final = next.Candidates, t.Rule.WithQuota(next.Seats), true
	case last != nil:
		return slipIn(m, last), last.Method.Secret()
	}
	return s, t.Rule.Method.Secret()
}

func slipIn(m *meeting.Meeting, r *meeting.Round) slip {
	return slip{
		m: m, title: m.Title(r.Title), names: r.Candidates, rule: r.Rule, number: r.Number, final: true, round: r,
	}
}

// about is what the vote is on: "đề nghị tặng Cờ thi đua của Chính phủ, lần 2".
func (s slip) about() string { return s.writer().purposes(s.titles()) + s.again() }

// writer writes the sentences of the paper.
func (s slip) writer() *writer { return writerOf(s.m) }

func (s slip) in(t lang.Text, args ...any) string { return s.writer().in(t, args...) }

// count writes a number as the papers do.
func (s slip) count(n int) string { return s.writer().number(n) }

// again tells a further round from the first; it is empty for that.
func (s slip) again() string {
	if s.number > 1 {
		return ", " + s.writer().nth(s.number)
	}
	return ""
}

// file names the file of such a paper.
func (s slip) file(used files, kind lang.Text) string {
	about := s.writer().filed(s.titles())
	if s.number > 1 {
		about += " " + s.writer().nth(s.number)
	}
	return used.name(s.in(kind), about)
}

// kind is what the candidates are called; while there are none, what clusters commonly vote on.
func (s slip) kind() lang.Text {
	n := 0
	for _, c := range s.names {
		if c.Unit != "" {
			n++
		}
	}
	return s.writer().kindOf(s.title, n, len(s.names))
}

// column is the head of the column of names.
func (s slip) column() string {
	if s.parts != nil {
		return s.in(listColumn)
	}
	if kind := s.kind(); kind != persons && kind != comrades {
		return s.writer().namesColumn(kind)
	}
	return s.in(nameColumn)
}

// quota says how many are to be chosen.
func (s slip) quota() string { return s.writer().quotaWords(s.rule) }

// draft reports whether what the papers say may still change: not where the names are yet to be written in.
func (s slip) draft() bool { return !s.final && !s.blank() }

// blank reports whether no names are known yet.
func (s slip) blank() bool { return len(s.names) == 0 }

// rows gives each name its row, numbered, with empty cells after it; where no names are known, rows to write them in.
func (s slip) rows(empty int) [][]string { return numbered(s.lines(), s.before, empty) }

// lines are the names or, where none are known, as many empty lines as names may be needed.
func (s slip) lines() []string {
	const unknown = 8 // as many as clusters commonly nominate
	if s.blank() {
		return make([]string, max(s.rule.Quota, min(unknown, max(1, len(s.m.Units)))))
	}
	return meeting.Names(s.names)
}

// numbered makes rows of these names with their numbers and so many empty cells.
func numbered(names []string, before, empty int) [][]string {
	out := make([][]string, len(names))
	for i, n := range names {
		out[i] = append([]string{strconv.Itoa(before + i + 1), n}, make([]string, empty)...)
	}
	return out
}

// Ballots gives the ballot papers (phiếu bình xét, phiếu bầu), one Document for each title that is voted on by secret
// ballot and has candidates: a paper for every unit and a sheet to spare, several to a sheet where they fit. No
// regulation gives their form: they follow what the guidance of the sectors has in common. A
// paper names no voter and bears no number; the tellers' stamp tells the ones they issued. It is a draft while the list
// of candidates can change. While nobody has been nominated its lines are left blank, to be printed before the meeting.
func Ballots(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, s := range slips(m) {
		kind := lang.Text{"phieu-binh-xet", "ballot-paper"}
		if s.elective() {
			kind[lang.Vietnamese] = "phieu-bau"
		}
		name := s.heading()
		if s.blank() {
			kind = lang.Text{kind[lang.Vietnamese] + "-de-trong", "blank-ballot-paper"}
			name += s.in(lang.Text{" (danh sách để trống)", " (without names)"})
		}
		d := s.writer().document(s.file(used, kind), "")
		d.Letterhead, d.Notice = Letterhead{}, "" // each paper says all itself
		d.Name, d.Body = name, s.sheets()
		d.Draft, d.Blank, d.Unpaged = s.draft(), s.blank(), true
		out = append(out, d)
	}
	return out
}

// sheets are all the papers, each sheet full: the units' and one sheet more, for those that are spoiled.
func (s slip) sheets() []Block {
	g := s.grid()
	perSheet := g.across * g.down
	sheets := (len(s.m.Units)+perSheet-1)/perSheet + 1
	one := s.paper(g)
	var body []Block
	for n := range sheets {
		switch {
		case perSheet > 1:
			body = append(body, Sheet{Across: g.across, Down: g.down, Paper: one})
			continue
		case n > 0:
			body = append(body, Break{})
		}
		body = append(body, one...)
	}
	return body
}

// paper is one ballot paper: room for the stamp beside what is voted on and how, and the names below.
func (s slip) paper(g grid) []Block {
	boxes := []string{s.in(agreeColumn), s.in(againstColumn)}
	switch {
	case s.rule.Strike:
		boxes = nil
	case s.single():
		boxes = []string{"Vote"}
	}
	marks := Table{Rows: s.rows(len(boxes)), Tall: g.tall}
	marks.Columns = []Column{{Title: s.in(numberColumn), Align: Center}, {Title: s.column()}}
	for _, box := range boxes {
		marks.Columns = append(marks.Columns, Column{Title: box, Align: Center})
	}
	widths := s.columns(g)
	for i := range marks.Columns {
		marks.Columns[i].Width = widths[i]
	}
	var out []Block
	if s.draft() && g.across*g.down > 1 { // a page of its own is headed so anyway
		out = append(out, Paragraph{Runs: []Run{{Text: s.in(DraftMark), Bold: true}}, Center: true})
	}
	return append(out, Table{
		Columns: []Column{
			{Title: s.writer().phrase("ballot.stamp"), Width: stampWidth, Align: Center},
			{Title: s.heading(), Width: guideWidth},
		},
		Rows: [][]string{{"", s.guide()}}, Tall: stampLines,
	}, marks)
}

// single reports whether a paper has one box a name.
func (s slip) single() bool {
	return !slices.ContainsFunc(s.each(), func(part slip) bool { return !oneBox(s.writer(), part.rule) })
}

// oneBox reports whether nobody votes against a name: in English where the most votes elect, or a majority of the papers, to which
// a mark against a name is no more than none.
func oneBox(l lang.Speaker, r tally.Rule) bool {
	return l.Speaks() == lang.English && !r.Strike && (r.Threshold.Num == 0 || r.Base == tally.Valid || r.Base == tally.Marked)
}

func (s slip) elective() bool { return s.title.Office != meeting.Award }

// heading is the name of the paper: "PHIẾU BÌNH XÉT ĐỀ NGHỊ TẶNG CỜ THI ĐUA CỦA CHÍNH PHỦ NĂM 2020".
func (s slip) heading() string {
	key, year := "ballot.name", s.m.Info.Year
	if s.elective() { // "phiếu bầu Trưởng Cụm"
		key, year = "ballot.name-office", year+1
	}
	what := s.writer().phrase(key, "mục đích", s.writer().purposes(s.titles()))
	if !s.writer().vietnamese() {
		return upperFirst(what + s.again())
	}
	byRules := s.elective() && s.m.Info.Form.Persons // who is elected takes office by the body's own rules: no year is said
	if !byRules && !yearNamed().MatchString(what) {
		what += fmt.Sprintf(" năm %d", year)
	}
	return capitals(what + s.again())
}

// yearNamed is a title that says its year itself, such as "Trưởng Cụm năm 2021".
var yearNamed = lazy.Regexp(`năm \d{4}`)

// guide says whose vote it is, how a paper is marked and what makes it invalid under this rule.
func (s slip) guide() string {
	if s.parts != nil {
		return s.sheetGuide()
	}
	if s.blank() {
		return s.writer().phrase("ballot.guide-blank", "cụm", clause(s.m.Info.Cluster), "số lượng", s.quota(), "loại",
			s.in(s.kind()), "cách đánh dấu", s.marking(),
			"lý do", s.anyOf(s.spoils()), "ghi chú", s.m.Info.Notice)
	}
	return s.writer().phrase("ballot.guide", "cụm", clause(s.m.Info.Cluster), "số lượng", s.quota(), "cách đánh dấu",
		s.marking(),
		"lý do", s.anyOf(s.spoils()), "ghi chú", s.m.Info.Notice)
}

// marking says how a paper is marked, and what of it is no mark.
func (s slip) marking() string {
	switch {
	case s.rule.Strike:
		return s.in(lang.Text{
			"Không chọn ai thì gạch ngang cả họ và tên người đó.", "Strike out each name you do not vote for.",
		})
	case s.single() && s.rule.Marks == 1:
		return "Put an X beside the name you vote for."
	case s.single() && s.rule.Marks > 0:
		return fmt.Sprintf("Vote for up to %d names: put an X beside each.", s.rule.Marks)
	case s.single():
		return "Put an X beside each name you vote for."
	}
	how := s.writer().phrase("ballot.mark", "loại", s.one())
	if s.rule.Marks > 0 {
		how = s.writer().phrase("ballot.mark-limit", "loại", s.one(), "số", s.count(s.rule.Marks))
	}
	if s.rule.Both == tally.BothName {
		how += s.in(lang.Text{
			" %s bị đánh dấu cả hai ô coi như không đánh dấu.", " %s with both boxes marked counts as unmarked.",
		},
			upperFirst(s.in(lang.Text{s.one(), "a name"})))
	}
	return how
}

// anyOf lists conditions of which one is enough.
func (s slip) anyOf(conditions []string) string {
	if s.writer().vietnamese() {
		return list(conditions)
	}
	return strings.Join(conditions, ", or ")
}

// spoils are the reasons for which a paper does not count.
func (s slip) spoils() []string {
	all := []string{s.writer().phrase("ballot.foreign")}
	if s.rule.Strike {
		return append(all, s.spoilsStruck()...)
	}
	if s.rule.Marks > 0 {
		all = append(all,
			s.in(lang.Text{"đồng ý quá %s %s", "it votes for more than %s %s(s)"}, s.count(s.rule.Marks), s.one()))
	}
	if s.rule.Both == tally.BothPaper && !s.single() {
		all = append(all, s.in(lang.Text{"đánh dấu cả hai ô của một %s", "both boxes beside a %s are marked"}, s.one()))
	}
	if s.rule.Blank == tally.BlankInvalid {
		all = append(all, s.in(lang.Text{"không đánh dấu ô nào", "no box is marked"}))
	}
	return all
}

// spoilsStruck are those of a paper without boxes. Whether it bears more than strokes is for the tellers to say.
func (s slip) spoilsStruck() (all []string) {
	if s.rule.Marks > 0 && s.rule.Marks < len(s.lines()) {
		all = append(all, s.in(lang.Text{"để lại quá %s tên", "it leaves more than %s name(s)"}, s.count(s.rule.Marks)))
	}
	if len(s.lines()) > 1 {
		all = append(all, s.in(lang.Text{"gạch hết các tên", "all names are struck out"}))
	}
	return append(all, s.in(lang.Text{"ghi thêm tên hoặc ký hiệu riêng", "a name or a sign is added"}),
		s.in(lang.Text{"rách hoặc gạch không rõ", "it is torn or unclear"}))
}

// one is what a single candidate is called.
func (s slip) one() string {
	if kind := s.kind(); kind != both {
		return s.in(lang.Text{kind[lang.Vietnamese], "name"})
	}
	return s.in(lang.Text{"tên", "name"})
}

// grid is how the papers of a title lie on a sheet, and how high the rows of their names are, in lines.
type grid struct {
	across, down int
	tall         float64
}

// What stands beside what on a ballot paper, in shares of its width, and the room for the stamp, in lines of text.
const (
	stampWidth, guideWidth = 3, 8
	stampLines             = 4
)

// columns are the widths of a paper's table of names: number, name, and the two boxes.
func (s slip) columns(g grid) [4]int {
	english := s.m.Info.Locale.Lang() == lang.English // whose two boxes have short names
	switch {
	case s.rule.Strike:
		return [...]int{7, 40, 0, 0}
	case g.across > 1 && english:
		return [...]int{6, 21, 10, 10}
	case g.across > 1:
		return [...]int{7, 17, 10, 13} // the words "Đồng ý" on one line
	case english:
		return [...]int{4, 27, 8, 8}
	}
	return [...]int{4, 28, 6, 9}
}

// grid finds how many papers a sheet takes: four where all that is said finds room, else two, else one, with its rows
// as high as there is room for. It reckons in the measures which every renderer keeps, and in letters of middling width.
func (s slip) grid() grid {
	least := 1.0
	if s.blank() {
		least = handLine
	}
	for _, g := range []grid{{2, 2, least}, {1, 2, least}, {1, 2, 1}} {
		if width, height := s.printable(g); s.height(g, width)(g.tall) <= height {
			return s.heightened(g)
		}
	}
	return s.heightened(grid{1, 1, least})
}

// handLine is the height of a row for a hand to write a name in, in lines of text: 8 mm, as ruled paper has. Where two
// papers of a sheet have no room for that, 7 mm are enough.
const handLine = 1.25

// heightened gives the rows as much height as there is room for.
func (s slip) heightened(g grid) grid {
	const most, step = 3.0, 0.125 // lines to a row: higher ones are easier to mark no longer
	width, height := s.printable(g)
	for with := s.height(g, width); g.tall < most && with(g.tall+step) <= height; {
		g.tall += step
	}
	return g
}

// printable is what a paper has room for, in points: its share of the page but for the edges. A paper that has the page to
// itself has the margins of every Document.
func (s slip) printable(g grid) (width, height int) {
	const (
		edges             = 2 * SheetEdge * 72 * 10 / 254
		sides, topAndFoot = 142, 166 // with what DRAFT takes of the first page
	)
	width, height = 595, 841 // A4
	if s.m.Info.Locale.American() {
		width, height = 612, 792 // Letter
	}
	if g.across*g.down == 1 {
		return width - sides, height - topAndFoot
	}
	return width/g.across - edges, height/g.down - edges
}

// height is about how high a paper is, in points, with rows of so many lines. Its words are measured once for all heights that are tried.
func (s slip) height(g grid, width int) func(tall float64) int {
	const (
		line, edges  = 15, 5 // of a row in a table
		below        = 6     // of a table, and of a paragraph
		sides        = 9     // of a cell
		letter, wide = 62, 90
		tenths       = 10
	)
	lines := func(text string, share, of, letter int) int {
		return linesTaken(text, (width*share/of-sides)*tenths/letter)
	}
	row := func(lines int) int { return lines*line + edges }
	h := 0
	if s.draft() {
		h += line + 2 + below
	}
	const beside = stampWidth + guideWidth
	h += row(max(lines(s.writer().phrase("ballot.stamp"), stampWidth, beside, wide),
		lines(s.heading(), guideWidth, beside, wide)))
	h += row(max(stampLines, lines(s.guide(), guideWidth, beside, letter))) + below
	columns := s.columns(g)
	whole := columns[0] + columns[1] + columns[2] + columns[3]
	h += row(lines(s.in(againstColumn), columns[3], whole, wide)) + below
	var names []int
	for _, name := range s.lines() {
		names = append(names, lines(name, columns[1], whole, letter)*line)
	}
	return func(tall float64) int {
		sum := h
		for _, name := range names {
			sum += max(int(math.Ceil(tall*line)), name) + edges
		}
		return sum
	}
}

// linesTaken is how many lines of so many letters the words of a text take.
func linesTaken(text string, letters int) int {
	lines, left := 1, letters
	for word := range strings.FieldsSeq(text) {
		n := utf8.RuneCountInString(word)
		if left < letters && n+1 > left { // not the first of its line
			lines, left = lines+1, letters
		} else if left < letters {
			left--
		}
		for ; n > letters && letters > 0; n -= letters {
			lines++
		}
		left -= n
	}
	return lines
}
