package polling

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// ProxyForm returns a blank form on which a member appoints someone to vote for
// them (Giấy ủy quyền). It has a line for instructions on each motion. The form
// is offered if members have different numbers of votes, if proxies count
// towards the quorum, or if a proxy or postal vote is already recorded.
// Otherwise ProxyForm returns nil.
func ProxyForm(m *meeting.Meeting) []document.Document {
	countsProxies := m.QuorumBasis == meeting.WithProxies || m.QuorumBasis == meeting.WithPost
	if !m.IsWeighted() && !countsProxies && len(m.Holdings) == 0 {
		return nil
	}
	w := newWriter(m)
	w.writeProxyFormPeopleTable()
	w.WriteParagraph(w.Localise(lang.Text{
		"Người được ủy quyền thay mặt người ủy quyền tham dự, phát biểu và biểu quyết tại %s, họp lúc %s.",
		"I appoint this proxy to attend, speak and vote for me at the %s, to be held at %s.",
	}, m.Info.Title, w.FormatDateTime(m.Info.Start)))
	if m.IsWeighted() {
		w.WriteParagraph(w.Localise(lang.Text{
			"Phần ủy quyền (để trống nếu ủy quyền toàn bộ): %s", "Part given (leave blank for all): %s",
		}, writingLine))
	}
	w.writeProxyInstructions()
	d := w.NewDocument(w.Localise(lang.Text{"GIẤY ỦY QUYỀN", "Proxy Form"}))
	d.Subject = w.SubjectLines()
	hint := w.Localise(lang.Text{"(Ký, ghi rõ họ tên và ngày ký)", "(Signature and date)"})
	d.Signatures = []document.Signature{
		{Office: w.Localise(lang.Text{"NGƯỜI ĐƯỢC ỦY QUYỀN", "Proxy"}), Hint: hint},
		{Office: w.Localise(lang.Text{"NGƯỜI ỦY QUYỀN", "Member"}), Hint: hint},
	}
	return []document.Document{d}
}

// writingLine leaves space for a few handwritten words.
var writingLine = strings.Repeat(blank, 4)

// writeProxyFormPeopleTable writes a blank table on the form for appointing a
// proxy. The member and their proxy each get a column for details such as name
// and telephone number.
func (w *writer) writeProxyFormPeopleTable() {
	labels := []lang.Text{{"Họ và tên", "Name"}, {"Số định danh", "Address"}, {"Điện thoại", "Telephone"}}
	if measure := w.M.Weighting.Measure; measure == meeting.FloorArea || measure == meeting.Percentage {
		labels = append(labels, lang.Text{"Căn hộ", "Property"})
	}
	if w.M.IsWeighted() {
		labels = append(labels, stakeColumns[w.M.Weighting.Measure])
	}
	t := document.Table{Name: w.Localise(lang.Text{"Các bên", "Parties"}), Tall: 1.5, Columns: []document.Column{
		w.Column(lang.Text{"Thông tin", "Details"}, 3),
		w.Column(lang.Text{"Người ủy quyền", "Member"}, 5),
		w.Column(lang.Text{"Người được ủy quyền", "Proxy"}, 5),
	}}
	for _, label := range labels {
		t.Rows = append(t.Rows, []string{w.Localise(label), "", ""})
	}
	w.WriteBlocks(t)
}

// writeProxyInstructions writes the table of the proxy form in which a member
// tells their proxy how to vote on each motion. It writes nothing if no motion
// remains to be voted on.
func (w *writer) writeProxyInstructions() {
	t := document.Table{Name: w.Localise(lang.Text{"Cách biểu quyết", "Instructions"}), Columns: []document.Column{
		w.Column(lang.Text{"Nội dung", "Business"}, 11),
		w.Column(lang.Text{"Tán thành", "For"}, 3),
		w.Column(lang.Text{"Không tán thành", "Against"}, 3),
		w.Column(lang.Text{"Không có ý kiến", "Withheld"}, 3),
	}}
	for _, subject := range w.M.BusinessOpenToProxyInstructions() {
		t.Rows = append(t.Rows, []string{name.Normalize(subject.Text), "", "", ""})
	}
	if len(t.Rows) == 0 {
		return
	}
	w.WriteParagraph(w.Localise(lang.Text{
		"Đánh dấu vào ô để dặn cách biểu quyết. Nội dung nào để trống thì người được ủy quyền tự quyết định.",
		"Mark a box to say how to vote. Where no box is marked, the proxy chooses.",
	}))
	w.WriteBlocks(t)
}
