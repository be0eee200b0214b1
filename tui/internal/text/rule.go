package text

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
)

// RuleLine says a title's rule in full, as the minutes do, with figures as a screen has them: method, threshold, quota, source.
func RuleLine(l lang.Speaker, r meeting.Rule) string {
	s := l.T(Methods[r.Method]) + ": " + RuleShort(l, r.Method, r.Rule)
	if r.Nobody != "" {
		s += "; " + l.T(NobodyStands, r.Nobody.Name())
	}
	if r.Strike && r.Method.Secret() {
		s += "; " + l.T(StrikePaper)
	}
	if r.Source != "" {
		s += " (" + r.Source + ")"
	}
	return s
}

// RuleShort says threshold, base and quota.
func RuleShort(l lang.Speaker, m meeting.Method, r tally.Rule) string {
	return paper.RuleWords(l, m, r, strconv.Itoa)
}

// Needed says how many votes a name needs.
func Needed(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult) string {
	return paper.Needed(l, m, r, n, strconv.Itoa)
}

// Outcome is how many votes a name has, and whether it passes: what paper.Arithmetic says after Needed.
func Outcome(l lang.Speaker, r tally.Rule, n tally.NameResult) string {
	return paper.Got(l, r, n, strconv.Itoa)
}

// Got is how many votes a name has, without a full stop: "Được 9 (69,23%)".
func Got(l lang.Lang, n tally.NameResult) string {
	s := HasVotes.In(l, n.Agree)
	if n.Percent != "" {
		s += " (" + Percent(l, n) + ")"
	}
	return s
}

// Percent writes a name's share the way the language does: "69,23%", "69.23%".
func Percent(l lang.Lang, n tally.NameResult) string {
	s := string(n.Percent)
	if l == lang.English {
		s = strings.Replace(s, ",", ".", 1)
	}
	return s + "%"
}

// Points writes points the way the language does: "97,5", "97.5".
func Points(l lang.Lang, p meeting.Points) string {
	s := p.String()
	if l == lang.English {
		s = strings.NewReplacer(",", ".", ".", ",").Replace(s)
	}
	return s
}

// openVote says of an open vote, where there are no papers, what words say of a secret ballot.
var openVote = strings.NewReplacer(
	"gửi phiếu", "gửi ý kiến", "bỏ phiếu", "biểu quyết", "Bỏ phiếu", "Biểu quyết", "bằng phiếu", "bằng nhau",
	"Bằng phiếu", "Bằng nhau",
)

// Of gives a word about a vote as it is said where votes are counted so: nobody casts a paper by raising a hand.
func Of(m meeting.Method, w lang.Text) lang.Text {
	if !m.Secret() {
		w[lang.Vietnamese] = openVote.Replace(w[lang.Vietnamese])
	}
	return w
}

// Elected gives a word about who won a vote as it is said of an office: nobody is chosen for one.
func Elected(w lang.Text) lang.Text {
	w[lang.Vietnamese] = strings.Replace(w[lang.Vietnamese], "đạt", "trúng cử", 1)
	w[lang.English] = strings.Replace(w[lang.English], "chosen", "elected", 1)
	return w
}
