package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// BlankCounts gives records of counting to be filled in by hand where there is no program to (Biên bản kiểm phiếu), one
// for each title voted on by secret ballot. They say what Counts says, in its order, with gaps for what only the count
// tells.
func BlankCounts(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, s := range slips(m) {
		w := s.writer()
		s.record(w)
		out = append(out,
			w.tellersPaper(s.file(used, lang.Text{"bien-ban-kiem-phieu-de-trong", "blank-tellers-report"}),
				"names.count", upperFirst(s.about())))
	}
	return out
}

// papersByHand accounts for the papers of a ballot that is counted without a program.
var papersByHand = lang.Text{
	"Số phiếu phát ra: %s; thu về: %s; hợp lệ: %s; không hợp lệ: %s (lý do: %s).",
	"Papers issued: %s; returned: %s; valid: %s; invalid: %s (reasons: %s).",
}

// papersByHand leaves room for the papers of a title, and so much for why some are invalid.
func (s slip) papersByHand(w *writer, why string) {
	if s.shared {
		w.say("%s", w.in(partPapers, gap, gap+" ("+why+")"))
		return
	}
	valid := gap
	if !s.rule.Strike {
		valid = w.in(lang.Text{"%s (trong đó không đánh dấu: %s)", "%s (blank: %s)"}, gap, gap)
	}
	w.say("%s", w.in(papersByHand, gap, gap, valid, gap, why))
}

func (s slip) record(w *writer) {
	w.field("minutes.begun", w.handMoment())
	w.field("minutes.place", sentence(orGap(s.m.Info.Place)))
	w.field("minutes.tellers", sentence(w.names(w.tellers())))
	if len(w.tellers()) == 0 {
		w.blank()
	}
	w.field("count.units", w.phrase("count.called", "triệu tập", w.number(s.members()), "có mặt", gap, "vắng mặt", gap))
	s.eachPart(w, slip.countByHand)
	w.tell("count.ended", "thời gian", w.handMoment())
}

// countByHand is what is counted for one title, and what comes of it.
func (s slip) countByHand(w *writer) {
	w.field("count.quota", s.quota()+".")
	w.tell("votes.rule", "thể lệ",
		RuleWords(w, meeting.SecretPapers, s.rule, w.number)+"; "+MarkWords(w, s.rule, w.number))
	s.papersByHand(w, gap+gap+gap)
	w.say("%s", s.needed())
	t := Table{Tall: handLines, Columns: []Column{
		{Title: w.in(numberColumn), Width: 4, Align: Center},
		{Title: w.in(listColumn), Width: 15},
		{Title: w.in(agreeColumn), Width: 5, Align: Center},
		{Title: w.in(againstColumn), Width: 5, Align: Center},
		{Title: w.in(blankColumn), Width: 5, Align: Center},
		{Title: w.in(shareColumn), Width: 5, Align: Center},
		{Title: w.in(resultColumn), Width: 6, Align: Center},
	}}
	switch {
	case s.rule.Strike:
		t.Columns = slices.Delete(t.Columns, 4, 5) // no mark
	case s.single():
		t.Columns = slices.Delete(t.Columns, 3, 5) // against, and no mark
	}
	t.Rows = s.rows(len(t.Columns) - 2)
	w.add(t)
	w.label(w.in(concluded, w.handClock()), s.concludes())
	for range s.chosenLines() {
		w.blank()
	}
	w.label(w.in(lang.Text{
		"Bằng phiếu, cách giải quyết và lý do (nếu có)", "A tie, how it was settled, and why (if any)",
	}),
		"")
	w.blank()
}

// handLines is the height of a row in which figures are written by hand, in lines of text.
const handLines = 2

// chosenLines is how many lines there are to write the chosen on: one a name, as far as their number is known.
func (s slip) chosenLines() int {
	const least, most = 2, 6
	n := len(s.names)
	if s.rule.Quota > 0 {
		n = s.rule.Quota
	}
	return min(max(n, least), most)
}

// concludes is the sentence that names the chosen, without them.
func (s slip) concludes() string {
	switch {
	case !s.writer().vietnamese():
		return "in order of votes"
	case s.elective():
		return s.in(lang.Text{"Hội nghị bầu giữ nhiệm vụ %s:", "elected %s:"},
			s.writer().seat(bare(true, s.title.OnPaper())))
	}
	return s.writer().acting().in(lang.Text{
		"Hội nghị %s cho %s %s, theo số phiếu từ cao xuống thấp:", "%s, %s %s, in order of votes:",
	},
		s.writer().titlePurpose(s.title), gap, s.in(s.kind()))
}

// members are those of the round, or of one that would be opened now.
func (s slip) members() int {
	if s.round != nil {
		return s.round.Members
	}
	return s.m.Quorum().Members
}

// needed says how many votes a name needs: in figures where that is known before the count, which is where all members
// are counted.
func (s slip) needed() string {
	l, members := s.writer(), s.members()
	switch {
	case s.rule.Threshold.Num == 0 || s.rule.Base == tally.Members:
		return Needed(l, meeting.SecretPapers, s.rule, tally.NameResult{Base: members, Needed: s.rule.Needed(members)},
			s.count)
	default:
		of := lang.Same("%s (" + gap + ")").With(baseWords[s.rule.Base])
		return s.in(lang.Text{"Cần %s: %s phiếu.", "Needed, %s: %s votes."},
			portion(l, s.rule.Threshold, s.rule.Strict, of, s.count), gap)
	}
}

// TallySheets gives the sheets on which the tellers count by hand where there is no program to (Phiếu kiểm), one for
// each title voted on by secret ballot: a box a paper, in fives, for either mark of each name. Where no names are known
// yet there are rows to write them in. Their form is custom, not regulation.
func TallySheets(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, s := range slips(m) {
		w := s.writer()
		s.eachPart(w, func(part slip, w *writer) {
			part.papersByHand(w, gap+gap)
			w.add(part.tally())
		})
		how, stroke := twoBoxes, lang.Text{"gạch một ô vuông", "strike one square"}
		switch {
		case s.rule.Strike:
			how = noBoxes
		case s.single():
			how = oneMark
		}
		if fives(len(m.Units)) == "" {
			stroke = lang.Text{"ghi một vạch", "make one stroke"}
		}
		w.aside(w.in(how, stroke))
		d := w.tellersPaper(s.file(used, lang.Text{"phieu-kiem", "tally-sheet"}), "names.tally", upperFirst(s.about()))
		d.Letterhead.Number = ""
		out = append(out, d)
	}
	return out
}

// noBoxes is how the sheet is filled where names are struck out.
var noBoxes = lang.Text{
	"Trên mỗi phiếu hợp lệ, tên còn để lại là Đồng ý, tên bị gạch là Không đồng ý: %s ở cột ấy, từ trái sang phải. " +
		"Hai số của mỗi tên cộng lại phải bằng số phiếu hợp lệ.",
	"On each valid paper a name that is left is For, one that is struck out Against: %s in that column, from left to " +
		"right. The two sums of each name must add up to the valid papers.",
}

// oneMark is how the sheet is filled where a paper has one box for each name.
var oneMark = lang.Text{
	"Mỗi phiếu hợp lệ đánh dấu X cho tên nào thì %s ở hàng ấy, từ trái sang phải; cộng khi đã đọc hết phiếu.",
	"For each valid paper %s beside each name with an X, from left to right, and add up when all papers have been read.",
}

// twoBoxes is how the sheet is filled where a paper has a box for each name and one against it.
var twoBoxes = lang.Text{
	"Mỗi phiếu hợp lệ được đánh dấu ô nào thì %s ở cột ấy, từ trái sang phải; cộng khi đã đọc hết " +
		"phiếu. Đồng ý, không đồng ý và không đánh dấu của mỗi tên cộng lại phải bằng số phiếu hợp lệ.",
	"For each valid paper %s in the column of the box marked, from left to right, and add up when all papers " +
		"have been read. For, against and no mark of each name must add up to the valid papers.",
}

// tally is the table: the boxes of a name for either mark, and their sums.
func (s slip) tally() Table {
	boxes := fives(len(s.m.Units))
	t := Table{Tall: signLines, Columns: []Column{
		{Title: s.in(numberColumn), Width: 6, Align: Center},
		{Title: s.column(), Width: 15},
		{Title: s.in(agreeColumn), Width: 19},
		{Title: s.in(sumColumn), Width: 7},
		{Title: s.in(againstColumn), Width: 19},
		{Title: s.in(sumColumn), Width: 7},
	}}
	if s.single() {
		t.Columns = t.Columns[:4]
	}
	for _, row := range s.rows(len(t.Columns) - 2) {
		for i := 2; i < len(row); i += 2 {
			row[i] = boxes
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// fives is a box for every paper, in groups of five. Of so many that they would fill the page there are none: then it
// is counted in strokes.
func fives(papers int) string {
	const box, most = "□", 100
	if papers > most {
		return ""
	}
	var groups []string
	for left := papers; left > 0; left -= 5 {
		groups = append(groups, strings.Repeat(box, min(left, 5)))
	}
	return strings.Join(groups, "  ")
}
