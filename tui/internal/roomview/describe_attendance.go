package roomview

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/text"
)

// rollCallPicture returns the slide that lists the members, and says how many are present. It
// mentions a lack of quorum only when the chair needs to know: after all members have been
// called or the roll call has ended.
func (n pictureBuilder) rollCallPicture() Picture {
	q := n.M.Quorum()
	isCounted := n.M.HeadCount().ReplacesRollCall() || n.M.HasPartialMemberList()
	if !q.IsSimpleCountOfMembers() || isCounted || n.M.IsWeighted() {
		return n.headCountPicture(q)
	}
	it, expected := n.M.RunningItem(), len(n.M.ExpectedMembers())
	isTimeToCall := it == nil || it.Type == meeting.RollCall || n.M.RollCalled().IsZero() || n.Choice.Implied
	p := Picture{State: "roll", Heading: n.T(text.RoomRoll), Names: []string{n.T(text.RoomHere, q.Present, q.Members)}}
	switch {
	case n.Settings.Concludes():
	case q.Met:
		p.Tone, p.Details = Good, []string{n.T(text.RoomQuorum)}
	case expected == 0 || !isTimeToCall:
		p.Details = []string{n.T(text.RoomNoQuorum, q.Needed-q.Present)}
	}
	if rows := n.rollRows(); len(rows) > 0 {
		p.Names, p.Rows, p.Details = nil, rows, append(p.Names, p.Details...)
		p.FirstRow = n.rowOfLastMarked(rows)
	}
	return p
}

// rowOfLastMarked returns the index in rows of the member who was marked last, or 0 if there is none.
func (n pictureBuilder) rowOfLastMarked(rows []Row) int {
	for _, s := range slices.Backward(n.M.Trail()) {
		if marked, ok := s.Body.(meeting.UnitsMarked); ok && len(marked.Units) > 0 {
			at := slices.IndexFunc(n.M.Units, func(u *meeting.Unit) bool { return u.ID == marked.Units[0] })
			return max(0, slices.IndexFunc(rows, func(r Row) bool { return r.Mark == strconv.Itoa(at+1) }))
		}
	}
	return 0
}

// rollRows returns a row for each member, numbered as on the secretary's list. Only a member who
// has been marked has a value.
func (n pictureBuilder) rollRows() (rows []Row) {
	absent := n.T(text.Statuses[meeting.Absent])
	for i, u := range n.M.Units {
		row := Row{Mark: strconv.Itoa(i + 1), Name: u.Name, Widest: absent}
		switch {
		case u.Resigned != nil:
			continue
		case u.Status == meeting.Present:
			row.Value, row.Tone = "✓", Good
		case u.Status != meeting.Unmarked:
			row.Value, row.Tone = absent, Faint
		}
		rows = append(rows, row)
	}
	return rows
}

// headCountPicture returns the slide for the attendance of a meeting with a head
// count, proxies in its quorum or weighted votes. It shows no figure that is unknown.
func (n pictureBuilder) headCountPicture(q meeting.Quorum) Picture {
	p := Picture{State: "roll", Heading: n.T(text.RoomRoll), Names: []string{n.T(text.DescribeTurnout(n.M.Turnout()))}}
	if n.M.IsWeighted() && q.Votes.All > 0 && !q.Unknown.Any() {
		deciding, other := text.DescribeMembersAndVotesAttending(n, n.M.Weighting, q)
		p.Names, p.Details = []string{deciding}, []string{other}
	}
	met := text.RoomQuorum
	if q.InVotes && q.Votes.All > 0 { // billions of shares do not fit in large letters
		_, share := q.Shares()
		p.Names, p.Details = []string{share.Format(n.Speaks())}, append(p.Names, p.Details...)
		met = text.RoomEnoughVotes
	}
	if q.Met && !n.Settings.Concludes() {
		p.Tone, p.Details = Good, append(p.Details, n.T(met))
	}
	return p
}
