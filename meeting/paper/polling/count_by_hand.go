package polling

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/paper/votes"
	"thuky/meeting/tally"
)

// BlankCounts returns tellers' reports to fill in by hand if no computer is
// available (Biên bản kiểm phiếu), one for each secret vote. They follow the
// layout of Counts, with blanks for the results.
func BlankCounts(m *meeting.Meeting) []document.Document {
	var out []document.Document
	used := prose.FileNamer{}
	for _, s := range ballotPapersOf(m) {
		w := newWriter(m)
		s.writeBlankReport(w)
		file := s.fileName(used, lang.Text{"bien-ban-kiem-phieu-de-trong", "blank-tellers-report"})
		out = append(out, w.newTellersDocument(file, "names.count", s.votePurpose()))
	}
	return out
}

// blankPaperCountsFormat formats the numbers of ballot papers in a count by
// hand.
var blankPaperCountsFormat = lang.Text{
	"Số phiếu phát ra: %s; thu về: %s; hợp lệ: %s; không hợp lệ: %s (lý do: %s).",
	"Papers issued: %s; returned: %s; valid: %s; invalid: %s (reasons: %s).",
}

// writeBlankPaperCounts writes blanks for the numbers of ballot papers.
// reasonBlank is the blank for the reasons why some are invalid.
func (s ballotPaper) writeBlankPaperCounts(w *writer, reasonBlank string) {
	if s.isPart {
		w.WriteParagraph(w.Localise(votes.PartPaperCountsFormat, blank, blank+" ("+reasonBlank+")"))
		return
	}
	valid := blank
	if ballot.TypeForRule(s.rule).ParserForTypedTotals().Blank {
		valid = w.Localise(lang.Text{"%s (trong đó không đánh dấu: %s)", "%s (blank: %s)"}, blank, blank)
	}
	w.WriteParagraph(w.Localise(blankPaperCountsFormat, blank, blank, valid, blank, reasonBlank))
	if s.rule.Weighted {
		w.WriteParagraph(w.Localise(votes.VotesOnPapersFormat, blank, blank, blank, blank))
	}
}

func (s ballotPaper) writeBlankReport(w *writer) {
	w.WriteField("minutes.begun", w.BlankDateTime())
	w.WriteField("minutes.place", prose.AsSentence(prose.TextOrBlankField(s.M.Info.Place)))
	w.WriteField("minutes.tellers", prose.AsSentence(w.JoinNames(w.TellerNames())))
	if len(w.TellerNames()) == 0 {
		w.WriteBlankLine()
	}
	members := w.FormatCount(s.memberCount())
	w.WriteLabelled(w.attendance.VotersLabel(),
		w.Phrase("count.called", "triệu tập", members, "có mặt", blank, "vắng mặt", blank))
	s.writeEachVote(w, ballotPaper.writeBlankResult)
	w.WritePhrase("count.ended", "thời gian", w.BlankDateTime())
}

// writeBlankResult writes the rule of one vote, and blanks for its figures and
// result.
func (s ballotPaper) writeBlankResult(w *writer) {
	if !ballot.GradesEveryCandidate(s.rule) {
		w.votes.WriteSeatCount(s.election, s.terms.FormatSeatCount(s.rule))
	}
	rule := w.terms.UseAwardTermsUnlessElection(s.election, s.ruleWords())
	w.WritePhrase("votes.rule", "thể lệ", rule+"; "+terms.MarkWords(w, s.rule, w.FormatCount))
	s.writeBlankPaperCounts(w, blank+blank+blank)
	w.WriteParagraph(s.votesNeededSentence())
	t := w.NumberedTable(4, w.Column(terms.CandidateColumn(s.election), 15))
	t.Tall = handwrittenFigureHeight
	for _, title := range ballot.TypeForRule(s.rule).Result(w.terms.PlainFigures(), tally.Verdict{}).Columns {
		t.Columns = append(t.Columns, w.CentredColumn(title, 5))
	}
	if s.hasShares() {
		t.Columns = append(t.Columns, w.CentredColumn(prose.ShareColumn, 5))
	}
	t.Columns = append(t.Columns, w.CentredColumn(prose.ResultColumn, 6))
	t.Rows = s.candidateRows(len(t.Columns) - 2)
	w.WriteBlocks(t)
	w.WriteLabelled(w.Localise(votes.DeclaredResultLabel.Timed, w.BlankTime()), s.winnersIntroduction())
	for range s.winnerLineCount() {
		w.WriteBlankLine()
	}
	tieLabel := lang.Text{
		"Bằng phiếu, cách giải quyết và lý do (nếu có)", "A tie, how it was settled, and why (if any)",
	}
	w.WriteLabelled(w.Localise(tieLabel), "")
	w.WriteBlankLine()
}

// ruleWords describes the votes that a candidate needs, without a full stop.
func (s ballotPaper) ruleWords() string {
	if s.isForOrAgainst {
		return s.Localise(terms.ForOrAgainstRule)
	}
	return terms.RuleWords(terms.SpeakerAbout(s, s.election), meeting.SecretPapers, s.rule, s.FormatCount)
}

// hasShares reports whether the tellers calculate a pass mark and each candidate's share.
func (s ballotPaper) hasShares() bool { return ballot.UsesMajority(s.rule) && !s.isForOrAgainst }

// handwrittenFigureHeight is the height, in lines, of a row for handwritten
// figures.
const handwrittenFigureHeight = 2

// winnerLineCount returns the number of blank lines for the winners: one per
// seat or candidate, within limits.
func (s ballotPaper) winnerLineCount() int {
	const minLines, maxLines = 2, 6
	n := len(s.names)
	if s.rule.Quota > 0 {
		n = s.rule.Quota
	}
	return min(max(n, minLines), maxLines)
}

// winnersIntroduction returns the words that introduce the handwritten names of
// the winners.
func (s ballotPaper) winnersIntroduction() string {
	inStages := ballot.DefinitionOf(s.rule).HasStages // the report's figures are then only first choices
	switch {
	case ballot.GradesEveryCandidate(s.rule):
		return ""
	case !s.IsVietnamese() && inStages && s.election.IsChoice():
		return "in the order chosen"
	case !s.IsVietnamese() && inStages:
		return "in order of election"
	case !s.IsVietnamese():
		return "in order of votes"
	case s.election.IsChoice():
		return s.StyleForDecisions().Localise(lang.Text{"Hội nghị %s:", "%s:"},
			s.terms.ElectionOrAwardPurpose(s.election))
	case s.isElection():
		office := prose.TrimElectionVerb(true, s.election.OnPaper())
		if meeting.IsByElection(office) {
			return s.ForDecidingBody().Localise(lang.Text{"Hội nghị bầu %s:", "elected %s:"}, prose.LowerFirst(office))
		}
		if s.terms.MayElectCommittee(s.election) {
			return s.ForDecidingBody().Localise(lang.Text{"Hội nghị bầu %s gồm:", "elected to %s:"}, office)
		}
		return s.ForDecidingBody().Localise(lang.Text{"Hội nghị bầu giữ nhiệm vụ %s:", "elected %s:"}, office)
	}
	format := lang.Text{"Hội nghị %s cho %s %s, theo số phiếu từ cao xuống thấp:", "%s, %s %s, in order of votes:"}
	if inStages {
		format = lang.Text{"Hội nghị %s cho %s %s, theo thứ tự được chọn:", "%s, %s %s, in order of election:"}
	}
	return s.StyleForDecisions().Localise(format, s.terms.ElectionOrAwardPurpose(s.election), blank,
		s.Localise(s.candidateNoun()))
}

// memberCount returns the number of members in the round or, if it has not
// opened, the current number.
func (s ballotPaper) memberCount() int {
	if s.round != nil {
		return s.round.Members
	}
	return s.M.Turnout().Members - len(s.M.Interested())
}

// votesNeededSentence returns a sentence stating how many votes a candidate
// needs. It gives the number if that is known before the count, as it is for a
// share of all members. Otherwise it has blanks.
func (s ballotPaper) votesNeededSentence() string {
	members := s.memberCount()
	baseIsKnown := s.rule.Base == tally.Members && !s.rule.Weighted && !s.M.Turnout().Unknown.Members
	switch {
	case !s.hasShares(): // the rule above has said how it decides
		return ""
	case s.rule.Threshold.Num == 0 || baseIsKnown:
		return terms.Needed(s, meeting.SecretPapers, s.rule,
			tally.NameResult{Base: members, Needed: s.rule.Needed(members)}, s.FormatCount)
	default:
		base := lang.Same("%s (" + blank + ")").With(terms.MajorityBaseNoun(meeting.SecretPapers, s.rule))
		return s.Localise(lang.Text{"Cần %s: %s phiếu.", "Needed, %s: %s votes."},
			terms.DescribeRequiredShare(s, s.rule.Threshold, s.rule.Strict, base, s.FormatCount), blank)
	}
}

// TallySheets returns the sheets on which tellers count by hand if no computer
// is available (Phiếu kiểm), one for each secret vote. Each candidate has a box
// per ballot paper, in groups of five, for each mark. If there are no
// candidates yet, the rows are blank. No regulation prescribes this form.
func TallySheets(m *meeting.Meeting) []document.Document {
	var out []document.Document
	used := prose.FileNamer{}
	for _, s := range ballotPapersOf(m) {
		w := newWriter(m)
		s.writeEachVote(w, func(part ballotPaper, w *writer) {
			part.writeBlankPaperCounts(w, blank+blank)
			w.WriteBlocks(part.tallyTable())
		})
		stroke := lang.Text{"gạch một ô vuông", "strike one square"}
		switch {
		case s.rule.Weighted || s.rule.Paper == tally.Cumulative:
			stroke = lang.Text{"chép số phiếu của tờ đó", "copy its votes"}
		case s.tallyBoxes() == "":
			stroke = lang.Text{"ghi một vạch", "make one stroke"}
		}
		w.WriteItalic(w.Localise(s.form().TallyInstruction, stroke))
		file := s.fileName(used, lang.Text{"phieu-kiem", "tally-sheet"})
		d := w.newTellersDocument(file, "names.tally", s.votePurpose())
		d.Letterhead.Number = ""
		out = append(out, d)
	}
	return out
}

// tallyTable returns the table of a tally sheet, with boxes and a total for
// each candidate and mark.
func (s ballotPaper) tallyTable() document.Table {
	const maxMarksAcross = 2
	boxes := s.tallyBoxes()
	if len(s.form().Tallied) > maxMarksAcross {
		return s.tallyTableByMark(boxes)
	}
	t := s.NumberedTable(6, document.Column{Title: s.namesColumnTitle(), Width: 15})
	t.Tall = prose.SignatureRowHeight
	for _, title := range s.form().Tallied {
		t.Columns = append(t.Columns, s.Column(title, 19), s.Column(prose.TotalColumn, 7))
	}
	for _, row := range s.candidateRows(len(t.Columns) - 2) {
		for i := 2; i < len(row); i += 2 {
			row[i] = boxes
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// tallyTableByMark returns the table of a tally sheet whose marks do not fit across
// the page. Each candidate has a row for each mark, with the given boxes.
func (s ballotPaper) tallyTableByMark(boxes string) document.Table {
	t := s.NumberedTable(6,
		document.Column{Title: s.namesColumnTitle(), Width: 19},
		s.Column(lang.Text{"Ô được chọn", "Box marked"}, 15),
		s.Column(lang.Text{"Kiểm", "Tally"}, 26),
		s.Column(prose.TotalColumn, 7),
	)
	marks := s.form().Tallied
	for _, candidate := range s.candidateRows(0) {
		for _, mark := range marks {
			t.Rows = append(t.Rows, []string{candidate[0], candidate[1], s.Localise(mark), boxes, ""})
			candidate = []string{"", ""}
		}
	}
	return t
}

// tallyBoxes returns the tick boxes for one candidate and mark, or "" if the tellers
// write strokes or numbers of votes instead.
func (s ballotPaper) tallyBoxes() string {
	if s.rule.Weighted || s.rule.Paper == tally.Cumulative {
		return ""
	}
	return tickBoxes(s.M.Turnout().Members)
}

// tickBoxes returns a string of tick boxes for counting votes by hand: one per
// ballot paper, in groups of five. If the boxes would fill the page it returns
// "", and the tellers make strokes instead.
func tickBoxes(papers int) string {
	const box, maxBoxes = "□", 100
	if papers > maxBoxes {
		return ""
	}
	var groups []string
	for left := papers; left > 0; left -= 5 {
		groups = append(groups, strings.Repeat(box, min(left, 5)))
	}
	return strings.Join(groups, "  ")
}
