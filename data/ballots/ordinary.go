package ballots

import (
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// ordinarySystem counts ballot papers with a vote for or against each name.
var ordinarySystem = system{weighs: true, prepareRule: newDefaultMaxChoicesSetter, start: startOrdinaryCount}

// newDefaultMaxChoicesSetter returns a function to call after the rule file f
// has been parsed. The function supplies a default for the "marks" setting,
// which limits how many candidates one voter may choose. The default is the
// number of seats.
func newDefaultMaxChoicesSetter(f *ruleFile) (finish func() fieldProblem) {
	return func() fieldProblem {
		if !f.has("marks") {
			f.rule.Marks = f.rule.Quota
		}
		return fieldProblem{}
	}
}

// forAgainstCounter adds up ballot papers with a vote for or against each
// candidate.
type forAgainstCounter struct {
	markReader
	count *tally.Count
	seats int
}

func startOrdinaryCount(v vote, h header) (counter, error) {
	count, err := tally.New(v.title, v.rule, v.heads, h.names)
	if err != nil {
		return nil, err
	}
	problem := unknownMarkText
	if h.isForm {
		problem = formAnswerText
	}
	reader := markReader{
		parseCell:       parseMark,
		describeBadCell: func(cell string) lang.Text { return problem.With(cell) },
		countPaper:      count.Add,
	}
	return &forAgainstCounter{reader, count, v.rule.Quota}, nil
}

func (c *forAgainstCounter) result() (Result, error) {
	return Result{Verdict: withOnlyCandidatesElected(c.count.Verdict(), c.seats), Seats: c.seats}, nil
}

// parseMark returns the vote for or against that cell represents. It reports
// false if the cell is not recognised.
func parseMark(cell string) (m tally.Mark, ok bool) {
	switch len(cell) {
	case 0:
		return tally.None, true
	case 1:
		m = marksByByte[cell[0]]
		return m, m != invalidMark
	}
	m, ok = marksByWord[name.Fold(cell)]
	return m, ok
}

// invalidMark is the entry of marksByByte for a character that is not a mark.
const invalidMark = tally.BothBoxes + 1

// marksByByte maps each one-character cell to its mark. A lookup table is used
// because votes are unpredictable, and mispredicted branches would take much of
// the time of a count.
var marksByByte = func() (marks [256]tally.Mark) {
	for b := range marks {
		marks[b] = invalidMark
	}
	marks['1'], marks['x'], marks['X'], marks['+'] = tally.Agree, tally.Agree, tally.Agree, tally.Agree
	marks['0'], marks['-'] = tally.Disagree, tally.Disagree
	marks['*'] = tally.BothBoxes
	return marks
}()

// marksByWord maps the answers in online forms, such as "yes", to ballot marks.
// Its keys are case-folded.
var marksByWord = map[string]tally.Mark{
	"yes": tally.Agree, "có": tally.Agree, "đồng ý": tally.Agree,
	"no": tally.Disagree, "không": tally.Disagree, "không đồng ý": tally.Disagree,
	"for": tally.Agree, "in favour": tally.Agree, "in favor": tally.Agree, "tán thành": tally.Agree,
	"against": tally.Disagree, "không tán thành": tally.Disagree,
	"abstain": tally.None, "abstention": tally.None, "không có ý kiến": tally.None, "không ý kiến": tally.None,
	"no opinion": tally.None, "phiếu trắng": tally.None,
	// An empty check box is no vote against.
	"true": tally.Agree, "false": tally.None,
	"☑": tally.Agree, "☑\ufe0f": tally.Agree, "☒": tally.Agree, "☐": tally.None,
	"✓": tally.Agree, "✔": tally.Agree, "✔\ufe0f": tally.Agree, "✅": tally.Agree, "√": tally.Agree,
}

var unknownMarkText = lang.Text{
	"%q không phải là cách đánh dấu hợp lệ. " +
		"Hãy ghi 1, x, + hoặc “có” nếu đồng ý; 0, - hoặc “không” nếu không đồng ý; " +
		"* nếu đánh dấu cả hai; để trống nếu không đánh dấu",
	"%q is not a valid mark. Use 1, x, + or yes for in favour; 0, - or no for against; * for both; " +
		"or leave the cell empty",
}

var formAnswerText = lang.Text{
	"%q không phải là đồng ý, không đồng ý hay không có ý kiến. Hãy sửa câu trả lời. " +
		"Nếu tệp có nhận xét hoặc nhiều câu hỏi, hãy chọn các cột cần đếm bằng --columns",
	"%q is not For, Against or Abstain. Correct the answer. " +
		"If the file has comments or several questions, choose the columns to count with --columns",
}

// ordinaryReport presents the result of a vote for or against each candidate as
// text or JSON.
type ordinaryReport struct {
	verdict tally.Verdict
	seats   int // 0 if unlimited
}

func (r ordinaryReport) toJSONValue() any { return r.verdict }

func (r ordinaryReport) write(w *textWriter) {
	headings := []lang.Text{{"Đồng ý", "In favour"}, {"Không đồng ý", "Against"}, {"Không đánh dấu", "No mark"}}
	w.writeCandidateTable(r.verdict, headings, func(n tally.NameResult) []int {
		return []int{n.Agree, n.Disagree, n.None}
	})
	w.writeWinners(r.verdict, r.seats)
}

// writeCandidateTable writes a row for each candidate in v, with their votes, the
// votes needed and their outcome. votesOf returns one number for each of
// voteHeadings.
func (w *textWriter) writeCandidateTable(
	v tally.Verdict, voteHeadings []lang.Text, votesOf func(tally.NameResult) []int,
) {
	headings := slices.Concat([]lang.Text{{"STT", "No."}, {"Tên", "Name"}}, voteHeadings,
		[]lang.Text{{"Tính trên", "Out of"}, {"Cần", "Needed"}, {"Tỷ lệ %", "Share %"}, {"Kết quả", "Result"}})
	var rows [][]string
	for i, n := range v.Names {
		row := []string{strconv.Itoa(i + 1), name.Normalize(n.Name)}
		for _, number := range append(votesOf(n), n.Base, n.Needed) {
			row = append(row, strconv.Itoa(number))
		}
		share := decimalOrDash(string(n.ShareUnder(w.rule)))
		rows = append(rows, append(row, share[w.lang], describeOutcome(v, n)[w.lang]))
	}
	w.writeTable(headings, rows, 1, len(headings)-1)
}

// writeWinners writes who is elected, and any tie or unfilled seats.
func (w *textWriter) writeWinners(v tally.Verdict, seats int) {
	w.writeLine(lang.Text{"Được chọn: %s", "Elected: %s"}, joinNames(v.Elected))
	switch left := v.Unfilled(seats); {
	case v.Status == tally.Tied:
		w.writeLine(tiedText, left, joinNames(v.Tied))
	case left > 0:
		w.writeLine(lang.Text{"Còn thiếu: %d", "Seats still open: %d"}, left)
	}
}

var tiedText = lang.Text{"Bằng phiếu cho %d chỗ còn lại: %s", "Tied for %d open seat(s): %s"}

// describeOutcome returns a short label for the result of n, such as "Elected".
func describeOutcome(v tally.Verdict, n tally.NameResult) lang.Text {
	switch option := classifyOption(n.Name); {
	case option == rejectionOption && n.Agree >= n.Needed && v.Open > 0:
		return lang.Text{"Thắng, chỉ tiêu để trống", "Wins, seat unfilled"}
	case option == rejectionOption, option == abstentionOption:
		return lang.Text{"Không phải ứng viên", "Not a candidate"}
	case n.Elected:
		return lang.Text{"Được chọn", "Elected"}
	case slices.Contains(v.Tied, n.Name):
		return lang.Text{"Bằng phiếu", "Tied"}
	case n.Passes:
		return lang.Text{"Đạt, ngoài số lượng", "Enough votes, no seat left"}
	}
	return lang.Text{"Không đạt", "Not elected"}
}
