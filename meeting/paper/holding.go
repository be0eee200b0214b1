package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// This file words the votes by post or proxy. See meeting.Holding.

// writeProxies lists the proxies whose principal or holder is named. It omits a
// proxy that is not in force and was never used.
func (w *writer) writeProxies() {
	var lines []string
	for _, h := range w.m.Holdings {
		if line := w.describeProxy(h.Holding); line != "" && w.isCountedProxy(h) {
			lines = append(lines, line+w.partRemark(h.Holding))
		}
	}
	if len(lines) > 0 {
		w.writeLabelled(w.localise(lang.Text{"Ủy quyền biểu quyết", "Proxies"}), asSentence(joinSemicolons(lines)))
	}
}

// isCountedProxy reports whether h is a proxy that is in force or was used in a vote.
func (w *writer) isCountedProxy(h *meeting.TimedHolding) bool {
	wasUsed := func(r *meeting.Round) bool {
		return slices.ContainsFunc(r.Holdings, func(used meeting.Holding) bool { return used.ID == h.ID })
	}
	return h.Route == meeting.ByProxy &&
		(w.m.StateOf(h) == meeting.HoldingInForce || slices.ContainsFunc(w.m.Rounds, wasUsed))
}

// unmarkedPrincipals returns the set of members who have no attendance status, but
// whom the list of proxies accounts for.
func (w *writer) unmarkedPrincipals() map[meeting.ID]bool {
	gaveProxy, principals := map[meeting.ID]bool{}, map[meeting.ID]bool{}
	for _, h := range w.m.Holdings {
		gaveProxy[h.Principal.Unit] = gaveProxy[h.Principal.Unit] || w.isCountedProxy(h)
	}
	for _, u := range w.m.Units {
		if u.Status == meeting.Unmarked && gaveProxy[u.ID] {
			principals[u.ID] = true
		}
	}
	return principals
}

// describeProxy says who votes for whom, or returns "" if h names nobody.
func (w *writer) describeProxy(h meeting.Holding) string {
	principal, holder := w.m.PartyName(h.Principal), w.m.PartyName(h.Holder)
	switch {
	case holder == "" && principal == "":
		return ""
	case holder == "":
		return w.localise(lang.Text{"%s đã ủy quyền", "%s gave a proxy"}, principal)
	case principal == "":
		principal = w.localise(lang.Text{"%s đơn vị", "%s member(s)"}, w.formatCount(int(h.People)))
	}
	return w.localise(lang.Text{"%s biểu quyết thay %s", "%s for %s"}, holder, principal)
}

// waysOfVotingSentence says how many members took part in the vote r in person,
// by post and by proxy. The sentence starts with a space.
func (w *writer) waysOfVotingSentence(r *meeting.Round) string {
	var ways []string
	add := func(n int, way lang.Text) {
		if n > 0 {
			ways = append(ways, w.localise(way, w.formatCount(n)))
		}
	}
	if !r.Unknown.Present {
		add(r.Present, lang.Text{"%s trực tiếp", "%s in person"})
	}
	add(r.Written, w.routeFormat(meeting.ByPost))
	add(r.Proxies, w.routeFormat(meeting.ByProxy))
	format := lang.Text{" Tham gia biểu quyết: %s.", " Taking part: %s."}
	if r.Unknown.Present {
		format = lang.Text{" Ngoài số có mặt, tham gia biểu quyết: %s.", " Taking part besides those present: %s."}
	}
	return w.localise(format, strings.Join(ways, ", "))
}

// routeFormat returns the format that says by which route a number of members, or a
// named one, voted.
func (w *writer) routeFormat(route meeting.Route) lang.Text {
	switch {
	case route == meeting.ByProxy:
		return lang.Text{"%s qua ủy quyền", "%s by proxy"}
	case w.American():
		return lang.Text{"%s gửi văn bản", "%s by mail"}
	}
	return lang.Text{"%s gửi văn bản", "%s by post"}
}

// calledName returns the name of a member in the roll call r. It adds the route if
// the member voted by post or proxy.
func (w *writer) calledName(r *meeting.Round, member meeting.ID) string {
	route := r.RouteOf(member)
	if route == "" {
		return w.memberNameByID(member)
	}
	return w.memberNameByID(member) + " (" + strings.TrimSpace(w.localise(w.routeFormat(route), "")) + ")"
}

// castQuorumSentence compares the votes cast in r with the quorum, if that
// counts them. The result starts with a space, or is empty.
func (w *writer) castQuorumSentence(r *meeting.Round) string {
	q, ok := w.m.CastQuorumOf(r, r.Verdict)
	if !ok {
		return ""
	}
	format := lang.Text{" Số phiếu đã biểu quyết: %s; túc số: %s.", " Votes cast: %s; needed for a quorum: %s."}
	if q.AtLeast {
		format = lang.Text{
			" Số phiếu đã biểu quyết: ít nhất %s; túc số: %s.", " Votes cast: at least %s; needed for a quorum: %s.",
		}
	}
	return w.localise(format, w.votesFormat(r)(int(q.Cast)), w.votesFormat(r)(int(q.Needed)))
}

// absentVotersSentences returns what the full record adds to its count of the
// members at the vote r. Each sentence starts with a space.
func (w *writer) absentVotersSentences(r *meeting.Round) string {
	if r.Proxies > 0 || (r.Written > 0 && r.Unknown.Any()) {
		return w.waysOfVotingSentence(r) + w.castQuorumSentence(r)
	}
	return w.castQuorumSentence(r)
}

// representedSentence says how many absent members count towards q. The result
// ends with a space, or is empty.
func (w *writer) representedSentence(q meeting.Quorum) string {
	if q.Represented == 0 {
		return ""
	}
	format := lang.Text{"Tính thêm %s đơn vị vắng mặt đã ủy quyền. ", "Proxies counted for %s absent member(s). "}
	if q.Basis == meeting.WithPost {
		format = lang.Text{
			"Tính thêm %s đơn vị vắng mặt đã ủy quyền hoặc gửi phiếu. ",
			"Votes by post or proxy counted for %s absent member(s). ",
		}
	}
	return w.localise(format, w.formatCount(int(q.Represented)))
}
