package text

import (
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// RosterRow is what is said of a row of a roster before it is taken.
type RosterRow struct {
	Line  int  // in the file; 0 where it is about something else
	Bad   bool // it, or a cell of it, is not taken
	Out   bool // it is left out as no member's
	Doubt bool // whether it is a member's cannot be told for certain

	// Text returns a line about the row, then an indented line for each change
	// or problem. The text of a whole list can be far larger than its file, so
	// it is formatted on demand.
	Text func() []string
}

// fixedText returns a RosterRow.Text that returns lines.
func fixedText(lines ...string) func() []string { return func() []string { return lines } }

// RosterHead says where the units were found and what becomes of the columns; of a list of names it tells at most so
// many, and how many more there are.
func RosterHead(l lang.Speaker, p roster.Plan, most int) []string {
	list := func(names []string, apart string) string { return listed(l, names, most, apart) }
	r := p.Roster
	var where []string
	add := func(w lang.Text, args ...any) { where = append(where, l.T(w, args...)) }
	if r.Sheet != "" {
		add(RosterSource, name.Normalize(r.Sheet))
	}
	others := slices.DeleteFunc(slices.Clone(r.Sheets), func(s string) bool { return s == r.Sheet })
	if len(others) > 0 {
		add(RosterSheets, list(others, ", "))
	}
	for _, l := range []struct {
		words lang.Text
		names []string
	}{{RosterUnread, r.Unread}, {RosterUnseen, r.Unseen}, {RosterHidden, r.Hidden}} {
		if len(l.names) > 0 {
			add(l.words, list(l.names, ", "))
		}
	}
	if word := accented(r); word != "" && r.Encoding != "" && r.Encoding != "utf-8" {
		add(RosterCode, r.Encoding, word)
	}
	if r.Computed > 0 {
		add(RosterComputed, r.Computed)
	}
	var taken, ignored, sums []string
	for i, c := range r.Columns {
		switch {
		case i > 0 && c.Title == r.Columns[i-1].Title && c.Field == roster.Representative: // one name in two columns
		case p.Leaves(c), c.Field == roster.Number, c.Title == "":
		case c.Field == roster.Ignored:
			ignored = append(ignored, c.Title)
		case c.Field == roster.Sum:
			sums = append(sums, c.Title)
		default:
			taken = append(taken, c.Title)
		}
	}
	if len(taken) > 0 {
		add(RosterColumns, list(taken, ", "))
	}
	if len(sums) > 0 {
		add(RosterSums, list(sums, ", "))
	}
	if len(ignored) > 0 {
		add(RosterIgnored, list(ignored, ", "))
	}
	for _, alike := range r.Alike() {
		var others []string
		for _, c := range alike[1:] {
			others = append(others, quoted(c.Title))
		}
		add(RosterAlike, alike[0].Title, strings.Join(others, ", "))
	}
	for _, m := range p.Maxima {
		most := l.T(RosterNoMax)
		if m.Held > 0 {
			most = l.T(RosterMax, Points(l.Speaks(), m.Held))
		}
		add(RosterMaxHeld, m.Title, most)
	}
	rounded := 0
	for _, e := range p.Entries {
		for _, s := range e.Scores {
			if s.Rounded {
				rounded++
			}
		}
	}
	if rounded > 0 {
		add(RosterRounded, rounded)
	}
	head := []string{Capital(strings.Join(where, " · "))}
	if added := p.Added(); len(added) > 0 {
		var names []string
		for _, c := range added {
			names = append(names, CriterionAdded(l, c))
		}
		head = append(head, l.T(RosterAdds, list(names, "; ")))
	}
	return head
}

// accented is the first word of a list by which one sees whether it is read as it was written.
func accented(r roster.Roster) string {
	for _, l := range r.Lines() {
		for word := range strings.FieldsSeq(strings.Join(l.Cells, " ")) {
			if strings.ContainsFunc(word, func(c rune) bool { return c > unicode.MaxASCII && unicode.IsLetter(c) }) {
				return word
			}
		}
	}
	return ""
}

// RosterCounts accounts for every row: taken, updated, as it was, or left out, and why.
func RosterCounts(l lang.Speaker, p roster.Plan) string {
	said := []string{l.T(RosterCount, len(p.Entries)+len(p.Roster.Left), p.Count(roster.New))}
	for _, c := range []struct {
		words lang.Text
		n     int
	}{{RosterUpdated, p.Count(roster.Changed)}, {RosterSame, p.Count(roster.Same)}} {
		if c.n > 0 {
			said = append(said, l.T(c.words, c.n))
		}
	}
	var kinds []string
	counts := map[string]int{}
	leave := func(why string, n int) {
		if counts[why] += n; n > 0 && counts[why] == n {
			kinds = append(kinds, why)
		}
	}
	leave(l.T(RosterFaulty), p.Count(roster.Refused))
	for _, left := range p.Roster.Left {
		leave(l.T(left.Why.Words()), 1)
	}
	n := 0
	for i, why := range kinds {
		if n += counts[why]; len(kinds) > 1 {
			kinds[i] = strconv.Itoa(counts[why]) + " " + why
		}
	}
	if n > 0 {
		said = append(said, l.T(RosterOut, n, strings.Join(kinds, ", ")))
	}
	return strings.Join(said, ", ")
}

// RosterDoubts names the rows of which it cannot be told for certain whether they are members', and says what becomes of them: at
// most so many of each kind.
func RosterDoubts(l lang.Speaker, p roster.Plan, most int) []string {
	var bare []string
	for _, e := range p.Entries {
		if e.Bare {
			bare = append(bare, e.Unit)
		}
	}
	var said []string
	if len(bare) > 0 {
		said = append(said, l.T(RosterBare, len(bare), listed(l, bare, most, "; ")))
	}
	for _, why := range roster.Doubtful {
		var left []string
		for _, row := range p.Roster.Left {
			if row.Why == why {
				left = append(left, name.Normalize(row.Text))
			}
		}
		if len(left) > 0 {
			said = append(said, l.T(RosterDoubtful, len(left), why.Words(), listed(l, left, most, "; ")))
		}
	}
	return said
}

// listed joins names, so many of them at the most, and says how many more there are.
func listed(l lang.Speaker, names []string, most int, apart string) string {
	if left := len(names) - most; left > 0 {
		names = append(slices.Clone(names[:most]), l.T(RosterMore, left))
	}
	return strings.Join(names, apart)
}

// CriterionAdded is a criterion that is about to be made, with how it counts.
func CriterionAdded(l lang.Speaker, c meeting.Criterion) string {
	most := l.T(RosterNoMax)
	if c.Max > 0 {
		most = l.T(RosterMax, Points(l.Speaks(), c.Max))
	}
	return c.Name + " (" + l.T(CriterionKinds[c.Kind]) + ", " + most + ")"
}

// RosterPage yields the whole preview line by line, and whether each line is
// about something that is not imported. It names the flag for another worksheet.
func RosterPage(l lang.Speaker, p roster.Plan) iter.Seq2[string, bool] {
	head := RosterHead(l, p, math.MaxInt)
	if len(p.Roster.Sheets) > 1 {
		head = append(head, l.T(RosterSheetFlag))
	}
	foot := append(RosterDoubts(l, p, math.MaxInt), RosterCounts(l, p))
	rows := slices.Concat(
		[]RosterRow{{Text: fixedText(head...)}}, RosterRows(l, p, false), []RosterRow{{Text: fixedText(foot...)}},
	)
	return func(yield func(string, bool) bool) {
		for _, row := range rows {
			for _, line := range row.Text() {
				if !yield(line, row.Bad) {
					return
				}
			}
		}
	}
}

// RosterRows say which columns that may be wanted are left out, and why; of each row, as they stand in the file, what will be taken of
// it, or why not and what to do; then what is left as it is. Where the hall reads it too, no telephone is told.
func RosterRows(l lang.Speaker, p roster.Plan, public bool) []RosterRow {
	var out []RosterRow
	for _, c := range p.LeftOut {
		lines := fixedText(Capital(l.T(RosterLeftOut, c.Title)), "    "+l.T(c.Why.Words()))
		out = append(out, RosterRow{Text: lines, Bad: true})
	}
	for i, e := range p.Entries {
		lines := func() []string { return entryLines(l, &p, p.Entries[i], public) }
		out = append(out, RosterRow{Line: e.Line, Text: lines, Bad: len(e.Problems) > 0, Doubt: e.Bare})
	}
	for _, left := range p.Roster.Left {
		lines := []string{Capital(RosterLeftLine(l, left))}
		if left.Differs != nil {
			lines = append(lines, "    "+l.T(left.Differs.Words()))
		}
		row := RosterRow{
			Line: left.Line, Text: fixedText(lines...),
			Bad: left.Differs != nil, Out: true, Doubt: slices.Contains(roster.Doubtful, left.Why),
		}
		if left.Why != roster.Blank {
			out = append(out, row)
		}
	}
	slices.SortStableFunc(out, func(a, b RosterRow) int { return a.Line - b.Line })
	add := func(text string) { out = append(out, RosterRow{Text: fixedText(Capital(text))}) }
	if p.Moved {
		add(l.T(RosterMoved))
	}
	for _, unit := range p.Kept {
		add(l.T(RosterKept, unit))
	}
	return out
}

// RosterLeftLine says which line was no unit's, and what it was taken for.
func RosterLeftLine(l lang.Speaker, left roster.Left) string {
	return l.T(RosterLeft, left.Line, name.Normalize(left.Text), left.Why.Words())
}

// entryLines returns the RosterRow.Text of the entry e.
func entryLines(l lang.Speaker, p *roster.Plan, e roster.Entry, public bool) []string {
	lines := rosterRow(l, p, e, public)
	var awards []string
	for _, t := range e.Awards {
		awards = append(awards, t.Name)
	}
	if awards != nil {
		lines = append(lines, "    "+l.T(roster.Entered.Words())+": "+strings.Join(awards, "; "))
	}
	for _, problem := range e.Problems {
		if problem.Kind == roster.BadPhone && public {
			problem.Text = "…"
		}
		lines = append(lines, "    "+l.T(problem.Words()))
	}
	return lines
}

// scoreHeading returns the heading of a score column. Every row repeats it, so
// a very long heading is shortened.
func scoreHeading(c roster.Column) string {
	const maxRunes = 200
	runes := 0
	for at := range c.Title {
		if runes == maxRunes {
			return c.Title[:at] + "…"
		}
		runes++
	}
	return c.Title
}

// rosterRow says what becomes of a row, but for its problems: all that is taken of a new one, of any other what it is
// known by and what is said under it.
func rosterRow(l lang.Speaker, p *roster.Plan, e roster.Entry, public bool) []string {
	number := l.T(RosterLine) + " " + strconv.Itoa(e.Line) + "  "
	named := e.Unit
	if who := e.Representative; who.Name == "" && who.Honorific != "" { // a member who is a person
		named = who.Honorific + " " + named
	}
	if e.Held != "" && e.Held != e.Unit {
		named += " " + l.T(RosterHeld, e.Held)
	}
	about := named
	if who := e.Representative.String(); who != "" {
		about += " · " + who
	}
	if e.State == roster.Refused {
		return []string{number + "✗ " + about}
	}
	if e.State == roster.Changed {
		lines := []string{number + "~ " + named}
		for _, c := range e.Changes {
			if c.Field == roster.Phone && public {
				c.From, c.To = "…", "…"
			}
			field := l.T(c.Field.Words())
			if c.Field == roster.Score {
				field = scoreHeading(p.Roster.Columns[c.Column])
				if l.Speaks() == lang.English {
					c.From, c.To = strings.Replace(c.From, ",", ".", 1), strings.Replace(c.To, ",", ".", 1)
				}
			}
			lines = append(lines, "    "+field+": "+quoted(c.From)+" → "+quoted(c.To))
		}
		return lines
	}
	if e.Phone != "" && !public {
		about += " · " + e.Phone
	}
	parts := []string{about}
	for _, s := range e.Scores {
		if c := p.Roster.Columns[s.Column]; !p.Leaves(c) {
			parts = append(parts, scoreHeading(c)+" "+Points(l.Speaks(), s.Points))
		}
	}
	about = strings.Join(parts, " · ")
	if e.State == roster.Same {
		return []string{number + "= " + about}
	}
	if e.Bare {
		about += " " + l.T(RosterBareMark)
	}
	lines := []string{number + "+ " + about}
	if e.Like != "" {
		lines = append(lines, "    "+l.T(RosterLike, e.Like))
	}
	return lines
}

func quoted(s string) string { return "“" + s + "”" }
