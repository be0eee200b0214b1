package ballots

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/clipperhouse/displaywidth"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// Table writes v to w as plain text in the language l: a summary of the ballot
// papers, one row per name in ballot order, the outcome and any problems. It
// aligns columns by display width and uses no colour. It returns any error from
// w.
func Table(w io.Writer, v Result, l lang.Lang) error {
	out := &textWriter{lang: l, rule: v.rule}
	if title := name.Normalize(v.Title); title != "" {
		out.WriteString(title + "\n\n")
	}
	out.writeLine(summarizePapers(v.Verdict))
	if v.Votes != nil {
		out.writeLine(formatWeightedBallotTotals(*v.Votes))
	}
	v.reportOrDefault().write(out)
	for _, p := range v.Problems {
		out.writeLine(lang.Text{"KHÔNG KHỚP: %s", "DOES NOT BALANCE: %s"}, describeProblem(p))
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// textWriter builds the text of a result in one language.
type textWriter struct {
	strings.Builder
	lang lang.Lang
	rule tally.Rule // the rule of the vote
}

// writeLine formats text with args, and writes it as one line.
func (w *textWriter) writeLine(text lang.Text, args ...any) {
	w.WriteString(text.In(w.lang, args...) + "\n")
}

// writeTable writes a table with an empty line before and after it. The columns
// with the given indexes are left-aligned, and the others are right-aligned.
func (w *textWriter) writeTable(headings []lang.Text, rows [][]string, leftAligned ...int) {
	first := slice.Map(headings, func(heading lang.Text) string { return heading[w.lang] })
	w.WriteString("\n")
	writeAlignedRows(&w.Builder, append([][]string{first}, rows...),
		func(column int) bool { return slices.Contains(leftAligned, column) })
	w.WriteString("\n")
}

// summarizePapers returns a line with the numbers of issued, returned, valid
// and invalid ballot papers.
func summarizePapers(v tally.Verdict) lang.Text {
	summary := lang.Text{"Thu về %d", "Ballot papers returned %d"}.With(v.Returned)
	if v.Issued != nil {
		summary = lang.Text{"Phát ra %d, thu về %d", "Ballot papers issued %d, returned %d"}.With(*v.Issued, v.Returned)
	}
	summary = lang.Text{
		"%s; hợp lệ %d (trong đó phiếu trắng %d), không hợp lệ %d", "%s; valid %d (of which blank %d), invalid %d",
	}.With(summary, v.Valid, v.Blank, v.Invalid)
	if len(v.InvalidReasons) == 0 {
		return summary
	}
	var reasons []lang.Text
	for _, reason := range slices.Sorted(maps.Keys(v.InvalidReasons)) {
		reasons = append(reasons, lang.Same("%s: %d").With(describeInvalidReason(reason), v.InvalidReasons[reason]))
	}
	return lang.Same("%s (%s)").With(summary, lang.Join(reasons, ", "))
}

// decimalOrDash returns a number that has a decimal comma, such as a percentage,
// with each language's decimal mark. It returns a dash if number is empty.
func decimalOrDash(number string) lang.Text { return lang.Decimal(cmp.Or(number, "–")) }

// joinNames joins names with semicolons, or returns "none" if there are none.
func joinNames(names []string) lang.Text {
	if len(names) == 0 {
		return lang.Text{"không có", "none"}
	}
	clean := slice.Map(names, name.Normalize)
	return lang.Same(strings.Join(clean, "; "))
}

// describeInvalidReason returns the text that explains why a ballot paper is
// invalid. It translates the reason codes of package tally. A reason that the
// tellers wrote themselves is only normalised.
func describeInvalidReason(reason string) lang.Text {
	switch reason { // the Vietnamese output of a count words these differently from the screens
	case tally.ReasonBoth:
		return lang.Text{"đánh dấu cả hai ô", "both boxes marked"}
	case tally.ReasonOverMarked:
		return lang.Text{"đánh dấu quá số lượng", "too many marks"}
	}
	if description, ok := ballot.LookUpInvalidPaperReason(reason); ok {
		return description.Short
	}
	return lang.Same(name.Normalize(reason))
}

// headCountTexts maps the words in a counting problem, such as
// "returned>issued", to their labels for the user.
var headCountTexts = map[string]lang.Text{
	string(tally.Members):  {"số thành viên", "members"},
	string(tally.Present):  {"số có mặt", "people present"},
	string(tally.Voters):   {"số người bỏ phiếu", "voters"},
	string(tally.Issued):   {"số phiếu phát ra", "ballot papers issued"},
	string(tally.Returned): {"số phiếu thu về", "ballot papers returned"},
}

// describeProblem converts an entry of Verdict.Problems to a message for the
// user.
func describeProblem(p string) lang.Text {
	if serial, ok := strings.CutSuffix(strings.TrimPrefix(p, "paper "), " twice"); ok {
		text := lang.Text{"phiếu số %s có hơn một lần", "ballot paper no. %s is there more than once"}
		return text.With(name.Normalize(serial))
	}
	if text, ok := ballot.DescribeVoteImbalance(p); ok {
		return text
	}
	more, less, _ := strings.Cut(p, ">")
	return lang.Text{"%s nhiều hơn %s", "more %s than %s"}.With(headCountTexts[more], headCountTexts[less])
}

// writeAlignedRows writes rows in columns two spaces apart. A column is
// right-aligned unless isLeftAligned reports true for it.
func writeAlignedRows(out *strings.Builder, rows [][]string, isLeftAligned func(column int) bool) {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], displaywidth.String(cell))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		for i, cell := range row {
			pad := strings.Repeat(" ", widths[i]-displaywidth.String(cell))
			if i > 0 {
				line.WriteString("  ")
			}
			if isLeftAligned(i) {
				line.WriteString(cell + pad)
			} else {
				line.WriteString(pad + cell)
			}
		}
		fmt.Fprintln(out, strings.TrimRight(line.String(), " "))
	}
}
