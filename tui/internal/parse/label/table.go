package label

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// NoColumn is the index of a column that a table does not have.
const NoColumn = -1

// An ActionTable is a table whose rows are to become actions.
type ActionTable struct {
	Rows             [][]string // including any header; all have the same length
	HasHeader        bool
	Task, Owner, Due int // the indexes of those columns; Owner and Due may be NoColumn
}

// The phrases in the headings of columns, as name.Fold returns them, clearest first.
var (
	dueHeadings   = strings.Split("due,deadline,when,hạn,target,timescale,date,hoàn thành,thời gian", ",")
	ownerHeadings = strings.Split("owner,who,whom,responsible,responsibility,assigned,assignee,lead,action by,"+
		"chủ trì,phụ trách,người thực hiện,đơn vị thực hiện,người làm", ",")
	taskHeadings = strings.Split("task,action,job,what,description,nhiệm vụ,việc,nội dung", ",")

	// historyHeadings resemble those above, but give the origin or progress of an action.
	historyHeadings = strings.Split("date raised,when raised,who raised,date added,date assigned,assigned by,"+
		"meeting date,date of meeting,start date,date completed,thời gian giao,bắt đầu,mức độ,tỷ lệ", ",")
)

// The labels in the line that a row becomes.
var (
	actionLabel = lang.Text{"Phân công: ", "Action: "}
	ownerLabel  = lang.Text{"thực hiện: ", "owner: "}
	dueLabel    = lang.Text{"thời hạn: ", "due: "}
)

// ReadActionTable reads the lines of one table, and proposes its columns from their
// headings. If none is headed as the task, it proposes the one with most text. ok is false
// unless lines are a table with cells.
func ReadActionTable(lines []string) (t ActionTable, ok bool) {
	blocks := markup.Parse(lines)
	if len(blocks) != 1 || blocks[0].Table == nil {
		return t, false
	}

	table := blocks[0].Table
	cells := table.Cells()
	t = ActionTable{Rows: table.Rows, HasHeader: table.Header != nil, Task: NoColumn, Owner: NoColumn, Due: NoColumn}
	if t.HasHeader {
		t.Rows = slices.Insert(t.Rows, 0, table.Header)
	}

	// A merged cell may be the owner or the due date of several actions.
	titles := table.HeaderRows()
	for y, row := range cells[titles:] {
		for _, c := range row {
			t.Rows[titles+y][c.Column] = c.Text
		}
	}

	t.Due = t.columnHeaded(dueHeadings)
	t.Owner = t.columnHeaded(ownerHeadings)
	t.Task = t.columnHeaded(taskHeadings)
	// One such word proves little: "Fix lead flashing" is a task.
	headed := slices.DeleteFunc([]int{t.Task, t.Owner, t.Due}, func(column int) bool { return column == NoColumn })
	t.HasHeader = t.HasHeader || len(headed) > 1 || slices.ContainsFunc(t.Rows[0], isWholeHeading)
	if !t.HasHeader {
		t.Task, t.Owner, t.Due = NoColumn, NoColumn, NoColumn
	}
	if t.Task == NoColumn {
		t.Task = t.longestColumn()
	}
	return t, true
}

// isWholeHeading reports whether cell is the heading of an owner or a due date, and nothing else.
func isWholeHeading(cell string) bool {
	return slices.Contains(ownerHeadings, name.Fold(cell)) || slices.Contains(dueHeadings, name.Fold(cell))
}

// isSpare reports whether the column is none of the task, the owner and the due date.
func (t ActionTable) isSpare(column int) bool {
	return column != t.Task && column != t.Owner && column != t.Due
}

// columnHeaded returns the spare column whose short heading has one of phrases, or NoColumn.
func (t ActionTable) columnHeaded(phrases []string) int {
	const mostWords = 5
	for _, phrase := range phrases {
		for i, heading := range t.Rows[0] {
			words := strings.FieldsFunc(name.Fold(heading), func(r rune) bool { return !unicode.IsLetter(r) })
			fits := name.HasPhrase(name.Letters, heading, phrase) &&
				!name.HasPhrase(name.Letters, heading, historyHeadings...)
			if fits && len(words) <= mostWords && t.isSpare(i) && !t.isSerial(i) {
				return i
			}
		}
	}
	return NoColumn
}

// isSerial reports whether the column is the first of several, and numbers the rows.
func (t ActionTable) isSerial(column int) bool {
	last := t.Rows[len(t.Rows)-1]
	return column == 0 && len(last) > 1 && serialMarker(last[0]) != ""
}

// serialMarker returns the list marker, with its space, for a cell that holds only the
// number of its row. It returns "" for any other cell.
func serialMarker(cell string) string {
	number := strings.TrimSuffix(cell, ".")
	if _, err := strconv.Atoi(number); err != nil || !IsListItem(number+". …") {
		return ""
	}
	return number + ". "
}

// longestColumn returns the spare column with most text, or 0 if none is spare.
func (t ActionTable) longestColumn() int {
	lengths := make([]int, len(t.Rows[0]))
	for _, row := range t.Rows {
		for i, cell := range row {
			if t.isSpare(i) {
				lengths[i] += len(cell)
			}
		}
	}
	return slices.Index(lengths, slices.Max(lengths))
}

// Lines returns a line in the language l for each row that is not empty, such as
// "Action: Fill the bins (owner: Ann; due: 30 Nov)". Other cells follow the task, each with
// its heading. A row without a task gets no label, and a finished row gets a ticked box.
func (t ActionTable) Lines(l lang.Lang) (lines []string) {
	for i, row := range t.Rows {
		if isHeader := i == 0 && t.HasHeader; !isHeader && slices.ContainsFunc(row, isFilled) {
			lines = append(lines, t.line(l, row))
		}
	}
	return lines
}

// The words of a table that mark an action as done, as name.Fold returns them.
var (
	doneCells = strings.Split("done,complete,completed,closed,finished,xong,đã xong,hoàn thành,đã hoàn thành,"+
		"hoàn tất,đã hoàn tất,đã thực hiện,đã làm", ",")
	tickCells      = strings.Split("yes,y,x,[x],✓,✔,✅,☑,☒,100%,có,rồi", ",")
	statusHeadings = strings.Split("status,state,progress,update,trạng thái,tình trạng,tình hình,tiến độ", ",")
	goalHeadings   = strings.Split("target,goal,expected,mục tiêu,yêu cầu,dự kiến,cần đạt", ",")
)

// isDone reports whether a cell of row says only that its action is done. A tick
// counts only under a heading such as "Done" or "Status".
func (t ActionTable) isDone(row []string) bool {
	for i, cell := range row {
		heading := ""
		if t.HasHeader {
			heading = t.Rows[0][i]
		}
		cell = name.Fold(cell)
		isTick := slices.Contains(tickCells, cell) &&
			(name.HasPhrase(name.Letters, heading, doneCells...) ||
				(name.HasPhrase(name.Letters, heading, statusHeadings...) && cell != "x"))
		words := strings.Trim(strings.TrimPrefix(cell, "status:"), " .!✓✔✅")
		isStatus := i != t.Task && !name.HasPhrase(name.Letters, heading, goalHeadings...)
		if isStatus && (isTick || slices.Contains(doneCells, words)) {
			return true
		}
	}
	return false
}

func isFilled(cell string) bool { return strings.Trim(cell, "-–— ") != "" }

func (t ActionTable) line(l lang.Lang, row []string) string {
	var marker string
	var parts, details []string
	if isFilled(row[t.Task]) {
		parts = []string{actionLabel.In(l) + row[t.Task]}
	}
	for i, cell := range row {
		switch {
		case !t.isSpare(i) || !isFilled(cell):
		case t.isSerial(i) && serialMarker(cell) != "":
			marker = serialMarker(cell)
		case t.HasHeader && t.Rows[0][i] != "":
			parts = append(parts, strings.TrimSuffix(t.Rows[0][i], ":")+": "+cell)
		default:
			parts = append(parts, cell)
		}
	}

	if t.Owner != NoColumn && isFilled(row[t.Owner]) {
		details = append(details, ownerLabel.In(l)+row[t.Owner])
	}
	if t.Due != NoColumn && isFilled(row[t.Due]) {
		details = append(details, dueLabel.In(l)+row[t.Due])
	}

	if isFilled(row[t.Task]) && t.isDone(row) {
		marker += "[x] "
	}
	line := marker + strings.Join(parts, " – ")
	if details != nil {
		line += " (" + strings.Join(details, "; ") + ")"
	}
	return name.Normalize(line)
}

// labelledDetails returns the owner and due date that words give with their labels, in
// brackets, as [ActionTable.Lines] writes them. Either may be empty.
func labelledDetails(words string) (owner, due string) {
	for l := range ownerLabel {
		if _, rest, found := strings.Cut(words, "("+ownerLabel[l]); found {
			owner, due, _ = strings.Cut(untilClosingBracket(rest), "; "+dueLabel[l])
		} else if _, rest, found := strings.Cut(words, "("+dueLabel[l]); found {
			due = untilClosingBracket(rest)
		}
	}
	return strings.TrimSpace(owner), strings.TrimSpace(due)
}

// CutDetails splits a line before the final brackets that give an owner or a due date with
// its label. details is empty if there are none.
func CutDetails(line string) (task, details string) {
	for _, label := range slices.Concat(ownerLabel[:], dueLabel[:]) {
		task, rest, _ := strings.Cut(line, " ("+label)
		if rest == untilClosingBracket(rest)+")" {
			return task, line[len(task):]
		}
	}
	return line, ""
}

// untilClosingBracket returns s up to the first bracket that it closes without having opened
// it, or "" if there is none.
func untilClosingBracket(s string) string {
	depth := 0
	for i, r := range s {
		switch {
		case r == '(':
			depth++
		case r == ')' && depth == 0:
			return s[:i]
		case r == ')':
			depth--
		}
	}
	return ""
}
