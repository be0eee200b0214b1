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

// QuorumRule is how many must be present: a share of the members, a number of them, or whichever of the two is more.
type QuorumRule struct {
	Share tally.Fraction // 0/1: the number alone
	Over  bool           // more than the share, not just as many
	Least int            // 0: the share alone
}

// QuorumRule is the body's.
func (i Info) QuorumRule() QuorumRule { return QuorumRule{i.Quorum, i.Form.Over, i.Form.Least} }

func (r QuorumRule) share() tally.Rule {
	rule := tally.Default(tally.Members)
	rule.Threshold, rule.Strict = r.Share, r.Over
	return rule
}

// Of applies the rule to so many members, of whom so many are present.
func (r QuorumRule) Of(members, present int) Quorum {
	q := Quorum{Members: members, Present: present, Needed: max(r.share().Needed(members), r.Least)}
	q.Met = q.MetBy(present)
	return q
}

// Words writes the rule as ParseQuorum reads it.
func (r QuorumRule) Words() lang.Text {
	share := Info{Quorum: r.Share, Form: Form{Over: r.Over}}.QuorumShare()
	switch {
	case r.Least == 0:
		return lang.Same(share)
	case r.Share.Num == 0:
		return lang.Same(strconv.Itoa(r.Least))
	}
	return lang.Text{"%s, ít nhất %d", "%s, at least %d"}.With(share, r.Least)
}

// ParseQuorum reads a rule as a constitution has it, in either language: "5", "> 1/2", "one fifth, at least 10", "hai phần ba". Whether
// it can be met is the meeting's to say.
func ParseQuorum(s string) (r QuorumRule, ok bool) {
	said := ""
	for word := range strings.FieldsSeq(quorumSigns.Replace(s)) {
		if plainLetters().MatchString(word) {
			word = name.Search(word)
		}
		said += " " + strings.ReplaceAll(word, " ", "  ") + " " // each word has its own spaces
	}
	found := quorumForm().FindStringSubmatch(name.Normalize(quorumWords.Replace(said)))
	if found == nil {
		return r, false
	}
	r.Over = found[1] != ""
	r.Least, _ = strconv.Atoi(found[4] + found[5]) // none where none is said
	share, err := tally.ParseFraction(cmp.Or(found[2], "1") + "/" + found[3])
	if found[5] != "" {
		share, err = tally.Fraction{Den: 1}, nil
	}
	r.Share = share
	return r, err == nil
}

var (
	quorumSigns  = strings.NewReplacer(">", " > ", "/", " / ", "%", " / 100 ", ",", " min ")
	plainLetters = lazy.Regexp(`^[\pL\pM]+(-\pL+)?$`)
	quorumForm   = lazy.Regexp(`^(?:min )?(?:(> )?(?:(\d+) )?/ (\d+)(?:(?: min)+ ([1-9]\d{0,5}))?|([1-9]\d{0,5}))$`)
	quorumWords  = meanings(map[string]string{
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

// meanings replaces words and phrases, each between spaces of its own, by what they mean.
func meanings(of map[string]string) *strings.Replacer {
	var pairs []string
	for meant, words := range of {
		for word := range strings.SplitSeq(words, "|") {
			pairs = append(pairs, " "+strings.ReplaceAll(word, " ", "  ")+" ", " "+meant+" ")
		}
	}
	return strings.NewReplacer(pairs...)
}

// QuorumChange is a change of the rule while they met.
type QuorumChange struct {
	At       time.Time
	Item     ID // in which it was made
	Was, Now QuorumRule
	Reason   string
}

// QuorumRuleAt is the rule that held at a time.
func (m *Meeting) QuorumRuleAt(at time.Time) QuorumRule {
	if next := slices.IndexFunc(m.QuorumChanges, func(c QuorumChange) bool { return c.At.After(at) }); next >= 0 {
		return m.QuorumChanges[next].Was
	}
	return m.Info.QuorumRule()
}

// QuorumAt is the quorum as it was at a time, for an item or, without one, for the meeting.
func (m *Meeting) QuorumAt(at time.Time, item ID) Quorum {
	members, present := 0, 0
	for _, u := range m.Units {
		holds := func(i *Interest) bool {
			return i.Item == item && i.Unit == u.ID && !i.At.After(at) && (i.Until.IsZero() || i.Until.After(at))
		}
		if !u.memberAt(at) || slices.ContainsFunc(m.Interests, holds) {
			continue
		}
		members++
		stay := where(u.Stay(), func(mv Move) bool { return !mv.At.After(at) })
		if len(stay) > 0 && stay[len(stay)-1].Status == Present {
			present++
		}
	}
	return m.QuorumRuleAt(at).Of(members, present)
}
