package ballots

import (
	"slices"
	"strconv"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// ordinarySystem counts ballot papers with a vote for or against each name.
var ordinarySystem = system{weighs: true, prepareRule: configureOrdinaryRuleParsing, start: startOrdinaryCount}

// configureOrdinaryRuleParsing returns a function to call once the rule file f is
// parsed. If the file does not say how many names a ballot paper may vote for
// ("marks"), the function sets that limit to the number of seats.
func configureOrdinaryRuleParsing(f *ruleFile) (finish func() fieldProblem) {
	return func() fieldProblem {
		if !f.has("marks") {
			f.rule.Marks = f.rule.Quota
		}
		return fieldProblem{}
	}
}

// ordinaryCounter adds up ballot papers with a vote for or against each
// candidate.
type ordinaryCounter struct {
	count       *tally.Count
	marks       tally.Marks // buffer for the current paper
	seats       int
	unknownMark lang.Text // the message for a cell that is not a mark
}

func startOrdinaryCount(v vote, h header) (counter, error) {
	count, err := tally.New(v.title, v.rule, v.heads, h.names)
	if err != nil {
		return nil, err
	}
	c := &ordinaryCounter{
		count: count, marks: make(tally.Marks, len(h.names)), seats: v.rule.Quota, unknownMark: unknownMarkText,
	}
	if h.isForm {
		c.unknownMark = formAnswerText
	}
	return c, nil
}

func (c *ordinaryCounter) add(p tally.Paper, cells []string) error {
	for i, cell := range cells {
		c.marks[i] = parseMark(cell)
		if c.marks[i] == invalidMark {
			return &badCell{i, c.unknownMark.With(excerpt(cell))}
		}
	}
	p.Marks = c.marks
	_, err := c.count.Add(p)
	return err
}

func (c *ordinaryCounter) result() (Result, error) {
	return Result{Verdict: c.count.Verdict(), Places: c.seats}, nil
}

// parseMark returns the mark that cell represents, or invalidMark if it is not
// recognised.
func parseMark(cell string) tally.Mark {
	switch len(cell) {
	case 0:
		return tally.None
	case 1:
		return marksByByte[cell[0]]
	}
	if m, ok := marksByWord[name.Fold(cell)]; ok {
		return m
	}
	return invalidMark
}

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
		"Nếu cột này ghi nhận xét, hãy xóa cột. Nếu câu hỏi này chọn theo tên, hãy xóa cột của các câu hỏi khác",
	"%q is not For, Against or Abstain. Correct the answer. If this column holds comments, delete it. " +
		"If this question chooses among names, delete the other questions' columns",
}

// ordinaryReport presents the result of a vote for or against each candidate as
// text or JSON.
type ordinaryReport struct {
	verdict tally.Verdict
	seats   int // 0 if unlimited
}

// ordinaryHeadings contains the column headings of an ordinaryReport.
var ordinaryHeadings = []lang.Text{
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

func (r ordinaryReport) json() any { return r.verdict }

func (r ordinaryReport) write(w *textWriter) {
	var rows [][]string
	for i, n := range r.verdict.Names {
		rows = append(rows, []string{
			strconv.Itoa(i + 1), name.Normalize(n.Name), strconv.Itoa(n.Agree), strconv.Itoa(n.Disagree),
			strconv.Itoa(n.None), strconv.Itoa(n.Base), strconv.Itoa(n.Needed),
			formatDecimal(string(n.Percent))[w.lang], describeOutcome(r.verdict, n)[w.lang],
		})
	}
	w.writeTable(ordinaryHeadings, rows, 1, len(ordinaryHeadings)-1)
	w.writeWinners(r.verdict, r.seats)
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
