package awards

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/paper/votes"
)

// AwardList returns the list attached to the proposal (Danh sách đề nghị khen
// thưởng): each winner's award, votes and share. As an attachment (NĐ
// 30/2020/NĐ-CP, Phụ lục I), it has no number of its own and cites the
// proposal's. It returns nil if nobody is proposed.
func AwardList(m *meeting.Meeting) []document.Document {
	elections := proposedAwards(m)
	if len(elections) == 0 {
		return nil
	}
	w, signer := newProposalWriter(m)
	w.WriteCentredItalic(w.Phrase("list.attached",
		"số tờ trình", w.ReferenceNumber(m.Info.ProposalNumber, proposalReferenceSuffix(w.M.Info)),
		"ngày", w.FormatISODate(m.Info.ProposalDate, w.BlankDate()),
		"cơ quan", prose.IssuerName(w.M.Info)))
	w.WriteBlocks(w.withAwardMotions(w.awardTable(elections)))
	w.writePercentageDenominators(elections)
	d := w.NewDocument(w.Phrase("names.list"))
	d.Draft = m.Phase() != meeting.Ended
	d.Subject = []string{w.FormatYear(m.Info.Year)}
	d.Signatures = []document.Signature{signer}
	d.Landscape = true
	return []document.Document{d}
}

// awardTable returns the table of everyone proposed for an award. It omits
// empty columns, such as scores or remarks.
func (w *Writer) awardTable(elections []*meeting.Election) document.Table {
	noun := w.terms.NomineeNoun(elections[0])
	if slices.ContainsFunc(elections, func(e *meeting.Election) bool { return w.terms.NomineeNoun(e) != noun }) {
		noun = prose.MixedNoun
	}
	t := w.NumberedTable(3,
		document.Column{Title: w.NamesColumnTitle(noun), Width: 15},
		w.Column(lang.Text{"Chức vụ, đơn vị", "Office"}, 13),
		w.Column(lang.Text{"Danh hiệu, hình thức khen thưởng", "Award"}, 15),
		document.Column{Title: w.votesColumnTitle(elections), Width: 5, Align: document.Center},
		w.CentredColumn(prose.ShareColumn, 5),
		document.Column{Title: w.rankedScoreHeading(), Width: 5, Align: document.Center},
		w.Column(prose.RemarkColumn, 9),
	)
	var nouns []lang.Text
	for _, election := range elections {
		award := election.OnPaper()
		if namesGrantor(election) {
			award += " (" + election.VerbForAwardResult() + ")"
		}
		for _, x := range w.M.Wins(election) {
			nouns = append(nouns, w.terms.ChooseCandidateNoun(election, x.Candidate))
			share := votes.KnownResult(w.M, x.Round, x.Result).ShareUnder(x.Round.Rule)
			prose.AddNumberedRow(&t, x.Name, w.CandidateWithOffice(x.Candidate).Office, award,
				w.formatWinnerVotes(x), share.Format(w.Lang()), w.FormatPoints(w.M.Total(x.Unit)),
				strings.TrimSpace(w.howWonRemark(x)+" "+w.votes.QuorumRemark(x)))
		}
	}
	if w.MeetingType.IsCouncil {
		return w.groupAwardRowsByWinnerType(t, nouns)
	}
	return prose.WithoutEmptyColumns(t)
}

// withAwardMotions returns t with a group of rows for any [Writer.awardMotions]. A motion does not say which
// of its words are the name and which the award, so it spans the columns.
func (w *Writer) withAwardMotions(t document.Table) document.Table {
	if t.Data != nil { // spreadsheets are made from it
		t.Data = new(w.withAwardMotions(*t.Data))
	}

	addRow := func(number, text string) {
		t.Rows = append(t.Rows, append([]string{number, text}, make([]string, len(t.Columns)-2)...))
	}
	for i, d := range w.awardMotions() {
		if i == 0 {
			t.Headings = append(t.Headings, len(t.Rows))
			addRow("", w.Localise(lang.Text{"Đề nghị được biểu quyết riêng", "Proposed by a motion"}))
		}
		motion, support := w.votes.ListedDecisionText(d), w.votes.SupportInBrackets(w.M.Round(d.Round))
		words := prose.AsClause(prose.WithoutMarkup(motion)) + support
		if prose.IsMultiline(motion) { // after its last line, the votes would seem to be for one name
			words = strings.TrimSpace(support + " " + prose.WithoutMarkup(motion))
		}
		addRow(strconv.Itoa(i+1), words)
		t.Merges = append(t.Merges, markup.Merge{Row: len(t.Rows), Column: 1, Rows: 1, Columns: len(t.Columns) - 1})
	}
	return t
}

// groupAwardRowsByWinnerType returns a copy of the table of award winners in
// the layout that an awards council uses. The rows are grouped under two
// headings, for collectives and for individuals, and an empty column is added
// for the winners' merits. winnerTypes[i] is the group of table.Rows[i].
func (w *Writer) groupAwardRowsByWinnerType(table document.Table, winnerTypes []lang.Text) document.Table {
	merits, at, letter := document.Column{Title: "Tóm tắt thành tích", Width: 16}, len(table.Columns)-1, 'A'
	t := document.Table{
		Columns: slices.Insert(slices.Clone(table.Columns), at, merits), Data: new(prose.WithoutEmptyColumns(table)),
	}
	t.Columns[0].Width++
	// The last group has the winners whom the record does not classify.
	for _, noun := range []lang.Text{prose.CollectivesNoun, prose.IndividualsNoun, prose.MixedNoun} {
		var rows [][]string
		for i, row := range table.Rows {
			if winnerTypes[i] == noun || (winnerTypes[i] == prose.NeutralNoun && noun == prose.MixedNoun) {
				rows = append(rows,
					slices.Concat([]string{strconv.Itoa(len(rows) + 1)}, row[1:at], []string{""}, row[at:]))
			}
		}
		if rows != nil {
			label := prose.NormaliseUpper(w.Localise(noun)) + ": " + w.FormatCount(len(rows))
			head := append([]string{string(letter) + ".", label}, make([]string, at)...)
			t.Rows, letter = slices.Concat(t.Rows, [][]string{head}, rows), letter+1
		}
	}
	return prose.WithoutEmptyColumns(t, merits.Title)
}

// votesColumnTitle returns the title of the votes column, which depends on
// whether the awards were decided by ballot, by hands or without figures.
func (w *Writer) votesColumnTitle(elections []*meeting.Election) string {
	var heads []string
	for _, e := range elections {
		for _, x := range w.M.Wins(e) {
			noun := terms.NounForNumberOfVotes(x.Round.Method)
			if x.Round.Stated != nil {
				noun = lang.Text{"kết quả", "result"}
			}
			if head := w.Localise(noun); !slices.Contains(heads, head) {
				heads = append(heads, head)
			}
		}
	}
	return prose.UpperFirst(strings.Join(heads, ", "))
}

// writePercentageDenominators writes the total that the winners' percentages
// are calculated from, such as the number of members. It writes it once if all
// awards share a total, or else for each award.
func (w *Writer) writePercentageDenominators(elections []*meeting.Election) {
	var bases, perAward []string
	for _, e := range elections {
		awardBases := w.percentageDenominators(e)
		if len(awardBases) > 0 {
			bases = append(bases, awardBases...)
			perAward = append(perAward, e.OnPaper()+": "+prose.JoinSemicolons(awardBases))
		}
	}
	bases = slices.Compact(bases)
	switch len(bases) {
	case 0:
	case 1:
		w.WriteParagraph(w.Localise(lang.Text{"Tỷ lệ tính trên %s.", "Percentages are of %s."}, bases[0]))
	default:
		format := lang.Text{
			"Tỷ lệ tính trên tổng số, theo từng danh hiệu: %s.", "Percentages, award by award, are of: %s.",
		}
		w.WriteParagraph(w.Localise(format, prose.JoinSemicolons(perAward)))
	}
}

// percentageDenominators names the totals that the percentages of the winners of
// e are calculated from. If the totals differ, each names its round.
func (w *Writer) percentageDenominators(e *meeting.Election) []string {
	var bases, withRounds []string
	for _, x := range w.M.Wins(e) {
		base := w.DescribePercentageDenominator(x)
		withRound := base + " (" + w.terms.RoundLabel(x.Round.Number) + ")"
		if base != "" && !slices.Contains(withRounds, withRound) {
			bases, withRounds = append(bases, base), append(withRounds, withRound)
		}
	}
	bases = slices.Compact(bases)
	if len(bases) > 1 && len(w.M.DeclaredOn(e)) > 1 {
		return withRounds
	}
	return bases
}

// formatWinnerVotes formats the number of votes that a winner received. If the
// winner was chosen by general consent, it says so instead. For a result without
// figures, it returns the stated support, which may be empty.
func (w *Writer) formatWinnerVotes(x meeting.Win) string {
	if stated := x.Round.Stated; stated != nil {
		return prose.UpperFirst(strings.TrimLeft(votes.DescribeUncountedOutcome(w.Lang(), *stated), ", "))
	}
	if x.Round.Method == meeting.Consensus {
		return w.Localise(lang.Text{"Nhất trí", "Unopposed"})
	}
	return x.Round.FormatVotes(w.Lang(), x.Result.Agree)
}

// howWonRemark returns text stating how the winner's tie was settled, or in
// which later round they won, or that their votes are only first choices. It returns
// "" for any other first-round win.
func (w *Writer) howWonRemark(x meeting.Win) string {
	switch {
	case x.Round.IsCountedInStages():
		return w.Localise(lang.Text{"Số phiếu là số phiếu ưu tiên 1", "The votes are first choices"})
	case x.Settled:
		return w.Localise(lang.Text{"%s, %s", "%s; %s"},
			prose.UpperFirst(w.Localise(terms.TiedAdjective(x.Round.Method))),
			terms.TieBreakLabels[x.Round.Settlement.Way])
	case x.Round.Number > 1:
		return w.Localise(lang.Text{"Kết quả lần %d", "Result of round %d"}, x.Round.Number)
	}
	return ""
}

// DescribePercentageDenominator names the total that a winner's percentage is
// calculated from, such as "13 members". It returns "" if there is no
// percentage.
func (w *Writer) DescribePercentageDenominator(x meeting.Win) string {
	n := votes.KnownResult(w.M, x.Round, x.Result)
	if n.Percent == "" {
		return ""
	}
	return w.Localise(lang.Same("%s %s"), w.terms.VoteCountFormatter(x.Round)(n.Base), terms.BaseNoun(x.Round))
}
