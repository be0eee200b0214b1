package polling

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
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
	q := m.QuorumAt(attendance.DistantFuture, "") // no agenda item, so no interest is left out
	w.WriteBlocks(w.registrationTable(q))
	w.WriteParagraph(w.attendance.RoundingOfSharesToVotesSentence())
	if m.Came() > 0 {
		w.writeAttendanceTotals(q)
	}
	d := w.NewDocument(w.Localise(lang.Text{"DANH SÁCH ĐĂNG KÝ DỰ HỌP", "Registration List"}))
	d.Subject = w.SubjectLines()
	d.Signatures = []document.Signature{w.SecretarySignature()}
	return []document.Document{d}
}

// writeAttendanceTotals writes the current attendance q, with the moment to which
// it refers. It mentions any figure in q that does not come from the rows.
func (w *writer) writeAttendanceTotals(q meeting.Quorum) {
	text := w.FormatTextWithTimeIfKnown(prose.TimedText{
		Timed:   lang.Text{"Số liệu tính đến %s. ", "These figures are as at %s. "},
		Untimed: lang.Text{"Số liệu tính đến cuối buổi họp. ", "These figures are as at the end of the meeting. "},
	}, cmp.Or(w.M.ClosedAt, w.M.Head().At))
	if q.Group != "" {
		text += w.Localise(lang.Text{"Chỉ tính nhóm “%s”. ", "They count only the group “%s”. "}, q.Group)
	}
	text += strings.TrimSpace(w.attendance.WeightedAttendanceSentences(q)) +
		w.attendance.DescribeProxyGiversWhoCameLate()
	if unmarked := w.M.Turnout().Present - w.M.WithVotersOnly().Present(); unmarked > 0 {
		text += w.Localise(lang.Text{
			" Số đếm có mặt gồm cả %s đơn vị không được ghi trong danh sách này.",
			" The head count includes %s member(s) not marked on this list.",
		}, w.FormatCount(unmarked))
	}
	if listed, _ := w.M.SumStakesOfListedMembers(); listed < w.M.Weighting.Total {
		text += w.Localise(lang.Text{
			" Các đơn vị ngoài danh sách này có %s phiếu.", " Members who are not on this list hold %s vote(s).",
		}, w.FormatVotes(w.M.Weighting.VotesFor(w.M.Weighting.Total-listed)))
	}
	w.WriteParagraph(text)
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
// for each member and a row of totals. A row says why the attendance q leaves it out.
//
// If votes are calculated by rounding each member's shares or floor area, an
// extra column shows the exact amount. Without rounding, that column would only
// repeat the votes.
func (w *writer) registrationTable(q meeting.Quorum) document.Table {
	weighting := w.M.Weighting
	t := w.NumberedTable(5,
		w.Column(prose.MemberColumn, 17),
		document.Column{Title: w.Localise(stakeColumns[weighting.Measure]), Width: 8, Align: document.Right},
		document.Column{Title: w.Localise(lang.Text{"Số phiếu", "Votes"}), Width: 9, Align: document.Right},
		w.Column(lang.Text{"Dự họp", "Attendance"}, 17),
		w.CentredColumn(lang.Text{"Thẻ số", "Card"}, 5),
		w.Column(prose.SignatureColumn, 9),
	)
	t.Name, t.Tall = w.Localise(lang.Text{"Đơn vị thành viên", "Members"}), prose.SignatureRowHeight
	cardsByMember := w.proxiesAndPostalVotesByMember()
	var stakes meeting.Stake
	var votes meeting.Votes
	for _, u := range w.M.Units {
		stakes, votes = stakes+u.Stake, votes+w.M.VotesOf(u)
		ways, cards := w.attendanceAndVotingCardCells(u, cardsByMember[u.ID], q)
		prose.AddNumberedRow(&t, u.Label(), u.Stake.Format(w.Lang()), w.FormatVotes(w.M.VotesOf(u)), ways, cards)
	}
	total := w.Localise(lang.Text{"Tổng cộng", "Total"})
	t.Rows = append(t.Rows, []string{"", total, stakes.Format(w.Lang()), w.FormatVotes(votes), "", "", ""})
	if !w.attendance.RoundsAnyStake() {
		return prose.WithColumns(t, []bool{true, true, false, true, true, true, true})
	}
	return t
}

// absentVotesOnCard is an absent member's proxy or postal vote, with the number
// of the voting card that is used to cast it.
type absentVotesOnCard struct {
	meeting.Holding
	card           meeting.CardNumber
	isHolderAbsent bool
}

// proxiesAndPostalVotesByMember returns the proxies and postal votes that are
// still in force, keyed by the ID of the member who gave them. Each comes with
// the number of the voting card used to cast its votes.
func (w *writer) proxiesAndPostalVotesByMember() map[meeting.ID][]absentVotesOnCard {
	byMember := map[meeting.ID][]absentVotesOnCard{}
	isHolderAbsent := map[meeting.ID]bool{}
	for _, h := range w.M.Holdings {
		isHolderAbsent[h.ID] = w.M.ProxyOrPostalVoteState(h) == meeting.HolderAbsent
	}
	for _, c := range w.M.VotingCardsToPrepare() {
		for _, h := range c.Holdings {
			byMember[h.Principal.Unit] = append(byMember[h.Principal.Unit],
				absentVotesOnCard{h, c.Number, isHolderAbsent[h.ID]})
		}
	}
	return byMember
}

// attendanceAndVotingCardCells returns two cells for the registration list: how the
// member u takes part, such as by proxy, and which voting cards carry their
// votes.
func (w *writer) attendanceAndVotingCardCells(
	u *meeting.Unit, proxiesAndPostalVotes []absentVotesOnCard, q meeting.Quorum,
) (how, cards string) {
	var ways, numbers []string
	if !u.Arrived().IsZero() {
		ways = append(ways, w.describeAttendanceInPerson(u))
	}
	if ways != nil || len(proxiesAndPostalVotes) == 0 {
		numbers = append(numbers, strconv.Itoa(int(u.Card)))
	}
	for _, h := range proxiesAndPostalVotes {
		ways, numbers = append(ways, w.describeAbsentVotes(h, q)), append(numbers, strconv.Itoa(int(h.card)))
	}
	ways = append(ways, w.attendance.MembershipRemark(u.Resigned)...)
	if !w.M.HasVote(u) {
		ways = append(ways, w.Localise(attendance.NoVoteRemark))
	}
	return prose.UpperFirst(strings.Join(ways, "; ")), strings.Join(numbers, ", ")
}

// describeAttendanceInPerson returns "In person" for the member u, with any
// substitute, late arrival, departure or return in brackets.
func (w *writer) describeAttendanceInPerson(u *meeting.Unit) string {
	remarks := append(w.attendance.MembershipRemark(u.Joined), w.attendance.StayRemarks(u)...)
	if !u.Substitute.IsZero() {
		remarks = slices.Insert(remarks, 0,
			w.Localise(lang.Text{"%s dự thay", "substitute: %s"}, u.Substitute.Called()))
	}
	text := w.Localise(lang.Text{"Trực tiếp", "In person"})
	if len(remarks) == 0 {
		return text
	}
	return text + " (" + strings.Join(remarks, "; ") + ")"
}

// describeAbsentVotes returns how the proxy or postal vote h is cast, with its
// limits and any reason why the attendance q leaves it out.
func (w *writer) describeAbsentVotes(h absentVotesOnCard, q meeting.Quorum) string {
	text := prose.UpperFirst(strings.TrimSpace(w.Localise(w.attendance.ByProxyOrByPostFormat(h.Route), "")))
	if holder := w.M.ProxyGiverOrHolderName(h.Holder); holder != "" {
		text = w.Localise(lang.Text{"Ủy quyền cho %s", "Proxy: %s"}, holder)
	}
	text += w.attendance.DescribeProxyLimits(h.Holding)
	countsRoute := q.Basis == meeting.WithPost || (q.Basis == meeting.WithProxies && h.Route == meeting.ByProxy)
	switch {
	case w.M.Came() == 0: // the list has no totals yet
	case h.isHolderAbsent:
		text += w.Localise(lang.Text{" (người được ủy quyền không có mặt)", " (the holder is not present)"})
	case !countsRoute || q.Stated || h.Item != "" || h.Round != "":
		text += w.Localise(lang.Text{" (không tính vào số dự họp)", " (not counted as attending)"})
	}
	return text
}
