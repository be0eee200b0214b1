package text

import (
	"cmp"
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

// A RosterRow is one entry in the preview of a member list that is about to be
// imported.
type RosterRow struct {
	Line       int  // line in the file; 0 if the entry is not about a row
	HasProblem bool // the row, or one of its cells, cannot be imported
	Skipped    bool // the row is skipped because it is not a member
	Doubtful   bool // it is uncertain whether the row is a member, or where its name ends

	// Text returns a line about the row, then an indented line for each change
	// or problem. The text of a whole list can be far larger than its file, so
	// it is formatted on demand.
	Text func() []string
}

// fixedText returns a function for RosterRow.Text that always returns the given
// lines.
func fixedText(lines ...string) func() []string { return func() []string { return lines } }

// RosterHeader returns the first lines of the import preview: where the members
// were found and how each column is used. Each list in it shows at most
// maxNames names, then the number of the rest.
func RosterHeader(l lang.Speaker, p roster.Plan, maxNames int) []string {
	list := func(names []string, separator string) string { return joinAtMost(l, names, maxNames, separator) }
	r := p.Roster
	var facts []string
	add := func(w lang.Text, args ...any) { facts = append(facts, l.T(w, args...)) }

	if r.Sheet != "" {
		add(RosterSource, name.Normalize(r.Sheet))
	}
	others := slices.DeleteFunc(slices.Clone(r.Sheets), func(s string) bool { return s == r.Sheet })
	if len(others) > 0 {
		add(RosterWorksheets, list(others, ", "))
	}
	for _, l := range []struct {
		format lang.Text
		names  []string
	}{{RosterUnread, r.Unread}, {RosterUnseen, r.Unseen}, {RosterHidden, r.Hidden}} {
		if len(l.names) > 0 {
			add(l.format, list(l.names, ", "))
		}
	}
	if word := firstAccentedWord(r); word != "" && r.Encoding != "" && r.Encoding != "utf-8" {
		add(RosterEncodingSample, r.Encoding, word)
	}
	if r.Computed > 0 {
		add(RosterComputed, r.Computed)
	}

	var imported, sums []string
	for i, c := range r.Columns {
		switch {
		case i > 0 && c.Title == r.Columns[i-1].Title && c.Field == roster.Representative:
			// One name that spans two columns.
		case p.Leaves(c), c.Field == roster.Number, c.Field == roster.Ignored, c.Title == "":
		case c.Field == roster.Sum:
			sums = append(sums, c.Title)
		default:
			imported = append(imported, c.Title)
		}
	}

	if len(imported) > 0 {
		add(RosterColumns, list(imported, ", "))
	}
	if len(sums) > 0 {
		add(RosterSums, list(sums, ", "))
	}
	if ignored := r.SkippedColumns(); len(ignored) > 0 {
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
		maximum := l.T(RosterNoMax)
		if m.Held > 0 {
			maximum = l.T(RosterMax, FormatPoints(l.Speaks(), m.Held))
		}
		add(RosterMaxUnchanged, m.Title, maximum)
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

	header := []string{name.Capitalise(strings.Join(facts, " · "))}
	if added := p.Added(); len(added) > 0 {
		var names []string
		for _, c := range added {
			names = append(names, DescribeNewCriterion(l, c))
		}
		header = append(header, l.T(RosterAdds, list(names, "; ")))
	}
	if len(p.NewAwards) > 0 {
		var names []string
		for _, election := range p.NewAwards {
			names = append(names, election.Name)
		}
		header = append(header, l.T(RosterNewAwards, list(names, "; ")))
	}
	return header
}

// Texts about the awards and the letterhead in a member list.
var (
	RosterNewAwards = lang.Text{"Thêm danh hiệu mới: %s", "New awards: %s"}
	RosterAwardsKey = lang.Text{
		"Nhấn F2 để thêm các danh hiệu chưa có: %s.", "Press F2 to add the missing awards: %s.",
	}
	RosterAwardsFlag = lang.Text{
		"Dùng --add-awards để thêm các danh hiệu chưa có: %s.", "Use --add-awards to add the missing awards: %s.",
	}
	RosterLetterhead = lang.Text{"Lấy từ phần đầu tệp: %s", "From the file's letterhead: %s"}
)

// RosterAwardOffer returns offer with at most maxNames of the awards that the
// list names and the meeting lacks. It returns "" if there are none.
func RosterAwardOffer(l lang.Speaker, p roster.Plan, offer lang.Text, maxNames int) string {
	if len(p.MissingAwards) == 0 {
		return ""
	}
	return l.T(offer, joinAtMost(l, p.MissingAwards, maxNames, "; "))
}

// RosterLetterheadLine lists the details in h that a new meeting has taken. It
// returns "" if there are none.
func RosterLetterheadLine(l lang.Speaker, h roster.Letterhead, info meeting.Info) string {
	var taken []string
	for _, pair := range [][2]string{
		{h.Superior, info.Superior},
		{h.Organisation, info.Organisation},
		{h.Place, info.Place},
		{h.City, info.City},
		{strconv.Itoa(h.Year), strconv.Itoa(info.Year)},
	} {
		if pair[0] != "" && name.Equal(pair[0], pair[1]) {
			taken = append(taken, pair[1])
		}
	}
	if len(taken) == 0 {
		return ""
	}
	return l.T(RosterLetterhead, strings.Join(taken, " · "))
}

// firstAccentedWord returns the first word in r with a non-ASCII letter, or ""
// if there is none. It lets the user check that the encoding is right.
func firstAccentedWord(r roster.Roster) string {
	for _, l := range r.Lines() {
		for word := range strings.FieldsSeq(strings.Join(l.Cells, " ")) {
			if strings.ContainsFunc(word, func(c rune) bool { return c > unicode.MaxASCII && unicode.IsLetter(c) }) {
				return word
			}
		}
	}
	return ""
}

// RosterCounts returns how many rows are added, updated, unchanged and skipped,
// with the reasons for skipping. If the list has stakes, it adds their sum.
func RosterCounts(l lang.Speaker, p roster.Plan) string {
	parts := []string{l.T(RosterCount, len(p.Entries)+len(p.Roster.Left), p.Count(roster.New))}
	for _, c := range []struct {
		format lang.Text
		n      int
	}{{RosterUpdated, p.Count(roster.Changed)}, {RosterSame, p.Count(roster.Same)}} {
		if c.n > 0 {
			parts = append(parts, l.T(c.format, c.n))
		}
	}

	var reasons []string
	counts := map[string]int{}
	skip := func(reason string, n int) {
		counts[reason] += n
		if n > 0 && counts[reason] == n {
			reasons = append(reasons, reason)
		}
	}
	skip(l.T(RosterInvalid), p.Count(roster.Refused))
	for _, left := range p.Roster.Left {
		skip(l.T(left.Why.Words()), 1)
	}

	n := 0
	for i, reason := range reasons {
		n += counts[reason]
		if len(reasons) > 1 {
			reasons[i] = strconv.Itoa(counts[reason]) + " " + reason
		}
	}

	if withoutVote := countWithoutVote(p); withoutVote > 0 {
		parts = append(parts, l.T(RosterWithoutVote, withoutVote))
	}
	if n > 0 {
		parts = append(parts, l.T(RosterOut, n, strings.Join(reasons, ", ")))
	}

	if p.ListedStake > 0 {
		return strings.Join(parts, ", ") + ". " + RosterStakes(l, p)
	}
	return strings.Join(parts, ", ")
}

// RosterStakes returns the sum of the stakes in a list, and says how they are rounded.
func RosterStakes(l lang.Speaker, p roster.Plan) string {
	sum := DescribeMembersTotalHoldings(l, p.Weighting, p.ListedStake)
	return strings.TrimSpace(sum + " " + l.T(p.Weighting.RoundingSentence()))
}

// RosterDoubts returns preview lines about the rows of a member list that might
// not be members, and says whether they will be imported. Each line names at
// most maxNames rows.
func RosterDoubts(l lang.Speaker, p roster.Plan, maxNames int) []string {
	var bare []string
	for _, e := range p.Entries {
		if e.Bare {
			bare = append(bare, e.Unit)
		}
	}
	lines := RosterUnreviewed(l, p, maxNames)
	if len(bare) > 0 {
		lines = append(lines, l.T(RosterBare, len(bare), joinAtMost(l, bare, maxNames, "; ")))
	}
	for _, reason := range roster.Doubtful {
		var skipped []string
		for _, row := range p.Roster.Left {
			if row.Why == reason {
				skipped = append(skipped, name.Normalize(row.Text))
			}
		}
		if len(skipped) > 0 {
			names := joinAtMost(l, skipped, maxNames, "; ")
			lines = append(lines, l.T(RosterDoubtful, len(skipped), reason.Words(), names))
		}
	}
	return lines
}

// RosterUnreviewed returns a line that names the members who will rank on their own scores,
// or nil if there are none.
func RosterUnreviewed(l lang.Speaker, p roster.Plan, maxNames int) []string {
	var names []string
	for _, e := range p.Entries {
		if e.Unreviewed {
			names = append(names, e.Unit)
		}
	}
	if names == nil {
		return nil
	}
	return []string{l.T(ScoresUnreviewedNames, joinAtMost(l, names, maxNames, "; "))}
}

// joinAtMost joins up to maxNames names with separator, followed by the number
// of the rest.
func joinAtMost(l lang.Speaker, names []string, maxNames int, separator string) string {
	if rest := len(names) - maxNames; rest > 0 {
		names = append(slices.Clone(names[:maxNames]), l.T(RosterMore, rest))
	}
	return strings.Join(names, separator)
}

// DescribeNewCriterion returns the name, type and maximum of a scoring
// criterion that an import will add.
func DescribeNewCriterion(l lang.Speaker, c meeting.Criterion) string {
	maximum := l.T(RosterNoMax)
	if c.Max > 0 {
		maximum = l.T(RosterMax, FormatPoints(l.Speaks(), c.Max))
	}
	return c.Name + " (" + l.T(CriterionKinds[c.Kind]) + ", " + maximum + ")"
}

// RosterPreview yields each line of the preview of a member list import, with
// true if the line is about something that will not be imported. If the file
// has several worksheets, one line names the flag that selects another.
func RosterPreview(l lang.Speaker, p roster.Plan) iter.Seq2[string, bool] {
	head := RosterHeader(l, p, math.MaxInt)
	if len(p.Roster.Sheets) > 1 {
		head = append(head, l.T(RosterWorksheetFlag))
	}
	if offer := RosterAwardOffer(l, p, RosterAwardsFlag, math.MaxInt); offer != "" {
		head = append(head, offer)
	}
	foot := RosterDoubts(l, p, math.MaxInt)
	if r := p.Roster; r.OfPersons() && slices.ContainsFunc(r.Rows, hasNote) {
		foot = append(foot, l.T(RosterNotesOnScreen, ParticipationName.Label))
	}
	foot = append(foot, RosterCounts(l, p))
	rows := slices.Concat(
		[]RosterRow{{Text: fixedText(head...)}}, RosterRows(l, p, false), []RosterRow{{Text: fixedText(foot...)}},
	)
	return func(yield func(string, bool) bool) {
		for _, row := range rows {
			for _, line := range row.Text() {
				if !yield(line, row.HasProblem) {
					return
				}
			}
		}
	}
}

// RosterRows returns the body of the import preview. It lists the skipped
// columns that the user may have wanted, then each row in file order with its
// changes or problems, then what stays unchanged. If public is true, the
// audience can see the preview and telephone numbers are omitted.
func RosterRows(l lang.Speaker, p roster.Plan, public bool) []RosterRow {
	var out []RosterRow
	for _, c := range p.LeftOut {
		lines := fixedText(name.Capitalise(l.T(RosterLeftOut, c.Title)), "    "+l.T(c.Why.Words()))
		out = append(out, RosterRow{Text: lines, HasProblem: true})
	}
	for _, title := range p.Roster.TitleLines() {
		left := roster.Left{Line: title.Number, Why: roster.Above, Text: cmp.Or(title.Cells...)}
		lines := fixedText(name.Capitalise(RosterSkippedLine(l, left)))
		out = append(out, RosterRow{Line: left.Line, Text: lines, Skipped: true})
	}

	for i, e := range p.Entries {
		lines := func() []string { return entryLines(l, &p, p.Entries[i], public) }
		out = append(out, RosterRow{
			Line: e.Line, Text: lines, HasProblem: len(e.Problems) > 0, Doubtful: e.Bare || e.Remark != "",
		})
	}

	for _, left := range p.Roster.Left {
		lines := []string{name.Capitalise(RosterSkippedLine(l, left))}
		if left.Differs != nil {
			lines = append(lines, "    "+l.T(left.Differs.Words()))
		}
		row := RosterRow{
			Line: left.Line, Text: fixedText(lines...),
			HasProblem: left.Differs != nil, Skipped: true, Doubtful: slices.Contains(roster.Doubtful, left.Why),
		}
		if left.Why != roster.Blank {
			out = append(out, row)
		}
	}
	slices.SortStableFunc(out, func(a, b RosterRow) int { return a.Line - b.Line })

	add := func(text string) { out = append(out, RosterRow{Text: fixedText(name.Capitalise(text))}) }
	if p.Moved {
		add(l.T(RosterMoved))
	}
	for _, unit := range p.Kept {
		add(l.T(RosterNotInFile, unit))
	}
	return out
}

// RosterSkippedLine describes a row that is not a member, and what it appears
// to be instead.
func RosterSkippedLine(l lang.Speaker, left roster.Left) string {
	return l.T(RosterLeft, left.Line, name.Normalize(left.Text), left.Why.Words())
}

// entryLines returns the lines that describe one member in the import preview:
// values, awards and problems. If public is true, telephone numbers are hidden.
func entryLines(l lang.Speaker, p *roster.Plan, e roster.Entry, public bool) []string {
	lines := entrySummaryLines(l, p, e, public)
	var awards []string
	for _, election := range e.Awards {
		awards = append(awards, election.Name)
	}
	if awards != nil {
		lines = append(lines, "    "+l.T(roster.Entered.Words())+": "+strings.Join(awards, "; "))
	}
	if e.NoVote {
		lines[0] += " · " + l.T(WithoutVote)
	}
	if e.Note != "" {
		lines = append(lines, "    "+l.T(RosterNote, e.Note))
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

// entrySummaryLines describes how e is imported, apart from its problems. For a
// changed member it lists the changes, and for a new or unchanged one all
// values.
func entrySummaryLines(l lang.Speaker, p *roster.Plan, e roster.Entry, public bool) []string {
	number := l.T(RosterLine) + " " + strconv.Itoa(e.Line) + "  "
	label := e.Unit
	if e.Representative.Name == "" && e.Representative.Honorific != "" { // the member is a person
		label = e.Representative.Honorific + " " + label
	}
	if e.Held != "" && e.Held != e.Unit {
		label += " " + l.T(RosterExistingName, e.Held)
	}
	summary := label
	if representative := e.Representative.String(); representative != "" {
		summary += " · " + representative
	}

	if e.State == roster.Refused {
		return []string{number + "✗ " + summary}
	}

	if e.State == roster.Changed {
		lines := []string{number + "~ " + label}
		for _, c := range e.Changes {
			if c.Field == roster.Phone && public {
				c.From, c.To = "…", "…"
			}
			field := l.T(c.Field.Words())
			if c.Field == roster.Score {
				field = scoreHeading(p.Roster.Columns[c.Column])
				c.From, c.To = lang.Decimal(c.From)[l.Speaks()], lang.Decimal(c.To)[l.Speaks()]
			}
			lines = append(lines, "    "+field+": "+quoted(c.From)+" → "+quoted(c.To))
		}
		return lines
	}

	if e.Phone != "" && !public {
		summary += " · " + e.Phone
	}
	parts := []string{summary}
	if e.Stake > 0 {
		parts = append(parts, l.T(p.Weighting.Measure.FormatWithUnit(e.Stake)))
	}
	for _, s := range e.Scores {
		if c := p.Roster.Columns[s.Column]; !p.Leaves(c) {
			parts = append(parts, scoreHeading(c)+" "+FormatPoints(l.Speaks(), s.Points))
		}
	}
	summary = strings.Join(parts, " · ")

	if e.State == roster.Same {
		return []string{number + "= " + summary}
	}
	if e.Bare {
		summary += " " + l.T(RosterBareMark)
	}
	lines := []string{number + "+ " + summary}
	if e.Like != "" {
		lines = append(lines, "    "+l.T(RosterLike, e.Like))
	}
	return lines
}

func quoted(s string) string { return "“" + s + "”" }

// Texts with which the preview of a member list settles a doubt.
var (
	RosterWhichVotes   = lang.Text{"Cột nào ghi số phiếu?", "Which column gives the votes?"}
	RosterWhichScore   = lang.Text{"“%s” là bao nhiêu điểm?", "How many points is “%s”?"}
	RosterInThousands  = lang.Text{"%s điểm", "%s points"}
	RosterWithDecimals = lang.Text{"%s điểm và phần thập phân", "%s and its decimals"}
	RosterNoVotes      = lang.Text{"Không cột nào", "None of these"}
	RosterKeepColumn   = lang.Text{"Để nguyên", "Leave as it is"}
	RosterColumnHint   = lang.Text{
		"Nhấn Enter để chọn nội dung của cột này.", "Press Enter to say what this column contains.",
	}
	RosterColumnKey   = lang.Text{"→ chọn cột có dấu ?", "→ select the column marked ?"}
	KeyColumnContents = lang.Text{"nội dung cột", "column's contents"}
	KeyColumns        = lang.Text{"chọn cột", "select a column"}
	KeyWholeName      = lang.Text{"giữ nguyên hoặc tách tên", "keep whole or split"}
)
