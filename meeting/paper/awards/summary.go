package awards

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/paper/votes"
	"thuky/meeting/tally"
)

// Proposed describes a candidate whom a meeting proposes for an award, and the
// votes that they received. It is one row of the table that [Summary] makes
// from many meetings.
//
// It has these fields:
//
//	Meeting  string    // ID of the meeting
//	Year     int
//	Body     string    // the organisation that met
//	Award    string    // official name of the award
//	Name     string
//	Rank     int       // among the meeting's winners of this award; equal votes share a rank
//	Votes    int       // votes in favour; 0 for general consent
//	Of       int       // the total that Votes is a share of
//	Rule     string
//	Remark   string    // how a tie was settled, or that there was general consent
//	Code     string    // fingerprint of the meeting record
//	Decimals int       // the scale of Votes and Of: with 2, the value 13670 is 136.7 votes
//	Running  bool      // the meeting is still open, so its results may change
//	Demo     bool      // the figures are only examples
//	Start    time.Time // when the meeting starts, in its own time zone
//
// In JSON, the keys are these names in lower case, and Start is left out. The
// method FormatVotes(l lang.Lang) returns Votes and Of with the decimal mark of l.
type Proposed struct {
	Meeting string `json:"meeting"` // ID of the meeting
	Year    int    `json:"year"`
	Body    string `json:"body"`  // the organisation that met
	Award   string `json:"award"` // official name of the award
	Name    string `json:"name"`
	Rank    int    `json:"rank"`  // among the meeting's winners of this award; equal votes share a rank
	Votes   int    `json:"votes"` // votes in favour; 0 for general consent
	Of      int    `json:"of"`    // the total that Votes is a share of
	Rule    string `json:"rule"`
	Remark  string `json:"remark"` // how a tie was settled, or that there was general consent
	Code    string `json:"code"`   // fingerprint of the meeting record

	// Decimals is the scale of Votes and Of: with 2, the value 13670 is 136.7
	// votes. It is 0 unless the votes are weighted and have fractions.
	Decimals int `json:"decimals,omitempty"`

	Running bool `json:"running,omitempty"` // the meeting is still open, so its results may change
	Demo    bool `json:"demo,omitempty"`    // the figures are only examples

	Start time.Time `json:"-"` // when the meeting starts, in its own time zone
}

// FormatVotes formats p.Votes and p.Of with the decimal mark of the language l. It
// does not group their digits, because scripts read them.
func (p Proposed) FormatVotes(l lang.Lang) (votes, of string) {
	group, _ := l.NumberMarks()
	format := func(n int) string {
		return strings.ReplaceAll(meeting.Weighting{Decimals: p.Decimals}.FormatVotes(l, meeting.Votes(n)), group, "")
	}
	return format(p.Votes), format(p.Of)
}

// fullRemark returns p.Remark, preceded by warnings if the row is from a demo
// or from a meeting that has not closed.
func (p Proposed) fullRemark(l lang.Lang) string {
	var remarks []string
	if p.Demo {
		remarks = append(remarks, lang.Text{"Bản minh họa", "Demo"}.In(l))
	}
	if p.Running {
		remarks = append(remarks, lang.Text{"Đang họp, chưa bế mạc", "Meeting still running"}.In(l))
	}
	return prose.JoinClauses(append(remarks, p.Remark)...)
}

// ProposedBy returns the candidates whom m proposes, award by award, in the
// meeting's language. id identifies the meeting in each row.
func ProposedBy(id string, m *meeting.Meeting) []Proposed {
	m = m.Public()
	w := newWriter(m)
	var out []Proposed
	for _, e := range proposedAwards(m) {
		rank, last, round := 0, -1, (*meeting.Round)(nil)
		for i, x := range m.Wins(e) {
			n := votes.KnownResult(m, x.Round, x.Result)
			if n.Agree != last || x.Settled || x.Round != round || x.Round.IsCountedInStages() {
				rank, last, round = i+1, n.Agree, x.Round
			}

			remark := w.howWonRemark(x)
			if x.Round.Uncounted() {
				remark = w.formatWinnerVotes(x)
			}
			decimals := 0
			if x.Round.Rule.Weighted {
				decimals = x.Round.Weighting.Decimals
			}

			out = append(out, Proposed{
				Meeting:  id,
				Year:     m.Info.Year,
				Body:     name.Normalize(m.Info.KnownOrganisation()),
				Award:    name.Normalize(e.OnPaper()),
				Name:     x.Name,
				Rank:     rank,
				Votes:    n.Agree,
				Of:       n.Base,
				Rule:     w.summaryRuleText(x.Round),
				Decimals: decimals,
				Remark:   remark,
				Code:     m.Head().Hash.Fingerprint(),
				Running:  m.Phase() != meeting.Ended,
				Demo:     m.Info.Notice != "",
				Start:    m.Info.Start.In(m.Info.Locale.Zone()),
			})
		}
	}
	return out
}

// summaryRuleText returns the summary's short form of the winning rule of the
// vote r. It returns "" for a result without figures.
func (w *Writer) summaryRuleText(r *meeting.Round) string {
	switch {
	case r.Stated != nil:
		return ""
	case !ballot.UsesMajority(r.Rule):
		return terms.RuleWords(w, r.Method, r.Rule, strconv.Itoa)
	}
	share := w.terms.RequiredShare(r, strconv.Itoa)
	if r.Rule.Paper != tally.Cumulative {
		return share
	}
	// The reader must know why the votes can exceed their total.
	cumulative := w.Localise(ballot.DefinitionOf(r.Rule).Note)
	if r.Rule.Threshold.Num == 0 {
		return cumulative
	}
	return share + "; " + cumulative
}

// Summary returns a table of the proposals of many meetings, sorted by year,
// award, organisation and rank.
func Summary(l lang.Lang, rows []Proposed) document.Document {
	t := document.Table{Columns: []document.Column{
		{Title: prose.NumberColumn.In(l), Width: 3, Align: document.Center},
		{Title: lang.Text{"Năm", "Year"}.In(l), Width: 4, Align: document.Center},
		{Title: lang.Text{"Cụm, khối", "Body"}.In(l), Width: 14},
		{Title: lang.Text{"Danh hiệu, hình thức khen thưởng", "Award"}.In(l), Width: 14},
		{Title: lang.Text{"Được đề nghị", "Proposed"}.In(l), Width: 14},
		{Title: lang.Text{"Thứ", "Rank"}.In(l), Width: 4, Align: document.Center},
		{Title: lang.Text{"Số phiếu", "Votes"}.In(l), Width: 5, Align: document.Center},
		{Title: lang.Text{"Trên", "Of"}.In(l), Width: 4, Align: document.Center},
		{Title: lang.Text{"Thể lệ", "Rule"}.In(l), Width: 12},
		{Title: prose.RemarkColumn.In(l), Width: 8},
		{Title: lang.Text{"Mã hồ sơ", "Code of the record"}.In(l), Width: 10},
	}}

	rows = slices.Clone(rows)
	slices.SortStableFunc(rows, func(a, b Proposed) int {
		return cmp.Or(cmp.Compare(a.Year, b.Year), cmp.Compare(a.Award, b.Award), cmp.Compare(a.Body, b.Body),
			cmp.Compare(a.Rank, b.Rank))
	})
	for _, r := range rows {
		votes, total := r.FormatVotes(l)
		if r.Of == 0 {
			votes, total = "", ""
		}
		prose.AddNumberedRow(&t, strconv.Itoa(r.Year), r.Body, r.Award, r.Name, strconv.Itoa(r.Rank), votes, total,
			r.Rule, r.fullRemark(l), r.Code)
	}

	return document.Document{
		File:    lang.Text{"tong-hop-de-nghi-khen-thuong", "proposed-awards-summary"}.In(l),
		Heading: lang.Text{"TỔNG HỢP ĐỀ NGHỊ KHEN THƯỞNG", "Proposed awards of all meetings"}.In(l),
		Body:    []document.Block{t}, Landscape: true, Lang: l,
	}
}
