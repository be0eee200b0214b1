package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// TallySheets gives the sheets on which the tellers count by hand where there is no program to (Phiếu kiểm), one for
// each title voted on by secret ballot: a box a paper, in fives, for either mark of each name. Where no names are known
// yet there are rows to write them in. Their form is custom, not regulation.
func TallySheets(m *meeting.Meeting) []Document {
	var out []Document
	used := files{}
	for _, s := range slips(m) {
		w := s.writer()
		w.say("%s", w.in(papersByHand, gap, gap, gap, gap, gap, gap+gap))
		w.add(s.tally())
		if s.single() {
			w.aside(w.in(oneMark))
		} else {
			w.aside(w.in(twoBoxes))
		}
		d := w.tellersPaper(s.file(used, lang.Text{"phieu-kiem", "tally-sheet"}), "names.tally", upperFirst(s.about()))
		d.Letterhead.Number = ""
		out = append(out, d)
	}
	return out
}

// oneMark is how the sheet is filled where a paper has one box for each name.
var oneMark = lang.Text{
	"Mỗi phiếu hợp lệ đánh dấu X cho tên nào thì gạch một ô vuông ở hàng ấy, từ trái sang phải; cộng khi đã đọc hết phiếu.",
	"For each valid paper strike one square beside each name with an X, from left to right, and add up when all papers have been read.",
}

// twoBoxes is how the sheet is filled where a paper has a box for each name and one against it.
var twoBoxes = lang.Text{
	"Mỗi phiếu hợp lệ được đánh dấu ô nào thì gạch một ô vuông ở cột ấy, từ trái sang phải; cộng khi đã đọc hết " +
		"phiếu. Đồng ý, không đồng ý và không đánh dấu của mỗi tên cộng lại phải bằng số phiếu hợp lệ.",
	"For each valid paper strike one square in the column of the box marked, from left to right, and add up when all papers " +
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
