package votes

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// This file states the rule by which candidates win.

// ruleIfItMatters returns the rule of the vote r for a concise document. It returns "" if an
// earlier vote has printed that rule, or if it is not the secretary's and decided nothing.
func (w *Writer) ruleIfItMatters(r *meeting.Round) string {
	edit := w.M.Wording(RuleKey(r))
	isEdited := edit.Omit || len(edit.Lines) > 0
	if w.ForReading || (w.Minutes != nil && isEdited) {
		return ""
	}

	printed, printedShare := "", tally.Fraction{Den: 1}
	for _, x := range w.M.Rounds {
		isInDocument := w.Minutes != nil || x.Election == r.Election
		if !IsElectionOrAwardWithTally(x) || !isInDocument {
			continue
		}

		// After one rule has been printed, the reader would assume it for the next vote.
		written := withShareWrittenAs(x, printedShare)
		rule, wouldAssumeOther := w.shortRule(written), printed != "" && !x.RatesEveryCandidate()
		if rule == printed || (!wouldAssumeOther && !w.ruleMatters(x)) {
			continue
		}
		if x == r {
			return w.Phrase("votes.rule", "thể lệ", rule)
		}
		printed, printedShare = rule, written.Rule.Threshold
	}
	return ""
}

// withShareWrittenAs returns a copy of r whose threshold is written as share, if the two spell one
// ratio differently, as 4/5 and 80% do. Otherwise it returns r.
func withShareWrittenAs(r *meeting.Round, share tally.Fraction) *meeting.Round {
	if r.Rule.Threshold == share || !r.Rule.Threshold.Equal(share) {
		return r
	}
	same := *r
	same.Rule.Threshold = share
	return &same
}

// ruleMatters reports whether the rule of the vote r is worth printing for its own sake.
func (w *Writer) ruleMatters(r *meeting.Round) bool {
	switch {
	case decidedSomething(r):
		return true
	case ballot.UsesMajority(r.Rule) && r.Rule.Threshold.Num == 0 && w.ruleSourceClause(r) == "":
		return false // "most votes win" goes without saying
	}
	return w.M.HasOwnRule(w.M.Election(r.Election))
}

// RuleKey returns the key of a passage with the rule of r. Only the secretary's edits in older
// records have such a passage.
func RuleKey(r *meeting.Round) meeting.EntryKey { return meeting.EntryKey("rule/" + r.ID) }

// decidedSomething reports whether the votes alone suggest another result for r than its rule gave.
func decidedSomething(r *meeting.Round) bool {
	if !ballot.UsesMajority(r.Rule) {
		return !r.RatesEveryCandidate()
	}
	v := r.Verdict
	fellShort := func(n tally.NameResult) bool { return !n.Passes && n.Agree > 0 && !r.IsNobody(n.Name) }
	hadRoom := r.Rule.Quota == 0 || len(v.Elected)+len(v.Tied) < r.Rule.Quota
	return r.Rule.Threshold.Num > 0 && hadRoom && slices.ContainsFunc(v.Names, fellShort)
}

// shortRule describes what a candidate needs to win the vote r, without a final full stop.
func (w *Writer) shortRule(r *meeting.Round) string {
	results := knownResults(w.M, r)
	share := w.terms.RequiredShare(r, w.FormatCount)
	var text string
	switch {
	case !ballot.UsesMajority(r.Rule):
		text = terms.RuleWords(w, r.Method, r.Rule, w.FormatCount)
	case r.Rule.Threshold.Num == 0:
		text = w.localise(lang.Text{"lấy từ cao xuống thấp", "the candidates with the most votes were chosen"})
	case haveSameThreshold(results) && results[0].Needed > 0:
		text = w.localise(lang.Text{"cần ít nhất %s %s (%s)", "a candidate needed %s %s (%s)"},
			w.terms.VoteCountFormatter(r)(results[0].Needed), terms.NounAfterVoteCount(r.Method), share)
	default:
		text = w.localise(lang.Text{"cần đạt %s", "a candidate needed %s"}, share)
	}
	if e := w.M.Election(r.Election); e.IsChoice() {
		text = w.terms.UseAwardTermsUnlessElection(e, text)
	}
	return text + w.ruleConditions(r) + w.ruleSourceClause(r)
}

// ruleConditions returns a clause for each further condition of the vote r, after a semicolon.
func (w *Writer) ruleConditions(r *meeting.Round) (text string) {
	if r.Nobody != "" && !ballot.DefinitionOf(r.Rule).CountsNobody {
		text += w.localise(lang.Text{"; phải nhiều phiếu hơn dòng “%s”", "; a name needs more votes than “%s”"},
			r.Nobody.Name())
	}
	if r.Recuse {
		text += w.localise(lang.Text{
			"; đơn vị không biểu quyết về chính đơn vị mình", "; no member votes on their own candidacy",
		})
	}
	return text
}

// openingAndRuleSentences returns when the vote r opened and which rule decides it. If the
// previous round had the same rule, the text refers to that round.
func (w *Writer) openingAndRuleSentences(r *meeting.Round) string {
	if w.ForReading || (r.Method == meeting.Consensus && !w.IsVietnamese()) { // its heading says so
		return ""
	}
	rounds, opened, rule := w.M.RoundsOn(w.M.Election(r.Election)), "", w.RuleSentence(r)
	if w.Minutes != nil || len(rounds) > 1 { // otherwise the top of the report gives the time
		opened = w.PhraseWithTimeFilledIn("votes.opened", r.Opened)
	}
	for _, x := range rounds {
		if x.Number == r.Number-1 && hasRule(x) && w.RuleSentence(x) == rule {
			return opened + " " + w.Phrase("votes.rule-as-before", "lần", strconv.Itoa(x.Number))
		}
	}
	return opened + " " + rule
}

// RuleSentence describes the whole rule of the vote r, as it was when the vote opened. It says
// how a ballot paper is read only if papers were entered; totals apply no such rule.
func (w *Writer) RuleSentence(r *meeting.Round) string {
	inOwnTerms := func(s string) string { return w.terms.UseAwardTermsUnlessElection(w.M.Election(r.Election), s) }
	s := w.terms.RoundRuleWords(r, w.FormatCount)
	format := lang.Text{"%s khi số đồng ý %s", "%s with %s"}
	if r.Method.Secret() && !w.isOnlyProposed(meeting.DefaultSecrecy, r) {
		format[lang.Vietnamese] = "%s khi số phiếu đồng ý %s"
	}
	switch {
	case r.Method == meeting.Consensus:
		s = w.StyleForDecisions().Localise(lang.Text{
			"chủ trì hỏi ý kiến chung của Hội nghị, không đếm số", "general consent, without a count",
		})
	case ballot.UsesMajority(r.Rule):
		s = w.localise(format, w.verbForWinningVote(r), inOwnTerms(s))
	}
	if r.Method == meeting.SecretPapers {
		s += "; " + terms.MarkWords(w, r.Rule, w.FormatCount)
	}
	s += w.ruleConditions(r)
	if len(r.Ties) > 0 && r.Method != meeting.Consensus {
		var ways []string
		for _, way := range r.Ties {
			ways = append(ways, inOwnTerms(w.terms.DescribeTieBreak(way, r.Method)))
		}
		s += w.localise(lang.Text{". Khi %s: %s", ". If %s: %s"}, terms.TiedAdjective(r.Method),
			prose.JoinSemicolons(ways))
	}
	return w.Phrase("votes.rule", "thể lệ", s+w.ruleSourceClause(r))
}

// ruleSourceClause cites the regulation behind the rule of the vote r, in the
// form ". Source: …". It returns "" if the secretary chose none, or if it was no
// longer in force.
func (w *Writer) ruleSourceClause(r *meeting.Round) string {
	source := w.M.CitedSource(r)
	if r.IsMotion() || prose.AsClause(source) == "" || meeting.Outlived(source, r.Opened.In(w.Zone())) {
		return ""
	}
	return w.localise(lang.Text{". Căn cứ: %s", ". Source: %s"}, prose.AsClause(source))
}

// writeVotesNeeded writes how many votes a candidate needs in r, and which
// candidates need fewer because they may not vote on themselves. English
// documents omit this if the most votes win.
func (w *Writer) writeVotesNeeded(r *meeting.Round) {
	if !ballot.UsesMajority(r.Rule) {
		w.WriteParagraph(r.ResultTable(w.terms.NumberFormatsForSentences(), r.Verdict).Basis)
		return
	}
	if r.Rule.Threshold.Num == 0 && !w.IsVietnamese() {
		return
	}

	var others, recused []tally.NameResult
	var recusedNames []string
	for _, n := range knownResults(w.M, r) {
		if n.Recused > 0 {
			recused, recusedNames = append(recused, n), append(recusedNames, n.Name)
		} else {
			others = append(others, n)
		}
	}

	if haveSameThreshold(others) && others[0].Needed > 0 {
		w.WriteParagraph(w.terms.NeededSentence(r, others[0]))
	}
	switch {
	case len(recused) == 0:
	case !haveSameThreshold(recused), recused[0].Needed == 0:
		format := lang.Text{
			"Đơn vị không biểu quyết về chính đơn vị mình: %s.", "Did not vote on their own candidacy: %s.",
		}
		w.WriteParagraph(w.localise(format, w.JoinNames(recusedNames)))
	case len(others) == 0:
		w.WriteParagraph(w.terms.NeededSentence(r, recused[0]))
	default:
		w.WriteParagraph(
			w.localise(lang.Text{"Riêng %s: cần %s.", "For %s: %s."}, w.JoinNames(recusedNames),
				terms.VotesNeededClause(w, r.Method, terms.PrintedRule(r), recused[0], w.terms.VoteCountFormatter(r))))
	}
}

// haveSameThreshold reports whether results is not empty and every candidate
// needs the same number of votes out of the same total. They differ if members
// may not vote on themselves, or if only the marks for each candidate count.
func haveSameThreshold(results []tally.NameResult) bool {
	differs := func(n tally.NameResult) bool { return n.Base != results[0].Base || n.Needed != results[0].Needed }
	return len(results) > 0 && !slices.ContainsFunc(results, differs)
}
