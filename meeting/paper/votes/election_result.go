package votes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// This file has every sentence for the result of an election or award, except the phrases that
// an organisation can reword.

// writeWinners writes the result of the round r in a concise document, and says which seats it
// left unfilled.
func (w *Writer) writeWinners(r *meeting.Round) {
	winners, unfilled := w.winnersToAnnounce(r), ""
	if r.State == meeting.Declared && !isTied(r) {
		unfilled = w.unfilledSeatsSentence(r)
	}
	switch {
	case r.State == meeting.Void && !r.Uncounted():
	case r.RatesEveryCandidate():
		w.writeGrades(r)
	case len(winners) > 0:
		w.writeResult(r, w.winnersSentence(r, winners), unfilled, w.explanation(r, true))
	case len(r.Winners()) == 0 && !isTied(r) && r.Settlement == nil:
		w.writeResult(r, prose.UpperFirst(w.noWinnerSentence(r)), unfilled, w.explanation(r, true))
	default:
		w.WriteParagraph(unfilled)
	}
}

// winnersToAnnounce returns the winners whom the result of r names. They include those of the
// rounds that led to r. There are none if the next round names them, or the settling of a tie did.
func (w *Writer) winnersToAnnounce(r *meeting.Round) (winners []string) {
	if r.State == meeting.Void {
		return r.Verdict.Elected
	}
	rounds := w.M.DeclaredOn(w.M.Election(r.Election))
	at := slices.Index(rounds, r)
	if at+1 < len(rounds) && w.continues(r, rounds[at+1]) {
		return nil
	}
	winners = r.Verdict.Elected
	for ; at > 0 && w.continues(rounds[at-1], rounds[at]); at-- {
		winners = slices.Concat(rounds[at-1].Verdict.Elected, winners)
	}
	if len(winners) > 0 && isTied(r) && r.Settlement != nil {
		return slices.Concat(winners, r.Settlement.Names)
	}
	return winners
}

// continues reports whether the result of the round next includes the winners of the round r.
func (w *Writer) continues(r, next *meeting.Round) bool {
	key := meeting.VoteKey(next.ID)
	edit := w.M.Wording(key)
	namedThem := w.marksWinners(r) || w.WasRewordedFrom(key, cmp.Or(r.Verdict.Elected...))
	isReplaced := edit.Omit || (len(edit.Lines) > 0 && !namedThem)
	isAlike := isCounted(r) && isCounted(next) && w.ReportedUnder(r) == w.ReportedUnder(next)
	isUnchanged := len(r.Declined) == 0 && r.Settlement == nil
	return isAlike && isUnchanged && (!isReplaced || w.Minutes == nil)
}

// winnersSentence returns the sentence that names the winners of r, and says how they won if
// no votes were counted. It gives only their number if the table marks them.
func (w *Writer) winnersSentence(r *meeting.Round, winners []string) string {
	result, manner := w.resultBelowHeading(r, winners), englishManner(r)
	names := slice.Map(winners, w.ShortNameForSentence)
	list, isMarked := w.JoinNames(names), w.marksWinners(r) && len(winners) > maxNamedWinners
	switch {
	case isMarked:
		list = w.FormatCount(len(winners)) + " " + w.ChooseByLanguage(w.candidateNoun(r),
			w.terms.UseAwardTermsUnlessElection(w.M.Election(r.Election), "candidates"))
	case prose.NamesPeople(w.terms.WinnersNoun(r, winners)):
		list = w.ListPeople(prose.WithSharedAddress(names))
	}

	recommended := w.recommendationSentence(r, list, manner)
	isOwn := w.HasCustomPhrase("votes.concluded", "votes.concluded-order", "votes.concluded-order-open",
		"votes.result-office")
	switch {
	case recommended != "":
		return recommended
	case r.Stated != nil && w.IsVietnamese():
		verb := statedMethods[r.Stated.By][lang.Vietnamese] +
			strings.TrimSpace(statedVietnameseVerb(*r.Stated)+" "+result)
		list = strings.TrimSuffix(list+nobodyAgainstClause(lang.Vietnamese, *r.Stated), ".") // "Inc." has its own
		return w.withMeetingAsSubject(verb + ": " + list + ".")
	case r.Method == meeting.Consensus:
		return prose.UpperFirst(w.Phrase("votes.concluded-unanimous", "kết quả", result, "tên", list))
	case len(winners) > len(r.Verdict.Elected) && w.HasCustomPhrase("votes.total"):
		return w.Phrase("votes.total", "kết quả", result, "tên", list)
	case w.IsVietnamese() && w.terms.IsElection(r) && !isOwn:
		if len(winners) == 1 {
			winner := prose.UpperFirst(prose.WithCommaAfterOffice(list))
			return winner + " trúng cử " + w.officeWon(r) + "."
		}
		return w.electedSentence(r, list)
	case w.IsVietnamese() && isMarked && !isOwn: // result includes the number of winners
		return w.withMeetingAsSubject(result + ".")
	}

	key := "votes.concluded"
	isComplex := !w.IsVietnamese() && strings.Contains(list, ";") // such a list reads better at the end
	if ordered := orderedWinnersKey(r); len(winners) > 1 && (isComplex || w.HasCustomPhrase(ordered)) {
		key = ordered
	}
	return prose.UpperFirst(w.Phrase(key, "kết quả", result+manner, "tên", list))
}

// resultBelowHeading is like [Writer.WinnersResultPhrase] for the report of r. In the minutes, a heading has
// given the question of a choice, so the result does not repeat it.
func (w *Writer) resultBelowHeading(r *meeting.Round, winners []string) string {
	e := w.M.Election(r.Election)
	if e.IsChoice() && e.VerbForAwardResult() == "" && w.IsVietnamese() && w.Minutes != nil {
		return "chọn phương án"
	}
	return w.WinnersResultPhrase(r, winners)
}

// WinnersResultPhrase returns the words that say what the named winners of r
// have won, without their names, such as "was elected".
func (w *Writer) WinnersResultPhrase(r *meeting.Round, winners []string) string {
	if text := w.terms.VietnameseAwardRecommendationPhrase(r, winners); text != "" {
		return text
	}
	n, noun := len(winners), w.terms.WinnersNoun(r, winners)
	var text string
	subject := w.terms.OfficeOrAwardName(r)
	switch {
	case !w.terms.IsElection(r):
		text = w.Phrase("votes.result", "danh hiệu", w.AwardAsObject("votes.result", subject),
			"số", w.FormatCount(n), "loại", noun)
	case w.terms.MayElectCommittee(w.M.Election(r.Election)) && !w.HasCustomPhrase("votes.result-office"):
		text = "bầu " + subject + w.winnersCountClause(r, n, noun)
	case w.wordsAsCoOption(r) && !w.HasCustomPhrase("votes.result-office"):
		text = coOpted
	case w.wordsAsByElection(subject):
		text = "bầu " + prose.LowerFirst(subject) + w.winnersCountClause(r, n, noun)
	default:
		text = w.Phrase("votes.result-office", "số", w.FormatCount(n), "loại", noun, "chức vụ", subject)
	}
	switch {
	case w.IsVietnamese():
		return text
	case n == 1:
		return "was " + text
	}
	return "were " + text
}

// winnersCountClause returns the Vietnamese words for the n winners of r, such as " gồm 03 người". It
// returns "" for the winner of a single seat.
func (w *Writer) winnersCountClause(r *meeting.Round, n int, noun lang.Text) string {
	count := w.FormatCount(n) + " " + w.localise(noun)
	switch {
	case n < w.M.Election(r.Election).Rule.Quota: // the winners are not the whole group
		return " được " + count
	case n > 1:
		return " gồm " + count
	}
	return ""
}

// wordsAsByElection reports whether the result of the named election reads "bầu bổ sung…". An
// organisation's own phrase takes precedence.
func (w *Writer) wordsAsByElection(election string) bool {
	return w.IsVietnamese() && meeting.IsByElection(election) && !w.HasCustomPhrase("votes.result-office")
}

// coOpted replaces "elected" in the result of a co-option.
const coOpted = "co-opted"

// wordsAsCoOption reports whether the winners of r were co-opted, because the secretary gave the English
// election that name.
func (w *Writer) wordsAsCoOption(r *meeting.Round) bool {
	return !w.IsVietnamese() && w.terms.IsElection(r) && meeting.IsCoOption(w.terms.OfficeOrAwardName(r))
}

// listedWinnersSentence returns the sentence that names the winners of the vote r in a list of
// decisions, where it stands without the report of the vote.
func (w *Writer) listedWinnersSentence(r *meeting.Round, names []string) string {
	called := slice.Map(names, w.NameForSentence)
	for _, c := range w.M.Winners(w.M.Election(r.Election)) {
		at := slices.Index(called, c.Name) // a listed person has been named in full
		if at >= 0 && w.GivesEveryPost && w.IsVietnamese() {
			called[at] = w.CandidateWithOffice(c).String()
		}
	}
	if prose.NamesPeople(w.terms.WinnersNoun(r, names)) {
		called = prose.WithSharedAddress(called)
	}
	result, winners := w.WinnersResultPhrase(r, names), w.JoinNames(called)
	switch recommended := w.recommendationSentence(r, winners, ""); {
	case recommended != "":
		return recommended
	case w.IsVietnamese():
		return prose.UpperFirst(result) + ": " + strings.TrimSuffix(winners, ".") + "."
	case strings.Contains(winners, ";"): // a complex list reads better at the end
		return w.Phrase("votes.concluded-order", "kết quả", result, "tên", winners)
	}
	return prose.UpperFirst(w.Phrase("votes.concluded", "kết quả", result, "tên", winners))
}

// noWinnerSentence returns a sentence stating that r elected or chose nobody.
// The result is not capitalised.
func (w *Writer) noWinnerSentence(r *meeting.Round) string {
	if w.wordsAsCoOption(r) && !w.HasCustomPhrase("votes.nobody-office") {
		return "no candidate was " + coOpted + "."
	}
	if w.terms.IsElection(r) {
		return w.Phrase("votes.nobody-office", "chức vụ", w.terms.OfficeOrAwardName(r))
	}
	return w.terms.PhraseForElectionOrAward(w.M.Election(r.Election), "votes.nobody",
		"loại", w.terms.CandidateNounForVote(r), "mục đích", w.terms.VotePurpose(r))
}

// recommendationSentence returns a sentence such as "The meeting
// recommends Member A for Life membership." The verb, here "recommends", is the
// one that the secretary chose for the award decided by r. The manner argument,
// such as " unanimously", goes before the full stop. The result is "" if the
// document is in Vietnamese or no verb was chosen.
func (w *Writer) recommendationSentence(r *meeting.Round, winners, manner string) string {
	e := w.M.Election(r.Election)
	if e.VerbForAwardResult() == "" || w.IsVietnamese() {
		return ""
	}
	return w.StyleForDecisions().Localise(lang.Text{"Hội nghị %s %s: %s%s.", "The meeting %s %s for %s%s."},
		e.VerbForAwardResult(), winners, prose.AsClause(e.OnPaper()), manner)
}

// WinnersSentenceInNews returns the sentence of a news item that names the winners of the vote r.
func (w *Writer) WinnersSentenceInNews(r *meeting.Round, names []string) string {
	if !w.IsVietnamese() {
		return w.terms.VotePurposePrefix(r) + w.listedWinnersSentence(r, names)
	}
	return w.withMeetingAsSubject(prose.LowerFirst(w.listedWinnersSentence(r, names)))
}

// electedSentence returns the Vietnamese sentence that lists those whom r elected.
func (w *Writer) electedSentence(r *meeting.Round, list string) string {
	return w.electedLabel(r) + " " + prose.UpperFirst(list) + "."
}

// electedLabel returns the Vietnamese label for those whom r elected, such as "Trúng cử Bí thư:".
func (w *Writer) electedLabel(r *meeting.Round) string {
	return "Trúng cử " + w.officeWon(r) + ":"
}

// officeWon returns the name of the election r as it follows "trúng cử". A by-election's
// "Bổ sung 01 Phó Chủ tịch" becomes "bổ sung Phó Chủ tịch".
func (w *Writer) officeWon(r *meeting.Round) string {
	office := w.terms.OfficeOrAwardName(r)
	post, isByElection := meeting.CutByElection(office)
	if !isByElection {
		return office
	}
	return strings.TrimSpace("bổ sung " + post)
}

// orderedWinnersKey returns the key of the phrase that lists several winners of r by their votes.
func orderedWinnersKey(r *meeting.Round) string {
	if r.Method.Secret() {
		return "votes.concluded-order"
	}
	return "votes.concluded-order-open"
}

// englishManner returns the words, after a space, for how r was decided without a count.
func englishManner(r *meeting.Round) string {
	switch s := r.Stated; {
	case r.Method == meeting.Consensus:
		return ", without objection"
	case s == nil:
		return ""
	case s.Word == meeting.WordAgreed && s.By == "" && s.Assent == "":
		return " by agreement"
	}
	return describeStatement(lang.English, meeting.Statement{Assent: r.Stated.Assent, By: r.Stated.By}, "")
}

// writeDeclaredResult writes the winners of the round r with their votes, and the time of declaring.
func (w *Writer) writeDeclaredResult(r *meeting.Round) {
	if r.Stated != nil || r.State == meeting.Void {
		w.writeWinners(r)
		return
	}
	text := w.candidateVoteOutcomeText(r)
	if ballot.UsesMajority(r.Rule) && len(r.Verdict.Elected) > 0 {
		text = w.declaredWinnersSentence(r) + w.unfilledSeatsSentence(r)
	}
	label := w.localise(DeclaredResultLabel.Untimed)
	if at, declared := w.declarationTime(r); declared {
		label = w.FormatTextWithTimeIfKnown(DeclaredResultLabel, at)
	}
	w.WriteInRole(w.RoleOfResult(r), func() { w.WriteLabelled(label, text) })
}

// declaredWinnersSentence names the winners of r, of whom there must be some, with their votes.
func (w *Writer) declaredWinnersSentence(r *meeting.Round) string {
	elected, key := r.Verdict.Elected, "votes.concluded"
	list := w.JoinNames(w.winnersWithVotes(r))
	if len(elected) > 1 {
		key = orderedWinnersKey(r)
	}
	switch {
	case r.Method == meeting.Consensus, w.recommendationSentence(r, list, "") != "": // any table has the votes
		return w.winnersSentence(r, elected)
	case w.MeetingType.IsCongress && w.terms.IsElection(r) && !w.HasCustomPhrase(key, "votes.result-office"):
		return w.electedSentence(r, list)
	}
	return w.Phrase(key, "kết quả", w.resultBelowHeading(r, elected), "tên", list)
}

// DeclaredResultLabel labels the result of a count, with the time of its
// declaration.
var DeclaredResultLabel = prose.TimedText{
	Timed:   lang.Text{"Kết luận (công bố lúc %s)", "Result (declared at %s)"},
	Untimed: lang.Text{"Kết luận", "Result"},
}

// winnersWithVotes returns the name of each winner of r, with the votes in
// brackets.
func (w *Writer) winnersWithVotes(r *meeting.Round) (winners []string) {
	results, noun := knownResults(w.M, r), terms.NounAfterVoteCount(r.Method)
	for _, elected := range r.Verdict.Elected {
		n := resultOf(results, elected)
		votes := w.localise(lang.Same("%s %s"), w.terms.VoteCountFormatter(r)(n.Agree), noun)
		// The rules of these meetings seldom take a share of those present, so show the total.
		if n.Percent != "" && (w.MeetingType.IsCouncil || w.MeetingType.IsCongress) {
			votes = w.votesOutOfBase(r, n, noun)
		}
		if n.Percent != "" {
			votes += ", " + n.ShareUnder(r.Rule).Format(w.Lang())
		}
		winners = append(winners, w.called(n.Name)+" ("+votes+")")
	}
	return winners
}

// unfilledSeatsSentence returns a sentence stating how many seats r left open, and
// whether a tie or too few votes caused it. The result starts with a space, or
// is empty if all seats were filled.
func (w *Writer) unfilledSeatsSentence(r *meeting.Round) string {
	v := r.Verdict
	switch unfilled := r.Vacant(); {
	case v.Status == tally.Tied:
		return w.tieSentence(r, v.Tied)
	case w.M.Election(r.Election).IsChoice() && !r.HasTie(v):
		return w.optionsLeftSentence(r)
	case r.Rejects(v) && ballot.DefinitionOf(r.Rule).CountsNobody:
		return w.localise(lang.Text{
			" Còn %s chưa có người, vì dòng “%s” thắng.", " This left %s unfilled, as “%s” won.",
		}, w.terms.FormatSeats(r, unfilled), r.Nobody.Name())
	case r.Rejects(v):
		return w.localise(lang.Text{
			" Còn %s chưa có người, vì không còn ai nhiều phiếu hơn dòng “%s”.",
			" This left %s unfilled, as no remaining candidate had more votes than “%s”.",
		}, w.terms.FormatSeats(r, unfilled), r.Nobody.Name())
	case r.Uncounted() && w.M.IsEnteredAfterMeeting(): // the number of seats may only be the meeting type's default
		return ""
	case unfilled > 0 && (r.Uncounted() || v.Status == tally.Decided): // nobody is known to lack votes
		return " " + w.terms.PhraseForElectionOrAward(w.M.Election(r.Election), "votes.seats-left", "số chỗ",
			w.terms.FormatSeats(r, unfilled))
	case r.HasTie(v):
		return w.tieSentence(r, r.TiedIn(v)) +
			w.ChooseByLanguage(" Số đồng ý này chưa đủ theo thể lệ.", w.shortfallSentence(r))
	case v.Status == tally.Short:
		return " " + w.terms.PhraseForElectionOrAward(w.M.Election(r.Election), "votes.seats-short",
			"số chỗ", w.terms.FormatSeats(r, unfilled), "loại", w.terms.CandidateNounForVote(r))
	}
	return ""
}

// optionsLeftSentence is like [Writer.unfilledSeatsSentence] for a choice without a tie. It returns "" if
// only one option was to be chosen, because the result says that none was.
func (w *Writer) optionsLeftSentence(r *meeting.Round) string {
	e := w.M.Election(r.Election)
	if choosesOneOption(e) || r.Vacant() == 0 {
		return ""
	}
	return " " + w.terms.PhraseForElectionOrAward(e, "votes.seats-left", "số chỗ", w.terms.FormatSeats(r, r.Vacant()))
}

// writeOverallResult writes the winners of all rounds together, and next year's heads, if r is
// the last round of its election or award.
func (w *Writer) writeOverallResult(r *meeting.Round) {
	e := w.M.Election(r.Election)
	if r.State != meeting.Declared || w.M.LastRound(e) != r {
		return
	}
	winners, alreadyNamed := meeting.Names(w.M.Winners(e)), r.Verdict.Elected
	if s := r.Settlement; s != nil && len(s.Names) > 0 {
		alreadyNamed = s.Names
	}
	if len(winners) > len(alreadyNamed) || (len(winners) > 1 && len(r.Declined) > 0) {
		list := w.joinCalled(winners)
		w.WriteParagraph(cmp.Or(w.recommendationSentence(r, list, ""),
			w.Phrase("votes.total", "kết quả", w.WinnersResultPhrase(r, winners), "tên", list)))
	}
	w.writeElectedHeads(r)
}

// writeElectedHeads names next year's head and deputies, if r is the last
// election and both offices were filled. Heads that were announced are a
// separate decision. It applies only to Vietnamese conferences of
// organisations. Elsewhere the organisation's own rules say when a term starts,
// so no year is given.
func (w *Writer) writeElectedHeads(r *meeting.Round) {
	if !w.IsVietnamese() || w.Settings.Persons || !w.terms.IsElection(r) {
		return
	}
	index := slices.Index(w.M.Rounds, r)
	hasLaterElection := slices.ContainsFunc(w.M.Rounds[index+1:], func(x *meeting.Round) bool {
		return x.State == meeting.Declared && w.terms.IsElection(x)
	})
	h := w.M.NextHeads()
	if hasLaterElection || w.M.Heads != nil || h == nil || h.Head.IsZero() {
		return
	}
	nameOf := func(p meeting.Person) string { return prose.UpperFirst(w.PersonForDocument(p).String()) }
	var others []string
	for _, e := range w.M.Elections {
		var elected []string
		for _, c := range w.M.Winners(e) {
			elected = append(elected, nameOf(meeting.Person{Name: c.Name}))
		}
		if e.Office == meeting.DeputyOffice && len(elected) > 0 {
			office := prose.UpperFirst(prose.TrimElectionVerb(true, e.OnPaper()))
			others = append(others, office+": "+prose.JoinSemicolons(elected)+".")
		}
	}
	if len(others) > 0 {
		w.WriteParagraphf("%s năm %s: %s. %s", w.HeadTitle(), w.M.Info.YearName(h.Year),
			nameOf(h.Head), strings.Join(others, " "))
	}
}

// candidateVoteOutcomeText returns sentences that give the outcome of r, a vote
// on candidates. They name the winners and mention any unfilled seats. If the
// vote grades the candidates, they give the grades instead.
func (w *Writer) candidateVoteOutcomeText(r *meeting.Round) string {
	if r.RatesEveryCandidate() {
		onlyFigures := lang.Text{"Số phiếu như trong bảng kết quả.", "The votes are as in the table."}
		return cmp.Or(w.explanation(r, true), w.localise(onlyFigures)) + w.DescribeGradeDecisions(r)
	}
	winners := prose.UpperFirst(w.noWinnerSentence(r))
	if len(r.Verdict.Elected) > 0 {
		winners = w.listedWinnersSentence(r, r.Verdict.Elected)
	}
	return strings.TrimSpace(winners + w.unfilledSeatsSentence(r) + " " + w.explanation(r, true))
}

// describeVotePurposeAndOutcome returns sentences that say what r, a vote on
// candidates, was for and how it ended. Use it where the surrounding text does
// not say what the vote was about.
func (w *Writer) describeVotePurposeAndOutcome(r *meeting.Round) string {
	if r.RatesEveryCandidate() {
		return prose.UpperFirst(w.terms.VotePurpose(r)) + ". " + w.explanation(r, false)
	}
	return w.terms.VotePurposePrefix(r) + w.candidateVoteOutcomeText(r)
}

// verbForWinningVote returns the word for winning the vote r: carried, elected or
// chosen.
func (w *Writer) verbForWinningVote(r *meeting.Round) lang.Text {
	switch {
	case r.IsMotion():
		return lang.Text{"được thông qua", "carried"}
	case !w.terms.IsElection(r):
		return lang.Text{"được chọn", "chosen"}
	case w.wordsAsCoOption(r):
		return lang.Same(coOpted)
	case w.MeetingType.IsCongress:
		return lang.Text{"trúng cử", "elected"}
	}
	return lang.Text{"được bầu", "elected"}
}

// verbForWinningInTable is like verbForWinningVote for the table of r. A Vietnamese election has
// "trúng cử" there, like the sentence below the table.
func (w *Writer) verbForWinningInTable(r *meeting.Round) lang.Text {
	verb := w.verbForWinningVote(r)
	if w.terms.IsElection(r) {
		verb[lang.Vietnamese] = "trúng cử"
	}
	return verb
}

// vietnameseWordsForWinning returns the Vietnamese words for having won the vote
// r, such as "được đề nghị" (is proposed). The winner of an award is only
// proposed, because another organisation grants it.
func (w *Writer) vietnameseWordsForWinning(r *meeting.Round) string {
	if w.terms.IsElection(r) {
		return w.localise(w.verbForWinningInTable(r))
	}
	if e := w.M.Election(r.Election); e.IsChoice() {
		return "được " + cmp.Or(e.VerbForAwardResult(), "chọn")
	}
	return "được " + cmp.Or(w.M.Election(r.Election).VerbForAwardResult(), "đề nghị")
}

// candidateResultLabel returns the result of the candidate n for the table. If
// n had enough votes but did not win, it says why.
func (w *Writer) candidateResultLabel(r *meeting.Round, n tally.NameResult) string {
	placing, isCongress := r.PlacingOf(r.Verdict, n), w.MeetingType.IsCongress && w.terms.IsElection(r)
	switch {
	case placing == meeting.Unplaced, r.IsNobody(n.Name):
		return notCounted
	case w.Concise && w.IsVietnamese() && placing == meeting.WonVote:
		return prose.UpperFirst(w.vietnameseWordsForWinning(r))
	case w.Concise && w.IsVietnamese() && placing == meeting.NoSeatLeft:
		return "Không " + w.vietnameseWordsForWinning(r)
	case isCongress && placing == meeting.WonVote:
		return "Trúng cử"
	case isCongress && (placing == meeting.TooFewVotes || placing == meeting.NoSeatLeft):
		return "Không trúng cử"
	case placing == meeting.TooFewVotes:
		return w.localise(lang.Text{"Không đạt", "Too few votes"})
	case placing == meeting.WonVote:
		return w.localise(lang.Text{"Đạt", prose.UpperFirst(w.verbForWinningVote(r)[lang.English])})
	case placing == meeting.NoSeatLeft:
		return w.localise(lang.Text{"Đạt, ngoài số lượng", "Not " + w.verbForWinningVote(r)[lang.English]})
	case placing == meeting.LeftTie:
		return prose.UpperFirst(w.localise(terms.TiedAdjective(r.Method))) +
			w.localise(lang.Text{", rút khỏi danh sách", ", then left the list"})
	case placing == meeting.StillTied:
		return prose.UpperFirst(w.localise(terms.TiedAdjective(r.Method)))
	case placing == meeting.WonTie:
		return prose.UpperFirst(w.localise(lang.Same("%s, %s"), w.verbForWinningInTable(r),
			terms.TieBreakLabels[r.Settlement.Way]))
	}
	return w.localise(lang.Text{"Không %s", "Not %s"}, w.verbForWinningInTable(r))
}
