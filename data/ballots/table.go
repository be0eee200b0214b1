package ballots

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/clipperhouse/displaywidth"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// headings contains the column headings of the result table.
var headings = []lang.Text{
	{"STT", "No."},
	{"Tên", "Name"},
	{"Đồng ý", "In favour"},
	{"Không đồng ý", "Against"},
	{"Không đánh dấu", "No mark"},
	{"Tính trên", "Out of"},
	{"Cần", "Needed"},
	{"Tỷ lệ %", "Share %"},
	{"Kết quả", "Result"},
}

// Table writes v to w as plain text in the language l: a summary of the ballot
// papers, one row per name in ballot order, the winners and any problems. It
// aligns columns by display width and uses no colour. It returns any error from
// w.
func Table(w io.Writer, v Result, l lang.Lang) error {
	out := new(strings.Builder)
	writeLine := func(text lang.Text, args ...any) { fmt.Fprintln(out, text.In(l, args...)) }
	if title := name.Normalize(v.Title); title != "" {
		fmt.Fprintf(out, "%s\n\n", title)
	}
	writeLine(summarizePapers(v.Verdict))

	rows := make([][]string, 1, len(v.Names)+1)
	for _, heading := range headings {
		rows[0] = append(rows[0], heading[l])
	}
	for i, n := range v.Names {
		rows = append(rows, []string{
			strconv.Itoa(i + 1), name.Normalize(n.Name), strconv.Itoa(n.Agree), strconv.Itoa(n.Disagree),
			strconv.Itoa(n.None), strconv.Itoa(n.Base), strconv.Itoa(n.Needed),
			formatShare(n)[l], describeOutcome(v.Verdict, n)[l],
		})
	}
	fmt.Fprintln(out)
	writeAlignedRows(out, rows, func(column int) bool { return column == 1 || column == len(headings)-1 })

	fmt.Fprintln(out)
	writeLine(lang.Text{"Được chọn: %s", "Elected: %s"}, joinNames(v.Elected))
	switch left := v.Unfilled(v.Places); {
	case v.Status == tally.Tied:
		tied := lang.Text{"Bằng phiếu cho %d chỗ còn lại: %s", "Tied for %d open seat(s): %s"}
		writeLine(tied, left, joinNames(v.Tied))
	case left > 0:
		writeLine(lang.Text{"Còn thiếu: %d", "Seats still open: %d"}, left)
	}
	for _, p := range v.Problems {
		writeLine(lang.Text{"KHÔNG KHỚP: %s", "DOES NOT BALANCE: %s"}, describeProblem(p))
	}
	_, err := io.WriteString(w, out.String())
	return err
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

// formatShare returns a candidate's percentage of the vote with each language's
// decimal separator, or a dash if there is no percentage.
func formatShare(n tally.NameResult) lang.Text {
	if n.Percent == "" {
		return lang.Same("–")
	}
	return lang.Text{string(n.Percent), strings.Replace(string(n.Percent), ",", ".", 1)}
}

// describeOutcome returns a short label for the result of n, such as "Elected".
func describeOutcome(v tally.Verdict, n tally.NameResult) lang.Text {
	switch {
	case n.Elected:
		return lang.Text{"Được chọn", "Elected"}
	case slices.Contains(v.Tied, n.Name):
		return lang.Text{"Bằng phiếu", "Tied"}
	case n.Passes:
		return lang.Text{"Đạt, ngoài số lượng", "Enough votes, no seat left"}
	}
	return lang.Text{"Không đạt", "Not elected"}
}

func joinNames(names []string) lang.Text {
	if len(names) == 0 {
		return lang.Text{"không có", "none"}
	}
	clean := make([]string, len(names))
	for i, n := range names {
		clean[i] = name.Normalize(n)
	}
	return lang.Same(strings.Join(clean, "; "))
}

// describeInvalidReason returns the text that explains why a ballot paper is
// invalid. It translates the reason codes of package tally. A reason that the
// tellers wrote themselves is only normalised.
func describeInvalidReason(reason string) lang.Text {
	switch reason {
	case tally.ReasonBoth:
		return lang.Text{"đánh dấu cả hai ô", "both boxes marked"}
	case tally.ReasonOverMarked:
		return lang.Text{"đánh dấu quá số lượng", "too many marks"}
	case tally.ReasonBlank:
		return lang.Text{"phiếu trắng", "blank"}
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
