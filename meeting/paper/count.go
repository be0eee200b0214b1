package paper

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// Counts gives the records of counting (Biên bản kiểm phiếu), one for each title voted on by secret ballot, with every
// round of it that has ended; titles of one ballot paper have one together. It is a draft while a further round is open.
func Counts(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, titles := range bySheet(m) {
		var all []*meeting.Round
		for _, t := range titles {
			all = append(all, m.RoundsOn(t)...)
		}
		ended := slices.DeleteFunc(slices.Clone(all), func(r *meeting.Round) bool { return r.State == meeting.Open })
		if !slices.ContainsFunc(ended, func(r *meeting.Round) bool { return r.Method.Secret() }) {
			continue
		}
		w := writerOf(m)
		d := w.count(titles, ended,
			used.name(w.in(lang.Text{"bien-ban-kiem-phieu", "tellers-report"}), w.filed(titles)))
		d.Draft = len(ended) < len(all)
		out = append(out, d)
	}
	return out
}

func (w *writer) count(titles []*meeting.Title, rounds []*meeting.Round, file string) Document {
	w.field("minutes.begun", sentence(w.moment(rounds[0].Opened)))
	w.field("minutes.place", sentence(orGap(w.m.Info.Place)))
	w.field("minutes.tellers", sentence(orGap(w.names(w.tellers()))))
	for _, t := range titles {
		own := slices.DeleteFunc(slices.Clone(rounds), func(r *meeting.Round) bool { return r.Title != t.ID })
		for _, r := range own {
			if w.sheet(r); len(titles) > 1 && r == own[0] {
				w.heading(1, upperFirst(w.titlePurpose(t)))
			}
			w.pile(r, len(own) > 1)
		}
	}
	last := rounds[0]
	for _, r := range rounds {
		if r.Title == last.Title || !r.Ended.Before(last.Ended) {
			last = r
		}
	}
	ended := last.Ended
	if ended.IsZero() {
		ended = last.Voided
	}
	end := w.moment(ended)
	if last.Settlement != nil { // it is told above, with its later hour
		end += w.in(lang.Text{", trước khi giải quyết số còn lại", ", before the unfilled places were settled"})
	}
	w.tell("count.ended", "thời gian", end)
	return w.tellersPaper(file, "names.count", upperFirst(w.purposes(titles)))
}

// tellersPaper is a paper that the tellers sign, with room for its number in Vietnamese.
func (w *writer) tellersPaper(file, heading, about string) Document {
	d := w.document(file, w.phrase(heading))
	d.Letterhead.Number = w.numbered("", w.m.Info.Symbol)
	d.Subject = append([]string{unbroken(w.m, about)}, w.briefSubject()...)
	d.Signatures = w.tellersSignatures()
	return d
}

// quotaWords says how many may be chosen.
func (s style) quotaWords(r tally.Rule) string {
	if r.Quota > 0 {
		return s.number(r.Quota)
	}
	return s.in(lang.Text{"không hạn chế", "no limit"})
}

// pile is one round as the Tổ kiểm phiếu records it.
func (w *writer) pile(r *meeting.Round, several bool) {
	if several {
		w.heading(1, w.in(lang.Text{"Lần %d:", "Round %d"}, r.Number))
	}
	w.again(r)
	members, present, away := w.number(membership(r)), w.number(r.Present), w.number(r.Members-r.Present)
	called := w.phrase("count.called", "triệu tập", members, "có mặt", present, "vắng mặt", away)
	if r.Written > 0 {
		called = w.phrase("count.called-written", "triệu tập", members, "có mặt", present, "vắng mặt", away,
			"gửi văn bản", w.number(r.Written))
	}
	if !w.toldSheet(r) {
		w.field("count.units", called+w.admitted(r)+w.outOfRoom(r)+w.notCounting(r))
	}
	w.field("count.quota", w.quotaWords(r.Rule)+".")
	w.field("count.list", w.names(w.candidates(r))+".")
	if several {
		w.say("%s", w.rule(r))
	} else {
		w.say("%s", w.ruleOf(r)) // its time is that of the whole
	}
	if len(r.Verdict.Names) == 0 {
		w.say("%s", w.voided(r))
		return
	}
	w.say("%s", w.papers(r))
	w.counted(r)
}

// tellers are the members of the Tổ kiểm phiếu with what each of them does there.
func (w *writer) tellers() []string {
	names := w.named(meeting.HeadTeller)
	for i := range names {
		names[i] += w.in(lang.Text{" (Tổ trưởng)", " (head teller)"})
	}
	return append(names, w.named(meeting.Teller)...)
}

// tellersSignatures are those of every member of the Tổ kiểm phiếu, its head first.
func (w *writer) tellersSignatures() []Signature {
	var out []Signature
	for _, o := range w.m.With(meeting.HeadTeller) {
		out = append(out, w.signature("signatures.head-teller", o))
	}
	for _, o := range w.m.With(meeting.Teller) {
		out = append(out, w.signature("signatures.teller", o))
	}
	if len(out) == 0 {
		out = []Signature{w.signature("signatures.tellers", meeting.Officer{})}
	}
	return out
}

// counting names the tellers under the item at which they are chosen, unless what is told there does.
func (w *writer) counting(item meeting.ID, told []Block) {
	if item == "" || w.m.ItemAbout(meeting.Tellers) != item || w.aloud && w.vietnamese() { // which has read their names at the head
		return
	}
	var said strings.Builder
	for _, b := range told {
		if p, ok := b.(Paragraph); ok {
			for _, r := range p.Runs {
				said.WriteString(r.Text + " ")
			}
		}
	}
	text := name.Search(said.String())
	if slices.ContainsFunc(w.m.With(meeting.HeadTeller, meeting.Teller), func(o meeting.Officer) bool {
		return !strings.Contains(text,
			name.Search(cmp.Or(o.Person.Name, representing().ReplaceAllString(o.Person.Office, ""))))
	}) {
		w.people(w.phrase("minutes.tellers"), w.tellers())
	}
}

// Logs gives the logs of papers (Nhật ký nhập phiếu), one for each round whose papers were entered one by one: every
// paper as it was counted, what was set right, and the arithmetic of the result. There are no times in it: with few
// voters the time of a paper betrays its voter. A round that is still open has none, since it would let out what is
// not announced, and show the first count to the second teller.
func Logs(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, r := range m.Rounds {
		if r.State == meeting.Open || len(r.Papers) == 0 {
			continue
		}
		w := writerOf(m)
		about := bare(w.elective(r), w.officialName(r))
		if r.Title != "" && r.Number > 1 {
			about += " " + w.nth(r.Number)
		}
		out = append(out, w.log(r, used.name(w.in(lang.Text{"nhat-ky-nhap-phieu", "ballot-record"}), about)))
	}
	return out
}

func (w *writer) log(r *meeting.Round, file string) Document {
	w.label(w.in(lang.Text{"Thời gian bỏ phiếu", "Date of the ballot"}), sentence(w.day(r.Opened)))
	w.field("minutes.tellers", sentence(orGap(w.names(w.tellers()))))
	w.say("%s", w.ruleOf(r))
	w.heading(1, w.in(lang.Text{"Các phiếu đã nhập:", "Papers as entered"}))
	w.entered(r)
	if len(r.Corrected) > 0 {
		w.heading(1, w.in(lang.Text{"Phiếu nhập sai đã sửa:", "Entries corrected"}))
		w.changed(r)
	}
	if r.Second != nil {
		w.heading(1, w.in(lang.Text{"Kiểm lần thứ hai:", "Second count"}))
		w.recount(r)
	}
	w.heading(1, w.in(lang.Text{"Kết quả:", "Result"}))
	w.verdict(r)
	w.fingerprint()
	d := w.document(file, w.phrase("names.log"))
	d.Subject = append([]string{unbroken(w.m, upperFirst(w.ballotName(r)))}, w.briefSubject()...)
	d.Signatures = w.tellersSignatures()
	return d
}

// logSigns are the marks of a paper in the log.
var logSigns = map[tally.Mark]lang.Text{
	tally.Agree: {"Đ", "F"}, tally.Disagree: {"K", "A"}, tally.None: lang.Same("–"), tally.BothBoxes: {"ĐK", "FA"},
}

// entered lists every paper of the pile by its number.
func (w *writer) entered(r *meeting.Round) {
	signs := lang.Text{
		"Đ là đồng ý; K là không đồng ý; ĐK là đánh dấu cả hai ô; – là không đánh dấu",
		"F: for; A: against; FA: both boxes marked; –: no mark",
	}
	switch {
	case r.Rule.Strike:
		signs = lang.Text{
			"Đ là đồng ý (tên để lại); K là không đồng ý (tên bị gạch); – là không kiểm",
			"F: for (left); A: against (struck out); –: not read",
		}
	case oneBox(w, r.Rule):
		signs[lang.English] = "F: for; –: no mark"
	}
	order := lang.Text{
		"Ký hiệu: %s. Số phiếu là thứ tự trong xấp phiếu; nhật ký không ghi giờ nhập phiếu.",
		"%s. Papers are numbered by their place in the pile, and no time is recorded with them.",
	}
	if r.Apart {
		order = lang.Text{
			"Ký hiệu: %s. Phiếu được nhập ở nhiều máy và đánh số theo thứ tự nhập; nhật ký không ghi giờ nhập phiếu.",
			"%s. Papers were entered at several machines and are numbered as they came in, and no time is recorded with them.",
		}
	}
	w.aside(w.in(order, signs))
	s := markList{
		leads: []Column{{Title: w.in(lang.Text{"Phiếu số", "Paper"}), Width: 3, Align: Center}}, names: w.candidates(r),
	}
	for i, p := range r.Papers {
		row := markRow{lead: []string{strconv.Itoa(i + 1)}}
		for _, mark := range p.Marks {
			row.marks = append(row.marks, w.in(logSigns[mark]))
		}
		if why := clause(w.invalid(r.Invalid(p))); why != "" {
			row.note = w.in(lang.Text{"Không hợp lệ: %s", "Invalid: %s"}, why)
		}
		s.rows = append(s.rows, row)
	}
	w.markTables(s)
}

// changed lists what was set right on each paper.
func (w *writer) changed(r *meeting.Round) {
	var lines []string
	for _, c := range r.Corrected {
		lines = append(lines, w.in(aPaper, c.Paper, w.mend(c, w.candidates(r)), clause(c.Reason)))
	}
	w.dashes(lines)
}

// resulted leads to the conclusion of a log, which tells no hour.
var resulted = lang.Text{"Kết luận", "Result"}

// verdict is the result of the pile, with its arithmetic for every name.
func (w *writer) verdict(r *meeting.Round) {
	if len(r.Verdict.Names) == 0 {
		w.say("%s", w.because(w.cancelled(r), r.VoidReason))
		return
	}
	w.say("%s", w.papers(r))
	w.irregular(r)
	same := alike(r.Verdict.Names) // then what a name needs is said once
	if same {
		w.needed(r)
	}
	for i, n := range r.Verdict.Names {
		enough := Got(w, r.Rule, n, w.number)
		if !same {
			enough = Arithmetic(w, r.Method, r.Rule, n, w.number)
		}
		if r.IsNobody(n.Name) { // which neither passes nor fails
			enough = w.in(lang.Text{"Được %s.", "Received %s."}, w.number(n.Agree))
		}
		if oneBox(w, r.Rule) || r.Rule.Strike {
			w.add(Dash(w.candidates(r)[i] + ": " + lowerFirst(enough)))
			continue
		}
		w.add(Dash(w.in(lang.Text{
			"%s. Đồng ý: %s; không đồng ý: %s; không đánh dấu: %s. %s", "%s: for %s, against %s, no mark %s. %s",
		},
			w.candidates(r)[i], w.number(n.Agree), w.number(n.Disagree), w.number(n.None), enough)))
	}
	switch {
	case r.State == meeting.Void:
		w.say("%s", w.because(w.cancelled(r), r.VoidReason))
	case r.Title == "":
		w.label(w.in(resulted), w.answer(r))
	case len(r.Verdict.Elected) == 0:
		w.label(w.in(resulted), upperFirst(w.nobody(r))+w.openSeats(r))
	default:
		w.label(w.in(resulted), w.elected(r, r.Verdict.Elected)+w.openSeats(r))
	}
	w.settledHow(r)
	w.say("%s", w.declined(r))
}

// settledHow says how the places were filled that a tie or too few votes had left: it is not to be read from the papers.
func (w *writer) settledHow(r *meeting.Round) {
	if r.State != meeting.Declared || r.Verdict.Open == 0 {
		return
	}
	label := w.in(lang.Text{"Giải quyết số còn lại", "Unfilled places"})
	if r.Verdict.Status == tally.Tied {
		label = w.in(lang.Text{"Giải quyết trường hợp bằng phiếu", "The tie"})
	}
	if r.Settlement != nil {
		w.label(label, w.settlement(r, *r.Settlement))
		return
	}
	for _, x := range w.m.Rounds {
		if before, _ := w.before(x); before == r && x.State != meeting.Void {
			w.label(label,
				upperFirst(w.in(lang.Text{"%s tiếp, %s.", "a further %s, %s."}, act(x.Method), w.nth(x.Number))))
		}
	}
}

// fingerprint ties the paper to the record it was made from.
func (w *writer) fingerprint() {
	head := w.m.Head()
	w.tell("log.record", "số", strconv.FormatUint(head.Seq, 10), "mã", head.Hash.Fingerprint())
}

// checked says which papers were entered wrongly and set right, who counted the pile again, and what came of that.
func (w *writer) checked(r *meeting.Round) {
	if len(r.Corrected) > 0 && !w.minuted {
		w.mended(r.Corrected)
	}
	w.recount(r)
}

// mended lists the papers that were entered wrongly at first, each once.
func (w *writer) mended(corrected []meeting.Correction) {
	reasons, order := map[int][]string{}, []int{}
	for _, c := range corrected {
		if reasons[c.Paper] == nil {
			order = append(order, c.Paper)
		}
		reasons[c.Paper] = append(reasons[c.Paper], clause(c.Reason))
	}
	var out []string
	for _, n := range order {
		out = append(out, w.in(lang.Text{"phiếu số %d (%s)", "paper %d (%s)"}, n, strings.Join(reasons[n], ", ")))
	}
	w.tell("votes.mended", "số", w.number(len(out)), "phiếu", list(out))
}

// recount tells of the second count: who made it, whether it agreed, and how each paper that differed was settled.
func (w *writer) recount(r *meeting.Round) {
	if r.Second == nil {
		return
	}
	s := w.phrase("votes.second", "người kiểm", clause(r.Second.Teller))
	left := len(r.Differences())
	switch n := len(r.Agreed) + left; {
	case !r.Second.Ended:
		w.say("%s %s", s, w.phrase("votes.second-open"))
	case n == 0:
		w.say("%s %s", s, w.phrase("votes.second-alike", "số", w.number(len(r.Papers))))
	case left > 0:
		w.say("%s %s", s, w.phrase("votes.second-left", "số", w.number(n), "số còn lại", w.number(left)))
	case w.minuted:
		w.say("%s %s.", s, clause(w.phrase("votes.second-agreed", "số", w.number(n))))
		return
	default:
		w.say("%s %s", s, w.phrase("votes.second-agreed", "số", w.number(n)))
	}
	var lines []string
	for _, a := range r.Agreed {
		lines = append(lines, w.in(aPaper, a.Paper, w.agreement(a, w.candidates(r)), clause(a.Reason)))
	}
	w.dashes(lines)
}

// aPaper is a paper of which something was set right or agreed on, what that was, and why.
var aPaper = lang.Text{"Phiếu số %d: %s (lý do: %s)", "Paper %d: %s (reason: %s)"}

// agreement says what each count had read, and what was agreed on.
func (s style) agreement(a meeting.Agreement, names []string) string {
	switch {
	case a.First == nil || a.Second == nil:
		only := s.in(lang.Text{"chỉ có ở lần thứ nhất", "only in the first count"})
		if a.First == nil {
			only = s.in(lang.Text{"chỉ có ở lần thứ hai", "only in the second count"})
		}
		if a.Final == nil {
			return s.in(lang.Text{"%s; thống nhất là không có phiếu này", "%s; agreed that there is no such paper"},
				only)
		}
		return s.in(lang.Text{"%s; thống nhất là có phiếu này, %s", "%s; agreed that there is such a paper, %s"},
			only, s.reading(*a.Final, names))
	case a.Final == nil: // cannot be: what both counts have is there
		return ""
	}
	var parts []string
	for i, n := range names {
		x, y, z := a.First.Marks[i], a.Second.Marks[i], a.Final.Marks[i]
		if x != y || y != z {
			parts = append(parts,
				s.in(lang.Text{
					"%s: lần thứ nhất %s, lần thứ hai %s, thống nhất là %s",
					"%s: first count “%s”, second count “%s”, agreed “%s”",
				},
					n, markWords[x], markWords[y], markWords[z]))
		}
	}
	if x, y, z := a.First.Spoiled, a.Second.Spoiled, a.Final.Spoiled; x != y || y != z {
		parts = append(parts, s.in(lang.Text{
			"lần thứ nhất %s, lần thứ hai %s, thống nhất là %s",
			"%s at the first count, %s at the second, finally %s",
		},
			s.setAside(x), s.setAside(y), s.setAside(z)))
	}
	return list(parts)
}

// markWords says what a paper says of one name.
var markWords = map[tally.Mark]lang.Text{
	tally.Agree:     {"đồng ý", "for"},
	tally.Disagree:  {"không đồng ý", "against"},
	tally.None:      {"không đánh dấu", "no mark"},
	tally.BothBoxes: {"đánh dấu cả hai ô", "both boxes"},
}

// setAside says whether the tellers set a paper aside.
func (s style) setAside(spoiled string) string {
	if spoiled = clause(spoiled); spoiled != "" {
		return s.in(lang.Text{"không hợp lệ (%s)", "rejected (%s)"}, spoiled)
	}
	return s.in(lang.Text{"không loại", "accepted"})
}

// reading says all that stands on a paper.
func (s style) reading(a meeting.Reading, names []string) string {
	var parts []string
	for _, mark := range []tally.Mark{tally.Agree, tally.Disagree, tally.BothBoxes, tally.None} {
		var marked []string
		for i, n := range names {
			if a.Marks[i] == mark {
				marked = append(marked, n)
			}
		}
		if len(marked) > 0 {
			parts = append(parts, s.in(markWords[mark])+": "+strings.Join(marked, ", "))
		}
	}
	if a.Spoiled != "" {
		parts = append(parts, s.setAside(a.Spoiled))
	}
	return list(parts)
}

// mend says what was set right on a paper.
func (s style) mend(c meeting.Correction, names []string) string {
	var parts []string
	for i, n := range names {
		if x, y := c.Before.Marks[i], c.After.Marks[i]; x != y {
			parts = append(parts,
				s.in(lang.Text{"%s: trước ghi %s, sửa thành %s", "%s: from “%s” to “%s”"}, n, markWords[x],
					markWords[y]))
		}
	}
	if x, y := c.Before.Spoiled, c.After.Spoiled; x != y {
		parts = append(parts,
			s.in(lang.Text{"trước ghi %s, sửa thành %s", "from %s to %s"}, s.setAside(x), s.setAside(y)))
	}
	return list(parts)
}

// markList is a list of marks: a row a paper or a unit, a column a name on the ballot.
type markList struct {
	name  string   // what the marks are about; may be empty
	leads []Column // of what stands before the marks
	names []string
	rows  []markRow
}

// markRow is one row: what stands before the marks, the marks as shown, and a remark.
type markRow struct {
	lead  []string
	marks []string
	note  string
}

// How many names a page takes side by side, and how many of them with their names in full as heads.
const (
	mostAcross = 10
	mostNamed  = 5
)

// markTables writes the list, in several tables where there are many names; a column is then headed by the name's number.
func (w *writer) markTables(s markList) {
	if len(s.names) > mostNamed {
		var key []string
		for i, n := range s.names {
			key = append(key, fmt.Sprintf("(%d) %s", i+1, n))
		}
		w.say("%s",
			w.in(lang.Text{"Các cột theo số thứ tự trong danh sách: %s.", "The columns are numbered: %s."}, list(key)))
	}
	noted := slices.ContainsFunc(s.rows, func(r markRow) bool { return r.note != "" })
	for from := 0; from < len(s.names); from += mostAcross {
		to := min(from+mostAcross, len(s.names))
		t := Table{Name: s.name, Columns: slices.Clone(s.leads)}
		for i := from; i < to; i++ {
			t.Columns = append(t.Columns, s.column(i))
		}
		last := noted && to == len(s.names)
		if last {
			t.Columns = append(t.Columns, Column{Title: w.in(remarkColumn), Width: 6})
		}
		for _, r := range s.rows {
			row := append(slices.Clone(r.lead), r.marks[from:to]...)
			if last {
				row = append(row, r.note)
			}
			t.Rows = append(t.Rows, row)
		}
		w.add(t)
	}
}

func (s markList) column(i int) Column {
	c := Column{Title: s.names[i], Width: 5, Align: Center}
	if len(s.names) > mostNamed {
		c.Title, c.Width = "("+strconv.Itoa(i+1)+")", 2
	}
	return c
}
