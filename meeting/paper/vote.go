package paper

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// writeVote writes the vote r in the minutes, from its rule to its result.
func (w *writer) writeVote(r *meeting.Round) {
	typed := r.Subject + r.AsMoved
	for _, amendment := range w.m.AmendmentsTo(r) {
		typed += amendment.Subject
	}
	w.writeWithInlineStyles(typed, func() { w.writeVoteAsPlainText(r) })
}

// writeVoteAsPlainText writes the vote r in the minutes, as writeVote does. If
// the motion has one line, it does not convert its asterisks to bold or
// italics.
func (w *writer) writeVoteAsPlainText(r *meeting.Round) {
	if w.forReading && r.State == meeting.Declared && (r.Title != "" || w.isVietnamese()) {
		w.writeBriefResult(r)
		return
	}
	if parts := w.awardsInOneTable(r); parts != nil {
		if r == parts[0] {
			w.writeAwardsInOneTable(parts)
		}
		return
	}
	w.writeCombinedPaperNote(r)
	switch {
	case r.Title == "" && w.isVietnamese():
		if !w.writeMultipartMotion(r) {
			w.writeVietnameseMotion(r)
		}
		w.writeActionsOfUnlistedVote(r)
		return
	case r.Title == "":
		if !w.writeMultipartMotion(r) {
			w.writeEnglishMotion(r)
		}
		w.writeActionsAssignedByVote(r)
		return
	case w.concise:
		w.writeConciseElection(r)
		return
	case !w.isVietnamese():
		w.writeEnglishElection(r)
		return
	}
	w.writeHeading(3, upperFirst(w.voteName(r)))
	w.writeCandidatesBeforeVote(r)
	w.writeRepeatVoteReason(r)
	w.writeParagraph(w.voteOpeningAndRuleSentences(r))
	if s := w.noResultSentence(r); s != "" {
		w.writeParagraphf("%s %s", w.attendanceAtVoteSentences(r), s)
		return
	}
	w.writeParagraphf("%s %s", w.attendanceAtVoteSentences(r), w.ballotPaperCounts(r))
	w.writeCountAndResult(r)
}

// writeCandidatesBeforeVote lists the candidates before the first round of an
// election or award, unless a nominations item does.
func (w *writer) writeCandidatesBeforeVote(r *meeting.Round) {
	t := w.m.Title(r.Title)
	if t == nil || w.firstRound(t) != r {
		return
	}
	hasNominationItem := w.m.ItemAbout(meeting.Nomination) != ""
	if !hasNominationItem {
		w.writeRegistrations(t)
	}
	switch {
	case t.From != "":
		w.writeCandidatesFromWinners(t, r.Method)
	case !hasNominationItem:
		w.writeNominees(t)
	}
}

// writeCountAndResult writes the figures of the vote r and its outcome.
func (w *writer) writeCountAndResult(r *meeting.Round) {
	w.writeDiscrepancies(r)
	w.writeCorrectionsAndRecount(r)
	if r.Method == meeting.Consensus {
		w.writeConsensusQuestion(r)
	} else {
		w.writeRollCallTable(r)
		w.writeResultTable(r)
	}
	w.writeDeclaredResult(r)
	w.writeTieSettlement(r)
	w.writeOverallResult(r)
}

// voteName returns a phrase that names the vote r by its method, purpose and
// round, such as "bỏ phiếu kín bầu Trưởng Cụm, lần 2" (secret ballot to elect
// the head, round 2).
func (w *writer) voteName(r *meeting.Round) string {
	if r.Title == "" {
		return w.localise(methodName(r.Method)) + ": " + asClause(r.Subject)
	}
	s := w.localise(lang.Text{"%[1]s %[2]s", "%[2]s, %[1]s"}, methodName(r.Method), w.votePurpose(r))
	if r.Number > 1 {
		s += ", " + w.roundLabel(r.Number)
	}
	return s
}

// roundLabel returns a label such as "round 2".
func (s style) roundLabel(round int) string {
	return s.localise(lang.Text{"lần %d", "round %d"}, round)
}

// voteOpeningAndRuleSentences returns text stating when the vote r opened and
// which rule decides it. If the previous round had the same rule, the text
// refers to that round instead of repeating the rule.
func (w *writer) voteOpeningAndRuleSentences(r *meeting.Round) string {
	opened := w.phrase("votes.opened", "giờ", w.formatTime(r.Opened))
	rule := w.ruleSentence(r)
	for _, x := range w.m.Rounds {
		if x.Title == r.Title && x.Number == r.Number-1 && w.ruleSentence(x) == rule {
			return opened + " " + w.phrase("votes.rule-as-before", "lần", strconv.Itoa(x.Number))
		}
	}
	return opened + " " + rule
}

// ruleSentence describes the rule that decides the vote r, as it was when the
// vote opened.
func (w *writer) ruleSentence(r *meeting.Round) string {
	var s string
	switch {
	case r.Method == meeting.Consensus:
		s = w.styleForDecisions().localise(lang.Text{
			"chủ trì hỏi ý kiến chung của Hội nghị, không đếm số", "general consent, without a count",
		})
	case r.Method.Secret():
		s = w.localise(lang.Text{"%s khi số phiếu đồng ý %s", "%s with %s"}, w.verbForWinningVote(r),
			RuleWords(w, r.Method, r.Rule, w.formatCount))
		s += "; " + MarkWords(w, r.Rule, w.formatCount)
	default:
		s = w.localise(lang.Text{"%s khi số đồng ý %s", "%s with %s"}, w.verbForWinningVote(r),
			RuleWords(w, r.Method, r.Rule, w.formatCount))
	}
	if r.Nobody != "" {
		s += w.localise(lang.Text{"; phải nhiều phiếu hơn dòng “%s”", "; a name needs more votes than “%s”"},
			r.Nobody.Name())
	}
	if r.Recuse {
		s += w.localise(lang.Text{
			"; đơn vị không biểu quyết về chính đơn vị mình", "; no member votes on their own candidacy",
		})
	}
	if len(r.Ties) > 0 && r.Method != meeting.Consensus {
		var ways []string
		for _, way := range r.Ties {
			ways = append(ways, w.describeTieBreak(way, r.Method))
		}
		s += w.localise(lang.Text{". Khi %s: %s", ". If %s: %s"}, tiedAdjective(r.Method), joinSemicolons(ways))
	}
	return w.phrase("votes.rule", "thể lệ", s+w.ruleSourceClause(r))
}

// ruleSourceClause cites the regulation behind the rule of the vote r, in the
// form ". Source: …". It returns "" if no regulation is given, or if it was no
// longer in force.
func (w *writer) ruleSourceClause(r *meeting.Round) string {
	t := w.m.Title(r.Title)
	if t == nil || asClause(t.Rule.Source) == "" || meeting.Outlived(t.Rule.Source, r.Opened.In(w.Zone())) {
		return ""
	}
	return w.localise(lang.Text{". Căn cứ: %s", ". Source: %s"}, asClause(t.Rule.Source))
}

// verbForWinningVote returns the word for winning the vote r: carried, elected or
// chosen.
func (w *writer) verbForWinningVote(r *meeting.Round) lang.Text {
	if r.Title == "" {
		return lang.Text{"được thông qua", "carried"}
	}
	if w.isElection(r) && w.meetingType.isCongress {
		return lang.Text{"trúng cử", "elected"}
	}
	if w.isElection(r) {
		return lang.Text{"được bầu", "elected"}
	}
	return lang.Text{"được chọn", "chosen"}
}

// attendanceAtVoteSentences returns text stating how many members there were when r
// opened, how many were present, and who did not take part. It returns "" if
// the description of a combined ballot paper has already said so.
func (w *writer) attendanceAtVoteSentences(r *meeting.Round) string {
	if w.hasDescribedCombinedPaper(r) {
		return ""
	}
	if w.concise {
		return w.notableAttendanceSentences(r)
	}
	key, facts := w.attendanceAtVotePhrase(r)
	return w.phrase(key, facts...) + w.missedVoteSentences(r) + w.recusedMembersSentence(r)
}

// attendanceAtVotePhrase returns the key of the phrase that counts the members
// at the vote r, and the names and values of its placeholders.
func (w *writer) attendanceAtVotePhrase(r *meeting.Round) (key string, facts []any) {
	facts = []any{
		"thành viên", w.formatCount(totalMembers(r)),
		"cách biểu quyết", w.localise(nounForVotingMethod(r.Method)),
		"có mặt", w.formatCount(r.Present),
	}
	if r.Written == 0 {
		return "votes.electorate", facts
	}
	submitted := w.localise(lang.Text{"ý kiến", "votes"})
	if r.Method.Secret() {
		submitted = w.localise(lang.Text{"phiếu", "papers"})
	}
	return "votes.electorate-written", append(facts,
		"hình thức", submitted, "số gửi", w.formatCount(r.Written), "tham gia", w.formatCount(r.Voters()))
}

// noResultSentence explains why r has no result: it is still open, or was
// withdrawn, postponed, divided or called off. It returns "" if r has a result.
func (w *writer) noResultSentence(r *meeting.Round) string {
	switch {
	case isMotionSetAside(r):
		return w.motionSetAsideSentence(r)
	case r.State == meeting.Open && r.Method.Secret():
		return w.phrase("votes.counting")
	case r.State == meeting.Open:
		return w.phrase("votes.voting")
	case len(r.Verdict.Names) == 0:
		return w.voidedVoteSentence(r) + w.handsCountedBeforeCancellationSentence(r)
	}
	return ""
}

// handsCountedBeforeCancellationSentence reports the hands that were counted before the motion
// r was called off, since everyone in the room saw them. The result starts with
// a space, or is empty if there was no such count.
func (w *writer) handsCountedBeforeCancellationSentence(r *meeting.Round) string {
	v, err := r.Count()
	if err != nil || r.Title != "" || r.Totals == nil || r.Method.Secret() {
		return ""
	}
	n := v.Names[0]
	if w.isVietnamese() {
		return " Trước đó đã đếm: đồng ý: " + w.formatCount(n.Agree) + "; " + w.votesNotInFavourClause(r, n) + "."
	}
	return " The hands counted were " + w.formatForAndAgainst(n, true) + "."
}

// voidedVoteSentence returns a sentence stating when and why r was cancelled, before
// or after its result was declared.
func (w *writer) voidedVoteSentence(r *meeting.Round) string {
	when := w.localise(lang.Text{" (lúc %s)", " at %s"}, w.formatTime(r.Voided))
	if w.concise {
		when = ""
	}
	return w.sentenceWithReason(w.cancellationClause(r)+when, r.VoidReason)
}

// sentenceWithReason returns statement as a sentence, followed by the reason if
// there is one.
func (s style) sentenceWithReason(statement, reason string) string {
	reason = reasonClause(reason)
	if reason == "" {
		return statement + "."
	}
	return s.localise(lang.Text{"%s. Lý do: %s.", "%s. Reason: %s."}, statement, reason)
}

// cancellationClause returns a clause stating that r was called off, or that
// its result was declared void.
func (s style) cancellationClause(r *meeting.Round) string {
	if len(r.Verdict.Names) == 0 {
		return s.localise(lang.Text{"Lần %s này bị hủy trước khi công bố kết quả", "This %s was called off"},
			nounForVotingMethod(r.Method))
	}
	return s.localise(lang.Text{"Kết quả lần này bị hủy", "This result was declared void"})
}

// writeEnglishElection writes a vote on candidates in English minutes: the
// candidates, the ballot papers, the votes and the winners.
func (w *writer) writeEnglishElection(r *meeting.Round) {
	title := upperFirst(w.votePurpose(r))
	if r.Number > 1 {
		title += ", " + w.roundLabel(r.Number)
	}
	if it := w.m.Item(r.Item); it == nil || !name.Equal(it.Name, title) { // do not repeat the item's heading
		w.writeHeading(3, title)
	}
	w.writeCandidatesBeforeVote(r)
	w.writeRepeatVoteReason(r)
	if s := w.noResultSentence(r); s != "" {
		w.writeParagraphf("%s %s", w.attendanceAtVoteSentences(r), s)
		return
	}
	switch {
	case r.Method != meeting.Consensus:
		w.writeParagraphf("%s at %s. %s %s", w.englishMethodAndSeats(r), w.formatTime(voteTime(r)),
			w.attendanceAtVoteSentences(r), w.ballotPaperCounts(r))
		w.writeDiscrepancies(r)
		w.writeRollCallTable(r)
		w.writeParagraphf("Votes: %s.", w.englishVoteRanking(r))
		if r.Rule.Base == tally.Cast && r.Rule.Threshold.Num > 0 { // the number needed differs for each candidate
			w.writeParagraphf("Needed: %s.",
				describeRequiredShare(w, r.Rule.Threshold, r.Rule.Strict, ballotBaseNouns[tally.Cast], w.formatCount))
		} else {
			w.writeVotesNeeded(r)
		}
	case !hasPassed(r):
		w.writeConsensusQuestion(r)
	}
	w.writeEnglishWinners(r)
	w.writeTieSettlement(r)
	w.writeOverallResult(r)
}

// englishMethodAndSeats describes the vote r in words such as "Secret ballot
// for 3 places". It omits the number of places for a second or later round,
// whose introduction already gives it.
func (w *writer) englishMethodAndSeats(r *meeting.Round) string {
	method := upperFirst(w.localise(methodName(r.Method)))
	if previous, _ := w.previousRounds(r); previous == nil && r.Rule.Quota > 0 {
		method += " for " + w.formatSeats(r, r.Rule.Quota)
	}
	return method
}

// winnersByConsentSentence names the winners of the vote r, who were chosen by
// general consent without a count. The result may start in lower case.
func (w *writer) winnersByConsentSentence(r *meeting.Round) string {
	elected := r.Verdict.Elected
	return w.phrase("votes.concluded-unanimous",
		"kết quả", w.electedOrProposedPhrase(r, elected), "tên", w.joinNames(elected))
}

// writeEnglishWinners writes who was elected or chosen in r.
func (w *writer) writeEnglishWinners(r *meeting.Round) {
	v := r.Verdict
	switch {
	case r.State == meeting.Void:
		w.writeParagraph(w.voidedVoteSentence(r))
	case len(v.Elected) == 0:
		w.writeParagraphf("%s%s", upperFirst(w.noWinnerSentence(r)), w.unfilledSeatsSentence(r))
	case r.Method == meeting.Consensus:
		unopposed := w.winnersByConsentSentence(r)
		w.writeParagraphf("%s%s %s", upperFirst(unopposed), w.unfilledSeatsSentence(r), w.presentAtVoteSentence(r))
	default:
		w.writeParagraphf("%s%s", w.winnersSentence(r, v.Elected), w.unfilledSeatsSentence(r))
	}
}

// englishVoteRanking lists the candidates of r by descending votes: "Member A
// 8, Member B 7". If that would be unclear, it uses the form "Member A: 8 for,
// 1 against; …" or "Branch 1: 8; …".
func (w *writer) englishVoteRanking(r *meeting.Round) string {
	results := rankedResults(r)
	againstMatters := r.Rule.Threshold.Num > 0 && (!w.concise || r.Rule.Base == tally.Cast)
	showAgainst := againstMatters && slices.ContainsFunc(results, func(n tally.NameResult) bool {
		return n.Disagree > 0
	})
	afterName, sep := " ", ", "
	isAmbiguous := func(n tally.NameResult) bool { return ambiguousNamePattern().MatchString(n.Name) }
	if showAgainst || slices.ContainsFunc(results, isAmbiguous) {
		afterName, sep = ": ", "; "
	}
	lines := make([]string, len(results))
	for i, n := range results {
		lines[i] = fmt.Sprintf("%s%s%d", n.Name, afterName, n.Agree)
		switch {
		case !showAgainst:
		case n.Uncounted > 0:
			lines[i] += " for"
		default:
			lines[i] += fmt.Sprintf(" for, %d against", n.Disagree)
		}
	}
	return strings.Join(lines, sep)
}

// ambiguousNamePattern matches a name that cannot be followed directly by a
// number, because it contains a comma or ends with a digit.
var ambiguousNamePattern = lazy.Regexp(`,|\d$`)

// writeRepeatVoteReason explains why the vote r was held after an earlier
// round. It gives the seats, the candidates, and any void round that r
// replaces. It writes nothing for a first round.
func (w *writer) writeRepeatVoteReason(r *meeting.Round) {
	previous, voided := w.previousRounds(r)
	if previous != nil {
		noun := upperFirst(w.localise(nounForVotingMethod(r.Method)))
		seats, number := w.formatSeats(r, r.Rule.Quota), w.formatCount(len(r.Standing()))
		text, names := "", w.joinNames(meeting.Names(r.Standing()))
		switch {
		case previous.Renominates():
			text = w.localise(lang.Text{
				"Bầu lại %s, danh sách gồm: %s.", "A new election was held for %s. Standing: %s.",
			}, seats, names)
		case previous.Verdict.Status == tally.Tied:
			text = w.phrase("votes.again-tied",
				"cách biểu quyết", noun, "số chỗ", seats, "số", number, "loại", w.candidateNounForVote(r),
				"bằng phiếu", tiedAdjective(previous.Method), "lần", strconv.Itoa(previous.Number), "tên", names)
		default:
			text = w.phrase("votes.again-short",
				"cách biểu quyết", noun, "số chỗ", seats, "số", number, "loại", w.candidateNounForVote(r),
				"lần", strconv.Itoa(previous.Number), "tên", names)
		}
		if reason := reasonClause(r.Again); reason != "" && !defaultRunOffReasonPattern().MatchString(reason) {
			text += " " + w.phrase("votes.again-why", "lý do", reason)
		}
		w.writeParagraph(text)
	}
	if voided != nil {
		w.writePhrase("votes.replaces", "lần", strconv.Itoa(voided.Number))
	}
}

// previousRounds returns two earlier rounds of the same election or award as
// the vote r. The first is the round that r continues. The second is the last
// round between those two that was already void when r opened. Either may be
// nil.
func (w *writer) previousRounds(r *meeting.Round) (previous, voided *meeting.Round) {
	for _, x := range w.m.Rounds {
		switch {
		case x == r:
			return previous, voided
		case x.Title != r.Title:
		case x.State == meeting.Void && !x.Voided.After(r.Opened):
			voided = x
		default:
			previous, voided = x, nil
		}
	}
	return previous, voided
}

// candidateNames returns the names of the candidates in the vote r, in ballot
// order. For a motion, it returns a single generic label.
func (s style) candidateNames(r *meeting.Round) []string {
	if r.Title == "" {
		return []string{s.localise(lang.Text{"Ý kiến", "The motion"})}
	}
	return meeting.Names(r.Candidates)
}

// writeOverallResult writes which winners of the vote r declined their seats.
// If r is the last round, it also writes the winners of all rounds together,
// and next year's heads.
//
// It does not say whether there are more winners than a recommended quota. Such
// a quota applies to the whole ministry, so it is only shown on screen and
// never blocks a result.
func (w *writer) writeOverallResult(r *meeting.Round) {
	w.writeParagraph(w.declinedSeatsText(r))
	t := w.m.Title(r.Title)
	if t == nil || r.State != meeting.Declared || w.m.LastRound(t) != r {
		return
	}
	winners := meeting.Names(w.m.Winners(t))
	alreadyNamed := r.Verdict.Elected
	if s := r.Settlement; s != nil && len(s.Names) > 0 {
		alreadyNamed = s.Names
	}
	changed := len(winners) > 1 && len(r.Declined) > 0 && (w.isVietnamese() || len(w.m.DeclaredOn(t)) > 1)
	inConclusions := w.concise && w.isVietnamese() && !w.forReading && !w.hasCustomPhrase("votes.total")
	if (len(winners) > len(alreadyNamed) && !inConclusions) || changed {
		w.writePhrase("votes.total", "kết quả", w.electedOrProposedPhrase(r, winners), "tên", w.joinNames(winners))
	}
	w.writeNextYearsHeads(r)
}

// writeNextYearsHeads names next year's head and deputies, if r is the last
// election and both offices were filled. Heads that were announced are a
// separate decision. It applies only to Vietnamese conferences of
// organisations. Elsewhere the organisation's own rules say when a term starts,
// so no year is given.
func (w *writer) writeNextYearsHeads(r *meeting.Round) {
	if !w.isVietnamese() || w.settings.Persons || !w.isElection(r) {
		return
	}
	index := slices.Index(w.m.Rounds, r)
	hasLaterElection := slices.ContainsFunc(w.m.Rounds[index+1:], func(x *meeting.Round) bool {
		return x.State == meeting.Declared && w.isElection(x)
	})
	h := w.m.NextHeads()
	bothElected := h != nil && !h.Head.IsZero() && len(h.Deputies) > 0
	if hasLaterElection || w.m.Heads != nil || !bothElected {
		return
	}
	deputies := make([]string, len(h.Deputies))
	for i, p := range h.Deputies {
		deputies[i] = upperFirst(w.person(p).String())
	}
	w.writeParagraphf("%s năm %d: %s. %s năm %d: %s.",
		w.m.Info.Head, h.Year, upperFirst(w.person(h.Head).String()), w.m.Info.Deputy, h.Year, joinSemicolons(deputies))
}

// officeOrAwardName returns the name of the office or award that r decides, as
// it was when r opened, for use in a sentence.
func (w *writer) officeOrAwardName(r *meeting.Round) string {
	return w.officeWithTermOrAwardName(w.isElection(r), w.officialElectionOrAwardName(r))
}

// officialElectionOrAwardName returns the official name of r's election or award. If that
// has been renamed since r opened, or r is a motion, it returns r.Subject.
func (w *writer) officialElectionOrAwardName(r *meeting.Round) string {
	if t := w.m.Title(r.Title); t != nil && t.Name == r.Subject {
		return t.OnPaper()
	}
	return r.Subject
}

// officeWithTermOrAwardName returns the name of an election or award in the
// form that fits in a sentence. For an election, it removes a leading "Election
// of" or similar, and adds the term of office. The name of an award is
// unchanged.
func (w *writer) officeWithTermOrAwardName(isElection bool, name string) string {
	if isElection {
		return w.withTermOfOffice(trimElectionVerb(isElection, name))
	}
	return name
}

// trimElectionVerb removes a leading "Election of" or similar from the name of
// an election, because the surrounding sentence supplies the verb. It does
// nothing unless isElection is set.
func trimElectionVerb(isElection bool, name string) string {
	if isElection {
		for _, verb := range []string{"Bầu ", "bầu ", "Election of ", "election of ", "Elect "} {
			name = strings.TrimPrefix(name, verb)
		}
	}
	return name
}

// electionOrAwardPurpose returns a phrase that says what a vote on t decides,
// such as "bầu Trưởng Cụm" (to elect the head). Unlike votePurpose, it works
// before any vote is held.
func (w *writer) electionOrAwardPurpose(t *meeting.Title) string {
	isElection := t.Office != meeting.Award
	return w.formatVotePurpose(isElection, w.officeWithTermOrAwardName(isElection, t.OnPaper()))
}

// isElection reports whether r elects someone to an office, as opposed to
// deciding an award or a motion.
func (w *writer) isElection(r *meeting.Round) bool {
	t := w.m.Title(r.Title)
	return t != nil && t.Office != meeting.Award
}

// votePurpose returns a phrase that says what the vote r on candidates decides,
// such as "bầu Trưởng Cụm năm 2021" (to elect the head for 2021).
func (w *writer) votePurpose(r *meeting.Round) string {
	return w.formatVotePurpose(w.isElection(r), w.officeOrAwardName(r))
}

func (w *writer) formatVotePurpose(isElection bool, title string) string {
	if isElection {
		return w.phrase("votes.purpose-office", "chức vụ", title)
	}
	return w.phrase("votes.purpose", "danh hiệu", w.awardNameForPhrase("votes.purpose", title))
}

// electedOrProposedPhrase returns the words that say what the named winners of r
// have won, without their names, such as "was elected".
func (w *writer) electedOrProposedPhrase(r *meeting.Round, winners []string) string {
	n, noun := len(winners), w.winnersNoun(r, winners)
	award := w.awardNameForPhrase("votes.result", w.officeOrAwardName(r))
	text := w.phrase("votes.result", "danh hiệu", award, "số", w.formatCount(n), "loại", noun)
	if w.isElection(r) {
		text = w.phrase("votes.result-office",
			"số", w.formatCount(n), "loại", noun,
			"chức vụ", w.electedRoleName(w.officeOrAwardName(r)))
	}
	switch {
	case w.isVietnamese():
		return text
	case n == 1:
		return "was " + text
	}
	return "were " + text
}

// electedRoleName returns the Vietnamese name of the role that the winner of an
// election to office takes. For a committee, that is "member of" the committee.
func (s style) electedRoleName(office string) string {
	switch {
	case !committeePattern().MatchString(office):
		return strings.Replace(office, "Đại biểu ", "đại biểu ", 1)
	case s.meetingType.isCongress:
		return "ủy viên " + office
	}
	return "thành viên " + office
}

var committeePattern = lazy.Regexp(`^(?:Ban|[UỦ][yỷ] ban|Hội đồng|Đoàn|Tổ) `)

// votePurposePrefix returns the purpose of r and a colon, to start an English
// decision. It returns "" in Vietnamese, because the decision itself states the
// purpose.
func (w *writer) votePurposePrefix(r *meeting.Round) string {
	if w.isVietnamese() {
		return ""
	}
	return upperFirst(w.votePurpose(r)) + ": "
}

// winnersSentence returns the sentence that names the winners of the vote r,
// such as "Member A was elected."
func (w *writer) winnersSentence(r *meeting.Round, names []string) string {
	return w.resultSentence(w.electedOrProposedPhrase(r, names), names)
}

// resultSentence returns a sentence that gives the named winners a result, such
// as "was elected".
func (w *writer) resultSentence(result string, names []string) string {
	winners := w.joinNames(w.mentionEach(names))
	if w.isVietnamese() {
		return upperFirst(result) + ": " + winners + "."
	}
	if strings.Contains(winners, ";") { // a complex list reads better at the end
		return w.phrase("votes.concluded-order", "kết quả", result, "tên", winners)
	}
	return upperFirst(w.phrase("votes.concluded", "kết quả", result, "tên", winners))
}

// noWinnerSentence returns a sentence stating that r elected or chose nobody.
// The result is not capitalised.
func (w *writer) noWinnerSentence(r *meeting.Round) string {
	if w.isElection(r) {
		return w.phrase("votes.nobody-office", "chức vụ", w.officeOrAwardName(r))
	}
	return w.phrase("votes.nobody", "loại", w.candidateNounForVote(r), "mục đích", w.votePurpose(r))
}

// formatSeats formats n with the noun for a seat. Vietnamese has one noun for
// an award (chỉ tiêu) and another for an office (vị trí).
func (w *writer) formatSeats(r *meeting.Round, n int) string {
	if w.isElection(r) {
		return w.localise(lang.Text{"%s vị trí", "%s place(s)"}, w.formatCount(n))
	}
	return w.localise(lang.Text{"%s chỉ tiêu", "%s place(s)"}, w.formatCount(n))
}

// winnersNoun returns the noun, such as "individuals" or "collectives", for the
// given winners of the vote r. It may be more specific than the noun for all
// candidates. Each winner's name may be followed by their votes in brackets.
func (w *writer) winnersNoun(r *meeting.Round, winners []string) lang.Text {
	noun := w.candidateNounForVote(r)
	if noun != mixedNoun {
		return noun
	}
	won := *w.m.Title(r.Title)
	won.Nominees = slices.DeleteFunc(slices.Clone(won.Nominees), func(n *meeting.Nominee) bool {
		nominee := w.m.NomineeName(n)
		isNominee := func(s string) bool { return s == nominee || strings.HasPrefix(s, nominee+" (") }
		return !slices.ContainsFunc(winners, isNominee)
	})
	if len(won.Nominees) != len(winners) || len(winners) == 0 {
		return noun
	}
	return w.nomineeNoun(&won)
}

// candidateNounForVote returns the noun for the candidates in r.
func (w *writer) candidateNounForVote(r *meeting.Round) lang.Text {
	if t := w.m.Title(r.Title); t != nil {
		return w.nomineeNoun(t)
	}
	return membersNoun
}

// writeConsensusQuestion writes the question that the chair asked about the
// candidates in r, and the meeting's answer. No votes were counted.
func (w *writer) writeConsensusQuestion(r *meeting.Round) {
	w.writeParagraph(w.consensusQuestionSentence(r))
}

func (w *writer) consensusQuestionSentence(r *meeting.Round) string {
	return w.localise(lang.Text{"Chủ trì hỏi: %s %s", "The Chair asked: “%s” %s"}, Question(w.m, r),
		w.consensusAnswer(r))
}

// Question returns the question that the chair asks when r is decided by
// general consent (nhất trí). For a motion, it is the motion's text.
func Question(m *meeting.Meeting, r *meeting.Round) string {
	if r.Title == "" {
		return r.Subject
	}
	w := newWriter(m)
	return w.phrase("votes.question",
		"kết quả", w.electedOrProposedPhrase(r, w.candidateNames(r)), "tên", w.joinNames(w.candidateNames(r)))
}

// consensusAnswer returns the sentence that says whether the meeting agreed to
// r by general consent.
func (w *writer) consensusAnswer(r *meeting.Round) string {
	if hasPassed(r) {
		return w.phrase("votes.unanimous")
	}
	return w.phrase("votes.not-unanimous")
}

// defaultRunOffReasonPattern matches a reason for a run-off that only repeats
// that there was a tie.
var defaultRunOffReasonPattern = lazy.Regexp(`^(?:Bằng phiếu cho \d+ chỉ tiêu còn lại|A tie for \d+ seats?)$`)
