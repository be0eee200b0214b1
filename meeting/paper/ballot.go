package paper

import (
	"fmt"
	"regexp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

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
	if s.single() {
		boxes = []string{"Vote"}
	}
	marks := Table{Rows: s.rows(len(boxes)), Tall: g.tall, Columns: []Column{{Title: s.in(numberColumn), Align: Center}, {Title: s.column()}}}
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
		Columns: []Column{{Title: s.writer().phrase("ballot.stamp"), Width: stampWidth, Align: Center}, {Title: s.heading(), Width: guideWidth}},
		Rows:    [][]string{{"", s.guide()}}, Tall: stampLines,
	}, marks)
}

// single reports whether a paper has one box a name.
func (s slip) single() bool { return oneBox(s.writer(), s.rule) }

// oneBox reports whether nobody votes against a name: in English where the most votes elect, or a majority of the papers, to which
// a mark against a name is no more than none.
func oneBox(l lang.Speaker, r tally.Rule) bool {
	return l.Speaks() == lang.English && (r.Threshold.Num == 0 || r.Base == tally.Valid || r.Base == tally.Marked)
}

func (s slip) elective() bool { return s.title.Office != meeting.Award }

// heading is the name of the paper: "PHIẾU BÌNH XÉT ĐỀ NGHỊ TẶNG CỜ THI ĐUA CỦA CHÍNH PHỦ NĂM 2020".
func (s slip) heading() string {
	key, year := "ballot.name", s.m.Info.Year
	if s.elective() { // "phiếu bầu Trưởng Cụm"
		key, year = "ballot.name-office", year+1
	}
	what := s.writer().phrase(key, "mục đích", s.writer().titlePurpose(s.title))
	if !s.writer().vietnamese() {
		return upperFirst(what + s.again())
	}
	byRules := s.elective() && s.m.Info.Form.Persons // who is elected takes office by the body's own rules: no year is said
	if !byRules && !yearNamed.MatchString(what) {
		what += fmt.Sprintf(" năm %d", year)
	}
	return capitals(what + s.again())
}

// yearNamed is a title that says its year itself, such as "Trưởng Cụm năm 2021".
var yearNamed = regexp.MustCompile(`năm \d{4}`)

// guide says whose vote it is, how a paper is marked and what makes it invalid under this rule.
func (s slip) guide() string {
	if s.blank() {
		return s.writer().phrase("ballot.guide-blank", "cụm", clause(s.m.Info.Cluster), "số lượng", s.quota(), "loại", s.in(s.kind()), "cách đánh dấu", s.marking(),
			"lý do", list(s.spoils()), "ghi chú", s.m.Info.Notice)
	}
	return s.writer().phrase("ballot.guide", "cụm", clause(s.m.Info.Cluster), "số lượng", s.quota(), "cách đánh dấu", s.marking(),
		"lý do", list(s.spoils()), "ghi chú", s.m.Info.Notice)
}

// marking says how a paper is marked, and what of it is no mark.
func (s slip) marking() string {
	switch {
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
		how += s.in(lang.Text{" %s bị đánh dấu cả hai ô coi như không đánh dấu.", " %s with both boxes marked has no mark."}, upperFirst(s.in(lang.Text{s.one(), "a name"})))
	}
	return how
}

// spoils are the reasons for which a paper does not count.
func (s slip) spoils() []string {
	all := []string{s.writer().phrase("ballot.foreign")}
	if s.rule.Marks > 0 {
		all = append(all, s.in(lang.Text{"đồng ý quá %s %s", "it votes for more than %s %s(s)"}, s.count(s.rule.Marks), s.one()))
	}
	if s.rule.Both == tally.BothPaper && !s.single() {
		all = append(all, s.in(lang.Text{"đánh dấu cả hai ô của một %s", "it marks both boxes of a %s"}, s.one()))
	}
	if s.rule.Blank == tally.BlankInvalid {
		all = append(all, s.in(lang.Text{"không đánh dấu ô nào", "it marks no box"}))
	}
	return all
}

// one is what a single candidate is called.
func (s slip) one() string {
	if kind := s.kind(); kind != both {
		return s.in(lang.Text{kind[lang.Vietnamese], "name"})
	}
	return s.in(lang.Text{"tên", "name"})
}
