package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// writeCorrectionsAndRecount writes which ballot papers of the vote r were
// corrected, and the outcome of any second count. The minutes omit the
// corrections. Concise minutes mention the second count only if it still
// differs from the first.
func (w *Writer) writeCorrectionsAndRecount(r *meeting.Round) {
	duringEntry := *r
	if len(r.CountCorrections) > 0 { // writeRemarksOnCount reports the later ones
		duringEntry.Corrected = r.CountCorrections[0].Before.Corrected
	}
	if len(duringEntry.Corrected) > 0 && !w.OmitsCorrections {
		w.writeCorrectionSummary(&duringEntry)
	}
	if w.style() != conciseMinutes || (r.Second != nil && len(r.Differences()) > 0) {
		w.WriteRecount(r)
	}
}

// writeCorrectionSummary lists each corrected ballot paper of r once, with the
// reasons. If the papers are withheld, it writes only how many were corrected.
func (w *Writer) writeCorrectionSummary(r *meeting.Round) {
	published, paperNumber := w.M.PapersToPublish(r), func(c meeting.Correction) int { return c.Paper }
	if published.Withheld {
		w.WriteParagraph(w.localise(lang.Text{
			"Khi nhập phiếu, Tổ kiểm phiếu đã sửa %s phiếu nhập sai.", "The tellers corrected the entry of %s paper(s).",
		}, w.FormatCount(len(prose.GroupBy(r.Corrected, paperNumber)))))
		return
	}

	var papers []string
	for _, changes := range prose.GroupBy(published.Corrected, paperNumber) {
		var reasons []string
		for _, c := range changes {
			reasons = append(reasons, prose.AsClause(c.Reason))
		}
		format := lang.Text{"phiếu số %d (%s)", "paper %d (%s)"}
		papers = append(papers, w.localise(format, changes[0].Paper, strings.Join(reasons, ", ")))
	}
	w.WritePhrase("votes.mended", "số", w.FormatCount(len(papers)), "phiếu", prose.JoinSemicolons(papers))
}

// WriteRecount writes who made the second count of r, whether it matched the
// first, and how each difference was settled.
func (w *Writer) WriteRecount(r *meeting.Round) {
	if r.Second == nil {
		return
	}
	s := w.Phrase("votes.second", "người kiểm", prose.AsClause(r.Second.Teller))
	published, unsettled := w.M.PapersToPublish(r), len(r.Differences())
	switch n := len(r.Agreed) + unsettled; {
	case !r.Second.Ended:
		w.WriteParagraphf("%s %s", s, w.Phrase("votes.second-open"))
	case n == 0:
		w.WriteParagraphf("%s %s", s, w.Phrase("votes.second-alike", "số", w.FormatCount(len(r.Papers))))
	case unsettled > 0:
		w.WriteParagraphf("%s %s", s,
			w.Phrase("votes.second-left", "số", w.FormatCount(n), "số còn lại", w.FormatCount(unsettled)))
	case w.OmitsCorrections, published.Withheld:
		w.WriteParagraphf("%s %s.", s, prose.AsClause(w.Phrase("votes.second-agreed", "số", w.FormatCount(n))))
		return
	default:
		w.WriteParagraphf("%s %s", s, w.Phrase("votes.second-agreed", "số", w.FormatCount(n)))
	}
	var lines []string
	for _, a := range published.Agreed {
		agreement := w.DescribeRecountAgreement(a, w.terms.CandidateNames(r), r.Choices())
		agreement = prose.JoinClauses(agreement, w.describeRecountDisagreement(r, a))
		lines = append(lines, w.localise(paperChangeFormat, a.Paper, agreement, prose.AsClause(a.Reason)))
	}
	w.WriteList(lines)
}

// paperChangeFormat formats the number of a ballot paper, a change to it, and
// the reason.
var paperChangeFormat = lang.Text{"Phiếu số %d: %s (lý do: %s)", "Paper %d: %s (reason: %s)"}

// DescribeRecountAgreement describes a ballot paper that two counts read
// differently. It gives both readings and the one that the tellers agreed on.
func (w *Writer) DescribeRecountAgreement(
	a meeting.Agreement, names []string, choices []ballot.Choice,
) string {
	switch {
	case a.First == nil || a.Second == nil:
		only := w.localise(lang.Text{"chỉ có ở lần thứ nhất", "only in the first count"})
		if a.First == nil {
			only = w.localise(lang.Text{"chỉ có ở lần thứ hai", "only in the second count"})
		}
		if a.Final == nil {
			return w.localise(lang.Text{
				"%s; thống nhất là không có phiếu này", "%s; agreed that there is no such paper",
			}, only)
		}
		return w.localise(lang.Text{"%s; thống nhất là có phiếu này, %s", "%s; agreed that there is such a paper, %s"},
			only, w.describePaperMarks(*a.Final, names, choices))
	case a.Final == nil: // impossible: both counts have this ballot paper
		return ""
	}

	var parts []string
	for i, n := range names {
		x, y, z := a.First.Marks[i], a.Second.Marks[i], a.Final.Marks[i]
		if x != y || y != z {
			format := lang.Text{
				"%s: lần thứ nhất %s, lần thứ hai %s, thống nhất là %s",
				"%s: first count “%s”, second count “%s”, agreed “%s”",
			}
			parts = append(parts,
				w.localise(format, n, markName(choices, x), markName(choices, y), markName(choices, z)))
		}
	}

	if x, y, z := a.First.Spoiled, a.Second.Spoiled, a.Final.Spoiled; x != y || y != z {
		format := lang.Text{
			"lần thứ nhất %s, lần thứ hai %s, thống nhất là %s",
			"%s at the first count, %s at the second, finally %s",
		}
		parts = append(parts,
			w.localise(format, w.describePaperRejection(x), w.describePaperRejection(y), w.describePaperRejection(z)))
	}
	return prose.JoinSemicolons(parts)
}

// markName returns the name of the mark m among the given choices.
func markName(choices []ballot.Choice, m tally.Mark) lang.Text {
	return ballot.FindChoice(choices, m).Name
}

// describePaperRejection returns text stating that the tellers rejected a
// ballot paper for the given reason, or accepted it if reason is empty.
func (w *Writer) describePaperRejection(reason string) string {
	reason = prose.AsClause(reason)
	if reason != "" {
		return w.localise(lang.Text{"không hợp lệ (%s)", "rejected (%s)"}, reason)
	}
	return w.localise(lang.Text{"không loại", "accepted"})
}

// describePaperMarks lists the candidates on one ballot paper, grouped by how
// the voter marked them.
func (w *Writer) describePaperMarks(a meeting.Reading, names []string, choices []ballot.Choice) string {
	var parts []string
	for _, choice := range choices {
		var marked []string
		for i, n := range names {
			if a.Marks[i] == choice.Mark {
				marked = append(marked, n)
			}
		}
		if len(marked) > 0 {
			parts = append(parts, w.localise(choice.Name)+": "+strings.Join(marked, ", "))
		}
	}
	if a.Spoiled != "" {
		parts = append(parts, w.describePaperRejection(a.Spoiled))
	}
	return prose.JoinSemicolons(parts)
}

// DescribePaperCorrection describes the changes that the correction c made to a
// ballot paper.
func (w *Writer) DescribePaperCorrection(
	c meeting.Correction, names []string, choices []ballot.Choice,
) string {
	var parts []string
	for i, n := range names {
		if x, y := c.Before.Marks[i], c.After.Marks[i]; x != y {
			format := lang.Text{"%s: trước ghi %s, sửa thành %s", "%s: from “%s” to “%s”"}
			parts = append(parts, w.localise(format, n, markName(choices, x), markName(choices, y)))
		}
	}
	if x, y := c.Before.Spoiled, c.After.Spoiled; x != y {
		format := lang.Text{"trước ghi %s, sửa thành %s", "from %s to %s"}
		parts = append(parts, w.localise(format, w.describePaperRejection(x), w.describePaperRejection(y)))
	}
	return prose.JoinSemicolons(parts)
}
