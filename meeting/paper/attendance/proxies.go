package attendance

import (
	"cmp"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// This file has the sentences about votes by post or proxy. See
// meeting.Holding.

// proxiesInForceOrCounted returns the proxies (authorisations to vote for a
// member) to list in the minutes. A proxy is listed if it is still valid, or if
// it was counted in the attendance or in a vote.
func (w *Writer) proxiesInForceOrCounted() (proxies []*meeting.TimedHolding) {
	if len(w.M.Holdings) == 0 {
		return nil
	}
	used, rollCall := map[meeting.ID]bool{}, w.RollCallTime()
	for _, r := range w.M.Rounds {
		for _, h := range r.Holdings {
			used[h.ID] = true
		}
	}
	for _, h := range w.M.Holdings {
		counted := used[h.ID] || w.M.ProxyOrPostalVoteState(h) == meeting.HoldingInForce ||
			w.countsTowardsQuorum(h, rollCall)
		if h.Route == meeting.ByProxy && counted {
			proxies = append(proxies, h)
		}
	}
	return proxies
}

// countsTowardsQuorum reports whether the proxy h was part of the quorum at the given time.
func (w *Writer) countsTowardsQuorum(h *meeting.TimedHolding, at time.Time) bool {
	return w.M.QuorumBasis != meeting.InPerson && h.Item == "" && h.Round == "" &&
		w.M.WasProxyOrPostalVoteInForce(h, at)
}

// ProxyGiversWithStatus returns the IDs of the members with the given
// attendance status who gave a proxy. A proxy is ignored unless it is still in
// force, or was counted in a vote or towards the quorum.
func (w *Writer) ProxyGiversWithStatus(status meeting.Status) map[meeting.ID]bool {
	principals := map[meeting.ID]bool{}
	for _, h := range w.proxiesInForceOrCounted() {
		if u := w.M.MemberWhoGaveProxyOrPostalVote(h.Holding); u != nil && u.Status == status {
			principals[u.ID] = true
		}
	}
	return principals
}

// RepresentedLabel labels the absent members who gave a proxy.
var RepresentedLabel = lang.Text{"Vắng mặt, có ủy quyền", "Represented by proxy"}

// WriteProxyList writes a line with the members whose proxies are in force or were counted. The
// holder and any limits follow each name in brackets. Proxies that name nobody are only counted, unless
// the sentence on the quorum has done that.
func (w *Writer) WriteProxyList() {
	var lines []string
	unnamed := 0
	for _, h := range w.proxiesInForceOrCounted() {
		giver, holder := w.M.ProxyGiverOrHolderName(h.Principal), w.M.ProxyGiverOrHolderName(h.Holder)
		remarks := w.DescribeProxyLimits(h.Holding) + w.proxyEndRemark(h)
		if holder != "" {
			giver = cmp.Or(giver, w.FormatMemberCount(int(h.People)))
			remarks = w.Localise(lang.Text{" (ủy quyền cho %s)", " (%s)"}, holder) + remarks
		}
		if giver != "" {
			lines = append(lines, giver+strings.ReplaceAll(remarks, ") (", "; "))
		} else if remarks == "" {
			unnamed += int(h.People)
		}
	}

	if unnamed > 0 && w.M.QuorumBasis == meeting.InPerson {
		lines = append(lines, w.FormatMemberCount(unnamed))
	}
	if len(lines) > 0 {
		label := lang.Text{"Ủy quyền biểu quyết", RepresentedLabel[lang.English]}
		w.WriteLabelled(w.Localise(label), prose.AsSentence(w.JoinNames(lines)))
	}
}

// DescribeProxyLimits returns remarks on a proxy or vote by post h that covers
// only some of a member's votes, one agenda item or one vote. Each is in brackets
// after a space. The result is "" if h has no such limit.
func (w *Writer) DescribeProxyLimits(h meeting.Holding) string {
	text := w.votesGivenToProxyRemark(h)
	if it := w.M.Item(h.Item); it != nil {
		number := w.M.ItemNumberOrQuotedName(it)
		return text + w.Localise(lang.Text{" (chỉ cho mục %s)", " (for item %s only)"}, number)
	}
	if h.Round != "" {
		return text + w.Localise(lang.Text{" (chỉ cho một lần biểu quyết)", " (for one vote only)"})
	}
	return text
}

// proxyEndRemark returns text stating when and why the proxy h ended, in brackets
// after a space. It returns "" unless the member who gave the proxy arrived in
// person or withdrew it, or its holder has left.
func (w *Writer) proxyEndRemark(h *meeting.TimedHolding) string {
	if at := w.M.ProxyGiverArrivalTime(h); !at.IsZero() {
		return w.FormatTextWithTimeIfKnown(prose.TimedText{
			Timed: lang.Text{
				" (ủy quyền chấm dứt lúc %[2]s, khi %[1]s đến dự trực tiếp)",
				" (the proxy ended at %[2]s, when %[1]s arrived)",
			},
			Untimed: lang.Text{" (ủy quyền chấm dứt khi %s đến dự trực tiếp)", " (the proxy ended when %s arrived)"},
		}, at, w.M.ProxyGiverOrHolderName(h.Principal))
	}
	if w.M.ProxyOrPostalVoteState(h) == meeting.HolderAbsent {
		return w.Localise(lang.Text{" (sau đó người được ủy quyền ra về)", " (the holder later left)"})
	}
	if h.Withdrawn.IsZero() {
		return ""
	}
	return w.FormatTextWithTimeIfKnown(prose.TimedText{
		Timed:   lang.Text{" (ủy quyền được rút lúc %s)", " (the proxy was withdrawn at %s)"},
		Untimed: lang.Text{" (sau đó ủy quyền được rút)", " (the proxy was later withdrawn)"},
	}, h.Withdrawn)
}

// DescribeProxyGiversWhoCameLate returns a sentence such as "After the roll call, 2
// members who had given a proxy arrived in person." A member is included only
// if their proxy counted towards the quorum at the roll call. The result starts
// with a space, or is empty if no such member arrived.
func (w *Writer) DescribeProxyGiversWhoCameLate() string {
	arrived, rollCall := map[meeting.Party]bool{}, w.RollCallTime()
	for _, h := range w.proxiesInForceOrCounted() {
		if w.countsTowardsQuorum(h, rollCall) && !w.M.ProxyGiverArrivalTime(h).IsZero() {
			arrived[h.Principal] = true
		}
	}
	if len(arrived) == 0 {
		return ""
	}
	return w.Localise(lang.Text{
		" Sau khi điểm danh, %s đơn vị đã ủy quyền đến dự trực tiếp.",
		" After the roll call, %s member(s) who had given a proxy arrived in person.",
	}, w.FormatCount(len(arrived)))
}

// ByProxyOrByPostFormat returns a format string for an absent member's
// way of voting, such as "%s by proxy" or "%s by post". The %s stands for a
// name or a number of members.
func (w *Writer) ByProxyOrByPostFormat(route meeting.Route) lang.Text {
	switch {
	case route == meeting.ByProxy:
		return lang.Text{"%s qua ủy quyền", "%s by proxy"}
	case w.American():
		return lang.Text{"%s gửi văn bản", "%s by mail"}
	}
	return lang.Text{"%s gửi văn bản", "%s by post"}
}

// NameInRollCall returns called, a member's name, for the list of answers in the vote r.
// It adds "(by post)" or "(by proxy)" if they voted in that way.
func (w *Writer) NameInRollCall(r *meeting.Round, member meeting.ID, called string) string {
	route := r.ProxyOrPostalMethodOf(member)
	if route == "" {
		return called
	}
	return called + " (" + strings.TrimSpace(w.Localise(w.ByProxyOrByPostFormat(route), "")) + ")"
}

// AbsenteesCountedInQuorumSentence returns a sentence such as "Proxies counted
// for 3 absent member(s). ", with a trailing space. It returns "" if no absent
// member counts towards the quorum q.
func (w *Writer) AbsenteesCountedInQuorumSentence(q meeting.Quorum) string {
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
	return w.Localise(format, w.FormatCount(int(q.Represented)))
}
