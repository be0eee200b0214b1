package importer

import (
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"

	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// preview shows the sheet as it stands in the file, with what is proposed for each column above it, and pale what is not taken. Whoever
// looks at it changes the proposal, before anything is taken.
type preview struct {
	file
	plan roster.Plan
	said map[int]text.RosterRow // of each line, by its number
	take request.Request        // nil where there is nothing to take
	why  string                 // then
	sure bool                   // it has been asked whether what is left out may be

	lines       []roster.Line
	wide        []int // what each of the plan's columns would take
	row, column int   // of lines, and of the plan's columns
}

// newPreview asks whether a plan for a file is to be taken. The cursor is on what is open first.
func newPreview(c *ui.Context, read file, p roster.Plan) *preview {
	v := &preview{file: read, plan: p, said: map[int]text.RosterRow{}, lines: p.Roster.Lines()}
	if c.VisibleToRoom {
		v.lines = withoutPhones(p.Roster)
	}
	for _, row := range text.RosterRows(c, p, c.VisibleToRoom) {
		v.said[row.Line] = row
	}
	switch {
	case len(p.Entries)+len(p.Roster.Left) == 0:
		v.why = c.T(text.RosterNoUnit)
	case p.HasChanges():
		v.take = ui.Reply{MeetingID: c.MeetingID, Do: read.take}
	case p.Count(roster.Refused) == len(p.Entries):
		v.why = c.T(text.RosterEmpty)
	default:
		v.why = c.T(text.RosterNothing)
	}
	for _, column := range p.Roster.Columns {
		w := lipgloss.Width(v.role(c.Frame, column))
		for _, l := range v.lines {
			if l.Number >= p.Roster.Header {
				w = max(w, lipgloss.Width(cell(l, column)))
			}
		}
		v.wide = append(v.wide, w)
	}
	first := max(0, slices.IndexFunc(v.lines, func(l roster.Line) bool { return l.Number > p.Roster.Header }))
	if v.row, v.column = first-1, v.open(0); v.column < 0 {
		v.column = max(0, v.members())
		v.next()
	}
	v.row = max(first, v.row)
	return v
}

// withoutPhones are the lines as the hall may read them, also where a column is not known to be that of telephones.
func withoutPhones(r roster.Roster) []roster.Line {
	lines := slices.Clone(r.Lines())
	phones := slices.IndexFunc(r.Columns, func(c roster.Column) bool { return c.Field == roster.Phone })
	for i, l := range lines {
		lines[i].Cells = slices.Clone(l.Cells)
		for at, cell := range l.Cells {
			if roster.IsTelephone(cell) || phones >= 0 && r.Columns[phones].At == at && l.Number > r.Header && cell != "" {
				lines[i].Cells[at] = "…"
			}
		}
	}
	return lines
}

// members is the column that names them, -1 where none does.
func (v *preview) members() int {
	return slices.IndexFunc(v.plan.Roster.Columns, func(c roster.Column) bool { return c.Field == roster.Unit })
}

func cell(l roster.Line, c roster.Column) string {
	if c.At < len(l.Cells) {
		return l.Cells[c.At]
	}
	return ""
}

// Update moves, changes the proposal, takes it, or reads anew.
func (v *preview) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return false, nil
	}
	k := key.String()
	v.turned = lang.Text{}
	if k != "enter" && k != "ctrl+s" {
		v.sure = false
	}
	switch k {
	case "esc":
		return true, nil
	case "enter", "ctrl+s":
		if v.take != nil && !v.sure && v.plan.Left() != nil {
			v.sure = true
			return false, nil
		}
		return v.take != nil, v.take
	case "ctrl+e":
		return true, v.read(f, v.nextEncoding(), v.sheet)
	case "tab":
		if len(v.plan.Roster.Sheets) > 1 {
			return true, v.read(f, v.encoding, nextSheet(v.plan.Roster))
		}
	case "f1":
		return false, ui.OpenDialog{Dialog: dialog.NewReader(v.title(f), v.head)}
	case "n":
		v.next()
	case "space", "+", "-", "h":
		if v.row < len(v.lines) {
			read, err := v.decided(k)
			if err != nil {
				return false, request.Error{Err: err}
			}
			return false, v.anew(read)
		}
	default:
		if is := strings.Index(meant, k); len(k) == 1 && is >= 0 {
			return false, v.means(roster.Meanings[is].Meaning)
		}
		v.move(k)
	}
	return false, nil
}

// title names the file.
func (v *preview) title(f widget.Frame) string { return f.T(text.RosterTitle, v.name()) }

// head is what is said of the list as a whole.
func (v *preview) head(f widget.Frame) (lines []string) {
	for _, h := range append(text.RosterHeader(f, v.plan, math.MaxInt), text.RosterDoubts(f, v.plan, math.MaxInt)...) {
		lines = append(lines, widget.Wrap(h, f.W)...)
	}
	return lines
}

func (v *preview) move(key string) {
	const page = 10
	by := map[string]int{
		"up": -1, "down": 1, "pgup": -page, "pgdown": page, "home": -len(v.lines), "end": len(v.lines),
	}[key]
	v.row = max(0, min(v.row+by, len(v.lines)-1))
	v.column = max(0, min(v.column+map[string]int{"left": -1, "right": 1}[key], len(v.plan.Roster.Columns)-1))
}

// open is the first column from there on that is still to be said, -1 where there is none.
func (v *preview) open(from int) int {
	columns := v.plan.Roster.Columns
	if at := slices.IndexFunc(columns[min(from, len(columns)):], v.plan.Leaves); at >= 0 {
		return from + at
	}
	return -1
}

// next goes to what is open: a column, then a row with a problem or in doubt, and after the last the first again.
func (v *preview) next() {
	if at := v.open(v.column + 1); at >= 0 {
		v.column = at
		return
	}
	for step := range v.lines {
		at := (v.row + 1 + step) % len(v.lines)
		if at <= v.row && v.open(0) >= 0 {
			v.column = v.open(0)
		}
		if said := v.said[v.lines[at].Number]; said.HasProblem || said.Doubtful {
			v.row = at
			return
		}
	}
}

// meant are the keys of roster.Meanings, in their order.
const meant = "1234567890d"

// means says what the column under the cursor is. One without a heading cannot be remembered.
func (v *preview) means(is roster.Meaning) request.Request {
	if v.column >= len(v.plan.Roster.Columns) || v.plan.Roster.Columns[v.column].Title == "" {
		return nil
	}
	read, err := v.named(v.plan.Roster.Columns[v.column].Title, is)
	if err != nil {
		return request.Error{Err: err}
	}
	return v.anew(read)
}

// decided is the list with the row under the cursor taken or left out, or with the headings there.
// It returns an error if the list would then be too large to import.
func (v *preview) decided(key string) (file, error) {
	read, line := v.file, v.lines[v.row].Number
	if key == "h" {
		headed, err := read.roster.Headed(line)
		if errors.Is(err, roster.ErrManyCells) {
			return read, err
		}
		if len(headed.Columns) > 1 { // else it names none
			read.roster = headed
		}
	} else { // what was proposed anyway is said now; without any member left it can be taken back still
		read.roster, _ = read.roster.Deciding(line, key == "+" || key == "space" && !v.taken(line))
	}
	return read, nil
}

// anew shows the list as it is read now. The cursor stays, or goes to the next column that is to be said.
func (v *preview) anew(read file) request.Request {
	return ui.Reply{MeetingID: v.meeting, Dialog: v, Do: func(c *ui.Context) request.Request {
		now := newPreview(c, read, read.plan(c))
		if v.lines[v.row].Number > now.plan.Roster.Header {
			now.row = v.row
		}
		if now.open(0) < 0 {
			now.column = v.column
		}
		*v = *now
		return nil
	}}
}

// taken reports whether a line is proposed as a member's.
func (v *preview) taken(line int) bool {
	said, ok := v.said[line]
	return ok && !said.Skipped && line > v.plan.Roster.Header
}

// role is what is proposed for a column.
func (v *preview) role(f widget.Frame, c roster.Column) string {
	if v.plan.Leaves(c) {
		return "?"
	}
	return f.T(c.Role())
}

// shown are the columns in sight, with their widths: the members', that of the cursor, and as many before it as there is room for. Of
// a name in several columns the first stays where there is no room for all.
func (v *preview) shown(room int) (columns, widths []int) {
	const least, most = 3, 22
	unit := v.members()
	for try := range 2 * len(v.wide) {
		from, whole := try%len(v.wide), try < len(v.wide)
		columns, widths = nil, nil
		for i, left := 0, room; i < len(v.wide); i++ {
			if i < from && i != unit && (!whole || v.plan.Roster.Columns[i].Field != roster.Unit) {
				continue
			}
			w := min(max(v.wide[i], least), most)
			if left -= w + len(gap); left < 0 {
				break
			}
			columns, widths = append(columns, i), append(widths, w)
		}
		if slices.Contains(columns, v.column) || len(columns) == 0 {
			return columns, widths
		}
	}
	return columns, widths
}

const (
	gap    = "  "
	margin = 5 + len(gap) // before the first column, where the number of the line stands
)

// View draws the sheet with the roles above it, and what is said of the row under the cursor.
func (v *preview) View(f widget.Frame) (string, *tea.Cursor) {
	const number = 5
	f = f.WithSize(f.W-2, f.H)
	in := f.WithSize(f.W-4, f.H-2)
	columns, widths := v.shown(in.W - number - len(gap))
	draw := func(line string, cell func(roster.Column) string, style func(int) theme.Style) string {
		out := in.Theme.Dim.Render(widget.FitRight(line, number))
		for i, w := range widths {
			out += gap + style(columns[i]).Render(widget.Fit(cell(v.plan.Roster.Columns[columns[i]]), w))
		}
		return out
	}
	const names = 3
	lines, foot := []string{}, v.foot(in)
	for _, head := range text.RosterHeader(in, v.plan, names) {
		if len(lines)+len(foot)+3 < in.H { // the roles, a row and a rule come first
			lines = append(lines, in.Theme.Dim.Render(widget.Truncate(head, in.W)))
		}
	}
	lines = append(lines, draw("", func(c roster.Column) string { return v.role(in, c) }, func(i int) theme.Style {
		switch {
		case i == v.column:
			return in.Theme.Selected
		case v.plan.Leaves(v.plan.Roster.Columns[i]):
			return in.Theme.Warn
		}
		return in.Theme.Key
	}))
	room := max(1, in.H-len(lines)-len(foot)-1)
	from := max(0, min(v.row-room/2, len(v.lines)-room))
	for i := from; i < min(from+room, len(v.lines)); i++ {
		l := v.lines[i]
		lines = append(lines, draw(strconv.Itoa(l.Number), func(c roster.Column) string { return cell(l, c) },
			func(at int) theme.Style { return v.style(in, i, v.plan.Roster.Columns[at]) }))
	}
	where := ""
	if len(v.lines) > room {
		where = strconv.Itoa(v.row+1) + "/" + strconv.Itoa(len(v.lines))
	}
	lines = append(append(lines, widget.DividerRight(in, where)), foot...)
	return widget.Box(f.WithSize(f.W, len(lines)+2), v.title(f), lines), nil
}

// style is how a cell looks: pale where it is not taken.
func (v *preview) style(f widget.Frame, row int, c roster.Column) theme.Style {
	line, style := v.lines[row].Number, f.Theme.Text
	switch said := v.said[line]; {
	case line == v.plan.Roster.Header:
		style = f.Theme.Strong
	case !v.taken(line), c.Field == roster.Ignored, v.plan.Leaves(c):
		style = f.Theme.Dim
	case said.HasProblem:
		style = f.Theme.Bad
	case said.Doubtful:
		style = f.Theme.Warn
	}
	return style.Underline(row == v.row)
}

// foot says what becomes of the row and the column under the cursor, how many rows are taken, and what a column may be.
func (v *preview) foot(f widget.Frame) (foot []string) {
	const most = 3 // lines of a row
	add := func(style theme.Style, lines ...string) {
		for _, line := range lines {
			foot = append(foot, widget.StyleLines(style, widget.Wrap(line, f.W))...)
		}
	}
	if v.row < len(v.lines) {
		if said, ok := v.said[v.lines[v.row].Number]; ok {
			add(f.Theme.Text, said.Text()...)
			foot = foot[:min(len(foot), most)]
		}
	}
	var counts []string
	if len(v.plan.Entries)+len(v.plan.Roster.Left) > 0 {
		counts = append(counts, text.RosterCounts(f, v.plan))
	}
	if seen, _ := v.shown(f.W - margin); len(seen) < len(v.wide) {
		counts = append(counts, f.T(text.RosterBeyond, len(v.wide)-len(seen)))
	}
	if len(counts) > 0 {
		add(f.Theme.Strong, strings.Join(counts, " · "))
	}
	at := slices.IndexFunc(v.plan.LeftOut, func(c roster.LeftColumn) bool {
		return v.column < len(v.plan.Roster.Columns) && v.plan.Roster.Columns[v.column].At == c.At
	})
	switch left := v.plan.Left(); {
	case v.turned != lang.Text{}:
		add(f.Theme.Warn, f.T(v.turned))
	case v.why != "":
		add(f.Theme.Warn, v.why)
	case v.sure:
		add(f.Theme.Warn, text.Explain(f, left)+" "+f.T(text.RosterSure))
	case at >= 0:
		add(f.Theme.Warn, f.T(text.RosterLeftOut, v.plan.LeftOut[at].Title)+": "+f.T(v.plan.LeftOut[at].Why.Words()))
	case left != nil: // though it is out of sight
		add(f.Theme.Warn, text.Explain(f, left))
	}
	var roles []string
	columns := v.plan.Roster.Columns
	unused := v.column < len(columns) && columns[v.column].Field == roster.Ignored && at < 0
	for i, m := range roster.Meanings {
		if m.Meaning != roster.Meaning(roster.Entered) || unused { // which would take a row from every list
			roles = append(roles, meant[i:i+1]+" "+f.T(m.Short))
		}
	}
	return append(foot, v.keys(f, f.T(text.RosterMeans), roles)...)
}

// Keys take the list, and change what is proposed of its rows.
func (v *preview) Keys() (next dialog.Key, all []dialog.Key) {
	next = dialog.Key{Name: "enter", Does: text.KeyAccept}
	all = []dialog.Key{next, {Name: "+", Does: text.KeyImportRow}, {Name: "-", Does: text.KeyLeaveRow}, dialog.Cancel}
	if len(v.plan.Roster.Sheets) > 1 {
		all = append(all, dialog.Key{Name: "tab", Does: text.KeyWorksheet})
	}
	return next, append(all, []dialog.Key{
		{Name: "n", Does: text.KeyCheck},
		{Name: "h", Does: text.KeyHeadings},
		{Name: "ctrl+e", Does: text.KeyEncoding},
		{Name: "f1", Does: text.KeyMore},
	}...)
}

// keys breaks no key from what it does.
func (v *preview) keys(f widget.Frame, lead string, keys []string) []string {
	const space = "\u00a0" // at which no line is broken
	for i, k := range keys {
		keys[i] = strings.ReplaceAll(k, " ", space)
	}
	lines := widget.Wrap(strings.TrimSpace(lead+" "+strings.Join(keys, space+"· ")), f.W)
	for i, line := range lines {
		lines[i] = f.Theme.Dim.Render(strings.ReplaceAll(line, space, " "))
	}
	return lines
}
