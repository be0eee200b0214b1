package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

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
		about := w.title(r)
		if r.Title != "" && r.Number > 1 {
			about += " " + w.nth(r.Number)
		}
		out = append(out, w.log(r, used.name(w.in(lang.Text{"nhat-ky-nhap-phieu", "ballot-record"}), about)))
	}
	return out
}

func (w *writer) log(r *meeting.Round, file string) Document {
	w.label(w.in(lang.Text{"Ngày bỏ phiếu", "Date of the ballot"}), sentence(w.day(r.Opened)))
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
	d.Subject = append([]string{unbroken(w.m, upperFirst(w.ballotName(r)))}, w.subject()...)
	d.Signatures = w.tellersSignatures()
	return d
}

// logSigns are the marks of a paper in the log.
var logSigns = map[tally.Mark]lang.Text{tally.Agree: {"Đ", "F"}, tally.Disagree: {"K", "A"}, tally.None: lang.Same("–"), tally.BothBoxes: {"ĐK", "FA"}}

// entered lists every paper of the pile by its number.
func (w *writer) entered(r *meeting.Round) {
	signs := lang.Text{"Đ là đồng ý; K là không đồng ý; ĐK là đánh dấu cả hai ô; – là không đánh dấu", "F: for; A: against; FA: both boxes marked; –: no mark"}
	if oneBox(w, r.Rule) {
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
	s := markList{leads: []Column{{Title: w.in(lang.Text{"Phiếu số", "Paper"}), Width: 3, Align: Center}}, names: w.candidates(r)}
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
		if oneBox(w, r.Rule) {
			w.add(Dash(w.candidates(r)[i] + ": " + lowerFirst(enough)))
			continue
		}
		w.add(Dash(w.in(lang.Text{"%s. Đồng ý: %s; không đồng ý: %s; không đánh dấu: %s. %s", "%s: for %s, against %s, no mark %s. %s"},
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
}

// settledHow says how the places were filled that a tie or too few votes had left: it is not to be read from the papers.
func (w *writer) settledHow(r *meeting.Round) {
	if r.State != meeting.Declared || r.Verdict.Open == 0 {
		return
	}
	label := w.in(lang.Text{"Giải quyết số còn lại", "Open places"})
	if r.Verdict.Status == tally.Tied {
		label = w.in(lang.Text{"Giải quyết trường hợp bằng phiếu", "The tie"})
	}
	if r.Settlement != nil {
		w.label(label, w.settlement(r, *r.Settlement))
		return
	}
	for _, x := range w.m.Rounds {
		if before, _ := w.before(x); before == r && x.State != meeting.Void {
			w.label(label, upperFirst(w.in(lang.Text{"%s tiếp, %s.", "a further %s, %s."}, act(x.Method), w.nth(x.Number))))
		}
	}
}

// fingerprint ties the paper to the record it was made from.
func (w *writer) fingerprint() {
	head := w.m.Head()
	w.tell("log.record", "số", strconv.FormatUint(head.Seq, 10), "mã", head.Hash.Fingerprint())
}
