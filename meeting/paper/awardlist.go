package paper

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// AwardList gives the list that goes with the Tờ trình (Danh sách đề nghị khen thưởng): every proposed name with its
// title, votes and share. It is an attached paper (NĐ 30/2020/NĐ-CP, Phụ lục I: phụ lục kèm theo văn bản): it has no
// number of its own and says which Tờ trình it belongs to.
func AwardList(m *meeting.Meeting) []Document {
	titles := awards(m)
	if len(titles) == 0 {
		return nil
	}
	w := writerOf(m)
	w.middleAside(w.phrase("list.attached", "số tờ trình", w.numberOf(m.Info.ProposalNumber, proposalSymbol(m.Info)), "ngày", w.proposalDay(), "cơ quan", issuer(m.Info)))
	w.add(w.awardTable(titles))
	w.bases(titles)
	d := w.document(w.in(lang.Text{"danh-sach-de-nghi-khen-thuong", "proposed-awards"}), w.phrase("names.list"))
	d.Draft = m.Phase() != meeting.Ended
	d.Subject = []string{w.year(m.Info.Year)}
	d.Signatures = []Signature{w.headSignature()}
	d.Landscape = true
	return []Document{d}
}

// awardTable is every proposed name. It has no column for scores where none are known, and none for remarks where
// nothing is out of the ordinary.
func (w *writer) awardTable(titles []*meeting.Title) Table {
	kind := w.kindOfTitle(titles[0])
	if slices.ContainsFunc(titles, func(t *meeting.Title) bool { return w.kindOfTitle(t) != kind }) {
		kind = both
	}
	t := Table{Columns: []Column{
		{Title: w.in(numberColumn), Width: 3, Align: Center},
		{Title: w.namesColumn(kind), Width: 15},
		{Title: w.in(lang.Text{"Danh hiệu, hình thức khen thưởng", "Award"}), Width: 15},
		{Title: w.votesColumn(titles), Width: 5, Align: Center},
		{Title: w.in(shareColumn), Width: 5, Align: Center},
		{Title: w.in(lang.Text{"Điểm", "Score"}), Width: 5, Align: Center},
		{Title: w.in(remarkColumn), Width: 9},
	}}
	for _, title := range titles {
		for _, x := range w.m.Wins(title) {
			t.Rows = append(t.Rows, []string{
				strconv.Itoa(len(t.Rows) + 1), x.Name, title.OnPaper(), w.votes(x), percent(w.Lang(), x.Result),
				w.points(w.m.Total(x.Unit)), w.wonBy(x),
			})
		}
	}
	return t.filled()
}

// votesColumn heads the column of votes: papers, or those who agreed where hands were counted, or both.
func (w *writer) votesColumn(titles []*meeting.Title) string {
	var heads []string
	for _, t := range titles {
		for _, x := range w.m.Wins(t) {
			if head := w.in(agreements(x.Round.Method)); !slices.Contains(heads, head) {
				heads = append(heads, head)
			}
		}
	}
	return upperFirst(strings.Join(heads, ", "))
}

// bases says what the shares are shares of: once where all are of the same, else title by title.
func (w *writer) bases(titles []*meeting.Title) {
	var all, by []string
	for _, t := range titles {
		var own []string
		for _, x := range w.m.Wins(t) {
			if s := w.baseOf(x); s != "" && !slices.Contains(own, s) {
				own = append(own, s)
			}
		}
		if len(own) > 0 {
			all, by = append(all, own...), append(by, t.OnPaper()+": "+list(own))
		}
	}
	all = slices.Compact(all)
	switch len(all) {
	case 0:
	case 1:
		w.say("%s", w.in(lang.Text{"Tỷ lệ tính trên %s.", "Percentages are of %s."}, all[0]))
	default:
		w.say("%s", w.in(lang.Text{"Tỷ lệ tính trên tổng số, theo từng danh hiệu: %s.", "Percentages, award by award, are of: %s."}, list(by)))
	}
}
