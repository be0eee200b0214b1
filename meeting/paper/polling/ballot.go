package polling

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// ballotPaper holds the data for printing the ballot paper of one secret vote
// and the forms for counting it by hand.
type ballotPaper struct {
	*writer     // supplies the wording; a ballot paper does not use its body
	election    *meeting.Election
	names       []meeting.Candidate // in ballot order; empty until someone is nominated
	rule        tally.Rule
	roundNumber int
	final       bool           // the list of candidates can no longer change
	round       *meeting.Round // nil if the round has not opened
	parts       []ballotPaper  // the votes on a combined ballot paper; otherwise nil
	isPart      bool           // this is one of the parts of a combined ballot paper
	lineOffset  int            // number of lines above this part on a combined ballot paper
	draftMark   lang.Text      // printed on a small paper if it is a draft

	isForOrAgainst bool // see meeting.Round.IsForOrAgainst
}

// ballotPapersOf returns a ballot paper for each election or award that is
// decided by secret ballot, unless it was set aside before any vote, or its seats are in doubt.
// After the meeting has closed, it returns a ballot paper for each secret vote that is not void.
func ballotPapersOf(m *meeting.Meeting) (out []ballotPaper) {
	for _, e := range m.ElectionsInUse() {
		if m.Phase() == meeting.Ended {
			for _, r := range m.RoundsOn(e) {
				if r.State != meeting.Void && r.Method.Secret() {
					out = append(out, ballotPaperForRound(m, r))
				}
			}
			continue
		}
		setAside := m.LastRound(e) == nil && m.IsPostponedOrSkipped(e)
		isInDoubt := slices.ContainsFunc(append(m.SheetOf(e), e), (*meeting.Election).HasSeatsInDoubt)
		if s, secret := currentBallotPaper(m, e); secret && !setAside && !isInDoubt {
			out = append(out, s)
		}
	}
	return mergeCombinedPapers(out)
}

// currentBallotPaper returns the ballot paper for the election or award e, and
// reports whether the vote is secret. The paper is for the open round of
// voting, or else the next round, or else the last one.
func currentBallotPaper(m *meeting.Meeting, e *meeting.Election) (s ballotPaper, secret bool) {
	last := m.LastRound(e)
	next, err := m.NextRound(e)
	coming := err == nil && (!next.RunOff || last.Offers(meeting.RunOff))
	s = ballotPaper{
		writer: newWriter(m), election: e, names: m.Ballot(e, m.Candidates(e)), rule: e.Rule.Rule,
		roundNumber: len(m.RoundsOn(e)) + 1,
	}
	switch {
	case coming:
		s.names, s.rule, s.final = next.Candidates, e.Rule.WithQuota(next.Seats), true
	case last != nil:
		return ballotPaperForRound(m, last), last.Method.Secret()
	}

	if rule, forOrAgainst := m.NextRoundRule(e, e.Rule.Method); forOrAgainst {
		s.rule, s.isForOrAgainst = rule.Rule, true
	}
	return s, e.Rule.Method.Secret()
}

func ballotPaperForRound(m *meeting.Meeting, r *meeting.Round) ballotPaper {
	return ballotPaper{
		writer: newWriter(m), election: m.Election(r.Election), names: r.Candidates, rule: r.Rule,
		roundNumber: r.Number,
		final:       true, round: r, isForOrAgainst: r.IsForOrAgainst(),
	}
}

// votePurpose returns the purpose and round of the ballot paper as a phrase,
// such as "bầu Trưởng Cụm, lần 2" (to elect the head, round 2).
func (s ballotPaper) votePurpose() string {
	return s.terms.PurposeOfVotes(s.electionsAndAwards()) + s.roundSuffix()
}

// roundSuffix returns a suffix such as ", round 2", or "" for the first round.
func (s ballotPaper) roundSuffix() string {
	if s.roundNumber > 1 {
		return ", " + s.terms.RoundLabel(s.roundNumber)
	}
	return ""
}

// fileName returns an unused file name that has the given prefix and identifies
// the vote.
func (s ballotPaper) fileName(used prose.FileNamer, prefix lang.Text) string {
	subject := s.fileNameSubject(s.electionsAndAwards())
	if s.roundNumber > 1 {
		subject += " " + s.terms.RoundLabel(s.roundNumber)
	}
	return used.UniqueName(s.LocaliseFileName(prefix), subject)
}

// candidateNoun returns the noun for the candidates. If there are none yet, it
// returns the usual noun for the election or award.
func (s ballotPaper) candidateNoun() lang.Text {
	return s.terms.ChooseCandidateNoun(s.election, s.names...)
}

// namesColumnTitle returns the title of the column of candidates.
func (s ballotPaper) namesColumnTitle() string {
	if s.parts != nil {
		return s.Localise(prose.CandidateColumn)
	}
	if noun := s.candidateNoun(); !prose.NamesPeople(noun) {
		return s.NamesColumnTitle(noun)
	}
	return s.Localise(prose.NameColumn)
}

// isDraft reports whether the list of candidates on the ballot paper may still
// change. A ballot paper without candidates is never a draft.
func (s ballotPaper) isDraft() bool { return !s.final && !s.hasNoCandidates() }

func (s ballotPaper) hasNoCandidates() bool { return len(s.names) == 0 }

// candidateRows returns a numbered table row for each candidate, or blank rows
// if there are none yet. Each row ends with the given number of empty cells.
func (s ballotPaper) candidateRows(emptyCells int) (rows [][]string) {
	for i, line := range s.candidateLines() {
		rows = append(rows, append([]string{strconv.Itoa(s.lineOffset + i + 1), line}, make([]string, emptyCells)...))
	}
	return rows
}

// candidateLines returns the candidates' names or, if there are none yet,
// enough empty lines to write them on. A person who is graded also has their job
// title.
func (s ballotPaper) candidateLines() []string {
	const usualCandidates = 8
	if s.hasNoCandidates() {
		return make([]string, max(s.rule.Quota, min(usualCandidates, max(1, len(s.M.Units)))))
	}
	lines := meeting.Names(s.names)
	if !ballot.GradesEveryCandidate(s.rule) {
		return lines
	}

	for i, post := range terms.CandidateJobTitles(s.Writer, s.names) {
		if post != "" {
			lines[i] += ", " + post
		}
	}
	return lines
}

// Ballots implements [thuky/meeting/paper.Ballots]. draftMark is printed on each small
// ballot paper whose list may still change.
func Ballots(m *meeting.Meeting, draftMark lang.Text) []document.Document {
	var out []document.Document
	used := prose.FileNamer{}
	for _, s := range ballotPapersOf(m) {
		s.draftMark = draftMark
		prefix := lang.Text{"phieu-binh-xet", "ballot-paper"}
		switch {
		case s.isElection():
			prefix[lang.Vietnamese] = "phieu-bau"
		case s.election.IsChoice():
			prefix[lang.Vietnamese] = "phieu-chon"
		}
		name := s.heading()
		if s.hasNoCandidates() {
			prefix = lang.Text{prefix[lang.Vietnamese] + "-de-trong", "blank-ballot-paper"}
			name += s.Localise(lang.Text{" (danh sách để trống)", " (without names)"})
		}
		d := s.NewCutOuts(name, s.printedPages())
		d.File = s.fileName(used, prefix)
		for _, e := range s.electionsAndAwards() {
			d.Decides = append(d.Decides, string(e.ID))
		}
		d.Draft, d.Blank = s.isDraft(), s.hasNoCandidates()
		out = append(out, d)
	}
	return append(out, motionBallotPapers(m, used)...)
}

// printedPages returns enough full pages of ballot papers for all members, and
// one more page to replace spoiled ones. A weighted paper has a page of its own.
func (s ballotPaper) printedPages() []document.Block {
	if s.rule.Weighted {
		const rowHeight = 1.5 // leaves space for the lines about the card
		return ballotPagesForVotingCards(s.M, s.round, s.rule, s.contentBlocks(pageGrid{1, 1, rowHeight}))
	}
	g := s.choosePageGrid()
	return s.pagesForAllMembers(s.contentBlocks(g), g)
}

// pagesForAllMembers returns enough full pages of a ballot paper with the given content for all
// members, and one spare page.
func (w *writer) pagesForAllMembers(content []document.Block, g pageGrid) []document.Block {
	perPage := g.across * g.down
	pages := (w.M.Turnout().Members+perPage-1)/perPage + 1
	if perPage > 1 {
		return slices.Repeat([]document.Block{document.Sheet{Across: g.across, Down: g.down, Paper: content}}, pages)
	}
	return slices.Repeat(append([]document.Block{document.Break{}}, content...), pages)[1:]
}

// contentBlocks returns the content of one ballot paper: a space for the stamp
// beside the heading and instructions, and the candidates below.
func (s ballotPaper) contentBlocks(g pageGrid) []document.Block {
	boxes := s.form().Boxes
	widths := s.columnWidths(g)
	marks := s.NumberedTable(widths[0], document.Column{Title: s.namesColumnTitle(), Width: widths[1]})
	marks.Rows, marks.Tall = s.candidateRows(len(boxes)), g.rowHeight
	for i, box := range boxes {
		marks.Columns = append(marks.Columns, s.CentredColumn(box, widths[2+i]))
	}
	var out []document.Block
	if s.isDraft() && g.across*g.down > 1 { // a full page gets the Document's own draft mark
		out = append(out, prose.Centred(document.Run{Text: s.Localise(s.draftMark), Bold: true}))
	}
	return append(out, s.ballotPaperHead(s.heading(), s.instructions()),
		s.terms.WithGroupHeadings(marks, s.candidateGroups()))
}

// ballotPaperHead returns the top of a ballot paper: a space for the stamp, beside
// the heading and the instructions.
func (w *writer) ballotPaperHead(heading, instructions string) document.Table {
	above, inside := w.stampCaption()
	return document.Table{
		Columns: []document.Column{
			{Title: above, Width: stampWidth, Align: document.Center},
			{Title: heading, Width: instructionsWidth},
		},
		Rows: [][]string{{inside, instructions}}, Tall: stampLines,
	}
}

// stampCaption returns the words above and inside the space for the stamp. Vietnamese tellers have
// no seal, so their ballot papers name the organisation, whose seal goes over that name. A long
// name goes inside, where it takes no height from the candidates.
func (w *writer) stampCaption() (above, inside string) {
	const maxLettersAbove = 32
	switch organisation := prose.NormaliseUpper(prose.IssuerName(w.M.Info)); {
	case !w.IsVietnamese() || w.HasCustomPhrase("ballot.stamp"):
		return w.Phrase("ballot.stamp"), ""
	case len([]rune(organisation)) > maxLettersAbove:
		return "", organisation
	default:
		return organisation, ""
	}
}

// form returns the content that the type of ballot paper prescribes. A combined
// ballot paper takes the form of the vote that needs the most boxes.
func (s ballotPaper) form() ballot.Form {
	var forms []ballot.Form
	for _, part := range s.partsOrSelf() {
		forms = append(forms, ballot.TypeForRule(part.rule).PrintedPaperLayout(ballot.PrintedPaperWording{
			Wording: s.terms.NumberFormatsForSentences(),
			Phrase:  s.Phrase,
			Noun:    part.singularCandidateNoun(),
			Lines:   len(part.candidateLines()),
		}))
	}
	return slices.MaxFunc(forms, func(a, b ballot.Form) int { return len(a.Boxes) - len(b.Boxes) })
}

func (s ballotPaper) isElection() bool { return s.election.Office != meeting.Award }

// heading returns the heading of the ballot paper, such as "PHIẾU BÌNH XÉT ĐỀ
// NGHỊ TẶNG CỜ THI ĐUA CỦA CHÍNH PHỦ NĂM 2020".
func (s ballotPaper) heading() string {
	key := "ballot.name"
	if s.isElection() || s.election.IsChoice() {
		key = "ballot.name-office"
	}
	purpose := s.terms.PurposeOfVotes(s.electionsAndAwards())
	if ballot.GradesEveryCandidate(s.rule) { // the heading already has the word for a ballot paper
		key, purpose = "ballot.name-office", prose.WithoutRepeat("lấy phiếu", purpose)
	}
	heading := s.Phrase(key, "mục đích", purpose)
	if !s.IsVietnamese() {
		return prose.UpperFirst(heading + s.roundSuffix())
	}
	if year := s.yearInHeading(); !strings.Contains(name.Fold(heading), year) { // it is printed once
		heading += year
	}
	return prose.NormaliseUpper(heading + s.roundSuffix())
}

// yearInHeading returns the words that end a Vietnamese heading with a year. An award
// is for the year under review, and the heads of a group of organisations serve in
// the next. It returns "" for other elections, because the record has no term for them.
func (s ballotPaper) yearInHeading() string {
	switch {
	case s.election.IsChoice():
		return ""
	case !s.isElection():
		return " năm " + s.M.Info.YearName(s.M.Info.Year)
	case s.M.Info.Settings.Persons, s.election.Office == meeting.OtherOffice:
		return ""
	}
	return " năm " + s.M.Info.YearName(s.M.Info.Year+1)
}

// instructions returns the text that names the organisation, explains how to
// mark the ballot paper, and lists the conditions that make it invalid.
func (s ballotPaper) instructions() string {
	if s.parts != nil {
		return s.combinedInstructions()
	}
	form := s.form()
	invalid := append([]string{s.Phrase("ballot.foreign")}, form.Invalid...)
	facts := []any{
		"cụm", prose.AsClause(prose.OrganisationName(s.M.Info)), "số lượng", s.terms.FormatSeatCount(s.rule),
		"loại", s.Localise(s.candidateNoun()), "cách đánh dấu", form.Instruction,
		"lý do", strings.Join(invalid, s.ChooseByLanguage("; ", ", or ")), "ghi chú", s.M.Info.Notice,
	}
	switch {
	case ballot.GradesEveryCandidate(s.rule): // there are no seats to mention
		return s.Phrase("ballot.guide-rating", facts...)
	case s.hasNoCandidates():
		return s.terms.PhraseForElectionOrAward(s.election, "ballot.guide-blank", facts...)
	}
	return s.terms.PhraseForElectionOrAward(s.election, "ballot.guide", facts...)
}

// singularCandidateNoun returns the noun for one candidate.
func (s ballotPaper) singularCandidateNoun() string {
	if noun := s.candidateNoun(); noun != prose.MixedNoun && noun != prose.NeutralNoun {
		return s.Localise(lang.Text{noun[lang.Vietnamese], "name"})
	}
	return s.Localise(lang.Text{"tên", "name"})
}

// candidateGroups returns the group of each name on the ballot paper, or nil if there are
// no groups.
func (s ballotPaper) candidateGroups() []meeting.NomineeGroup {
	switch {
	case s.round != nil:
		return s.round.Groups
	case s.election == nil:
		return nil
	}
	return s.election.GroupsOf(s.names)
}
