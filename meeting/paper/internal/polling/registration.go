package polling

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// This file has the registration list, for the door of a meeting with weighted
// votes. No regulation prescribes its layout, nor that of the proxy form and the
// voting cards.

// RegistrationList returns the list that members and proxy holders sign on
// arrival (Danh sách đăng ký dự họp). It shows each member's number of votes
// and voting card. It returns nil if there are no members, or if every member
// has one vote.
func RegistrationList(m *meeting.Meeting) []document.Document {
	if !m.IsWeighted() || len(m.Units) == 0 {
		return nil
	}
	w := newWriter(m)
	w.WriteCentred(w.FormatDateTime(m.Info.Start) + ", " + prose.TextOrBlankField(m.Info.Place))
	w.WriteBlocks(w.registrationTable())
	if note := w.attendance.RoundingOfSharesToVotesSentence(); note != "" {
		w.WriteParagraph(strings.TrimSpace(note))
	}
	if m.Came() > 0 {
		w.WriteParagraph(strings.TrimSpace(w.attendance.WeightedAttendanceSentences(m.Quorum()) +
			strings.TrimSpace(w.attendance.DescribeProxyGiversWhoCameLate())))
	}
	d := w.NewDocument(w.Localise(lang.Text{"DANH SÁCH ĐĂNG KÝ DỰ HỌP", "Registration List"}))
	d.Subject = w.SubjectLines()
	d.Signatures = []document.Signature{w.SecretarySignature()}
	return []document.Document{d}
}

// stakeColumns holds the title of the column that shows how much each member
// owns, for each unit, such as shares or floor area.
var stakeColumns = map[meeting.Measure]lang.Text{
	meeting.Shares:      {"Số cổ phần", "Shares"},
	meeting.FloorArea:   {"Diện tích (m²)", "Area (m²)"},
	meeting.Percentage:  {"Tỷ lệ (%)", "Share (%)"},
	meeting.StatedVotes: {"Số phiếu", "Votes"},
}

// registrationTable returns the table that members sign on arrival, with a row
// for each member and a row of totals.
//
// If votes are calculated by rounding each member's shares or floor area, an
// extra column shows the exact amount. Without rounding, that column would only
// repeat the votes.
func (w *writer) registrationTable() document.Table {
	weighting := w.M.Weighting
	t := document.Table{Name: w.Localise(lang.Text{"Đơn vị thành viên", "Members"}), Tall: prose.SignatureRowHeight}
	t.Columns = []document.Column{
		{Title: w.Localise(prose.NumberColumn), Width: 5, Align: document.Center},
		{Title: w.Localise(prose.MemberColumn), Width: 17},
		{Title: w.Localise(stakeColumns[weighting.Measure]), Width: 8, Align: document.Right},
		{Title: w.Localise(lang.Text{"Số phiếu", "Votes"}), Width: 9, Align: document.Right},
		{Title: w.Localise(lang.Text{"Dự họp", "Attendance"}), Width: 17},
		{Title: w.Localise(lang.Text{"Thẻ số", "Card"}), Width: 5, Align: document.Center},
		{Title: w.Localise(prose.SignatureColumn), Width: 9},
	}
	cardsByMember := w.proxiesAndPostalVotesByMember()
	var stakes meeting.Stake
	var votes meeting.Votes
	for i, u := range w.M.Units {
		stakes, votes = stakes+u.Stake, votes+w.M.VotesOf(u)
		attendance, cards := w.attendanceAndVotingCardCells(u, cardsByMember[u.ID])
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), u.Label(), u.Stake.Format(w.Lang()), w.FormatVotes(w.M.VotesOf(u)), attendance, cards,
			"",
		})
	}
	total := w.Localise(lang.Text{"Tổng cộng", "Total"})
	t.Rows = append(t.Rows, []string{"", total, stakes.Format(w.Lang()), w.FormatVotes(votes), "", "", ""})
	if weighting.Rounding == meeting.Unrounded {
		keep := []bool{true, true, false, true, true, true, true}
		t.Columns = prose.FilterByMask(t.Columns, keep)
		for i, row := range t.Rows {
			t.Rows[i] = prose.FilterByMask(row, keep)
		}
	}
	return t
}

// absentVotesOnCard is an absent member's proxy or postal vote, with the number
// of the voting card that is used to cast it.
type absentVotesOnCard struct {
	meeting.Holding
	card meeting.CardNumber
}

// proxiesAndPostalVotesByMember returns the proxies and postal votes that are
// still in force, keyed by the ID of the member who gave them. Each comes with
// the number of the voting card used to cast its votes.
func (w *writer) proxiesAndPostalVotesByMember() map[meeting.ID][]absentVotesOnCard {
	byMember := map[meeting.ID][]absentVotesOnCard{}
	for _, c := range w.M.VotingCardsToPrepare() {
		for _, h := range c.Holdings {
			byMember[h.Principal.Unit] = append(byMember[h.Principal.Unit], absentVotesOnCard{h, c.Number})
		}
	}
	return byMember
}

// attendanceAndVotingCardCells returns two cells for the registration list: how the
// member u takes part, such as by proxy, and which voting cards carry their
// votes.
func (w *writer) attendanceAndVotingCardCells(
	u *meeting.Unit, proxiesAndPostalVotes []absentVotesOnCard,
) (attendance, cards string) {
	var ways, numbers []string
	if !u.Arrived().IsZero() {
		ways = append(ways, w.Localise(lang.Text{"Trực tiếp", "In person"}))
	}
	if ways != nil || len(proxiesAndPostalVotes) == 0 {
		numbers = append(numbers, strconv.Itoa(int(u.Card)))
	}
	for _, h := range proxiesAndPostalVotes {
		way := prose.UpperFirst(strings.TrimSpace(w.Localise(w.attendance.ByProxyOrByPostFormat(h.Route), "")))
		if holder := w.M.ProxyGiverOrHolderName(h.Holder); holder != "" {
			way = w.Localise(lang.Text{"Ủy quyền cho %s", "Proxy: %s"}, holder)
		}
		ways, numbers = append(ways, way+w.attendance.VotesGivenToProxyRemark(h.Holding)), append(numbers,
			strconv.Itoa(int(h.card)))
	}
	return strings.Join(ways, "; "), strings.Join(numbers, ", ")
}
