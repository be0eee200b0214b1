package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// QuorumRule specifies how many members must be present: a share of them, a
// fixed number, or the greater of the two.
type QuorumRule struct {
	Share tally.Fraction // 0/1 if only Least applies
	Over  bool           // the share must be exceeded, not just reached
	Least int            // the minimum number; 0 if only Share applies
}

// QuorumRule returns the organisation's quorum rule.
func (i Info) QuorumRule() QuorumRule { return QuorumRule{i.Quorum, i.Form.Over, i.Form.Least} }

// IsNone reports whether r asks for nobody, so that the organisation has no
// quorum rule.
func (r QuorumRule) IsNone() bool { return r.Share.Num == 0 && r.Least == 0 }

// tallyRule expresses the share of members needed for a quorum as a tally.Rule,
// so that package tally can compute the number needed.
func (r QuorumRule) tallyRule() tally.Rule {
	rule := tally.Default(tally.Members)
	rule.Threshold, rule.Strict = r.Share, r.Over
	return rule
}

// Of returns the Quorum for the given numbers of members and of members
// present. It is undecided if there is no rule.
func (r QuorumRule) Of(members, present int) Quorum {
	q := Quorum{Members: members, Present: present, Needed: max(r.tallyRule().Needed(members), r.Least)}
	q.Met = q.MetBy(present)
	if r.IsNone() {
		q.Met, q.Needed, q.Undecided = false, 0, true
	}
	return q
}

// Words formats the rule in a form that ParseQuorum accepts. The text is empty if
// there is no rule.
func (r QuorumRule) Words() lang.Text {
	share := Info{Quorum: r.Share, Form: Form{Over: r.Over}}.QuorumShare()
	switch {
	case r.IsNone():
		return lang.Text{}
	case r.Least == 0:
		return lang.Same(share)
	case r.Share.Num == 0:
		return lang.Same(strconv.Itoa(r.Least))
	}
	return lang.Text{"%s, ít nhất %d", "%s, at least %d"}.With(share, r.Least)
}

// ParseQuorum parses a quorum rule as a constitution would word it, in either
// language: "5", "> 1/2", "one fifth, at least 10" or "hai phần ba". It does
// not check that the rule can be met.
func ParseQuorum(s string) (r QuorumRule, ok bool) {
	spaced := ""
	for word := range strings.FieldsSeq(quorumSigns.Replace(s)) {
		if wordPattern().MatchString(word) {
			word = name.Search(word)
		}
		spaced += " " + strings.ReplaceAll(word, " ", "  ") + " " // so that adjacent matches do not share a space
	}
	found := quorumPattern().FindStringSubmatch(name.Normalize(quorumWords.Replace(spaced)))
	if found == nil {
		return r, false
	}
	r.Over = found[1] != ""
	r.Least, _ = strconv.Atoi(found[4] + found[5]) // 0 if no number is given
	share, err := tally.ParseFraction(cmp.Or(found[2], "1") + "/" + found[3])
	if found[5] != "" {
		share, err = tally.Fraction{Den: 1}, nil
	}
	r.Share = share
	return r, err == nil
}

var (
	quorumSigns   = strings.NewReplacer(">", " > ", "/", " / ", "%", " / 100 ", ",", " min ")
	wordPattern   = lazy.Regexp(`^[\pL\pM]+(-\pL+)?$`)
	quorumPattern = lazy.Regexp(`^(?:min )?(?:(> )?(?:(\d+) )?/ (\d+)(?:(?: min)+ ([1-9]\d{0,5}))?|([1-9]\d{0,5}))$`)
	quorumWords   = newWordReplacer(map[string]string{
		"min":   "at least|minimum|it nhat|toi thieu",
		">":     "more than|over|tren|qua|hon",
		"> / 2": "majority|da so",
		"/":     "phan",
		"/ 2":   "half|nua|ban",
		"/ 3":   "third|thirds",
		"/ 4":   "quarter|quarters|fourth|fourths",
		"/ 5":   "fifth|fifths",
		"/ 10":  "tenth|tenths",
		"1":     "one|mot",
		"2":     "two|hai",
		"3":     "three|ba",
		"4":     "four|bon|tu",
		"5":     "five|nam",
		"6":     "six|sau",
		"7":     "seven|bay",
		"8":     "eight|tam",
		"9":     "nine|chin",
		"10":    "ten|muoi",
		"":      "a|of|the|and|but|members|va|nhung|tong|so|nguoi|thanh vien|uy vien|hoi vien|dai bieu|don vi",
	})
)

// newWordReplacer returns a replacer that turns words and phrases into tokens.
// The given map lists the synonyms of each token, separated by "|". The
// replacer's input must have a space on each side of every word, and so two
// spaces between words.
func newWordReplacer(synonyms map[string]string) *strings.Replacer {
	var pairs []string
	for token, words := range synonyms {
		for word := range strings.SplitSeq(words, "|") {
			pairs = append(pairs, " "+strings.ReplaceAll(word, " ", "  ")+" ", " "+token+" ")
		}
	}
	return strings.NewReplacer(pairs...)
}

// QuorumChange records a change of the quorum rule during the meeting.
type QuorumChange struct {
	At       time.Time
	Item     ID // the item during which it was made
	Was, Now QuorumRule
	Reason   string
}

// QuorumRuleAt returns the quorum rule that applied at the given time.
func (m *Meeting) QuorumRuleAt(at time.Time) QuorumRule {
	if next := slices.IndexFunc(m.QuorumChanges, func(c QuorumChange) bool { return c.At.After(at) }); next >= 0 {
		return m.QuorumChanges[next].Was
	}
	return m.Info.QuorumRule()
}
