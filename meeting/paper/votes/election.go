package votes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// This file introduces a round of an election or award.

// writeElectionHeading writes the heading of the vote r. The full record has one for each round.
// Concise minutes have one for the election, unless the heading of its item is enough.
func (w *Writer) writeElectionHeading(r *meeting.Round) {
	if !w.Concise && hasRule(r) {
		w.WriteHeading(3, prose.UpperFirst(w.terms.VoteName(r)))
		return
	}
	item := cmp.Or(w.M.Item(w.PrintedUnder(r)), &meeting.Item{})
	isNamed := strings.Contains(prose.SpacedWords(item.Name), prose.SpacedWords(w.terms.OfficeOrAwardName(r)))
	namesItself := w.IsVietnamese() && r.Stated != nil && !w.M.Election(r.Election).IsChoice()
	isAlone := len(w.electionsVotedOnUnder(item.ID)) == 1 && !item.Untitled && !w.hasOtherElection(item, r)
	if w.sharesHeading(r) || (isAlone && (isNamed || namesItself)) {
		return
	}
	title := w.terms.VotePurpose(r)
	if w.IsVietnamese() && !w.terms.IsElection(r) && !r.RatesEveryCandidate() && !w.HasCustomPhrase("votes.purpose") {
		title = w.terms.OfficeOrAwardName(r)
	}
	w.WriteHeading(3, w.electionHeadingLetter(r.Election, item.ID)+" "+prose.UpperFirst(title))
}

// electionHeadingLetter returns the letter, such as "a)", that starts the heading of an election
// or award under an agenda item. It returns "" if the item has only one, or does not have this
// one. Only concise Vietnamese minutes have letters.
func (w *Writer) electionHeadingLetter(election, item meeting.ID) string {
	elections := w.electionsVotedOnUnder(item)
	if at := slices.Index(elections, election); at >= 0 && w.Concise && w.IsVietnamese() {
		return prose.VietnameseListLetter(at, len(elections))
	}
	return ""
}

// electionsVotedOnUnder returns the elections and awards that are reported under an agenda item, in
// order. It includes those that the secretary moved away, because the item's name may mention them.
func (w *Writer) electionsVotedOnUnder(agendaItemID meeting.ID) (elections []meeting.ID) {
	for _, r := range w.M.Rounds {
		if r.IsMotion() || slices.Contains(elections, r.Election) {
			continue
		}
		if w.ReportedUnder(r) == agendaItemID || w.PrintedUnder(r) == agendaItemID {
			elections = append(elections, r.Election)
		}
	}
	return elections
}

func (w *Writer) writeCandidates(r *meeting.Round) { w.Minutes.WriteCandidatesBeforeVote(r) }

// methodName returns the name of the method of r. It calls a ballot secret only if somebody said so.
func (w *Writer) methodName(r *meeting.Round) lang.Text {
	if w.isOnlyProposed(meeting.DefaultSecrecy, r) {
		return lang.Text{terms.NounForVotingMethod(r.Method)[lang.Vietnamese], "vote"}
	}
	return w.terms.MethodName(r)
}

// WriteBallot writes the passage of [meeting.BallotKey]. It names the election if there are several,
// and the subheading has gone to another item with the result.
func (w *Writer) WriteBallot(r *meeting.Round) {
	method := w.methodSentences(r)
	if !w.Concise || method == "" || w.AwardVotesReportedInSameTable(r) != nil {
		return
	}

	isAwayFromResult := w.M.SectionOf(meeting.BallotKey(r.ID)) != w.sectionOf(r)
	if isAwayFromResult && len(w.M.ElectionsInUse()) > 1 {
		w.WriteLabelled(prose.UpperFirst(w.terms.OfficeOrAwardName(r)), method)
		return
	}
	w.WriteParagraph(method)
}

// methodUnlessAbove is like methodSentences, but returns "" if they have a passage of their own.
func (w *Writer) methodUnlessAbove(r *meeting.Round) string {
	if w.M.SectionOf(meeting.BallotKey(r.ID)) != "" {
		return ""
	}
	return w.methodSentences(r)
}

// methodSentences returns how the round r was held, for how many seats, and why it was held
// again. It returns "" for a result without a count.
func (w *Writer) methodSentences(r *meeting.Round) string {
	if !IsElectionOrAwardWithTally(r) {
		return w.furtherRoundReasonSentence(r)
	}
	text, seats := w.localise(w.methodName(r)), r.Rule.Quota
	if r.RatesEveryCandidate() {
		seats = 0
	}
	switch e := w.M.Election(r.Election); {
	case seats == 0, w.IsVietnamese(), choosesOneOption(e):
	case e.IsChoice():
		text += " to choose " + w.terms.FormatSeats(r, seats)
	default:
		text += " for " + w.terms.FormatSeats(r, seats)
	}
	if r.Number > 1 {
		text += w.ChooseByLanguage(" ", ", ") + w.terms.RoundLabel(r.Number)
	}
	if w.IsVietnamese() {
		text = w.withMeetingAsSubject(text + w.vietnameseChoiceClause(r))
	}
	return prose.UpperFirst(text) + "." + w.furtherRoundReasonSentence(r)
}

// choosesOneOption reports whether e is a choice of one option, whose report needs no number of places.
func choosesOneOption(e *meeting.Election) bool { return e.IsChoice() && e.Rule.Quota == 1 }

// HasChoiceClause reports whether concise minutes say how many of the candidates in r were to be chosen.
// That clause also says if they are the winners of another vote. Only Vietnamese has it.
func (w *Writer) HasChoiceClause(r *meeting.Round) bool {
	hasFewerSeats := r.Rule.Quota > 0 && r.Rule.Quota < len(r.Standing()) && !r.RatesEveryCandidate()
	return w.IsVietnamese() && IsElectionOrAwardWithTally(r) && hasFewerSeats
}

// vietnameseChoiceClause returns a clause such as ", chọn 02 trong 04 đơn vị", or "" if there is
// a seat for every candidate in r. It says if the candidates are the winners of another vote.
func (w *Writer) vietnameseChoiceClause(r *meeting.Round) string {
	if !w.HasChoiceClause(r) {
		return ""
	}
	seats, standing := r.Rule.Quota, len(r.Standing())
	text := ", chọn " + w.FormatCount(seats) + " trong " + w.FormatCount(standing) + " " + w.candidateNoun(r)
	source := w.M.Election(w.M.Election(r.Election).From)
	if source == nil || r.Number > 1 {
		return text
	}
	if letter := w.electionHeadingLetter(source.ID, w.PrintedUnder(r)); letter != "" {
		return text + " đã được chọn tại điểm " + strings.TrimSuffix(letter, ")")
	}
	return text + " đã được chọn để " + w.terms.ElectionOrAwardPurpose(source)
}

// candidateNoun returns the word for the candidates in r. People are "đồng chí" if that is
// their address, and otherwise "người". An award keeps the legal term.
func (w *Writer) candidateNoun(r *meeting.Round) string {
	noun := w.terms.CandidateNounForVote(r)
	isPost := w.terms.IsElection(r) || r.RatesEveryCandidate()
	if !w.IsVietnamese() || noun != prose.IndividualsNoun || !isPost {
		return w.localise(noun)
	}
	return w.terms.PeopleNoun(r.Candidates)[lang.Vietnamese]
}

// consensusQuestionSentence returns the question that the chair asked about the candidates in r,
// and its answer. If the meeting agreed, only a Vietnamese full record has it.
func (w *Writer) consensusQuestionSentence(r *meeting.Round) string {
	if r.Method != meeting.Consensus || (HasPassed(r) && (w.Concise || !w.IsVietnamese())) {
		return ""
	}
	return w.localise(lang.Text{"Chủ trì hỏi: %s %s", "The Chair asked: “%s” %s"}, Question(w.M, r),
		w.consensusOutcomeSentence(r))
}

// Question returns the question that the chair asks when the vote r is decided
// by general consent (nhất trí), without a count. For a motion, it is the
// motion's text.
func Question(m *meeting.Meeting, r *meeting.Round) string {
	if r.IsMotion() {
		return r.Subject
	}
	w := newWriter(m)
	return w.Phrase("votes.question",
		"kết quả", w.WinnersResultPhrase(r, w.terms.CandidateNames(r)), "tên", w.JoinNames(w.terms.CandidateNames(r)))
}

// describeNomineesWhoLeft returns a sentence on those who left the list before the round r
// because they took another post.
func (w *Writer) describeNomineesWhoLeft(r *meeting.Round) string {
	e, droppedAt := w.M.Election(r.Election), map[meeting.ID]time.Time{}
	for _, c := range e.ListChanges {
		if b, ok := c.Body.(meeting.WinnersDropped); ok {
			droppedAt[b.Nominees[0].Nominee] = c.At
		}
	}
	var dropped, droppedInVain []string
	for _, n := range e.Nominees {
		switch {
		case !n.TookOtherPost || !w.isFirstRoundSince(r, droppedAt[n.ID]):
		case w.M.NomineeHoldsOtherOffice(e, n):
			dropped = append(dropped, w.M.NomineeName(n))
		default:
			droppedInVain = append(droppedInVain, w.M.NomineeName(n))
		}
	}
	took := lang.Text{
		"%s đã được bầu vào chức danh khác nên không còn trong danh sách. ", "%s had taken another post and left the list. ",
	}
	if len(dropped) > 1 {
		took[lang.English] = "%s had taken other posts and left the list. "
	}
	return w.FormatWithNamesOrCount(dropped, took) + w.FormatWithNamesOrCount(droppedInVain, lang.Text{
		"%s được đưa ra khỏi danh sách do một kết quả bầu trước đó; kết quả ấy nay không còn hiệu lực.",
		"%s had left the list because of an earlier election result, which no longer stands.",
	})
}

// isFirstRoundSince reports whether r is the first round of its election or award
// that opened at or after the given time.
func (w *Writer) isFirstRoundSince(r *meeting.Round, at time.Time) bool {
	rounds := w.M.RoundsOn(w.M.Election(r.Election))
	first := slices.IndexFunc(rounds, func(x *meeting.Round) bool { return !x.Opened.Before(at) })
	return first >= 0 && rounds[first] == r
}

// isInUncontestedList reports whether concise English minutes give r one line of
// a list, because it and a vote beside it are uncontested elections under one item.
// An election that the secretary reworded in its longer form keeps that form, so that
// her words do not seem outdated.
func (w *Writer) isInUncontestedList(r *meeting.Round) bool {
	if !w.Concise || w.IsVietnamese() || !w.isUncontested(r) || w.Minutes.HasOpeningAbove(r) {
		return false
	}
	if was := w.M.Wording(meeting.VoteKey(r.ID)).Was; len(was) > 0 {
		return strings.HasPrefix(was[0], "- ")
	}
	at := slices.Index(w.M.Rounds, r)
	return slices.ContainsFunc(w.M.Rounds[max(0, at-1):min(at+2, len(w.M.Rounds))], func(x *meeting.Round) bool {
		isBeside := x != r && x.Item == r.Item && w.ReportedUnder(x) == w.ReportedUnder(r)
		return isBeside && w.isUncontested(x)
	})
}

// isUncontested reports whether r is the first round of an election, and elected
// all its candidates without a count.
func (w *Writer) isUncontested(r *meeting.Round) bool {
	isUncounted := r.Method == meeting.Consensus || r.Stated != nil
	electsAll := r.State == meeting.Declared && len(r.Verdict.Elected) == len(r.Standing())
	return isUncounted && electsAll && r.Number == 1 && w.terms.IsElection(r)
}

// asLineOfList returns blocks, the report of the election r, as a list item that
// starts with the office instead of a heading. A report that has a list or table of
// its own is returned unchanged.
func (w *Writer) asLineOfList(r *meeting.Round, blocks []document.Block) []document.Block {
	var sentences []string
	for _, b := range blocks {
		switch b := b.(type) {
		case document.Heading:
		case document.Paragraph:
			sentences = append(sentences, document.RunsText(b.Runs))
		default:
			return blocks
		}
	}
	office := document.Run{Text: prose.UpperFirst(w.terms.OfficeOrAwardName(r)) + ": ", Bold: true}
	runs := []document.Run{office, {Text: strings.Join(sentences, " ")}}
	return []document.Block{document.Item{Runs: runs, Role: w.RoleOfResult(r)}}
}
