package meeting

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// BallotType returns the type of ballot paper that the rule prescribes for a
// secret vote.
func (r Rule) BallotType() ballot.Type { return ballot.TypeForRule(r.Rule) }

// BallotType returns the type of the vote's ballot paper. For a vote without
// ballot papers it returns the plain type, which counts votes for and against.
func (r *Round) BallotType() ballot.Type { return ballot.TypeForRule(r.Rule) }

// Choices returns the marks, such as for or against, that a voter can give each
// candidate or motion on the ballot paper of r.
func (r *Round) Choices() []ballot.Choice { return r.BallotType().Choices(len(r.Candidates)) }

// RatesEveryCandidate reports whether the vote rates every candidate instead of
// choosing winners; see [ballot.Grader].
func (r *Round) RatesEveryCandidate() bool { return ballot.GradesEveryCandidate(r.Rule) }

// GivesEveryCandidateAGrade reports whether voters give every candidate a
// grade, such as Good or Poor, instead of choosing winners. n is the election
// or award that they vote on. See [ballot.Grader].
func (n NewTitle) GivesEveryCandidateAGrade() bool { return ballot.GradesEveryCandidate(n.Rule.Rule) }

// FittedToBallotType returns a copy of n, a new election or award. The copy
// drops the settings that do not apply to its type of ballot paper. For
// example, if the paper grades each candidate, nobody is elected to an office,
// so the copy is marked as an award.
func (n NewTitle) FittedToBallotType() NewTitle {
	if n.GivesEveryCandidateAGrade() {
		n.Office, n.Ceiling = Award, Ceiling{}
	}
	if !ballot.DefinitionOf(n.Rule.Rule).ShowsQuestionInRuleForm(ballot.AskTies) {
		n.Rule.Ties = nil
	}
	return n
}

// BallotTypeRulePresets returns the ready-made voting rules that the types of
// ballot paper supply for a meeting in the language l.
func BallotTypeRulePresets(l lang.Lang) []Profile { return votingRulesFromPresets(ballot.Presets(l)) }

// votingRulesFromPresets converts ready-made ballot settings to named voting
// rules for the user to choose from. Every rule uses a secret ballot, and has
// the ballot papers entered one by one instead of as totals.
func votingRulesFromPresets(presets []ballot.Preset) (profiles []Profile) {
	for _, p := range presets {
		profiles = append(profiles,
			Profile{Name: p.Name, Rule: Rule{Method: SecretPapers, Rule: p.Rule, Source: p.Source}})
	}
	return profiles
}

// ResultTable returns the vote result v as a table for documents and screens.
// The table includes decisions made after the result was announced, such as who
// won a tie.
func (r *Round) ResultTable(w ballot.Wording, v tally.Verdict) ballot.Result {
	if r.Rule.Weighted {
		w.Number = func(n int) string { return r.FormatVotes(w.Speaks(), n) }
	}
	if !r.Method.Secret() {
		v.Names = slices.Clone(v.Names)
		for i, n := range v.Names {
			v.Names[i] = r.AsCounted(n)
		}
		return ballot.ResultWithoutBallotPapers(w, v, slices.ContainsFunc(v.Names, r.ReportsAbstentions))
	}
	if grader, ok := ballot.GradedBallotTypeOf(r.Rule); ok && len(v.Names) == len(r.Candidates) {
		result := grader.ResultWithDecidedGrades(w, v, r.gradesMeetingGaveCandidates())
		return r.labelGradesAwaitingApproval(w, result, grader.Grades(v))
	}
	return r.BallotType().Result(w, r.withTieBreakWinners(v))
}

// IsCountedInStages reports whether the vote is counted in stages, as when ranked
// choices are transferred between candidates. The result then shows only each
// candidate's first choices, which need not explain who won.
func (r *Round) IsCountedInStages() bool {
	return ballot.DefinitionOf(r.Rule).HasStages && !r.Uncounted()
}

// withTieBreakWinners returns the result v with the candidates who won a tie-break
// added to those elected. It returns v unchanged if no tie has been settled.
func (r *Round) withTieBreakWinners(v tally.Verdict) tally.Verdict {
	if r.Settlement == nil || len(r.Settlement.Names) == 0 {
		return v
	}
	v.Names, v.Elected = slices.Clone(v.Names), slices.Concat(v.Elected, r.Settlement.Names)
	v.Tied, v.Open, v.Status = []string{}, 0, tally.Decided
	for i, n := range v.Names {
		v.Names[i].Elected = slices.Contains(v.Elected, n.Name)
	}
	return v
}

// ForCounting returns the ballot paper in the form that a [ballot.Type] reads.
func (p Paper) ForCounting() tally.Paper {
	serial := strconv.Itoa(p.Number)
	if p.Card != 0 { // the count then reports a card that is in it twice
		serial = "#" + strconv.Itoa(int(p.Card))
	}
	return tally.Paper{Serial: serial, Invalid: p.Spoiled, Marks: p.Marks, Votes: p.Votes, Amounts: p.Amounts}
}

// Whole returns a copy of the ballot paper p with the marks that the voter
// implied but did not write. For example, if voters strike out the names that
// they reject, each name that is not struck out gets a vote in favour.
func (r *Round) Whole(p Paper) Paper {
	p.Marks = r.BallotType().FillImpliedMarks(p.ForCounting())
	return p
}

// Invalid returns the reason why the ballot paper p is invalid, or "" if it is
// valid. The reason comes from the tellers who rejected it, or else from the
// voting rule.
func (r *Round) Invalid(p Paper) (reason string) {
	return r.BallotType().InvalidReason(p.ForCounting())
}

func (r *Round) countPapers() (tally.Verdict, error) {
	return r.BallotType().Count(r.countingInput(), func(yield func(tally.Paper) bool) {
		for _, p := range r.Papers {
			if !yield(p.ForCounting()) {
				return
			}
		}
	})
}

func (r *Round) verdictFromTotals(t tally.Totals) (tally.Verdict, error) {
	if r.IsShowOfHandsWithUnknownTurnout() {
		return r.countHandsWithUnknownTurnout(r.withAbsentNominees(t))
	}
	return r.BallotType().CountTotals(r.countingInput(), r.withAbsentNominees(t))
}

// countingInput returns what package ballot needs to count the vote r: its
// subject, numbers of voters, candidates, lots drawn and groups.
func (r *Round) countingInput() ballot.Vote {
	return ballot.Vote{
		Subject: r.Subject, Heads: r.voterCounts(), Names: Names(r.Candidates), Nobody: r.Nobody != "",
		Lots:   r.lotOutcomes(),
		Groups: groupNames(r.Groups),
	}
}

// PublishedPapers holds the ballot papers of a vote as documents and exports list
// them. All its fields give a paper the same number.
type PublishedPapers struct {
	Papers, Recount []Paper
	Corrected       []Correction
	Agreed          []Agreement
	// Sorted means that the papers are ordered and numbered by their content, and
	// not by their position in the pile.
	Sorted bool
}

// PapersToPublish returns the ballot papers of r in an order that the meeting
// record does not link to any voter.
//
// That is usually the order of the shuffled pile, in which tellers can find a paper
// by its number. But weighted papers bear card numbers and tend to be entered in
// their order, and a paper that was handed to a late arrival tends to be the last.
// In such a vote, the papers are sorted by their votes and marks. Votes that share
// a ballot paper give it the same number.
func (m *Meeting) PapersToPublish(r *Round) PublishedPapers {
	list := PublishedPapers{Papers: r.Papers, Corrected: r.Corrected, Agreed: r.Agreed}
	if r.Second != nil {
		list.Recount = r.Second.Papers
	}
	if !r.Rule.Weighted && !m.hasLatePaper(r) {
		return list
	}
	numbers, paperNumber := m.numbersByContent(r), func(p *Paper) *int { return &p.Number }
	return PublishedPapers{
		Papers:    renumbered(list.Papers, numbers, paperNumber),
		Recount:   renumbered(list.Recount, numbers, paperNumber),
		Corrected: renumbered(list.Corrected, numbers, func(c *Correction) *int { return &c.Paper }),
		Agreed:    renumbered(list.Agreed, numbers, func(a *Agreement) *int { return &a.Paper }),
		Sorted:    true,
	}
}

// hasLatePaper reports whether a ballot paper of r was handed to a member after the
// others had been issued. An entry that a correction struck still counts, because
// the order of the papers could yet reveal that member's vote.
func (m *Meeting) hasLatePaper(r *Round) bool {
	parts := m.OnSheet(r)
	isLate := func(s Step) bool {
		handed, ok := s.Body.(PaperHanded)
		return ok && indexByID(parts, handed.Round) >= 0
	}
	return slices.ContainsFunc(m.InForce(), isLate) ||
		slices.ContainsFunc(m.revisions(), func(b Revised) bool {
			return slices.ContainsFunc(b.applied.replaced, isLate)
		})
}

// numbersByContent maps the number under which each ballot paper of r was entered
// to its position among the papers when they are sorted by their content.
func (m *Meeting) numbersByContent(r *Round) map[int]int {
	// Documents give the number of a corrected paper, so its place among identical
	// papers must not depend on when it was entered.
	changes := map[int]int{}
	for _, part := range m.OnSheet(r) {
		for _, c := range part.Corrected {
			changes[c.Paper]++
		}
		for _, a := range part.Agreed {
			changes[a.Paper]++
		}
	}
	papers := slices.Clone(m.Pile(r).Papers)
	slices.SortStableFunc(papers, func(a, b Paper) int {
		return cmp.Or(cmp.Compare(b.Votes, a.Votes), cmp.Compare(a.Spoiled, b.Spoiled),
			slices.Compare(a.Marks, b.Marks), slices.Compare(b.Amounts, a.Amounts),
			cmp.Compare(changes[b.Number], changes[a.Number]))
	})
	numbers := make(map[int]int, len(papers))
	for i, p := range papers {
		numbers[p.Number] = i + 1
	}
	return numbers
}

// renumbered returns a copy of a list whose elements each name a ballot paper, with
// the new numbers and in their order. numberOf points to an element's number. A
// number that is not in the map stays as it is.
func renumbered[T any](list []T, numbers map[int]int, numberOf func(*T) *int) []T {
	list = slices.Clone(list)
	for i := range list {
		number := numberOf(&list[i])
		*number = cmp.Or(numbers[*number], *number)
	}
	slices.SortStableFunc(list, func(a, b T) int { return cmp.Compare(*numberOf(&a), *numberOf(&b)) })
	return list
}
