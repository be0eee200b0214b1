package heading

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/parse/share"
)

// Evidence says how clearly a heading gives a share as one of the votes.
type Evidence int

// The degrees of evidence, weakest first.
const (
	NoShare   Evidence = iota
	Mentioned          // "Vote on a 75% discount"
	Required           // "(75% needed)", which may be of money as well
	OfVotes            // "(two-thirds vote required)"
)

// A Share is a fraction or percentage in a heading that could be the majority for its votes.
type Share struct {
	Rule      tally.Rule // only the threshold, and the base if the heading names one
	Evidence  Evidence
	IsSpecial bool   // the heading calls it a special resolution
	Text      string // the heading or line that has the share
}

// SharesOf returns every share in an agenda item. heading includes the item's name and its presenter,
// because the presenter may really be the end of the name. lines are the lines below the heading.
func SharesOf(l meeting.Language, heading string, lines []string) (shares []Share) {
	clauses, lastAboutMembers := clausesOf(heading), -1
	for i := range clauses {
		if (statement{words: clauses[i : i+1]}).has("members membership") {
			lastAboutMembers = i
		}
	}

	for i, clause := range clauses {
		for _, x := range sharesInClause(clause, true) {
			shares = append(shares, x)

			// "Two-thirds of the (paid-up) members" has its total in another clause.
			if x.Rule.Base == "" && x.Evidence >= Required && i < lastAboutMembers {
				x.Rule.Base, x.Evidence = tally.Members, Mentioned
				shares = append(shares, x)
			}
		}
	}
	shares = withText(withSpecialResolution(l, heading, shares, OfVotes), strings.TrimRight(heading, "; "))

	for _, line := range lines { // only its start is clear, because a line may quote the rule that is being proposed
		inLine := sharesInClause(strings.Join(clausesOf(line), " "), false)
		shares = append(shares, withText(withSpecialResolution(l, line, inLine, Mentioned), line)...)
	}
	return shares
}

// ShareOf returns the likeliest of the [SharesOf] an agenda item, or the zero Share if it has none.
func ShareOf(l meeting.Language, heading string, lines []string) (best Share) {
	for _, x := range SharesOf(l, heading, lines) {
		best = best.orClearer(x)
	}
	return best
}

func withText(shares []Share, text string) []Share {
	for i := range shares {
		shares[i].Text = text
	}
	return shares
}

// withSpecialResolution returns the shares of text, and that of a special resolution if text names one.
// A share that text requires takes its place. Either gets at least the given evidence.
func withSpecialResolution(l meeting.Language, text string, shares []Share, e Evidence) []Share {
	if l != meeting.Britain || !strings.Contains(name.Search(text), "special resolution") {
		return shares
	}
	if at := slices.IndexFunc(shares, func(x Share) bool { return x.Evidence >= Required }); at >= 0 {
		shares[at].Evidence = max(shares[at].Evidence, e)
		return shares
	}

	special, _ := meeting.FindRule(meeting.SpecialResolution, nil) // it is built in
	return append(shares, Share{Rule: special.Rule.Rule, Evidence: e, IsSpecial: true})
}

// Under returns the share that applies in an item that has x, below one that has parent.
func (x Share) Under(parent Share) Share {
	if x.Evidence >= Required {
		return x
	}
	return x.orClearer(parent)
}

// orClearer returns other if it has more evidence than x, and otherwise x.
func (x Share) orClearer(other Share) Share {
	if other.Evidence > x.Evidence {
		return other
	}
	return x
}

// These limits keep the time linear in the length of a heading.
const (
	maxShareWords = 12 // that spell one share
	maxTotalGap   = 12 // statements between a share and its total
)

// sharesInClause returns the shares in one clause. If mayFollowWords is false, a share
// is only mentioned unless its statement starts the clause.
func sharesInClause(clause string, mayFollowWords bool) (shares []Share) {
	statements := statementsIn(clause)
	for i, s := range statements {
		x := Share{Rule: s.highestShare(), Evidence: Mentioned}
		if x.Rule.Threshold.Num == 0 || s.isDate() {
			continue
		}

		x.Rule.Base = s.total(x.Rule.Threshold, statements[i+1:min(i+1+maxTotalGap, len(statements))])
		if (s.before == "" || mayFollowWords) && isUsual(x.Rule.Threshold) {
			x.Evidence = s.evidence()
		}
		mayFollowWords = mayFollowWords && !s.has(voteWords) // "Replace the 2/3 vote with a simple majority"

		// A mere "at least 50%" asks for no more than any ordinary rule.
		if x.Evidence > Mentioned || x.Rule.Strict || !share.IsHalf(x.Rule.Threshold) {
			shares = append(shares, x)
		}
	}
	return shares
}

// evidence returns the evidence that the share in s is one of votes.
func (s statement) evidence() Evidence {
	// "80% in favour" may be the result of a survey.
	isDemand := s.has(needWords) || s.has(floorWords) || !s.isPercentage()
	isOfVotes := s.has(voteWords) || (s.has(assentWords) && isDemand)

	switch {
	case isOfVotes && s.startsRule() && s.endsRule():
		return OfVotes
	case isDemand && len(s.words) > 1 && s.before == "" && s.after == "":
		return Required
	}
	return Mentioned
}

// startsRule reports whether the words before s let it state the item's own rule.
func (s statement) startsRule() bool {
	// "That a two-thirds vote be required" and "a rule requiring a 3/4 vote" are being proposed.
	isProposal := s.before == "that" || (s.before == "rule" && s.words[0] == "requiring")
	if isProposal || s.before == "waived" {
		return false
	}
	return s.before == "" || s.has(needWords) || leadWords.has(s.before)
}

// endsRule reports whether the words after s leave its meaning as it is.
func (s statement) endsRule() bool {
	return s.after == "" || tailWords.has(s.after) || (s.after == "by" && s.has(needWords))
}

// highestShare returns the highest share in s, because "majority" alone means over half.
// It returns the zero Rule if there is no share that by-laws would ask for.
func (s statement) highestShare() (highest tally.Rule) {
	const voters = 3000 // enough to tell "two-thirds" from "more than two-thirds"
	namesVotes, isPercentage := s.has(voteWords), s.isPercentage()
	for i := range s.words {
		var r tally.Rule
		_, err := share.Parse(strings.Join(s.words[i:min(i+maxShareWords, len(s.words))], " "), &r)
		isMajority := 2*r.Threshold.Num >= r.Threshold.Den && (isUsual(r.Threshold) || namesVotes)
		isWhole := r.Threshold.Num == r.Threshold.Den && !isPercentage // "1/1" and "2 half days"
		isPossible := err == nil && isMajority && !isWhole && r.Needed(voters) <= voters
		if isPossible && (highest.Threshold.Num == 0 || r.Needed(voters) > highest.Needed(voters)) {
			highest = r
		}
	}
	return highest
}

// total returns the total of f, the share in s, or "" if there is none. later holds the statements that
// follow s in its clause. A rule's total in unknown words counts as all the members, which needs the most votes.
func (s statement) total(f tally.Fraction, later []statement) tally.Base {
	if total := s.namedTotal(); total != "" || s.endsRule() {
		return total
	}

	// "75% of those eligible" names a total. "A 75% discount" and "Majority report" do not.
	isFraction := !s.isPercentage() && !share.IsHalf(f)
	goesOn := isFraction || s.has(needWords) || totalLeadWords.has(name.Search(s.words[len(s.words)-1]))
	isRule := s.startsRule()
	for _, next := range later {
		if total := next.namedTotal(); total != "" && (goesOn || isRule) { // "of the paid-up members present"
			return total
		}
		isRule = isRule || next.has(assentWords+" "+needWords) // "if two-thirds of the committee agree"
	}

	if goesOn && isRule { // unlike "Replant two-thirds of the orchard"
		return tally.Members
	}
	return ""
}

// namedTotal returns the total that the words of s name, or "".
func (s statement) namedTotal() tally.Base {
	words := strings.Fields(name.Search(s.String()))
	voting := slices.Index(words, "voting")
	switch {
	case s.has("cast"), voting > 0 && ("those " + memberWords).has(words[voting-1]): // "members voting"
		return tally.Cast
	case s.has(presentWords):
		return tally.Present
	case s.has(memberWords), voting > 0 && s.has("of"): // "voting members", "of all voting shares"
		return tally.Members
	}
	return ""
}

// isUsual reports whether by-laws would word a share as f. "8/12" is more often a date.
func isUsual(f tally.Fraction) bool { return f.Den <= 10 || f.Den == 100 }
