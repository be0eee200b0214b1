package votes

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// This file has the votes of the candidates in one round, as a table or a sentence.

// maxNamedWinners is the largest number of winners whom a concise result names.
const maxNamedWinners = 10

// marksWinners reports whether the table of r marks the winners, because there are too many to name.
func (w *Writer) marksWinners(r *meeting.Round) bool {
	return w.Concise && isCounted(r) && len(w.M.Winners(w.M.Election(r.Election))) > maxNamedWinners
}

// hasDetailedResult reports whether the result of r needs its full table even
// where other results are given as votes per candidate.
func (w *Writer) hasDetailedResult(r *meeting.Round) bool {
	return r.ResultTable(w.terms.PlainFigures(), r.Verdict).Detailed
}

// fitsInSentence reports whether the votes in r are a sentence, as for an election in concise
// English minutes, and not a table.
func (w *Writer) fitsInSentence(r *meeting.Round) bool {
	if w.style() != conciseMinutes || w.IsVietnamese() || !w.terms.IsElection(r) {
		return false
	}
	return !w.hasDetailedResult(r) && !w.marksWinners(r) && !w.Minutes.ListNeedsAnnex(len(r.Verdict.Names))
}

// votesInSentence returns a sentence such as "Votes: Ann 8, Ben 7.", or "" if r has a table. It
// uses colons and semicolons if there are several figures, or if a name could be misread.
func (w *Writer) votesInSentence(r *meeting.Round) string {
	if !w.fitsInSentence(r) {
		return ""
	}
	showsAbstaining := w.printsMark(r, tally.None)
	showsAgainst := showsAbstaining || w.printsMark(r, tally.Disagree)
	afterName, separator := " ", ", "
	isAmbiguous := func(c meeting.Candidate) bool { return ambiguousNamePattern().MatchString(c.Name) }
	if showsAgainst || r.Rule.Weighted || slices.ContainsFunc(r.Candidates, isAmbiguous) {
		afterName, separator = ": ", "; "
	}
	var lines []string
	for _, n := range w.resultsByDescendingVotes(r) {
		line := w.called(n.Name) + afterName + r.FormatVotes(w.Lang(), n.Agree)
		switch {
		case !showsAgainst:
		case n.Uncounted > 0:
			line += " for"
		default:
			line += " for, " + r.FormatVotes(w.Lang(), n.Disagree) + " against"
		}
		if showsAbstaining && n.None > 0 {
			line += ", " + r.FormatVotes(w.Lang(), n.None) + " abstaining"
		}
		lines = append(lines, line)
	}
	return "Votes: " + strings.Join(lines, separator) + "."
}

// abstentionsSentence returns the number who abstained from choosing among the rivals in r, or "".
func (w *Writer) abstentionsSentence(r *meeting.Round) string {
	if r.Totals == nil || r.Totals.Abstained == 0 {
		return ""
	}
	return w.localise(lang.Text{"Không có ý kiến: %s.", "Abstentions: %s."}, w.FormatCount(r.Totals.Abstained))
}

// ambiguousNamePattern matches a name that cannot be followed directly by a
// number, because it contains a comma or ends with a digit.
var ambiguousNamePattern = lazy.Regexp(`,|\d$`)

// resultsByDescendingVotes returns the results of r by descending votes. Equal results stay
// in ballot order.
func (w *Writer) resultsByDescendingVotes(r *meeting.Round) []tally.NameResult {
	results := knownResults(w.M, r)
	slices.SortStableFunc(results, func(a, b tally.NameResult) int { return b.Agree - a.Agree })
	return results
}

// printsMark reports whether a concise document gives the votes against, or the abstentions, in r.
// They must have been counted, or be part of the majority, and must not all be zero.
func (w *Writer) printsMark(r *meeting.Round, mark tally.Mark) bool {
	hasTwoBoxes := !slices.Contains(ballot.DefinitionOf(r.Rule).Omits, ballot.AskBoth)
	inReport := w.Minutes == nil && r.Method.Secret() && hasTwoBoxes
	isOnEachName := !r.HasRivals() || (!r.Method.Secret() && r.MostChoices == 0)
	return slices.ContainsFunc(knownResults(w.M, r), func(n tally.NameResult) bool {
		if mark == tally.None {
			return n.None > 0 && (r.Method == meeting.ShowOfHands || (inReport && len(r.Papers) > 0))
		}
		wonAgainstMajority := n.Elected && n.Disagree >= n.Agree && isOnEachName
		isWanted := r.Method == meeting.ShowOfHands || inReport || wonAgainstMajority
		wasCounted := n.Computed != tally.Disagree && isWanted
		return n.Disagree > 0 && (wasCounted || (r.Rule.Base == tally.Cast && r.Rule.Threshold.Num > 0))
	})
}

// printsColumn reports whether the document has the given column of the result of r. Grades always
// keep theirs. No document has unmarked names that nobody counted.
func (w *Writer) printsColumn(r *meeting.Round, result ballot.Result, column int) bool {
	isCalculated := func(n tally.NameResult) bool { return n.Computed == tally.Disagree }
	marks := []tally.Mark{tally.Agree, tally.Disagree, tally.None}
	switch {
	case result.Detailed:
		isUnmarked := column < len(result.Abbreviations) && result.Abbreviations[column] == notCounted
		return !w.Concise || !isUnmarked ||
			slices.ContainsFunc(r.Verdict.Names, func(n tally.NameResult) bool { return n.None > 0 })
	case column == 0:
		return true
	case r.TakesOneAnswer():
		return false
	case w.Concise:
		return w.printsMark(r, marks[column])
	}
	return marks[column] != tally.None || !r.Method.Secret() || !slices.ContainsFunc(r.Verdict.Names, isCalculated)
}

// writeVotesInTable writes the table of r, unless a sentence has its votes. A long table goes
// into an annex of concise minutes.
func (w *Writer) writeVotesInTable(r *meeting.Round) {
	switch {
	case w.fitsInSentence(r):
	case w.hasOnlyOneFigure(r):
		w.WriteParagraph(w.soleCandidateSentence(r))
	case w.Minutes != nil && w.Minutes.ListNeedsAnnex(len(r.Verdict.Names)):
		title := w.localise(lang.Text{"kết quả %s", "%s"}, w.terms.VoteName(r))
		reference := w.Minutes.AddAnnex(meeting.VoteKey(r.ID), "result", title, func() { w.writeResultTable(r) })
		w.WriteParagraph(w.localise(lang.Text{"Số phiếu: %s.", "For the votes on each name, %s."}, reference))
	default:
		w.writeResultTable(r)
	}
}

// called returns a name in the report of a vote. The minutes give it with any title.
func (w *Writer) called(listed string) string {
	if w.Minutes == nil {
		return listed
	}
	return w.NameWithTitle(listed)
}

// joinCalled joins the result of [Writer.called] for each of names.
func (w *Writer) joinCalled(names []string) string {
	return w.JoinNames(slice.Map(names, w.called))
}

// hasOnlyOneFigure reports whether concise Vietnamese minutes have nothing to tabulate for the
// ballot r but the votes of its sole candidate.
func (w *Writer) hasOnlyOneFigure(r *meeting.Round) bool {
	results := knownResults(w.M, r)
	switch {
	case w.style() != conciseMinutes, !w.IsVietnamese(), len(results) != 1, !r.Method.Secret():
		return false
	case !ballot.UsesMajority(r.Rule), r.Rule.Weighted, w.hasDetailedResult(r): // such as grades or shares
		return false
	case w.printsMark(r, tally.Disagree), w.marksWinners(r): // each has a column
		return false
	case results[0].Percent == "", results[0].Computed == tally.Agree: // a subtraction needs the table's note
		return false
	case w.ForReading && !results[0].Elected: // nobody reads a loser's votes aloud
		return false
	}
	return true
}

// soleCandidateSentence returns the facts of a table with one row as a Vietnamese sentence, such as
// "Bà Lê Thị Na, Kế toán, được 09 phiếu (90% trên 10 đại biểu)."
func (w *Writer) soleCandidateSentence(r *meeting.Round) string {
	n, formatCount := knownResults(w.M, r)[0], w.terms.VoteCountFormatter(r)
	candidate := prose.UpperFirst(w.ShortNameForSentence(n.Name))
	offices := terms.CandidateJobTitles(w.Writer, r.Candidates)
	if offices != nil && !strings.Contains(candidate, offices[0]) {
		candidate += ", " + offices[0]
	}
	if w.terms.IsElection(r) || offices != nil { // a comma in a unit's name starts no office
		candidate = prose.WithCommaAfterOffice(candidate)
	}

	return w.localise(lang.Same("%s được %s phiếu (%s trên %s %s)."),
		candidate, formatCount(n.Agree), n.ShareUnder(r.Rule).Format(w.Lang()), formatCount(n.Base), shortBaseNoun(r))
}

// shortBaseNoun returns the noun of a concise document for the base of the percentages in r.
func shortBaseNoun(r *meeting.Round) lang.Text {
	base := terms.BaseNoun(r)
	if base == terms.BallotBaseNouns[tally.Members] || base == terms.BallotBaseNouns[tally.Present] {
		return lang.Text{"đơn vị", "member(s)"}
	}
	return base
}

// writeResultTable writes a table with a row for each candidate in r, and the notes on it.
func (w *Writer) writeResultTable(r *meeting.Round) {
	result := w.knownResultTable(r)
	if !w.Concise || (result.Detailed && !r.RatesEveryCandidate()) {
		w.writeVotesNeeded(r)
	}

	t, columns := w.NumberedTable(3), w.resultColumns(r, result)
	for _, c := range columns {
		t.Columns = append(t.Columns, c.Column)
	}
	if r.RatesEveryCandidate() { // the rule names the columns, so each format fits them to their text
		for i := range t.Columns {
			t.Columns[i].Width = 0
		}
	}

	order := w.orderOfRows(r, result)
	for i, candidate := range order {
		row := []string{strconv.Itoa(i + 1)}
		for _, c := range columns {
			row = append(row, c.text(candidate))
		}
		t.Rows = append(t.Rows, row)
	}
	if len(order) == len(result.Rows) && slices.IsSorted(order) {
		t = w.terms.WithGroupHeadings(t, r.Groups)
	}

	if len(order) > 0 {
		w.WriteBlocks(t)
	}
	w.writeNotesBelowTable(r, result)
	w.writeCountStages(r, result.Stages)
	w.writeDrawingsOfLots(r)
}

// orderOfRows returns the indexes of the candidates in the table of r. They are in ballot order,
// except that concise minutes start with the most votes. Nobody reads the losers aloud.
func (w *Writer) orderOfRows(r *meeting.Round, result ballot.Result) (order []int) {
	names := r.Verdict.Names
	for i, n := range names {
		if !w.ForReading || r.RatesEveryCandidate() || n.Elected {
			order = append(order, i)
		}
	}
	if w.style() == conciseMinutes && !result.Detailed && len(r.Groups) == 0 {
		slices.SortStableFunc(order, func(a, b int) int { return names[b].Agree - names[a].Agree })
	}
	return order
}

// writeNotesBelowTable explains the figures of r that were found by subtraction. It adds each
// candidate's percentages if they did not fit, unless a concise document has grades instead.
func (w *Writer) writeNotesBelowTable(r *meeting.Round, result ballot.Result) {
	for i, row := range result.Rows {
		if len(row.Shares) > 0 && !w.sharesFit(r, result) && (!w.Concise || r.GradeNames() == nil) {
			w.WriteBlocks(document.Dash(r.Verdict.Names[i].Name + ": " + row.Remark))
		}
	}
	for column, side := range []tally.Mark{tally.Agree, tally.Disagree} {
		isCalculated := func(n tally.NameResult) bool { return n.Computed == side }
		isPrinted := column < len(result.Columns) && !result.Detailed && w.printsColumn(r, result, column)
		if isPrinted && slices.ContainsFunc(knownResults(w.M, r), isCalculated) {
			w.WriteParagraph("(*) " + ballot.CalculatedVotesSentence(w, side))
		}
	}
}

// sharesFit reports whether the result table of r is narrow enough for a percentage
// beside each figure.
func (w *Writer) sharesFit(r *meeting.Round, result ballot.Result) bool {
	const maxColumns = 5 // of job titles and figures
	columns := len(result.Columns)
	if terms.CandidateJobTitles(w.Writer, r.Candidates) != nil {
		columns++
	}
	return columns <= maxColumns
}

// A resultColumn is one column of a result table. text returns the cell for the candidate with
// the given index.
type resultColumn struct {
	document.Column
	text func(candidate int) string
}

// resultColumns returns the columns of the result table of r: the names, the figures in result,
// and whatever else is needed to check the outcome.
func (w *Writer) resultColumns(r *meeting.Round, result ballot.Result) []resultColumn {
	columns, width := w.nameColumns(r), 4
	if r.Rule.Weighted { // millions of shares must not wrap
		width = 7
	}
	withShares := w.sharesFit(r, result) && (!w.Concise || r.GradeNames() == nil)
	for column, title := range result.Columns {
		if column == 0 {
			title = w.titleOfFirstFigure(r, result)
		}
		if w.printsColumn(r, result, column) {
			columns = append(columns, resultColumn{w.CentredColumn(title, width), func(i int) string {
				row := result.Rows[i]
				if !withShares || column >= len(row.Shares) || row.Shares[column] == "" {
					return row.Figures[column]
				}
				return row.Figures[column] + " (" + row.Shares[column] + ")"
			}})
		}
	}
	if ballot.UsesMajority(r.Rule) { // otherwise the type's own figures explain the outcome
		columns = append(columns, w.majorityColumns(r)...)
	}
	return append(columns, w.outcomeColumn(r, result)...)
}

// titleOfFirstFigure returns the title of the first column of result. A concise document calls the
// votes in favour simply "Votes", but Vietnamese keeps "Đồng ý" beside "Không đồng ý".
func (w *Writer) titleOfFirstFigure(r *meeting.Round, result ballot.Result) lang.Text {
	if !w.Concise || result.Detailed {
		return result.Columns[0]
	}

	votes := lang.Text{prose.UpperFirst(terms.NounForNumberOfVotes(r.Method)[lang.Vietnamese]), "Votes"}
	hasVotesAgainst := len(result.Columns) > 1 && w.printsColumn(r, result, 1)
	if w.IsVietnamese() && hasVotesAgainst {
		return result.Columns[0]
	}
	return votes
}

// nameColumns returns the columns for the names of the candidates in r, and for any offices.
func (w *Writer) nameColumns(r *meeting.Round) []resultColumn {
	called := func(i int) string { return w.called(r.Verdict.Names[i].Name) }
	names := resultColumn{w.Column(terms.CandidateColumn(w.M.Election(r.Election)), 11), called}
	switch noun := w.terms.CandidateNounForVote(r); {
	case !w.Concise, w.Minutes == nil && !w.IsVietnamese():
	case prose.NamesPeople(noun):
		names.Title = w.localise(prose.NameColumn)
	default:
		names.Title = w.NamesColumnTitle(noun)
	}

	posts := terms.CandidateJobTitles(w.Writer, r.Candidates)
	if posts == nil {
		return []resultColumn{names}
	}
	names.Width = 7
	offices := document.Column{Title: w.OfficeColumnTitle(), Width: 6}
	return []resultColumn{names, {offices, func(i int) string { return posts[i] }}}
}

// majorityColumns returns the columns that relate the votes in r to the majority needed.
func (w *Writer) majorityColumns(r *meeting.Round) (columns []resultColumn) {
	results := knownResults(w.M, r)
	add := func(title lang.Text, figure func(tally.NameResult) int) {
		if !slices.ContainsFunc(results, func(n tally.NameResult) bool { return figure(n) > 0 }) {
			return
		}
		columns = append(columns, resultColumn{w.CentredColumn(title, 4), func(i int) string {
			if results[i].Uncounted > 0 && figure(results[i]) == 0 { // the number is unknown
				return notCounted
			}
			return r.FormatVotes(w.Lang(), figure(results[i]))
		}})
	}

	if !w.Concise && !r.TakesOneAnswer() {
		add(lang.Text{"Không đếm", "Not counted"}, func(n tally.NameResult) int { return n.Uncounted })
	}
	if !w.Concise {
		add(prose.RecusedColumn, func(n tally.NameResult) int { return n.Recused })
	}

	share, width := prose.ShareColumn, 4
	switch {
	case !haveSameThreshold(results):
		add(lang.Text{"Tính trên", "Out of"}, func(n tally.NameResult) int { return n.Base })
		if !w.Concise {
			add(lang.Text{"Số cần", "Needed"}, func(n tally.NameResult) int { return n.Needed })
		}
	case w.Concise:
		share, width = lang.Same(w.localise(lang.Text{"Tỷ lệ (trên %s %s)", "Share (of %s %s)"},
			w.terms.VoteCountFormatter(r)(results[0].Base), shortBaseNoun(r))), 7
	}

	if slices.ContainsFunc(results, func(n tally.NameResult) bool { return n.Percent != "" }) {
		text := func(i int) string { return results[i].ShareUnder(r.Rule).Format(w.Lang()) }
		columns = append(columns, resultColumn{w.CentredColumn(share, width), text})
	}
	return columns
}

// outcomeColumn returns the column with each candidate's outcome in r, or nil if there is none.
// A concise table leaves a plain result to the sentence that follows.
func (w *Writer) outcomeColumn(r *meeting.Round, result ballot.Result) []resultColumn {
	title, results := prose.ResultColumn, knownResults(w.M, r)
	if w.Concise && r.GradeNames() != nil {
		title = lang.Text{"Xếp loại", "Grade"}
	}
	hasOwn := slices.ContainsFunc(result.Rows, func(row ballot.Row) bool { return row.Outcome != "" })
	if !hasOwn && (r.RatesEveryCandidate() || (w.Concise && !w.marksWinners(r))) {
		return nil
	}
	return []resultColumn{{w.CentredColumn(title, 6), func(i int) string {
		own := result.Rows[i].Outcome
		if r.RatesEveryCandidate() || (own != "" && r.PlacingOf(r.Verdict, results[i]) != meeting.Unplaced) {
			return own
		}
		return w.candidateResultLabel(r, results[i])
	}}}
}
