package paper

import (
	"slices"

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
		out = append(out, w.tellersPaper(s.file(used, lang.Text{"bien-ban-kiem-phieu-de-trong", "blank-tellers-report"}), "names.count", upperFirst(s.about())))
	}
	return out
}

// papersByHand accounts for the papers of a ballot that is counted without a program.
var papersByHand = lang.Text{
	"Số phiếu phát ra: %s; thu về: %s; hợp lệ: %s (trong đó không đánh dấu: %s); không hợp lệ: %s (lý do: %s).",
	"Papers issued: %s; returned: %s; valid: %s (blank: %s); invalid: %s (reasons: %s).",
}

func (s slip) record(w *writer) {
	w.field("minutes.begun", w.handMoment())
	w.field("minutes.place", sentence(orGap(s.m.Info.Place)))
	w.field("minutes.tellers", sentence(w.names(w.tellers())))
	if len(w.tellers()) == 0 {
		w.blank()
	}
	w.field("count.units", w.phrase("count.called", "triệu tập", w.number(len(s.m.Units)), "có mặt", gap, "vắng mặt", gap))
	w.field("count.quota", s.quota()+".")
	w.tell("votes.rule", "thể lệ", RuleWords(w, meeting.SecretPapers, s.rule, w.number)+"; "+MarkWords(w, s.rule, w.number))
	w.say("%s", w.in(papersByHand, gap, gap, gap, gap, gap, gap+gap+gap))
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
	if s.single() {
		t.Columns = slices.Delete(t.Columns, 3, 5) // against, and no mark
	}
	t.Rows = s.rows(len(t.Columns) - 2)
	w.add(t)
	w.label(w.in(concluded, w.handClock()), s.concludes())
	for range s.chosenLines() {
		w.blank()
	}
	w.label(w.in(lang.Text{"Bằng phiếu, cách giải quyết và lý do (nếu có)", "A tie, how it was settled, and why (if any)"}), "")
	w.blank()
	w.tell("count.ended", "thời gian", w.handMoment())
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
		return s.in(lang.Text{"Hội nghị bầu giữ nhiệm vụ %s:", "elected %s:"}, seat(bare(true, s.title.OnPaper())))
	}
	return s.in(lang.Text{"Hội nghị %s cho %s %s, theo số phiếu từ cao xuống thấp:", "%s, %s %s, in order of votes:"}, s.writer().titlePurpose(s.title), gap, s.in(s.kind()))
}

// needed says how many votes a name needs: in figures where that is known before the count, which is where all members
// are counted.
func (s slip) needed() string {
	l, members := s.writer(), len(s.m.Units)
	switch {
	case s.rule.Threshold.Num == 0 || s.rule.Base == tally.Members:
		return Needed(l, meeting.SecretPapers, s.rule, tally.NameResult{Base: members, Needed: s.rule.Needed(members)}, s.count)
	default:
		of := lang.Same("%s (" + gap + ")").With(baseWords[s.rule.Base])
		return s.in(lang.Text{"Cần %s: %s phiếu.", "Needed, %s: %s votes."}, portion(l, s.rule.Threshold, s.rule.Strict, of, s.count), gap)
	}
}
