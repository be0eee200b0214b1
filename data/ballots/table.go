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

// headings name the columns of the table.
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

// Table writes v for people: the papers, a line a name in ballot order, the result, and whatever does not balance. Columns
// are aligned by display width; there are no colours. The error is w's.
func Table(w io.Writer, v Result, l lang.Lang) error {
	out := new(strings.Builder)
	say := func(text lang.Text, args ...any) { fmt.Fprintln(out, text.In(l, args...)) }
	if title := name.Normalize(v.Title); title != "" {
		fmt.Fprintf(out, "%s\n\n", title)
	}
	say(papers(v.Verdict))

	rows := make([][]string, 1, len(v.Names)+1)
	for _, heading := range headings {
		rows[0] = append(rows[0], heading[l])
	}
	for i, n := range v.Names {
		rows = append(rows, []string{
			strconv.Itoa(i + 1), name.Normalize(n.Name), strconv.Itoa(n.Agree), strconv.Itoa(n.Disagree),
			strconv.Itoa(n.None),
			strconv.Itoa(n.Base), strconv.Itoa(n.Needed), share(n)[l], outcome(v.Verdict, n)[l],
		})
	}
	fmt.Fprintln(out)
	align(out, rows, func(column int) bool { return column == 1 || column == len(headings)-1 })

	fmt.Fprintln(out)
	say(lang.Text{"Được chọn: %s", "Elected: %s"}, list(v.Elected))
	switch left := v.Unfilled(v.Places); {
	case v.Status == tally.Tied:
		say(lang.Text{"Bằng phiếu cho %d chỗ còn lại: %s", "Tied for %d open seat(s): %s"}, left, list(v.Tied))
	case left > 0:
		say(lang.Text{"Còn thiếu: %d", "Seats still open: %d"}, left)
	}
	for _, p := range v.Problems {
		say(lang.Text{"KHÔNG KHỚP: %s", "DOES NOT BALANCE: %s"}, problem(p))
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// papers tells what was in the pile.
func papers(v tally.Verdict) lang.Text {
	said := lang.Text{"Thu về %d", "Ballot papers returned %d"}.With(v.Returned)
	if v.Issued != nil {
		said = lang.Text{"Phát ra %d, thu về %d", "Ballot papers issued %d, returned %d"}.With(*v.Issued, v.Returned)
	}
	said = lang.Text{
		"%s; hợp lệ %d (trong đó phiếu trắng %d), không hợp lệ %d", "%s; valid %d (of which blank %d), invalid %d",
	}.With(said,
		v.Valid, v.Blank, v.Invalid)
	if len(v.InvalidReasons) == 0 {
		return said
	}
	var reasons []lang.Text
	for _, reason := range slices.Sorted(maps.Keys(v.InvalidReasons)) {
		reasons = append(reasons, lang.Same("%s: %d").With(reasonWords(reason), v.InvalidReasons[reason]))
	}
	return lang.Same("%s (%s)").With(said, lang.Join(reasons, ", "))
}

// share is what a name got of the base, in per cent.
func share(n tally.NameResult) lang.Text {
	if n.Percent == "" {
		return lang.Same("–")
	}
	return lang.Text{string(n.Percent), strings.Replace(string(n.Percent), ",", ".", 1)}
}

// outcome says in a word or two how a name fared.
func outcome(v tally.Verdict, n tally.NameResult) lang.Text {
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

func list(names []string) lang.Text {
	if len(names) == 0 {
		return lang.Text{"không có", "none"}
	}
	clean := make([]string, len(names))
	for i, n := range names {
		clean[i] = name.Normalize(n)
	}
	return lang.Same(strings.Join(clean, "; "))
}

// reasonWords gives the calculator's reasons in words; the tellers' stay as they are.
func reasonWords(reason string) lang.Text {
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

// headWords name what the links of the chain count.
var headWords = map[string]lang.Text{
	string(tally.Members):  {"số thành viên", "members"},
	string(tally.Present):  {"số có mặt", "people present"},
	string(tally.Voters):   {"số người bỏ phiếu", "voters"},
	string(tally.Issued):   {"số phiếu phát ra", "ballot papers issued"},
	string(tally.Returned): {"số phiếu thu về", "ballot papers returned"},
}

// problem puts a problem of the verdict in words.
func problem(p string) lang.Text {
	if serial, ok := strings.CutSuffix(strings.TrimPrefix(p, "paper "), " twice"); ok {
		return lang.Text{"phiếu số %s có hơn một lần", "ballot paper no. %s is there more than once"}.With(name.Normalize(serial))
	}
	more, less, _ := strings.Cut(p, ">")
	return lang.Text{"%s nhiều hơn %s", "more %s than %s"}.With(headWords[more], headWords[less])
}

// align writes rows in columns two spaces apart, those that left names to the left and the others to the right.
func align(out *strings.Builder, rows [][]string, left func(column int) bool) {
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
			if left(i) {
				line.WriteString(cell + pad)
			} else {
				line.WriteString(pad + cell)
			}
		}
		fmt.Fprintln(out, strings.TrimRight(line.String(), " "))
	}
}
