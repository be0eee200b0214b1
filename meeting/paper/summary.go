package paper

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Proposed is somebody whom a meeting proposes for an award, with the votes that decided it: a row of the table that a council makes
// of many meetings.
type Proposed struct {
	Meeting string `json:"meeting"` // its id
	Year    int    `json:"year"`
	Body    string `json:"body"`  // which met: the cluster
	Award   string `json:"award"` // under its official name
	Name    string `json:"name"`
	Rank    int    `json:"rank"`  // among those proposed for it there; as many votes give the same
	Votes   int    `json:"votes"` // in favour; 0 where all agreed and nobody counted
	Of      int    `json:"of"`    // what they are a share of
	Rule    string `json:"rule"`
	Remark  string `json:"remark"` // how a tie was settled, or that all agreed
	Code    string `json:"code"`   // of the record that this was read from

	Running bool `json:"running,omitempty"` // the meeting has not closed: more may be proposed, or a result declared void
	Demo    bool `json:"demo,omitempty"`    // its figures are illustrations
}

// remarks are the meeting's own, behind what makes the row less than final.
func (p Proposed) remarks(l lang.Lang) string {
	var all []string
	if p.Demo {
		all = append(all, lang.Text{"Bản minh họa", "Demo"}.In(l))
	}
	if p.Running {
		all = append(all, lang.Text{"Đang họp, chưa bế mạc", "Meeting still running"}.In(l))
	}
	if p.Remark != "" {
		all = append(all, p.Remark)
	}
	return strings.Join(all, "; ")
}

// ProposedBy lists whom a meeting proposes for awards, in its language, award by award.
func ProposedBy(id string, m *meeting.Meeting) []Proposed {
	w := writerOf(m)
	var out []Proposed
	for _, t := range awards(m) {
		rank, last, round := 0, -1, (*meeting.Round)(nil)
		for i, x := range m.Wins(t) {
			n, rule := x.Result, x.Round.Rule
			if n.Agree != last || x.Settled || x.Round != round {
				rank, last, round = i+1, n.Agree, x.Round
			}
			remark := w.wonBy(x)
			if x.Round.Method == meeting.Consensus {
				remark = w.votes(x)
			}
			out = append(out, Proposed{
				id, m.Info.Year, name.Normalize(m.Info.Cluster), name.Normalize(t.OnPaper()), x.Name, rank, n.Agree,
				n.Base,
				portion(w, rule.Threshold, rule.Strict, basesOf(x.Round.Method)[rule.Base], strconv.Itoa), remark,
				m.Head().Hash.Fingerprint(), m.Phase() != meeting.Ended, m.Info.Notice != "",
			})
		}
	}
	return out
}

// Summary is the table of what many meetings propose: award by award, then by the bodies' names.
func Summary(l lang.Lang, rows []Proposed) Document {
	t := Table{Columns: []Column{
		{Title: numberColumn.In(l), Width: 3, Align: Center},
		{Title: lang.Text{"Năm", "Year"}.In(l), Width: 4, Align: Center},
		{Title: lang.Text{"Cụm, khối", "Body"}.In(l), Width: 14},
		{Title: lang.Text{"Danh hiệu, hình thức khen thưởng", "Award"}.In(l), Width: 14},
		{Title: lang.Text{"Được đề nghị", "Proposed"}.In(l), Width: 14},
		{Title: lang.Text{"Thứ", "Rank"}.In(l), Width: 4, Align: Center},
		{Title: lang.Text{"Số phiếu", "Votes"}.In(l), Width: 5, Align: Center},
		{Title: lang.Text{"Trên", "Of"}.In(l), Width: 4, Align: Center},
		{Title: lang.Text{"Thể lệ", "Rule"}.In(l), Width: 12},
		{Title: remarkColumn.In(l), Width: 8},
		{Title: lang.Text{"Mã hồ sơ", "Code of the record"}.In(l), Width: 10},
	}}
	rows = slices.Clone(rows)
	slices.SortStableFunc(rows, func(a, b Proposed) int {
		return cmp.Or(cmp.Compare(a.Year, b.Year), cmp.Compare(a.Award, b.Award), cmp.Compare(a.Body, b.Body),
			cmp.Compare(a.Rank, b.Rank))
	})
	for i, r := range rows {
		votes, of := strconv.Itoa(r.Votes), strconv.Itoa(r.Of)
		if r.Of == 0 {
			votes, of = "", ""
		}
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), strconv.Itoa(r.Year), r.Body, r.Award, r.Name, strconv.Itoa(r.Rank), votes, of, r.Rule,
			r.remarks(l), r.Code,
		})
	}
	return Document{
		File:    lang.Text{"tong-hop-de-nghi-khen-thuong", "proposed-awards-summary"}.In(l),
		Heading: lang.Text{"TỔNG HỢP ĐỀ NGHỊ KHEN THƯỞNG", "Proposed awards of all meetings"}.In(l),
		Body:    []Block{t}, Landscape: true, Lang: l,
	}
}
